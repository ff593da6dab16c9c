"""Personal data export: returns all data that this service has about a person, for the person themselves. Only secrets
are left out."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import datetime
from typing import Any, Final

from sqlalchemy import Column, DateTime, Table, select

from chassis.db.database import Session
from chassis.domain.silent_sign_in import require_usual_sign_in
from onehall.contracts import access
from services.identity.authentication.auth_factors.tables import code_factors, passkeys, totp_factors
from services.identity.authentication.push_endpoints.tables import endpoints
from services.identity.authentication.security_notices.tables import security_notices
from services.identity.authentication.upstreams.tables import upstream_links
from services.identity.core import tables
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers import store
from services.identity.core.identifiers.domain import ID_NUMBER
from services.identity.core.transaction import Transaction
from services.identity.delegation.companies import store as companies
from services.identity.delegation.companies.tables import company_members
from services.identity.delegation.mandate_requests.tables import mandate_requests
from services.identity.delegation.mandates.tables import mandates
from services.identity.delegation.postal_addresses import store as postal
from services.identity.delegation.postal_addresses.domain import PURPOSE as POSTAL_ADDRESSES
from services.identity.people.account_recovery.tables import recoveries
from services.identity.people.persons.assurance_levels import require_person
from services.identity.people.persons.tables import registry_checks
from services.identity.people.staff.tables import office_posts

_TABLES: Final[Mapping[str, tuple[Column[Any], tuple[str, ...]]]] = {
    "consents": (tables.consents.c.subject, ("client_id", "scopes", "given_at")),
    "sessions": (tables.browser_sessions.c.subject, ("channel", "browser", "signed_in_at", "seen_at", "amr")),
    "sign_ins": (
        tables.token_families.c.subject,
        ("client_id", "scope", "signed_in_at", "created_at", "revoked_at"),
    ),
    "registry_checks": (registry_checks.c.subject, ("asked_at", "outcome")),
    "recoveries": (recoveries.c.subject, ("way", "loses_factors", "begun_at", "ready_at", "expires_at")),
    "security_changes": (security_notices.c.subject, ("change", "told_at")),
    "upstream_links": (upstream_links.c.subject, ("upstream", "their_subject", "linked_at", "used_at")),
    "office_posts": (office_posts.c.subject, ("upstream", "groups", "roles", "department", "hall", "refused_at")),
    "endpoints": (endpoints.c.subject, ("channel", "browser", "added_at")),
    "mandates_given": (
        mandates.c.principal,
        ("kind", "named", "item", "number", "proof", "created_at", "accepted_at", "ends_at", "ended_at"),
    ),
    "mandates_taken": (
        mandates.c.agent,
        ("kind", "item", "number", "proof", "created_at", "accepted_at", "ends_at", "ended_at"),
    ),
    "memberships": (company_members.c.person, ("company", "role", "items", "offered_at", "accepted_at", "ended_at")),
    "mandate_requests": (mandate_requests.c.agent, ("named", "item", "asked_at", "answered_at", "answer")),
}
"""The tables from which a person gets the rows about themselves. For each part of the export, this names the column
with the owner of a row, and the columns that are shown."""

_FACTORS: Final[Mapping[str, tuple[Column[Any], tuple[str, ...]]]] = {
    "apps": (totp_factors.c.subject, ("added_at", "used_at")),
    "passkeys": (passkeys.c.subject, ("name", "transports", "added_at", "used_at")),
    "codes": (code_factors.c.subject, ("kind", "added_at")),
}
"""The tables with a person's second factors, in the same form as `_TABLES`. They are the part `second_factors` of the
export."""


def get_id_number(tx: Transaction) -> str | None:
    """Return the confirmed ID number of the person for whom the call is made, or None. If somebody acts for another
    person, it is that other person's number. For a company it is the credit code.

    The platform needs the number to get documents from registers. It is not shown to anybody, so the access log gets no
    entry.
    """
    if tx.actor.is_company:
        return companies.get_facts(tx.session, tx.actor.subject)["credit_code"]
    return store.get_confirmed(tx.session, tx.keys.vault, tx.actor.subject, ID_NUMBER)


def get_personal_data(tx: Transaction) -> dict[str, Any]:
    """Return all data that this service has about the caller, for a file that they can download.

    The caller's access log gets an entry, because whoever has the file can read everything in it. Raise `NotPermitted`
    for machine clients, and for people who act for somebody else.
    """
    account = require_person(tx)
    require_usual_sign_in(tx.actor)
    session, subject = tx.session, account.subject
    particulars = store.decrypt_particulars(session, tx.keys.vault, subject)
    confirmed = store.list_confirmed(session, subject)
    row = session.execute(select(tables.accounts.c.registered_at).where(tables.accounts.c.subject == subject)).one()
    record_action(tx, DataAccess.by(tx.actor, subject, access.EXPORT, role=access.SELF, purpose=access.OWN_REQUEST))
    return {
        "account": {
            "subject": subject,
            "username": account.username,
            "name": account.name,
            "locale": account.locale,
            "roles": list(account.roles),
            "department": account.department,
            "region": account.region,
            "registered_at": row.registered_at.isoformat(),
        },
        "identifiers": {
            kind: {"value": value, "confirmed_at": confirmed[kind].isoformat() if kind in confirmed else None}
            for kind, value in particulars.items()
        },
        "postal_address": postal.load(session, tx.keys.cipher(POSTAL_ADDRESSES), [subject]).get(subject),
        "assurance": {
            "level": account.assurance,
            "changes": [
                {"level": change.level, "method": change.method, "at": change.at.isoformat()}
                for change in store.list_levels(session, subject)
            ],
        },
        "second_factors": _parts(session, subject, _FACTORS),
    } | _parts(session, subject, _TABLES)


def _parts(
    session: Session, subject: str, parts: Mapping[str, tuple[Column[Any], tuple[str, ...]]]
) -> dict[str, list[dict[str, Any]]]:
    return {part: _rows(session, whose, subject, names) for part, (whose, names) in parts.items()}


def _rows(session: Session, whose: Column[Any], subject: str, names: tuple[str, ...]) -> list[dict[str, Any]]:
    table: Table = whose.table
    columns = [table.c[name] for name in names]
    times = [column for column in columns if isinstance(column.type, DateTime)]
    found = select(*columns).where(whose == subject).order_by(*times, *table.primary_key)
    return [{name: _plain(value) for name, value in row._mapping.items()} for row in session.execute(found)]


def _plain(value: Any) -> Any:
    return value.isoformat() if isinstance(value, datetime) else list(value) if isinstance(value, tuple) else value
