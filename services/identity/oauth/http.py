"""The HTTP requests to the OpenID provider and its responses, as plain data. The gateway forwards them by RPC, so there
is no web framework here."""

from __future__ import annotations

import hashlib
import json
import re
from collections import defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any
from urllib.parse import parse_qsl, quote, urlsplit

from authlib.oauth2.rfc6749 import InvalidRequestError, OAuth2Payload, OAuth2Request

from services.identity.oauth.claims_request import ClaimsRequest

HttpResponse = dict[str, Any]
"""The type of an HTTP response. It has the form `{"status": int, "headers": [[name, value]], "body": str}`."""

FORM = "application/x-www-form-urlencoded"
_UNSTORABLE = re.compile("[\0\ud800-\udfff]")
_MAX_SHOWN = 200


def sanitized_url(url: str) -> str:
    """Return a URL in a form that can be part of an error's text. RFC 6749, section 5.2 allows only few characters
    there."""
    return quote(url[:_MAX_SHOWN], safe=":/?#[]@!$&'()*+,;=%~", errors="replace")


@dataclass(frozen=True, slots=True)
class HttpRequest:
    """An HTTP request to the provider. `url` is the whole URL that the caller used, with its query. `body` is the body
    as text."""

    method: str
    url: str
    headers: Mapping[str, str]
    body: str = ""

    @classmethod
    def of(cls, method: str, url: str, headers: Any, body: str | None) -> HttpRequest:
        """Make an `HttpRequest` from its parts. `headers` can be a mapping or a list of pairs. Capital letters in the
        names of headers do not matter."""
        pairs: Iterable[Any] = headers.items() if isinstance(headers, Mapping) else headers or ()
        return cls(method, url, {str(name).title(): str(value) for name, value in pairs}, body or "")

    @property
    def form(self) -> str:
        is_form = self.headers.get("Content-Type", FORM).partition(";")[0].strip().lower() == FORM
        return self.body if is_form else ""


class Parameters(OAuth2Payload):
    """The parameters of a request to the provider. One without a value counts as missing (RFC 6749, sections 3.1 and
    3.2)."""

    def __init__(self, encoded: str) -> None:
        self._datalist: defaultdict[str, list[str]] = defaultdict(list)
        for name, value in parse_qsl(encoded):
            self._datalist[name].append(value)

    @property
    def data(self) -> dict[str, str]:
        return {name: values[0] for name, values in self._datalist.items()}

    @property
    def datalist(self) -> defaultdict[str, list[str]]:
        return self._datalist

    @property
    def pairs(self) -> list[tuple[str, str]]:
        return [(name, value) for name, values in self._datalist.items() for value in values]

    @property
    def fingerprint(self) -> str:
        """A hash of the parameters, which identifies the request. It stays the same if a browser encodes the URL in
        another way.

        The language of the pages (`lang`) does not change it.
        """
        params = {name: values for name, values in self._datalist.items() if name != "lang"}
        return hashlib.sha256(json.dumps(params, sort_keys=True).encode()).hexdigest()

    def require_well_formed(self) -> None:
        """Raise `InvalidRequestError` if a parameter appears more than once (RFC 6749, sections 3.1 and 3.2) or
        contains characters that cannot be stored."""
        for name, values in self._datalist.items():
            # `resource` may appear more than once (RFC 8707, section 2), and the module `resource_indicators` reads all
            # its values
            if len(values) > 1 and name != "resource":
                raise InvalidRequestError("A parameter is repeated in the request.")
            if _UNSTORABLE.search(values[0]):
                raise InvalidRequestError("A parameter contains a character that is not allowed.")


class ProviderRequest(OAuth2Request):
    """A request to the provider with the fields that Authlib reads. In a POST, only the parameters in the body count,
    not those in the query string.

    `claims` are the claims that the client has requested by name, if it may read them.
    """

    payload: Parameters

    def __init__(self, http: HttpRequest) -> None:
        super().__init__(http.method, http.url, headers=http.headers)
        self.claims = ClaimsRequest()
        self.payload = Parameters(http.form if http.method == "POST" else urlsplit(http.url).query)

    @property
    def form(self) -> dict[str, str]:
        return self.payload.data if self.method == "POST" else {}


def http_response(status: int, body: Any, headers: Iterable[tuple[str, str]]) -> HttpResponse:
    text = body if isinstance(body, str) else json.dumps(body)
    return {"status": status, "headers": [list(header) for header in headers], "body": text}
