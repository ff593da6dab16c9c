"""Sessions and cookies: what is in the cookies, how they are set, and who is signed in.

`onehall_session` is the browser session at identity, shared by every client (single sign-on). `onehall_web` is the
session of the web channel; its tokens stay at identity. `onehall_app`, `onehall_kiosk` and `onehall_hall` are the same
for the app, the kiosk and a clerk. `onehall_visit` is a citizen's visit at the counter. `onehall_sign_in` proves for
ten minutes that this browser itself has begun the sign-ins in its tabs. `onehall_kiosk_wait` holds the codes of a kiosk
that waits for a phone, and `onehall_kiosk_code` a sign-in at a kiosk that waits for a code from a phone; both are
encrypted.

`onehall_upstream` says with which external login (upstream) the person has signed in, until they are signed out there,
too.

`onehall_code…` is a sign-in that waits for a code in place of the password, `onehall_pending…` one that waits for the
second factor, and `onehall_ceremony…` one use of a passkey that the browser has begun. Each of these three has a cookie
for each target page, so that several tabs can sign in at once.
"""

from __future__ import annotations

import base64
import hashlib
import json
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from cryptography.exceptions import InvalidTag
from fastapi import Request
from starlette.responses import Response

from chassis.crypto.encryption import cipher_of
from chassis.util.ttl_cache import TimedCache
from gateway.auth.tokens import TokenRefused, Tokens
from gateway.rpc.client import Rpc
from gateway.rpc.methods import identity
from gateway.settings import GatewaySettings
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound, SessionEnded

SESSION, WEB, SIGN_IN, LANGUAGE = "onehall_session", "onehall_web", "onehall_sign_in", "onehall_language"
CHOSEN, CHOSEN_SECONDS = "onehall_chosen_language", 600
"""The cookie with the language that somebody has chosen before signing in, and its lifetime in seconds. After the
sign-in, the choice is saved for this person. The time is short, so that it is not saved for the next visitor."""
TEXT_SIZE, TEXT_SIZE_SECONDS = "onehall_text_size", 365 * 24 * 3600
CHOSEN_TEXT_SIZE = "onehall_chosen_text_size"
"""The cookie with the text size that somebody has chosen before signing in. It is used like `CHOSEN`."""
NEW_TEXT_SIZE = "onehall_new_text_size"
"""The cookie with a text size that was chosen within the last half minute. Pages use it for as long as a process of the
gateway may still have the previous choice cached (`FRESH_SECONDS`)."""
KIOSK, KIOSK_WAIT, KIOSK_NAME = "onehall_kiosk", "onehall_kiosk_wait", "onehall_kiosk_name"
KIOSK_PAPER = "onehall_kiosk_paper"
KIOSK_PAIRING = "onehall_kiosk_pairing"
KIOSK_CODE, KIOSK_HALL = "onehall_kiosk_code", "onehall_kiosk_hall"
DISTRICT, SESSION_DISTRICT = "onehall_district", "onehall_session_district"
"""The cookies with the district that somebody has chosen on their own device, and at a kiosk or counter."""
CLERK, VISIT, APP = "onehall_hall", "onehall_visit", "onehall_app"
MESSENGER = "onehall_messenger"
"""The cookie with the visit of somebody who has brought the written authority of the person for whom the clerk acts
now."""
ACTING = "onehall_acting"
"""The cookie with the id of the mandate by which the visitor acts for somebody. The id is no secret, since nobody else
can use it."""
APP_ACTING = "onehall_app_acting"
ACTING_COOKIES = {"web": ACTING, "app": APP_ACTING}
"""By channel. The app has a cookie of its own, because people act only for companies there."""
CHOSE_COMPANY = "onehall_company"
"""The cookie that says that the visitor last chose a company, not a person. The id of an ended membership does not
tell, and each has its own page for explaining the end."""
WORK_COUNTS = "onehall_work"
JUST_DECIDED = "onehall_decided"
"""The cookie that says for a minute whose case an officer has just decided (`gateway.pages.cases.just_decided`)."""
UNREAD = "onehall_unread"
"""The cookie with the number of cases and messages that had unread updates when a page last asked for it
(`gateway.web.layout.unread_badge`)."""
UPSTREAM_SESSION = "onehall_upstream"
SIGNING_OUT = "onehall_signing_out"
"""The cookie that says that somebody has signed out in the app, perhaps without a network. A script sets it
(`gateway/static/app/sign-out.js`), since scripts cannot delete the session's cookies."""
TICKET = "onehall_ticket"
"""The id of the ticket at a clerk's counter. With it, the pages of a visit offer "Call next" without an RPC."""
TICKET_NUMBER = "onehall_ticket_number"
IGNORED_SUBMITS = "onehall_ignored"
"""The cookie that names the last confirmations that were sent too early. A reload sends them again, however much
later, so it lasts as long as the session (`gateway.web.double_submit_guard`)."""
SESSION_COOKIES = (
    SESSION,
    TICKET,
    TICKET_NUMBER,
    WEB,
    APP,
    CLERK,
    VISIT,
    MESSENGER,
    ACTING,
    APP_ACTING,
    CHOSE_COMPANY,
    UNREAD,
    WORK_COUNTS,
    JUST_DECIDED,
    NEW_TEXT_SIZE,
    IGNORED_SUBMITS,
)
"""The cookies that are deleted when the browser's session ends. The cookies of a kiosk are in a list of their own,
since nobody signs in there by password."""
KIOSK_COOKIES = (KIOSK, KIOSK_WAIT, KIOSK_CODE, LANGUAGE, SESSION_DISTRICT, IGNORED_SUBMITS)
"""The cookies that are deleted when a session at a kiosk ends, so that the next person does not find them."""
LAST_SUBMIT = "onehall_acted"
"""The cookie with the time of the last form submission that has led to another page. It is deleted with this page
(`gateway.web.double_submit_guard`)."""
BOUNCE_NOTICE_SHOWN = "onehall_told"
"""The cookie that names a session in which the person was already notified that emails do not reach them."""
TOUR = "onehall_tour"
"""The cookie with the stop of the demo's tour that this browser is at (`gateway.web.layout.tour_bar`)."""
TOUR_CASE = "onehall_tour_case"
"""The cookie with the number of the tour's case. It grants nothing."""
PENDING, CEREMONY, CODE = "onehall_pending", "onehall_ceremony", "onehall_code"
FRESH_SECONDS = 30
SIGN_IN_SECONDS = 600
DEVICE, DEVICE_SECONDS = "onehall_device", 400 * 24 * 3600
PUSH, PUSH_SECONDS = "onehall_push", 400 * 24 * 3600
"""The cookie with the id by which `identity` knows this browser for push notifications, and its lifetime in seconds. It
outlives the session, and a sign-out deletes it."""
LANGUAGE_SECONDS = 365 * 24 * 3600
_NONCE_BYTES = 12


