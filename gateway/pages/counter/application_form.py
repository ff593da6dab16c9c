"""The form of a service at the counter, on a single page. Known answers are filled in, the documents are below the
questions, and one button files the application.

The answers are saved in a draft, as everywhere, so none is lost. The clerk submits the form on behalf of the citizen,
and accepts the case in their own name.
"""

from __future__ import annotations

import logging
import uuid
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from types import MappingProxyType
from typing import Any, Final
from urllib.parse import quote

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.responses.cases import CaseView, RepeatView
from gateway.auth.channels import VISIT_CHANNEL
from gateway.auth.sessions import Visitor
from gateway.http.lazy_routes import Router
from gateway.pages.cases.staff_view import make_title_formatter
from gateway.pages.counter.act_as_clerk import act, clerk_of
from gateway.pages.counter.visit import ACCEPT
from gateway.pages.documents import absences
from gateway.pages.documents.attachments import (
    are_refused,
    described,
    document_names,
    is_gone,
    save_uploads,
    split_document_errors,
)
from gateway.pages.documents.declarations import declarable
from gateway.pages.documents.evidence import offers
from gateway.pages.filing.autosave import item_of, save_draft
from gateway.pages.filing.costs import costs_in
from gateway.pages.filing.decision import OFFICER, deciding
from gateway.pages.filing.document_offers import OFFER, choose_documents, describe_offers
from gateway.pages.filing.draft_context import ALL, IMPORTED, DraftContext, draft_url, open_draft, url_after_row_button
from gateway.pages.filing.review import AnsweredTwice, OtherPersonChosen, Ticks, where_to_go
from gateway.pages.filing.wrong_applicant_warning import id_number_warnings
from gateway.pages.forms import for_whom
from gateway.pages.forms.fields import Field
from gateway.pages.forms.full_form_parser import posted_over
from gateway.pages.forms.repeating_groups import changes_in, pressed_row, row_of, with_lists
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of
from gateway.usecases.prefill import begin_draft
from gateway.web.csrf_and_security_headers import WITH_CAMERA
from gateway.web.page import FormReplaced, Page, ThisPage, text_in
from onehall.contracts.errors import (
    DraftChanged,
    InvalidInput,
    ItemVersionOutdated,
    NotFiledHere,
    NotFound,
    ServiceError,
    TooManyDrafts,
)
from onehall.contracts.questions import Form, conditional_documents, held_licence

log = logging.getLogger(__name__)
router = Router()

OK: Final = 200
SUBMIT: Final = "submit"
SCAN: Final = "scan"
"""The value of the button that saves the form and opens the page for uploading files."""
DOCUMENTS: Final = "_paper"
"""The name of the hidden fields with the codes of all documents that the clerk has to look at before accepting the
case."""
PHOTO: Final = "_photo"
"""The name of the hidden field with the code of the photo. If it is required, the clerk has to take it before accepting
the case."""
EVERY_DOCUMENT: Final = "_every_paper"
SEEN_REPEATS: Final = "_repeat"
"""The name of the hidden fields with the numbers of cases of which the page has warned the clerk, because they have the
same answers."""


class FilledFromLicence(DraftChanged):
    """The chosen licence has filled in answers that the clerk has not seen. With scripts, they appear at once."""


@router.post("/items/{code:code}/form")
async def open_form(page: ThisPage, code: str) -> Response:
    """Begin a draft, or continue the one that the citizen already has. In both cases, fill in everything that is known
    by now.

    During a visit, the same button always leads to the same draft, unless that was filed.
    """
    posted = await page.form()
    own = str(uuid.uuid5(uuid.NAMESPACE_OID, f"{page.signed_in.secret} {code}"))
    key = text_in(posted, "draft")[:64] or own
    try:
        draft = await begin_draft(page, code, key)
    except NotFound:
        draft = await begin_draft(page, code, str(uuid.uuid4()))
    except TooManyDrafts:
        return RedirectResponse(f"{VISIT_CHANNEL.base}/items/{code}/apply", 303)
    return RedirectResponse(f"{draft_url(page, draft)}/form", 303)


