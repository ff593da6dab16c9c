"""Quick filing, the short way to file (`confirmation` in URLs and RPCs). The applicant types only what registers need
to find the documents, checks the registers' answers, and files.

An item offers this if it has `confirmation` (docs/editors/answers.md). The result is a draft like any other.
People who lack the number that registers need, or who have much to change, continue with the draft's questions.
"""

from __future__ import annotations

import asyncio
import uuid
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.drafts import FilledDraft, SavedDraft
from gateway.http.lazy_routes import Router
from gateway.pages.documents.attachments import brought_later, document_names
from gateway.pages.documents.evidence import source_of, titles_of
from gateway.pages.documents.online_forms import has_online_forms
from gateway.pages.filing.autosave import revision_in, save_draft
from gateway.pages.filing.costs import SHOWN, costs_in, have_changed
from gateway.pages.filing.decision import TO_OFFICER, deciding
from gateway.pages.filing.draft_context import DraftContext, draft_url, open_draft
from gateway.pages.filing.eligibility import Start, get_start
from gateway.pages.forms.field_names import posted_answers
from gateway.pages.forms.fields import Field, Section, build_field
from gateway.pages.forms.repeating_groups import changes_in
from gateway.pages.forms.schema_form import FilledForm
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of, id_number_of
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import DraftChanged, Fault, InvalidInput, ItemVersionOutdated, NotFound, TooManyDrafts
from onehall.contracts.questions import Form, conditional_documents

router = Router()

BY_HAND: Final = "by-hand"
"""The parameter with which people choose to answer all questions themselves, without registers."""

POLL_PAUSES: Final = (0.2, 0.2, 0.3, 0.4, 0.6, 0.8, 1.0, 1.5)
"""The pauses, in seconds, between the polls for the registers' responses. If a register takes longer than all of them,
people wait on a page of its own."""

_ASKED: Final = "asked"
_IN_VAIN: Final = ("not-found", "needs-citizen", "declined")


def is_open(page: Page, start: Start) -> bool:
    """Return whether the visitor can use the short way to file. People who act for somebody else cannot, because
    registers do not answer them. It is also not offered where people share the device, or to those who chose to answer
    all questions themselves. Rows need pages of their own, so forms with rows take the usual way."""
    is_own = page.channel.is_own_device and page.acting is None
    return (
        is_own and bool(start.registers) and BY_HAND not in page.request.query_params and not Form.of(start.item).groups
    )


def show_beginning(
    page: Page,
    start: Start,
    *,
    key: str = "",
    typed: Mapping[str, str] | None = None,
    errors: Mapping[str, str] | None = None,
    message: str = "",
    status: int = 200,
) -> Response:
    """Respond with the first page of the short way. It asks for what registers need in order to find the documents, and
    for the consent to ask them.

    `errors` says what is wrong with the typed answers, by the names of the fields. `message` is an error that belongs
    to no field.
    """
    item, wrong = start.item, errors or {}
    fields = [
        replace(_found_by(page, item, name), value=(typed or {}).get(name, ""), fault=wrong.get(name, ""))
        for name in item["confirmation"]["found_by"]
    ]
    return page.render(
        "filing/quick_filing_begin.html",
        status=status,
        item=item,
        drafts=start.drafts,
        existing=start.existing,
        has_identity=start.has_id_number,
        fields=fields,
        faults=[(f"#{field.html_name}", field.fault) for field in fields if field.fault]
        + ([("", message)] if message else []),
        registers=[(page.translate.pick(each["name"]), source_of(each, page.translate)) for each in start.registers],
        given=titles_of(
            list(dict.fromkeys(key for each in start.registers for key in each["keys"])), item, page.translate
        ),
        here=f"{page.channel.base}/items/{item['code']}/apply",
        key=key or str(uuid.uuid4()),
    )


def _found_by(page: Page, item: dict[str, Any], name: str) -> Field:
    """Return a field for the first page, whose answer registers need in order to find the documents. If the field is
    for an ID number, people may leave it empty: then the applicant's own number is used."""
    field = build_field(item, name, None, page.translate, is_asked=True, is_required=True)
    if "x-document" not in item["form"]["properties"][name]:
        return field
    return replace(field, is_required=False, hint=page.translate("confirmation.own-number"))


@router.get("/items/{code:code}/confirmation")
async def return_to_beginning(page: ThisPage, code: str) -> Response:
    return RedirectResponse(f"{page.channel.base}/items/{code}/apply", 303)


