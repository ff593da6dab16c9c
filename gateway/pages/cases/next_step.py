"""The one thing that an applicant has to do next about a case, if there is any. Everything else is further down the
page."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any, Final

from chassis.domain.case_outcome import RESULT_ENDS, CaseOutcome
from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.result_paper import TO_POST, TO_SEND, UNDER_WAY, CollectionPlace
from gateway.i18n import Catalogue
from gateway.pages.cases import action_forms, workflow_steps
from gateway.pages.cases.paper_text import describe_paper
from gateway.pages.documents import missing_certificate_photo
from gateway.pages.documents.attachments import OPEN
from gateway.pages.documents.evidence import fetched
from gateway.pages.documents.online_forms import describe_forms
from gateway.web.appointment_text import appointment_of
from onehall.contracts.collection import NOTHING_TO_COLLECT, READY, UNANNOUNCED

_ANSWERS: Final = {"correct": "next.correct", "supply": "next.supply"}
"""The actions with which an applicant answers a request of staff, each with the key of its button's text."""


@dataclass(frozen=True, slots=True)
class NextStep:
    """The next step for the applicant, as the page of the case shows it at the top: a `text`, a list of `things` below
    it, and a `button`. The button leads to the path `to` below the case's page, or to an anchor on this page
    (`#documents`).

    `is_wish` says that the step is optional. With a `place`, the page also shows where and when the result
    can be collected. With an `action`, the button leads nowhere, but does this action on the case.
    """

    text: str
    button: str = ""
    to: str = ""
    things: list[str] = field(default_factory=list)
    note: str = ""
    """The comment that staff have written on their request, or an explanation how the applicant can object."""
    also: str = ""
    place: CollectionPlace | None = None
    is_wish: bool = False
    action: str = ""
    is_visit: bool = False
    is_renewal: bool = False
    is_ready_to_send: bool = False


@dataclass(frozen=True, slots=True)
class Shown:
    """What the page of a case shows, as far as the next step depends on it. `evidence` and `documents` are in words."""

    file: CaseFile
    evidence: list[dict[str, Any]]
    documents: list[dict[str, Any]]
    can_rate: bool
    translate: Catalogue


def next_step(shown: Shown) -> NextStep | None:
    """Return the most important step for the applicant, or `None` if there is nothing to do. Steps for which somebody
    else is waiting come before optional ones."""
    return next((step for find in _STEPS if (step := find(shown))), None)


def _answer(shown: Shown) -> NextStep | None:
    action = next((each for each in _ANSWERS if each in shown.file["actions"]), None)
    if action is None:
        return None
    things = action_forms.missing_of(shown.file, shown.translate)
    send = shown.translate("next.unsent-button")
    if action_forms.is_unsent(shown.file) and not shown.file.get("outstanding"):
        # the button leads to the page on which the applicant submits the files
        return NextStep(shown.translate("next.unsent"), send, "/correct", things, is_ready_to_send=True)
    if _is_all_fetched(shown.file, things):
        # without the answer, the case would end although the applicant has done what they can
        sending = NextStep(shown.translate("next.fetched"), send, "/correct", things, is_ready_to_send=True)
        return _review_evidence(shown) or sending
    text = shown.translate("next.asked" if things else "next.asked-in-words")
    note = action_forms.request_note(shown.file) or ""
    return NextStep(text, shown.translate(_ANSWERS[action]), "/correct", things, note, _originals(shown))


def _is_all_fetched(file: CaseFile, things: list[str]) -> bool:
    """Return whether the applicant has nothing to bring. This is so if staff have asked only for documents, the
    platform is getting some of them from their issuers, and it has the others."""
    named = set(action_forms.requested_documents(file))
    return bool(named & fetched(file)) and len(named) == len(things) and not file.get("outstanding")


