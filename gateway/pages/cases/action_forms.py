"""The forms for the actions of staff on the page of a case, each with its fields."""

from __future__ import annotations

import dataclasses
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from enum import Enum, auto
from typing import Any, Final

from starlette.datastructures import FormData

from chassis.domain.for_whom import ACCOUNT_REQUEST, PERSON_REQUEST, find_request_name
from chassis.domain.responses.case_file import CaseFile, PaperHolder, PassedPaper, RequestableAgain
from chassis.domain.responses.cases import HistoryEntry
from chassis.domain.responses.result_paper import READY
from gateway.i18n import Catalogue
from gateway.pages.cases import (
    approval_fields,
    approval_warnings,
    certificate_conflict,
    extension_fields,
    result_edits,
    withholding,
)
from gateway.pages.cases.held_licence import describe_restored
from gateway.pages.documents.attachments import HANDED_IN, document_names, list_unused_wholes
from gateway.pages.documents.evidence import fetched, list_disputed
from gateway.pages.forms.repeating_groups import group_of
from gateway.web import confirmed_warnings
from gateway.web.page import text_in
from onehall.contracts.action_warnings import DEEMED_ACCEPTED
from onehall.contracts.approval_warnings import DEEMED_RENEWED
from onehall.contracts.correction_reasons import OTHER, with_reason
from onehall.contracts.questions import Form

REASON: Final = "reason."
"""The prefix of the names of fields that say why a document is asked for again. Its code follows."""

_THINGS: Final = {"document": "missing", "field": "missing_field", "text": "missing_text"}
"""The kinds of things that may be missing, each with the name of its checkboxes on the page. A thing is a document, a
field of the form, or something that staff have described in words."""
PROPOSED: Final = "_proposed"
"""The hidden fields with the ticks that the page has made by itself, each as the checkbox's name and value."""
_REQUEST_EVENTS: Final = ("case.correction-requested", "case.provisionally-accepted")
_ANSWER_EVENTS: Final = ("case.corrected", "case.supplied")


@dataclass(frozen=True, slots=True)
class Choice:
    """A checkbox or radio button. If it is chosen, the form posts `value` under the name `name`."""

    name: str
    value: str
    label: str
    is_chosen: bool
    reason: str = ""
    """Why staff ask for this document again, if they have chosen a reason."""


@dataclass(frozen=True, slots=True)
class FilledAction:
    """An action's checkboxes (`things`), the options of its list (`answers`), and its text fields (`typed`)."""

    name: str
    hint: str
    things_label: str
    things: tuple[Choice, ...]
    answers: tuple[tuple[str, str], ...]
    chosen: str
    typed: dict[str, str] = dataclasses.field(hash=False)
    is_open: bool
    is_personal: bool
    """Whether it has typed text or people's names. Other forms are rendered once, and cached by their content."""
    warning: str = ""


class Layout(Enum):
    BUTTON = auto()
    """A button among the other actions."""
    FIELDS = auto()
    """A section of its own among the other actions, with its fields and a hint."""
    CUSTOM = auto()
    """The template places it."""


@dataclass(frozen=True)
class ActionForm:
    """How staff do an action on the page of a case. A subclass adds fields.

    All actions are in one HTML form, so that nothing typed is lost. So the name of a field begins with its action.
    """

    name: str
    layout: Layout = Layout.BUTTON
    event: str = ""
    """The event by which a second press of the button is recognised, and which the page of the next case reports."""
    hint: str = "work.note-above"
    required_error: str = ""
    things_label: str = "work.missing"
    inputs: tuple[str, ...] = ()
    """Its text fields, which `cases/action_fields.html` must know."""
    may_be_first: bool = False
    """The page's first button is the first such action that is possible."""
    accepts: bool = False
    approves: bool = False
    completes_step: bool = False
    names_people: bool = False

    @property
    def decides(self) -> bool:
        """Whether it approves or refuses, which an office's rule may leave to a signer."""
        return self.approves

    def read_details(self, posted: FormData) -> dict[str, Any]:
        """Return what was posted for the action, without the note, as `cases` takes it. `cases` checks the values."""
        details = {name: value for name, value in self.read_fields(posted).items() if value}
        if (self.accepts or self.approves) and (seen := seen_in(posted)):
            details["seen"] = seen
        if self.approves:
            details |= (
                _of_certificate(posted) | result_edits.read_edits(posted) | approval_warnings.read_confirmed(posted)
            )
            details |= withholding.OF_DRAFT.read(posted)
        return details

    def read_fields(self, posted: FormData) -> dict[str, Any]:
        return {}

    def list_things(self, file: CaseFile, translate: Catalogue, posted: FormData) -> list[Choice]:
        return []

    def list_answers(self, file: CaseFile, translate: Catalogue) -> list[tuple[str, str]]:
        return []

    def fill(self, file: CaseFile, translate: Catalogue, posted: FormData) -> FilledAction:
        return FilledAction(
            name=self.name,
            hint=self.hint,
            things_label=self.things_label,
            things=tuple(self.list_things(file, translate, posted)),
            answers=tuple(self.list_answers(file, translate)),
            chosen=_typed(posted, self.name, "choice"),
            typed={field: _typed(posted, self.name, field) for field in self.inputs},
            is_open=text_in(posted, "action") == self.name,
            is_personal=self.names_people or bool(posted),
        )


