"""The page of somebody's own application: who did what for whom, and whether there is good news."""

from __future__ import annotations

import re
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest

from gateway import city
from gateway.i18n import CATALOGUES
from gateway.pages.cases.approval_banner import approval_banner_of
from tests.support.gateway.fakes import (
    CASE,
    FILE,
    HISTORY,
    ITEM,
    OFFICE,
    PLACE,
    FakeRpc,
    make_gateway_client,
    make_token,
    web_session,
)
from tests.support.gateway.sessions import signed_in

TRANSLATE = CATALOGUES["en"]
HELPER = {"id": "agent-1", "kind": "helps", "name": "Li Na", "item": None, "number": None}
RESULT = {"name": {"en": "Residence permit"}, "electronic": True}


def shown(entry: dict[str, Any], acting: dict[str, Any] | None = None) -> str:
    session = web_session() | {"family": [HELPER]}
    file = FILE | {"history": [HISTORY[0] | {"event": "case.submitted"} | entry]}
    gateway = make_gateway_client(
        FakeRpc({"identity.get_web_session": session, "identity.get_acting": acting, "cases.get_case_file": file})
    )
    gateway.cookies.set("onehall_web", "secret")
    if acting:
        gateway.cookies.set("onehall_acting", "m-1")
    page = gateway.get("/cases/OH-1?lang=en").text
    event = page.partition('<p class="oh-timeline__event">')[2].partition("</p>")
    return f"{event[0]} / {event[2].partition('<strong>')[2].partition('</strong>')[0]}"


def for_wang() -> dict[str, Any]:
    token = make_token(sub="principal", client_id="web", act={"sub": "sub-1"})
    return {"access_token": token, "name": "Wang", "item": None, "number": None}


def test_history_shows_who_acted_for_whom() -> None:
    assert shown({"actor": "citizen"}) == "You applied / "
    assert shown({"actor": "agent", "agent": "agent-1"}) == "Li Na applied / for you"
    # the agent's account may have been closed
    assert shown({"actor": "agent", "agent": "agent-9"}) == "Somebody with your permission applied / for you"


def test_you_refers_to_the_reader() -> None:
    assert shown({"actor": "citizen"}, for_wang()) == "Wang applied / "
    assert shown({"actor": "agent", "agent": "sub-1"}, for_wang()) == "You applied / for Wang"
    assert (
        shown({"actor": "agent", "agent": "agent-9"}, for_wang())
        == "Somebody else with permission from Wang applied / for Wang"
    )


def test_one_history_has_the_rating_and_names_each_channel() -> None:
    steps = [
        ("case.submitted", "clerk", "hall", ["at the counter"]),
        ("case.corrected", "citizen", "app", ["in the app"]),
        ("question.answered", "clerk", "hall", ["Entered by staff"]),
        ("case.accepted", "system", "hall", []),
        ("case.approved", "officer", "web", ["Civil Affairs Bureau"]),
        ("case.rated", "citizen", "kiosk", ["at a kiosk"]),
        ("case.rating-changed", "citizen", "web", ["online"]),
    ]
    history = [
        HISTORY[0] | {"sequence": sequence, "event": event, "actor": actor, "channel": channel}
        for sequence, (event, actor, channel, _) in enumerate(steps, 1)
    ]
    history[4]["office"] = OFFICE
    _, gateway = signed_in({"cases.get_case_file": FILE | {"history": history}})
    timeline = gateway.get("/cases/OH-1?lang=en").text.partition('id="history"')[2].partition("</ol>")[0]
    labels = [re.findall('__channel">(.*?)<', entry) for entry in timeline.split("oh-timeline__event")[1:]]
    assert labels == [label for *_, label in reversed(steps)]


def good_news_title(themes: list[str], days: int = 0, *, outcome: str = "approved", **changes: object) -> str | None:
    at = (datetime.now(UTC) - timedelta(days=days)).isoformat()
    item = ITEM | {"themes": themes, "result": RESULT, "kind": "public-service"} | changes
    history = [{"event": "case.approved", "at": at}]
    found = approval_banner_of({"case": CASE | {"outcome": outcome}, "item": item, "history": history}, TRANSLATE)
    return found.title if found else None


@pytest.mark.parametrize(
    ("themes", "key"),
    [
        (["child", "registration"], "child-registration"),
        (["child", "health"], "child"),
        (["moving", "registration"], "moving"),
        (["old-age"], "other"),
    ],
)
def test_congratulation_depends_on_the_themes(themes: list[str], key: str) -> None:
    assert good_news_title(themes) == TRANSLATE(f"good.{key}", result="Residence permit")


@pytest.mark.parametrize("themes", [["death"], ["death", "child"], ["health"], ["marriage"], ["illness", "benefits"]])
def test_nobody_is_congratulated_on_something_sad(themes: list[str]) -> None:
    assert good_news_title(themes) is None


