"""The adapter for seal services that have our own small HTTP interface.

`POST <url>/v1/seals` with the header `Idempotency-Key` and `{"pdf": base64, "place": {...}, "data": {...}}`. The
response is one of these:

- 200 with the sealed file, and its type in `Content-Type`;
- 202 with `{"identifier": ...}`: the same request is sent again later, until the file is there;
- 422 with `{"reason": ...}`: the service refuses.

`POST <url>/v1/seals/<identifier>/withdrawal` with `{"reason": ...}` returns 204, or 404 and `{"result": "not-found"}`
for a seal that was never made. Until there was a 202, the identifier is the `Idempotency-Key`.
"""

from __future__ import annotations

import base64
import json
from dataclasses import asdict
from typing import Any, Final
from urllib.parse import quote

import httpx2

from chassis.proxied import AsyncProxied
from chassis.trust import authorities_for
from gateway.official_seals.service import Document, NoAnswer, Refused, Sealed

SILENCE_SECONDS: Final = 30.0
CONNECT_SECONDS: Final = 5.0
LARGEST_FILE: Final = 20 * 1024 * 1024


class HttpSealService:
    def __init__(self, http: httpx2.AsyncClient) -> None:
        self._http = http

    async def seal(self, document: Document) -> Sealed:
        payload = {
            "pdf": base64.b64encode(document.pdf).decode(),
            "place": asdict(document.place),
            "data": dict(document.data),
        }
        status, media_type, body = await self._post("/v1/seals", payload, {"Idempotency-Key": document.id})
        if status == httpx2.codes.OK:
            return Sealed(document.identifier, body, media_type)
        if status == httpx2.codes.ACCEPTED:
            return Sealed(_member(body, "identifier"))
        raise NoAnswer(f"status-{status}")

    async def withdraw(self, identifier: str, reason: str) -> None:
        path = f"/v1/seals/{quote(identifier, safe='')}/withdrawal"
        status, _, body = await self._post(path, {"reason": reason}, {})
        # a wrong URL also gives 404, and that must not count as confirmed
        is_unknown = status == httpx2.codes.NOT_FOUND and _member(body, "result") == "not-found"
        if status not in (httpx2.codes.OK, httpx2.codes.NO_CONTENT) and not is_unknown:
            raise NoAnswer(f"status-{status}")

    async def close(self) -> None:
        await self._http.aclose()

    async def _post(self, path: str, content: dict[str, Any], headers: dict[str, str]) -> tuple[int, str, bytes]:
        """Send a request, and return the status, type and body of the response. Raise `Refused` for 422."""
        body = bytearray()
        try:
            async with self._http.stream("POST", path, json=content, headers=headers) as response:
                async for chunk in response.aiter_raw():
                    body += chunk
                    if len(body) > LARGEST_FILE:
                        raise NoAnswer("too-large")
        except httpx2.HTTPError as error:
            raise NoAnswer(type(error).__name__) from error
        if response.status_code == httpx2.codes.UNPROCESSABLE_CONTENT:
            raise Refused(_read_reason(bytes(body)))
        return response.status_code, response.headers.get("content-type", "").partition(";")[0], bytes(body)


def connect(url: str, secret: str) -> HttpSealService:
    """Return the adapter. Redirects are not followed, so documents only go to the URL that the operator gave."""
    verify = authorities_for(url)
    transport = AsyncProxied(lambda proxy: httpx2.AsyncHTTPTransport(proxy=proxy, verify=verify))
    headers = {"Accept-Encoding": "identity", "User-Agent": "OneHall-Seals/1"}
    if secret:
        headers["Authorization"] = f"Bearer {secret}"
    timeout = httpx2.Timeout(SILENCE_SECONDS, connect=CONNECT_SECONDS)
    return HttpSealService(
        httpx2.AsyncClient(base_url=url, headers=headers, timeout=timeout, transport=transport, follow_redirects=False)
    )


def _read_reason(body: bytes) -> str:
    try:
        return _member(body, "reason")
    except NoAnswer:
        # the status alone says that the service refuses
        return ""


def _member(body: bytes, name: str) -> str:
    try:
        value = json.loads(body)[name]
    except ValueError, KeyError, TypeError:
        raise NoAnswer("unreadable") from None
    # a number still names a seal or a reason, but null or true would be stored as a word
    if type(value) not in (str, int):
        raise NoAnswer("unreadable")
    return str(value)
