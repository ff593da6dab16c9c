"""The page on which an editor uploads a list. All rows are checked before any is saved or looked up."""

from __future__ import annotations

import asyncio
import hashlib
import uuid
from collections import defaultdict
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Any, Final, NamedTuple

from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.offers import (
    BATCH_SIZE,
    MAX_ROWS,
    MAX_TITLE,
    MAX_UNREAD_SECTIONS,
    UNREAD_PAGE_SIZE,
    ListedItem,
    MatchedRow,
    NewList,
    ReviewedList,
    SheetRow,
)
from chassis.formats.sandboxed_tables import read_tables
from chassis.formats.spreadsheets.review import Choices, is_settled, list_open_doubts
from chassis.formats.xlsx import workbooks
from gateway.files.multipart import MAX_FIELDS
from gateway.http.lazy_routes import Router
from gateway.pages.offers.export import send_workbook
from gateway.pages.offers.lists import HERE
from gateway.pages.offers.sheet import MAX_LINES, ListReader, ListRefused, ReadList
from gateway.pages.offers.unread_review import read_decisions
from gateway.pages.tables.upload import Upload, hold, read_upload
from gateway.rpc.methods import cases, identity
from gateway.web.download_fallback import MayBeSaved
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.page_jobs.description import FoundJob, list_jobs
from gateway.web.page_jobs.runner import PageJob
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput, ServiceUnavailable

router = Router(prefix=f"{HERE}/new")

_MAX_MEGABYTES: Final = 20
_MAX_BYTES: Final = _MAX_MEGABYTES * 2**20
_MAX_FIELDS: Final = MAX_FIELDS + UNREAD_PAGE_SIZE + 2 * MAX_UNREAD_SECTIONS


class _Problems(NamedTuple):
    """`faults` are those of the form's fields. `errors` are pairs of a line of the sheet and what is wrong with it."""

    faults: dict[str, str]
    errors: Sequence[tuple[int, str]] = ()


@dataclass(frozen=True, slots=True)
class _SentList:
    """An upload, and what was `found` in it with the uploader's `choices` so far."""

    item: ListedItem
    upload: Upload
    choices: Choices
    headings: Mapping[str, str]
    found: ReadList
    new: ReviewedList

    @property
    def has_questions(self) -> bool:
        return self.unread_page is not None or not is_settled(self.found.review)

    @property
    def unread_page(self) -> int | None:
        """The number of the page of unread cells that is shown next."""
        return self._revisited_page or self.found.unread.open_page

    @property
    def answered_sections(self) -> Sequence[object]:
        """The ids of the sections that the posted page has asked about. Going back answers none."""
        if not self.upload.is_held or self._revisited_page:
            return []
        return self.upload.posted.getlist("unread_section")

    @property
    def _revisited_page(self) -> int | None:
        if not self.upload.is_held:
            return None
        asked = text_in(self.upload.posted, "revisit")
        for number, sections in enumerate(self.found.unread.pages, 1):
            if sections and str(number) == asked:
                return number
        return None


@router.get("/{code:code}")
async def show_offer_upload(page: ThisPage, code: str) -> Response:
    item = await page.call(cases.get_listed_item, code)
    return _render(page, item, FormData(), {}, jobs=await list_jobs(page, f"{HERE}/new/{code}"))


@router.get("/{code:code}/blank.xlsx", dependencies=[MayBeSaved])
async def download_blank_list(page: ThisPage, code: str) -> Response:
    headings = ListReader(await page.call(cases.get_listed_item, code), page.translate).headings
    return await send_workbook(page, workbooks.Sheet(list(headings.values()), [], page.translate("list-offer.rows")))


@router.post("/{code:code}")
async def upload_offer_list(page: ThisPage, code: str) -> Response:
    item = await page.call(cases.get_listed_item, code)
    upload = await read_upload(page, _MAX_BYTES, _MAX_FIELDS)
    job = PageJob(page, "offers-upload", f"{HERE}/new/{code}", text_in(upload.posted, "title")[:MAX_TITLE])
    return await job.respond_to_upload(partial(_take_list, page, job, item, upload), upload.posted, [upload.content])


async def _take_list(page: Page, job: PageJob, item: ListedItem, upload: Upload) -> Response:
    """Save the list, or show what its uploader must correct or decide first."""
    try:
        sent = await _read(page, item, upload)
    except ListRefused as refusal:
        return _render(page, item, upload.posted, {"file": str(refusal)})

    problems = _Problems({})
    # the first page names wrong rows too, or a corrected file would have to be reviewed all over again
    if sent.unread_page in (None, 1):
        problems = await _find_problems(page, job, sent)
    if sent.has_questions or problems.faults:
        return await _render_review(page, sent, problems)

    await _save(page, job, sent.new, sent.found)
    return RedirectResponse(f"{HERE}/{sent.new['id']}", 303)


async def _read(page: Page, item: ListedItem, upload: Upload) -> _SentList:
    tables = await read_tables(upload.content, MAX_LINES, _MAX_BYTES, with_highlights=True) if upload.content else []
    if not tables:
        raise ListRefused(page.translate("list-offer.unreadable", size=_MAX_MEGABYTES))
    choices = {}
    if upload.is_held:
        choices = upload.choices | read_decisions(upload.posted)
    reader = ListReader(item, page.translate)
    found = await asyncio.to_thread(reader.read, tables, choices)
    return _SentList(item, upload, choices, reader.headings, found, _describe_list(page, item, upload, choices, found))


