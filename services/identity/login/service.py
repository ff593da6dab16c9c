"""The RPC methods for signing in. There is at least one for each sign-in method and each step."""

from __future__ import annotations

from typing import Any

from chassis.runtime.rpc import rpc
from services.identity.authentication.auth_factors.passkeys import NewPasskey
from services.identity.core.base import rpc_in_transaction
from services.identity.core.transaction import Call
from services.identity.login import (
    at_kiosk,
    by_otp,
    by_passkey,
    by_password,
    by_upstream,
    pending_upstream_logins,
    required_two_factor,
    two_factor,
    upstream_accounts,
)
from services.identity.login.browser_session import Browser
from services.identity.login.rate_limits import limit_sign_in, remember_device
from services.identity.oauth.base import ProviderBase


class SignInEntrypoints(ProviderBase):
    @rpc
    def sign_in(
        self,
        username: str,
        password: str,
        channel: str,
        request: str | None = None,
        previous: str | None = None,
        browser: str | None = None,
        device: str | None = None,
    ) -> dict[str, Any]:
        call, here = self._call(), Browser(channel, request, previous, browser)

        def sign_in(found: str) -> dict[str, Any]:
            return by_password.sign_in(call, found, password, here)

        return limit_sign_in(call, username, password, device, sign_in, channel)

    @rpc
    def sign_in_by_upstream(
        self,
        answer: str,
        channel: str,
        target: str,
        is_expected: bool,
        needs_fresh: bool,
        request: str | None = None,
        previous: str | None = None,
        browser: str | None = None,
        device: str | None = None,
        max_age: int | None = None,
    ) -> dict[str, Any]:
        here = Browser(channel, request, previous, browser)
        with self._transaction() as tx:
            opened = by_upstream.sign_in(
                tx, answer, here, target, is_expected=is_expected, needs_fresh=needs_fresh, max_age=max_age
            )
            return remember_device(tx, opened, device)

    get_arrival = rpc_in_transaction(pending_upstream_logins.get_arrival)
    connect_arrival = rpc_in_transaction(upstream_accounts.connect)

    @rpc
    def accept_arrival(
        self,
        arrival: str,
        locale: str,
        previous: str | None = None,
        browser: str | None = None,
        device: str | None = None,
        wants_new: bool = False,
    ) -> dict[str, Any]:
        with self._transaction() as tx:
            opened = by_upstream.accept_arrival(
                tx, arrival, Browser("", None, previous, browser), locale, wants_new=wants_new
            )
            return remember_device(tx, opened, device)

    begin_code_sign_in = rpc_in_transaction(by_otp.begin)

    @rpc
    def prove_code_sign_in(self, challenge: str, code: str, channel: str, request: str | None = None) -> dict[str, Any]:
        return by_otp.prove(self._call(), challenge, code, Browser(channel, request))

    begin_kiosk_sign_in = rpc_in_transaction(at_kiosk.begin)

    @rpc
    def answer_kiosk_sign_in(self, challenge: str, code: str, end: str, previous: str | None = None) -> dict[str, Any]:
        return self._finish_at_kiosk(at_kiosk.prove(self._call(), challenge, code), end, previous)

    @rpc
    def finish_kiosk_sign_in(self, pending: str, end: str, previous: str | None = None) -> dict[str, Any]:
        """Check the end of the ID number again, for a person whose code was right but who has entered a wrong end the
        first time."""
        return self._finish_at_kiosk(pending, end, previous)

    def _finish_at_kiosk(self, pending: str, end: str, previous: str | None) -> dict[str, Any]:
        with self._transaction() as tx:
            return at_kiosk.finish(self._provider(tx), pending, end, previous)

    get_pending_sign_in = rpc_in_transaction(two_factor.get_pending)
    send_sign_in_code = rpc_in_transaction(two_factor.send_code)

    @rpc
    def answer_second_factor(
        self,
        pending: str,
        kind: str,
        answer: str,
        previous: str | None = None,
        browser: str | None = None,
        device: str | None = None,
    ) -> dict[str, Any]:
        call = self._call()
        opened = two_factor.verify(call, pending, kind, answer, previous=previous, browser=browser)
        return _with_device(call, opened, device)

    begin_required_factor = rpc_in_transaction(required_two_factor.begin_required_totp)

    @rpc
    def finish_required_factor(
        self,
        pending: str,
        sealed: str,
        code: str,
        previous: str | None = None,
        browser: str | None = None,
        device: str | None = None,
    ) -> dict[str, Any]:
        """Finish the TOTP enrolment that a sign-in requires. `sealed` is the encrypted TOTP secret."""
        call = self._call()
        opened = required_two_factor.finish_required_totp(
            call, pending, sealed, code, previous=previous, browser=browser
        )
        return _with_device(call, opened, device)

    begin_required_passkey = rpc_in_transaction(required_two_factor.begin_required_passkey)

    @rpc
    def finish_required_passkey(
        self,
        pending: str,
        ceremony: str,
        credential: str,
        name: str,
        previous: str | None = None,
        browser: str | None = None,
        device: str | None = None,
    ) -> dict[str, Any]:
        call, here = self._call(), Browser("", None, previous, browser)
        opened = required_two_factor.finish_required_passkey(
            call, pending, NewPasskey(ceremony, credential, name), here
        )
        return _with_device(call, opened, device)

    begin_passkey_sign_in = rpc_in_transaction(by_passkey.begin_sign_in)

    @rpc
    def finish_passkey_sign_in(
        self,
        ceremony: str,
        credential: str,
        channel: str,
        request: str | None = None,
        previous: str | None = None,
        pending: str | None = None,
        browser: str | None = None,
        device: str | None = None,
    ) -> dict[str, Any]:
        call, here = self._call(), Browser(channel, request, previous, browser)
        opened = by_passkey.finish_sign_in(call, ceremony, credential, here, pending=pending)
        return _with_device(call, opened, device)


def _with_device(call: Call, opened: dict[str, Any], device: str | None) -> dict[str, Any]:
    """Add a cookie to the result of a sign-in, by which the account knows this browser from now on. If the sign-in
    still needs a second factor, the result stays as it is."""
    with call.transaction() as tx:
        return remember_device(tx, opened, device)
