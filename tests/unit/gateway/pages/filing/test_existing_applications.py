"""Duplicate applications: applicants read what they have already, and staff read which other case has the same number.
Nobody is kept from going on."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import CATALOGUES
from tests.support.gateway.applicant_client import EN, KEY, FakeDraft, Filled
from tests.support.gateway.channels import at, session_of
from tests.support.gateway.counter import ANSWERS, FORM, serving
from tests.support.gateway.fakes import CASE, EMPTY_START, FILE, ITEM, NAME
from tests.support.gateway.sessions import signed_in

translate = CATALOGUES["en"]
AT = "2026-11-24T02:00:00Z"
HELD = {"number": "OH-7", "joint": None, "item_name": NAME, "is_open": True, "submitted_at": AT, "valid_until": None}
START = EMPTY_START | {"item": ITEM, "known": {"answers": {}, "sources": {}}, "existing": [HELD]}
COUNTED = ITEM | {"counts_once": [{"answers": ["full_name"]}]}
REPEAT = {
    "answers": ["full_name"],
    "number": "OH-8",
    "department": "civil-affairs",
    "region": "511602",
    "may_open": True,
    "item_name": NAME,
    "status": "closed",
    "decision": "approved",
    "outcome": "approved",
    "submitted_at": AT,
    "valid_until": None,
}
HIDDEN = REPEAT | dict.fromkeys(("item_name", "status", "decision", "submitted_at"), None) | {"may_open": False}


@pytest.mark.parametrize("place", ["", "/app", "/kiosk"])
@pytest.mark.parametrize("has_draft", [False, True])
def test_people_read_what_they_have_before_the_first_question(place: str, *, has_draft: bool) -> None:
    drafts = [FakeDraft().draft] if has_draft else []
    item = ITEM | {"channels": ["web", "app", "kiosk"]}
    answers = FakeDraft(item).answers | {"cases.get_start": START | {"item": item, "drafts": drafts}}
    if place:
        session = session_of(place.strip("/")) | ({"client": "app-pages"} if place == "/app" else {})
        _, gateway = at(f"onehall_{place.strip('/')}", answers | {"identity.get_web_session": session})
    else:
        _, gateway = signed_in(answers)
    page = gateway.get(
        f"{place}/apply/{ITEM['code']}" if place == "/kiosk" else f"{place}/items/{ITEM['code']}/apply", headers=EN
    )
    assert f'href="{place}/cases/OH-7"' in page.text
    assert translate("applied-before.title") in page.text


def test_a_part_that_waits_leads_to_its_joint_case() -> None:
    waiting = HELD | {"number": None, "joint": "OH-9"}
    _, gateway = signed_in({"cases.get_start": START | {"drafts": [], "existing": [waiting]}})
    assert 'href="/joint/OH-9"' in gateway.get(f"/items/{ITEM['code']}/apply", headers=EN).text


@pytest.mark.parametrize("page", ["questions/1", "check"])
def test_leftover_draft_links_to_the_case_filed_since(page: str) -> None:
    _, gateway = signed_in(FakeDraft(filed_as="OH-7").answers)
    shown = gateway.get(f"/drafts/{KEY}/{page}", headers=EN).text
    assert 'href="/cases/OH-7"' in shown
    assert translate("applied-before.since") in shown


@pytest.mark.parametrize(("repeat", "is_link"), [(REPEAT, True), (HIDDEN, False)])
@pytest.mark.parametrize("status", ["submitted", "closed"])
def test_an_officer_reads_which_other_case_has_the_number(
    repeat: dict[str, Any], status: str, *, is_link: bool
) -> None:
    case = CASE | {
        "status": status,
        "applicant": "somebody",
    }
    if status == "closed":
        case |= {"decision": "approved", "outcome": "approved"}
    file = FILE | {"case": case, "repeats": [repeat], "actions": []}
    more = {"rating.list_encounters": {"items": []}}
    _, gateway = signed_in({"cases.get_case_file": file} | more, roles=["officer"], department="civil-affairs")
    page = gateway.get("/cases/OH-1", headers=EN).text
    assert "OH-8" in page
    assert ('href="/cases/OH-8"' in page) is is_link
    assert translate("staff-case.all-there") not in page


def test_clerk_is_warned_of_a_duplicate_before_filing_and_may_continue() -> None:
    draft = FakeDraft(COUNTED)
    rpc, gateway = serving(**draft.answers, **{"cases.get_repeats": [REPEAT]})
    typed = Filled(gateway.get(FORM, headers=EN).text).fields | ANSWERS | {"wish": "accept", "_every_paper": "1"}
    warning = gateway.post(FORM, data=typed, headers=EN)
    assert 'href="/cases/OH-8"' in warning.text
    assert rpc.of("cases.submit_application") == []
    assert rpc.of("cases.get_repeats")[0][2] == KEY
    again = Filled(warning.text).fields | {"wish": "accept", "_every_paper": "1"}
    assert gateway.post(FORM, data=again, headers=EN).headers["location"] == "/hall/visit/cases/OH-1/receipt"


def test_clerk_is_warned_of_unseen_originals_and_a_duplicate_together() -> None:
    document = {"code": "lease", "name": NAME, "required": True, "source": "applicant", "accept": ["pdf"]}
    draft = FakeDraft(COUNTED | {"documents": [document]})
    rpc, gateway = serving(**draft.answers, **{"cases.get_repeats": [REPEAT]})
    typed = Filled(gateway.get(FORM, headers=EN).text).fields | ANSWERS | {"wish": "accept"}
    warning = gateway.post(FORM, data=typed, headers=EN)
    assert 'href="/cases/OH-8"' in warning.text
    assert translate("counter.look-at") in warning.text
    again = Filled(warning.text).fields | {"wish": "accept", "_every_paper": "1"}
    assert gateway.post(FORM, data=again, headers=EN).headers["location"] == "/hall/visit/cases/OH-1/receipt"
    assert len(rpc.of("cases.submit_application")) == 1


def test_clerk_is_warned_of_a_duplicate_on_a_multi_page_form() -> None:
    draft = FakeDraft(COUNTED)
    found = {"cases.get_draft": lambda *_: draft.read() | {"repeats": [REPEAT]}}
    _, gateway = serving(**draft.answers | found)
    assert 'href="/cases/OH-8"' in gateway.get(f"/hall/visit/drafts/{KEY}/check", headers=EN).text


def test_visit_list_shows_duplicates() -> None:
    entry = {"item": ITEM["code"], "item_name": NAME, "number": "OH-1", "on": None, "status": "submitted"}
    listed = [entry | {"next": "accept", "papers": [], "due": {"on": None}, "repeats": [REPEAT, HIDDEN]}]
    _, gateway = serving(
        **{"cases.get_counter": listed, "cases.get_offered_at": {"popular": [], "themes": [], "total": 0}}
    )
    page = gateway.get("/hall/visit/", headers=EN).text
    assert 'href="/cases/OH-8"' in page
    assert translate.word("department", "civil-affairs") in page


def test_the_last_page_of_an_early_renewal_names_the_day_on_which_its_period_opens() -> None:
    renewal = {"renew_by": None, "is_past_renew_by": False, "too_early_until": "2027-10-25"}
    draft = FakeDraft()
    draft.item = draft.item | {"renewal": renewal}
    _, gateway = signed_in(draft.answers)
    page = gateway.get(f"/drafts/{draft.draft['id']}/check", headers={"Accept-Language": "en"}).text
    assert "the renewal period begins on 25 October 2027" in page.replace("\xa0", " ")