async def _render_review(page: Page, sent: _SentList, problems: _Problems) -> Response:
    sections = []
    if sent.unread_page:
        sections = sent.found.unread.pages[sent.unread_page - 1]
    answered = sent.answered_sections
    return _render(
        page,
        sent.item,
        sent.upload.posted,
        problems.faults,
        problems.errors,
        review=sent.found.review,
        held=await hold(page, sent.upload.content),
        choices=sent.choices,
        unread_review=sent.found.unread,
        number=sent.unread_page,
        sections=sections,
        undecided=[section for section in sections if section.id in answered and not section.is_decided],
    )


async def _find_problems(page: Page, job: PageJob, sent: _SentList) -> _Problems:
    """Rows are checked only when it is decided how they are read."""
    translate = page.translate
    found = sent.found
    if found.review["missing"] or list_open_doubts(found.review):
        return _Problems({})
    if not found.rows:
        reason = "list-offer.all-left-out" if found.unread.list_excluded_lines() else "list-offer.no-rows"
        return _Problems({"file": translate(reason)})
    try:
        errors = [*found.errors, *await _check(page, job, sent.new, found.rows, sent.headings)]
    except InvalidInput as error:
        faults = {fault["pointer"][1:]: describe_error(fault, translate) for fault in error.faults}
        if "last_day" in faults:
            faults["last_day"] = translate("list-offer.last-day-wrong")
        return _Problems(faults)
    lines = {line for line, _ in errors}.union(*(fault["lines"] for fault in found.review["faults"]))
    # the row of somebody who has died often has a remark instead of an amount
    advice = "list-offer.correct-or-leave-out" if found.unread.can_leave_out(lines) else "list-offer.refused"
    return _Problems({"file": translate(advice, count=len(lines))} if lines else {}, errors)


def _describe_list(page: Page, item: ListedItem, upload: Upload, choices: Choices, found: ReadList) -> ReviewedList:
    posted = upload.posted
    title = text_in(posted, "title")
    last_day = text_in(posted, "last_day")
    # idempotency: pressing the button twice saves one list
    sent = (page.actor.subject, text_in(posted, "key"), item["code"], item["version"], title, last_day, choices)
    digest = hashlib.sha256(ascii(sent).encode() + upload.content).hexdigest()
    return {
        "id": str(uuid.uuid5(uuid.NAMESPACE_OID, digest)),
        "item": item["code"],
        "item_version": item["version"],
        "title": title,
        "last_day": last_day,
        "row_count": len(found.rows),
    }


def _split(rows: list[SheetRow]) -> list[list[SheetRow]]:
    return [rows[start : start + BATCH_SIZE] for start in range(0, len(rows), BATCH_SIZE)]


async def _check(
    page: Page, job: PageJob, new: NewList, rows: list[SheetRow], headings: Mapping[str, str]
) -> list[tuple[int, str]]:
    translate = page.translate
    errors = []
    job.begin_stage("checking", len(rows))
    for batch in _split(rows):
        for fault in await page.call(cases.get_offer_faults, new, batch):
            line, column, *within = fault["pointer"].split("/")[2:]
            # the reader has said more exactly what is wrong with a number
            if column != "number":
                label = headings.get(within[0], within[0]) if within else translate("list-offer.name")
                errors.append((int(line), translate("form.fault", label=label, fault=describe_error(fault, translate))))
        job.advance(len(batch))
    return errors


async def _save(page: Page, job: PageJob, new: ReviewedList, found: ReadList) -> None:
    job.begin_stage("saving", len(found.rows))
    for unread in found.unread.describe_pages():
        await page.call(cases.save_unread_cells, new, unread)
    batches = _split(found.rows)
    for batch in batches:
        sent = new.copy()
        if batch is batches[-1]:
            sent["sheet_review"] = found.review
        people = [row for row in batch if not row["is_company"]]
        accounts = await page.call(identity.get_listed_accounts, [[row["number"], row["name"]] for row in people])
        await page.call(cases.save_offer_rows, sent, [_match(row, accounts) for row in batch])
        job.advance(len(batch))
    # the list is saved, and without this check its page makes one
    with suppress(ServiceUnavailable):
        await page.call(cases.check_offer_list, new["id"])


def _match(row: SheetRow, accounts: Mapping[str, str | None]) -> MatchedRow:
    account = accounts.get(row["number"])
    return {**row, "account": account, "has_other_name": account is None and row["number"] in accounts}


def _group(errors: Sequence[tuple[int, str]]) -> dict[str, list[list[int]]]:
    """Map each error to its ranges of lines, because a wrong column fails 20,000 times."""
    grouped: dict[str, list[list[int]]] = defaultdict(list)
    for line, text in sorted(set(errors)):
        ranges = grouped[text]
        if ranges and ranges[-1][-1] == line - 1:
            ranges[-1] = [ranges[-1][0], line]
        else:
            ranges.append([line])
    return grouped


def _render(
    page: Page,
    item: ListedItem,
    posted: FormData,
    faults: dict[str, str],
    errors: Sequence[tuple[int, str]] = (),
    *,
    jobs: Sequence[FoundJob] = (),
    **review: Any,
) -> Response:
    return page.render(
        "offers/upload.html",
        422 if faults or review else 200,
        listed=item,
        headings=list(ListReader(item, page.translate).headings.values()),
        typed=posted,
        key=str(uuid.uuid4()),
        faults=faults,
        jobs=jobs,
        wrong_lines=_group(errors),
        max_rows=MAX_ROWS,
        max_title=MAX_TITLE,
        **(review or {"review": None, "sections": [], "undecided": []}),
    )