@dataclass(frozen=True)
class ChoiceForm(ActionForm):
    """Staff choose one of the action's `choices`, which is sent as `detail`. `words` is the prefix of their texts."""

    detail: str = "to"
    words: str = ""

    def read_fields(self, posted: FormData) -> dict[str, Any]:
        return {self.detail: _typed(posted, self.name, "choice")[:64]}

    def list_answers(self, file: CaseFile, translate: Catalogue) -> list[tuple[str, str]]:
        return [self.describe(choice, file, translate) for choice in file["choices"].get(self.name, [])]

    def describe(self, choice: str, file: CaseFile, translate: Catalogue) -> tuple[str, str]:
        return choice, translate.word(self.words, choice)


class StepForm(ChoiceForm):
    def describe(self, choice: str, file: CaseFile, translate: Catalogue) -> tuple[str, str]:
        names = {step["code"]: step["name"] for step in file["item"].get("steps", ())}
        return choice, translate.pick(names[choice]) if choice in names else choice


class ColleagueForm(ChoiceForm):
    def list_answers(self, file: CaseFile, translate: Catalogue) -> list[tuple[str, str]]:
        answers = []
        for colleague in file.get("assignable", ()):
            name = colleague["name"]
            if name == colleague["subject"]:
                name = translate("work.unnamed", account=name[:8])
            answers.append((colleague["subject"], name))
        return answers


_TRANSFER_HINTS: Final[dict[str | None, str]] = {
    "received": "transfer.send-papers",
    "under-way": "transfer.forward-papers",
}


class OfficeForm(ChoiceForm):
    def read_fields(self, posted: FormData) -> dict[str, Any]:
        department, _, region = super().read_fields(posted)["to"].partition(" ")
        return {"to": department, "region": region}

    def list_answers(self, file: CaseFile, translate: Catalogue) -> list[tuple[str, str]]:
        """No office is preselected, because the officer cannot take a transfer back."""
        offices = [
            (f"{office['department']} {office['region']}", translate.pick(office["name"]))
            for office in file.get("other_offices", ())
        ]
        return [("", translate("work.choose-nothing")), *offices] if offices else []

    def fill(self, file: CaseFile, translate: Catalogue, posted: FormData) -> FilledAction:
        filled = super().fill(file, translate, posted)
        if hint := _TRANSFER_HINTS.get(file["case"]["papers"]):
            return dataclasses.replace(filled, warning=hint)
        return filled


class DeliveryForm(ChoiceForm):
    def list_answers(self, file: CaseFile, translate: Catalogue) -> list[tuple[str, str]]:
        """The first way is preselected. For a paper that waits to be collected, it is the counter."""
        ways = super().list_answers(file, translate)
        paper = file.get("result_paper")
        if paper and paper["state"] == READY:
            ways.sort(key=lambda way: way[0] != "counter")
        return ways

    def read_fields(self, posted: FormData) -> dict[str, Any]:
        fields = super().read_fields(posted)
        return fields | {"tracking": _typed(posted, self.name, "tracking") if fields["way"] == "post" else ""}