@router.get("/items/{code:code}/form")
async def return_to_item(code: str) -> Response:
    return RedirectResponse(f"{VISIT_CHANNEL.base}/items/{code}", 303)


@router.get("/drafts/{draft:code}/form")
async def show_form(page: ThisPage, draft: str) -> Response:
    opened = await open_draft(page, draft)
    if "parts" in opened.item or opened.draft["newer"]:
        # a form for several departments has pages of its own, and so has one that is outdated
        return RedirectResponse(f"{opened.address}/questions/{ALL}" if "parts" in opened.item else opened.address, 303)
    return _page(page, opened, opened.form.without_gaps(keeps_cells=IMPORTED in page.request.query_params), Ticks())


@router.post("/drafts/{draft:code}/form")
async def file_form(page: ThisPage, draft: str) -> Response:
    posted = await save_uploads(page, lambda _: {"draft": draft})
    item = await item_of(page, draft, posted)
    ticks, wish = _ticks_in(posted), text_in(posted, "wish")
    if (row := pressed_row(posted, item)) or wish == SCAN:
        return await _save_and_leave(page, draft, item, posted, row)
    form = posted_over(item, await _saved_rows(page, draft, item, posted), posted, page.translate)
    more = form.newly_asked(posted)
    if shown := await _fetch_documents(page, draft, item, posted) or await _show_new_documents(
        page, draft, item, more or form, posted
    ):
        return shown
    if more or wish not in (SUBMIT, ACCEPT, OFFICER):
        # somebody has pressed Enter in a field, or an answer has made another question necessary
        return _page(page, await open_draft(page, draft), more or form, ticks)
    account = await account_of(page.rpc, page.actor)
    other_person = id_number_warnings(page, item, form.content, account)
    form = form.with_more_warnings(other_person)
    if held_up := await _check_before_filing(page, draft, item, form, posted, is_other_person=bool(other_person)):
        return held_up
    # find out who the clerk is before anything is filed, since their session may have ended
    clerk = await clerk_of(page)
    try:
        case = await _submit(page, draft, item, form, posted, await _save(page, draft, item, posted), account)
    except DraftChanged as error:
        return await _show_changed(page, draft, ticks, error)
    except (InvalidInput, NotFiledHere, ItemVersionOutdated) as error:
        return await _refused(page, draft, item, form, ticks, error)
    if wish == ACCEPT and not case.get("is_automatic"):
        await _accept(page, clerk, case)
    return RedirectResponse(f"{VISIT_CHANNEL.base}/cases/{case['number']}/receipt", 303)


async def _fetch_documents(page: Page, draft: str, item: dict[str, Any], posted: FormData) -> Response | None:
    """The form is saved first, because its answers say whose application it is."""
    if OFFER not in posted:
        return None
    try:
        await _save(page, draft, item, posted)
    except DraftChanged as error:
        return await _show_changed(page, draft, _ticks_in(posted), error)
    if document := page.request.query_params.get("wrong"):
        return RedirectResponse(
            f"{draft_url(page, draft)}/evidence/{quote(document, safe='')}/objection?from=form", 303
        )
    message = await choose_documents(page, draft, posted)
    opened = await open_draft(page, draft)
    # a record may have filled in answers
    return _page(page, opened, opened.form.without_gaps(), _ticks_in(posted), message=message)


async def _show_new_documents(
    page: Page, draft: str, item: dict[str, Any], form: FilledForm, posted: FormData
) -> Response | None:
    """Save the form and show it again if its answers ask for documents that the clerk could not tick yet."""
    rules = conditional_documents.unresolved(item)
    shown = [*text_in(posted, "_documents").split(), *_ticks_in(posted).seen]
    if "_documents" not in posted or all(each.code in shown for each in Form.of(rules).documents_for(form.content)):
        return None
    try:
        await _save(page, draft, item, posted)
    except NotFound:
        # the button was pressed twice
        return None
    except DraftChanged as error:
        return await _show_changed(page, draft, _ticks_in(posted), error)
    message = page.translate("situation.more-documents")
    return _page(page, await open_draft(page, draft), form, _ticks_in(posted), message=message)


