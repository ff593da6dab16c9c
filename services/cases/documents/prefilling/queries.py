"""Finds the answers to a form that the platform knows already."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from itertools import islice
from typing import Any, Final

from chassis.domain.responses.drafts import KnownAnswers
from chassis.domain.text_placeholders import ERASED
from chassis.domain.working_days import day_of
from onehall.contracts import access
from onehall.contracts.actors import OWN_CLIENTS, Actor
from onehall.contracts.authorization import Target, is_applicant, may_file
from services.cases.catalogue import applicant_facts
from services.cases.catalogue.applicant_facts import BANK_ACCOUNT, OF_PAYMENT, Known
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import access_log
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import ForWhom
from services.cases.core.holdings.subject import Subject
from services.cases.core.protected_answers import OPEN_FACTS, list_withheld
from services.cases.core.transaction import Transaction
from services.cases.documents.prefilling import store
from services.cases.documents.prefilling.form_fill import Answers, fill
from services.cases.documents.results import store as results
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow import roles

MAX_CERTIFICATES: Final = 20
MAX_CASES: Final = 10
_SEARCHED_AT_ONCE: Final = 200


def get_known_answers(tx: Transaction, item: str, account: Mapping[str, Any] | None) -> KnownAnswers:
    """Return the known answers to a form (`answers`), and where each of them comes from (`sources`).

    Both are maps by the names of the form's fields. `account` is the response of `identity.get_known_facts` for the
    person for whom the call is made.
    """
    found = known_answers(tx, item, account, {})
    return {
        "answers": {name: value for name, (value, _) in found.items()},
        "sources": {name: source for name, (_, source) in found.items()},
    }


def known_answers(
    tx: Transaction,
    item: str,
    account: Mapping[str, Any] | None,
    given: Mapping[str, Any],
    *,
    is_ahead: bool = False,
) -> Answers:
    """Return the known answers to the fields that are not `given`. The access is logged if there are any.

    Facts from the account come first, then those of valid certificates, then those of the last cases. With `is_ahead`,
    fields are filled in even if the form will only show them after other answers. Raise `NotPermitted` for API clients,
    and for an agent whose mandate does not cover the item.
    """
    applicant = roles.applicant_of(tx.actor)
    roles.require_mandate_for(tx.actor, item)
    offered = tx.catalogue.get_online(item)
    own = list(applicant_facts.of_account(account or {}))
    # a company's earlier forms have the personal data of other handlers
    stated = [] if applicant.is_company else _list_stated(tx, applicant.subject, own)
    allowed = list_allowed_facts(tx.actor)
    found = fill(offered, [*own, *stated], given, allowed, is_ahead=is_ahead, today=day_of(tx.now))
    answers = {name: value for name, (value, _) in found.items()} | dict(given)
    named = applicant_facts.of_answers(applicant_facts.CASE, offered.description["form"], answers)
    if applicant_facts.names_somebody_else(named, identify_person(tx.actor, account)):
        allowed = applicant_facts.OF_FILER.intersection(allowed or applicant_facts.OF_FILER)
        found = fill(offered, [*own, *stated], given, allowed, is_ahead=is_ahead, today=day_of(tx.now))
    for name in list_withheld(tx, offered, {name: value for name, (value, _) in found.items()}):
        del found[name]
    if found:
        access_log.log_personal_data_access(tx, applicant.subject, access.PROFILE)
    return found


def is_rejected(tx: Transaction, applicant: str, account: str, payment: Collection[str], *, is_from_case: bool) -> bool:
    """Return whether the newest case with this account number was refused, or waits for a correction of the `payment`,
    which is the number and its bank. What was taken from a case is also rejected if no case has it any more."""
    wanted = set(map(_to_plain, payment))
    is_newest = True
    for case in store.iterate_answered(tx, applicant, _SEARCHED_AT_ONCE):
        answers = {name: _to_plain(value) for name, value in case.form.items() if isinstance(value, str)}
        if _to_plain(account) not in answers.values():
            continue
        is_requested = any(answers.get(named.get("field", "")) in wanted for named in case.requested or ())
        if is_newest and (case.was_refused or is_requested):
            return True
        if not is_from_case or wanted.issubset(answers.values()):
            return False
        is_newest = False
    return is_from_case


def _to_plain(answer: str) -> str:
    """Forms spell an account by the kind of their question."""
    return "".join(filter(str.isalnum, answer)).upper()


def identify_subject(
    actor: Actor, account: Mapping[str, Any] | None, item: ServiceItem, reused: Mapping[str, Any]
) -> tuple[Known, ...]:
    """Return whom a draft is about that begins with `reused` answers. They may be those of a relative."""
    own = identify_person(actor, account)
    if actor.is_company or not reused:
        return own
    named = _identify(applicant_facts.of_answers(applicant_facts.CASE, item.description["form"], reused))
    return (named,) if applicant_facts.names_somebody_else(named, own) else own


def identify_person(actor: Actor, account: Mapping[str, Any] | None) -> tuple[Known, ...]:
    """Return the name and the ID numbers of the person whose facts are filled in. A company has none."""
    if actor.is_company:
        return ()
    return tuple(map(_identify, applicant_facts.of_account(account or {})))


def _identify(known: Known) -> Known:
    identifying = (applicant_facts.NAME, applicant_facts.ID_NUMBER)
    return Known(known.source, {fact: value for fact, value in known.facts.items() if fact in identifying})


def list_allowed_facts(actor: Actor) -> frozenset[str] | None:
    """Return the facts that the actor's client and session may receive, or None for all."""
    allowed = None if actor.client in OWN_CLIENTS else applicant_facts.FOR_EVERY_CLIENT
    return OPEN_FACTS.intersection(allowed or OPEN_FACTS) if actor.is_silent else allowed