class MissingForm(ActionForm):
    def read_fields(self, posted: FormData) -> dict[str, Any]:
        missing = [{kind: code} for kind, field in _THINGS.items() for code in _ticked(posted, self.name, field)]
        return {"missing": missing, "until": _typed(posted, self.name, "until")[:20]}

    def list_things(self, file: CaseFile, translate: Catalogue, posted: FormData) -> list[Choice]:
        ticked = {*_ticked(posted, self.name, "missing"), *(() if "_version" in posted else _missing_now(file))}
        documents = _list_requestable(self.name, file, translate)
        return [Choice(f"{self.name}.{field}", code, label, code in ticked) for field, code, label in documents]


class CorrectionForm(MissingForm):
    """Its checkboxes stand beside the documents and answers (`correction_of`), and their names have no prefix."""

    def read_fields(self, posted: FormData) -> dict[str, Any]:
        fields = super().read_fields(posted)
        for thing in fields["missing"]:
            if "document" in thing and (reason := text_in(posted, REASON + thing["document"])[:64]):
                thing["reason"] = reason
        return fields | {"confirmed": confirmed_warnings.confirmed_in(posted)}


class PapersForm(ActionForm):
    def read_fields(self, posted: FormData) -> dict[str, Any]:
        form = _typed(posted, self.name, "paper_form")[:20] or "original"
        return {"papers": [{"document": code, "form": form} for code in _ticked(posted, self.name, "missing")]}

    def list_things(self, file: CaseFile, translate: Catalogue, posted: FormData) -> list[Choice]:
        names, ticked = document_names(file["item"], translate), _ticked(posted, self.name, "missing")
        unused = list_unused_wholes(file["item"], file["documents"])
        codes = [code for code in file["choices"].get(self.name, []) if code not in unused]
        return [Choice(f"{self.name}.missing", code, names.get(code, code), code in ticked) for code in codes]


@dataclass(frozen=True)
class ReasonedForm(ActionForm):
    """Staff confirm the action on a page of its own, where they write the reason (`refusal_confirmation`)."""

    worded_as: str = ""
    """Another action with the same result for the applicant, whose texts that page uses."""
    text_uses: tuple[str | None, ...] = (None, "refusal")
    """The purposes of the standard texts that it offers. Texts for approvals give no reason for a refusal."""
    approval_error: str = "refusal.is-approval"
    """The error for a reason that only says "approved"."""

    def describe_warnings(self, file: CaseFile, translate: Catalogue) -> dict[str, str]:
        """Return a sentence for each warning that `cases` will raise, by its code. The page confirms what it shows."""
        return {}

    def list_consequences(self, file: CaseFile, translate: Catalogue) -> list[str]:
        return [translate("refusal.objecting")]

    def read_fields(self, posted: FormData) -> dict[str, Any]:
        return {"confirmed": confirmed_warnings.confirmed_in(posted)}


def _describe_renewal_warning(file: CaseFile, translate: Catalogue) -> dict[str, str]:
    if "renewal" not in file or not file["renewal"]["is_deemed_granted"]:
        return {}
    return {DEEMED_RENEWED: translate("renewal.refusal", day=translate.day(file["renewal"]["last_day"]))}


class RefusalForm(ReasonedForm):
    @property
    def decides(self) -> bool:
        return True

    def describe_warnings(self, file: CaseFile, translate: Catalogue) -> dict[str, str]:
        return _describe_renewal_warning(file, translate)

    def read_details(self, posted: FormData) -> dict[str, Any]:
        return super().read_details(posted) | withholding.OF_REFUSAL_PAGE.read(posted)


class NonAcceptanceForm(ReasonedForm):
    def describe_warnings(self, file: CaseFile, translate: Catalogue) -> dict[str, str]:
        warnings = _describe_renewal_warning(file, translate)
        if "deemed_on" in file:
            warnings[DEEMED_ACCEPTED] = translate("case-notice.deemed-warning", day=translate.day(file["deemed_on"]))
        return warnings

    def list_consequences(self, file: CaseFile, translate: Catalogue) -> list[str]:
        return [translate("case-notice.competent-office"), *super().list_consequences(file, translate)]


class ReopenForm(ReasonedForm):
    def list_consequences(self, file: CaseFile, translate: Catalogue) -> list[str]:
        return list(describe_restored(file, translate))


