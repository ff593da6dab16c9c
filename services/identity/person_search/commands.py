"""Finds the accounts that belong to an ID number or phone number, for staff who look for this person's cases. They only
get the permanent ids, which say nothing about the person.

The service `cases` then decides which of the cases they may see. Each search is recorded in the person's access log,
even if no case is found, and the searches of each member of staff are rate-limited.
"""

from __future__ import annotations

from typing import Final

from contracts import access, typed
from contracts.actors import Actor
from contracts.errors import NotPermitted
from services.identity.accounts.roles import CLERK, OFFICER
from services.identity.audit_log.commands import record_action
from services.identity.audit_log.domain import DataAccess
from services.identity.identifiers import unclaimed_accounts
from services.identity.identifiers.domain import PHONE, require_document
from services.identity.rate_limits import limiter
from services.identity.rate_limits.domain import PERSON_SEARCH
from services.identity.transaction import Call

_PURPOSES: Final = {OFFICER: access.HANDLING, CLERK: access.COUNTER}


def find_applicant(call: Call, number: object) -> str | None:
    """Do the same as `find_applicants`, and return the first account or None. Only gateways of earlier releases call
    this."""
    return next(iter(find_applicants(call, number)), None)


def find_applicants(call: Call, number: object) -> list[str]:
    """Return the permanent ids of the accounts that belong to this ID number or phone number. The first is the one that
    has confirmed it. Others were opened for its owner by partners (`identifiers.opened`).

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
        for subject in subjects:
            if subject != actor.subject:
                # make an entry for each search, so that the person also sees two searches within ten minutes
                data_access = DataAccess.by(
                    actor.as_staff(role), subject, access.LOOK_UP, role=role, purpose=_PURPOSES[role]
                )
                record_action(tx, data_access)
    return subjects


def _require_staff(actor: Actor) -> str:
    """Return the role in which the caller searches: officer or clerk. Raise `NotPermitted` for all others."""
    is_oneself = actor.subject and actor.subject != actor.client and actor.act is None and actor.mandate is None
    allowed = [role for role in actor.roles_here if role == CLERK or (role == OFFICER and actor.department)]
    if not is_oneself or not allowed:
        raise NotPermitted("find_applicant")
    return allowed[0]
