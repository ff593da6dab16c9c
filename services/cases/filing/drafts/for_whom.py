"""The question "for whom?" in a draft. The prefilled facts follow its answer."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Any, Final

from chassis.domain import for_whom as fields
from chassis.domain.responses.for_whom import DraftForWhom, ForWhomQuestion
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.record_fills import list_filled_by_records
from services.cases.core import store as cases
from services.cases.core.for_whom.domain import ConcernedPerson, ForWhom, Relation
from services.cases.core.holdings.subject import Subject, find_subject
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import copied_files
from services.cases.documents.for_whom import answer, person_change
from services.cases.documents.for_whom.question import find_question, narrow_to_offer, requires_account
from services.cases.filing.drafts import domain
from services.cases.filing.drafts.domain import Draft, Prefill
from services.cases.rules.validation import field_error

_OWN_SOURCES: Final = (facts.ACCOUNT, facts.CASE, facts.CERTIFICATE)


def describe(tx: Transaction, item: ServiceItem, draft: Draft, *, has_offer: bool) -> DraftForWhom | None:
    """Return what pages ask. A missing choice is a fault only for them: a filing without one means unknown."""
    question = _find_question(tx, item, draft) if draft.asks_for_whom or tx.actor.is_page else None
    # a choice that was made before the offer came must stay visible
    if has_offer and fields.CHOICE not in draft.for_whom:
        question = narrow_to_offer(question)
    if question is None:
        return None
    answers = _list_asked(question, draft)
    try:
        given = answer.parse(fields.to_request(answers))
        faults = answer.list_own_identity_errors(item, draft.form, given, draft.about)
        faults += answer.list_account_errors(tx, item, given)
    except InvalidInput as error:
        faults = list(error.faults)
    if question["choices"] and fields.CHOICE not in answers:
        faults.append(field_error("/for_whom/relation", "required", True))
    return {"question": question, "answers": answers, "faults": faults}


def to_request(tx: Transaction, item: ServiceItem, draft: Draft) -> dict[str, Any] | None:
    question = _find_question(tx, item, draft)
    return fields.to_request(_list_asked(question, draft)) if question else None


def read(tx: Transaction, item: ServiceItem, draft: Draft) -> ForWhom:
    """Return the relation and the person as far as they are typed."""
    given = to_request(tx, item, draft) or {}
    if "relation" not in given:
        return ForWhom()
    person = ConcernedPerson(**{"name": "", **given["person"]}) if "person" in given else None
    return ForWhom(Relation(given["relation"]), person)


def _find_question(tx: Transaction, item: ServiceItem, draft: Draft) -> ForWhomQuestion | None:
    if draft.asks_for_whom:
        return find_question(tx, item, draft.form | draft.for_whom)
    if requires_account(tx.catalogue, item):
        # a page must be able to finish the draft of an API client
        return {"choices": [], "has_account": True, "requires_account": True}
    return None


def list_fields(tx: Transaction, item: ServiceItem, draft: Draft) -> Collection[str]:
    """Return the fields beside the form that a save may change."""
    if draft.asks_for_whom:
        return fields.FIELDS
    if tx.actor.is_page and requires_account(tx.catalogue, item):
        return fields.PARTS["account"].values()
    return ()


def _list_asked(question: ForWhomQuestion, draft: Draft) -> dict[str, str]:
    """The service may have changed since the answers were typed."""
    answers = draft.for_whom
    if answers.get(fields.CHOICE) not in question["choices"]:
        answers.pop(fields.CHOICE, None)
    if not question["has_account"]:
        for name in fields.PARTS["account"].values():
            answers.pop(name, None)
    return answers


def follow_choice(tx: Transaction, item: ServiceItem, before: Draft, draft: Draft) -> Draft:
    """Clear what was typed about the previous person. Set the applicant's prefilled facts aside while the form is about
    somebody else, and restore them afterwards.

    A page without scripts posts them together with the choice. They keep their source then, so they are emptied, too.
    """
    previous = find_last_choice(before)
    chosen = draft.for_whom.get(fields.CHOICE)
    if chosen is None:
        return draft
    if _find_question(tx, item, draft) is None:
        if _find_question(tx, item, before) is None:
            return draft
        # the question has just ended, for example because the applicant has chosen their own licence
        chosen = fields.SELF
    if draft.begun_from and (previous not in (None, chosen) or _has_changed_person(tx, item, before, draft)):
        copied_files.remove_from_draft(tx, draft.id)
    draft = _clear(tx, before, draft, person_change.list_outdated(tx.actor, item, previous, chosen))
    if chosen != fields.SELF:
        draft = _clear_records(tx, item, draft)
    if is_about_other(tx, item, draft):
        return _set_aside(tx, item, draft)
    if previous in fields.OTHERS_IN_FORM:
        return _restore(tx, draft)
    return draft


def _has_changed_person(tx: Transaction, item: ServiceItem, before: Draft, draft: Draft) -> bool:
    """Name and number may arrive in separate saves, so both drafts are compared with the first attempt."""
    if not draft.begun_from or _identify_in_draft(tx, item, before) == _identify_in_draft(tx, item, draft):
        return False
    found = cases.load_many_to_show(tx, [draft.begun_from]).get(draft.begun_from)
    if found is None or found.is_form_unreadable:
        return False
    first = find_subject(tx, found)
    return names_another_person(tx, item, draft, first) and not names_another_person(tx, item, before, first)


def names_another_person(tx: Transaction, item: ServiceItem, draft: Draft, first: Subject) -> bool:
    """Return whether a second attempt is about another relative or employee than the first, such as a sibling. It is
    the same person while the name or the ID number still matches."""
    return facts.names_somebody_else(_identify_in_draft(tx, item, draft), [_identify(first)])


def _identify_in_draft(tx: Transaction, item: ServiceItem, draft: Draft) -> facts.Known:
    return _identify(Subject(item, draft.form, read(tx, item, draft)))


def _identify(subject: Subject) -> facts.Known:
    """Return the name and the ID number of the person concerned, unless that is the applicant."""
    stated: dict[str, str | None] = {}
    if person := subject.for_whom.person:
        stated = {facts.NAME: person.name, facts.ID_NUMBER: person.id_number}
    elif subject.has_other_in_form:
        for fact in (facts.NAME, facts.ID_NUMBER):
            stated[fact] = facts.find_answer(subject.item.description["form"], subject.answers, fact)
    return facts.Known(facts.CASE, {fact: value for fact, value in stated.items() if value})


def find_last_choice(draft: Draft) -> str | None:
    """The choice is empty between "somebody else" and the next press."""
    entry = draft.entries.get(fields.CHOICE)
    if entry is None:
        return None
    choice: str | None = entry.value or entry.before
    return choice


def _clear(tx: Transaction, before: Draft, draft: Draft, outdated: list[str]) -> Draft:
    """What the same save has changed is about the new person. The applicant's prefilled facts are `_set_aside`."""
    emptied = []
    for name in outdated:
        old = before.entries.get(name)
        new = draft.entries.get(name)
        if old and new and new.value == old.value and new.source not in _OWN_SOURCES:
            emptied.append(name)
    return _change(tx, draft, dict.fromkeys(emptied), {})


