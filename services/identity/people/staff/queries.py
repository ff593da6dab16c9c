"""Lists and shows accounts for the operators who manage them."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from datetime import datetime
from typing import Any

from chassis.db.database import Session
from chassis.domain.responses.staff_import import SHEET_ROLES, ListedStaff
from chassis.domain.responses.staff_invitations import InvitedCount
from onehall.contracts import access
from onehall.contracts.actors import ARCHIVE_SCOPE, STAFF_ROLES
from onehall.contracts.city import InUse, PostCount
from onehall.contracts.errors import Fault, InvalidInput, NotFound, NotPermitted
from services.identity.core.accounts.domain import normalize_username
from services.identity.core.accounts.roles import OFFICER, OPERATOR
from services.identity.core.audit_log.commands import record_access
from services.identity.core.audit_log.domain import administrative_access
from services.identity.core.identifiers import lookup
from services.identity.core.identifiers.vault import Vault
from services.identity.core.transaction import Transaction
from services.identity.people.staff import store

BATCH_SIZE = 500
MAX_LISTED = 5_000
"""How many people of one role are returned at most. This has to be more than any department has, because the caller
then leaves out those whose hall is in another region."""


def list_members(
    session: Session, *, role: str | None = None, department: str | None = None, batch: int = BATCH_SIZE
) -> Iterator[dict[str, Any]]:
    """Yield all staff accounts and all disabled accounts, sorted by user name. They are read from the database in
    batches."""
    after: str | None = ""
    while after is not None:
        rows = store.list_members(session, after, batch, role=role, department=department)
        for row in rows:
            yield _plain(row)
        after = rows[-1].username if len(rows) == batch else None


def list_page(
    session: Session,
    role: str | None,
    department: str | None,
    after: str | None,
    limit: int,
    search: str | None = None,
    *,
    invited: bool = False,
) -> dict[str, Any]:
    """Return one page of the list of staff accounts and disabled accounts. It begins after the user name `after`.

    If there are more accounts, `next` is the `after` for the next page.
    """
    rows = store.list_members(
        session, after or "", limit + 1, role=role, department=department, search=search, invited=invited
    )
    following = rows[limit - 1].username if len(rows) > limit else None
    return {"items": [_plain(row) for row in rows[:limit]], "next": following}


def list_for_sheet(session: Session) -> list[ListedStaff]:
    """Return the staff whom a sheet may have: not operators, auditors and disabled accounts."""
    return [
        ListedStaff(
            username=member["username"],
            name=member["name"],
            roles=member["roles"],
            department=member["department"],
            hall=member["hall"],
            region=member["region"],
        )
        for member in list_members(session, batch=MAX_LISTED)
        if member["disabled_at"] is None and set(member["roles"]) <= set(SHEET_ROLES)
    ]


def count_invited(session: Session) -> list[InvitedCount]:
    return [{"department": row.department, "count": row.number} for row in store.count_invited(session)]


def in_use(session: Session) -> InUse:
    """Return the departments and halls of staff and clients, which must not be deleted from the directory."""
    rows = store.list_in_use(session)
    return {
        "departments": sorted({row.department for row in rows if row.department}),
        "halls": sorted({row.hall for row in rows if row.hall}),
        "posts": store.count_posts(session),
    }


def get_post_counts(tx: Transaction) -> list[PostCount]:
    """Raise `NotPermitted` unless the caller is a machine client that may read contacts."""
    if not tx.actor.has_scope("contacts") or tx.actor.subject != tx.actor.client:
        raise NotPermitted("get_post_counts")
    return store.count_posts(tx.session)


def get_staff_names(tx: Transaction, subjects: list[str]) -> dict[str, str]:
    """Return the names of those who are or were staff. Raise `NotPermitted` unless the caller is an officer, an
    auditor or an archive's system."""
    actor = tx.actor
    is_archive = actor.subject == actor.client and actor.has_scope(ARCHIVE_SCOPE)
    if actor.is_for_another or not (is_archive or actor.has_role(OFFICER) or actor.has_role("auditor")):
        raise NotPermitted("get_staff_names")
    return store.load_names(tx.session, subjects)


def list_working(tx: Transaction, role: str, department: str | None) -> list[dict[str, str | None]]:
    """Return everybody who works in this role, so that clients can send them messages. Each entry has the account
    (`subject`) and the `hall`.

    With `department`, only people who work there are returned. Raise `InvalidInput` for an unknown role. Raise
    `NotPermitted` unless the caller is a machine client that may read contacts.
    """
    actor = tx.actor
    if not actor.has_scope("contacts") or actor.subject != actor.client:
        raise NotPermitted("list_staff_of")
    if role not in STAFF_ROLES:
        raise InvalidInput([Fault(pointer="/role", rule="enum", value=list(STAFF_ROLES))])
    rows = store.list_working(tx.session, role, department, MAX_LISTED)
    return [{"subject": row.subject, "hall": row.hall} for row in rows]


def find(session: Session, load_vault: Callable[[], Vault], entered: str) -> str:
    """Return the account with this user name, or else the one whose owner has confirmed this number or address. Raise
    `NotFound`.

    People who register need not choose a user name, so they are found by a number or an address. Only for that is
    `load_vault` called, because it needs an encryption key, which may be missing.
    """
    subject = store.find_subject(session, normalize_username(entered) or "")
    if subject is not None:
        return subject
    holder = next(iter(lookup.list_named(session, load_vault(), entered)), None)
    if holder is None:
        raise NotFound("account", entered)
    return holder.subject


def name_of(session: Session, subject: str) -> str:
    """Return the user name of the account with this permanent id. Raise `NotFound`."""
    username = store.get_username(session, subject)
    if username is None:
        raise NotFound("account", subject)
    return username


def show(tx: Transaction, username: str) -> dict[str, Any]:
    """Return an account as operators may see it. If it belongs to a citizen, their access log gets an entry. Raise
    `NotFound`."""
    member = store.lock_member(tx.session, normalize_username(username) or "")
    if member is None:
        raise NotFound("account", username)
    if not member.post.roles:
        data_access = administrative_access(
            tx.actor, member.subject, access.PROFILE, role=OPERATOR, purpose=access.ADMINISTRATION
        )
        record_access(tx, data_access)
    return _plain(store.load_shown(tx.session, member.subject))


def _plain(row: Any) -> dict[str, Any]:
    return {name: _value(value) for name, value in row._mapping.items()}


def _value(value: Any) -> Any:
    return value.isoformat() if isinstance(value, datetime) else list(value) if isinstance(value, tuple) else value