async def _save_and_leave(page: Page, draft: str, item: dict[str, Any], posted: FormData, row: str) -> Response:
    """Save the form, and go where the button of a `row` leads, or else to the page for uploading files."""
    try:
        await _save(page, draft, item, posted)
    except DraftChanged as error:
        if isinstance(error, AnsweredTwice):
            return await _show_changed(page, draft, _ticks_in(posted), error)
    url = draft_url(page, draft)
    return RedirectResponse(url_after_row_button(url, "form", row, posted) if row else f"{url}/documents", 303)


async def _saved_rows(page: Page, draft: str, item: dict[str, Any], posted: FormData) -> dict[str, Any]:
    """Only the draft keeps rows, so save one that was typed in place, even if the form is shown again."""
    if Form.of(item).groups:
        cells = {key: value for key, value in changes_in(posted, item).items() if row_of(key)}
        # the draft is gone if the button was pressed twice
        with suppress(NotFound):
            if cells:
                return (await save_draft(page, draft, item["code"], cells, posted))["form"]
            return (await open_draft(page, draft)).draft["form"]
    return {}


async def _show_changed(page: Page, draft: str, ticks: Ticks, error: DraftChanged) -> Response:
    """Show the form again with the answers that the citizen has given elsewhere since it was opened. If the clerk has
    typed a different answer, it stays in its field, and the page also shows the saved one."""
    opened = await open_draft(page, draft)
    if isinstance(error, AnsweredTwice):
        form = opened.form_with([], error.typed).with_conflicts(error.conflicts)
        return _page(page, opened, form, ticks, status=409)
    reasons: dict[type, str] = {FilledFromLicence: "licence.filled-in", OtherPersonChosen: "for-whom.followed"}
    message = page.translate(reasons.get(type(error), "counter.changed-meanwhile"))
    return _page(page, opened, opened.form.without_gaps(), ticks, status=409, message=message)


async def _refused(
    page: Page,
    draft: str,
    item: dict[str, Any],
    form: FilledForm,
    ticks: Ticks,
    error: InvalidInput | NotFiledHere | ItemVersionOutdated,
) -> Response:
    if isinstance(error, ItemVersionOutdated):
        page.items.forget(item["code"])
        return RedirectResponse(f"{draft_url(page, draft)}?outdated=1", 303)
    opened = await open_draft(page, draft)
    if isinstance(error, NotFiledHere):
        return _page(page, opened, form, ticks, status=409, message=where_to_go(page, error))
    at, others = split_document_errors(error.faults, item, page)
    return _page(page, opened, form.with_errors(others, document_names(item, page.translate)), ticks, status=422, at=at)


def _ticks_in(posted: FormData) -> Ticks:
    ticks = Ticks.posted(posted)
    # "all seen" also ticks a document for which the clerk has just typed a reason
    absent = absences.reasons_in(posted)
    ticks = replace(ticks, seen=[code for code in ticks.seen if code not in absent])
    return (
        replace(ticks, seen=[*dict.fromkeys((*_documents_in(posted), *ticks.seen))])
        if EVERY_DOCUMENT in posted
        else ticks
    )


def _documents_in(posted: FormData) -> list[str]:
    absent = absences.reasons_in(posted)
    return [str(code)[:64] for code in posted.getlist(DOCUMENTS) if code not in absent]


