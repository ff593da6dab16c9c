"""Imports what the list has for reaching an applicant: the phone number and the postal address
(`services.cases.core.contact_details`), and what they have to hand in."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from chassis.formats.spreadsheets.cells import folded, plain_code
from onehall.contracts.telephones import telephone
from services.cases.casework.applicant_contact.commands import name_missing_from_list
from services.cases.core import contact_details
from services.cases.core.contact_details import MAX_PHONE, ContactDetails
from services.cases.core.transaction import Transaction
from services.cases.integrations.legacy_import.conversion import missing_in
from services.cases.integrations.legacy_import.legacy_case import LegacyCase


def save(tx: Transaction, cases: Sequence[LegacyCase], numbers: Iterable[tuple[str, str]]) -> None:
    """Save the addresses of those `cases` that are in `numbers`: pairs of the legacy and the new number."""
    by_number = {legacy.number: legacy for legacy in cases}
    contact_details.save(tx, {number: _addresses_of(by_number[legacy]) for legacy, number in numbers})


def complete(tx: Transaction, cases: Sequence[LegacyCase], numbers: Sequence[tuple[str, str]]) -> None:
    """Add to cases of an earlier run what a corrected list has: their addresses, and what is missing if nobody has said
    so yet."""
    save(tx, cases, numbers)
    missing = {legacy.number: missing_in(legacy) for legacy in cases}
    name_missing_from_list(tx, {number: text for legacy, number in numbers if (text := missing[legacy])})


def _addresses_of(legacy: LegacyCase) -> ContactDetails:
    values = legacy.row.values
    phone = folded(str(values.get("contact_mobile", "")))
    # a cell with two numbers or a remark is kept as it is, for the officer who calls
    phone = str(telephone(phone) or telephone(plain_code(phone)) or phone)
    postal = folded(str(values.get("address", "")))
    return ContactDetails(phone[:MAX_PHONE] if _is_filled(phone) else "", postal if _is_filled(postal) else "")


def _is_filled(cell: str) -> bool:
    """Return whether a cell is neither a placeholder, such as 无 or N/A, nor partly hidden by asterisks."""
    return sum(character.isalnum() for character in cell) > 4 and not {"*", "＊"} & set(cell)
