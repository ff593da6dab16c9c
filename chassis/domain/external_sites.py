"""The other site that handles a service item (its key `external`), and the links that lead there."""

from __future__ import annotations

import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Final, Literal
from urllib.parse import parse_qsl, urlencode, urlsplit, urlunsplit

from chassis.net.tls_default import is_loopback_host

MAX_URL_LENGTH: Final = 2000

type UrlProblem = Literal["length", "characters", "https", "host"]

_DEFAULT_PORTS: Final = {"https": 443, "http": 80}
# Pages name the host, so it has no user name before it, and no letters that only look like ASCII.
_AUTHORITY: Final = re.compile(r"(([a-z0-9-]+\.)*[a-z0-9-]+|\[[0-9a-f:]+\])(:[0-9]{1,5})?", re.ASCII | re.IGNORECASE)
_LOGIN_PARAMETERS: Final = ("iss", "target_link_uri", "login_hint")


@dataclass(frozen=True, slots=True)
class ExternalSite:
    """`client` is the site's OAuth client, if people sign in there with their account of this platform."""

    url: str
    name: dict[str, str]
    client: str | None = None

    @classmethod
    def of(cls, item: Mapping[str, Any]) -> ExternalSite | None:
        """Return the site that an item's description or card names, if any."""
        external = item.get("external")
        if not external:
            return None
        return cls(external["url"], external["name"], external.get("client"))

    @property
    def host(self) -> str:
        return urlsplit(self.url).hostname or ""

    def has_same_origin(self, url: str) -> bool:
        """Return whether a URL is well-formed, and has the scheme, host and port of this site."""
        if find_url_problem(url, is_demo=True):
            return False
        return _get_origin(url) == _get_origin(self.url)

    def build_link(self, issuer: str, target: str | None = None) -> str:
        """Return the link to the service at the site, or to `target`, which is another page there.

        A client gets a third-party initiated login (OpenID Connect Core, section 4), and starts its ordinary code flow.
        The link says nothing about the person.
        """
        if self.client is None:
            return target or self.url
        parts = urlsplit(self.url)
        # The site's own parameters keep their spelling, because some sites encode them in GBK.
        query = []
        for parameter in parts.query.split("&"):
            name = parameter.partition("=")[0]
            if parameter and name not in _LOGIN_PARAMETERS:
                query.append(parameter)
        query.append(urlencode({"iss": issuer}))
        target = target or dict(parse_qsl(parts.query)).get("target_link_uri")
        if target:
            query.append(urlencode({"target_link_uri": target}))
        return urlunsplit(parts._replace(query="&".join(query)))


def find_url_problem(url: str, *, is_demo: bool) -> UrlProblem | None:
    """Return why pages cannot link to a URL, or None. Only the demo may use HTTP, and only on loopback."""
    if len(url) > MAX_URL_LENGTH:
        return "length"
    # Browsers read a backslash as a slash, and would open another host than the page names.
    if not url.isprintable() or " " in url or "\\" in url:
        return "characters"
    try:
        parts = urlsplit(url)
        port = parts.port
    except ValueError:
        return "host"
    is_local_demo = is_demo and parts.scheme == "http" and is_loopback_host(parts.hostname or "")
    if parts.scheme != "https" and not is_local_demo:
        return "https"
    if port == 0 or not _AUTHORITY.fullmatch(parts.netloc):
        return "host"
    return None


def _get_origin(url: str) -> tuple[str, str | None, int]:
    parts = urlsplit(url)
    return parts.scheme, parts.hostname, parts.port or _DEFAULT_PORTS[parts.scheme]
