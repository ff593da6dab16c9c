"""The use cases of a joint case, and of its parts that have not begun."""

from __future__ import annotations

from typing import Final

from chassis.domain.responses.joint_cases import WholeJoint
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.cases.casework import case_actions, joint_case_file
from services.cases.core import handler_id_masking, protected_answers
from services.cases.core.form_versions import store as form_versions
from services.cases.core.handling import stopped_parts
from services.cases.core.joint_parts import domain, store
from services.cases.core.joint_parts.domain import JointCase, Part, Progress
from services.cases.core.transaction import Transaction
from services.cases.documents.prefilling import commands as prefilling
from services.cases.filing.application_payload import Application
from services.cases.filing.idempotency import await_replication, is_repeat, joint_case_filed_with, require_key
from services.cases.filing.joint.application_checks import JointFiling
from services.cases.filing.joint.submission import submit
from services.cases.rules import online_forms, validation
from services.cases.rules.case_number import is_case_number
from services.cases.rules.workflow.roles import applicant_of
from services.cases.rules.workflow.states import CITIZEN

ACTIONS: Final = ("withdraw", "correct")


def submit_joint_case(tx: Transaction, joint_filing: JointFiling, *, is_whole: bool = False) -> WholeJoint:
    """File a checked application for a joint item, and return the joint case with its progress.

    With `is_whole`, documents that are needed only for the acceptance are demanded, too.
    """
    joint = submit(tx, joint_filing, is_whole=is_whole)
    return joint_case_file.whole_view(tx.acting_as(joint_filing.by), joint)


def find_filed(tx: Transaction, application: Application) -> WholeJoint | None:
    """Return the joint case that the same application filed before, or None.

    This also works if the application would be refused today because its item has changed.
    """
    found = joint_case_filed_with(tx, require_key(application.idempotency_key))
    return confirm_filed(tx, found[0]) if found and is_repeat(tx, application, *found) else None


def confirm_filed(tx: Transaction, joint: JointCase) -> WholeJoint:
    """Return the response to a repeated filing of this joint case."""
    await_replication(tx, joint)
    return joint_case_file.whole_view(tx, joint)


def act_on_joint_case(tx: Transaction, number: str, action: str, *, part: str | None, form: object) -> WholeJoint:
    """Let the applicant `withdraw` all parts or one, or `correct` the form of a part that has not begun.

    Parts that are decided stay decided. Raise `ActionNotAllowed` if nothing is left to withdraw, or if the part to
    correct has begun. Its form is then corrected in its own case, when staff request that.
    """
    joint = store.lock(tx.session, number) if is_case_number(number) else None
    parts = store.load_parts(tx.session, number) if joint else []
    roles = domain.roles_of(tx.actor, joint, parts) if joint else ()
    if joint is None or not roles:
        raise NotFound("joint case", number)
    if action not in ACTIONS:
        raise InvalidInput([validation.field_error("/action", "enum", list(ACTIONS))])
    if CITIZEN not in roles:
        raise NotPermitted(action)
    chosen = [each for each in parts if part is None or each.item == part]
    if not chosen or (action == "correct" and part is None):
        raise InvalidInput([validation.field_error("/part", "enum", [each.item for each in parts])])
    if action == "correct":
        (state,) = (each for each in domain.progress(parts) if each.part is chosen[0])
        _correct(tx, number, state, form, domain.actions_of(parts))
    else:
        open_parts = [each for each in chosen if domain.can_withdraw(each)]
        if not open_parts:
            states = [each.state for each in domain.progress(parts) if each.part in chosen]
            raise ActionNotAllowed("withdraw", states[0] if part else "closed", domain.actions_of(parts))
        _withdraw(tx, joint, open_parts)
    return joint_case_file.whole_view(tx, joint)


def _correct(tx: Transaction, number: str, progress: Progress, form: object, actions: list[str]) -> None:
    part = progress.part
    if not progress.can_correct:
        status = part.case.status if part.case else progress.state
        raise ActionNotAllowed("correct", status, actions)
    item = tx.item(part.item, part.item_version)
    before, _ = store.load_held(tx, number, part.item)
    if isinstance(form, dict):
        form = protected_answers.restore(tx, item, form, before)
        form = handler_id_masking.unmask(handler_id_masking.masked_fields(tx, item), form, before)
    form = validation.as_filed(form, item.validator)
    validation.require_valid(form, item.validator, before, online_forms.list_questions(item.form))
    assert isinstance(form, dict)  # noqa: S101 - its schema guarantees it
    store.save_form(tx, number, part.item, form)
    prefilling.update_mismatches(tx, number, item, form, joint=number)
    entry = store.add_entry(tx.session, number, part.item, domain.CORRECTED, applicant_of(tx.actor), tx.now)
    form_versions.add_for_part(tx.session, tx.ciphers.form_versions, entry, form_versions.Forms(before, form))


def _withdraw(tx: Transaction, joint: JointCase, parts: list[Part]) -> None:
    """Waiting parts go first. Otherwise the applicant would be told that these do not begin."""
    number = joint.number
    waiting = [part for part in parts if part.case is None]
    for part in waiting:
        store.withdraw(tx.session, number, part.item, tx.now)
        # no department has got this part, so its earlier answers are deleted with its form
        form_versions.delete_for_part(tx.session, number, part.item)
        store.add_entry(tx.session, number, part.item, domain.PART_WITHDRAWN, applicant_of(tx.actor), tx.now)
    for part in waiting:
        stopped_parts.announce(tx, number, joint.applicant, part.item)
    for part in parts:
        if part.case is not None:
            case_actions.act_on_case(tx, part.case.number, "withdraw")
