"""The table of limits in the API's guide has the numbers of the code, and refusals name them."""

from __future__ import annotations

import re

import pytest

from chassis.db.rate_limits import Rule
from chassis.formats import type_detection, zip_validation
from chassis.formats.errors import FileRefused
from chassis.formats.images import conversion
from gateway.files import multipart, upload_streaming
from gateway.files.service import refusal
from gateway.http import uvicorn_protocol
from gateway.i18n import CATALOGUES
from gateway.web import csrf_and_security_headers, input_limits
from gateway.web.problems import describe_error
from onehall.contracts import errors, files, filters
from onehall.contracts.questions import DEFAULT_ROWS, MAX_ROWS
from services.cases.casework.progress.codes import PROGRESS_CASE, PROGRESS_IP
from services.cases.core.handling import notes
from services.cases.documents.attachments import domain as attachments
from services.cases.documents.results.rate_limits import RESULT_DOWNLOAD, VERIFY_IP
from services.cases.filing.drafts.changes import MAX_ROWS_EVER
from services.cases.filing.drafts.domain import MAX_DRAFTS
from services.cases.integrations.subscriptions import domain as subscriptions
from services.cases.lists import bulk_assignment, export
from services.cases.rules import validation
from services.identity.core.rate_limits import domain as rates
from services.rating.messages.submission import WRITING
from services.rating.pictures.commands import SENDING
from tests.support.gateway.fakes import FakeRpc, bearer, make_gateway_client
from tests.support.repository import ROOT

