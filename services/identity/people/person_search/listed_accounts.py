"""Finds the accounts of the people on a department's list, so that they can be notified. It opens no account."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Final

from sqlalchemy import text

from chassis.domain.name_comparison import is_same_name
from chassis.domain.responses.offers import BATCH_SIZE
from onehall.contracts import access, identity_documents
from onehall.contracts.actors import IN_PERSON
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.identity.core.accounts.roles import OFFICER
from services.identity.core.audit_log.commands import record_accesses
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers.unclaimed_accounts import find_accounts
from services.identity.core.transaction import Transaction

_CHECKED_IN_PERSON: Final = text(
    "SELECT subject FROM accounts WHERE subject = ANY (CAST(:subjects AS text[])) AND assurance >= :level"
)


def get_listed_accounts(tx: Transaction, people: Sequence[Sequence[str]]) -> dict[str, str | None]:
    """`people` are pairs of a document number and a name. Map the numbers to the accounts that have both at level 3,
    and to None if such an account has another name.

    Lower levels get not even an entry in their access log, which would tell a stranger that the person is listed.
    """
    actor = tx.actor
    is_editor = actor.has_role(OFFICER) and (actor.has_role("editor") or actor.has_role("supervisor"))
    if not is_editor or not actor.department or actor.is_for_another:
        raise NotPermitted("get_listed_accounts")
    if len(people) > BATCH_SIZE:
        raise InvalidInput([Fault(pointer="/people", rule="maxItems", value=BATCH_SIZE)])
    names = {document: name for number, name in people if (document := identity_documents.recognized(number))}
    holders = find_accounts(tx.session, tx.keys.vault, names)
    numbers = {}
    same_name = set()
    for document, name in names.items():
        for holder in holders.get(document, ()):
            if not holder.is_confirmed:
                continue
            numbers[document[1]] = holder.subject
            if is_same_name(holder.name, name):
                same_name.add(document[1])
    values = {"subjects": list(numbers.values()), "level": IN_PERSON}
    found = set(tx.session.execute(_CHECKED_IN_PERSON, values).scalars())
    record_accesses(
        tx, [DataAccess.by(actor, subject, access.LOOK_UP, role=OFFICER, purpose=access.HANDLING) for subject in found]
    )
    return {number: subject if number in same_name else None for number, subject in numbers.items() if subject in found}
