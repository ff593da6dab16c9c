"""An API client that reports to the service `identity` which web push endpoints (browsers) no longer accept
notifications."""

from __future__ import annotations

from collections.abc import Sequence

import httpx2

from services.notify.gateway_api_client import Api, ApiUnavailable


class EndpointClient:
    def __init__(self, api: Api) -> None:
        self._api = api

    def remove(self, endpoints: Sequence[str]) -> None:
        """Report to the service `identity` that these browsers do not exist any more. `endpoints` are their ids. Raise
        `ApiUnavailable`."""
        try:
            self._api.post("/api/v1/contacts/endpoints/gone", {"endpoints": list(endpoints)}).raise_for_status()
        except (httpx2.HTTPError, ValueError, KeyError, TypeError, AttributeError) as error:
            raise ApiUnavailable(f"endpoints: {type(error).__name__}") from error
