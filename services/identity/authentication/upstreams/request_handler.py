"""Handles the gateway's requests about upstreams. This runs in the process `logout-identity`, because an upstream that
hangs would otherwise fill the workers of `identity`.

Each request comes over HTTP in a thread of its own. It waits there for the database, and for the event loop on which
the upstream is called.

The gateway calls this process over HTTP, because passing a request through the database with `NOTIFY` would take
seconds behind a connection pooler.
"""

from __future__ import annotations

import asyncio
import logging
from collections.abc import Callable, Collection, Coroutine, Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any, Protocol

import httpx2

from chassis.db import cooldown_keys
from chassis.observability import dependency_health
from chassis.util import clock
from onehall.contracts.errors import NotFound
from services.identity.authentication.upstreams import encrypted_response, store, trial_sign_in
from services.identity.authentication.upstreams.base import (
    AsksConsent,
    CodeRefused,
    HasDepartments,
    HasScript,
    NotSignedIn,
    Options,
    Person,
    SignIn,
    SignsOut,
    Slow,
    Upstream,
    UpstreamError,
)
from services.identity.authentication.upstreams.commands import decrypt_options
from services.identity.authentication.upstreams.domain import PURPOSE
from services.identity.authentication.upstreams.encrypted_response import UpstreamResponse
from services.identity.authentication.upstreams.http_client import TIMEOUT_SECONDS, open_client
from services.identity.authentication.upstreams.id_tokens import session_of
from services.identity.authentication.upstreams.oauth_state import LIFETIME, States
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.authentication.upstreams.store import UpstreamRow
from services.identity.core import metrics
from services.identity.core.accounts.roles import Post
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits import store as limit_store
from services.identity.core.rate_limits.domain import SIGN_IN_IP
from services.identity.core.transaction import Call, Transaction

log = logging.getLogger(__name__)

MAX_SESSION_LENGTH = 2_500
"""The maximum length of an encrypted ID token that is stored in a cookie. Without the token, the upstream asks the
person before it signs them out."""


class StaffRules(Protocol):
    """The rules by which the groups of an upstream give roles (`role_mapping_rules.Rules`)."""

    @property
    def covers_sub_departments(self) -> bool: ...

    def post_of(self, groups: Collection[str]) -> Post: ...

    def with_parents(self, groups: Collection[str], parents: Mapping[str, str]) -> tuple[str, ...]: ...


class Staff(Protocol):
    """What is known about the staff of upstreams."""

    def get_rules(self, tx: Transaction, upstream: str) -> StaffRules | None: ...

    def get_sign_out_hint(self, tx: Transaction, upstream: str, their_subject: str) -> str | None: ...