def _originals(shown: Shown) -> str:
    """Return a sentence with the requested documents that the applicant has to bring on paper, because they cannot be
    handed in as files. Return an empty string if there are none."""
    named = action_forms.requested_documents(shown.file)
    documents = shown.file["item"].get("documents", ())
    brought = [each for each in documents if each.get("code") in named and each.get("electronic") is False]
    names = shown.translate("list.comma").join(shown.translate.pick(each["name"]) for each in brought)
    return shown.translate("next.originals", names=names) if names else ""


def _visit(shown: Shown) -> NextStep | None:
    step = workflow_steps.current_of(shown.file, shown.translate)
    if step is None or not (step.is_visit and step.is_awaited):
        return None
    things = [shown.translate("in-person.identity")]
    things += [document["name"] for document in shown.documents if document["code"] in shown.file.get("to_bring", ())]
    note = workflow_steps.instructions_of(shown.file)
    also = "" if shown.file["item"].get("agents", True) else shown.translate("item.no-agents")
    return NextStep(shown.translate("in-person.come"), things=things, note=note, also=also, is_visit=True)


def _confirm(shown: Shown) -> NextStep | None:
    step = workflow_steps.current_of(shown.file, shown.translate)
    if step is None or "finish_step" not in shown.file["actions"]:
        return None
    text, button = (shown.translate(key, step=step.name) for key in ("step.yours", "step.confirm"))
    note = workflow_steps.instructions_of(shown.file)
    if step.files_name:
        text = shown.translate("step.yours-with-file", step=step.name, name=step.files_name)
    return NextStep(text, button, note=note, action="finish_step")


def _review_evidence(shown: Shown) -> NextStep | None:
    there = next((each for each in shown.evidence if "use" in each["may"]), None)
    if there is None:
        return None
    text = shown.translate("next.look", source=there["source"], name=there["name"])
    return NextStep(text, shown.translate("next.look-button"), f"#evidence-{there['code']}")


def _complete_form(shown: Shown) -> NextStep | None:
    """Changed answers need a new confirmation or signature, also after the acceptance."""
    if shown.file["case"]["status"] not in OPEN:
        return None
    t = shown.translate
    due = [form for form in describe_forms(shown.file["item"], shown.file["documents"], t) if form.is_due]
    if to_confirm := [form.name for form in due if form.may_confirm]:
        return NextStep(t("online-form.next-confirm"), t("online-form.check"), "#confirmations", to_confirm)
    if due and shown.file["case"]["status"] != "submitted":
        return NextStep(t("online-form.next-sign"), t("next.papers-button"), "#documents", [form.name for form in due])
    return None


def _hand_in(shown: Shown) -> NextStep | None:
    if shown.file["case"]["status"] != "submitted":
        # after the acceptance, nothing is missing, or staff have requested it separately
        return None
    missing = [each["name"] for each in shown.documents if each["is_missing"]]
    return (
        NextStep(shown.translate("next.papers"), shown.translate("next.papers-button"), "#documents", missing)
        if missing
        else None
    )


def _come(shown: Shown) -> NextStep | None:
    appointment = appointment_of(shown.file, shown.translate)
    if appointment is None:
        return None
    text = shown.translate("next.appointment", kind=appointment.kind)
    return NextStep(
        text, things=appointment.lines, note=appointment.note, also=shown.translate("next.appointment-call")
    )


def _bring_photo(shown: Shown) -> NextStep | None:
    photo = missing_certificate_photo.missing_in(shown.file, shown.translate)
    if photo is None or not photo.asked_at:
        return None
    return NextStep(shown.translate("next.photo"), shown.translate("next.photo-button"), "#documents")


def _list_lacking(shown: Shown) -> list[dict[str, Any]]:
    """Return the evidence for documents that the applicant has neither handed in nor shown."""
    there = {document["code"] for document in shown.documents if document["is_handed_in"] or document["is_seen"]}
    return [evidence for evidence in shown.evidence if evidence["code"] not in there]


