"""Delegation: lets an official act as an officer when a department's own system names them. Officials have no accounts
here."""

from __future__ import annotations

import re
from typing import Final

from onehall.contracts import typed
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted
from onehall.contracts.id_numbers import as_typed
from services.cases.core.handling import assignable_officers
from services.cases.core.transaction import Transaction
from services.cases.rules import validation
from services.cases.rules.workflow import roles

OFFICIAL: Final = "/official"

_STAFF_NUMBER: Final = re.compile(r"[\w.-]{1,40}")
_MONTH_AND_DAY: Final = "(?:0[1-9]|1[0-2])(?:0[1-9]|[12][0-9]|3[01])"
# numbers with a wrong check character, and those of fifteen digits that were given until 1999, name a person as well
_ID_NUMBER: Final = re.compile(
    rf"[0-9]{{6}}(?:19|20)[0-9]{{2}}{_MONTH_AND_DAY}[0-9]{{3}}[0-9X]|^[0-9]{{8}}{_MONTH_AND_DAY}[0-9]{{3}}$"
)


def in_name_of(tx: Transaction, official: object, pointer: str = OFFICIAL) -> Transaction:
    """Return the transaction with this official as the actor, and save the name for their colleagues.

    `official` is `{"id", "name"}`, and `pointer` its JSON pointer in what the system has sent. Raise `NotPermitted` for
    anybody but a department's own case system, and `InvalidInput`.
    """
    if not tx.actor.is_case_system:
        raise NotPermitted("act_for_official")
    number, name = _read(official, pointer)
    assignable_officers.remember_system(tx)
    subject = roles.official_of(tx.actor.client, number, name)
    official_tx = tx.acting_as(roles.as_official(tx.actor, subject))
    assignable_officers.save_official(official_tx, name)
    return official_tx


def _read(official: object, pointer: str) -> tuple[str, str]:
    if official is None:
        raise InvalidInput([Fault(pointer=pointer, rule="required", value=True)])
    if not isinstance(official, dict) or not set(official) <= {"id", "name"}:
        raise InvalidInput([Fault(pointer=pointer, rule="type", value="object")])
    number = validation.require_text(official.get("id"), f"{pointer}/id", validation.MAX_NOTE)
    name = validation.require_text(official.get("name"), f"{pointer}/name", assignable_officers.MAX_NAME)
    errors = [
        Fault(pointer=f"{pointer}/{part}", rule="required", value=True)
        for part, value in (("id", number), ("name", name))
        if value is None
    ]
    if number is not None and (not _STAFF_NUMBER.fullmatch(number) or _is_personal(number)):
        errors.append(Fault(pointer=f"{pointer}/id", rule="staffNumber", value=True))
    if errors:
        raise InvalidInput(errors)
    return number or "", name or ""


def _is_personal(number: str) -> bool:
    """Return whether this is the ID number or the phone number of somebody. Staff numbers are in events, which must not
    have either."""
    return typed.phone(number) is not None or _ID_NUMBER.search(as_typed(number)) is not None