class ExtensionForm(ReasonedForm):
    def read_details(self, posted: FormData) -> dict[str, Any]:
        return super().read_details(posted) | extension_fields.read(posted)

    def list_consequences(self, file: CaseFile, translate: Catalogue) -> list[str]:
        consequences = []
        if file["case"]["due"]["state"] in ("overdue", "escalated"):
            consequences.append(translate("extension.stays-late"))
        if "renewal" in file:
            consequences.append(translate("extension.renewal", day=translate.day(file["renewal"]["last_day"])))
        return consequences


_IN_PAGE_ORDER: Final = (
    ActionForm(
        "accept_and_approve",
        Layout.CUSTOM,
        "case.approved",
        may_be_first=True,
        accepts=True,
        approves=True,
        completes_step=True,
    ),
    ActionForm("accept", event="case.accepted", may_be_first=True, accepts=True),
    ActionForm("approve", event="case.approved", approves=True, completes_step=True),
    MissingForm("accept_provisionally", Layout.FIELDS, inputs=("until",), accepts=True),
    StepForm("finish_step", Layout.FIELDS, "case.step-finished", may_be_first=True, completes_step=True),
    ActionForm("resume", event="case.resumed", may_be_first=True),
    ActionForm("claim"),
    ActionForm("release"),
    ActionForm("hand_back"),
    ActionForm("receive_papers"),
    ActionForm("announce_collection"),
    StepForm("return_to_step", Layout.FIELDS, "step.returned", hint="answer-changes.return-hint"),
    ChoiceForm("suspend", Layout.FIELDS, detail="reason", words="suspension"),
    DeliveryForm("deliver", Layout.FIELDS, inputs=("tracking",), detail="way", words="delivered-by"),
    ColleagueForm("assign", Layout.FIELDS, names_people=True),
    ChoiceForm("delegate", Layout.FIELDS, words="department"),
    OfficeForm("transfer", Layout.FIELDS),
    PapersForm("pass_on", Layout.FIELDS, things_label="cross-region.papers", inputs=("paper_form",)),
    ActionForm("return_papers", Layout.FIELDS),
    ActionForm("take_back", Layout.FIELDS, "case.handed-back", hint="step.take-back-hint"),
    CorrectionForm(
        "request_correction", Layout.CUSTOM, "case.correction-requested", required_error="staff-case.nothing-asked"
    ),
    ActionForm("ask_for_photo", Layout.CUSTOM, "case.photo-requested"),
    ActionForm("ask_applicant", Layout.CUSTOM, "question.asked", required_error="ask.question-needed"),
    RefusalForm("refuse", Layout.CUSTOM, "case.refused"),
    RefusalForm("accept_and_refuse", Layout.CUSTOM, "case.refused", worded_as="refuse"),
    NonAcceptanceForm("not_accept", event="case.not-accepted"),
    ExtensionForm("extend_limit", event="case.limit-moved", text_uses=(None,), approval_error="extension.no-reason"),
    ReopenForm("reopen", event="case.reopened", text_uses=(None,)),
)
FORMS: Final = {form.name: form for form in _IN_PAGE_ORDER}
REASONED: Final = {form.name: form for form in _IN_PAGE_ORDER if isinstance(form, ReasonedForm)}


def find_form(action: str) -> ActionForm:
    """An action of the applicant has no fields, and `cases` refuses one that is unknown."""
    return FORMS.get(action) or ActionForm(action)


def list_forms(layout: Layout, actions: Collection[str]) -> list[ActionForm]:
    return [form for form in _IN_PAGE_ORDER if form.layout is layout and form.name in actions]


@dataclass(frozen=True, slots=True)
class Correction:
    """The fields with which staff request a correction. There are checkboxes for documents and for answers in the form,
    both by their codes, and for things that staff described in words in an earlier request. `until` is the date by
    which the applicant has to answer."""

    documents: Mapping[str, Choice]
    fields: Mapping[str, Choice]
    texts: Sequence[Choice]
    until: str
    hidden_fields: Sequence[tuple[str, str]]

    @property
    def choices(self) -> list[Choice]:
        return [*self.documents.values(), *self.fields.values(), *self.texts]


