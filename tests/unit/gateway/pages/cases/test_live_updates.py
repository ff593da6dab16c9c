"""Live updates of open case pages by server-sent events (SSE): who gets them, what they contain, how they end, and that
a thousand open pages cost little."""

from __future__ import annotations

import asyncio
import json
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from aiormq.exceptions import ChannelAccessRefused

from contracts.errors import NotFound, NotPermitted, SessionEnded
from gateway.live_updates import broker_listener, streams
from gateway.live_updates.listeners import MOST_OF_A_SESSION, Listener, Listeners, TooManyListeners
from gateway.live_updates.streams import BEAT, OVER, news_for
from gateway.pages.cases import live_updates
from gateway.rpc.calls import ConnectionLost
from tests.support.gateway.channels import session_of
from tests.support.gateway.fakes import FILE
from tests.support.gateway.sessions import EMPTY, signed_in

EVENT = json.loads(Path("tests/contract/golden/case.accepted.json").read_text())
SECONDS = 30
"""How many seconds a test waits at most. Only a test that hangs waits for so long."""


async def unasked() -> int:
    raise AssertionError


async def forever() -> bool:
    return True


async def never() -> bool:
    return False


def event(number: str, sequence: int) -> bytes:
    return json.dumps(EVENT | {"subject": number, "sequence": sequence}).encode()


def test_a_thousand_pages_hear_of_their_own_case_only() -> None:
    pages, changed = 1_000, 500

    async def first_news(listener: Listener) -> bytes:
        stream = news_for(listener, unasked, forever)
        assert await anext(stream) == BEAT
        return await anext(stream)

    async def play() -> list[asyncio.Task[bytes]]:
        listeners = Listeners()
        waiting = [
            asyncio.create_task(first_news(listeners.add(f"{number}", f"session {number}", 1)))
            for number in range(pages)
        ]
        await asyncio.sleep(0)
        for number in range(changed):
            # the page already shows its first entry
            broker_listener.tell(listeners, event(f"{number}", 1))
            broker_listener.tell(listeners, event(f"{number}", 2))
        async with asyncio.timeout(SECONDS):
            told = await asyncio.gather(*waiting[:changed])
        assert set(told) == {b"id: 2\ndata: changed\n\n"}
        assert len(listeners) == pages
        silent = waiting[changed:]
        assert not any(each.done() for each in silent)
        for each in silent:
            each.cancel()
        return silent

    assert asyncio.run(play())


def test_who_acts_for_the_applicant_does_not_hear_that_they_have_rated() -> None:
    listeners = Listeners()
    own = listeners.add("1", "session", 1)
    agents = listeners.add("1", "another session", 1, is_for_another=True)
    for sequence, type_ in enumerate(("case.rated", "case.rectification-opened"), 2):
        broker_listener.tell(
            listeners, json.dumps(EVENT | {"subject": "1", "sequence": sequence, "type": type_}).encode()
        )
    assert (own.newest, agents.newest) == (3, 0)
    broker_listener.tell(listeners, event("1", 4))
    assert (own.newest, agents.newest) == (4, 4)


def test_what_was_lost_at_the_broker_is_asked_for() -> None:
    async def play() -> None:
        listeners = Listeners()
        stream = news_for(listeners.add("1", "session", 3), partial(asyncio.sleep, 0, 5), forever)
        assert await anext(stream) == BEAT
        listeners.doubt()
        async with asyncio.timeout(SECONDS):
            assert await anext(stream) == b"id: 5\ndata: changed\n\n"

    asyncio.run(play())


def test_a_stream_beats_while_the_session_lives_and_says_that_it_is_over() -> None:
    async def play(may_go_on: Any) -> bytes:
        stream = news_for(Listeners().add("1", "session", 1), unasked, may_go_on, seconds=0.01)
        await anext(stream)
        return await anext(stream)

    assert asyncio.run(play(forever)) == BEAT
    assert asyncio.run(play(never)) == OVER


