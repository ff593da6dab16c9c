"""The users of the compared versions, and how they sign in.

Everything is done over HTTP, and only in ways that the first release had already.
"""

from __future__ import annotations

from contextlib import closing
from urllib.parse import parse_qs, urlencode, urlsplit

import httpx2
from authlib.oauth2.rfc7636 import create_s256_code_challenge

from bench.logins import VERIFIER
from cli.demo.oidc_client import Client, authorize, sign_in
from cli.demo.stories import ITEM, PASSWORD, SECRET
from tests.support.factories.demo_users import APP

NEW_CITIZENS = tuple(f"bench-{number}" for number in range(14))
CITIZENS = ("citizen", "citizen2", *NEW_CITIZENS)
"""The user names of all citizens who file cases. The first two exist in every local platform."""

RELYING_PARTY = Client("rp-test", "http://127.0.0.1:9555/callback", SECRET, "openid profile")


def token_of(base: str, username: str) -> str:
    with closing(sign_in(base, APP, username, PASSWORD)) as client:
        return str(client.token["access_token"])


def example_form(base: str, token: str) -> dict[str, object]:
    """Return a valid form for a case. It is the example that the version itself gives for its service item."""
    response = httpx2.get(f"{base}/api/v1/items/{ITEM}", headers={"Authorization": f"Bearer {token}"})
    return dict(response.raise_for_status().json()["example"])


def log_in(base: str, browser: httpx2.Client) -> None:
    """Sign the citizen in to a third-party client (a relying party).

    If the browser has no session, this includes the password.
    """
    query = {
        "client_id": RELYING_PARTY.client_id,
        "response_type": "code",
        "redirect_uri": RELYING_PARTY.redirect_uri,
        "scope": RELYING_PARTY.scope,
        "nonce": "bench",
        "state": "bench",
        "code_challenge": create_s256_code_challenge(VERIFIER),
        "code_challenge_method": "S256",
    }
    url = f"{base}/oauth/authorize?{urlencode(query)}"
    callback_url = authorize(browser, url, str(RELYING_PARTY.redirect_uri), CITIZENS[0], PASSWORD)
    form = {
        "grant_type": "authorization_code",
        "code": parse_qs(urlsplit(callback_url).query)["code"][0],
        "redirect_uri": RELYING_PARTY.redirect_uri,
        "code_verifier": VERIFIER,
    }
    credentials = (RELYING_PARTY.client_id, SECRET)
    browser.post(f"{base}/oauth/token", data=form, auth=credentials).raise_for_status()
