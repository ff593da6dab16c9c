"""The page on which operators follow a case."""

import asyncio
import re

import pytest

from chassis.domain.case_trace import Progress
from gateway.i18n import CATALOGUES
from gateway.pages.platform import case_trace
from gateway.pages.platform.case_trace_view import TONES
from onehall.contracts.errors import NotFound, ServiceUnavailable
from tests.support.factories.case_traces import (
    QUEUE,
    TRACE,
    case_events,
    queue_count,
    traced_event,
    traced_message,
    webhook_delivery,
)
from tests.support.gateway.fakes import FakeRpc, make_gateway_client, web_session

NUMBER = "202611010000000042"
PAGE, ASK_RATING = "/operator/platform/case", "/operator/platform/case/rating"
EVENTS, MESSAGES, RATING = "cases.get_case_events", "notify.get_case_messages", "rating.get_case_progress"
HTML = {"Accept": "text/html", "Accept-Language": "en"}
DONE = {"done": 1, "parked": []}
t = CATALOGUES["en"]


def messages(*sent, progress=DONE, is_complete=True):
    return {"progress": progress, "messages": list(sent), "is_complete": is_complete}


class Operator:
    def __init__(self):
        self.counts = dict.fromkeys((QUEUE, "notify.cases", "rating.cases"), queue_count(0, 0))
        self.rpc = FakeRpc(
            {
                "identity.get_web_session": web_session(roles=["operator"]),
                EVENTS: case_events(traced_event(subscribers={QUEUE: webhook_delivery("delivered")})),
                MESSAGES: messages(traced_message()),
                RATING: DONE,
            }
        )
        self.gateway = make_gateway_client(self.rpc)
        self.gateway.cookies.set("onehall_web", "w-1")

    def get(self, path=PAGE, number=NUMBER):
        self.rpc.calls.clear()
        response = self.gateway.get(path, params={"number": number}, headers=HTML)
        self.asked = [name for name, _, _ in self.rpc.calls if not name.startswith("identity.")]
        assert len(self.asked) <= 2
        return response

    def follow(self):
        """Return the page after the link that asks `rating`."""
        assert self.get(ASK_RATING).headers["location"] == f"{PAGE}?number={NUMBER}"
        return self.get().raise_for_status().text


@pytest.fixture
def operator(monkeypatch):
    operator = Operator()

    async def poll_counts(_page):
        return operator.counts

    monkeypatch.setattr(case_trace, "_poll_counts", poll_counts)
    return operator


def verdict(html):
    return re.search(r"oh-trace__verdict.*<span>(.*)</span></p>", html)[1]


def test_everything_has_arrived_only_after_all_three_services_have_said_so(operator):
    first = operator.get(number="No. 2026 1101 0000 0000 42.").text
    assert verdict(first) == t("trace.verdict-not-asked")
    assert f'href="{ASK_RATING}?number={NUMBER}"' in first
    whole = operator.follow()
    assert verdict(whole) == "Everything has arrived."
    for expected in (TRACE, QUEUE, "10:03:04", "10:03:07"):
        assert expected in whole
    assert verdict(operator.get().text) == t("trace.verdict-not-asked"), "a reload shows no old reply"


def test_the_reply_of_rating_is_not_used_for_another_case(operator):
    operator.get(ASK_RATING, "202611010000000043")
    assert verdict(operator.get().text) == t("trace.verdict-not-asked")


@pytest.mark.parametrize("method", [EVENTS, MESSAGES, RATING])
def test_a_silent_service_is_unknown_and_the_rest_is_shown(operator, method):
    operator.rpc.answers[method] = ServiceUnavailable("any")
    html = operator.follow()
    assert verdict(html) == t("trace.verdict-unknown")
    assert f"{method.partition('.')[0]} has not responded." in html
    assert (TRACE in html, "10:03:07" in html) == (method != EVENTS, method != MESSAGES)


def test_a_service_that_hangs_is_not_waited_for(monkeypatch):
    monkeypatch.setattr(case_trace, "TIMEOUT_SECONDS", 0)
    assert asyncio.run(case_trace._ask(asyncio.Event().wait())) is None