def test_nobody_is_congratulated_on_an_unknown_occasion() -> None:
    assert {good_news_title([]), good_news_title(["benefits"]), good_news_title(["old-age"], generated=True)} == {None}


def test_no_congratulation_for_an_old_revoked_or_refused_result() -> None:
    assert good_news_title(["moving"], days=40) is None
    assert good_news_title(["moving"], outcome="revoked") is None
    assert good_news_title(["moving"], outcome="refused") is None


@pytest.mark.parametrize("theme", ["moving", "death"])
@pytest.mark.parametrize("delivered_by", [None, "download"])
def test_an_approval_is_said_once_and_the_certificate_is_one_press_away(theme: str, delivered_by: str | None) -> None:
    file = FILE | {
        "case": FILE["case"]
        | {"status": "closed", "decision": "approved", "outcome": "approved", "delivered_by": delivered_by},
        "item": ITEM | {"themes": [theme], "result": RESULT},
        "history": [HISTORY[0] | {"event": "case.approved", "at": datetime.now(UTC).isoformat(), "note": None}],
        "result": {"form": "certificate", "decision": "approved", "status": "valid", "granted": []},
        "actions": [],
    }
    _, gateway = signed_in({"cases.get_case_file": file, "rating.list_encounters": {"items": []}})
    unfolded = re.sub(r"(?s)<details.*?</details>", "", gateway.get("/cases/OH-1?lang=zh-Hans").text)
    above, history = unfolded.split('id="history"')
    assert len(re.findall("批准|办好", above)) == len(re.findall("批准|办好", history)) == 1
    assert unfolded.count('class="govuk-button" href="/cases/OH-1/result"') == 1


def test_history_names_an_office_only_if_the_entry_has_one() -> None:
    offices = [{"office": OFFICE | {"name": {"en": "First office"}}}, {"office": OFFICE}, {}]
    history = [
        HISTORY[0] | {"sequence": sequence, "event": "case.accepted", "actor": "officer"} | office
        for sequence, office in enumerate(offices, 2)
    ]
    _, gateway = signed_in({"cases.get_case_file": FILE | {"history": HISTORY + history}})
    named = re.findall(r'"oh-history__channel">([^<]+)', gateway.get("/cases/OH-1?lang=en").text)
    assert named == ["Civil Affairs Bureau", "First office", "online"]


ASK, CALL, RATE = "/messages/new?case=OH-1", "tel:12345", "/cases/OH-1/encounters"
SENT, VIEWED = "/cases/OH-1/messages", "/account/access-log?number=OH-1"


@pytest.mark.parametrize(
    ("changes", "in_sight", "folded"),
    [
        ({"status": "accepted"}, [ASK, CALL], [RATE, SENT, VIEWED]),
        ({"status": "closed", "decision": "approved", "outcome": "approved"}, [ASK, RATE], [CALL, SENT, VIEWED]),
    ],
)
def test_links_that_matter_now_are_in_sight_and_the_others_are_folded(
    changes: dict[str, str], in_sight: list[str], folded: list[str]
) -> None:
    contacts = {"office": {"phone": "12345", "hours": None, "address": None}, "halls": []}
    file = FILE | {"case": CASE | changes, "contacts": contacts}
    _, gateway = signed_in({"cases.get_case_file": file, "rating.list_encounters": {"items": [], "next": None}})
    side = gateway.get("/cases/OH-1").text.partition("oh-about-case")[2].split("<details")
    assert [re.findall(r'<li><a href="([^"]+)"', part) for part in side[:2]] == [in_sight, folded]


@pytest.mark.parametrize(
    ("state", "is_in_sight"), [("ready", True), ("unannounced", False), ("under-way", False), ("to-post", False)]
)
def test_a_booking_is_in_sight_after_the_approval_only_if_there_is_something_to_collect(
    state: str, is_in_sight: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(type(city.current()), "can_book", lambda *_: True)
    case = CASE | {"status": "closed", "decision": "approved", "outcome": "approved"}
    file = FILE | {"case": case, "result_paper": {"state": state, "place": PLACE}}
    _, gateway = signed_in({"cases.get_case_file": file, "rating.list_encounters": {"items": [], "next": None}})
    in_sight, folded = gateway.get("/cases/OH-1").text.partition("oh-about-case")[2].split("<details")[:2]
    assert ("/book?" in in_sight, "/book?" in folded) == (is_in_sight, not is_in_sight)


@pytest.mark.parametrize(("way", "words"), [("post", "The result was posted"), ("counter", "You received the result")])
def test_a_result_in_the_post_is_not_called_received(way: str, words: str) -> None:
    delivery = HISTORY[0] | {"sequence": 2, "event": "case.delivered", "actor": "officer", "details": {"way": way}}
    _, gateway = signed_in({"cases.get_case_file": FILE | {"history": [*HISTORY, delivery]}})
    assert words in gateway.get("/cases/OH-1?lang=en").text
