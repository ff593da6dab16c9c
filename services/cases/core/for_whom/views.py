"""The whole record, as the case file and the personal data export have it."""

from __future__ import annotations

from chassis.domain.case_record import AppliedFor, NamedAccount, NamedPerson
from services.cases.core.for_whom.domain import ConcernedPerson, ForWhom


def describe_record(for_whom: ForWhom) -> AppliedFor | None:
    if for_whom == ForWhom():
        return None
    account = for_whom.account
    return {
        "relation": for_whom.relation.value if for_whom.relation else None,
        "person": _describe_person(for_whom.person),
        "account": NamedAccount(number=account.number, holder=account.holder, bank=account.bank) if account else None,
        "named_by_officer": _describe_person(for_whom.officers_person),
    }


def _describe_person(person: ConcernedPerson | None) -> NamedPerson | None:
    return NamedPerson(name=person.name, id_number=person.id_number) if person else None
