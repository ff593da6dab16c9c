"""Steps for tests of accounts that somebody else has taken over."""

from __future__ import annotations

from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from typing import Any

from sqlalchemy import text

from services.identity.authentication.security_notices.commands import notify_change
from services.identity.delegation.mandates import commands as mandates
from services.identity.people.account_recovery import dispute_change
from tests.support.identity.oauth_driver import Driver
from tests.support.servers.processes import SLOW, wait_until

WAITS_FOR_ME = text("SELECT count(*) FROM pg_locks WHERE pg_backend_pid() = ANY(pg_blocking_pids(pid))")

Act = Callable[[Any], object]
"""Something that changes the account, in an open transaction."""


def within(d: Driver, command: Callable[..., Any], *arguments: Any) -> Any:
    with d.database.transaction() as session:
        return command(d.tx(session), *arguments)


def while_refused(d: Driver, act: Callable[[], Any]) -> Any:
    """Return what `act` returns if it begins while the owner of the account answers "this was not me"."""
    notice = within(d, notify_change, d.account.subject, "new-device")
    with ThreadPoolExecutor(1) as pool:
        with d.database.transaction() as session:
            dispute_change.refuse_own(d.tx(session), d.session or "", notice)
            acting = pool.submit(act)
            wait_until("it waits", lambda: session.execute(WAITS_FOR_ME).scalar_one())
        return acting.result(SLOW)


def give_mandate(d: Driver) -> Act:
    agent, until = d.register().username, f"{d.now + timedelta(days=9):%Y-%m-%d}"
    return lambda session: mandates.grant(d.tx(session), agent, "elderly-card", None, until)
