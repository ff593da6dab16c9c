"""The page of a case for staff. It shows what to look at first, then each document beside the answers that it proves,
and the possible actions."""

from __future__ import annotations

from collections.abc import Callable, Collection, Mapping, Sequence
from functools import cache, partial
from typing import Any

from starlette.datastructures import FormData

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.earlier_cases import EarlierCases
from chassis.domain.responses.items import NamedItem
from gateway.auth.channels import WEB_CHANNEL
from gateway.pages.cases import (
    action_forms,
    answer_changes,
    approval_fields,
    approval_warnings,
    certificate_conflict,
    filed_by,
    just_decided,
    paper_text,
    proposal_panel,
    refusal_confirmation,
    result_edits,
    result_file,
    second_officer_panel,
    staff_answers,
    status_text,
    step_records,
    viewer,
    workflow_steps,
    worklist,
)
from gateway.pages.cases.action_forms import FORMS, REASONED, Correction, Layout, find_form, list_forms
from gateway.pages.cases.for_whom import describe_account_doubts
from gateway.pages.cases.grounds import describe_for_staff
from gateway.pages.cases.held_licence import is_blocked_by_licence
from gateway.pages.cases.missing_alternatives import list_empty_groups
from gateway.pages.cases.referral_reasons import describe_reasons
from gateway.pages.cases.result_draft import describe_draft
from gateway.pages.cases.warning_details import describe_payment
from gateway.pages.documents import missing_certificate_photo
from gateway.pages.documents.attachments import document_names
from gateway.pages.documents.evidence import list_disputed
from gateway.pages.forms.schema_form import FilledForm
from gateway.questions.unconfirmed_warnings import describe_unconfirmed
from gateway.web.appointment_text import appointment_of, may_arrange
from gateway.web.outcome_words import find_wording
from gateway.web.page import Page, text_in
from onehall.contracts.collection import ANSWER
from onehall.contracts.errors import Fault
from onehall.contracts.questions import Document, Form


def described(page: Page, file: CaseFile, common: Mapping[str, Any], posted: FormData) -> dict[str, Any]:
    """Return the data that the page of a case for staff needs and the applicant's page does not. `common` has what both
    pages need. `posted` is what somebody has typed, if the page is shown again."""
    form = common["form"]
    correction = action_forms.correction_of(file, form.definition, page.translate, posted)
    available = _list_available_actions(page, file)
    may_approve = any(find_form(name).approves for name in available)
    return {
        **_describe_applicant(page, file),
        **_describe_findings(page, file, form, common["documents"]),
        **_describe_application(page, file, common, correction, posted),
        **_describe_warnings(page, file, common["step_records"]),
        **_describe_correction(page, file, correction),
        **_describe_progress(page, file),
        **_describe_colleagues(page, file),
        **_describe_actions(page, file, posted, available),
        **_describe_second_officer(page, file),
        **_describe_signing(page, file),
        **_describe_obstacles(page, file, correction),
        **_describe_approval(page, file, posted, common["faults"], may_approve=may_approve),
        **_describe_typed(file, posted, may_approve=may_approve),
        **_worklist(page, file, posted),
        "note_readers": _describe_note_readers(page, file),
    }


def _describe_note_readers(page: Page, file: CaseFile) -> str:
    if find_wording(file) != ANSWER or "asks_withholding" in file:
        return ""
    return page.translate("answer.note-readers")


def _list_available_actions(page: Page, file: CaseFile) -> list[str]:
    """Without the photo or an answer, the page offers to ask for it, and not to approve the case."""
    photo = missing_certificate_photo.missing_in(file, page.translate)
    is_held_up = bool(photo or _lost_basis(file) or file.get("unanswered") or is_blocked_by_licence(file))
    is_step_blocked = step_records.is_blocked(file)
    available = []
    for name in (*file["actions"], *file.get("decisions", ())):
        form = find_form(name)
        if form.completes_step and is_step_blocked:
            continue
        if form.approves and is_held_up:
            continue
        available.append(name)
    return available


