"""Live updates of open case pages by server-sent events (SSE): who gets them, what they contain, how they end, and that
a thousand open pages cost little."""

from __future__ import annotations

import asyncio
import json
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from pika.exceptions import ChannelClosedByBroker

from gateway.pages.cases import live_updates
from gateway.rpc.calls import ConnectionLost
from gateway.web.live_updates import broker_listener, streams
from gateway.web.live_updates.listeners import MAX_PER_SESSION, Listener, Listeners, TooManyListeners
from gateway.web.live_updates.streams import HEARTBEAT, SESSION_ENDED, event_stream
from onehall.contracts.errors import NotFound, NotPermitted, SessionEnded
from tests.support.gateway.channels import session_of
from tests.support.gateway.fakes import FILE
from tests.support.gateway.sessions import EMPTY, signed_in

EVENT = json.loads(Path("tests/contract/golden/case.accepted.json").read_text())
TIMEOUT_SECONDS = 30
"""How many seconds a test waits at most. Only a test that hangs waits for so long."""


async def must_not_be_called() -> int:
    raise AssertionError


async def forever() -> bool:
    return True


async def never() -> bool:
    return False


def event(number: str, sequence: int) -> bytes:
    return json.dumps(EVENT | {"subject": number, "sequence": sequence}).encode()


def test_a_thousand_pages_get_updates_of_their_own_case_only() -> None:
    pages, changed = 1_000, 500

    async def first_update(listener: Listener) -> bytes:
        stream = event_stream(listener, must_not_be_called, forever)
        assert await anext(stream) == HEARTBEAT
        return await anext(stream)

    async def scenario() -> list[asyncio.Task[bytes]]:
        listeners = Listeners()
        waiting = [
            asyncio.create_task(first_update(listeners.add(f"{number}", f"session {number}", 1)))
            for number in range(pages)
        ]
        await asyncio.sleep(0)
        for number in range(changed):
            # the page already shows its first entry
            broker_listener.dispatch(listeners, event(f"{number}", 1))
            broker_listener.dispatch(listeners, event(f"{number}", 2))
        async with asyncio.timeout(TIMEOUT_SECONDS):
            updates = await asyncio.gather(*waiting[:changed])
        assert set(updates) == {b"id: 2\ndata: changed\n\n"}
        assert len(listeners) == pages
        silent = waiting[changed:]
        assert not any(each.done() for each in silent)
        for each in silent:
            each.cancel()
        return silent

    assert asyncio.run(scenario())


def test_agent_gets_no_update_about_the_applicants_rating() -> None:
    listeners = Listeners()
    own = listeners.add("1", "session", 1)
    agents = listeners.add("1", "another session", 1, is_for_another=True)
    for sequence, type_ in enumerate(("case.rated", "case.rectification-opened"), 2):
        broker_listener.dispatch(
            listeners, json.dumps(EVENT | {"subject": "1", "sequence": sequence, "type": type_}).encode()
        )
    assert (own.newest, agents.newest) == (3, 0)
    broker_listener.dispatch(listeners, event("1", 4))
    assert (own.newest, agents.newest) == (4, 4)


def test_version_is_fetched_when_broker_events_may_be_lost() -> None:
    async def scenario() -> None:
        listeners = Listeners()
        stream = event_stream(listeners.add("1", "session", 3), partial(asyncio.sleep, 0, 5), forever)
        assert await anext(stream) == HEARTBEAT
        listeners.resync()
        async with asyncio.timeout(TIMEOUT_SECONDS):
            assert await anext(stream) == b"id: 5\ndata: changed\n\n"

    asyncio.run(scenario())


def test_stream_sends_heartbeats_until_the_session_ends() -> None:
    async def scenario(may_go_on: Any) -> bytes:
        stream = event_stream(Listeners().add("1", "session", 1), must_not_be_called, may_go_on, seconds=0.01)
        await anext(stream)
        return await anext(stream)

    assert asyncio.run(scenario(forever)) == HEARTBEAT
    assert asyncio.run(scenario(never)) == SESSION_ENDED


