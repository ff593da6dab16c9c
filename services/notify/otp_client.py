"""An API client that fetches the one-time codes (OTP) to be sent. They are fetched at the moment of sending, and never
stored here."""

from __future__ import annotations

from collections.abc import Collection, Set
from dataclasses import dataclass
from typing import Any

import httpx2

from services.notify.gateway_api_client import Api, ApiUnavailable
from services.notify.rendering import known_locale


@dataclass(frozen=True, slots=True)
class Code:
    """A one-time code and the address to which it is sent. `minutes` is how long the code is still valid, rounded
    up."""

    address: str
    code: str
    locale: str
    minutes: int


@dataclass(frozen=True, slots=True)
class AddressTaken:
    """An address for which somebody requested a code, although it belongs to an account already. It gets a message that
    says so, instead of the code."""

    address: str
    locale: str


@dataclass(frozen=True, slots=True)
class Announcement:
    """An address that gets a message without a code. `purpose` is `mandate-request`, `mandate-offer` or
    `account-closed`."""

    address: str
    locale: str
    purpose: str


class CodeClient:
    def __init__(self, api: Api) -> None:
        self._api = api

    def find(self, challenges: Set[str]) -> dict[str, Code | AddressTaken | Announcement]:
        """Return what has to be sent for each sign-in challenge: a code, or a message instead of it. If a challenge is
        missing from the result, nothing needs to be sent for it any more. Raise `ApiUnavailable`."""
        try:
            response = self._api.post("/api/v1/codes", {"challenges": sorted(challenges)})
            found: dict[str, Code | AddressTaken | Announcement] = {
                challenge: _code(fields) for challenge, fields in response.raise_for_status().json().items()
            }
            for challenge, fields in self._find_substitutes("taken", challenges - found.keys()).items():
                found[challenge] = AddressTaken(fields["address"], known_locale(fields.get("locale")))
            for challenge, fields in self._find_substitutes("announced", challenges - found.keys()).items():
                locale = known_locale(fields.get("locale"))
                found[challenge] = Announcement(fields["address"], locale, fields["purpose"])
        except (httpx2.HTTPError, ValueError, KeyError, TypeError, AttributeError) as error:
            raise ApiUnavailable(f"codes: {type(error).__name__}") from error
        return found

    def _find_substitutes(self, what: str, challenges: Set[str]) -> dict[str, Any]:
        if not challenges:
            return {}
        response = self._api.post(f"/api/v1/codes/{what}", {"challenges": sorted(challenges)})
        return dict(response.raise_for_status().json())

    def confirm_sent(self, challenges: Collection[str]) -> None:
        """Confirm to the API that codes were sent, so that it deletes them. Raise `ApiUnavailable`.

        The API also does this by itself within five minutes.
        """
        try:
            self._api.post("/api/v1/codes/sent", {"challenges": sorted(challenges)}).raise_for_status()
        except (httpx2.HTTPError, ValueError, KeyError, TypeError, AttributeError) as error:
            raise ApiUnavailable(f"codes: {type(error).__name__}") from error


def _code(fields: dict[str, Any]) -> Code:
    minutes = -(-int(fields["seconds"]) // 60)
    return Code(fields["address"], fields["code"], known_locale(fields.get("locale")), max(1, minutes))