class Cookies:
    """Reads and sets cookies. Over https their names begin with `__Host-`: browsers then accept them from this host
    only, and over https only."""

    def __init__(self, settings: GatewaySettings) -> None:
        self._is_https = settings.is_https
        self._prefix = "__Host-" if settings.is_https else ""

    def read(self, request: Request, name: str) -> str | None:
        return request.cookies.get(self._prefix + name)

    def header(self, values: dict[str, str]) -> str:
        """Return the header `Cookie` of a browser that has these cookies."""
        return "; ".join(f"{self._prefix}{name}={value}" for name, value in values.items())

    def set(self, response: Response, name: str, value: str, max_age: int | None = None) -> None:
        response.set_cookie(
            self._prefix + name, value, max_age=max_age, path="/", secure=self._is_https, httponly=True, samesite="lax"
        )

    def delete(self, response: Response, name: str) -> None:
        response.delete_cookie(self._prefix + name, path="/", secure=self._is_https, httponly=True, samesite="lax")


def for_target(name: str, target: str) -> str:
    """Return the name of the cookie for a sign-in that leads to the page `target`. Each target has a cookie of its own,
    so that several browser tabs can sign in at the same time."""
    return name if target == "/" else f"{name}_{hashlib.sha256(target.encode()).hexdigest()[:16]}"


class CookieCipher:
    """Authenticated encryption of data that a browser stores for us, for example in a cookie or a hidden field. So
    nobody can read or change it.

    If there is an `other_key`, what was encrypted with it can be decrypted, too. So pages that are open during a key
    rotation stay valid.
    """

    def __init__(self, key: str, randomness: Any, purpose: str = "sign-in", other_key: str | None = None) -> None:
        self._ciphers = [cipher_of(each, f"onehall.gateway.{purpose}") for each in (key, other_key) if each]
        self._randomness = randomness

    def close(self, content: dict[str, Any]) -> str:
        nonce = self._randomness(_NONCE_BYTES)
        encrypted = nonce + self._ciphers[0].encrypt(nonce, json.dumps(content).encode(), None)
        return base64.urlsafe_b64encode(encrypted).rstrip(b"=").decode()

    def open(self, encrypted: str | None) -> dict[str, Any] | None:
        """Decrypt a text. Return its content, or `None` if this gateway has not encrypted it."""
        for cipher in self._ciphers:
            with suppress(ValueError, InvalidTag):
                raw = base64.urlsafe_b64decode((encrypted or "") + "=" * (-len(encrypted or "") % 4))
                content: dict[str, Any] = json.loads(cipher.decrypt(raw[:_NONCE_BYTES], raw[_NONCE_BYTES:], None))
                return content
        return None