def _describe_applicant(page: Page, file: CaseFile) -> dict[str, Any]:
    return {
        "filed_by": file.get("filed_by"),
        "company": filed_by.find_company(file),
        "has_member_left": filed_by.has_member_left(file),
        "company_warnings": filed_by.list_company_warnings(file, page.translate),
        "applicant_label": file.get("applicant_label"),
        "applicant_field": just_decided.APPLICANT_FIELD,
        "compared": filed_by.group_comparisons(file, page.translate),
        "appointment": appointment_of(file, page.translate),
        "may_arrange": may_arrange(file),
        "paper_hint": paper_text.describe_for_staff(file, page.translate),
        "offices": file["offices"],
        "for_callers": status_text.for_callers(file, page.translate),
        "call": file.get("call"),
    }


def _describe_findings(
    page: Page, file: CaseFile, form: FilledForm, documents: Sequence[Mapping[str, Any]]
) -> dict[str, Any]:
    return {
        "list_offer": file.get("list_offer"),
        "differing": action_forms.differing_of(file, page.translate),
        "doubts": filed_by.list_other_names(file, page.translate)
        + _warnings(form)
        + (list_empty_groups(page, form, documents) if form else [])
        + describe_account_doubts(file, page.translate),
        "referral": describe_reasons(
            file.get("referral_reasons", ()), document_names(file["item"], page.translate), page.translate
        ),
        "repeats": file.get("repeats", ()),
        "earlier": _find_earlier(file),
        "describe_payment": partial(describe_payment, translate=page.translate),
        "unobtained": _name_documents(page, file, file.get("unobtained", ())),
        "disputed": _name_documents(page, file, sorted(list_disputed(file))),
        "unconfirmed": _list_unconfirmed(page, file),
        "no_situation": _describe_no_situation(page, file),
        "answers_in_words": make_title_formatter(file["item"], form.content, page),
    }


def _name_documents(page: Page, file: CaseFile, codes: Sequence[str]) -> dict[str, str]:
    names = document_names(file["item"], page.translate) if codes else {}
    return {code: names.get(code, code) for code in codes}


def _describe_no_situation(page: Page, file: CaseFile) -> str:
    if not file.get("fits_no_situation"):
        return ""
    has_common = any(document["required"] for document in file["item"]["documents"])
    return page.translate("no-situation.common" if has_common else "no-situation.bare")


def _describe_warnings(page: Page, file: CaseFile, records: Sequence[step_records.Record]) -> dict[str, Any]:
    """The button counts the warnings that the page shows. `cases` finds all that need confirming at the approval,
    because some depend on what the officer enters."""
    failed_steps = []
    if not file["case"]["decision"]:
        latest = {record.view["step"]: record for record in records if record.view["saved_at"]}
        failed_steps = [record.step["name"] for record in latest.values() if record.view.get("has_passed") is False]
    other_cases = {repeat["number"] for repeat in file.get("repeats", ())}
    if earlier := file.get("earlier_cases"):
        for other in earlier["items"]:
            details = other.get("details")
            if details and details["finding"] in ("granted", "revoked") and "excuse" not in details:
                other_cases.add(other["number"])
    count = len(failed_steps) + len(other_cases) + len(filed_by.list_company_warnings(file, page.translate))
    count += len(file.get("unobtained", ())) + len(list_disputed(file))
    if "filed_by" in file and file["filed_by"]["identity"] == "unverified":
        count += 1
    return {"failed_steps": failed_steps, "warning_count": count}


def _describe_application(
    page: Page, file: CaseFile, common: Mapping[str, Any], correction: Correction | None, posted: FormData
) -> dict[str, Any]:
    form = common["form"]
    documents = [viewer.add_views(document, correction) for document in common["documents"] if document["files"]]
    with_files = {document["code"] for document in documents}
    waived = set(file["documents"].get("waived", ())) - with_files - set(action_forms.requested_documents(file))
    unknown = staff_answers.find_unknown(file, form)
    rows = staff_answers.list_rows(form, documents, file, correction, unknown)
    tables = staff_answers.list_tables(form, rows, correction, unknown)
    changes = answer_changes.describe_changes(file, page.translate)
    answers = staff_answers.list_answers(rows, changes)
    return {
        "waived": _explain_waivers(file, waived, page),
        "viewer": viewer.build_viewer(viewer.list_groups(file, common, rows, tables, page.translate), posted),
        "answers": answers,
        "changes": changes,
        "are_changes_inline": staff_answers.are_changes_inline(answers, changes),
        "row_documents": {row.row_title: row.papers[0]["code"] for row in rows if row.row_title},
        "tables": tables,
        "lacking": [document for document in _lacking(file, common) if document["code"] not in with_files],
        "absent": _list_absent(file, common),
        "others": _others(file, common, correction, with_files) + _list_left_out(file, form, correction, page),
        # A file can move to these documents.
        "slots": [*action_forms.documents_of(file, page.translate)] if file.get("moves_files") else [],
    }