def test_a_session_has_some_pages_that_listen_and_leaves_nothing_behind() -> None:
    listeners = Listeners()
    there = [listeners.add(f"{number}", "session", 1) for number in range(MOST_OF_A_SESSION)]
    with pytest.raises(TooManyListeners):
        listeners.add("one more", "session", 1)
    assert listeners.add("1", "another session", 1)
    assert listeners.are_there.is_set()
    listeners.remove(there[0])
    assert listeners.add("one more", "session", 1)


class Refusing:
    """A fake broker that cannot be used. It is down, or still has the accounts of a previous version."""

    def __init__(self, error: Exception) -> None:
        self.error, self.asked = error, asyncio.Event()

    async def open_channel(self) -> Any:
        self.asked.set()
        raise self.error


@pytest.mark.parametrize("error", [ConnectionLost(), ChannelAccessRefused("403")])
def test_nobody_is_bothered_by_a_broker_that_does_not_tell(error: Exception) -> None:
    async def play() -> None:
        listeners, broker = Listeners(), Refusing(error)
        task = asyncio.create_task(broker_listener.keep_hearing(broker, listeners))
        await asyncio.sleep(0)
        assert not broker.asked.is_set(), "the gateway does not subscribe while no page is open"
        listeners.add("1", "session", 1)
        async with asyncio.timeout(SECONDS):
            await broker.asked.wait()
        await asyncio.sleep(0)
        assert not task.done()
        task.cancel()

    asyncio.run(play())


@pytest.fixture(autouse=True)
def _looks_often(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(live_updates, "news_for", partial(news_for, seconds=0.01))
    assert streams.CHECK_SECONDS > 1


def test_the_page_hears_at_once_what_it_has_missed_until_its_session_ends() -> None:
    rpc, door = signed_in({})

    def end_session(_: str) -> int:
        door.app.state.web_sessions.forget("w-1")
        rpc.answers["identity.get_web_session"] = SessionEnded()
        return 3

    rpc.answers["cases.get_version"] = end_session
    answer = door.get("/cases/OH-1/news?seen=1")
    assert answer.text == ":\n\nid: 3\ndata: changed\n\nevent: over\ndata: over\n\n"
    assert answer.headers["content-type"].startswith("text/event-stream")
    assert answer.headers["x-accel-buffering"] == "no"
    assert "no-store" in answer.headers["cache-control"]
    assert len(door.app.state.listeners) == 0
    # an open page alone does not prolong the session
    assert rpc.of("identity.get_web_session") == [("w-1", {"is_idle": True})] * 2


def test_what_an_open_page_has_asked_answers_no_click() -> None:
    rpc, door = signed_in({"cases.get_version": NotFound("case", "OH-1"), "cases.list_cases": EMPTY})
    door.get("/cases/OH-1/news")
    door.get("/cases")
    assert rpc.of("identity.get_web_session") == [("w-1", {"is_idle": True}), ("w-1",)]


@pytest.mark.parametrize(("error", "status"), [(NotFound("case", "OH-1"), 404), (NotPermitted("get_version"), 403)])
def test_who_may_not_see_the_case_hears_nothing(error: Exception, status: int) -> None:
    _, door = signed_in({"cases.get_version": error})
    assert door.get("/cases/OH-1/news").status_code == status
    assert len(door.app.state.listeners) == 0


def test_nobody_hears_without_a_session_or_at_a_kiosk() -> None:
    rpc, door = signed_in({"cases.get_version": 3, "cases.get_case_file": FILE})
    assert 'data-news="/cases/OH-1/news" data-seen="1"' in door.get("/cases/OH-1").text
    door.cookies.clear()
    assert door.get("/cases/OH-1/news").text == OVER.decode()
    door.cookies.set("onehall_kiosk", "k-1")
    rpc.answers["identity.get_web_session"] = session_of("kiosk")
    assert door.get("/kiosk/cases/OH-1/news").status_code == 404
    assert "data-news" not in door.get("/kiosk/cases/OH-1").text
    assert not rpc.of("cases.get_version")
