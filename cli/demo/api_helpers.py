"""Lets a developer try the API of a local platform: returns an access token and the documents of a demo account, files
a case, and receives an event."""

from __future__ import annotations

import os
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager

import click
import httpx2
from authlib.integrations.httpx_client import OAuth2Client

from chassis.diagnostics.next_steps import pasteable, start
from chassis.net.ca_bundle import authorities
from cli.demo import staff_actions
from cli.demo.department_programs import BROKER_VARIABLE, Program
from cli.demo.oidc_client import Client, SignInFailed, exchange, get_access_token, sign_in, sign_in_device
from onehall.contracts.envelope import Envelope
from onehall.departments.errors import BusError
from services.identity.demo import ACCOUNTS, CLIENT_SECRET, PARTICULARS, PASSWORD

ITEM = "residence-permit"
_DEPARTMENT = "civil-affairs"
_EVENT_SECONDS = 30
_AT_THE_COUNTER = {account.username for account in ACCOUNTS if "clerk" in account.roles}
_STAFF = {account.username for account in ACCOUNTS if account.roles}
_SCOPE = "openid profile cases"
"""What the token allows. It has no refresh token, because nobody would use it."""


def get_token(base: str, username: str, channel: str | None = None) -> str:
    """Sign a demo account in with the client of a channel, and return its access token."""
    with _signed_in(base, username, channel) as person:
        return get_access_token(person)


def file_case(base: str, *, closed: bool) -> str:
    """File a case as `citizen` with the example of its service item, and return its number. If `closed`, the citizen
    hands in a photo, and `officer` accepts and approves it."""
    with _signed_in(base, "citizen") as citizen:
        form = citizen.get(f"/api/v1/items/{ITEM}").raise_for_status().json()["example"]
        form |= {"full_name": find_name("citizen"), "id_number": str(PARTICULARS["citizen"].id_number)}
        filed = citizen.post("/api/v1/cases", json={"item": ITEM, "form": form}).raise_for_status()
        number = str(filed.json()["number"])
        if closed:
            staff_actions.hand_in_photo(citizen, number)
            with _signed_in(base, "officer") as officer:
                staff_actions.accept(officer, number)
                staff_actions.approve(officer, number)
    return number


def draw_specimen(username: str, document: str) -> bytes:
    """Return the account's ID card (`identity`) or its `photo`, as a JPEG."""
    # Pillow would slow down every sign-in
    from gateway.printing import fonts, specimens

    fonts.wait_for_fonts()
    if document == "photo":
        return specimens.draw_portrait()
    return specimens.draw_identity_card(find_name(username), str(PARTICULARS[username].id_number))


def find_name(username: str) -> str:
    return next(str(account.name) for account in ACCOUNTS if account.username == username)


def receive_event(base: str, subscription: str, number: str) -> Envelope:
    if BROKER_VARIABLE not in os.environ:
        raise click.ClickException(f"{BROKER_VARIABLE} is missing: only a platform on this machine has it")
    program = Program(_DEPARTMENT, base, os.environ[BROKER_VARIABLE], CLIENT_SECRET)
    try:
        event = program.receive_event(subscription, number, _EVENT_SECONDS)
    except BusError as error:
        raise click.ClickException(str(error)) from error
    if event is None:
        raise click.ClickException(f"no event about the case {number} has arrived within {_EVENT_SECONDS} seconds")
    return event


def _sign_in_on_web(base: str, username: str) -> OAuth2Client:
    return sign_in(base, Client("web", f"{base}/callback", CLIENT_SECRET, _SCOPE), username, PASSWORD)


def _sign_in_to_app(base: str, username: str, phone: httpx2.Client | None = None) -> OAuth2Client:
    return sign_in(base, Client("app", "http://127.0.0.1/callback", scope=_SCOPE), username, PASSWORD, phone)


def _sign_in_at_kiosk(base: str, username: str) -> OAuth2Client:
    with httpx2.Client(timeout=30, trust_env=False, verify=authorities()) as phone:
        _sign_in_to_app(base, username, phone).close()
        return sign_in_device(base, Client("kiosk", scope=_SCOPE), "Demo kiosk", phone)


def _sign_in_at_counter(base: str, username: str) -> OAuth2Client:
    """Only staff sign in at a counter. For a citizen, the clerk reads their card and acts for them."""
    client = Client("hall", f"{base}/hall/callback", CLIENT_SECRET, _SCOPE)
    if username in _STAFF:
        return sign_in(base, client, username, PASSWORD)
    with closing(sign_in(base, client, "clerk", PASSWORD)) as clerk:
        card = {"id_number": PARTICULARS[username].id_number}
        proof = clerk.post("/api/v1/presence", json=card).raise_for_status().json()
        return exchange(base, client, clerk, proof["presence_token"])


_SIGN_INS: dict[str, Callable[[str, str], OAuth2Client]] = {
    "web": _sign_in_on_web,
    "app": _sign_in_to_app,
    "kiosk": _sign_in_at_kiosk,
    "hall": _sign_in_at_counter,
}


@contextmanager
def _signed_in(base: str, username: str, channel: str | None = None) -> Iterator[OAuth2Client]:
    if channel is None:
        channel = "hall" if username in _AT_THE_COUNTER else "web"
    try:
        with closing(_SIGN_INS[channel](base, username)) as person:
            yield person
    except SignInFailed as error:
        raise click.ClickException(f"{username} cannot sign in with the password of the demo: {error}") from error
    except httpx2.TransportError as error:
        raise click.ClickException(f"{base} does not answer: run `{pasteable(start())}` first") from error
    except httpx2.HTTPStatusError as error:
        problem = f"{error.response.status_code} from {error.request.url.path}"
        raise click.ClickException(f"the platform has refused a step of the demo: {problem}") from error