def _list_stated(tx: Transaction, applicant: str, own: Collection[Known]) -> list[Known]:
    """Return the applicant's facts in certificates and cases, without those that staff have rejected. An agent only
    gets those of items that their mandate covers.

    Nobody records why a case was refused. Its bank account may be closed, so older sources do not bring it back.
    """
    rejected: list[tuple[str, Any]] = []
    of_cases = []
    for case in islice(store.iterate_answered(tx, applicant, MAX_CASES), MAX_CASES):
        known = _of(tx, applicant_facts.CASE, case, case.form)
        rejected += [(fact, value) for fact, value in known.facts.items() if value == ERASED]
        if case.was_refused:
            rejected.append((BANK_ACCOUNT, known.facts.get(BANK_ACCOUNT)))
            continue
        fields = {named.get("field") for named in case.requested or ()}
        wrong = {name: value for name, value in case.form.items() if name in fields}
        rejected += _of(tx, applicant_facts.CASE, case, wrong).facts.items()
        is_readable = is_applicant(tx.actor, Target(applicant, case.item, joint_item=case.joint_item))
        if is_readable and applicant_facts.is_about(known, own):
            for_whom = for_whom_store.decrypt(tx.ciphers.for_whom, case.number, case.for_whom)
            subject = Subject(tx.item(case.item, case.item_version), case.form, for_whom)
            of_cases.append(_keep_own(_without(known, rejected), subject))
    of_certificates = []
    day = filing_day(tx.now)
    for result, content in results.list_valid(tx.session, tx.ciphers.results, applicant, day, MAX_CERTIFICATES):
        known = _of(tx, applicant_facts.CERTIFICATE, result, content.fields)
        if may_file(tx.actor, result.item) and applicant_facts.is_about(known, own):
            particulars = content.particulars
            for_whom = ForWhom(particulars.relation, particulars.concerned) if particulars else ForWhom()
            subject = Subject(tx.item(result.item, result.item_version), content.fields, for_whom)
            of_certificates.append(_keep_own(_without(known, rejected), subject))
    return [*of_certificates, *of_cases]


def _keep_own(known: Known, subject: Subject) -> Known:
    """Even if the form names the applicant, its bank account may be that of the person for whom they have applied."""
    if subject.is_somebody_else:
        return Known(known.source, {})
    if subject.is_for_other:
        return Known(known.source, {fact: value for fact, value in known.facts.items() if fact not in OF_PAYMENT})
    return known


def _without(known: Known, rejected: Collection[tuple[str, Any]]) -> Known:
    dropped = {fact for fact, value in known.facts.items() if (fact, value) in rejected}
    if dropped & OF_PAYMENT:
        dropped |= OF_PAYMENT
    return Known(known.source, {fact: value for fact, value in known.facts.items() if fact not in dropped})


def _of(tx: Transaction, source: str, filed: Any, answers: Mapping[str, Any]) -> Known:
    item = tx.item(filed.item, filed.item_version)
    return applicant_facts.of_answers(source, _with_marks(item, tx), answers)


def _with_marks(item: ServiceItem, tx: Transaction) -> Mapping[str, Any]:
    """Return the form with the marks (`x-known`) that say which facts were asked for.

    Old versions of an item have no marks. Today's version has the same fields, so its marks are used for them.
    """
    form: Mapping[str, Any] = item.description["form"]
    is_marked = any(applicant_facts.MARK in field for field in form["properties"].values())
    return form if is_marked or item.code not in tx.catalogue else tx.catalogue.get(item.code).description["form"]
