"""Access control for results: loads the result of a case that the actor may see, and the actor's own certificates."""

from __future__ import annotations

from dataclasses import replace

from chassis.domain.silent_sign_in import require_usual_sign_in
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ANSWER_WITHHELD, NotFound, NotPermitted
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import granted_in
from services.cases.city.cross_region.issuing_authority import Issuer, issuer_of
from services.cases.core import protected_answers
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.results import store
from services.cases.documents.results.answer_access import find_answer_refusal, note_reading
from services.cases.documents.results.domain import Content, Result
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

_DIGITS = 5


def require_result(tx: Transaction, number: str, *, for_update: bool = False) -> tuple[Case, Result, Content]:
    """Return the case and the result of its last decision.

    Raise the same `NotFound` for an unknown case, somebody else's case, and a case without a decision. Raise
    `NotPermitted` for an answer that the actor may not read. A clerk's reading of an answer is counted.

    For a later holder, the returned case has them as its applicant. It must not be saved.
    """
    load = cases.lock_case if for_update else cases.load_case
    case = load(tx.session, number) if is_case_number(number) else None
    return require_result_of(tx, case, number)


def require_result_of(tx: Transaction, case: Case | None, number: str) -> tuple[Case, Result, Content]:
    """Do what `require_result` does, for a case that is loaded already."""
    if case is not None and is_later_holder(tx, case):
        case = replace(case, applicant=tx.actor.subject)
    if case is None or (not roles.roles_of(tx.actor, case) and tx.actor.program is None):
        raise NotFound("result", str(number)[:64])
    roles.require_visible(tx.actor, case)
    found = store.load_newest(tx.session, tx.ciphers.results, case.number)
    if found is None:
        raise NotFound("result", case.number)
    result, content = found
    if find_answer_refusal(tx, case, content):
        raise NotPermitted("read_answer", ANSWER_WITHHELD)
    _require_readable(tx, result, content)
    note_reading(tx, case, result, content)
    return case, result, content


def is_later_holder(tx: Transaction, case: Case) -> bool:
    """Return whether the actor has got the certificate of somebody's case, but not the case (`holder_transfer`)."""
    if tx.actor.mandate is not None or roles.roles_of(tx.actor, case):
        return False
    return store.find_holder(tx.session, case.number) == tx.actor.subject != case.applicant


def withhold(tx: Transaction, result: Result, content: Content) -> Content:
    """Return what this session may read of a result (`protected_answers`)."""
    if not tx.actor.is_silent:
        return content
    item = tx.item(result.item, result.item_version)
    protected = protected_answers.list_questions(tx, item)
    for name, schema in (granted_in(item.description) | dict(content.schemas)).items():
        if protected_answers.is_protected(schema):
            protected.add(name)
    return replace(
        content,
        fields={name: value for name, value in content.fields.items() if name not in protected},
        particulars=replace(content.particulars, account=None) if content.particulars else None,
        # the rows of an annex may come from the forms of earlier licences, whose questions are not known here
        annex=() if content.annex else content.annex,
    )


def _require_readable(tx: Transaction, result: Result, content: Content) -> None:
    if withhold(tx, result, content) != content:
        require_usual_sign_in(tx.actor)


def issuer_in(tx: Transaction, result: Result, item: ServiceItem) -> Issuer:
    """Return the authority in whose name a result was issued. `item` is the version under which the case was filed."""
    issuer = issuer_of(tx.places, tx.catalogue, item, result.region, result.department)
    return replace(issuer, name=dict(result.issuer_name)) if result.issuer_name else issuer


def require_holder(actor: Actor) -> None:
    """Raise `NotPermitted` for API clients, and for agents, because a mandate does not cover the person's
    certificates."""
    if not actor.subject or roles.is_api_client(actor) or actor.mandate is not None:
        raise NotPermitted("list_certificates")


def require_own(tx: Transaction, number: str) -> tuple[Result, Content]:
    """Return a certificate of the actor. `number` is the case number, a hyphen and the serial number. Raise
    `NotFound`."""
    require_holder(tx.actor)
    case, _, serial = str(number).rpartition("-")
    is_number = is_case_number(case) and serial.isascii() and serial.isdecimal() and len(serial) < _DIGITS
    found = store.load_own(tx.session, tx.ciphers.results, tx.actor.subject, case, int(serial)) if is_number else None
    if found is None:
        raise NotFound("certificate", str(number)[:64])
    _require_readable(tx, *found)
    return found
