"""Queries about single cases, shaped for the reader."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any, Final, TypedDict

from chassis.domain.for_whom import ACCOUNT_REQUEST, list_account_doubts
from chassis.domain.responses.case_file import (
    CaseFile,
    QuestionThread,
    RequestableAgain,
    StaffFields,
    StepRecordList,
    StepsView,
)
from chassis.domain.responses.cases import CaseDetail, DoubtView, History, HistoryEntry, RepeatView
from chassis.domain.responses.casework import CaseNotes
from chassis.domain.responses.documents import AttachmentView
from chassis.domain.responses.earlier_cases import EarlierCases
from chassis.domain.responses.form_versions import AnswerChangeList
from chassis.domain.responses.result_drafts import ResultDraft
from onehall.contracts import access
from onehall.contracts.actors import Actor
from onehall.contracts.doubts import find_doubts
from onehall.contracts.errors import (
    ELSEWHERE,
    EXTERNAL_CASE,
    ONLY_RESULT,
    OTHER_HALL,
    OWN_CASE,
    ActionNotAllowed,
    NotFound,
    NotPermitted,
    UnreadableForm,
)
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.casework import (
    earlier_cases,
    external_case_file,
    joint_case_file,
    offer_views,
    result_draft,
    second_attempts,
)
from services.cases.casework.action_handlers import list_offered_actions
from services.cases.casework.action_options import load_options
from services.cases.casework.applicant_contact.queries import call_view
from services.cases.casework.applicant_questions.queries import thread_of
from services.cases.casework.case_licence import add_licence
from services.cases.casework.consultations import queries as consultations
from services.cases.casework.consultations.commands import may_ask
from services.cases.casework.erasure.access import may_erase
from services.cases.casework.progress.codes import Access, ProgressKeys
from services.cases.casework.progress.queries import code_for
from services.cases.casework.second_officer_confirmation import queries as confirmation_queries
from services.cases.casework.signing.queries import describe_signing
from services.cases.casework.statutory_dates import add_statutory_dates
from services.cases.casework.step_records.queries import records_for
from services.cases.casework.undo_entry.undoable import find_undoable
from services.cases.catalogue.blank_forms import with_blank_forms
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.no_situation import NO_SITUATION_CODE
from services.cases.city.cross_region import issuing_authority
from services.cases.city.cross_region.contacts import contacts_of_case, is_with_items_office
from services.cases.city.cross_region.offices import describe_offices, list_entry_offices, list_other_offices
from services.cases.city.cross_region.result_paper import describe_paper, find_place
from services.cases.city.cross_region.views import cross_region_view
from services.cases.core import access_log, store
from services.cases.core.beneficiary_name import named_view
from services.cases.core.duplicate_claims import queries as duplicate_claims
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.form_versions import queries as form_versions
from services.cases.core.handling import assignable_officers, notes
from services.cases.core.holdings.domain import Holdings
from services.cases.core.holdings.subject import find_subject
from services.cases.core.information_requests import may_be_information_request
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view, entry_view, promise_view, readable
from services.cases.documents.applicant_identity.queries import get_applicant_label, get_filed_by, list_parties
from services.cases.documents.attachments import result_file
from services.cases.documents.attachments import store as attachments
from services.cases.documents.attachments.access import is_visible
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.attachments.move_file import may_move
from services.cases.documents.attachments.views import attachment_view
from services.cases.documents.declarations import domain as declaration_rules
from services.cases.documents.declarations import queries as declaration_queries
from services.cases.documents.evidence.queries import evidence_of
from services.cases.documents.for_whom import answer as for_whom_answer
from services.cases.documents.for_whom import correction as for_whom_correction
from services.cases.documents.notices.queries import summarize_notices
from services.cases.documents.requirements import loaders, outstanding_requests
from services.cases.documents.requirements.checklist import Bring, Checklist
from services.cases.documents.requirements.views import documents_view, uploads_by_rule, waivers_view
from services.cases.documents.requirements.warnings import list_unobtained
from services.cases.documents.requirements.ways import Visit
from services.cases.documents.results import photos
from services.cases.documents.results import queries as result_queries
from services.cases.documents.results.access import is_later_holder
from services.cases.documents.results.licences import renewal_views
from services.cases.documents.results.payments import list_unconfirmed
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow import actions as workflow_actions
from services.cases.rules.workflow import (
    correction_history,
    one_step_decision_path,
    requested_rows,
    roles,
    states,
    step_conditions,
    step_rules,
)
from services.cases.rules.workflow.action_context import Missing
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.states import AWAITING

_ONLY_IN_GUIDE: Final = frozenset({"summary", "keywords", "questions", "commitment", "legal_basis", "cross_region"})
"""The parts of an item that no page about a case shows. They would be a fifth of the response."""


def get_case(tx: Transaction, number: str, purpose: str | None = None, keys: ProgressKeys | None = None) -> CaseDetail:
    """Return a case with its form. The access is logged if the reader is not the applicant (`access_log`).

    `purpose` is the reason that the reader gives, if any. With `keys`, the applicant also gets the progress code.
    """
    found = _require_visible(tx, number)
    case = found.case
    access_log.log_access(tx, case, access.CASE, purpose)
    assignable_officers.remember_system(tx)
    shown: CaseDetail = {**case_view(tx, case), **named_view(tx, found)}
    _add_for_whom(tx, shown, found)
    item = tx.item(case.item, case.item_version)
    shown["offices"] = describe_offices(tx.places, tx.catalogue, item, case)
    if paper := describe_paper(tx.places, tx.catalogue, item, case, tx.now):
        shown["result_paper"] = paper
    if repeated := duplicate_claims.list_repeats(tx, case, found.form):
        shown["repeats"] = repeated
    if doubts := _plausibility_warnings(tx, found):
        shown["doubts"] = doubts
    if _works_on(tx, case):
        shown["filed_by"] = get_filed_by(tx, found)
        shown["parties"] = list_parties(tx, found, shown["filed_by"])
        if unconfirmed := list_unconfirmed(tx, case):
            shown["unconfirmed"] = unconfirmed
    shown |= assignable_officers.assignment_for_system(case, tx.actor)
    if found.references:
        shown["references"] = found.references
    if tx.actor.is_case_system and (photo := photos.list_states(tx, [case]).get(case.number)):
        shown["photo"] = photo
    _add_progress_code(tx, shown, found, keys)
    return shown


def _add_progress_code(tx: Transaction, shown: CaseDetail, found: store.FiledCase, keys: ProgressKeys | None) -> None:
    if keys and (code := code_for(tx, keys, shown, Access(*found.progress_access))):
        shown["progress_code"] = code


def _add_for_whom(tx: Transaction, shown: CaseDetail, found: store.FiledCase) -> None:
    stored = for_whom_store.decrypt(tx.ciphers.for_whom, found.case.number, found.for_whom)
    if given := for_whom_answer.describe(for_whom_answer.mask(tx, stored)):
        shown["for_whom"] = given


def _works_on(tx: Transaction, case: Case) -> bool:
    return not {*states.STAFF, states.PROGRAM}.isdisjoint(roles.roles_of(tx.actor, case))


def _plausibility_warnings(tx: Transaction, found: store.FiledCase) -> list[DoubtView]:
    """Return plausibility warnings for answers that cannot be true. Only staff and API clients of the case's
    departments get any."""
    if not _works_on(tx, found.case):
        return []
    subject = find_subject(tx, found)
    doubts = find_doubts(subject.item.description, found.form)
    if account := subject.for_whom.account:
        doubts += list_account_doubts(subject.item.description, found.form, account.number)
    return [DoubtView(field=doubt.field, rule=doubt.rule, other=doubt.other, value=doubt.value) for doubt in doubts]


def get_history(tx: Transaction, number: str, purpose: str | None = None) -> History:
    """Return the history of a case. The access is logged if the reader is not the applicant."""
    case = _require_visible(tx, number).case
    access_log.log_access(tx, case, access.HISTORY, purpose)
    entries = readable(store.load_history(tx, number), tx.actor)
    askers = confirmation_queries.requesters_of(tx, case, entries)
    names = _names_in(tx, case, entries, askers.values())
    return {"items": [entry_view(entry, names, askers) for entry in entries], "next": None}


def list_notes(tx: Transaction, number: str, purpose: str | None = None) -> CaseNotes:
    """Return the internal notes on a case. The access is logged. Raise `NotPermitted` for a reader who may see the
    case, but not its notes."""
    case = _require_visible(tx, number).case
    if not notes.may_read(tx.actor, case):
        raise NotPermitted("list_notes")
    access_log.log_access(tx, case, access.CASE, purpose)
    return {"items": notes.notes_for(tx, case)}


def get_step_records(tx: Transaction, number: str, purpose: str | None = None) -> StepRecordList:
    """Return the answers and files of a case's steps. The access is logged if the reader is not the applicant."""
    case = _require_visible(tx, number).case
    access_log.log_access(tx, case, access.CASE, purpose)
    attached = attachments.list_of_case(tx.session, tx.ciphers.files, number)
    history = store.load_history(tx, number)
    return {"items": records_for(tx, case, tx.item(case.item, case.item_version).procedure, attached, history)}


