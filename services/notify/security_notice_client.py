"""An API client that fetches the security notices to be sent. They are fetched at the moment of sending, and never
stored here."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import dataclass
from typing import Any

import httpx2

from services.notify.gateway_api_client import Api, ApiUnavailable
from services.notify.rendering import known_locale


@dataclass(frozen=True, slots=True)
class SecurityNotice:
    """A notice to the owner of an account that something about its security has changed. With `code`, the owner can
    answer "this was not me", or set a new password after a recovery.

    `code` is None if `identity` no longer has the key that made it. `invited_as` is the user name of new staff, if the
    notice is their invitation.
    """

    address: str
    change: str
    code: str | None
    locale: str
    name: str
    invited_as: str = ""


class NoticeClient:
    """Reads security notices from the API, for one channel. `channel` is `mail` or `sms`.

    A recipient is the id of a notice. With the word `former` or `displaced` after the id, the notice goes to such an
    address of the person (`contracts.security`).
    """

    def __init__(self, api: Api, channel: str) -> None:
        self._api = api
        self._channel = channel

    def find(self, recipients: Collection[str]) -> dict[str, SecurityNotice]:
        """Return the notice for each recipient. If one is missing from the result, its notice does not have to be sent
        any more.

        Raise `ApiUnavailable`.
        """
        ids = sorted({recipient.partition(" ")[0] for recipient in recipients})
        try:
            response = self._api.post("/api/v1/security-notices", {"notices": ids}).raise_for_status().json()
            found = {recipient: self._notice(recipient, response) for recipient in recipients}
        except (httpx2.HTTPError, ValueError, KeyError, TypeError, AttributeError) as error:
            raise ApiUnavailable(f"security notices: {type(error).__name__}") from error
        return {recipient: notice for recipient, notice in found.items() if notice is not None}

    def _notice(self, recipient: str, response: dict[str, Any]) -> SecurityNotice | None:
        alert, _, which = recipient.partition(" ")
        fields = response.get(alert, {})
        address = fields.get("addresses", {}).get(f"{self._channel}-{which}" if which else self._channel)
        if not address:
            return None
        locale, name = known_locale(fields.get("locale")), str(fields.get("name") or "")
        return SecurityNotice(
            address, fields["change"], fields["code"], locale, name, str(fields.get("invited_as") or "")
        )

    def confirm_sent(self, recipients: Collection[str]) -> None:
        """Do nothing. One-time codes are deleted once they are sent, but a notice stays valid and could be sent
        again."""
