"""The answers that a silent session (`chassis.domain.silent_sign_in`) may neither read nor change.

The question decides, so the rule holds wherever its answer appears: in a draft, a filed form, a print or a result.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any, Final

from chassis.domain.silent_sign_in import require_usual_sign_in
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.record_fills import list_filled_by_records
from services.cases.core.holdings.questions import is_account
from services.cases.core.transaction import Transaction

OPEN_FACTS: Final = frozenset(
    {*facts.IDENTIFYING, *facts.DERIVED, facts.DOCUMENT, facts.PHONE, facts.MAIL, "here-since"}
)
"""The facts that a silent session may see. Every other fact is protected, also one that is added later."""

# Imported forms do not say which fact a question asks for. A wrong guess only costs a sign-in.
_PROTECTED_TITLE: Final = re.compile("地址|住址|住所|居住地|账号|账户|卡号|开户")


def is_protected(schema: Mapping[str, Any]) -> bool:
    """A group of rows is protected as a whole if one of its columns is."""
    columns = schema.get("items", {}).get("properties", {})
    if is_account(schema) or any(is_protected(column) for column in columns.values()):
        return True
    fact = schema.get(facts.MARK)
    if fact not in (None, facts.SOMEBODY_ELSE):
        return fact not in OPEN_FACTS
    return bool(_PROTECTED_TITLE.search(schema.get("x-title", {}).get("zh-Hans", "")))


def list_questions(tx: Transaction, item: ServiceItem) -> set[str]:
    """Return the questions for bank accounts and addresses, and those that a person's record can answer."""
    names = set(list_filled_by_records(tx.catalogue, item))
    for name, question in item.form.questions.items():
        if is_protected(question.schema):
            names.add(name)
    return names


def list_withheld(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> list[str]:
    """Return the names of the answers that this session may not read."""
    if not tx.actor.is_silent:
        return []
    return sorted(name for name in list_questions(tx, item) if answers.get(name) not in (None, "", []))


def withhold(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> dict[str, Any]:
    """Return the answers that this session may read."""
    withheld = list_withheld(tx, item, answers)
    return {name: value for name, value in answers.items() if name not in withheld}


def require_readable(tx: Transaction, item: ServiceItem, answers: Mapping[str, Any]) -> None:
    """Raise `SignInTooOld` if this session may not read all of the answers."""
    if list_withheld(tx, item, answers):
        require_usual_sign_in(tx.actor)


def restore(tx: Transaction, item: ServiceItem, sent: Mapping[str, Any], filed: Mapping[str, Any]) -> dict[str, Any]:
    """Return a corrected form with the filed answers that this session was not shown. Raise `SignInTooOld` if it
    changes one."""
    for name in list_withheld(tx, item, sent):
        if sent[name] != filed.get(name):
            require_usual_sign_in(tx.actor)
    return {**sent, **{name: filed[name] for name in list_withheld(tx, item, filed)}}