def get_answer_changes(tx: Transaction, number: str, purpose: str | None = None) -> AnswerChangeList:
    """Return what corrections have done to the answers. The access is logged if the reader is not the applicant."""
    case = _require_visible(tx, number).case
    access_log.log_access(tx, case, access.CASE, purpose)
    return {"items": form_versions.list_for_case(tx, case, store.load_history(tx, number))}


def get_questions(tx: Transaction, number: str, purpose: str | None = None) -> QuestionThread:
    """Return the questions to the applicant and the answers. The access is logged as one to the history."""
    case = _require_visible(tx, number).case
    files = [each for each in attachments.list_of_case(tx.session, tx.ciphers.files, number) if is_visible(tx, each)]
    return thread_of(tx.actor, case, get_history(tx, number, purpose)["items"], files)


def get_version(tx: Transaction, number: str) -> int:
    """Return the sequence of the last entry in the history that the actor may read.

    This shows no data, so the access is not logged.
    """
    case = _require_visible(tx, number).case
    if tx.actor.speaks_for_applicant:
        return case.sequence
    return int(readable(store.load_history(tx, number), tx.actor)[-1].sequence)


def get_case_file(
    tx: Transaction,
    number: str,
    purpose: str | None = None,
    language: str | None = None,
    keys: ProgressKeys | None = None,
    *,
    tells: bool = False,
) -> CaseFile:
    """Return everything that a page about the case shows, and what this reader may do now.

    The access is logged if the reader is not the applicant. `language` is the reader's language. With `tells`, officers
    learn that another department has the case. An action on it reveals the same. For `keys`, see `get_case`.
    """
    with _hiding_damage(tx, number):
        loaded = store.load_with_history(tx, number) if is_case_number(number) else None
    if loaded is None:
        if joint_case_file.is_visible(tx, number):
            raise NotFound("case", number, "joint case", number)
        if external_case_file.is_visible(tx, number):
            raise NotFound("case", number, EXTERNAL_CASE)
        raise NotFound("case", number)
    found, history = loaded
    if tells and not roles.roles_of(tx.actor, found.case):
        if is_later_holder(tx, found.case):
            raise NotFound("case", number, ONLY_RESULT)
        raise _explain_refusal(tx.actor, found.case)
    roles.require_visible(tx.actor, found.case)
    access_log.log_access(tx, found.case, access.CASE, purpose)
    file = file_of(tx, found, history, purpose, language)
    file["item"] = {name: part for name, part in file["item"].items() if name not in _ONLY_IN_GUIDE}
    _add_progress_code(tx, file["case"], found, keys)
    return file


