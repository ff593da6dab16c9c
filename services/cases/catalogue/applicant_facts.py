"""The facts about an applicant that a form's field may ask for (`x-known`), and the sources that know them.

This module uses no clock and no database.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import Any, Final

from chassis.domain.name_comparison import is_same_name
from onehall.contracts.countries import MAINLAND
from onehall.contracts.identity_documents import birth_date, recognized

MARK: Final = "x-known"

ACCOUNT: Final = "account"
REGISTER: Final = "register"
CERTIFICATE: Final = "certificate"
CASE: Final = "case"
SOMEBODY_ELSE: Final = "somebody-else"
"""The value of `x-known` for a question about another person. It is not a fact about the applicant."""

NUMBER_FORMATS: Final = ("citizen-id", "identity-document")
"""The formats of the questions for anybody's ID number."""

SOURCES: Final = (ACCOUNT, REGISTER, CERTIFICATE, CASE)

NAME: Final = "name"
DOCUMENT: Final = "identity-document"
ID_NUMBER: Final = "id-number"
PHONE: Final = "phone"
MAIL: Final = "mail"
BIRTH_DATE: Final = "birth-date"
SEX: Final = "sex"
AGE: Final = "age"
ADDRESS: Final = "address"
POSTAL_ADDRESS: Final = "postal-address"
POSTAL_CODE: Final = "postal-code"
BANK: Final = "bank"
BANK_ACCOUNT: Final = "bank-account"

COMPANY_NAME: Final = "company-name"
CREDIT_CODE: Final = "credit-code"
OF_COMPANY: Final = {
    COMPANY_NAME: "name",
    CREDIT_CODE: "credit_code",
    "company-address": "address",
    "representative": "representative",
}
"""The facts about a company, with their keys in `CompanyFacts`."""

DERIVED: Final = (SEX, AGE)
"""These come only from the ID number. An earlier age is outdated, and each form has its own codes for the sexes."""
HOME_ADDRESSES: Final = (ADDRESS, "registered-address")
IDENTIFYING: Final = frozenset({NAME, ID_NUMBER, BIRTH_DATE, *OF_COMPANY})
"""What says who the applicant is."""
OF_AGENT: Final = frozenset(
    {NAME, DOCUMENT, ID_NUMBER, PHONE, MAIL, BIRTH_DATE, *DERIVED, *HOME_ADDRESSES, "here-since", "employer"}
)
"""The facts that a company's form asks about the member who acts. Postal address and bank account are the company's."""

OF_PAYMENT: Final = frozenset({BANK, BANK_ACCOUNT})
"""The facts that are only true together."""
OF_FILER: Final = frozenset({PHONE, MAIL, POSTAL_ADDRESS, POSTAL_CODE})
"""How to reach whoever files. This also holds if the form is about a relative."""
OF_PERSON: Final = OF_AGENT - OF_FILER - {DOCUMENT}
"""What is no longer true if the form is about somebody else."""

FOR_EVERY_CLIENT: Final = frozenset(OF_COMPANY).union(
    {NAME, MAIL, ADDRESS, POSTAL_ADDRESS, POSTAL_CODE, "registered-address", "here-since", "employer"}
)
"""The facts that API clients of other organisations may receive. They have to ask the person for all other facts."""


@dataclass(frozen=True, slots=True)
class Known:
    """Facts about a person from one source: a certificate, a case, or the account.

    Each identity document in the account has its own `Known`.
    """

    source: str
    facts: Mapping[str, Any]


def of_account(account: Mapping[str, Any]) -> Iterator[Known]:
    """Yield the facts in an account. `account` is the response of `identity.get_known_facts`.

    Each identity document of the person is yielded on its own, so that a form can take the first one that it accepts.
    """
    postal = account.get("postal_address") or {}
    # leave out addresses abroad: they are useless without the country, and the form's only line has no place for it
    is_here = postal.get("country") == MAINLAND
    address = _joined(postal["region"], *postal["street"].splitlines()) if is_here else None
    values = {
        NAME: account.get("name"),
        PHONE: account.get("phone"),
        MAIL: account.get("email"),
        ADDRESS: address,
        POSTAL_ADDRESS: address,
        POSTAL_CODE: postal.get("postal_code") if is_here else None,
    }
    if company := account.get("company"):
        values |= {fact: company[key] for fact, key in OF_COMPANY.items()}
        # nobody lives at the company's postal address
        del values[ADDRESS]
    yield Known(ACCOUNT, {fact: value for fact, value in values.items() if value})
    for kind, number in account.get("documents", ()):
        born = birth_date(kind, number)
        yield Known(ACCOUNT, {ID_NUMBER: number} | ({BIRTH_DATE: born.isoformat()} if born else {}))


def of_answers(source: str, form: Mapping[str, Any], answers: Mapping[str, Any]) -> Known:
    """Return the facts about the applicant that a form's answers contain. `form` is the JSON Schema of the form."""
    marks = {name: field.get(MARK) for name, field in form["properties"].items()}
    # the kind of a document is derived from its number, so it is not a fact of its own
    left = (None, DOCUMENT, SOMEBODY_ELSE, *DERIVED)
    return Known(source, {fact: answers[name] for name, fact in marks.items() if fact not in left and name in answers})


def find_answer(form: Mapping[str, Any], answers: Mapping[str, Any], fact: str) -> str | None:
    """Return the first text that answers a question about this fact."""
    for name, field in form.get("properties", {}).items():
        answer = answers.get(name)
        if field.get(MARK) == fact and isinstance(answer, str) and answer:
            return answer
    return None


def is_about(known: Known, account: Collection[Known]) -> bool:
    """Return whether these facts are about the person of the account.

    Many people file for their parents or children, so the answers in a case may be about somebody else. The numbers of
    identity documents are compared if the facts and the account both have one, otherwise the names.
    """
    for fact in (ID_NUMBER, NAME):
        own = {_compared(fact, each.facts[fact]) for each in account if fact in each.facts}
        if not own or fact not in known.facts:
            continue
        if fact == NAME:
            return any(is_same_name(str(known.facts[NAME]), str(name)) for name in own)
        return _compared(fact, known.facts[fact]) in own
    # a form that asks for neither number nor name is about its applicant
    return True


def names_somebody_else(known: Known, account: Collection[Known]) -> bool:
    """Return whether these facts are surely about another person. The same name with another number may be the same
    person's passport, and a number that is still being typed says nothing."""
    stated = {
        fact: known.facts[fact]
        for fact in (ID_NUMBER, NAME)
        if any(fact in own.facts for own in account) and fact in known.facts
    }
    if ID_NUMBER in stated and not recognized(str(stated[ID_NUMBER])):
        return False
    return bool(stated) and not any(
        is_about(Known(known.source, {fact: value}), account) for fact, value in stated.items()
    )


def _compared(fact: str, value: Any) -> Any:
    found = recognized(value) if fact == ID_NUMBER and isinstance(value, str) else None
    return found[1] if found else value


def _joined(*parts: str) -> str:
    """Join the parts of an address, without a space between Chinese characters."""
    whole = ""
    for part in filter(None, parts):
        needs_space = whole and whole[-1].isascii() and part[0].isascii()
        whole += f" {part}" if needs_space else part
    return whole