def list_own_ticks(posted: FormData) -> list[tuple[str, str]]:
    """Return the name and the value of each checkbox for a correction that staff have ticked themselves."""
    proposed = posted.getlist(PROPOSED)
    ticks = [(field, value) for field in _THINGS.values() for value in _ticked(posted, "request_correction", field)]
    return [(field, value) for field, value in ticks if f"{field} {value}" not in proposed]


def correction_of(file: CaseFile, form: Form, translate: Catalogue, posted: FormData) -> Correction | None:
    """Return the fields for requesting a correction, or `None` if no correction can be requested. At first, the missing
    documents are ticked, and the answers that the certificate needs. If the page is shown again, it keeps what staff
    have ticked."""
    name = "request_correction"
    if name not in file["actions"]:
        return None
    if "again" in file:
        things = [_thing_again(named, file["item"], translate) for named in file["again"]]
    else:
        things = _list_requestable(name, file, translate)
        answers = form.walk(file["case"].get("form") or {})
        things += [
            ("missing_field", each.key, translate.pick(each.title)) for each in answers if not each.question.computed
        ]
        things += _list_for_whom(file, translate)
    proposed = {_THINGS["document"]: _missing_now(file), _THINGS["field"]: set(file.get("unanswered", ()))}
    hidden_fields = [(PROPOSED, f"{field} {value}") for field, values in proposed.items() for value in sorted(values)]
    boxes: dict[str, dict[str, Choice]] = {field: {} for field in _THINGS.values()}
    for field, value, label in things:
        is_ticked = value in (_ticked(posted, name, field) if "_version" in posted else proposed.get(field, ()))
        reason = text_in(posted, f"{REASON}{value}") if field == _THINGS["document"] else ""
        boxes[field][value] = Choice(field, value, label, is_ticked, reason)
    texts = tuple(boxes[_THINGS["text"]].values())
    until = _typed(posted, name, "until")
    return Correction(boxes[_THINGS["document"]], boxes[_THINGS["field"]], texts, until, hidden_fields)


def _list_for_whom(file: CaseFile, translate: Catalogue) -> list[tuple[str, str, str]]:
    """These answers are no fields of the form, so they are requested in words."""
    given = file["case"].get("for_whom", {})
    things = []
    if "relation" in given:
        things.append((_THINGS["text"], PERSON_REQUEST, translate("for-whom.label")))
    if "account" in given or file.get("may_request_account"):
        things.append((_THINGS["text"], ACCOUNT_REQUEST, translate("for-whom.payment")))
    return things


def _missing_now(file: CaseFile) -> set[str]:
    """Return the codes of the documents that are missing now. They were never handed in, or staff have requested them
    and they have not arrived."""
    if "again" in file:
        return {each["document"] for each in file["again"] if each.get("document") and not each["has_come"]}
    return {*file["documents"]["missing"], *file["documents"]["may_follow"]}


def is_unsent(file: CaseFile) -> bool:
    """Return whether the applicant has uploaded files for an answer that they have not submitted yet."""
    files = (each for document in file["documents"]["asked"] for each in document["files"])
    return any(each["status"] in HANDED_IN and not each.get("is_submitted", True) for each in files)


def answered_of(file: CaseFile, translate: Catalogue) -> dict[str, Any] | None:
    """Return the latest request of staff for missing things if the applicant has answered it. Return `None` if they
    have not."""
    answers = [entry for entry in file["history"] if entry["event"] in _ANSWER_EVENTS]
    request = _last_request(file)
    if not answers or not request or answers[-1]["sequence"] < request["sequence"]:
        return None
    named = []
    for thing in _things_in(request):
        text = describe_requested(thing, file["item"], translate)
        if "field" in thing and _is_as_before(file, thing["field"], request["sequence"]):
            text = translate("staff-case.as-before", question=text)
        named.append(text)
    on_paper = (answers[-1].get("details") or {}).get("seen", [])
    return {
        "at": request["at"],
        "things": named,
        "note": request.get("note"),
        "reply": answers[-1]["note"],
        "on_paper": on_paper,
    }