def file_of(
    tx: Transaction,
    found: store.LoadedCase,
    rows: Sequence[store.Entry],
    purpose: str | None = None,
    language: str | None = None,
) -> CaseFile:
    """The caller checks and logs the access."""
    case, form, number = found.case, found.form, found.case.number
    item = tx.item(case.item, case.item_version)
    named = _list_requestable(tx, item, found, rows)
    procedure = step_conditions.resolve(item.procedure, item.form, form)
    actions = list_offered_actions(tx, case, procedure, named)
    askers, waiting = confirmation_queries.requesters_of(tx, case, rows), confirmation_queries.waiting_of(tx, case)
    case_opinions = consultations.list_for(tx, case) if found.has_opinions else []
    others = [*askers.values(), *([waiting.asked_by] if waiting else []), *consultations.people_in(case_opinions)]
    names = _names_in(tx, case, rows, others)
    undone, undoable = correction_history.undone_in(rows), find_undoable(case, rows, tx.actor)
    history: list[HistoryEntry] = [
        {**entry_view(entry, names, askers), **_agent_of(entry, tx, case), **_undone_view(entry, undone)}
        for entry in readable(rows, tx.actor)
    ]
    _add_offices(tx, history, case, rows)
    described = declaration_rules.described(with_blank_forms(item.description, tx.catalogue.blank_forms))
    evidence = evidence_of(tx, case, form, purpose)
    attached = attachments.list_of_case(tx.session, tx.ciphers.files, number) if found.has_files else []
    statuses = {shown["document"]: shown["status"] for shown in evidence}
    checklist = loaders.load_for_page(tx, found, described, history=rows, files=attached, evidence=statuses)
    described, files = checklist.item, checklist.facts.files
    promised = promise_view(case, tx.calendars.of(case.region), tx.now)
    earlier = earlier_cases.load_for_officer(tx, found)
    file: CaseFile = {
        "case": {
            **case_view(tx, case),
            **named_view(tx, found),
            "references": found.references,
            "due": promised,
        },
        "history": history,
        "item": described | issuing_authority.shown_name(tx.places, tx.catalogue, item, case.region),
        "documents": documents_view(checklist, tx.actor.member),
        "waivers": waivers_view(checklist),
        "result": result_queries.summary(tx, case) if case.decision else None,
        "actions": actions,
        "joint": joint_case_file.context_of(tx, case),
        "crossing": cross_region_view(case, history, tx.places),
        "contacts": contacts_of_case(tx.places, case, item),
        "offices": describe_offices(tx.places, tx.catalogue, item, case),
        "evidence": evidence,
        "questions": thread_of(tx.actor, case, history, files),
        "steps": _steps(tx, case, procedure, attached, rows),
        **_for_staff(tx, found, item, actions, names, language, earlier),
    }
    _add_for_whom(tx, file["case"], found)
    file["notices"] = summarize_notices(tx, rows, dict(found.notices))
    add_statutory_dates(tx, file, case, procedure, rows)
    if case_opinions:
        file["opinions"] = [consultations.opinion_view(tx.actor, case, each, names, rows) for each in case_opinions]
    if tx.actor.subject != case.applicant:
        file["answer_changes"] = form_versions.list_for_case(tx, case, rows)
    file |= _correctable_view(tx.actor, case, undoable, attached)
    if check := declaration_queries.check_of(tx, case):
        file["declaration_check"] = check
    may_check = bool(check and check["may_record"])
    if second_officer := confirmation_queries.shared_view(
        tx, case, waiting, names, actions=actions, may_check=may_check
    ):
        file["second_officer"] = second_officer
    if case.status in AWAITING:
        file["uploads_by_rule"] = uploads_by_rule(described.get("document_rules", []), files, tx.actor.member)
        file["outstanding"] = list(checklist.requested)
    if {"correct", "supply"} & set(actions):
        file["for_whom_question"] = for_whom_correction.find_question(tx, find_subject(tx, found))
    file["may_request_account"] = Missing(text=ACCOUNT_REQUEST) in named
    if "request_correction" in actions and case.asked_at:
        file["again"] = _requestable_again(checklist, requested_rows.remaining(named, item.form, form))
    if signing := describe_signing(tx, case):
        file["signing"] = signing
    _add_due_documents(tx, file, case, checklist)
    if case.status in states.ENDED and roles.is_competent(tx.actor, case):
        file["may_export"] = True
    _add_erasure(tx, file, found)
    planned = add_licence(tx, file, item, found, earlier)
    renewal_views.add_to_case(tx, file, case)
    second_attempts.add_to_case(tx, file, found)
    if "transfer" in actions:
        file["other_offices"] = list_other_offices(tx.places, tx.catalogue, item, case)
    if item.handling == "visit":
        _hide_approval_before_visit(file, case, item.procedure)
        # the office may have moved since the filing
        file["item"]["guide"] = tx.catalogue.get(case.item).description.get("guide", {})
    _add_whereabouts(tx, file, item, case)
    _add_withholding(tx, file, case)
    result_draft.add_draft(tx, file, found, planned, attached)
    return file


