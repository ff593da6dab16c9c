"""The table of limits in the API's guide has the numbers of the code, and refusals name them."""

from __future__ import annotations

import re

import pytest

from chassis.db.rate_limits import Rule
from contracts import errors, files, filters
from gateway import input_limits
from gateway.files import multipart, type_detection, upload_streaming, zip_validation
from gateway.files.errors import FileRefused
from gateway.files.images import conversion
from gateway.files.service import refusal
from gateway.http import server
from gateway.i18n import CATALOGUES
from gateway.problems import sentence
from gateway.web import csrf
from services.cases import validation
from services.cases.attachments import domain as attachments
from services.cases.casework import notes
from services.cases.drafts.domain import MOST_DRAFTS
from services.cases.lists import bulk_assignment, export
from services.cases.progress.codes import PROGRESS_ADDRESS, PROGRESS_CASE
from services.cases.results.rate_limits import RESULT_DOWNLOAD, VERIFY_ADDRESS
from services.cases.subscriptions import domain as subscriptions
from services.identity.rate_limits import domain as rates
from services.rating.messages.submission import WRITING
from services.rating.pictures.commands import SENDING
from tests.support.gateway.fakes import FakeRpc, bearer, make_door
from tests.support.repository import ROOT

KB, MB, MILLION = 2**10, 2**20, 10**6
UNPACKED = (zip_validation.MOST_UNPACKED // MB, zip_validation.MOST_RATIO, zip_validation.MOST_ENTRIES)
PIXELS = (type_detection.MOST_PIXELS_SENT // MILLION, type_detection.MOST_PIXELS // MILLION)
ROWS: dict[str, tuple[int | Rule, ...]] = {
    "body, without files": (csrf.MAX_BODY,),
    "headers": (csrf.MAX_HEADERS // KB, server.MAX_BESIDE_BODY // KB),
    "a form, a draft's answers, or `granted`": (validation.MAX_BYTES // KB, validation.MAX_BYTES, validation.MAX_DEPTH),
    "drafts of a person": (MOST_DRAFTS,),
    "a `note`": (validation.MAX_NOTE,),
    "internal notes on a case": (notes.MOST,),
    "one assignment": (bulk_assignment.MOST, bulk_assignment.MOST_COLLEAGUES),
    "one CSV export": (export.MOST_ROWS,),
    "a file": (files.MAX_BYTES // MB,),
    "a picture, which is made smaller": (files.MAX_SENT // MB, conversion.MOST_PAGES, *PIXELS),
    "a DOCX or OFD when it is unpacked": UNPACKED,
    "files of a document": (attachments.MOST_OF_A_DOCUMENT,),
    "files of a draft or a case": (attachments.MOST_FILES, attachments.MOST_BYTES // MB),
    "files in all drafts of a person": (attachments.MOST_UNFILED_BYTES // MB,),
    "unfinished uploads of a person": (attachments.MOST_UPLOADING,),
    "parts of a resumable upload": (attachments.MOST_PARTS,),
    "other fields of a form with files": (multipart.MOST_FIELDS, multipart.MOST_TYPED // MILLION),
    "an upload without data": (upload_streaming.SILENCE_SECONDS,),
    "subscriptions of an owner": (subscriptions.MOST_SUBSCRIPTIONS,),
    "new subscriptions and changed filters": (subscriptions.MOST_NEW_SUBSCRIPTIONS,),
    "a filter": (filters.MOST_VALUES, filters.MOST_PATTERNS),
    "one change of a filter": (subscriptions.MOST_CHANGED,),
    "replays of a subscription": (subscriptions.REPLAY_PAUSE.seconds, subscriptions.MOST_WAITING),
    "a message or its answer": (input_limits.MAX_MESSAGE,),
    "the comment of a rating": (input_limits.MAX_COMMENT,),
    "messages of a person": (WRITING,),
    "pictures of a person": (SENDING,),
    "downloads of one result by one person": (RESULT_DOWNLOAD,),
    "searches for a person by one member of staff": (rates.PERSON_SEARCH,),
    "wrong progress codes": (PROGRESS_ADDRESS, PROGRESS_CASE),
    "wrong codes of certificates": (VERIFY_ADDRESS,),
    "wrong names from a partner": (rates.PARTNER_NAMES, rates.PARTNER_PERSON),
    "wrong secrets of a client": (rates.CLIENT,),
}


def numbers_in(text: str) -> set[int]:
    return {int(each.replace(",", "")) for each in re.findall(r"\d[\d,]*", text)}


def test_the_guide_has_the_limits_of_the_code() -> None:
    guide = (ROOT / "docs/integrate/README.md").read_text()
    table = dict(re.findall(r"^\| (.+?) \| (.+?) \| .+ \|$", guide, re.MULTILINE))
    expected = {row: {each.burst if isinstance(each, Rule) else each for each in ROWS[row]} for row in ROWS}
    assert input_limits.MAX_DEPTH == validation.MAX_DEPTH
    assert [row for row in ROWS if not expected[row] <= numbers_in(table[row])] == []


def test_the_text_of_a_fault_names_the_limit_in_every_language() -> None:
    too_large = refusal(FileRefused("too-large"), {"types": ["pdf"], "extension": "pdf", "most_bytes": 7 * MB})
    faults = [
        (validation.fault("", "maxBytes", validation.MAX_BYTES), {validation.MAX_BYTES, validation.MAX_BYTES // KB}),
        (validation.fault("", "maxDepth", validation.MAX_DEPTH), {validation.MAX_DEPTH}),
        (too_large.faults[0], {7}),
        (
            validation.fault("", "file", "too-large"),
            {files.MAX_BYTES // MB, files.MAX_SENT // MB, conversion.MOST_PAGES},
        ),
        (validation.fault("", "file", "zip-bomb"), set(UNPACKED)),
        (validation.fault("", "file.parts", attachments.MOST_PARTS), {attachments.MOST_PARTS}),
    ]
    texts = [(sentence(fault, say), numbers) for fault, numbers in faults for say in CATALOGUES.values()]
    assert [text for text, numbers in texts if not numbers <= numbers_in(text)] == []
    assert set(PIXELS) <= numbers_in(sentence(validation.fault("", "file", "image-size"), CATALOGUES["en"]))


@pytest.mark.parametrize(
    "error",
    [
        *(errors.TooManyDrafts, errors.TooManyUploads, errors.TooManySubscriptions, errors.TooManyNewSubscriptions),
        *(errors.TooManyWaiting, errors.ReplayTooSoon, errors.TooManyAttempts),
    ],
)
def test_the_detail_of_a_refusal_names_the_limit(error: type[Exception]) -> None:
    door = make_door(FakeRpc({"cases.get_case": error(47)}))
    for language in CATALOGUES:
        problem = door.get("/api/v1/cases/OH-1", headers=bearer() | {"Accept-Language": language}).json()
        assert 47 in numbers_in(problem["detail"]), language


def test_a_page_names_the_limit_too() -> None:
    door = make_door(FakeRpc({"cases.list_items": errors.TooManyDrafts(47)}))
    page = door.get("/?q=permit&lang=en", headers={"Accept": "text/html"})
    assert CATALOGUES["en"]("problem.too-many-drafts.detail", limit=47) in page.text