def test_listeners_per_session_are_limited_and_slots_are_released() -> None:
    listeners = Listeners()
    there = [listeners.add(f"{number}", "session", 1) for number in range(MAX_PER_SESSION)]
    with pytest.raises(TooManyListeners):
        listeners.add("one more", "session", 1)
    assert listeners.add("1", "another session", 1)
    assert listeners.any_connected.is_set()
    listeners.remove(there[0])
    assert listeners.add("one more", "session", 1)


class FailingBroker:
    """A fake broker that cannot be used. It is down, or still has the accounts of a previous version."""

    def __init__(self, error: Exception) -> None:
        self.error, self.asked = error, asyncio.Event()

    async def open_channel(self) -> Any:
        self.asked.set()
        raise self.error


@pytest.mark.parametrize("error", [ConnectionLost(), ChannelClosedByBroker(403, "ACCESS_REFUSED")])
def test_broker_listener_subscribes_lazily_and_survives_broker_errors(error: Exception) -> None:
    async def scenario() -> None:
        listeners, broker = Listeners(), FailingBroker(error)
        task = asyncio.create_task(broker_listener.consume_forever(broker, listeners))
        await asyncio.sleep(0)
        assert not broker.asked.is_set(), "the gateway does not subscribe while no page is open"
        listeners.add("1", "session", 1)
        async with asyncio.timeout(TIMEOUT_SECONDS):
            await broker.asked.wait()
        await asyncio.sleep(0)
        assert not task.done()
        task.cancel()

    asyncio.run(scenario())


@pytest.fixture(autouse=True)
def _fast_polling(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(live_updates, "event_stream", partial(event_stream, seconds=0.01))
    assert streams.CHECK_SECONDS > 1


def test_page_gets_missed_updates_at_once_until_its_session_ends() -> None:
    rpc, gateway = signed_in({})

    def end_session(_: str) -> int:
        gateway.state.web_sessions.forget("w-1")
        rpc.answers["identity.get_web_session"] = SessionEnded()
        return 3

    rpc.answers["cases.get_version"] = end_session
    response = gateway.get("/cases/OH-1/news?seen=1")
    assert response.text == ":\n\nid: 3\ndata: changed\n\nevent: over\ndata: over\n\n"
    assert response.headers["content-type"].startswith("text/event-stream")
    assert response.headers["x-accel-buffering"] == "no"
    assert "no-store" in response.headers["cache-control"]
    assert len(gateway.state.listeners) == 0
    # an open page alone does not prolong the session
    assert rpc.of("identity.get_web_session") == [("w-1", {"is_idle": True})] * 2


def test_idle_session_lookup_is_not_reused_for_a_page_request() -> None:
    rpc, gateway = signed_in({"cases.get_version": NotFound("case", "OH-1"), "cases.list_cases": EMPTY})
    gateway.get("/cases/OH-1/news")
    gateway.get("/cases")
    assert rpc.of("identity.get_web_session") == [("w-1", {"is_idle": True}), ("w-1",)]


@pytest.mark.parametrize(("error", "status"), [(NotFound("case", "OH-1"), 404), (NotPermitted("get_version"), 403)])
def test_who_may_not_see_the_case_gets_no_stream(error: Exception, status: int) -> None:
    _, gateway = signed_in({"cases.get_version": error})
    assert gateway.get("/cases/OH-1/news").status_code == status
    assert len(gateway.state.listeners) == 0


def test_no_updates_without_a_session_or_at_a_kiosk() -> None:
    rpc, gateway = signed_in({"cases.get_version": 3, "cases.get_case_file": FILE})
    assert 'data-news="/cases/OH-1/news" data-seen="1"' in gateway.get("/cases/OH-1").text
    gateway.cookies.clear()
    assert gateway.get("/cases/OH-1/news").text == SESSION_ENDED.decode()
    gateway.cookies.set("onehall_kiosk", "k-1")
    rpc.answers["identity.get_web_session"] = session_of("kiosk")
    assert gateway.get("/kiosk/cases/OH-1/news").status_code == 404
    assert "data-news" not in gateway.get("/kiosk/cases/OH-1").text
    assert not rpc.of("cases.get_version")