def get_result_draft(tx: Transaction, number: str, purpose: str | None = None) -> ResultDraft:
    """Raise `ActionNotAllowed` unless the reader can approve the case now. The access is logged.

    A department's own system names no official when it reads, and gets the draft that any of them would approve.
    """
    if tx.actor.is_case_system and _require_visible(tx, number).case.assignee == tx.actor.client:
        tx = tx.acting_as(roles.as_official(tx.actor, tx.actor.subject))
    file = get_case_file(tx, number, purpose)
    if "result_draft" not in file:
        raise ActionNotAllowed("approve", file["case"]["status"], file["actions"])
    return file["result_draft"]


def _add_due_documents(tx: Transaction, file: CaseFile, case: Case, checklist: Checklist) -> None:
    actions = file["actions"]
    proposals = file["signing"]["earlier"] if "signing" in file else []
    follows_refusal = case.reopened_at or any(proposal["action"] == "refuse" for proposal in proposals)
    if "accept" in actions or "accept_provisionally" in actions or (follows_refusal and "approve" in actions):
        file["unseen"] = checklist.unseen
    if case.status in states.OPEN and _works_on(tx, case):
        file["unobtained"] = list_unobtained(checklist, case)
    if checklist.visit is Visit.DUE:
        file["to_bring"] = [line.code for line in checklist.lines if line.bring is Bring.BRING]