def _describe_correction(page: Page, file: CaseFile, correction: Correction | None) -> dict[str, Any]:
    return {
        "correction": correction,
        "answered": action_forms.answered_of(file, page.translate),
        "missing": action_forms.missing_of(file, page.translate),
        "note_asked": action_forms.request_note(file),
    }


def _describe_progress(page: Page, file: CaseFile) -> dict[str, Any]:
    return {
        "history": file["history"],
        "steps": workflow_steps.steps_of(file, page.translate),
        "current_step": workflow_steps.current_of(file, page.translate),
        "finished_in": partial(workflow_steps.finished_in, file, page.translate),
        "returned_to": partial(workflow_steps.returned_to, file, page.translate),
        "skipped_in": partial(workflow_steps.list_skipped, file, page.translate),
        "step_return": workflow_steps.find_return(file),
        "result": file["result"],
        "grounds": describe_for_staff(file, page),
        "undoable": file.get("undoable"),
        "may_erase": file.get("may_erase", False),
        "has_erasure_request": file.get("has_erasure_request", False),
        "may_export": file.get("may_export", False),
        "just_acted": "acted" in page.request.query_params,
    }


def _name_viewer(page: Page, file: CaseFile) -> str | None:
    """An officer who has never opened the worklist has no name yet. The id of their account stands in its place."""
    name = file.get("looked_at_by")
    if any(officer["subject"] == name for officer in file.get("assignable", ())):
        return page.translate("work.by-colleague")
    return name


def _describe_colleagues(page: Page, file: CaseFile) -> dict[str, Any]:
    return {
        "notes": file["notes"],
        "assigned": file["assigned"],
        "assigned_name": file["assigned_name"],
        "opinions": file.get("opinions", ()),
        "may_ask_for_opinion": file.get("may_ask_for_opinion", False),
        "looked_at_by": _name_viewer(page, file),
    }


def _describe_actions(page: Page, file: CaseFile, posted: FormData, available: list[str]) -> dict[str, Any]:
    begins_with = _first_button(file, available)
    shown_elsewhere = [begins_with, *REASONED]
    system = None
    if working_system := file.get("system"):
        system = working_system | {"may_return": "release" in file["actions"]}
        # The page offers to return the case where it says who has it.
        shown_elsewhere.append("release")
    return {
        "begins_with": begins_with,
        "refuses_by": next((form.name for form in list_forms(Layout.CUSTOM, available) if form.name in REASONED), ""),
        "texts": file.get("texts", ()),
        "forms": [form.fill(file, page.translate, posted) for form in list_forms(Layout.FIELDS, available)],
        "plain": [form.name for form in list_forms(Layout.BUTTON, available) if form.name not in shown_elsewhere],
        "system": system,
    }


def _describe_second_officer(page: Page, file: CaseFile) -> dict[str, Any]:
    """While somebody waits for a colleague, the page offers to confirm that, and not to begin the same again."""
    waiting = second_officer_panel.request_in(file, page.translate)
    possible = []
    if waiting is None:
        possible = [*file["actions"], *second_officer_panel.needed_for(file)]
    return {
        "second_officer": waiting,
        "reasoned": [form.name for form in list_forms(Layout.BUTTON, possible) if form.name in REASONED],
    }


def _describe_signing(page: Page, file: CaseFile) -> dict[str, Any]:
    return {
        "proposes_field": proposal_panel.FIELD if proposal_panel.is_required(file) else "",
        "proposal": proposal_panel.describe_open(file, page.translate),
        "proposal_return": proposal_panel.describe_return(file, page.translate),
    }


def _describe_obstacles(page: Page, file: CaseFile, correction: Correction | None) -> dict[str, Any]:
    photo = missing_certificate_photo.missing_in(file, page.translate)
    lost_parts = [page.translate.pick(part["item_name"]) for part in _lost_basis(file)]
    return {
        "photo": photo,
        "asks_for_photo": missing_certificate_photo.ASK if photo and "approve" in file["actions"] else "",
        "unanswered": _unanswered(file, correction, page),
        "lost_basis": page.translate("list.comma").join(lost_parts),
    }