def _is_as_before(file: CaseFile, key: str, since: int) -> bool:
    """Return whether an answer, with its rows, is known to be what it was at this entry of the history."""
    if "answer_changes" not in file:
        return False
    for change in file["answer_changes"]:
        if (change["sequence"] or 0) < since:
            continue
        if change["changed"] is None or any(key in (name, group_of(name)) for name in change["changed"]):
            return False
    return True


def without_request_for(posted: FormData, document: str) -> FormData:
    """Return the posted form without the tick that requests this document, because a file was just added to it."""
    checkbox = (_THINGS["document"], document)
    return FormData([pair for pair in posted.multi_items() if pair != checkbox])


def _of_certificate(posted: FormData) -> dict[str, Any]:
    choice, granted = certificate_conflict.choice_in(posted), approval_fields.granted_in(posted)
    return ({certificate_conflict.FIELD: choice} if choice else {}) | (
        {"granted": granted} if granted is not None else {}
    )


def seen_in(posted: FormData) -> list[str]:
    """Return the codes of the documents for which staff have ticked that they have them on paper, or have seen the
    original."""
    return [str(code)[:64] for code in posted.getlist("seen")][:50]


def _field_name(action: str, name: str) -> str:
    """All actions share one form, so a field begins with its action. Only those of a `CorrectionForm` do not."""
    return name if action == "request_correction" else f"{action}.{name}"


def _typed(posted: FormData, action: str, name: str) -> str:
    return text_in(posted, _field_name(action, name))


def _ticked(posted: FormData, action: str, name: str) -> list[str]:
    found = posted.getlist(_field_name(action, name))
    return [str(each).replace("\r\n", "\n")[:500] for each in found][:50]


def documents_of(file: CaseFile, translate: Catalogue) -> list[tuple[str, str]]:
    """Return the code and name of each document that applicants can hand in for this case."""
    listed = (each for each in file["item"].get("documents", ()) if each["source"] == "applicant")
    unused = list_unused_wholes(file["item"], file["documents"])
    return [(each["code"], translate.pick(each["name"])) for each in listed if each["code"] not in unused]


def missing_of(file: CaseFile, translate: Catalogue) -> list[str]:
    """Return what the applicant has to bring, in words, according to the latest request of staff. Return an empty list
    if they have to bring nothing."""
    return [describe_requested(missing, file["item"], translate) for missing in _missing(file)]


def differing_of(file: CaseFile, translate: Catalogue) -> list[str]:
    """Return the questions in the form whose answers differ from what the applicant's account has confirmed. Only staff
    see them."""
    properties = file["item"].get("form", {}).get("properties", {})
    return [
        translate.pick(properties[name]["x-title"])
        for name in file.get("differs_from_account", ())
        if name in properties
    ]


def requested_documents(file: CaseFile) -> list[str]:
    """Return the codes of the documents that the applicant has to bring according to the latest request of staff."""
    return [each["document"] for each in _missing(file) if "document" in each]


def requested_fields(file: CaseFile) -> list[str]:
    """Return the key of the question or cell for each line of `missing_of`. It is empty in other lines."""
    return [each.get("field", "") for each in _missing(file)]


def _missing(file: CaseFile) -> list[dict[str, Any]]:
    if file["case"]["answer_by"] is None:
        return []
    return _things_in(_last_request(file))


def _things_in(entry: HistoryEntry | None) -> list[dict[str, Any]]:
    """Return the things that an entry of the history asks for, each with the reason that staff have chosen."""
    details = (entry.get("details") if entry else None) or {}
    reasons, labels = details.get("reasons", {}), details.get("labels", {})
    return [
        each
        | {
            "reason": reasons.get(each.get("document"), ""),
            "label": labels.get(each.get("document") or each.get("field")),
        }
        for each in details.get("missing", [])
    ]


def request_note(file: CaseFile) -> str | None:
    """Return the note that staff have written to the applicant with their latest request for missing things."""
    request = _last_request(file)
    note = request.get("note") if request else None
    # a request that was imported has the same words in its list
    return None if any(each.get("text") == note for each in _things_in(request)) else note


def _last_request(file: CaseFile) -> HistoryEntry | None:
    return next((entry for entry in reversed(file["history"]) if entry["event"] in _REQUEST_EVENTS), None)