def _hand_in_unfound(shown: Shown) -> NextStep | None:
    if shown.file["case"]["status"] not in OPEN:
        return None
    # a record has no card among the documents, because nobody hands it in
    offered = {document["code"] for document in shown.documents}
    lacking = [evidence for evidence in _list_lacking(shown) if evidence["code"] in offered]
    unfound = next((evidence for evidence in lacking if evidence["status"] == "not-found"), None)
    if unfound is None:
        return None
    text = shown.translate("next.not-found", name=unfound["name"])
    return NextStep(text, shown.translate("next.not-found-button"), f"#evidence-{unfound['code']}", is_wish=True)


def _consent(shown: Shown) -> NextStep | None:
    requestable = [
        each
        for each in _list_lacking(shown)
        if each["status"] == "wanted" and (not each["is_in_vain"] or each["is_outdated"])
    ]
    offered = next((each for each in requestable if "consent" in each["may"]), None)
    if offered is None:
        return None
    text = shown.translate("next.consent", source=offered["source"], name=offered["name"])
    return NextStep(text, shown.translate("next.consent-button"), f"#evidence-{offered['code']}", is_wish=True)


def _renew(shown: Shown) -> NextStep | None:
    result = shown.file.get("result")
    renewal = result.get("renewal") if result else None
    if renewal is None or renewal.get("is_renewal_pending"):
        return None
    text = shown.translate("licence.ends-soon", day=shown.translate.day(renewal["valid_until"]))
    deadline = ""
    if day := renewal.get("renew_by"):
        key = "renewal.deadline-passed" if renewal["is_past_renew_by"] else "renewal.deadline"
        deadline = shown.translate(key, day=shown.translate.day(day))
    return NextStep(text, also=deadline, is_wish=True, is_renewal=True)


def _fetch(shown: Shown) -> NextStep | None:
    case, result = shown.file["case"], shown.file["item"].get("result")
    is_waiting = case["decision"] == "approved" and not case["delivered_by"]
    if not is_waiting or not result:
        return None
    if case.get("outcome") == CaseOutcome.REPLACED:
        return NextStep(shown.translate("next.replaced", name=shown.translate.pick(result["name"])), is_wish=True)
    if case.get("outcome") in RESULT_ENDS:
        return None
    there = shown.file["result"]
    if there and "withheld" in there:
        reason = there["withheld"]
        counter = None if reason == "counter-off" else shown.file.get("counter")
        return NextStep(shown.translate.word("answer-withheld", reason), place=counter)
    paper = shown.file.get("result_paper")
    button = shown.translate(f"result.see-{there['form']}") if there else ""
    if paper and paper["state"] in (TO_SEND, UNDER_WAY, TO_POST):
        return NextStep(describe_paper(paper, shown.translate), button, "/result", is_wish=True)
    is_download = "download" in result.get("delivery", ())
    if there and there.get("has_file") and not result["electronic"] and is_download and case.get("collection") != READY:
        # a kiosk redirects this to the page of the result, which says where to get the file
        return NextStep(shown.translate("result-file.ready"), shown.translate("result-file.get"), "/result/file")
    if there and there["form"] == "certificate" and case.get("collection") == UNANNOUNCED:
        return NextStep(shown.translate("licence.issued"), button, "/result", is_wish=True)
    if (collection := case.get("collection")) in NOTHING_TO_COLLECT:
        return NextStep(shown.translate(f"collection.{collection}"), button, "/result", is_wish=True)
    is_online = there is not None and (result["electronic"] or is_download) and collection != READY
    text = shown.translate(
        "next.result-online" if is_online else "next.result-paper", name=shown.translate.pick(result["name"])
    )
    return NextStep(text, button, "/result", place=paper["place"] if paper else None, is_wish=is_online)


def _rate(shown: Shown) -> NextStep | None:
    return (
        NextStep(shown.translate("next.rate"), shown.translate("rating.link"), "/rating", is_wish=True)
        if shown.can_rate
        else None
    )


_STEPS: Final[tuple[Callable[[Shown], NextStep | None], ...]] = (
    _answer,
    _visit,
    _confirm,
    _review_evidence,
    _complete_form,
    _hand_in,
    _come,
    _bring_photo,
    _hand_in_unfound,
    _consent,
    _renew,
    _fetch,
    _rate,
)
