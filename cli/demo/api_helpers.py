"""Lets a developer try the API of a local platform: returns an access token of a demo account, and files a case."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import closing, contextmanager

import click
import httpx2
from authlib.integrations.httpx_client import OAuth2Client

from chassis.diagnostics.next_steps import pasteable, start
from cli.demo.oidc_client import Client, SignInFailed, sign_in
from services.identity.demo import ACCOUNTS, CLIENT_SECRET, PASSWORD

ITEM = "residence-permit"
_AT_THE_COUNTER = {account.username for account in ACCOUNTS if "clerk" in account.roles}
_SCOPE = "openid profile cases"
"""What the token allows. It has no refresh token, because nobody would use it."""


def get_token(base: str, username: str) -> str:
    """Sign a demo account in as the platform's own pages do, and return its access token."""
    with _signed_in(base, username) as person:
        return str(person.token["access_token"])


def file_case(base: str, *, closed: bool) -> str:
    """File a case as `citizen` with the example of its service item, and return its number. If `closed`, `officer` then
    accepts and approves it."""
    with _signed_in(base, "citizen") as citizen:
        form = citizen.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
        filed = citizen.post("/api/v1/cases", json={"item": ITEM, "form": form}).raise_for_status()
    number = str(filed.json()["number"])
    if closed:
        with _signed_in(base, "officer") as officer:
            for action in ("accept", "approve"):
                officer.post(f"/api/v1/cases/{number}/actions", json={"action": action}).raise_for_status()
    return number


@contextmanager
def _signed_in(base: str, username: str) -> Iterator[OAuth2Client]:
    at_counter = username in _AT_THE_COUNTER
    client_id, redirect_uri = ("hall", f"{base}/hall/callback") if at_counter else ("web", f"{base}/callback")
    try:
        with closing(
            sign_in(base, Client(client_id, redirect_uri, CLIENT_SECRET, _SCOPE), username, PASSWORD)
        ) as person:
            yield person
    except SignInFailed as error:
        raise click.ClickException(f"{username} cannot sign in with the password of the demo: {error}") from error
    except httpx2.TransportError as error:
        raise click.ClickException(f"{base} does not answer: run `{pasteable(start())}` first") from error
    except httpx2.HTTPStatusError as error:
        problem = f"{error.response.status_code} from {error.request.url.path}"
        raise click.ClickException(f"the platform has refused a step of the demo: {problem}") from error