def _describe_approval(
    page: Page, file: CaseFile, posted: FormData, errors: Sequence[Fault], *, may_approve: bool
) -> dict[str, Any]:
    draft = None
    file_field = None
    if may_approve:
        draft = describe_draft(file, posted, page.translate, errors)
        file_field = result_file.field_of(file)
    return {
        "draft": draft,
        "result_file": file_field,
        "granted_mark": (approval_fields.SENT, approval_fields.marker_value(file["item"])),
        "confirmed_fields": approval_warnings.list_kept_fields(posted) if errors else (),
        "asks_newer": certificate_conflict.FIELD if file["item"].get("result", {}).get("replaces_by") else "",
    }


def _describe_typed(file: CaseFile, posted: FormData, *, may_approve: bool) -> dict[str, Any]:
    texts = posted or proposal_panel.restore_texts(file)
    return {
        "reasons": refusal_confirmation.reasons_in(texts),
        "note": refusal_confirmation.note_of_page(texts),
        "call_note": text_in(posted, "call_note"),
        "opinion_typed": text_in(posted, "answer"),
        "check_note": text_in(posted, "check_note"),
        "internal_note": text_in(posted, "text"),
        "left": _typed_in_vain(file, posted, may_approve=may_approve),
    }


def _warnings(form: FilledForm | None) -> list[tuple[str, str]]:
    """Return each question whose answer cannot be true, with the reason."""
    fields = (field for section in form.sections for field in section.fields) if form else ()
    return [(field.label, field.doubt) for field in fields if field.doubt]


def _list_left_out(
    file: CaseFile, form: FilledForm | None, correction: Correction | None, page: Page
) -> list[dict[str, Any]]:
    """Return the questions without an answer that staff can request, unless the page has their checkbox elsewhere."""
    if form is None or correction is None:
        return []
    elsewhere = set(file.get("unanswered", ()))
    for change in file.get("answer_changes", ()):
        elsewhere.update(change["changed"] or ())
    return [
        {
            "name": page.translate("staff-case.left-out", question=field.label),
            "is_seen": False,
            "is_declared": False,
            "ask": correction.fields[field.name],
        }
        for section in form.sections
        for field in section.fields
        if field.is_asked and not (field.has_answer or field.row_title)
        if field.name in correction.fields and field.name not in elsewhere
    ]


def _lost_basis(file: CaseFile) -> Sequence[NamedItem]:
    """Return the other parts of the joint case on which this case depends, if they are no longer approved."""
    parts = file["joint"]["parts"] if file["joint"] else ()
    return [each for part in parts if part["number"] == file["case"]["number"] for each in part["because"]]


def _unanswered(file: CaseFile, correction: Correction | None, page: Page) -> list[dict[str, Any]]:
    """Return the questions that the certificate needs and that have no answer, each with the checkbox to ask for it."""
    can_be_asked, fields = correction.fields if correction else {}, file["item"]["form"]["properties"]
    return [
        {"name": page.translate.pick(fields[name]["x-title"]), "ask": can_be_asked.get(name)}
        for name in file.get("unanswered", ())
    ]


def make_title_formatter(item: dict[str, Any], answers: dict[str, Any], page: Page) -> Callable[[Sequence[str]], str]:
    """Return a function that joins the titles of questions or cells, given their keys. It parses the form lazily and
    only once, because most pages list no duplicate claim, and some list ten."""

    @cache
    def read_titles() -> dict[str, str]:
        return {answer.key: page.translate.pick(answer.title) for answer in Form.of(item).walk(answers)}

    def format_titles(keys: Sequence[str]) -> str:
        return page.translate("list.comma").join(read_titles().get(key) or key for key in keys)

    return format_titles


def _first_button(file: CaseFile, available: Collection[str]) -> str:
    for name, form in FORMS.items():
        if form.may_be_first and name in available and len(file["choices"].get(name, ())) <= 1:
            return name
    return ""


