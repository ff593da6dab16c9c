"""Finds or opens the account of a person whom a partner, such as a bank, has identified and files a case for."""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final

from chassis.domain.name_comparison import is_same_name
from onehall.contracts import access
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from services.identity.core.assurance import PARTNER
from services.identity.core.audit_log.commands import record_access, record_action
from services.identity.core.audit_log.domain import DataAccess
from services.identity.core.identifiers import store
from services.identity.core.identifiers.unclaimed_accounts import find_accounts
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits import store as limit_store
from services.identity.core.rate_limits.domain import PARTNER_NAMES, PARTNER_PERSON
from services.identity.core.transaction import Call, Transaction
from services.identity.people.persons.account_provisioning import find_or_open
from services.identity.people.persons.id_documents import Card, read_card

OPENED: Final = "opened-by-partner"
_POINTER: Final = "/applicant"


def identify_for_partner(call: Call, id_number: object, name: object) -> dict[str, Any]:
    """Return the account of a person whom a partner has identified: the `subject`, and the `account` in the form of
    `get_known_facts`, with nothing but what the partner has sent. Open an account if there is none; the result does not
    reveal that.

    Raise `NotPermitted` for everybody but partners, `TooManyAttempts`, and `InvalidInput` if the ID number belongs to
    an account with another name.
    """
    if not call.actor.is_partner:
        raise NotPermitted("identify_for_partner")
    card = read_card(id_number, name, _POINTER)
    with call.transaction() as tx:
        found = _identify(tx, card)
    # raise the error after the transaction, because the count must be saved
    if found is None:
        raise InvalidInput([Fault(pointer=f"{_POINTER}/name", rule="same", value="id_number")])
    return found


def get_applicant_match(call: Call, id_number: object, name: object, applicant: str) -> bool:
    """Return whether number and name are those of the account `applicant`, for whom a partner repeats a filing.

    This opens no account and reveals nothing about anybody else, so it is safe after the partner's agreement has ended.
    """
    if not call.actor.is_partner:
        raise NotPermitted("get_applicant_match")
    card = read_card(id_number, name, _POINTER)
    with call.transaction() as tx:
        holders = find_accounts(tx.session, tx.keys.vault, [card.document]).get(card.document, [])
        is_match = any(each.subject == applicant and is_same_name(each.name, card.name) for each in holders)
        if is_match:
            record_access(tx, _data_access(tx, applicant, access.LOOK_UP))
        return is_match


def _data_access(tx: Transaction, account: str, what: str) -> DataAccess:
    return DataAccess.by(tx.actor, account, what, role=access.PARTNER, purpose=access.AUTOMATIC)


def _identify(tx: Transaction, card: Card) -> dict[str, Any] | None:
    partner = str(tx.actor.organisation)
    limits = tx.keys.limits
    buckets = [
        limits.bucket(PARTNER_NAMES, partner),
        limits.bucket(PARTNER_PERSON, f"{partner} {' '.join(card.document)}"),
    ]
    limiter.enforce_rate_limit(tx, buckets)
    (found,) = find_or_open(tx, [card], PARTNER)
    if found is None:
        # the partner has learned that the number has an account with another name
        holder = str(store.find(tx.session, tx.keys.vault, *card.document))
        record_action(tx, _data_access(tx, holder, access.LOOK_UP))
        return None
    limit_store.refund(tx.session, buckets)
    if found.is_new:
        record_action(tx, replace(_data_access(tx, found.subject, access.ACCOUNT), detail=OPENED))
    else:
        record_action(tx, _data_access(tx, found.subject, access.LOOK_UP))
    account = {
        "name": card.name,
        "is_name_confirmed": True,
        "verification": {"method": PARTNER, "at": tx.now.isoformat()},
        "language": found.locale,
        "documents": [list(card.document)],
        "phone": None,
        "email": None,
        "postal_address": None,
    }
    return {"subject": found.subject, "account": account}
