"""Asks an officer to confirm the warnings that `cases` has about an approval."""

from __future__ import annotations

from typing import Final

from starlette.datastructures import FormData
from starlette.responses import Response

from chassis.domain.responses.case_file import CaseFile
from gateway.pages.cases import licence_warnings, result_subject
from gateway.pages.cases.result_edits import NO_SUBJECT_TICK
from gateway.pages.cases.warning_details import describe_warnings
from gateway.web.confirm_page import Confirmation, ReasonField, fields_of, render_confirmation
from gateway.web.page import Page, text_in
from gateway.web.problems import describe_error
from onehall.contracts.approval_warnings import (
    DISPUTED,
    DOCUMENT_MISSING,
    EARLIER_CASE,
    EMPLOYEE,
    FORM_MISSING,
    GRANTED_BEFORE,
    HISTORY_UNKNOWN,
    LISTED_NAME,
    MEMBER_AS_HOLDER,
    NEED_REASON,
    NO_HOLDER,
    NO_SUBJECT,
    NOT_LISTED,
    NOT_PASSED,
    NOT_RECORDED,
    OTHER_PERSON,
    POINTER,
    PRINT_REASON,
    REASON,
    RENEWAL_CHANGES,
    REPEAT,
    REVOKED_BEFORE,
    UNKNOWN_VALUE,
    UNREAD_FORM,
    UNVERIFIED,
)
from onehall.contracts.errors import InvalidInput

_FIELD: Final = "_confirmed"
_SHOWN: Final = "_notes"
_IDENTITY_TITLES: Final = {
    UNVERIFIED: "filed-by.confirm-title",
    NOT_RECORDED: "filed-by.confirm-title",
    OTHER_PERSON: "filed-by.confirm-other-person-title",
    EMPLOYEE: "filed-by.confirm-employee-title",
}
_OF_HISTORY: Final = (GRANTED_BEFORE, REVOKED_BEFORE, EARLIER_CASE, HISTORY_UNKNOWN)
_OF_HOLDER: Final = (MEMBER_AS_HOLDER, NO_HOLDER, *licence_warnings.ABOUT_THE_CASE)
_ABOUT_THE_CASE: Final = frozenset(
    (*_IDENTITY_TITLES, *_OF_HISTORY, *_OF_HOLDER, *NEED_REASON, UNKNOWN_VALUE, LISTED_NAME, NOT_LISTED, REPEAT)
) | {FORM_MISSING, UNREAD_FORM, DOCUMENT_MISSING, DISPUTED}
"""The warnings that do not depend on what the officer enters."""


def mark_shown(file: CaseFile) -> tuple[str, str]:
    """Return the hidden field with which an approval confirms the notes of its draft.

    A changed value of a renewal is either among the notes, or the officer has typed it into this very draft.
    """
    draft = file["result_draft"]
    shown = list(draft["notes"])
    if draft["before"]:
        inputs = [row["name"] for row in draft["editable"]]
        inputs += draft["granted_rows"].values()
        inputs += file["item"].get("result", {}).get("granted", {}).get("properties", {})
        shown += [f"{RENEWAL_CHANGES}:{name}" for name in inputs]
    return _SHOWN, " ".join(shown)


def read_confirmed(posted: FormData) -> dict[str, object]:
    confirmed = [*text_in(posted, _SHOWN).split(), *_list_confirmed(posted)]
    if NO_SUBJECT_TICK in posted:
        confirmed.append(NO_SUBJECT)
    details: dict[str, object] = {"confirmed": confirmed}
    if reason := text_in(posted, REASON):
        details[REASON] = reason
    return details


def _list_confirmed(posted: FormData) -> list[str]:
    return [str(warning) for warning in posted.getlist(_FIELD)]


def without_confirmed(posted: FormData) -> FormData:
    return FormData([(name, value) for name, value in posted.multi_items() if name != _FIELD])


def list_kept_fields(posted: FormData) -> list[tuple[str, str]]:
    """Return the hidden fields with which an officer who corrects a refused value is not asked again."""
    fields = [(_FIELD, warning) for warning in _list_confirmed(posted) if warning.partition(":")[0] in _ABOUT_THE_CASE]
    if reason := text_in(posted, REASON):
        fields.append((REASON, reason))
    if PRINT_REASON in _list_confirmed(posted):
        fields.append((_FIELD, PRINT_REASON))
    return fields


def list_warnings(error: InvalidInput, posted: FormData) -> list[str]:
    """Return what is still to be confirmed. A confirmation without a valid reason is asked again."""
    if result_subject.is_refused(error.faults):
        return []
    if any(fault["pointer"] == f"/{REASON}" for fault in error.faults):
        return sorted(NEED_REASON.intersection(_list_confirmed(posted)))
    return [fault["value"] for fault in error.faults if (fault["pointer"], fault["rule"]) == (POINTER, "confirm")]


async def ask_to_confirm(
    page: Page, number: str, posted: FormData, warnings: list[str], error: InvalidInput
) -> Response:
    translate = page.translate
    sentences = await describe_warnings(page, number, warnings)
    title = "approval-warning.title"
    if len(warnings) == 1 and warnings[0] in _IDENTITY_TITLES:
        title = _IDENTITY_TITLES[warnings[0]]
        sentences.append(translate("filed-by.confirm-kept"))
    fields = fields_of(posted)
    confirming = [(_FIELD, warning) for warning in warnings if warning not in _list_confirmed(posted)]
    reason = None
    if NEED_REASON.intersection(warnings):
        if NOT_PASSED in warnings and (_FIELD, PRINT_REASON) not in fields:
            fields.append((_FIELD, PRINT_REASON))
        reason = _reason_field(page, posted, error, is_printed=(_FIELD, PRINT_REASON) in fields)
        fields = [(name, value) for name, value in fields if name != REASON]
    question = Confirmation(
        about=number,
        title=translate(title),
        ends=list(dict.fromkeys(sentences)),
        button=translate("filed-by.confirm-button"),
        keep=translate("filed-by.confirm-back"),
        action_url=f"{page.channel.base}/cases/{number}/actions",
        fields=fields,
        confirming_fields=confirming,
        reason_field=reason,
    )
    return render_confirmation(page, question, 422 if reason and reason.error else 200)


def _reason_field(page: Page, posted: FormData, error: InvalidInput, *, is_printed: bool) -> ReasonField:
    translate = page.translate
    fault = error.faults[0]
    message = ""
    if fault["rule"] == "required":
        message = translate("approval-warning.reason-needed")
    elif fault["pointer"] != POINTER:
        message = describe_error(fault, translate)
    label = translate("approval-warning.reason")
    hint = translate("grounds.reason-hint" if is_printed else "approval-warning.reason-hint")
    return ReasonField(REASON, label, hint, text_in(posted, REASON), message)
