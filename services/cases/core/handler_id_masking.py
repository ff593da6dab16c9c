"""Masks the handler's ID number in a company's forms, which colleagues read, too.

A form does not record whose number it has, so every member gets it masked. Staff, also at a counter, get it whole.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from services.cases.catalogue.applicant_facts import ID_NUMBER, MARK
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction

_SHOWN: Final = 4


def masked_fields(tx: Transaction, item: ServiceItem) -> list[str]:
    if not (tx.actor.is_company and tx.actor.speaks_for_applicant):
        return []
    return [name for name, each in item.form.questions.items() if each.schema.get(MARK) == ID_NUMBER]


def mask(fields: list[str], form: Mapping[str, Any]) -> dict[str, Any]:
    return {
        name: value[-_SHOWN:].rjust(len(value), "*") if name in fields and isinstance(value, str) else value
        for name, value in form.items()
    }


def unmask(fields: list[str], sent: Mapping[str, Any], stored: Mapping[str, Any]) -> dict[str, Any]:
    """Return `sent` with the stored number wherever the masked one came back unchanged."""
    shown = mask(fields, stored)
    return {**sent, **{name: stored[name] for name in fields if sent.get(name) and sent[name] == shown.get(name)}}