@router.post("/items/{code:code}/confirmation")
async def begin(page: ThisPage, code: str) -> Response:
    """Ask the registers, wait for them, and show their answers."""
    posted, item = await page.form(), await page.items.get(code)
    if "confirmation" not in item:
        raise NotFound("confirmation", code)
    key = text_in(posted, "idempotency_key")[:64] or str(uuid.uuid4())
    answers = posted_answers(posted)
    typed = {name: text_in(answers, name)[:100] for name in item["confirmation"]["found_by"]}
    known = await asyncio.gather(account_of(page.rpc, page.actor), id_number_of(page.rpc, page.actor))
    try:
        begun = await _begin(page, key, code, *known, typed)
    except InvalidInput as error:
        errors = {
            field_error["pointer"].removeprefix("/form/"): describe_error(field_error, page.translate)
            for field_error in error.faults
        }
        others = [text for name, text in errors.items() if name not in typed]
        start = await get_start(page, code)
        return show_beginning(page, start, key=key, typed=typed, errors=errors, message=" ".join(others), status=422)
    except TooManyDrafts:
        return show_beginning(
            page, await get_start(page, code), typed=typed, message=page.translate("draft.too-many"), status=409
        )
    key = begun["id"]
    finding = {each["document"] for each in item.get("fetched", ()) if not typed.keys().isdisjoint(each["keys"])}
    statuses = await _wait(page, key, begun["statuses"])
    if any(statuses.get(document) in _IN_VAIN for document in finding):
        start, errors = await get_start(page, code), {}
        for name in (name for name, value in typed.items() if not value):
            errors[name] = page.translate("confirmation.not-yours")
        message = page.translate("confirmation.not-found")
        return show_beginning(page, start, key=key, typed=typed, errors=errors, message=message, status=422)
    if slow := next((document for document in finding if statuses.get(document) == _ASKED), None):
        return RedirectResponse(f"{draft_url(page, key)}/registers?document={slow}", 303)
    return RedirectResponse(f"{draft_url(page, key)}/confirmation", 303)


async def _begin(page: Page, key: str, code: str, *args: Any) -> FilledDraft:
    try:
        begun = await page.call(cases.begin_confirmation, key, code, *args)
    except NotFound:
        # the draft of this page was already filed, and the person has come back to the page for another one, such as a
        # second twin
        begun = await page.call(cases.begin_confirmation, str(uuid.uuid4()), code, *args)
    return begun


async def _wait(page: Page, draft: str, statuses: dict[str, str]) -> dict[str, str]:
    for seconds in POLL_PAUSES:
        if _ASKED not in statuses.values():
            break
        await asyncio.sleep(seconds)
        statuses = (await page.call(cases.fill_in_draft, draft))["statuses"]
    return statuses


def is_confirmable(opened: DraftContext) -> bool:
    """Return whether registers have filled in the draft, so that its applicant can file it from a single page."""
    if has_online_forms(conditional_documents.unresolved(opened.item)):
        # the single page does not show every answer, so it cannot ask for a statement about them
        return False
    page, registers = opened.page, opened.found.get("registers", ())
    is_own = page.channel.is_own_device and page.acting is None
    is_filled = "confirmation" in opened.item and any(each["status"] == "used" for each in registers)
    if opened.found.get("for_whom"):
        # it was begun the usual way, whose pages have this question
        return False
    return is_own and is_filled and not opened.draft["newer"] and not Form.of(opened.item).groups


@dataclass(frozen=True, slots=True)
class Part:
    """A section of the filled-in form on the page that people confirm. `answers` are its answers as text, and `section`
    has the fields for correcting them on the page."""

    title: str
    answers: tuple[tuple[str, str], ...]
    sources: tuple[str, ...]
    section: Section


@router.get("/drafts/{draft:code}/confirmation")
@router.get(f"/drafts/{{draft:code}}/confirmation{TO_OFFICER}")
async def show_confirmation(page: ThisPage, draft: str) -> Response:
    opened = await open_draft(page, draft)
    if not is_confirmable(opened):
        return RedirectResponse(f"{opened.address}?{BY_HAND}=1", 303)
    # do not complain about missing answers before the person was asked for them
    return _page(page, opened, opened.form.without_gaps())


def _page(
    page: Page, opened: DraftContext, form: FilledForm, *, status: int = 200, messages: tuple[str, ...] = ()
) -> Response:
    item, found = opened.item, opened.found
    sections = (*opened.form.sections, *form.sections)
    wrong = {field.name for section in sections for field in section.fields if field.fault}
    wrong |= {field.name for section in form.sections for field in section.fields if field.doubt}
    to_ask = {*item["confirmation"]["asks"], *wrong}
    # also ask questions that depend on one of these
    to_ask |= {each.name for part in form.sections for each in part.fields if not to_ask.isdisjoint(each.depends_on)}
    names = document_names(item, page.translate)
    registers = [each for each in found.get("registers", ()) if each["status"] == "used"]
    issuers = {each["document"]: each.get("issued_by") or source_of(each, page.translate) for each in registers}
    form = form.with_sources(
        {field.name: field.source for part in form.sections for field in part.fields}
        | {
            name: page.translate("confirmation.said-by", source=issuers[each["document"]])
            for each in registers
            for name in each["filled"]
        }
    )
    return page.render(
        "filing/quick_filing.html",
        status=status,
        item=item,
        draft=opened.draft,
        url=opened.address,
        form=form,
        error_texts=messages,
        parts=_parts(form, to_ask),
        questions=Section("", tuple(each for part in form.sections for each in part.fields if each.name in to_ask)),
        fetched=[
            (page.translate.pick(each["name"]), issuers[each["document"]], each["document"]) for each in registers
        ],
        later=[names.get(code, code) for code in found["documents"]["missing"] + found["documents"]["may_follow"]],
        is_later=bool(brought_later(found["documents"], names)),
        costs=costs_in(found, page.translate),
        is_instant=opened.is_instant,
        filer=page.signed_in.name,
    )