def _list_requestable(action: str, file: CaseFile, translate: Catalogue) -> list[tuple[str, str, str]]:
    """Return the checkboxes for documents. Each is a tuple: the name of its field, its value, and its label."""
    given, names = file["choices"].get(action, []), document_names(file["item"], translate)
    names |= {code: translate("declaration.named", document=names[code]) for code in _declared(file)}
    # leave out documents that the platform is getting or has got from their issuers
    chosen = {
        found["document"]
        for found in file["evidence"]
        if found.get("is_from_list") or ("choices" in found and found["origin"] == "certificate")
    }
    settled = fetched(file) - chosen - list_disputed(file)
    settled |= list_unused_wholes(file["item"], file["documents"])
    return [("missing", code, names.get(code, code)) for code in given if code not in settled]


def _thing_again(named: RequestableAgain, item: dict[str, Any], translate: Catalogue) -> tuple[str, str, str]:
    """Return the checkbox with which staff can request something again that they have requested before. The label
    leaves out the comment that they wrote then."""
    asked = {"document": named.get("document", ""), "field": named.get("field", ""), "text": named.get("text", "")}
    kind = next(kind for kind in _THINGS if asked[kind])
    label = describe_requested({kind: asked[kind]}, item, translate)
    return _THINGS[kind], asked[kind], translate("work.has-come", name=label) if named["has_come"] else label


def _declared(file: CaseFile) -> list[str]:
    """Return the codes of the documents that the applicant has replaced by a declaration."""
    declared = file["documents"]["declared"]
    return [each["document"] for each in declared if not (each["is_demanded"] or each["is_handed_in"])]


def cross_region_of(file: CaseFile, translate: Catalogue) -> dict[str, Any] | None:
    """Return data about a case that was filed at another hall: where its papers are, and who has passed them on to
    whom, in words."""
    found = file["crossing"]
    if found is None:
        return None
    names = {each["code"]: translate.pick(each["name"]) for each in file["item"].get("documents", ())}
    hall = found["filed_hall"]
    department = translate.pick(file["offices"]["competent"]["name"])
    return {
        "filed": translate(
            "cross-region.filed-here-decided-there", hall=_party_name(hall, translate), department=department
        )
        if hall
        else "",
        "papers": found["papers"],
        "trail": [
            entry
            | {
                "hands": translate(
                    "cross-region.from-to",
                    giver=_party_name(entry["giver"], translate),
                    taker=_party_name(entry["taker"], translate),
                ),
                "papers": [_paper(each, names, translate) for each in entry["papers"]],
                "checks": checks_in_words(entry.get("checks", []), translate),
            }
            for entry in found["trail"]
        ],
    }


def checks_in_words(checks: list[str], translate: Catalogue) -> str:
    """Return a sentence that says how the counter checked who the applicant is. It is empty for a case that was not
    filed at a counter."""
    names = translate("list.comma").join(translate.word("check", each) for each in checks)
    return translate("cross-region.checks", checks=names) if checks else ""


def _party_name(party: PaperHolder, translate: Catalogue) -> str:
    if party["code"] == "applicant":
        return translate.word("actor", "citizen")
    return translate.pick(party["name"]) if party["name"] else translate.word("department", party["code"])


def _paper(paper: PassedPaper, names: dict[str, str], translate: Catalogue) -> str:
    name, form = names.get(paper["document"], paper["document"]), translate.word("paper-form", paper["form"])
    copies = translate("cross-region.copies", copies=paper["copies"]) if paper["copies"] > 1 else ""
    return f"{name} ({form}) {copies}".rstrip()


def describe_requested(missing: dict[str, Any], item: dict[str, Any], translate: Catalogue) -> str:
    if name := find_request_name(missing):
        return translate.pick(name)
    names = {each["code"]: translate.pick(each["name"]) for each in item.get("documents", ())}
    fields = item.get("form", {}).get("properties", {})
    field = missing.get("field", "")
    named = names.get(missing.get("document", "")) or (
        translate.pick(fields[field]["x-title"]) if field in fields else ""
    )
    named = translate.pick(missing.get("label")) or named
    if named and missing.get("reason") not in (None, "", OTHER):
        # the officer's own words are on this page, too, so "something else" needs no mention
        named = with_reason({translate.language: named}, missing["reason"])[translate.language]
    return " — ".join(part for part in (named, missing.get("text", "")) if part)
