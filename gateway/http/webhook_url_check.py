"""SSRF protection: validates the URL of a webhook before a subscription is created."""

from __future__ import annotations

from chassis.webhooks import ssrf_guard
from chassis.webhooks.ssrf_guard import AddressRefused, HostNotFound, Networks, Resolve, ResolverBusy, UrlRefused
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted, ServiceUnavailable


class WebhookUrlChecker:
    """Validates webhook URLs. The gateway does this and not the service, since a DNS lookup needs outbound network
    access, and must not happen in a transaction."""

    def __init__(self, resolve: Resolve, networks: Networks, *, plain_at_loopback: bool = False) -> None:
        self._resolve = resolve
        self._networks = networks
        self._plain_at_loopback = plain_at_loopback

    async def require_allowed_for(self, actor: Actor, url: str | None) -> None:
        """Check the URL of a webhook, if a request has one. Raise `NotPermitted` for callers without a department or
        organisation.

        `cases` would refuse these callers as well. But the check looks up the host in DNS, and they must not be able to
        start that.
        """
        owner = actor.department or actor.organisation
        if owner is None:
            raise NotPermitted("subscribe")
        if url is not None:
            await self.require_allowed(url, owner)

    async def require_allowed(self, url: str, owner: str) -> None:
        """Raise `InvalidInput` for a URL that webhooks must not call. The IP address is checked again for each
        connection."""
        ssrf_guard.lookup_owner.set(owner)
        try:
            endpoint = ssrf_guard.parse(url, plain_at_loopback=self._plain_at_loopback)
            await ssrf_guard.resolve_allowed(endpoint.host, endpoint.port, self._resolve, self._networks)
        except UrlRefused as error:
            raise _invalid_url(error.args[0]) from error
        except HostNotFound as error:
            raise _invalid_url("unknown") from error
        except AddressRefused as error:
            raise _invalid_url("private") from error
        except ResolverBusy as error:
            raise ServiceUnavailable("resolver") from error


def _invalid_url(rule: str) -> InvalidInput:
    return InvalidInput([{"pointer": "/url", "rule": "webhookUrl", "value": rule}])
