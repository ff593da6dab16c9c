"""Copies the answers of a first attempt over the ordinary prefill of a new draft."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Any

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.text_placeholders import ERASED
from onehall.contracts.questions import cell_key, conditional_documents, held_licence
from services.cases.casework.second_attempts import ANSWER_EVENTS
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.form_versions import queries as form_versions
from services.cases.core.holdings.questions import is_account
from services.cases.core.holdings.subject import Subject
from services.cases.core.store import Entry
from services.cases.core.transaction import Transaction
from services.cases.documents.for_whom import answer as for_whom_answer
from services.cases.documents.for_whom.question import list_choices
from services.cases.documents.results.licences import choices as licence_choices
from services.cases.filing.drafts.carry_over import find_dropped, keep_fitting
from services.cases.filing.drafts.commands import require_draft, save_draft
from services.cases.filing.drafts.domain import Draft
from services.cases.rules.workflow import correction_history
from services.cases.rules.workflow.case import Case


@dataclass(frozen=True, slots=True)
class FirstAttempt:
    case: Case
    subject: Subject
    history: Sequence[Entry]

    def fit_answers(self, item: ServiceItem) -> dict[str, Any]:
        return keep_fitting(self.subject.answers, item.form.questions, self.subject.item.form.questions)


def copy_answers(tx: Transaction, first: FirstAttempt, draft_id: str) -> Draft:
    """Save the answers, and return the draft with those that no longer fit as `left_over`, which the caller saves."""
    item = tx.catalogue.get(first.case.item)
    withheld = _list_withheld(tx, first, item)
    uncorrected = _list_uncorrected(tx, first)
    fitting = first.fit_answers(item)
    answers = _omit(item, fitting, withheld | uncorrected)
    if licence_choices.list_faults(tx, item, first.case.applicant, answers):
        del answers[held_licence.QUESTION]

    # These choices empty or prefill other answers, so they are saved first.
    choices: dict[str, Any] = read_for_whom(tx, first, item)
    for name in (conditional_documents.QUESTION, held_licence.QUESTION):
        if name in answers:
            choices[name] = answers[name]
    save_draft(tx, draft_id, None, choices, None)

    prefilled = require_draft(tx, draft_id)
    for name in prefilled.form:
        question = item.form.questions[name]
        was_left_empty = name in first.subject.item.form.questions and name not in first.subject.answers
        if name in uncorrected or (was_left_empty and not question.is_required):
            answers[name] = None
        elif question.schema.get(facts.MARK) == facts.AGE:
            answers.pop(name, None)
    save_draft(tx, draft_id, None, answers, None, sources=_list_sources(first, item, prefilled, answers))

    dropped = find_dropped(first.subject.item.form, first.subject.answers, item.form, fitting)
    left_over = {key: value for key, value in dropped.items() if key not in withheld and key not in uncorrected}
    versions = dict.fromkeys(left_over, first.case.item_version)
    return replace(require_draft(tx, draft_id), left_over=left_over, left_over_versions=versions)


def read_for_whom(tx: Transaction, first: FirstAttempt, item: ServiceItem) -> dict[str, str]:
    """Return the applicant's own answer, without the bank account."""
    given = for_whom_answer.describe(replace(first.subject.for_whom, account=None))
    answers = for_whom_fields.to_answers(given, list_choices(tx, item))
    if _is_by_colleague(tx, first):
        answers.pop(for_whom_fields.ID_NUMBER, None)
    return {name: answer for name, answer in answers.items() if answer != ERASED}


def _is_by_colleague(tx: Transaction, first: FirstAttempt) -> bool:
    """What a clerk has typed may be about any member."""
    authors = {entry.actor_subject for entry in first.history if entry.event in ("case.submitted", *ANSWER_EVENTS)}
    return tx.actor.is_company and authors != {tx.actor.member}


def _list_withheld(tx: Transaction, first: FirstAttempt, item: ServiceItem) -> set[str]:
    """Return the keys of bank accounts and of a colleague's personal answers. Prefilling may supply them."""
    marks = facts.OF_PAYMENT
    if _is_by_colleague(tx, first):
        marks |= facts.OF_AGENT
    withheld = set()
    for answer in first.subject.item.form.walk(first.subject.answers):
        for question in (answer.question, item.form.question(answer.key)):
            if question and (is_account(question.schema) or question.schema.get(facts.MARK) in marks):
                withheld.add(answer.key)
    return withheld


def _list_uncorrected(tx: Transaction, first: FirstAttempt) -> set[str]:
    """Return the keys of the answers that staff have requested, and that are not known to have changed since."""
    changes = form_versions.list_for_case(tx, first.case, first.history)
    changed_at = {change["sequence"]: change["changed"] for change in changes}
    uncorrected: set[str] = set()
    for entry in first.history:
        uncorrected |= correction_history.fields_requested_last([entry])
        for key in changed_at.get(entry.sequence) or ():
            uncorrected -= {key, key.partition("-")[0]}
    return uncorrected


def _omit(item: ServiceItem, answers: Mapping[str, Any], keys: Collection[str]) -> dict[str, Any]:
    kept = {name: value for name, value in answers.items() if name not in keys}
    for group in item.form.groups:
        rows = []
        for row in kept.get(group.name, ()):
            columns = [name for name in row if cell_key(group.name, row["id"], name) not in keys]
            rows.append({name: row[name] for name in columns})
        if rows:
            kept[group.name] = rows
    return kept


def _list_sources(
    first: FirstAttempt, item: ServiceItem, prefilled: Draft, answers: Mapping[str, Any]
) -> dict[str, str]:
    """Facts about somebody else get no source. A draft would take them for the applicant's own, and empty them."""
    named = facts.of_answers(facts.CASE, first.subject.item.description["form"], first.subject.answers)
    is_about_other = first.subject.has_other_in_form or facts.names_somebody_else(named, prefilled.about)
    known = prefilled.form
    sources = {}
    for name, value in answers.items():
        is_others_fact = is_about_other and facts.MARK in item.form.questions[name].schema
        if value not in (None, known.get(name)) and not is_others_fact:
            sources[name] = facts.CASE
    return sources