@dataclass(frozen=True, slots=True)
class ServingClerk:
    """What the staff's frame shows of the clerk during a visit. `roles` choose its links, and give no right."""

    name: str
    roles: frozenset[str]
    account: str


def _hash_account(subject: str) -> str:
    return hashlib.sha256(f"onehall.device.{subject}".encode()).hexdigest()[:32]


@dataclass(frozen=True, slots=True)
class Visitor:
    """The person who uses the pages. During a visit at the counter, `actor` is the citizen, for whom a clerk acts."""

    secret: str
    name: str
    actor: Actor
    locale: str | None
    has_chosen_language: bool = True
    unreachable: str | None = None
    """The visitor's email address, masked, if emails to it bounce. Otherwise `None`."""
    age: int | None = None
    """The visitor's age in years, if their ID number is confirmed."""
    large_text: bool | None = None
    """Whether the visitor wants larger text, or `None` if they have not chosen."""
    username: str | None = None
    """The name by which a member of staff signs in. Other people's is `None`."""
    known: tuple[dict[str, Any], ...] = ()
    """The people with whom the visitor has mandates or requests for one. `identity.delegation.mandate_requests`
    describes the members."""
    companies: tuple[dict[str, Any], ...] = ()
    """Up to 20 companies that have invited the visitor, and then all to which they belong."""
    is_verified: bool | None = None
    """Whether the visitor's identity is verified, or `None` if that is unknown."""
    token_expires_at: datetime | None = None
    """When the access token of a web session expires, unless `identity` renews it."""
    clerk: ServingClerk | None = None
    """Who acts for the visitor during a visit at the counter."""

    @property
    def memberships(self) -> list[dict[str, Any]]:
        return [each for each in self.companies if not each["is_invitation"]]

    @property
    def family(self) -> list[dict[str, Any]]:
        """The people who ask to act for the visitor, those whom the visitor has asked, and those for whom the visitor
        may act."""
        return [each for each in self.known if each["kind"] != "helps"]

    @property
    def mandates(self) -> list[dict[str, Any]]:
        """The visitor's mandates and guardianships in force, each with its principal's `account`."""
        return [entry for entry in self.known if entry["kind"] == "acts"]

    def find_mandate(self, account: str, item: str) -> dict[str, Any] | None:
        """Return a mandate with which the visitor may apply for this person."""
        for mandate in self.mandates:
            if mandate.get("account") == account and mandate["item"] in (None, item) and not mandate["number"]:
                return mandate
        return None

    @property
    def wards(self) -> list[dict[str, Any]]:
        """The visitor's wards, and those who have given them a mandate for everything at a counter."""
        return [entry for entry in self.known if entry["kind"] == "acts" and not (entry["item"] or entry["number"])]

    @property
    def helpers(self) -> dict[str, str]:
        """The names of the people who act or have acted for the visitor, by their ids."""
        return {each["id"]: each["name"] for each in self.known if each["kind"] == "helps"}

    @property
    def account(self) -> str:
        """An opaque id of the account for scripts, which reveals nothing about it. If several people use one device,
        the app separates by this id what each of them has typed."""
        return _hash_account(self.actor.subject)


@dataclass(frozen=True, slots=True)
class ActiveMandate:
    """The mandate under which the visitor acts for another person: this person's name, and the item or case that the
    mandate is limited to, if any."""

    mandate: str
    name: str
    actor: Actor
    item: str | None
    number: str | None
    item_name: dict[str, str] | None = None
    colleagues: dict[str, str] = field(default_factory=dict)
    """The names of a company's present and former members, by their subjects."""
    is_verified: bool | None = None
    """Whether the represented person's identity is verified. A company has `None`."""


