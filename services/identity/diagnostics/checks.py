"""Lists the checks of the tables of `identity`."""

from __future__ import annotations

from datetime import timedelta
from functools import partial

from chassis.config.demo_mode import is_demo
from chassis.db.database import Session
from chassis.diagnostics import table_checks
from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.table_checks import Check
from services.identity.diagnostics import client_expiries, external_logins
from services.identity.people.initial_setup import store as accounts


def list_checks(signing_key_days: int, wechat_app_id: str = "") -> list[Check]:
    max_key_age = timedelta(days=signing_key_days)
    return [
        *table_checks.list_common("identity"),
        Check(partial(client_expiries.find, max_key_age), Finding(State.UNSEEN, "clients-unseen")),
        Check(external_logins.find, Finding(State.UNSEEN, "logins-unseen")),
        Check(partial(external_logins.find_other_wechat_account, wechat_app_id)),
        Check(find_missing_operator),
    ]


def find_missing_operator(session: Session) -> list[Finding]:
    if is_demo() or accounts.has_operator(session):
        return []
    return [Finding(State.NOTE, "no-operator", next="onehall init")]
