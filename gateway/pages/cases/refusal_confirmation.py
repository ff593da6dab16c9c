"""Decisions that the applicant learns of at once, and that cannot be undone: refusing, not accepting, reopening.

Staff confirm each on a page of its own, where they write the reason. A note from the case's page is filled in there,
unless the note is worded as an approval: then staff have probably pressed the wrong button.
"""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from gateway.i18n import Catalogue
from gateway.pages.cases import second_officer_panel
from gateway.pages.cases.held_licence import describe_restored
from gateway.web.confirm_page import fields_of
from gateway.web.page import text_in

REFUSING: Final = ("refuse", "accept_and_refuse")
REASONED: Final = (*REFUSING, "not_accept", "reopen")

EVENTS: Final = {
    "accept": "case.accepted",
    "finish_step": "case.step-finished",
    "return_to_step": "step.returned",
    "take_back": "case.handed-back",
    "resume": "case.resumed",
    "request_correction": "case.correction-requested",
    "ask_for_photo": "case.photo-requested",
    "ask_applicant": "question.asked",
    "approve": "case.approved",
    "accept_and_approve": "case.approved",
    "refuse": "case.refused",
    "accept_and_refuse": "case.refused",
    "not_accept": "case.not-accepted",
    "reopen": "case.reopened",
}
"""The name of the event that each of these actions adds to the history of the case."""

_WORDED_AS: Final = {"accept_and_refuse": "refuse"}
"""Maps an action to another one that has the same result for the applicant. Both use the texts of the second one on
their confirmation page."""

_APPROVAL: Final = re.compile(
    r"(拟|擬|审核|審核|审查|審查|情况属实|情況屬實|材料齐全|材料齊全|符合条件|符合條件|予以)*"
    r"(同意|批准|核准|准予|准许|准許|通过|通過|受理|没问题|沒問題|可以|好的?|ok|okay|yes|fine|agreed?|accept(ed)?"
    r"|approved?|granted)"
    r"(办理|辦理|受理|批准|许可|許可|通过|通過|申请|申請|发证|發證|了)*",
    re.IGNORECASE,
)
_NO_LETTER: Final = re.compile(r"[\W_]+")


def note_in(posted: FormData, action: str) -> str:
    """Return the text that staff have typed for the applicant together with this action. For some actions it is the
    reason, for all others the note."""
    return with_standard_text(posted, f"{action}.reason" if action in REASONED else "note")


def note_of_page(posted: FormData) -> str:
    return with_standard_text(posted, "note")


def with_standard_text(posted: FormData, name: str) -> str:
    """Return what staff have typed into a field, with the standard text that they have chosen. A script puts the chosen
    text into the field. Without scripts, it is posted separately and added here."""
    typed, chosen = text_in(posted, name), text_in(posted, "standard_text")
    return typed if chosen in typed else "\n".join(filter(None, (typed, chosen)))


def reasons_in(posted: FormData) -> list[tuple[str, str]]:
    """Return the reasons that staff have typed on the page that asks for them. Each is a pair: the name of the field
    and the text."""
    names = (f"{action}.reason" for action in REASONED)
    return [(name, reason) for name in names if (reason := text_in(posted, name))]


def reason_error(reason: str, translate: Catalogue) -> str:
    """Return an error message that says why staff cannot use this text as the reason of a refusal. Return an empty
    string if they can."""
    if not reason:
        return translate("refusal.reason-needed")
    is_approval = _APPROVAL.fullmatch(_NO_LETTER.sub("", reason))
    return translate("refusal.is-approval", reason=reason) if is_approval else ""


def possible_in(file: CaseFile) -> Sequence[str]:
    """Return everything that staff can do with the case: its actions, the decisions that they can make in one step, and
    the actions that a colleague has to confirm."""
    return (*file["actions"], *file.get("decisions", ()), *second_officer_panel.needed_for(file))


@dataclass(frozen=True, slots=True)
class Refusal:
    """The data for the page that asks staff for a confirmation before a refusal. The applicant will read the `reason`.
    `fields` are those of the case's page, which this page posts again. `before` says that a
    colleague has to confirm it first."""

    action: str
    title: str
    readers: str
    reason: str
    fault: str
    ends: Sequence[str]
    button: str
    texts: Sequence[dict[str, Any]]
    fields: Sequence[tuple[str, str]]
    before: str = ""


def refusal_of(file: CaseFile, action: str, posted: FormData, translate: Catalogue, error: str = "") -> Refusal:
    worded_as = _WORDED_AS.get(action, action)
    ends = [translate(f"refusal.ends-{worded_as}")]
    if action == "reopen":
        ends += describe_restored(file, translate)
    else:
        ends.append(translate("refusal.objecting"))
    note = note_of_page(posted)
    is_shared = action in second_officer_panel.needed_for(file)
    is_asked_before = f"{action}.reason" in posted
    # leave out standard texts for approvals, since they give no reason for a refusal
    uses = (None,) if action == "reopen" else (None, "refusal")
    hidden_fields = [pair for pair in fields_of(posted) if pair[0] not in ("note", "standard_text", f"{action}.reason")]
    return Refusal(
        action=action,
        title=translate(f"refusal.sure-{worded_as}", name=translate.pick(file["case"]["item_name"])),
        readers=translate(f"refusal.told-{worded_as}"),
        # leave out an approval, since somebody who wrote one has pressed the wrong button
        reason=note_in(posted, action) if is_asked_before else "" if reason_error(note, translate) else note,
        fault=error,
        ends=ends,
        button=translate("second-officer.ask" if is_shared else f"refusal.yes-{worded_as}"),
        before=translate("second-officer.needed") if is_shared else "",
        texts=[each for each in file.get("texts", ()) if each["used_for"] in uses],
        fields=[*hidden_fields, ("note", text_in(posted, "note") if is_asked_before else note)],
    )


def is_done(file: CaseFile, action: str, note: str, version: int) -> bool:
    """Return whether the case has already got exactly this decision after the `version` that staff had on the page.
    Then somebody has pressed the button twice."""
    event = EVENTS.get(action)
    since = (entry for entry in file["history"] if entry["sequence"] > version)
    return any(entry["event"] == event and (entry["note"] or "") == note for entry in since)