def _add_offices(tx: Transaction, history: Sequence[HistoryEntry], case: Case, rows: Sequence[store.Entry]) -> None:
    by_sequence = list_entry_offices(tx.places, tx.catalogue, tx.item(case.item, case.item_version), case, rows)
    for entry in history:
        offices = by_sequence.get(entry["sequence"])
        if offices:
            entry["office"] = offices.office
        if offices and offices.giver:
            entry["giver"] = offices.giver


def _add_whereabouts(tx: Transaction, file: CaseFile, item: ServiceItem, case: Case) -> None:
    if paper := describe_paper(tx.places, tx.catalogue, item, case, tx.now):
        file["result_paper"] = paper
    if "withheld" in (file["result"] or {}):
        file["counter"] = find_place(tx.places, tx.catalogue, item, case)
    if not is_with_items_office(tx.places, case, item):
        # the guide's address, hours and phone are those of the office that has given the case away
        file["item"]["guide"] = {}


def _add_withholding(tx: Transaction, file: CaseFile, case: Case) -> None:
    if case.status in states.OPEN and tx.actor.subject != case.applicant and may_be_information_request(tx, case):
        file["asks_withholding"] = True


def _add_erasure(tx: Transaction, file: CaseFile, found: store.LoadedCase) -> None:
    if may_erase(tx.actor, found.case):
        file["may_erase"] = True
        file["has_erasure_request"] = found.has_erasure_request


def _hide_approval_before_visit(file: CaseFile, case: Case, procedure: Procedure) -> None:
    step = procedure.step(case.step, case.status)
    if case.status == states.SUBMITTED:
        step = procedure.after_acceptance
    if step.in_person:
        file["actions"] = [action for action in file["actions"] if action != "approve"]
        file["decisions"] = [decision for decision in file["decisions"] if decision != "accept_and_approve"]


