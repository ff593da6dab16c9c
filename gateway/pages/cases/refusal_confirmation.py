"""Decisions that the applicant learns of at once, and that cannot be undone: refusing, not accepting, reopening, and
extending the time limit.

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
from gateway.pages.cases import approval_warnings, second_officer_panel, withholding
from gateway.pages.cases.action_forms import REASONED, RefusalForm, find_form
from gateway.web.confirm_page import fields_of, is_confirmed
from gateway.web.page import text_in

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


def reason_error(reason: str, translate: Catalogue, approval_error: str = "refusal.is-approval") -> str:
    """Return an error message that says why staff cannot use this text as the reason of a refusal. Return an empty
    string if they can."""
    if not reason:
        return translate("refusal.reason-needed")
    is_approval = _APPROVAL.fullmatch(_NO_LETTER.sub("", reason))
    return translate(approval_error, reason=reason) if is_approval else ""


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
    question: withholding.Question | None = None


def refusal_of(file: CaseFile, action: str, posted: FormData, translate: Catalogue, error: str = "") -> Refusal:
    form = REASONED[action]
    worded_as = form.worded_as or action
    note = note_of_page(posted)
    is_shared = action in second_officer_panel.needed_for(file)
    is_asked_before = f"{action}.reason" in posted
    hidden_fields = [pair for pair in fields_of(posted) if pair[0] not in ("note", "standard_text", f"{action}.reason")]
    hidden_fields = approval_warnings.add_refusal_confirmed(hidden_fields, file)
    question = None
    if isinstance(form, RefusalForm):
        field = withholding.OF_REFUSAL_PAGE
        is_unanswered = is_confirmed(posted) and field.marker in posted and not text_in(posted, field.name)
        question = field.ask(file, posted, translate, translate("rule.withholdingNeeded") if is_unanswered else "")
        hidden_fields = [pair for pair in hidden_fields if pair[0] not in (field.name, field.marker)]
    return Refusal(
        question=question,
        action=action,
        title=translate(f"refusal.sure-{worded_as}", name=translate.pick(file["case"]["item_name"])),
        readers=translate(f"refusal.told-{worded_as}"),
        # leave out an approval, since somebody who wrote one has pressed the wrong button
        reason=note_in(posted, action) if is_asked_before else "" if reason_error(note, translate) else note,
        fault=error,
        ends=[translate(f"refusal.ends-{worded_as}"), *form.list_consequences(file, translate)],
        button=translate("second-officer.ask" if is_shared else f"refusal.yes-{worded_as}"),
        before=translate("second-officer.needed") if is_shared else "",
        texts=[each for each in file.get("texts", ()) if each["used_for"] in form.text_uses],
        fields=[*hidden_fields, ("note", text_in(posted, "note") if is_asked_before else note)],
    )


def is_done(file: CaseFile, action: str, note: str, version: int) -> bool:
    """Return whether the case has already got exactly this decision after the `version` that staff had on the page.
    Then somebody has pressed the button twice."""
    event = find_form(action).event
    since = (entry for entry in file["history"] if entry["sequence"] > version)
    return any(entry["event"] == event and (entry["note"] or "") == note for entry in since)
