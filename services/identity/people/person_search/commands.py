"""Finds the accounts that belong to an ID number or phone number, for staff who look for this person's cases. They only
get the permanent ids, which say nothing about the person.

The service `cases` then decides which of the cases they may see. Each search is recorded in the person's access log,
even if no case is found, and the searches of each member of staff are rate-limited.
"""

from __future__ import annotations

import re
from typing import Final

from sqlalchemy import text as sql

from chassis.domain.responses.companies import MAX_NAME
from onehall.contracts import access, typed
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotPermitted
from services.identity.core.accounts.roles import CLERK, OFFICER
from services.identity.core.audit_log.commands import record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers import unclaimed_accounts
from services.identity.core.identifiers.domain import PHONE, require_document
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits.domain import PERSON_SEARCH
from services.identity.core.text_validation import is_text
from services.identity.core.transaction import Call, Transaction
from services.identity.delegation.companies import store as companies
from services.identity.delegation.companies.domain import invalid, require_credit_code
from services.identity.delegation.mandates.domain import GUARDIANSHIP

_LIKE_CODE: Final = re.compile(r"\w{2}\d{6}\w{8,12}", re.ASCII)
_PURPOSES: Final = {OFFICER: access.HANDLING, CLERK: access.COUNTER}
_HOLDERS_AND_WARDS: Final = sql(
    f"""
    SELECT holder.subject, ARRAY(
        SELECT ward.subject FROM mandates JOIN accounts AS ward ON ward.subject = mandates.principal
        WHERE mandates.agent = holder.subject AND mandates.kind = :guardianship AND mandates.accepted_at IS NOT NULL
            AND mandates.ended_at IS NULL AND mandates.ends_at > :now AND ward.closed_at IS NULL
        ORDER BY ward.subject
    ) AS wards
    FROM ({unclaimed_accounts.HOLDERS_SQL}) AS holder
    ORDER BY holder.is_confirmed DESC, holder.registered_at, holder.subject
    """  # noqa: S608
)


def find_applicants(call: Call, number: object) -> list[str]:
    """Return the permanent ids of the accounts that belong to this ID number or phone number. The first is the one that
    has confirmed it. Others were opened for its owner by partners (`unclaimed_accounts`).

    Only officers of a department and clerks may search, and not while they act for another person. Raise `NotPermitted`
    for others, `TooManyAttempts`, or `InvalidInput` if the text is not such a number.
    """
    actor = call.actor
    role = _require_staff(actor)
    phone = typed.phone(number) if isinstance(number, str) else None
    kind, value = (PHONE, phone) if phone else require_document(number)
    with call.transaction() as tx:
        limiter.enforce_rate_limit(tx, [tx.keys.limits.bucket(PERSON_SEARCH, actor.subject)])
        holders = unclaimed_accounts.find_accounts(tx.session, tx.keys.vault, [(kind, value)]).get((kind, value), [])
        subjects = [each.subject for each in holders]
        record_search(tx, role, subjects)
    return subjects


def find_applicants_and_wards(call: Call, number: object) -> list[str]:
    """Do the same as `find_applicants`. For a phone number, add the present wards of its owner, who are reached under
    that number. They have ID numbers of their own, so an ID number finds no wards."""
    phone = typed.phone(number) if isinstance(number, str) else None
    if phone is None:
        return find_applicants(call, number)
    role = _require_staff(call.actor)
    with call.transaction() as tx:
        limiter.enforce_rate_limit(tx, [tx.keys.limits.bucket(PERSON_SEARCH, tx.actor.subject)])
        values = unclaimed_accounts.holder_values([(PHONE, index) for index in tx.keys.vault.indexes(PHONE, phone)])
        subjects: list[str] = []
        for holder in tx.session.execute(_HOLDERS_AND_WARDS, values | {"guardianship": GUARDIANSHIP, "now": tx.now}):
            subjects += [holder.subject, *holder.wards]
        subjects = list(dict.fromkeys(subjects))
        record_search(tx, role, subjects)
    return subjects


def find_companies(call: Call, text: object) -> list[str]:
    """Do the same as `find_applicants` for a credit code, or for a part of a company's name. It is a search of its own,
    because some ID numbers are valid credit codes."""
    role = _require_staff(call.actor)
    query = typed.text(text).strip() if isinstance(text, str) else ""
    if not is_text(query) or not 2 <= len(query) <= MAX_NAME:
        raise invalid("/credit_code", "format", "credit_code")
    code = require_credit_code(query) if _LIKE_CODE.fullmatch(typed.compact(query)) else None
    with call.transaction() as tx:
        limiter.enforce_rate_limit(tx, [tx.keys.limits.bucket(PERSON_SEARCH, tx.actor.subject)])
        subjects = companies.find_by_code(tx.session, code) if code else companies.find_by_name(tx.session, query)
        record_search(tx, role, subjects)
    return subjects


def record_search(tx: Transaction, role: str, subjects: list[str]) -> None:
    staff = tx.actor.as_staff(role)
    for subject in subjects:
        if subject != staff.subject:
            # make an entry for each search, so that the person also sees two searches within ten minutes
            record_action(tx, DataAccess.by(staff, subject, access.LOOK_UP, role=role, purpose=_PURPOSES[role]))


def _require_staff(actor: Actor) -> str:
    """Return the role in which the caller searches: officer or clerk. Raise `NotPermitted` for all others."""
    is_oneself = actor.subject and actor.subject != actor.client and actor.act is None and actor.mandate is None
    allowed = [role for role in actor.roles_here if role == CLERK or (role == OFFICER and actor.department)]
    if not is_oneself or not allowed:
        raise NotPermitted("find_applicant")
    return allowed[0]
