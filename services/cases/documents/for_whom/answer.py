"""Checks, corrects and shows the member `for_whom`. Naming a person looks nothing up about them."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any, Final

from chassis.domain import for_whom as fields
from chassis.domain.responses.for_whom import ForWhomView
from onehall.contracts.actors import is_company
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import store as cases
from services.cases.core.for_whom import store
from services.cases.core.for_whom.domain import BankAccount, ConcernedPerson, ForWhom, Relation
from services.cases.core.form_versions.commands import keep_for_whom
from services.cases.core.handler_id_masking import mask_id_number
from services.cases.core.holdings.index import index_holder
from services.cases.core.holdings.subject import Subject
from services.cases.core.offers.matching import release_if_other_person
from services.cases.core.transaction import Transaction
from services.cases.documents.for_whom import question
from services.cases.documents.results import payee
from services.cases.rules import validation
from services.cases.rules.validation import field_error
from services.cases.rules.workflow.case import Case

_POINTER: Final = "/for_whom"


def _describe_part(part: str, *required: str) -> dict[str, Any]:
    members = {member: fields.SCHEMAS[field] for member, field in fields.PARTS[part].items()}
    return {"type": "object", "additionalProperties": False, "required": list(required), "properties": members}


_VALIDATOR: Final = validation.validator(
    {
        "type": "object",
        "additionalProperties": False,
        "properties": {
            "relation": {"enum": [relation.value for relation in Relation]},
            "person": _describe_part("person", "name"),
            "account": _describe_part("account", "number", "holder"),
        },
    }
)


def parse(sent: object) -> ForWhom:
    """Raise `InvalidInput` for what fits no service."""
    if sent is None:
        return ForWhom()
    validation.require_storable(sent, _POINTER)
    given = validation.normalize(sent, _VALIDATOR)
    if errors := validation.errors_in(given, _VALIDATOR, _POINTER):
        raise InvalidInput(errors)
    return ForWhom(
        relation=Relation(given["relation"]) if "relation" in given else None,
        person=ConcernedPerson(**given["person"]) if "person" in given else None,
        account=BankAccount(**given["account"]) if "account" in given else None,
    )


def require_fitting(
    tx: Transaction, item: ServiceItem, applicant: str, form: Mapping[str, Any], for_whom: ForWhom
) -> None:
    """Raise `InvalidInput` if the answer does not go with this service, applicant and form."""
    if for_whom == ForWhom():
        return
    errors = list_own_identity_errors(item, form, for_whom, list(facts.of_account(tx.account or {})))
    allowed = question.list_relations(item, applicant)
    if for_whom.relation not in (None, *allowed):
        errors.append(field_error(f"{_POINTER}/relation", "enum", [relation.value for relation in allowed]))
    elif for_whom.relation in (None, Relation.SELF):
        if for_whom.person:
            errors.append(field_error(f"{_POINTER}/person", "additionalProperties", False))
    elif for_whom.person is None and not _can_be_in_form(tx, item, applicant, for_whom):
        errors.append(field_error(f"{_POINTER}/person/name", "required", True))
    if for_whom.account and not question.takes_account(tx, item):
        errors.append(field_error(f"{_POINTER}/account", "additionalProperties", False))
    if errors:
        raise InvalidInput(errors)


def list_account_errors(tx: Transaction, item: ServiceItem, for_whom: ForWhom) -> list[Fault]:
    if for_whom.account or not question.requires_account(tx.catalogue, item):
        return []
    return [field_error(f"{_POINTER}/account/{member}", "required", True) for member in ("number", "holder")]


def require_account(tx: Transaction, item: ServiceItem, for_whom: ForWhom) -> None:
    if errors := list_account_errors(tx, item, for_whom):
        raise InvalidInput(errors)


def _can_be_in_form(tx: Transaction, item: ServiceItem, applicant: str, for_whom: ForWhom) -> bool:
    """A dead employee in the form would become the addressee of the company's result."""
    if is_company(applicant) and for_whom.relation is Relation.DECEASED:
        return False
    return question.can_name_in_form(tx.catalogue, item)


