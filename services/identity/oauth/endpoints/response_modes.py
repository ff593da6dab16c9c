"""Response modes: how the browser takes the authorization response to a client, in the query string or in a form that
it posts.

The rules are in OAuth 2.0 Multiple Response Type Encoding Practices, section 2.1, and OAuth 2.0 Form Post Response
Mode.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any
from urllib.parse import parse_qsl, urlencode, urlsplit

from authlib.oauth2.rfc6749 import InvalidRequestError, OAuth2Payload

QUERY, FORM_POST = "query", "form_post"
MODES = (QUERY, FORM_POST)
REDIRECT = "redirect"
TO_CLIENT = (REDIRECT, FORM_POST)
"""The pages that take a response to the client."""
MAX_HINT = 200

Page = dict[str, Any]


def require_served(parameters: OAuth2Payload) -> None:
    """Raise `InvalidRequestError` if the client asks for an unknown response mode, or for one that does not work with
    its redirect URI. The browser takes this error to the client in the query string."""
    if parameters.data.get("response_mode", QUERY) not in MODES:
        raise InvalidRequestError(f"The 'response_mode' must be one of: {' '.join(MODES)}.")
    if _is_form_post(parameters) and not str(parameters.redirect_uri).startswith(("https:", "http:")):
        raise InvalidRequestError("The 'response_mode' form_post cannot be used with an app's own address.")


def response_page(parameters: OAuth2Payload, redirect_uri: str, params: list[tuple[str, str]]) -> Page:
    """Return the page that takes a response to the client. Either it is `redirect` and has the `location` to go to. Or
    it is `form_post` and has the URL (`action`) and the `fields` of a form, and the languages that the client prefers
    (`ui_locales`)."""
    if _is_form_post(parameters):
        fields = [list(pair) for pair in params]
        return {"page": FORM_POST, "action": redirect_uri, "fields": fields} | page_hints(parameters, "ui_locales")
    return {"page": REDIRECT, "location": with_parameters(redirect_uri, params)}


def with_parameters(uri: str, parameters: Sequence[tuple[str, str]]) -> str:
    """Return a client's URI with parameters appended to its own query, which "MUST be retained" (RFC 6749, section
    3.1.2). It is not re-encoded, because the client may compare it character by character."""
    if not parameters:
        return uri
    separator = "" if uri.endswith(("?", "&")) else "&" if "?" in uri else "?"
    return f"{uri}{separator}{urlencode(parameters)}"


def code_in(page: Page) -> str | None:
    """Return the authorization code that a page takes to the client, if any."""
    fields = page["fields"] if page["page"] == FORM_POST else parse_qsl(urlsplit(page["location"]).query)
    return next((value for name, value in fields if name == "code"), None)


def page_hints(parameters: OAuth2Payload, *names: str) -> dict[str, str]:
    """Return those of the named parameters that the request contains, for use on a page. Values that are too long are
    left out."""
    given = parameters.data
    return {name: given[name] for name in names if 0 < len(given.get(name, "")) <= MAX_HINT}


def _is_form_post(parameters: OAuth2Payload) -> bool:
    return parameters.data.get("response_mode") == FORM_POST