def _document_errors(
    page: Page, item: dict[str, Any], form: FilledForm, posted: FormData, ticks: Ticks
) -> dict[str, str]:
    """Return what the clerk still has to do before they can accept the case, by the codes of the documents: look at an
    original, or take the photo that the certificate shows. If there is anything, the form is not filed."""
    there = {*ticks.seen, *ticks.declarations, *ticks.consents}
    errors = {code: page.translate("counter.look-at") for code in _documents_in(posted) if code not in there}
    photo = text_in(posted, PHOTO)[:64]
    if photo and not page.upload_results and _is_required(item, form, photo):
        errors[photo] = page.translate("counter-photo.needed")
    return errors


def _is_required(item: dict[str, Any], form: FilledForm, code: str) -> bool:
    """An answer on the same page may have made the document necessary."""
    for document in Form.of(conditional_documents.unresolved(item)).documents_for(form.content):
        if document.code == code:
            return bool(document.described["required"])
    return False


async def _check_before_filing(
    page: Page, draft: str, item: dict[str, Any], form: FilledForm, posted: FormData, *, is_other_person: bool
) -> Response | None:
    """Respond with the form again if the clerk has to do something before filing. They may have to see originals, take
    a photo, or check implausible answers or other cases with the same answers. Implausible answers and other cases stop
    the filing only once."""
    ticks = _ticks_in(posted)
    errors = _document_errors(page, item, form, posted, ticks) if text_in(posted, "wish") == ACCEPT else {}
    form = form.with_errors(for_whom.list_unanswered(posted, form.content)).with_unseen_warnings(posted)
    is_lacking = bool(errors) or form.has_faults or (are_refused(page) and not is_gone(page))
    repeats = await _repeats(page, draft, item, form)
    if not is_lacking and {each["number"] for each in repeats} <= {
        str(number) for number in posted.getlist(SEEN_REPEATS)
    }:
        return None
    status = 422 if is_lacking else OK
    opened = await open_draft(page, draft)
    return _page(page, opened, form, ticks, status=status, at=errors, repeats=repeats, is_other_person=is_other_person)


async def _repeats(page: Page, draft: str, item: dict[str, Any], form: FilledForm) -> Sequence[RepeatView]:
    """Return other cases with the same answers, if the item has answers that may be used only once (`counts_once`). The
    clerk sees these cases before filing, because the same button may also accept the case."""
    if not item.get("counts_once"):
        return ()
    return await page.call(cases.get_repeats, item["code"], form.content, draft)


async def _save(page: Page, draft: str, item: dict[str, Any], posted: FormData) -> int | None:
    """Save the answers that are on the page in the draft, and return its revision. Return `None` if the draft was
    already filed or deleted.

    Raise `DraftChanged` if the citizen has changed an answer elsewhere that the clerk has not seen, and `AnsweredTwice`
    if the clerk has typed another one.
    """
    changes = changes_in(posted, item)
    try:
        saved = await save_draft(page, draft, item["code"], changes, posted)
    except NotFound:
        return None
    revision, conflicts = int(saved["revision"]), saved["conflicts"]
    if conflicts:
        raise AnsweredTwice(draft, revision, {each["field"]: each["refused"] for each in conflicts}, conflicts)
    # a cell that was typed in place has added its row
    own = {row_of(key): True for key in changes if row_of(key)} | changes
    if unseen := [name for name, value in saved["changed"].items() if value != own.get(name)]:
        if held_licence.QUESTION in saved["changed"] and held_licence.QUESTION not in unseen:
            raise FilledFromLicence(draft, revision)
        if for_whom.has_followed(saved, changes):
            raise OtherPersonChosen(draft, revision)
        raise DraftChanged(draft, revision)
    return revision