class WebSessions:
    """Finds out who is signed in, by the secret in the browser's cookie. `identity` stores the sessions, and is asked
    for each at most every half minute. It then also refreshes the access token. An end takes effect sooner, because
    `Tokens` then refuses the cached token.

    A session ends some time after its person last did something. `of_open_pages` is for requests that an open page
    makes by itself: they do not prolong the session. It has its own cache, so that a click is never served from it.
    """

    def __init__(self, rpc: Rpc, tokens: Tokens, *, is_idle: bool = False) -> None:
        self._rpc = rpc
        self._tokens = tokens
        self._rpc_options: dict[str, Any] = {"is_idle": True} if is_idle else {}
        self.of_open_pages = self if is_idle else WebSessions(rpc, tokens, is_idle=True)
        self._sessions: TimedCache[dict[str, Any]] = TimedCache(FRESH_SECONDS, 10_000)
        self._acting: TimedCache[dict[str, Any]] = TimedCache(FRESH_SECONDS, 10_000)

    async def visitor(self, secret: str, client: str = "web") -> Visitor | None:
        """Return the person whose session has this secret. Return `None` if the session has ended, or belongs to
        another channel."""
        try:
            return await self._visitor(secret, client)
        except TokenRefused:
            # the cached token has expired or names a lost role, so identity has to refresh it
            self._sessions.forget(secret)
        except SessionEnded:
            return None
        try:
            return await self._visitor(secret, client)
        except TokenRefused, SessionEnded:
            return None

    async def _visitor(self, secret: str, client: str) -> Visitor:
        session = await self._sessions.get(
            secret, lambda: self._rpc.call(identity.get_web_session, secret, **self._rpc_options)
        )
        if session["client"] != client:
            raise SessionEnded
        actor = await self._tokens.actor_of(session["access_token"])
        about = (session["name"], actor, session["locale"], session["language_chosen"])
        more = (session["unreachable"], session["age"], session["large_text"], session["username"])
        return Visitor(
            secret,
            *about,
            *more,
            known=tuple(session["family"]),
            companies=tuple(session["companies"]),
            is_verified=session["is_verified"],
            token_expires_at=datetime.fromisoformat(session["expires_at"]),
        )

    async def acting(self, secret: str, mandate: str) -> ActiveMandate:
        """Return for whom the visitor acts by this mandate. `identity` is asked at most every half minute. Raise
        `NotFound` if the mandate has ended."""
        try:
            return await self._find_acting(secret, mandate)
        except TokenRefused:
            # the mandate may only have narrowed, and then `identity` has a new token
            self._acting.forget((secret, mandate))
        try:
            return await self._find_acting(secret, mandate)
        except TokenRefused:
            raise NotFound("mandate") from None

    async def _find_acting(self, secret: str, mandate: str) -> ActiveMandate:
        found = await self._acting.get(
            (secret, mandate), lambda: self._rpc.call(identity.get_acting, secret, mandate, **self._rpc_options)
        )
        actor = await self._tokens.actor_of(found["access_token"])
        return ActiveMandate(
            mandate,
            found["name"],
            actor,
            found["item"],
            found["number"],
            colleagues=found.get("helpers", {}),
            is_verified=found.get("is_verified"),
        )

    async def begin(self, client: str, tokens: dict[str, Any], previous: str | None) -> str:
        """Begin a session for a person who has just signed in, and return its secret. If the browser had a session
        before, that one ends."""
        secret: str = await self._rpc.call(identity.save_web_session, client, tokens, previous)
        if previous:
            self._sessions.forget(previous)
        return secret

    async def end(self, secret: str) -> None:
        self.forget(secret)
        await self._rpc.call(identity.end_web_session, secret)
        # an open page may have put the session back into the cache during the call
        self.forget(secret)

    def forget(self, secret: str) -> None:
        """Drop the session from the cache, so that the next request asks `identity` for it."""
        self._sessions.forget(secret)
        self.of_open_pages._sessions.forget(secret)


class Visits:
    """Finds out which citizen is at the counter, by the secret of the visit in the clerk's browser. `identity` is asked
    for the visit's access token every half minute, since the token soon expires."""

    def __init__(self, rpc: Rpc, tokens: Tokens) -> None:
        self._rpc = rpc
        self._tokens = tokens
        self._visits: TimedCache[dict[str, Any]] = TimedCache(FRESH_SECONDS, 10_000)

    async def visitor(self, secret: str) -> Visitor | None:
        """Return the citizen whose visit this is, or `None` if the visit is over."""
        try:
            return await self._visitor(secret)
        except TokenRefused:
            # the clerk may have signed in again, and then the visit goes on with a new token
            self._visits.forget(secret)
        except SessionEnded:
            return None
        try:
            return await self._visitor(secret)
        except SessionEnded, TokenRefused:
            self._visits.forget(secret)
            return None

    async def _visitor(self, secret: str) -> Visitor:
        visit = await self._visits.get(secret, lambda: self._rpc.call(identity.get_visit, secret))
        actor = await self._tokens.actor_of(visit["access_token"])
        clerk = visit["clerk"]
        return Visitor(
            secret,
            visit["name"],
            actor,
            None,
            known=tuple(visit.get("family", ())),
            companies=tuple(visit.get("companies", ())),
            is_verified=visit.get("is_verified"),
            clerk=ServingClerk(clerk["name"], frozenset(clerk["roles"]), _hash_account(actor.act or "")),
        )

    def forget(self, secret: str) -> None:
        self._visits.forget(secret)

    async def end(self, secret: str) -> None:
        self._visits.forget(secret)
        await self._rpc.call(identity.end_visit, secret)
