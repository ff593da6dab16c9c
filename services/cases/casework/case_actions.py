"""Runs an action of the state machine on a case. All its side effects happen in the same transaction."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from chassis.domain.responses.cases import CaseView
from onehall.contracts.errors import ActionNotAllowed, CorrectionAlreadyRequested, Fault, InvalidInput, VersionNeeded
from onehall.contracts.events import CaseAccepted
from onehall.contracts.questions import held_licence
from services.cases.casework import dependent_parts
from services.cases.casework.action_handlers import HANDLERS, list_offered_actions
from services.cases.casework.base_handler import Handler
from services.cases.casework.consultations import commands as consultations
from services.cases.casework.reminders import commands as reminders
from services.cases.casework.step_records.commands import require_record
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.item_result import ACTS_ON_HELD
from services.cases.city.cross_region.offices import describe_offices
from services.cases.core import handler_id_masking, protected_answers, store
from services.cases.core.form_versions.commands import save_corrected
from services.cases.core.handling import (
    applicant_step_reminders,
    applicant_version_conflicts,
    assignable_officers,
    conditional_steps,
    deadline_timers,
    staff_notifications,
    stopped_parts,
)
from services.cases.core.handling.late_acceptance import load_deemed_day
from services.cases.core.holdings.questions import list_account_questions
from services.cases.core.locking_and_history import as_platform
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.documents.confirmations import commands as confirmations
from services.cases.documents.confirmations.commands import CorrectedAnswers
from services.cases.documents.declarations import commands as declaration_commands
from services.cases.documents.evidence import commands as evidence
from services.cases.documents.evidence import invalidation_on_form_change, joint_sharing
from services.cases.documents.for_whom import answer as for_whom_answer
from services.cases.documents.notices.issuance import issue_notice
from services.cases.documents.prefilling import commands as prefilling
from services.cases.documents.prefilling import licence_correction
from services.cases.documents.requirements import confirming, correction_effects, outstanding_requests
from services.cases.documents.results import payee
from services.cases.documents.results.licences import choices as licence_choices
from services.cases.rules import online_forms, validation
from services.cases.rules.workflow import (
    action_context,
    action_details,
    actions,
    answer_changes,
    correction_history,
    requested_rows,
)
from services.cases.rules.workflow.action_rules.acceptance import Accept
from services.cases.rules.workflow.action_rules.handover import Transfer
from services.cases.rules.workflow.base_action import Action
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.permissions import ANY_VERSION, Versions, require_action


def act_on_case(
    tx: Transaction,
    number: str,
    action: str,
    *,
    note: object = None,
    form: object = None,
    details: object = None,
    versions: Versions = None,
    next_decision: str | None = None,
) -> CaseView:
    """Do one action on a case. Its history, events, result and dates change together, or not at all.

    `next_decision` is the decision that follows an acceptance in the same transaction.
    """
    text = validation.require_text(note, "/note", validation.MAX_NOTE)
    parsed = action_details.read(details)
    case, versions = deadline_timers.lock_to_act(tx, number, versions)
    item = tx.item(case.item, case.item_version)
    form = _with_licence_choice(tx, item, case, _unmasked(tx, item, case, form))
    if item.has_omissible_questions and isinstance(form, dict) and not tx.actor.is_page:
        filed = store.load_form(tx, number)
        form = online_forms.keep_unknown_answers(item.form, filed, form, parsed.confirmations or ())
    assignable_officers.remember(tx)
    rule = require_action(tx.actor, case, action)
    if "missing" not in rule.details:
        # this action asks the applicant for nothing, so the list must not excuse or release a document
        parsed = replace(parsed, missing=())
    unread = applicant_version_conflicts.events_unread(tx, case, action, versions)
    if (text is None and rule.is_repeated(case, tx.actor)) or _is_done(tx, item, case, rule, form, unread):
        # a client that repeats a request after a lost response sends the old version; RFC 9110, section 13.1.1, lets us
        # respond that the action is done
        return {**case_view(tx, case), **assignable_officers.assignment_for_system(case, tx.actor)}
    answers = _answers_with_rows(tx, item, case, form if rule.brings_form else None)
    procedure = conditional_steps.load_procedure(tx, item, case)
    handler = HANDLERS.get(action, Handler)(tx, item, case, rule, parsed, text, next_decision)
    try:
        change = _select_act(tx)(
            case,
            tx.as_author().actor,
            action,
            at=tx.now,
            note=text,
            details=parsed,
            named=outstanding_requests.load_requestable(tx, case) if rule.only_once else (),
            versions=applicant_version_conflicts.versions_read(case, action, versions, unread),
            procedure=handler.adapt_procedure(requested_rows.with_cells(procedure, item.form, answers)),
            calendar=tx.calendars.of(case.region),
            rules=tx.rules,
            history=store.load_history(tx, number) if rule.needs_history(case, procedure) else (),
            deemed_on=load_deemed_day(tx, case, procedure) if isinstance(rule, Accept) else None,
        )
        if rule.completes_step:
            require_record(tx, case, item.procedure, on_paper=parsed.on_paper)
        handler.require_possible(change)
        _follow_request(tx, change.case, rule, parsed, text)
        change = handler.prepare(change)
    except (ActionNotAllowed, CorrectionAlreadyRequested) as error:
        named = outstanding_requests.load_requestable(tx, case)
        raise type(error)(*error.args, list_offered_actions(tx, case, procedure, named)) from error
    if rule.brings_form:
        change = _apply_answer(tx, item, case, change, form, handler.list_missing_errors(form))
        if parsed.for_whom is not None:
            change = _correct_for_whom(tx, item, case, change, parsed.for_whom)
        if parsed.confirmations and form is None and versions in (None, ANY_VERSION):
            raise VersionNeeded(action)
        correction_effects.set_aside_unwanted(tx, case, item.description)
    change = requested_rows.with_labels(change, parsed.missing, item.form, answers)
    if next_decision and tx.proposal is None:
        change = replace(change, events=(change.case.event(CaseAccepted, decision=next_decision), *change.events[1:]))
    store.save_change(tx, change, handler.select_history_note())
    issue_notice(tx, change, text)
    if rule.brings_form:
        _confirm_again(tx, change, parsed.confirmations or ())
    change = deadline_timers.follow_region(tx, change)
    handler.follow(change)
    tx = _without_proposal(tx)
    _apply_side_effects(tx, item, change)
    moved = handler.with_result(change.case)
    if moved.status != case.status:
        moved = conditional_steps.follow_answers(tx, item, moved)
    return _describe_moved(tx, item, rule, moved)


def _select_act(tx: Transaction) -> Callable[..., Change]:
    if tx.proposal and tx.proposal.saved:
        return partial(actions.act_by_signature, signer=tx.actor)
    return actions.act


def _without_proposal(tx: Transaction) -> Transaction:
    """A part of a bundle that begins with this action may be approved automatically, which nobody has signed."""
    return replace(tx, proposal=None) if tx.proposal else tx


def _describe_moved(tx: Transaction, item: ServiceItem, rule: Action, moved: Case) -> CaseView:
    shown: CaseView = {**case_view(tx, moved), **assignable_officers.assignment_for_system(moved, tx.actor)}
    if isinstance(rule, Transfer):
        # the giver cannot read the case again to learn where it is
        shown["offices"] = describe_offices(tx.places, tx.catalogue, item, moved)
    return shown


def _unmasked(tx: Transaction, item: ServiceItem, case: Case, form: object) -> object:
    if isinstance(form, dict) and tx.actor.is_silent:
        form = protected_answers.restore(tx, item, form, store.load_form(tx, case.number))
    if isinstance(form, dict) and (masked := handler_id_masking.masked_fields(tx, item)):
        return handler_id_masking.unmask(masked, form, store.load_form(tx, case.number))
    return form


def _with_licence_choice(tx: Transaction, item: ServiceItem, case: Case, form: object) -> object:
    """A correction that names no licence leaves the choice as it is."""
    if not isinstance(form, dict) or licence_choices.find_effect(item, form) not in ACTS_ON_HELD:
        return form
    chosen = store.load_form(tx, case.number).get(held_licence.QUESTION)
    return form if chosen is None else {held_licence.QUESTION: chosen} | form


def _answers_with_rows(tx: Transaction, item: ServiceItem, case: Case, corrected: object) -> dict[str, Any]:
    """Return the answers whose cells and documents an action may name, if the item has rows."""
    if not item.form.groups:
        return {}
    return corrected if isinstance(corrected, dict) else store.load_form(tx, case.number)


def _is_done(
    tx: Transaction, item: ServiceItem, case: Case, rule: Action, form: object, unread: Sequence[str] | None
) -> bool:
    """Return whether the applicant has done this action already, with the same form."""
    if not applicant_version_conflicts.is_done(rule.name, unread):
        return False
    if rule.completes_step:
        # if the case waits now, the step that was finished in the meantime is another one
        return item.procedure.awaited(case.step, case.status) is None
    return form is None or bool(validation.as_filed(form, item.validator) == store.load_form(tx, case.number))


def _follow_request(
    tx: Transaction, case: Case, rule: Action, parsed: action_context.Details, note: str | None
) -> None:
    """Check whether a requested document is being fetched already. If staff ask for a document that was declared, the
    declaration no longer replaces it."""
    if parsed.missing:
        evidence.release_requested(tx, case, {each.document for each in parsed.missing})
    if "missing" in rule.details:
        declaration_commands.demand(tx, case.number, [each.document for each in parsed.missing if each.document], note)


def _apply_answer(
    tx: Transaction, item: ServiceItem, case: Case, change: Change, form: Any, missing_errors: list[Fault]
) -> Change:
    """Save the corrected form, if the applicant has sent one. Raise one `InvalidInput` with all errors of the form and
    the `missing_errors`.

    Return the change. Its details list the changed answers, and the consents that have ended because of them.
    """
    details: dict[str, Any] = {answer_changes.CHANGED: []}
    try:
        if form is not None:
            details = _correct_form(tx, item, case, form)
    except InvalidInput as error:
        known = {each["pointer"] for each in error.faults}
        raise InvalidInput(
            [*error.faults, *(each for each in missing_errors if each["pointer"] not in known)]
        ) from error
    # the new answers can be printed and signed only once they are saved
    outdated = details.get(correction_history.OUTDATED_FORMS, ())
    if "seen" in change.details:
        details["seen"] = [code for code in change.details["seen"] if code not in outdated]
    to_follow = {f"/documents/{code}" for code in outdated}
    if errors := [error for error in missing_errors if error["pointer"] not in to_follow]:
        raise InvalidInput(errors)
    return replace(change, details={**change.details, **details})


def _correct_for_whom(tx: Transaction, item: ServiceItem, case: Case, change: Change, sent: object) -> Change:
    parts = for_whom_answer.correct(tx, item, case, sent)
    if not parts:
        return change
    details = {**change.details, answer_changes.FOR_WHOM_CHANGED: True, answer_changes.FOR_WHOM_PARTS: parts}
    if ended := invalidation_on_form_change.follow_person(tx, item, case):
        details["unused_consents"] = details.get("unused_consents", {}) | ended
    return replace(change, details=details)


def _confirm_again(tx: Transaction, change: Change, ticked: Sequence[str]) -> None:
    """Whoever changes the answers of a form must confirm them, if their confirmation counts."""
    outdated = change.details.get(correction_history.OUTDATED_FORMS, ())
    if not (outdated or ticked):
        return
    due = confirming.confirm(tx, change.case, ticked)
    if unconfirmed := [code for code in due if code in outdated]:
        raise InvalidInput(confirming.list_unconfirmed_errors(unconfirmed))


def _correct_form(tx: Transaction, item: ServiceItem, case: Case, sent: Any) -> dict[str, Any]:
    """Save the corrected form, and return the details for the history. `item` is the version under which the case was
    filed, not the newest one."""
    has_licence = held_licence.is_in(item.description)
    needs_filed = has_licence or item.form.groups or item.validator.refuses_past_days or item.has_omissible_questions
    filed = store.load_form(tx, case.number) if needs_filed else {}
    validation.require_row_ids(sent, filed, item.validator)
    form = validation.as_filed(sent, item.validator)
    omissible = confirmations.list_omissible(item, case, CorrectedAnswers(filed, form))
    validation.require_valid(form, item.validator, filed, omissible)
    if has_licence and (followed := licence_correction.follow_choice(tx, item, case, filed, form)) != form:
        form = followed
        validation.require_valid(form, item.validator, filed, omissible)
    licence_choices.require_choice(tx, item, case, form)
    ended = invalidation_on_form_change.follow_form(tx, item, case, form)
    requested = correction_history.fields_requested_last(store.load_history(tx, case.number))
    details = save_corrected(tx, case, form, requested)
    if set(details[answer_changes.CHANGED]).intersection(list_account_questions(item)):
        payee.record_correction(tx, case.number)
    details |= confirmations.outdate_for_case(tx, case, CorrectedAnswers(filed, form))
    if has_licence:
        licence_correction.update_origins(tx, item, case, filed, sent)
    if ended:
        details["unused_consents"] = ended
    prefilling.update_mismatches(tx, case.number, item, form, joint=case.joint)
    prefilling.update_identified(tx, case, item, form)
    return details


def _apply_side_effects(tx: Transaction, item: ServiceItem, change: Change) -> None:
    """Apply what follows from every action: notifications, other parts of a joint case, reminders, and the next date
    when something is due."""
    case = change.case
    staff_notifications.notify_assignment(tx.session, change)
    staff_notifications.notify_appointment_off(tx, change)
    if dependent_parts.begin_parts(tx, case.joint):
        # share the evidence with the new parts first: if the case has ended, `evidence.follow` deletes it
        joint_sharing.share(tx, case.joint, as_platform(change.actor))
    stopped_parts.follow_end(tx, change.before or case, case)
    evidence.follow(tx, case)
    if change.before and change.before.advisers:
        consultations.follow(tx, case)
    reminders.plan(tx, case, item)
    applicant_step_reminders.announce(tx, change.before, case, item.procedure)
    deadline_timers.schedule_next(tx, case)
