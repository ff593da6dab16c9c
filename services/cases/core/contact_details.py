"""Contact details: the phone number and the postal address that belong to one case, and to no account.

They come from the export of a legacy system, or from the form. Nobody has verified them, so they are used only to reach
the applicant about this case. `identity` never gets them, so nobody can sign in or recover an account with them.
"""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from typing import Any, Final, NamedTuple, TypedDict

from sqlalchemy import text

from chassis.db.prepared_statements import Prepared
from chassis.domain.text_placeholders import drop_placeholder
from onehall.contracts import typed
from onehall.contracts.actors import Actor, is_company
from services.cases.catalogue.applicant_facts import CASE, PHONE, POSTAL_ADDRESS, of_answers
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.forms import loader as form_loader
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case

MAX_PHONE: Final = 60
MAX_POSTAL: Final = 150
"""The maximum lengths. A longer postal address does not fit into the window of an envelope."""

_SAVE: Final = text(
    "INSERT INTO case_addresses (number, content)"
    " SELECT * FROM unnest(CAST(:numbers AS text[]), CAST(:contents AS bytea[]))"
    " ON CONFLICT (number) DO UPDATE SET content = excluded.content"
)
_DELETE: Final = text("DELETE FROM case_addresses WHERE number = :number RETURNING content")
_LOAD: Final = Prepared(
    "contact_details_of_cases",
    f"""
    SELECT number, {form_loader.of_case()}, content, content IS NOT NULL AND EXISTS (
        SELECT FROM case_history WHERE number = cases.number AND event IN ('case.corrected', 'case.supplied')
    )
    FROM cases LEFT JOIN case_addresses USING (number) WHERE number = ANY (CAST(:numbers AS text[]))
    """,  # noqa: S608
)
_FILERS: Final = text(
    """
    SELECT cases.number, filer.number AS filing, filer.content, companies.members
    FROM cases JOIN companies ON companies.account = cases.applicant
    JOIN case_filers AS filer ON filer.number = coalesce(cases.joint, cases.number)
    WHERE cases.number = ANY (CAST(:numbers AS text[]))
    """
)


class CounterContact(TypedDict):
    """The phone number that a company's member gave at a counter. It is a part of the filing's encrypted record."""

    member: str
    phone: str


class ContactDetails(NamedTuple):
    """A phone number as it was written, and a postal address in one line. Both may be empty."""

    phone: str = ""
    postal: str = ""

    @property
    def mobile(self) -> str:
        """The number for text messages in E.164. It is empty for a landline, which an officer can still call."""
        return typed.phone(self.phone) or ""


def find_counter_contact(actor: Actor, item: ServiceItem, answers: Mapping[str, Any]) -> CounterContact | None:
    if actor.visitor is None or not actor.is_company:
        return None
    phone = of_answers(CASE, item.description["form"], answers).facts.get(PHONE)
    return CounterContact(member=actor.visitor, phone=str(phone or ""))


def save(tx: Transaction, contact_details: Mapping[str, ContactDetails]) -> None:
    """Save the contact details of these cases, by case number. Empty ones change nothing."""
    contents = {
        number: tx.ciphers.addresses.encrypt(json.dumps(each._asdict()).encode(), number.encode())
        for number, each in contact_details.items()
        if any(each)
    }
    if contents:
        tx.session.execute(_SAVE, {"numbers": list(contents), "contents": list(contents.values())})


def load(tx: Transaction, cases: Sequence[Case]) -> dict[str, ContactDetails]:
    """Return the contact details of these cases. The saved ones take precedence over those of the
    form, until the applicant has sent the form again. A company's form does not count: it may have the phone and
    the home of an employee who has left. Only the number that a present member gave at a counter does."""
    schemas = {case.number: tx.item(case.item, case.item_version).description["form"] for case in cases}
    of_companies = {case.number for case in cases if is_company(case.applicant)}
    counter_phones = _load_counter_phones(tx, sorted(of_companies))
    found = {}
    for number, stored, content, is_corrected in _LOAD.execute(tx.session, {"numbers": list(schemas)}) if cases else ():
        plain = tx.ciphers.addresses.decrypt_or_none(bytes(content), number.encode()) if content else None
        saved = ContactDetails(**json.loads(plain)) if plain else ContactDetails()
        facts: Mapping[str, Any] = {PHONE: counter_phones.get(number)}
        if number not in of_companies and (form := form_loader.read_or_none(tx.ciphers.forms, stored)):
            facts = of_answers(CASE, schemas[number], form).facts
        from_form = ContactDetails(_read_fact(facts, PHONE), _read_fact(facts, POSTAL_ADDRESS))
        first, second = (from_form, saved) if is_corrected else (saved, from_form)
        postal = " ".join((first.postal or second.postal).split())
        found[number] = ContactDetails(first.phone or second.phone, postal if len(postal) <= MAX_POSTAL else "")
    return found


def erase(tx: Transaction, number: str, answer: str) -> None:
    """Forget a phone number or a postal address that was erased from the form."""
    content = tx.session.execute(_DELETE, {"number": number}).scalar()
    if plain := content and tx.ciphers.addresses.decrypt_or_none(bytes(content), number.encode()):
        kept = {name: value for name, value in json.loads(plain).items() if value.split() != answer.split()}
        save(tx, {number: ContactDetails(**kept)})


def _read_fact(facts: Mapping[str, Any], fact: str) -> str:
    return drop_placeholder(str(facts.get(fact) or "")) or ""


def _load_counter_phones(tx: Transaction, numbers: list[str]) -> dict[str, str]:
    if not numbers:
        return {}
    phones = {}
    for row in tx.session.execute(_FILERS, {"numbers": numbers}):
        record = json.loads(tx.ciphers.filers.decrypt_or_none(bytes(row.content), row.filing.encode()) or "{}")
        contact: CounterContact | None = record.get("counter_contact")
        if contact and contact["member"] in row.members:
            phones[row.number] = contact["phone"]
    return phones
