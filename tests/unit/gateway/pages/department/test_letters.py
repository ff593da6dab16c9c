"""Letters at the gateway: the PDF whose address must be visible in the envelope's window, and the pages of officers and
recipients."""

from __future__ import annotations

import io
from datetime import date
from typing import Any

import pytest
from pypdf import PdfReader, Transformation
from pypdf.generic import ContentStream

from gateway.i18n import CATALOGUES
from gateway.pages.account import notification_preferences
from gateway.pages.department import letters as pages
from gateway.printing import pdf, templates
from gateway.printing.letters import postal_addresses, template_context
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.notify.kinds import topics
from services.notify.letters import domain
from tests.support.gateway.channels import at, session_of, visit_of
from tests.support.gateway.fakes import FakeRpc, web_session
from tests.support.gateway.sessions import signed_in

NAME = {"zh-Hans": "市民中心", "zh-Hant": "市民中心", "en": "Civic Centre hall"}
CHINESE = {
    "addressee": "王小兰",
    "street": "人民路12号\n3栋501室",
    "region": "四川省广安市广安区",
    "postal_code": "638000",
    "country": "CN",
}
GERMAN = {
    "addressee": "Erika Mustermann",
    "street": "Heidestraße 17",
    "region": "Köln",
    "postal_code": "51147",
    "country": "DE",
}
LETTER: dict[str, Any] = {
    "letter": "3F2A-91BC-4D07",
    "number": "202612200000018",
    "locale": "en",
    "name": "Erika Mustermann",
    "subject": "Please correct your application",
    "body": "Something is missing.\n\n- Photo\n- Lease\n\n#panic(1) *plain* $x$",
    "link": "https://hall.example/cases/202612200000018",
    "address": GERMAN,
    "department": "civil-affairs",
    "department_name": {},
    "hall_name": NAME,
}
BATCH = "1f0b7c9a-52d1-4f7e-8f3a-7f1d0a2b3c4d"
LISTED: dict[str, Any] = {
    "items": [{"letter": "3F2A-91BC-4D07", "event": "case.approved", "number": "N-1", "at": "2026-12-18T01:02:03Z"}],
    "more": 3,
    "batches": [{"id": BATCH, "printed_at": "2026-12-18T01:02:03Z", "letters": 14}],
}
MILLIMETRES = 25.4 / 72
WINDOW = (20, 50, 100, 90)
"""The part of a letter that can always be seen through the window of the envelope, wherever the sheet slips. The window
has 90 x 45 mm. The numbers are the left, top, right and bottom edges of this part, in millimetres."""


def make_pdf(*letters: dict[str, Any]) -> bytes:
    return pdf.render(template_context.template_data(letters, CATALOGUES["en"], date(2026, 12, 20)), templates.LETTERS)


def texts_of(document: bytes) -> list[str]:
    return [" ".join(page.extract_text().split()) for page in PdfReader(io.BytesIO(document)).pages]


def position_of(document: bytes, needle: str) -> tuple[float, float]:
    """Return where the text `needle` begins on the first page of a PDF, in millimetres from the left and from the
    top."""
    page, found = PdfReader(io.BytesIO(document)).pages[0], []

    def visit(text: str, cm: list[float], tm: list[float], *_: Any) -> None:
        if needle in text:
            x, y = tm[4] * cm[0] + tm[5] * cm[2] + cm[4], tm[4] * cm[1] + tm[5] * cm[3] + cm[5]
            found.append((x * MILLIMETRES, (float(page.mediabox.height) - y) * MILLIMETRES))

    page.extract_text(visitor_text=visit)
    return found[0]


@pytest.mark.parametrize(
    ("address", "lines"),
    [
        (CHINESE, ["638000", "四川省广安市广安区人民路12号", "3栋501室", "王小兰"]),
        (GERMAN, ["Erika Mustermann", "Heidestraße 17", "51147 Köln", "GERMANY 德国"]),
        (
            GERMAN | {"region": "New York, NY", "postal_code": "10001", "country": "US"},
            ["Erika Mustermann", "Heidestraße 17", "New York, NY 10001", "UNITED STATES 美国"],
        ),
        (
            CHINESE | {"street": "彌敦道1號", "region": "九龍", "postal_code": "", "country": "HK"},
            ["HONG KONG SAR CHINA 中国香港特别行政区", "九龍彌敦道1號", "王小兰"],
        ),
    ],
)
def test_postal_address_is_formatted_for_its_country(address, lines):
    assert postal_addresses.lines_of(address) == lines