def _explain_waivers(file: CaseFile, waived: set[str], page: Page) -> list[tuple[str, str]]:
    """Return the name of each waived document, and the reason."""
    explained = []
    for document in map(Document.of, file["item"]["documents"] if waived else ()):
        if document.code in waived:
            way = file["waivers"][document.code]
            reason = page.translate(f"waiver.{way}-why")
            if (
                way == "own-licence"
                and "filed_by" in file
                and (verified := file["filed_by"].get("company_verification"))
            ):
                day = page.translate.date_of(verified["at"], page.state.zone)
                reason = page.translate(f"own-licence.verified-{verified['method']}", day=day)
            explained.append((page.translate.pick(document.name), reason))
    return explained


def _lacking(file: CaseFile, common: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the documents that are missing. While the applicant has a request to hand them in, return none, since
    another part of the page then names them."""
    if not common["is_open"] or file["case"]["answer_by"]:
        return []
    return [each for each in common["documents"] if each["is_missing"] or each["may_follow"]]


def _list_absent(file: CaseFile, common: Mapping[str, Any]) -> list[dict[str, Any]]:
    """Return the documents that the applicant does not have, while staff have to decide whether they need them."""
    if not common["is_open"] or file["case"]["answer_by"]:
        return []
    return [document for document in common["documents"] if document["is_absent"]]


def _others(
    file: CaseFile, common: Mapping[str, Any], correction: Correction | None, with_files: set[str]
) -> list[dict[str, Any]]:
    """Return the documents that have no file and are still not missing: staff have seen the original, the applicant has
    declared the facts instead, or the document is optional."""
    named = {each["code"]: each for each in common["documents"]}
    lacking = {each["code"] for each in _lacking(file, common) + _list_absent(file, common)}
    can_be_asked = correction.documents if correction else {}
    lacking.update(file.get("unobtained", ()))
    elsewhere = with_files | lacking | {form.code for form in common["online_forms"] if form.confirmation}
    codes = [code for code in dict.fromkeys((*named, *can_be_asked)) if code not in elsewhere]
    return [
        {
            "name": can_be_asked[code].label if code in can_be_asked else named[code]["name"],
            "is_seen": code in named and named[code]["is_seen"],
            "is_declared": code in named and named[code]["is_declared"],
            "absence": file["documents"].get("absent", {}).get(code),
            "ask": can_be_asked.get(code),
        }
        for code in codes
    ]


def _typed_in_vain(file: CaseFile, posted: FormData, *, may_approve: bool) -> list[str]:
    """Return texts that somebody has typed into fields that the page no longer has, because a colleague was faster. The
    page shows them, so that they are not lost."""
    possible = refusal_confirmation.possible_in(file)
    gone = [f"{action}.reason" for action in REASONED if action not in possible]
    if not possible:
        gone.append("note")
    if not may_approve:
        gone += dict.fromkeys([*approval_fields.names_in(posted), *result_edits.list_edited(posted)])
    if "declaration_check" not in file or not file["declaration_check"]["may_record"]:
        gone.append("check_note")
    return [text for name in gone if (text := text_in(posted, name))]


def _worklist(page: Page, file: CaseFile, posted: FormData) -> dict[str, Any]:
    """Return data about the worklist from which an officer has opened the case: the link back to it, and the decision
    that they have just made on the previous case."""
    is_at_work = bool(file["assigned"] or file.get("opinions"))
    if not (page.channel is WEB_CHANNEL and page.actor.has_role("officer") and is_at_work):
        return {"leads_on": False, "from_list": {}, "list_at": "", "done": None}
    params = page.request.query_params
    from_list = worklist.list_in(params) or worklist.list_in(posted)
    return {
        "leads_on": True,
        "section": "/work",
        "from_list": from_list,
        "list_at": worklist.url_of(from_list),
        "done": just_decided.find_decision(page),
    }


def _find_earlier(file: CaseFile) -> EarlierCases | None:
    """Return the earlier cases if there is anything to say about them."""
    earlier = file.get("earlier_cases")
    if earlier and (earlier["items"] or not earlier["is_complete"] or earlier.keys() & {"is_truncated", "payments"}):
        return earlier
    return None


def _list_unconfirmed(page: Page, file: CaseFile) -> list[str]:
    if file["result"] is None:
        return []
    return describe_unconfirmed(file["result"].get("unconfirmed", ()), page.translate).splitlines()