async def _submit(
    page: Page,
    draft: str,
    item: dict[str, Any],
    form: FilledForm,
    posted: FormData,
    revision: int | None,
    account: dict[str, Any] | None,
) -> CaseView:
    """File the case with the answers that are on the page. The draft's id is the idempotency key, so the same form
    cannot be filed twice. `revision` is the one of the draft with these answers."""
    ticks = _ticks_in(posted)
    with deciding(page, posted) as options:
        options["consents"] = list(ticks.consents) or None
        options["declarations"] = list(ticks.declarations) or None
        options["seen"] = list(ticks.seen) or None
        options["revision"] = revision
        if Form.of(item).groups:
            # only the draft has the rows, so a second press could not send the same form again
            options["is_whole"] = False
            filed = await page.call(cases.submit_from_draft, draft, options=options, account=account)
            if filed["is_joint"]:
                raise FormReplaced(f"{page.channel.base}/joint/{filed['case']['number']}?submitted=1")
            return filed["case"]
        options["item_version"] = item.get("version")
        if (chosen := for_whom_fields.to_request(form.content)) and not held_licence.find_number(form.content):
            options["for_whom"] = chosen
        answers = for_whom_fields.without_fields(form.content)
        return await page.call(cases.submit_application, item["code"], answers, draft, options=options, account=account)


async def _accept(page: Page, clerk: Visitor, case: CaseView) -> None:
    """Accept the case that was just filed, in the clerk's own name. If this fails, the case stays submitted, and the
    next page says so."""
    try:
        await act(page, clerk, case["number"], ACCEPT, seen=())
    except ServiceError as error:
        log.info("a case that was filed at a counter is not accepted there: %s", type(error).__name__)


def _brief(form: FilledForm) -> FilledForm:
    """Return the form without the hints of those questions that already have an answer. A clerk only has to check
    these, and needs to see the whole form at once."""
    parts = tuple(
        replace(part, fields=tuple(replace(each, hint="") if _is_settled(each) else each for each in part.fields))
        for part in form.sections
    )
    return replace(form, sections=parts)


def _is_settled(field: Field) -> bool:
    return field.has_answer and not field.fault


def _page(
    page: Page,
    opened: DraftContext,
    form: FilledForm,
    ticks: Ticks,
    *,
    status: int = OK,
    at: Mapping[str, str] = MappingProxyType({}),
    message: str = "",
    repeats: Sequence[RepeatView] = (),
    is_other_person: bool = False,
) -> Response:
    """Respond with the page of the form. `at` says what is wrong with documents, by their codes. `repeats` are other
    cases with the same answers."""
    item, found, translate = opened.item, opened.found["documents"], page.translate
    if held_licence.is_in(item):
        form = form.with_choices_of(opened.form, held_licence.QUESTION)
    rules = conditional_documents.unresolved(item)
    documents = described(item, found, page, errors=at)
    lacking = [each for each in documents if not each["is_handed_in"]]
    visible = [field for section in form.sections for field in section.fields if field.is_asked]
    return page.render(
        "counter/application_form.html",
        status=status,
        headers=WITH_CAMERA,
        item=item,
        form=_brief(with_lists(form.for_browser(None), item, may_import=True, in_place=True)),
        draft=opened.draft,
        url=opened.address,
        documents=documents,
        unchosen=conditional_documents.list_unchosen(Form.of(rules), opened.draft["form"]),
        document_offers=describe_offers(page, opened.found, at),
        papers=[each for each in lacking if not each["is_printed"]],
        photo=next((each for each in lacking if each["is_printed"]), None),
        seen=ticks.seen,
        # what was shown or agreed to in one visit does not count in the next
        ticks_key=uuid.uuid5(uuid.NAMESPACE_OID, f"{page.signed_in.secret} {opened.address}"),
        is_instant=opened.is_instant,
        may_accept=opened.found["may_accept"],
        error_text=message,
        is_other_person=is_other_person,
        repeats=repeats or opened.found["repeats"],
        answers_in_words=make_title_formatter(item, form.content, page),
        first=next((each.name for each in visible if status == OK and each.is_required and not each.has_answer), ""),
        start={"hindrances": opened.found["hindrances"]},
        existing=opened.found["existing"],
        costs=costs_in(opened.found, translate),
        offers=offers(item, translate, ticks.consents),
        declaring="application",
        declarable=declarable(item, found, translate, ticks.declarations),
    )
