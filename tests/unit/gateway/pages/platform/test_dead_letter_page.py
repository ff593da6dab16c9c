"""The page of dead letters says what is known, what was done, and what is still awaited."""

from datetime import timedelta

import pytest

from chassis.diagnostics.process_status import ProcessStatus
from chassis.util import clock
from gateway.pages.platform.dead_letters import HERE
from gateway.pages.platform.monitoring.poller import Poller
from onehall.contracts import topology
from onehall.contracts.errors import ServiceUnavailable
from tests.support.gateway.fakes import FakeRpc, make_gateway_client, web_session
from tests.support.gateway.platform_page import empty_queue

OPENED = f"{HERE}?queue=notify.cases"
NOTHING = {"listing": None, "listing_requested_at": None, "redrives": []}
LETTER = {
    "id": "<event-1>",
    "type": "case.closed",
    "case": "OH-1",
    "sequence": 4,
    "time": "2026-11-01T02:03:04+00:00",
    "attempts": 5,
    "cause": "failed",
    "error": "KeyError",
}


def ago(seconds):
    return (clock.now() - timedelta(seconds=seconds)).isoformat()


def relay(publisher, **dead):
    queues = (*topology.service_queues(publisher), *topology.queues_from_outside(publisher))
    reported = [{"queue": queue.name, "dead": dead.get(queue.name.partition(".")[0], 0)} for queue in queues]
    counted = [empty_queue(queue["queue"]) | queue | {"at": ago(20)} for queue in reported]
    return ProcessStatus(f"relay-{publisher}", {"now": ago(0), "queues": counted})


@pytest.fixture(autouse=True)
def statuses(monkeypatch):
    statuses = [relay("identity"), relay("rating"), relay("cases", notify=3)]

    async def poll(_poller):
        return statuses

    monkeypatch.setattr(Poller, "get_statuses", poll)
    return statuses


def visit(answers=None, role="operator"):
    rpc = FakeRpc({"identity.get_web_session": web_session(roles=[role])} | (answers or {}))
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    gateway.cookies.set("onehall_language", "en")
    return gateway, rpc


def open_queue(**stored):
    gateway, _ = visit({"cases.get_dead_letters": NOTHING | stored})
    return gateway.get(OPENED).raise_for_status()


def test_the_counts_come_from_the_relays_with_their_age():
    gateway, rpc = visit()
    page = gateway.get(HERE).raise_for_status().text
    assert "3 waiting" in page
    assert "counted 2" in page
    assert "cases.answers" in page
    assert "Unknown" not in page
    assert not [name for name, *_ in rpc.calls if "dead_letter" in name]


def test_only_a_complete_count_says_that_there_are_none(statuses):
    gateway, _ = visit()
    statuses[2] = ProcessStatus("relay-cases", None)
    page = gateway.get(HERE).text
    assert "No queue has dead letters" not in page
    assert "All subscriptions of departments" in page
    statuses[2] = relay("cases")
    assert "No queue has dead letters" in gateway.get(HERE).text


@pytest.mark.parametrize("age", [None, 100], ids=["without-time", "outdated"])
def test_a_count_that_may_be_old_is_unknown(statuses, age):
    for queue in statuses[2].status["queues"]:
        queue["at"] = age and ago(age)
    page = visit()[0].get(HERE).text
    assert "Unknown" in page
    assert "3 waiting" not in page


def test_a_listing_is_shown_with_how_many_more_there_are():
    response = open_queue(listing={"listed_at": ago(60), "total": 1_201, "letters": [LETTER]})
    for text in ("case.closed", "OH-1", "KeyError", 'value="&lt;event-1&gt;"', "1,200 more are not shown"):
        assert text in response.text
    assert "refresh" not in response.headers


def test_a_count_that_a_newer_listing_contradicts_is_not_shown(statuses):
    statuses[2] = relay("cases")
    assert "Send all again" not in open_queue().text
    response = open_queue(listing={"listed_at": ago(1), "total": 1, "letters": [LETTER]})
    assert "Counting again" in response.text
    assert "Send all again" in response.text
    assert "refresh" in response.headers


@pytest.mark.parametrize(
    ("requested", "finished", "done", "text", "reloads"),
    [
        (1, None, 0, "Waiting for the relay", True),
        (9, None, 200, "200 sent again so far", True),
        (2, 1, 3, "Counting again", True),
        (61, 60, 3, "3 sent again", False),
        (2, 1, 0, "Nothing was left", False),
        (900, None, 0, "Waiting for the relay", False),
    ],
)
def test_the_page_reloads_while_a_redrive_is_under_way(requested, finished, done, text, reloads):
    redrive = {"requested_at": ago(requested), "finished_at": finished and ago(finished), "done": done}
    response = open_queue(redrives=[redrive])
    assert text in response.text
    assert ("refresh" in response.headers) == reloads


def test_without_a_relay_the_page_says_that_the_request_is_saved(statuses):
    statuses.clear()
    response = open_queue(listing_requested_at=ago(1))
    assert "Your request is saved. relay-cases cannot" in response.text
    assert "refresh" in response.headers


@pytest.mark.parametrize(
    ("action", "form", "method", "arguments"),
    [
        ("list", {"queue": "notify.identity"}, "identity.request_dead_letter_listing", ()),
        ("redrive", {"queue": "cases.rating"}, "rating.redrive_dead_letters", (None,)),
        ("redrive", {"queue": "cases.answers"}, "cases.redrive_dead_letters", (None,)),
        ("redrive", {"queue": "dept.health.all", "event": "e-1"}, "cases.redrive_dead_letters", ("e-1",)),
    ],
)
def test_a_press_goes_to_the_service_whose_relay_has_the_queue(action, form, method, arguments):
    gateway, rpc = visit({method: None})
    response = gateway.post(f"{HERE}/{action}", data=form)
    assert (response.status_code, response.headers["location"]) == (303, f"{HERE}?queue={form['queue']}")
    assert rpc.of(method) == [(form["queue"], *arguments)]


def test_a_service_that_cannot_answer_is_named():
    error = ServiceUnavailable("cases")
    gateway, _ = visit({"cases.get_dead_letters": error, "cases.redrive_dead_letters": error})
    assert "The service cases does not respond" in gateway.get(OPENED).raise_for_status().text
    pressed = gateway.post(f"{HERE}/redrive", data={"queue": "notify.cases"}, follow_redirects=True)
    assert "The service cases has not confirmed your request" in pressed.text


@pytest.mark.parametrize(
    ("role", "queue", "status"), [("officer", "notify.cases", 403), ("operator", "rpc-cases", 404)]
)
def test_other_visitors_and_other_queues_are_refused(role, queue, status):
    gateway, _ = visit(role=role)
    assert gateway.get(HERE, params={"queue": queue}).status_code == status
    for action in ("list", "redrive"):
        assert gateway.post(f"{HERE}/{action}", data={"queue": queue}).status_code == status


@pytest.mark.parametrize(("role", "status", "calls"), [("operator", 303, [()]), ("officer", 403, [])])
def test_only_operators_retry_all_refused_seals(role, status, calls):
    gateway, rpc = visit({"cases.retry_refused_seals": None}, role)
    assert gateway.post("/operator/platform/seals/retry").status_code == status
    assert rpc.of("cases.retry_refused_seals") == calls