def test_what_is_stuck_comes_first_with_a_link_to_its_remedy(operator):
    operator.rpc.answers |= {
        EVENTS: case_events(traced_event(1), traced_event(2)),
        MESSAGES: messages(traced_message(status="failed", reason="refused 550", attempts=3, sent_at=None)),
        RATING: {"done": 0, "parked": [2]},
    }
    operator.counts[QUEUE] = queue_count(0, 1)
    problems, ways = operator.follow().split('id="ways"')
    assert verdict(problems) == t("trace.verdict-stuck")
    assert re.findall(r'href="(/operator/(?:messages|platform/dead-letters)[^"]*)"', problems)[-3:] == [
        "/operator/messages",
        "/operator/platform/dead-letters?queue=rating.cases",
        f"/operator/platform/dead-letters?queue={QUEUE}",
    ]
    assert "attempts: 3 · refused 550" in ways
    assert ways.count("may be a dead letter") == 2


@pytest.mark.parametrize(
    ("answers", "expected", "text"),
    [
        ({EVENTS: case_events(traced_event())}, "inferred", "has left its queue (inferred)"),
        ({EVENTS: case_events(traced_event(position=None))}, "late", "has not left the outbox"),
        ({EVENTS: case_events(traced_event(), waiting=1)}, "late", f"still waits for {QUEUE}"),
        ({EVENTS: case_events(traced_event(), replaying_after=0)}, "late", "list-replays"),
        ({EVENTS: case_events(traced_event()) | {"queues": {}}}, "unknown", "no usable count"),
        ({EVENTS: case_events(traced_event(), omitted=7)}, "shown", "also shows the 7 before them"),
        ({EVENTS: case_events()}, "dropped", "rating has handled the events up to number 1"),
        ({MESSAGES: messages(is_complete=False)}, "shown", "very many messages"),
        ({MESSAGES: messages(traced_message(status="pending", reason="night"))}, "waiting", "held until morning"),
        ({MESSAGES: messages(traced_message(status="pending", reason="away"))}, "late", "sender-notify"),
        ({MESSAGES: messages(traced_message(status="failed", reason="no-address"))}, "arrived", "no address"),
        ({MESSAGES: messages(traced_message(status="failed", event_id="of a reminder"))}, "stuck", "Other messages"),
    ],
)
def test_the_verdict_says_no_more_than_is_known(operator, answers, expected, text):
    operator.rpc.answers |= answers
    html = operator.follow()
    assert verdict(html) == t(f"trace.verdict-{expected}")
    assert text in html


def test_events_that_are_no_longer_kept_are_counted(operator):
    done = {"done": 4, "parked": []}
    operator.rpc.answers |= {EVENTS: case_events(traced_event(4)), MESSAGES: messages(progress=done), RATING: done}
    html = operator.follow()
    assert (verdict(html), "no longer kept: 3." in html) == (t("trace.verdict-shown"), True)


def test_a_joint_case_leads_to_its_parts(operator):
    operator.rpc.answers[EVENTS] = case_events() | {"parts": ["202611010000000043"]}
    assert f'href="{PAGE}?number=202611010000000043"' in operator.get().text


@pytest.mark.parametrize(("typed", "status"), [("", 200), ("<b>\x00", 422), (f"{NUMBER} 202611010000000043", 422)])
def test_without_one_number_nobody_is_asked(operator, typed, status):
    assert (operator.get(number=typed).status_code, operator.asked) == (status, [])


def test_an_unknown_number_stays_in_the_form(operator):
    operator.rpc.answers[EVENTS] = NotFound("case", NUMBER)
    response = operator.get()
    assert (response.status_code, f'value="{NUMBER}"' in response.text) == (404, True)


@pytest.mark.parametrize("path", [PAGE, ASK_RATING])
def test_only_operators_open_it(operator, path):
    operator.rpc.answers["identity.get_web_session"] = web_session(roles=["officer"])
    assert (operator.get(path).status_code, operator.asked) == (403, [])


def test_every_state_has_a_look_and_words():
    assert set(TONES) == set(Progress)
    assert {f"trace.state-{progress}" for progress in Progress} <= t.keys
    for code in ("dead", "maybe-dead", "parked", "failed", "disabled", "replaying", "retrying"):
        assert {f"trace.problem-{code}", f"trace.advice-{code}"} <= t.keys