def list_own_identity_errors(
    item: ServiceItem, form: Mapping[str, Any], for_whom: ForWhom, own: Collection[facts.Known]
) -> list[Fault]:
    """Return an error if the applicant is entered as the other person. A member may well be the employee."""
    if for_whom.relation in (None, Relation.SELF, Relation.EMPLOYEE):
        return []
    if for_whom.person:
        entered = {facts.ID_NUMBER: (f"{_POINTER}/person/id_number", for_whom.person.id_number)}
    else:
        entered = {
            asked.schema.get(facts.MARK, ""): (f"/form/{name}", form[name])
            for name, asked in item.form.questions.items()
            if name in form
        }
    # two people can have the same name, so it counts only if there are no numbers to compare
    for fact in (facts.ID_NUMBER, facts.NAME):
        pointer, value = entered.get(fact, ("", None))
        if isinstance(value, str) and any(fact in known.facts for known in own):
            is_own = facts.is_about(facts.Known(facts.CASE, {fact: value}), own)
            return [field_error(pointer, "otherPerson", True)] if is_own else []
    return []


def correct(tx: Transaction, item: ServiceItem, case: Case, sent: object) -> list[str]:
    """Replace the answer of a locked case whose corrected form is saved. Return its changed parts."""
    form = cases.load_form(tx, case.number)
    before = store.load(tx.session, tx.ciphers.for_whom, case.number)
    given = parse(_unmask(tx, sent, before))
    require_fitting(tx, item, case.applicant, form, given)
    if before.account:
        require_account(tx, item, given)
    after = replace(before, relation=given.relation, person=given.person, account=given.account)
    if after == before:
        return []
    if after.person != before.person or before.relation not in (None, after.relation):
        # the newest statement wins
        after = replace(after, officers_person=None)
    store.save(tx.session, tx.ciphers.for_whom, case.number, after)
    keep_for_whom(tx, case, form, describe(before), describe(after))
    index_holder(tx, case, form, after, is_forced=True)
    changed = []
    if (after.relation, after.person) != (before.relation, before.person):
        changed.append("person")
    if after.person != before.person:
        release_if_other_person(tx, case, Subject(item, form, after))
    if after.account != before.account:
        changed.append("account")
        payee.record_correction(tx, case.number)
    if case.is_identified and Subject(item, form, after).is_somebody_else:
        cases.clear_identified(tx.session, case.number)
    return changed


def mask(tx: Transaction, for_whom: ForWhom) -> ForWhom:
    if tx.actor.is_silent:
        for_whom = replace(for_whom, account=None)
    person = for_whom.person
    if person is None or person.id_number is None:
        return for_whom
    return replace(for_whom, person=replace(person, id_number=mask_id_number(tx, person.id_number)))


def _unmask(tx: Transaction, sent: object, stored: ForWhom) -> object:
    """Put back what `mask` has hidden, unless it comes back changed."""
    if tx.actor.is_silent and stored.account and isinstance(sent, dict):
        sent = {"account": describe(stored)["account"], **sent}
    number = stored.person.id_number if stored.person else None
    if not (number and isinstance(sent, dict) and isinstance(sent.get("person"), dict)):
        return sent
    if sent["person"].get("id_number") != mask_id_number(tx, number):
        return sent
    return sent | {"person": sent["person"] | {"id_number": number}}


def describe(for_whom: ForWhom) -> ForWhomView:
    """Return the applicant's answer as they would send it."""
    view: ForWhomView = {}
    if for_whom.relation:
        view["relation"] = for_whom.relation.value
    if person := for_whom.person:
        view["person"] = {"name": person.name}
        if person.id_number:
            view["person"]["id_number"] = person.id_number
    if account := for_whom.account:
        view["account"] = {"number": account.number}
        if account.holder:
            view["account"]["holder"] = account.holder
        if account.bank:
            view["account"]["bank"] = account.bank
    return view