def test_a_long_word_in_an_address_stays_within_the_window():
    street = "Rindfleischetikettierungsüberwachungsaufgabenübertragungsstraße"
    text = PdfReader(io.BytesIO(make_pdf(LETTER | {"address": GERMAN | {"street": street}}))).pages[0].extract_text()
    assert street not in text
    assert street in text.replace("\n", "")


def test_each_letter_has_a_page_in_the_language_of_its_recipient():
    document = make_pdf(LETTER, LETTER | {"locale": "zh-Hans", "name": "王小兰", "address": CHINESE})
    english, chinese = texts_of(document)
    for part in ("Dear Erika Mustermann,", "#panic(1) *plain* $x$", LETTER["link"], "Letter 3F2A-91BC-4D07"):
        assert part in english
    assert "Civic Centre hall" in english
    assert "王小兰，您好：" in chinese
    assert b"/FontFile" in document
    assert document == make_pdf(LETTER, LETTER | {"locale": "zh-Hans", "name": "王小兰", "address": CHINESE})


@pytest.mark.parametrize("length", [1, 8])
def test_the_address_is_in_the_window_of_the_envelope_and_nothing_else(length):
    long = {"street": "\n".join(["Road and house " * 2] * 3)} if length > 1 else {}
    document = make_pdf(LETTER | {"address": GERMAN | long})
    left, top, right, bottom = WINDOW
    for line in postal_addresses.lines_of(GERMAN | long):
        x, y = position_of(document, line.split()[0])
        assert left < x < right, line
        assert top < y < bottom, line
    assert position_of(document, "Please")[1] > bottom + 5, "the sheet may slip by five millimetres in the envelope"
    assert position_of(document, "202612200000018")[0] > right + 10


def test_the_sheet_has_marks_where_it_is_folded_for_the_envelope():
    page = PdfReader(io.BytesIO(make_pdf(LETTER))).pages[0]
    transforms, before, marks = [Transformation()], (0, 0), set()
    for operands, operator in ContentStream(page.get_contents(), page.pdf).operations:
        numbers = [float(each) for each in operands] if operator in (b"cm", b"m", b"l") else []
        if operator == b"q":
            transforms.append(transforms[-1])
        elif operator == b"Q":
            transforms.pop()
        elif operator == b"cm":
            transforms[-1] = Transformation(tuple(numbers)).transform(transforms[-1])
        elif numbers:
            x, y = transforms[-1].apply_on(numbers)
            here = round(x * MILLIMETRES), round((float(page.mediabox.height) - y) * MILLIMETRES)
            if operator == b"l" and here[0] <= 10:
                marks.add((*before, *here))
            before = here
    assert marks == {(5, 105, 10, 105), (5, 210, 10, 210)}


def officer(answers: dict[str, Any]) -> tuple[FakeRpc, Any]:
    session = web_session(roles=["officer"], department="civil-affairs")
    return signed_in({"identity.get_web_session": session, "notify.list_letters": LISTED} | answers)


def test_an_officer_prepares_prints_and_posts(monkeypatch):
    rpc, gateway = officer(
        {
            "notify.begin_letter_batch": BATCH,
            "notify.print_letter_batch": {"items": [LETTER]},
            "notify.post_letter_batch": 1,
        }
    )
    page = gateway.get("/department/letters", headers={"Accept-Language": "en"}).text
    assert "N-1" in page
    assert "More letters are waiting: 3." in page
    assert gateway.post("/department/letters/batches").headers["location"] == "/department/letters#batches"
    url = f"/department/letters/batches/{BATCH}/letters.pdf"
    assert url in page
    printed = gateway.get(url)
    assert printed.headers["content-type"] == "application/pdf"
    assert printed.headers["cache-control"] == "no-store"
    assert "Erika Mustermann" in texts_of(printed.content)[0]
    assert gateway.get(url, headers={"Sec-Fetch-Site": "cross-site"}).headers["location"] == "/department/letters"
    assert gateway.post(f"/department/letters/batches/{BATCH}/posted").headers["location"].endswith("?done=posted")
    assert rpc.of("notify.print_letter_batch") == rpc.of("notify.post_letter_batch") == [(BATCH,)]


