"""Masks the handler's ID number and home address in a company's filed forms, which colleagues read, too.

A form does not record whose number it has, so every member gets it masked. Staff, also at a counter, get it whole.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from services.cases.catalogue.applicant_facts import HOME_ADDRESSES, ID_NUMBER, MARK
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction

MaskedFields = Mapping[str, int]
"""Maps each masked field to the number of its last characters that are shown."""

_SHOWN: Final = {ID_NUMBER: 4, **dict.fromkeys(HOME_ADDRESSES, 0)}


def masked_fields(tx: Transaction, item: ServiceItem) -> MaskedFields:
    return list_maskable(item) if _is_member(tx) else {}


def mask_id_number(tx: Transaction, number: str) -> str:
    """Return an ID number from beside the form as this reader would get it in the form."""
    return _mask_text(number, _SHOWN[ID_NUMBER]) if _is_member(tx) else number


def _is_member(tx: Transaction) -> bool:
    return tx.actor.is_company and tx.actor.speaks_for_applicant


def list_maskable(item: ServiceItem) -> MaskedFields:
    facts = {name: question.schema.get(MARK) for name, question in item.form.questions.items()}
    return {name: _SHOWN[fact] for name, fact in facts.items() if fact in _SHOWN}


def mask(fields: MaskedFields, form: Mapping[str, Any]) -> dict[str, Any]:
    return {
        name: _mask_text(value, fields[name]) if name in fields and isinstance(value, str) else value
        for name, value in form.items()
    }


def unmask(fields: MaskedFields, sent: Mapping[str, Any], stored: Mapping[str, Any]) -> dict[str, Any]:
    """Return `sent` with the stored answer wherever the masked one came back unchanged."""
    shown = mask(fields, stored)
    return {**sent, **{name: stored[name] for name in fields if sent.get(name) and sent[name] == shown.get(name)}}


def _mask_text(text: str, shown: int) -> str:
    hidden = max(len(text) - shown, 0)
    return "*" * hidden + text[hidden:]