def _steps(
    tx: Transaction, case: Case, procedure: Procedure, attached: Sequence[Attachment], history: Sequence[Any]
) -> StepsView:
    view: StepsView = {
        "current": procedure.step(case.step, case.status).code,
        "is_awaited": procedure.awaited(case.step, case.status) is not None,
        "of_applicant": [step.code for step in procedure.steps.values() if procedure.waits(step)],
    }
    following = procedure.usual_after(procedure.step(case.step, case.status))
    if following and procedure.waits(following) and not following.in_person:
        view["then_awaited"] = following.code
    if procedure.skipped:
        view["skipped"] = sorted(procedure.skipped)
    if procedure.has_step_rules:
        is_open = case.status in states.OPEN
        view["records"] = records_for(tx, case, procedure, attached, history)
        view["is_too_early"] = is_open and step_rules.is_too_early(case, tx.now)
        view["is_barred"] = is_open and step_rules.is_barred(tx.actor.hand, case, procedure)
    return view


class _Correctable(TypedDict, total=False):
    moves_files: bool
    undoable: int
    result_file: AttachmentView


def _correctable_view(actor: Actor, case: Case, undoable: Any | None, attached: Sequence[Attachment]) -> _Correctable:
    """Return which mistakes this reader may correct: whether they may move files to other documents, which entry of the
    history they may undo, and the result file that is not issued yet."""
    view: _Correctable = {"moves_files": True} if may_move(actor, case) else {}
    if undoable is not None:
        view["undoable"] = undoable.sequence
    if (pending := result_file.pending_in(attached)) and result_file.may_read(actor, case):
        view["result_file"] = attachment_view(pending[-1])
    return view


class _EntryFields(TypedDict, total=False):
    is_undone: bool
    agent: str


def _undone_view(entry: Any, undone: Collection[int]) -> _EntryFields:
    return {"is_undone": True} if entry.sequence in undone else {}


def _agent_of(entry: Any, tx: Transaction, case: Case) -> _EntryFields:
    """Return the account of the agent who acted for the applicant. Only the applicant gets it, because they know the
    agent."""
    is_theirs = entry.actor == access.AGENT and tx.actor.subject == case.applicant
    return {"agent": entry.actor_subject} if is_theirs else {}


def _list_requestable(
    tx: Transaction, item: ServiceItem, found: store.LoadedCase, history: Sequence[Any]
) -> tuple[Missing, ...]:
    named = outstanding_requests.list_requestable(item, found.form, history)
    if tx.actor.subject == found.case.applicant or found.case.status in states.ENDED:
        return named
    return outstanding_requests.add_always_requestable(tx, named, find_subject(tx, found))


def _requestable_again(checklist: Checklist, named: Sequence[Missing]) -> list[RequestableAgain]:
    lacking = checklist.requested
    listed = []
    for missing in named:
        again = RequestableAgain(has_come=bool(missing.document) and missing.document not in lacking)
        if missing.document:
            again["document"] = missing.document
        if missing.field:
            again["field"] = missing.field
        if missing.text:
            again["text"] = missing.text
        listed.append(again)
    return listed


def _names_in(tx: Transaction, case: Case, history: Sequence[Any], others: Collection[str]) -> dict[str, str]:
    """Return the known names of the reader's colleagues who have the case or have worked on it. The names of the
    systems that they used, and of the accounts in `others`, are included."""
    if not set(roles.roles_of(tx.actor, case)) & set(states.STAFF):
        return {}
    # leave out entries of applicants, because an officer may also have acted for the applicant
    worked = [row.actor_subject for row in history if row.actor in states.STAFF]
    return assignable_officers.names_of(tx, (case.assignee, *others, *worked, *map(roles.system_of, worked)))