def test_empty_or_obsolete_batch_shows_a_message():
    _, gateway = officer({"notify.begin_letter_batch": None, "notify.print_letter_batch": NotFound("batch", "")})
    english = {"Accept-Language": "en"}
    there = gateway.post("/department/letters/batches").headers["location"]
    assert "There are no more letters to print." in gateway.get(there, headers=english).text
    there = gateway.get(f"/department/letters/batches/{BATCH}/letters.pdf").headers["location"]
    assert "no longer need to be sent" in gateway.get(there, headers=english).text


def test_returned_letter_is_recorded_or_an_error_is_shown():
    rpc, gateway = officer({"notify.note_returned_letter": None})
    posted = {"letter": "3F2A-91BC-4D07", "reason": "moved"}
    assert gateway.post("/department/letters/returned", data=posted).status_code == 303
    assert rpc.of("notify.note_returned_letter") == [("3F2A-91BC-4D07", "moved")]
    rpc.answers["notify.note_returned_letter"] = InvalidInput(
        [{"pointer": "/letter", "rule": "postedLetter", "value": None}]
    )
    page = gateway.post("/department/letters/returned", data=posted, headers={"Accept-Language": "en"})
    assert page.status_code == 422
    assert "We have not posted a letter with this number." in page.text
    assert 'value="3F2A-91BC-4D07"' in page.text


def test_letters_page_returns_403_without_permission():
    _, gateway = signed_in({"notify.list_letters": NotPermitted("print_letters")})
    assert gateway.get("/department/letters").status_code == 403


def test_page_constants_match_those_of_notify():
    assert pages.RETURN_REASONS == domain.CAME_BACK
    assert notification_preferences.BY_LETTER == topics.BY_LETTER


def test_letters_are_offered_only_for_topics_that_support_them():
    chosen = {"locale": "en", "channels": ["inbox"], "topics": {}, "offered": ["inbox", "mail", "letter"]}
    chosen |= {"time_zone": "Asia/Shanghai", "quiet_hours": None, "digest": None, "without_address": []}
    _, gateway = signed_in({"notify.get_preferences": chosen})
    page = gateway.get("/inbox/preferences").text
    assert 'id="by-action-letter"' in page
    assert 'id="by-drafts-letter"' not in page
    assert 'href="/account/postal-address"' in page


@pytest.mark.parametrize(("there", "cookie"), [("/account", "onehall_web"), ("/hall/visit", "onehall_visit")])
def test_the_postal_address_is_given_by_its_owner_or_by_a_clerk_for_the_citizen(there, cookie):
    channel = "web" if there == "/account" else "hall"
    by = {} if channel == "web" else {"act": {"sub": "a-clerk"}}
    session = session_of(channel, **by) | {"ends_at": "2126-01-01T00:00:00+00:00"}
    visit = visit_of(session["access_token"], ends_at=session["ends_at"])
    answers = {"identity.get_web_session": session, "identity.get_visit": visit}
    saving = {"identity.set_postal_address": None, "identity.remove_postal_address": None}
    rpc, gateway = at(cookie, answers | saving | {"identity.get_postal_address": None})
    page = gateway.get(f"{there}/postal-address").text
    assert 'value="CN" selected' in page
    assert "/remove" not in page
    rpc.answers["identity.get_postal_address"] = CHINESE
    page = gateway.get(f"{there}/postal-address").text
    assert 'value="四川省广安市广安区"' in page
    assert f'action="{there}/postal-address/remove"' in page
    saved = gateway.post(f"{there}/postal-address", data=GERMAN)
    assert saved.headers["location"] == f"{there}/postal-address?done=saved"
    [(address,)] = rpc.of("identity.set_postal_address")
    assert address == GERMAN
    [actor] = {actor for name, _, actor in rpc.calls if name == "identity.set_postal_address"}
    assert actor.act == (None if channel == "web" else "a-clerk")
    assert gateway.post(f"{there}/postal-address/remove").headers["location"].endswith("?done=removed")
    rpc.answers["identity.set_postal_address"] = InvalidInput(
        [{"pointer": "/postal_code", "rule": "format", "value": "postal_code"}]
    )
    refused = gateway.post(f"{there}/postal-address", data=CHINESE | {"postal_code": "1<b>"})
    assert refused.status_code == 422
    assert 'value="1&lt;b&gt;"' in refused.text
    assert 'id="postal_code-fault"' in refused.text