KB, MB, MILLION = 2**10, 2**20, 10**6
UNPACKED = (zip_validation.MAX_UNPACKED // MB, zip_validation.MAX_RATIO, zip_validation.MAX_ENTRIES)
PIXELS = (type_detection.MAX_PIXELS_SENT // MILLION, type_detection.MAX_PIXELS // MILLION)
ROWS: dict[str, tuple[int | Rule, ...]] = {
    "body, without files": (csrf_and_security_headers.MAX_BODY,),
    "headers": (csrf_and_security_headers.MAX_HEADERS // KB, uvicorn_protocol.MAX_NON_BODY_BYTES // KB),
    "a form, a draft's answers, or `granted`": (validation.MAX_BYTES // KB, validation.MAX_BYTES, validation.MAX_DEPTH),
    "rows of a group": (DEFAULT_ROWS, MAX_ROWS, validation.ROW_BYTES // KB),
    "rows ever added to one draft": (MAX_ROWS_EVER,),
    "drafts of a person": (MAX_DRAFTS,),
    "a `note`": (validation.MAX_NOTE,),
    "internal notes on a case": (notes.MAX_NOTES,),
    "one bulk assignment": (bulk_assignment.MAX_CASES, bulk_assignment.MAX_COLLEAGUES),
    "one CSV export": (export.MAX_ROWS,),
    "a file": (files.MAX_BYTES // MB,),
    "a picture, before OneHall scales it down": (files.MAX_SENT // MB, conversion.MAX_PAGES, *PIXELS),
    "a DOCX or OFD when it is unpacked": UNPACKED,
    "files of a document": (attachments.MAX_FILES_PER_DOCUMENT,),
    "files of a draft, a case or one correction": (attachments.MAX_FILES, attachments.MAX_TOTAL_BYTES // MB),
    "files of a draft, if each row needs a document": (attachments.MAX_ROW_FILES,),
    "files in all drafts of a person": (attachments.MAX_UNFILED_BYTES // MB,),
    "unfinished uploads of a person": (attachments.MAX_CONCURRENT_UPLOADS,),
    "parts of a resumable upload": (attachments.MAX_PARTS,),
    "text fields in a multipart upload": (multipart.MAX_FIELDS, multipart.MAX_TEXT_BYTES // MILLION),
    "a pause during an upload": (upload_streaming.IDLE_TIMEOUT_SECONDS,),
    "subscriptions of a department or organisation": (subscriptions.MAX_SUBSCRIPTIONS,),
    "new subscriptions and changed filters": (subscriptions.MAX_NEW_SUBSCRIPTIONS,),
    "a filter": (filters.MOST_VALUES, filters.MOST_PATTERNS),
    "one change of a filter": (subscriptions.MAX_CHANGED_PATTERNS,),
    "replays of a subscription": (subscriptions.REPLAY_PAUSE.seconds, subscriptions.MAX_WAITING),
    "a message or its answer": (input_limits.MAX_MESSAGE,),
    "the comment of a rating": (input_limits.MAX_COMMENT,),
    "messages that one person sends": (WRITING,),
    "pictures that one person uploads for ratings and messages": (SENDING,),
    "downloads of one result by one person": (RESULT_DOWNLOAD,),
    "searches for a person by one member of staff": (rates.PERSON_SEARCH,),
    "wrong progress codes": (PROGRESS_IP, PROGRESS_CASE),
    "wrong codes of certificates": (VERIFY_IP,),
    "a partner's filings whose name and ID number do not match": (rates.PARTNER_NAMES, rates.PARTNER_PERSON),
    "wrong secrets of a client": (rates.CLIENT,),
}


def numbers_in(text: str) -> set[int]:
    return {int(each.replace(",", "")) for each in re.findall(r"\d[\d,]*", text)}


def test_the_guide_has_the_limits_of_the_code() -> None:
    guide = (ROOT / "docs/integrate/api/limits.md").read_text()
    table = dict(re.findall(r"^\| (.+?) \| (.+?) \| .+ \|$", guide, re.MULTILINE))
    expected = {row: {each.burst if isinstance(each, Rule) else each for each in ROWS[row]} for row in ROWS}
    assert input_limits.MAX_DEPTH == validation.MAX_DEPTH
    assert [row for row in ROWS if not expected[row] <= numbers_in(table[row])] == []


def test_validation_message_names_the_limit_in_every_language() -> None:
    too_large = refusal(FileRefused("too-large"), {"types": ["pdf"], "extension": "pdf", "most_bytes": 7 * MB})
    examples = [
        (
            validation.field_error("", "maxBytes", validation.MAX_BYTES),
            {validation.MAX_BYTES, validation.MAX_BYTES // KB},
        ),
        (validation.field_error("", "maxDepth", validation.MAX_DEPTH), {validation.MAX_DEPTH}),
        (too_large.faults[0], {7}),
        (
            validation.field_error("", "file", "too-large"),
            {files.MAX_BYTES // MB, files.MAX_SENT // MB, conversion.MAX_PAGES},
        ),
        (validation.field_error("", "file", "zip-bomb"), set(UNPACKED)),
        (validation.field_error("", "file.parts", attachments.MAX_PARTS), {attachments.MAX_PARTS}),
    ]
    texts = [
        (describe_error(error, translate), numbers) for error, numbers in examples for translate in CATALOGUES.values()
    ]
    assert [text for text, numbers in texts if not numbers <= numbers_in(text)] == []
    assert set(PIXELS) <= numbers_in(describe_error(validation.field_error("", "file", "image-size"), CATALOGUES["en"]))


@pytest.mark.parametrize(
    "error",
    [
        *(errors.TooManyDrafts, errors.TooManyUploads, errors.TooManySubscriptions, errors.TooManyNewSubscriptions),
        *(errors.TooManyWaiting, errors.ReplayTooSoon, errors.TooManyAttempts),
    ],
)
def test_the_detail_of_a_refusal_names_the_limit(error: type[Exception]) -> None:
    client = make_gateway_client(FakeRpc({"cases.get_case": error(47)}))
    for language in CATALOGUES:
        problem = client.get("/api/v1/cases/OH-1", headers=bearer() | {"Accept-Language": language}).json()
        assert 47 in numbers_in(problem["detail"]), language


def test_a_page_names_the_limit_too() -> None:
    client = make_gateway_client(FakeRpc({"cases.list_items": errors.TooManyDrafts(47)}))
    page = client.get("/?q=permit&lang=en", headers={"Accept": "text/html"})
    assert CATALOGUES["en"]("problem.too-many-drafts.detail", limit=47) in page.text
