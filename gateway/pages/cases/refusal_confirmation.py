"""Decisions that the applicant learns of at once, and that cannot be undone: refusing, not accepting, reopening, and
extending the time limit.

Staff confirm each on a page of its own, where they write the reason. A note from the case's page is filled in there,
unless the note is worded as an approval: then staff have probably pressed the wrong button.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass

from starlette.datastructures import FormData

from chassis.domain.approval_wording import READS_AS_APPROVAL, reads_as_approval
from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.casework import OfferedText
from gateway.i18n import Catalogue
from gateway.pages.cases import extension_fields, second_officer_panel, withholding
from gateway.pages.cases.action_forms import REASONED, ExtensionForm, RefusalForm, find_form
from gateway.web import confirmed_warnings
from gateway.web.confirm_page import fields_of, is_confirmed
from gateway.web.page import text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import Fault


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
    names = [f"{action}.reason" for action in REASONED]
    names += (extension_fields.DAYS, extension_fields.RULE)
    return [(name, reason) for name in names if (reason := text_in(posted, name))]


def describe_reason_error(action: str, error: Fault, translate: Catalogue) -> str:
    """Return why `cases` has not taken the reason, in the words of this action."""
    if error["rule"] == READS_AS_APPROVAL:
        return translate(REASONED[action].approval_error, reason=error["value"])
    if error["rule"] == "required":
        return translate("refusal.reason-needed")
    return describe_error(error, translate)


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
    texts: Sequence[OfferedText]
    fields: Sequence[tuple[str, str]]
    before: str = ""
    question: withholding.Question | None = None
    extension: extension_fields.ExtensionFields | None = None


def refusal_of(
    file: CaseFile, action: str, posted: FormData, translate: Catalogue, error: str = "", faults: Sequence[Fault] = ()
) -> Refusal:
    form = REASONED[action]
    worded_as = form.worded_as or action
    note = note_of_page(posted)
    is_shared = action in second_officer_panel.needed_for(file)
    is_asked_before = f"{action}.reason" in posted
    replaced = ("note", "standard_text", f"{action}.reason", confirmed_warnings.FIELD)
    hidden_fields = [pair for pair in fields_of(posted) if pair[0] not in replaced]
    warnings = form.describe_warnings(file, translate)
    hidden_fields += confirmed_warnings.make_fields(warnings)
    question = None
    if isinstance(form, RefusalForm):
        field = withholding.OF_REFUSAL_PAGE
        is_unanswered = is_confirmed(posted) and not text_in(posted, field.name)
        question = field.ask(file, posted, translate, translate("rule.withholdingNeeded") if is_unanswered else "")
        hidden_fields = [pair for pair in hidden_fields if pair[0] not in (field.name, field.marker)]
    extension = None
    if isinstance(form, ExtensionForm):
        extension = extension_fields.fill(file, posted, translate, faults)
        hidden_fields = [
            pair for pair in hidden_fields if pair[0] not in (extension_fields.DAYS, extension_fields.RULE)
        ]
    return Refusal(
        extension=extension,
        question=question,
        action=action,
        title=translate(f"refusal.sure-{worded_as}", name=translate.pick(file["case"]["item_name"])),
        readers=translate(f"refusal.told-{worded_as}"),
        reason=note_in(posted, action) if is_asked_before else _propose_reason(note),
        fault=error,
        ends=[translate(f"refusal.ends-{worded_as}"), *warnings.values(), *form.list_consequences(file, translate)],
        button=translate("second-officer.ask" if is_shared else f"refusal.yes-{worded_as}"),
        before=translate("second-officer.needed") if is_shared else "",
        texts=[each for each in file.get("texts", ()) if each["used_for"] in form.text_uses],
        fields=[*hidden_fields, ("note", text_in(posted, "note") if is_asked_before else note)],
    )


def _propose_reason(note: str) -> str:
    """Somebody who has written an approval has pressed the wrong button."""
    return "" if reads_as_approval(note) else note


def is_done(file: CaseFile, action: str, note: str, version: int) -> bool:
    """Return whether the case has already got exactly this decision after the `version` that staff had on the page.
    Then somebody has pressed the button twice."""
    event = find_form(action).event
    since = (entry for entry in file["history"] if entry["sequence"] > version)
    return any(entry["event"] == event and (entry["note"] or "") == note for entry in since)