def _parts(form: FilledForm, to_ask: set[str]) -> list[Part]:
    """Return the sections of the form for the page that people confirm. Questions in `to_ask` are left out, because the
    page shows them separately. If an ID number occurs several times, it is shown once."""
    parts, read = [], set()
    for section in form.sections:
        fields = tuple(field for field in section.fields if field.name not in to_ask)
        shown = [each for each in fields if each.is_asked and each.has_answer and each.value != each.preset]
        shown = [each for each in shown if not (each.is_identifier and each.value in read)]
        read |= {each.value for each in shown if each.is_identifier}
        answers = tuple((each.label, form.answer(each, masked=False)) for each in shown)
        sources = tuple(dict.fromkeys(each.source for each in shown if each.source))
        if fields:
            parts.append(Part(section.title, answers, sources, replace(section, fields=fields)))
    return parts


@router.post("/drafts/{draft:code}/confirmation")
@router.post(f"/drafts/{{draft:code}}/confirmation{TO_OFFICER}")
async def confirm(page: ThisPage, draft: str) -> Response:
    """Save the answers and the corrections, and file the draft."""
    posted = await page.form()
    try:
        opened = await open_draft(page, draft)
        if not is_confirmable(opened):
            # the consent was withdrawn on another page
            return RedirectResponse(opened.address, 303)
        item = opened.item
        typed = FilledForm.posted(item, posted, page.translate)
        changes = {name: typed.content.get(name) for name in changes_in(posted, item)}
        saved = await save_draft(page, draft, item["code"], changes, posted)
    except NotFound:
        # the draft was already filed: somebody who presses the button twice is led to the case
        return await _file(page, draft, posted, revision_in(posted))
    if saved["conflicts"]:
        opened = await open_draft(page, draft)
        form = FilledForm.filled(item, opened.draft["form"] | typed.content, page.translate)
        return _page(page, opened, form.with_conflicts(saved["conflicts"]), status=409)
    if any(value != changes.get(name) for name, value in saved["changed"].items()):
        return await _changed(page, draft)
    try:
        return await _file_if_plausible(page, draft, item, posted, saved)
    except InvalidInput as error:
        return await _refused(page, draft, error.faults)
    except DraftChanged:
        return await _changed(page, draft)
    except ItemVersionOutdated:
        page.items.forget(item["code"])
        return RedirectResponse(f"{draft_url(page, draft)}?outdated=1", 303)


async def _changed(page: Page, draft: str) -> Response:
    """Show the page again and do not file, because somebody else has changed an answer that this person has not
    read."""
    opened = await open_draft(page, draft)
    messages = (page.translate("filing.changed-meanwhile"),)
    return _page(page, opened, opened.form.without_gaps(), status=409, messages=messages)


async def _file_if_plausible(
    page: Page, draft: str, item: dict[str, Any], posted: FormData, saved: SavedDraft
) -> Response:
    """File the draft, or ask first about answers that cannot be true. `saved` is the response of `cases.save_draft`."""
    if FilledForm.filled(item, saved["form"], page.translate).with_unseen_warnings(posted).has_faults:
        opened = await open_draft(page, draft)
        return _page(page, opened, opened.form.with_unseen_warnings(posted), status=422)
    if SHOWN in posted and have_changed((opened := await open_draft(page, draft)).found, posted):
        return _page(page, opened, opened.form.without_gaps(), status=409, messages=(page.translate("costs.changed"),))
    return await _file(page, draft, posted, saved["revision"])


async def _file(page: Page, draft: str, posted: FormData, revision: int) -> Response:
    account = await account_of(page.rpc, page.actor)
    with deciding(page, posted) as options:
        options["revision"] = revision
        options["is_whole"] = "later" not in posted
        filed = await page.call(cases.submit_from_draft, draft, options=options, account=account)
    collection = "joint" if filed["is_joint"] else "cases"
    return RedirectResponse(f"{page.channel.base}/{collection}/{filed['case']['number']}?submitted=1", 303)


async def _refused(page: Page, draft: str, errors: list[Fault]) -> Response:
    opened = await open_draft(page, draft)
    form = opened.form_with(errors)
    return _page(page, opened, form, status=422, messages=form.other_faults)