def _for_staff(
    tx: Transaction,
    found: store.LoadedCase,
    item: ServiceItem,
    actions: list[str],
    names: Mapping[str, str],
    language: str | None,
    earlier: Holdings | None,
) -> StaffFields:
    """Return the data that only staff see.

    These are the officer who works on the case, the choices for actions, internal notes, and the standard texts that
    fit now. There are also the fields of the form that differ from what the applicant's account has confirmed, those
    that the certificate needs and that are `unanswered`, other cases with the same answers (`repeats`), and the
    decisions that are possible in one go.
    """
    case, form = found.case, found.form
    if not set(roles.roles_of(tx.actor, case)) & set(states.STAFF):
        return {
            "choices": {},
            "notes": [],
            "assigned": None,
            "assigned_name": None,
            "repeats": [],
            "differs_from_account": [],
            "unanswered": [],
            "decisions": [],
        }
    procedure = step_conditions.resolve(item.procedure, item.form, form)
    choices = workflow_actions.choices(
        case, requested_rows.with_cells(procedure, item.form, found.form if item.form.groups else {}), actions
    )
    options = load_options(tx, case, actions, language)
    colleagues = [
        each for each in options.colleagues if not step_rules.is_barred(each["subject"], case, item.procedure)
    ]
    repeats = duplicate_claims.list_repeats(tx, case, form)
    fields: StaffFields = {
        "choices": choices,
        "assignable": colleagues,
        "notes": notes.notes_for(tx, case) if found.has_notes else [],
        "texts": options.texts,
        **assignable_officers.assigned_view(case, tx.actor, names),
        "looked_at_by": next((each["name"] for each in colleagues if each["subject"] in options.viewers), None),
        "repeats": repeats,
        "earlier_cases": _describe_earlier(tx, found, earlier, repeats),
        "differs_from_account": list(found.differing),
        "origins": {
            name: {"source": origin.source, "state": origin.state.value} for name, origin in found.prefilled.items()
        },
        "filed_by": (filed_by := get_filed_by(tx, found)),
        "parties": list_parties(tx, found, filed_by),
        "applicant_label": get_applicant_label(tx, found, filed_by),
        "unanswered": [] if case.decision else item.list_unanswered(form),
        "fits_no_situation": form.get(SITUATION) == NO_SITUATION_CODE,
        "referral_reasons": (case.referral_reasons or "").split(),
        "may_ask_for_opinion": may_ask(tx.actor, case),
        "call": call_view(tx, case),
        "list_offer": offer_views.describe_for_staff(tx, found, item),
        "decisions": [
            name
            for name in one_step_decision_path.DECISIONS
            if not case.is_proposed and one_step_decision_path.actions_to(name, tx.actor, case, procedure)
        ],
    }
    if system := assignable_officers.describe_system(tx, case):
        fields["system"] = system
    return fields


def _describe_earlier(
    tx: Transaction, found: store.LoadedCase, earlier: Holdings | None, repeats: list[RepeatView]
) -> EarlierCases | None:
    if earlier is None:
        return None
    approved = [repeat["number"] for repeat in repeats if repeat["was_approved"]]
    return earlier_cases.describe_for_officer(tx, found.case, find_subject(tx, found), earlier, approved)


def _explain_refusal(actor: Actor, case: Case) -> Exception:
    refusal = roles.error_for_stranger(actor, case, "get_case_file")
    is_other_department = isinstance(refusal, NotPermitted) and {OWN_CASE, OTHER_HALL}.isdisjoint(refusal.args)
    return NotPermitted(*refusal.args, ELSEWHERE) if is_other_department else refusal


@contextmanager
def _hiding_damage(tx: Transaction, number: str) -> Iterator[None]:
    """Only those who may open a case learn that its form is unreadable."""
    try:
        yield
    except UnreadableForm:
        roles.require_visible(tx.actor, store.load_cases(tx.session, [number])[number])
        raise


def _require_visible(tx: Transaction, number: str) -> store.FiledCase:
    with _hiding_damage(tx, number):
        found = store.load_filed_case(tx, number) if is_case_number(number) else None
    if found is None:
        raise NotFound("case", number)
    roles.require_visible(tx.actor, found.case)
    return found