def _clear_records(tx: Transaction, item: ServiceItem, draft: Draft) -> Draft:
    """The first page offers the applicant's record before they have said for whom they apply."""
    fillable = list_filled_by_records(tx.catalogue, item)
    filled = [name for name in fillable if draft.sources.get(name) == facts.REGISTER]
    return _change(tx, draft, dict.fromkeys(filled), {}) if filled else draft


def is_about_other(tx: Transaction, item: ServiceItem, draft: Draft) -> bool:
    return draft.for_whom.get(fields.CHOICE) in fields.OTHERS_IN_FORM and _find_question(tx, item, draft) is not None


def _set_aside(tx: Transaction, item: ServiceItem, draft: Draft) -> Draft:
    personal = _list_personal(tx, item)
    sources = draft.sources
    own = {name: Prefill(sources[name], draft.form[name]) for name in personal if sources.get(name) in _OWN_SOURCES}
    emptied = list(own)
    if not tx.actor.is_company:
        # what was typed over is restored, too. A company's `prefills` may be those of a colleague
        own = {
            name: old for name, old in draft.prefills.items() if name in personal and old.source in _OWN_SOURCES
        } | own
    if not own:
        return draft
    owner = tx.actor.member or ""
    return replace(
        _change(tx, draft, dict.fromkeys(emptied), {}),
        prefills={name: prefill for name, prefill in draft.prefills.items() if name not in personal},
        own_facts={**draft.own_facts, owner: {**draft.own_facts.get(owner, {}), **own}},
    )


def _restore(tx: Transaction, draft: Draft) -> Draft:
    own_facts = dict(draft.own_facts)
    own = own_facts.pop(tx.actor.member or "", {})
    values = {name: prefill.value for name, prefill in own.items()}
    restored = _change(tx, draft, values, {name: prefill.source for name, prefill in own.items()})
    return replace(restored, prefills={**draft.prefills, **own}, own_facts=own_facts)


def _change(tx: Transaction, draft: Draft, values: Mapping[str, Any], sources: Mapping[str, str]) -> Draft:
    return domain.merge(draft, values, draft.revision, channel=draft.channel, at=tx.now, sources=sources).draft


def _list_personal(tx: Transaction, item: ServiceItem) -> list[str]:
    """The kind of document has a default, so it is not emptied. A company's account stays the company's."""
    personal = facts.OF_PERSON if tx.actor.is_company else facts.OF_PERSON | facts.OF_PAYMENT
    return [name for name, question in item.form.questions.items() if question.schema.get(facts.MARK) in personal]
