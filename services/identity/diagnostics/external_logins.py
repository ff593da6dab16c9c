"""Checks external logins, besides what the processes report about them."""

from __future__ import annotations

from datetime import datetime

from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from services.identity.authentication.upstreams import store
from services.identity.authentication.upstreams.domain import WECHAT, read_wechat_app_id
from services.identity.people.staff import role_mapping_store

_ADDRESSES_CHECKED = "are_addresses_checked"


def find(session: Session) -> list[Finding]:
    found = []
    for staff in role_mapping_store.count_unchecked_staff(session):
        name = {"upstream": staff.upstream}
        step = f"onehall upstream staff {staff.upstream}"
        if staff.without_token:
            found.append(Finding(State.WRONG, "staff-without-token", name | {"count": staff.without_token}, next=step))
        if staff.failing:
            found.append(Finding(State.WRONG, "staff-check-fails", name | {"count": staff.failing}, next=step))
        if staff.paused:
            found.append(Finding(State.NOTE, "staff-paused", name | {"count": staff.paused}, next=step))
    return found + _find_unanswered_address_checks(session)


def _find_unanswered_address_checks(session: Session) -> list[Finding]:
    """Return a finding for each login that was saved while its addresses were trusted by default. Nobody has said
    whether the provider checks them, so they are ignored until somebody does."""
    found = []
    for row in store.list_all(session):
        if _ADDRESSES_CHECKED not in row.added_options and _asks_about_addresses(row.kind):
            step = f"onehall upstream add {row.name} --set {_ADDRESSES_CHECKED}=false"
            found.append(Finding(State.NOTE, "login-addresses-ignored", {"upstream": row.name}, next=step))
    return found


def _asks_about_addresses(kind: str) -> bool:
    # imported here, because it loads the clients of all providers
    from services.identity.authentication.upstreams.providers.registry import KINDS

    return _ADDRESSES_CHECKED in KINDS[kind].options.model_fields


def find_other_wechat_account(app_id: str, session: Session) -> list[Finding]:
    """Return a finding for each WeChat login of another account than `app_id`, which sends the notifications."""
    if not app_id:
        return []
    found = []
    for row in store.list_all(session):
        if row.kind == WECHAT and read_wechat_app_id(row.source) != app_id:
            values = {"upstream": row.name, "login": read_wechat_app_id(row.source), "sender": app_id}
            found.append(Finding(State.WRONG, "wechat-accounts-differ", values))
    return found


def load_added_times(session: Session) -> dict[str, datetime]:
    """Return when each login was added, by its name. Older reports are about a login that was removed."""
    return {row.name: row.added_at for row in store.list_all(session)}