class UpstreamRequestHandler:
    """Handles the gateway's requests. `call` makes the `Call` context for functions of `identity`, and `loop` is the
    event loop on which upstreams are called."""

    def __init__(self, call: Callable[[], Call], loop: asyncio.AbstractEventLoop, staff: Staff) -> None:
        self._staff = staff
        self._call = call
        self._loop = loop
        keys = call().keys
        self._states = States(keys.cookie_key, keys.other_key)
        self._opened: dict[str, tuple[UpstreamRow, Upstream]] = {}
        self._http: httpx2.AsyncClient | None = None

    def leave(
        self,
        name: str,
        locale: str,
        is_fresh: bool,
        look: str | None = None,
        is_second: bool = False,
        agent: str = "",
    ) -> dict[str, Any]:
        """Return the URL (`address`) at the upstream to which the browser goes, and the `state` with which it comes
        back. If that is impossible, return only the `outcome`.

        `is_second` marks a second attempt, after the first one had the outcome `elsewhere`. `agent` is the browser's
        `User-Agent`. In the upstream's own app, return the URL of a `script` that gives the ticket, in place of
        `address`. `look` marks a trial sign-in.
        """
        row, upstream = self._find(name, look)
        state = self._states.new(name, clock.now(), is_second=is_second)
        if isinstance(upstream, HasScript) and upstream.app in agent.lower():
            return {"script": upstream.script, "state": state}
        sign_in = replace(self._sign_in(name, state, locale, is_fresh=is_fresh), agent=agent.lower())
        try:
            url = self._run(row, upstream.login_url(sign_in))
        except NotSignedIn as error:
            return self._failed(row, error, look)
        return {"address": url, "state": state}

    def come_back(
        self,
        name: str,
        brought: dict[str, str],
        locale: str,
        is_fresh: bool,
        is_known: bool,
        look: str | None = None,
    ) -> dict[str, Any]:
        """Find out who came back with the parameters `brought`. Return the encrypted response (`answer`) for
        `identity`, and a `session` with which `sign_out` can end the upstream's session. If nobody can be signed in,
        return only the `outcome`.

        `is_known` says whether this browser has begun the sign-in. If another one has, the outcome is `elsewhere`, and
        the code is not used: it belongs to whoever was sent there. With `look`, an operator's test link, nobody is
        signed in, and `arrived` shows what the upstream has sent.

        If staff come without a refresh token, return only `consent`: the URL (`address`) and the `state` of a second
        visit, at which the upstream asks them for offline access. Citizens are never asked.
        """
        row, upstream = self._find(name, look)
        now = clock.now()
        state = next((value for value in brought.values() if self._states.begun_at(name, value, now)), "")
        if state and not is_known:
            # a browser that keeps no cookies would otherwise go there forever
            return {"outcome": "code-refused" if self._states.is_second(state) else "elsewhere"}
        call = self._call()
        with call.transaction() as tx:
            # a code works only once, and a browser may send the same request again
            used = cooldown_keys.key_of("upstream-code", name, *sorted(brought.values()))
            if not cooldown_keys.claim(tx.session, [used], LIFETIME, now):
                return {"outcome": "again"}
            # count wrong codes only after the response. Otherwise the people of a hall who wait for a slow upstream
            # would exhaust the rate limit of those who type their password there
            buckets = tx.keys.limits.of_ip(SIGN_IN_IP)
            if spent := limit_store.spent(tx.session, buckets, now):
                raise limiter.rate_limit_error(spent)
        try:
            sign_in = self._sign_in(name, state, locale, is_fresh=is_fresh)
            person = self._run(row, upstream.person_of(sign_in, brought), is_ours="error" not in brought)
        except NotSignedIn as error:
            if isinstance(error, CodeRefused):
                with call.transaction() as tx:
                    limit_store.take(tx.session, buckets, now)
            return self._failed(row, error, look)
        metrics.upstream_sign_ins.labels(name, "answered").inc()
        begun_at = self._states.begun_at(name, state, now) if state else None
        is_unchecked = self._lacks_token(row, upstream, person, is_trial=look is not None)
        if is_unchecked and begun_at is not None and not self._states.is_for_consent(state):
            consent = self._ask_for_consent(row, upstream, begun_at, locale)
            if consent:
                return consent
        if look is not None:
            warnings = trial_sign_in.warnings(self._options(row), person, is_unchecked=is_unchecked)
            return {"arrived": trial_sign_in.shown(person), "warnings": warnings}
        response = UpstreamResponse(name, self._with_parents(row, upstream, person), clock.now(), begun_at)
        session = trial_sign_in.encrypt_session(call.keys, person.session) if isinstance(upstream, SignsOut) else None
        for_cookie = session if session is not None and len(session) <= MAX_SESSION_LENGTH else None
        return {
            "answer": encrypted_response.encrypt(call.keys.cipher(encrypted_response.PURPOSE), response),
            "session": for_cookie,
        }

    def sign_out(self, name: str, session: str | None, back: str) -> dict[str, Any]:
        """Return the URL (`address`) at the upstream that ends the person's session there, and then leads to `back`. If
        there is none, return only the `outcome`."""
        row, upstream = self._find(name, None)
        if not isinstance(upstream, SignsOut):
            return {"outcome": "impossible"}
        hint = trial_sign_in.decrypt_session(self._call().keys, session) if session else None
        hint = self._newest_hint(name, hint) if hint else None
        try:
            return {"address": self._run(row, upstream.sign_out_url(hint, back))}
        except NotSignedIn as error:
            return self._failed(row, error)

    async def close(self) -> None:
        if self._http is not None:
            await self._http.aclose()

    def _rules(self, row: UpstreamRow) -> StaffRules | None:
        with self._call().transaction() as tx:
            return self._staff.get_rules(tx, row.name)

    def _lacks_token(self, row: UpstreamRow, upstream: Upstream, person: Person, *, is_trial: bool) -> bool:
        """Return whether the person is staff, and has come without a token with which we could check them later. An
        operator who tries a login for staff counts as staff."""
        if person.renewal or not isinstance(upstream, AsksConsent) or not upstream.reads_groups:
            return False
        if is_trial or not person.has_all_groups:
            return True
        rules = self._rules(row) if person.groups else None
        return rules is not None and bool(rules.post_of(person.groups).roles)

    def _ask_for_consent(self, row: UpstreamRow, upstream: Upstream, begun_at: datetime, locale: str) -> dict[str, Any]:
        if not isinstance(upstream, AsksConsent) or not upstream.wants_offline_access:
            return {}
        # it keeps the time of the first visit, so that a sign-in there still counts as fresh
        state = self._states.new(row.name, begun_at, is_for_consent=True)
        sign_in = replace(self._sign_in(row.name, state, locale, is_fresh=False), needs_consent=True)
        return {"consent": {"address": self._run(row, upstream.login_url(sign_in)), "state": state}}

    def _with_parents(self, row: UpstreamRow, upstream: Upstream, person: Person) -> Person:
        """Add the groups that rules for sub-departments need."""
        if not isinstance(upstream, HasDepartments):
            return person
        rules = self._rules(row)
        if rules is None or not rules.covers_sub_departments:
            return person
        try:
            return replace(person, groups=rules.with_parents(person.groups, self._run(row, upstream.list_parents())))
        except NotSignedIn:
            # the roles stay as they are until the next sync
            return replace(person, groups=())

    def _newest_hint(self, name: str, hint: str) -> str:
        """Return the newest ID token of the same session. Casdoor forgets a token when it is refreshed."""
        their_subject, sid = session_of(hint)
        with self._call().transaction() as tx:
            newest = self._staff.get_sign_out_hint(tx, name, their_subject)
        return newest if newest is not None and session_of(newest)[1] == sid else hint

    def _options(self, row: UpstreamRow) -> Options:
        return decrypt_options(self._call().keys.cipher(PURPOSE), KINDS[row.kind], row)

    def _find(self, name: str, trial_token: str | None) -> tuple[UpstreamRow, Upstream]:
        """Return the upstream with this name. Raise `NotFound` if there is none, or if it is closed and the operator's
        `trial_token` is not valid."""
        call = self._call()
        with call.transaction() as tx:
            row = store.get(tx.session, name)
        is_valid_trial = trial_token is not None and trial_sign_in.is_valid(call.keys, name, trial_token, call.now)
        if (
            row is None
            or row.kind not in KINDS
            or not (row.is_open or is_valid_trial)
            or (trial_token is not None and not is_valid_trial)
        ):
            raise NotFound("upstream", name)
        known = self._opened.get(name)
        if known is None or known[0] != row:
            known = self._opened[name] = row, KINDS[row.kind].open(self._options(row), self._client(), clock.now)
            for outcome in ("answered", *(error_class.word for error_class in UpstreamError.__subclasses__())):
                # Prometheus does not see the first error if its counter begins with it
                metrics.upstream_sign_ins.labels(name, outcome)
        return row, known[1]

    def _client(self) -> httpx2.AsyncClient:
        self._http = self._http or open_client()
        return self._http

    def _sign_in(self, name: str, state: str, locale: str, *, is_fresh: bool) -> SignIn:
        nonce, verifier = self._states.secrets_of(name, state) if state else ("", "")
        callback = f"{self._call().configuration.base_url}/login/from/{name}"
        return SignIn(state, callback, nonce, verifier, is_fresh, locale)

    def _run[ResultT](
        self, row: UpstreamRow, request: Coroutine[Any, Any, ResultT], *, is_ours: bool = True
    ) -> ResultT:
        """Call the upstream, and record whether it works. `is_ours` is false if the response came with the browser:
        everybody can invent an error there."""
        part = dependency_health.upstream(row.name)
        try:
            with dependency_health.timed(part, UpstreamError):
                result = asyncio.run_coroutine_threadsafe(_with_timeout(request), self._loop).result()
        except UpstreamError as error:
            if is_ours:
                dependency_health.mark_down(part, f"{error.word} {error.reason}")
            raise
        except NotSignedIn:
            dependency_health.mark_up(part)
            raise
        dependency_health.mark_up(part)
        return result

    def _failed(self, row: UpstreamRow, error: NotSignedIn, trial_token: str | None = None) -> dict[str, Any]:
        metrics.upstream_sign_ins.labels(row.name, error.word).inc()
        log.log(
            logging.WARNING if isinstance(error, UpstreamError) else logging.INFO,
            "nobody could sign in with %s: %s (%s)",
            row.name,
            error.word,
            error.reason,
        )
        if trial_token is None:
            return {"outcome": error.word}
        failure = {"word": error.word, "reason": error.reason, "detail": self._options(row).redact(error.detail)}
        return {"outcome": error.word, "failure": failure}


async def _with_timeout[ResultT](request: Coroutine[Any, Any, ResultT]) -> ResultT:
    try:
        async with asyncio.timeout(TIMEOUT_SECONDS):
            return await request
    except TimeoutError:
        raise Slow(f"{TIMEOUT_SECONDS:.0f}s") from None
