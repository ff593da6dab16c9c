"""Double submit guard: a press within the first moment of a page to which another press has led does nothing, and the
page says so."""

from __future__ import annotations

import httpx2
import pytest

from gateway.web import double_submit_guard
from gateway.web.form_recovery import SEEN_AT
from onehall.contracts.errors import InvalidInput
from tests.support.gateway.fakes import BASE, FILE
from tests.support.gateway.form_recovery import HTML as AT_ONCE
from tests.support.gateway.form_recovery import Browser, Identity, filled_form

HTML = AT_ONCE | {"User-Agent": "Mozilla/5.0 (Windows NT 10.0; Win64; x64; rv:140.0) Gecko/20100101 Firefox/140.0"}
CASE, ACTIONS = "/cases/OH-1", "/cases/OH-1/actions"
NOTICE = "<p>You pressed a button as soon as this page appeared"
WAITING = FILE | {"actions": ["accept", "refuse"], "decisions": ["accept_and_approve"], "assigned": "me"}


class Clock:
    """The time of a gateway, which a test moves."""

    def __init__(self) -> None:
        self.now = 1_800_000_000.0

    def timestamp(self) -> float:
        return self.now


@pytest.fixture
def clock(monkeypatch: pytest.MonkeyPatch) -> Clock:
    clock = Clock()
    monkeypatch.setattr(double_submit_guard, "clock", clock)
    return clock


@pytest.fixture
def officer(clock: Clock) -> Browser:
    answers = {
        "cases.get_case_file": WAITING,
        "cases.act_on_case": {},
        "cases.take_next_work": "OH-1",
        "notify.list_letters": {"waiting": 1, "batches": [], "returned": []},
    }
    browser = Browser(Identity(answers))
    browser.use("onehall_web", "web officer")
    return browser


def press(browser: Browser, page: httpx2.Response, sent_to: str = ACTIONS, **typed: str) -> httpx2.Response:
    """Press a button on a page, and follow the redirects as a browser does."""
    headers = HTML | {"Referer": str(page.url)}
    return browser.gateway.post(
        sent_to, data=filled_form(page, sent_to, **typed), headers=headers, follow_redirects=True
    )


def approve(browser: Browser, page: httpx2.Response, **typed: str) -> httpx2.Response:
    return press(browser, page, next="accept_and_approve", **typed)


def decisions(browser: Browser) -> int:
    return len(browser.rpc.of("cases.act_on_case")) + len(browser.rpc.of("cases.decide_at_once"))


def test_the_second_half_of_a_double_click_approves_nothing_and_keeps_what_was_typed(
    officer: Browser, clock: Clock
) -> None:
    following = approve(officer, officer.gateway.get(CASE, headers=HTML))
    assert decisions(officer) == 1
    assert NOTICE not in following.text
    clock.now += 0.9
    again = approve(officer, following, note="十分清楚")
    assert decisions(officer) == 1
    assert again.status_code == 200
    assert NOTICE in again.text
    assert "十分清楚</textarea>" in again.text
    # who presses again and again has not looked yet
    clock.now += 0.9
    assert NOTICE in approve(officer, again).text
    assert decisions(officer) == 1
    clock.now += 5
    approve(officer, again, note="十分清楚")
    assert decisions(officer) == 2


def test_submit_after_the_guard_interval_is_accepted(officer: Browser, clock: Clock) -> None:
    following = officer.gateway.get(CASE, headers=HTML)
    for number in range(1, 11):
        following = approve(officer, following)
        assert decisions(officer) == number
        clock.now += double_submit_guard.MIN_VISIBLE_SECONDS


def test_a_page_that_was_opened_by_a_link_takes_a_press_at_once(officer: Browser) -> None:
    approve(officer, officer.gateway.get(CASE, headers=HTML))
    opened = officer.gateway.get(CASE, headers=HTML)
    assert SEEN_AT not in opened.text
    approve(officer, opened)
    assert decisions(officer) == 2


def test_non_browser_clients_are_not_guarded(officer: Browser) -> None:
    following = approve(officer, officer.gateway.get(CASE, headers=HTML))
    form = filled_form(following, ACTIONS, next="accept_and_approve")
    officer.gateway.post(ACTIONS, data=form, headers=AT_ONCE)
    assert decisions(officer) == 2


def test_network_latency_does_not_count_towards_the_guard_interval(officer: Browser, clock: Clock) -> None:
    page = officer.gateway.get(CASE, headers=HTML)
    form = filled_form(page, ACTIONS, next="accept_and_approve")
    redirect = officer.gateway.post(ACTIONS, data=form, headers=HTML)
    # one second there, and one back
    clock.now += 2
    following = officer.gateway.get(redirect.headers["location"], headers=HTML)
    clock.now += 2.5
    approve(officer, following)
    assert decisions(officer) == 1
    clock.now += 5
    approve(officer, following)
    assert decisions(officer) == 2


@pytest.mark.parametrize(("skew", "passes"), [(0.3, False), (-0.3, False), (3600, True), (-3600, True)])
def test_guard_tolerates_clock_skew_between_gateways(officer: Browser, clock: Clock, skew: float, passes: bool) -> None:
    following = approve(officer, officer.gateway.get(CASE, headers=HTML))
    clock.now += 0.5 - skew
    approve(officer, following)
    assert decisions(officer) == (2 if passes else 1)


def test_confirmation_that_is_submitted_too_fast_is_shown_again(officer: Browser, clock: Clock) -> None:
    question = press(officer, officer.gateway.get(CASE, headers=HTML), next="refuse", note="The premises are a home.")
    assert 'name="sure"' in question.text
    confirmation = {"sure": "yes", "next": "refuse", "refuse.reason": "The premises are a home."}
    clock.now += 0.25
    again = press(officer, question, **confirmation)
    assert 'name="sure"' in again.text
    assert NOTICE in again.text
    assert "The premises are a home.</textarea>" in again.text
    assert decisions(officer) == 0
    clock.now += 1
    press(officer, again, **confirmation)
    assert decisions(officer) == 1


def test_a_reload_does_not_turn_an_ignored_click_into_the_answer(officer: Browser, clock: Clock) -> None:
    pages = [press(officer, officer.gateway.get(CASE, headers=HTML), next="refuse", note="The premises are a home.")]
    confirmation = {"sure": "yes", "next": "refuse", "refuse.reason": "The premises are a home."}
    for _ in range(2):
        clock.now += 0.25
        pages.append(press(officer, pages[-1], **confirmation))
    # a reload sends the same form again, also after a step back in the browser's history
    for ignored in (pages[1], pages[1], pages[0]):
        clock.now += 60
        reloaded = press(officer, ignored, **confirmation)
        assert decisions(officer) == 0
        assert 'name="sure"' in reloaded.text
    clock.now += 1
    press(officer, reloaded, **confirmation)
    assert decisions(officer) == 1


def test_a_form_without_fields_is_guarded_too(officer: Browser, clock: Clock) -> None:
    officer.rpc.answers |= {"notify.begin_letter_batch": "b", "notify.post_letter_batch": None}
    batch = "/department/letters/batches/00000000-0000-4000-8000-000000000000/posted"
    form = {SEEN_AT: f"{clock.now:.3f}"}
    headers = HTML | {"Referer": f"{BASE}/department/letters"}
    assert officer.gateway.post(batch, data=form, headers=headers).status_code == 307
    assert not officer.rpc.of("notify.post_letter_batch")


@pytest.mark.parametrize(
    ("question", "button"),
    [
        ("warning", {"sure": "yes"}),
        ("warning", {"sure": "no"}),
        ("shorter", {"newer": "keep"}),
        ("shorter", {"sure": "no"}),
    ],
)
def test_a_double_click_answers_no_question_of_an_approval(
    officer: Browser, clock: Clock, question: str, button: dict[str, str]
) -> None:
    approved = []

    def approve_unless_in_doubt(number, _action, _note, _form, details, _version):
        if question == "warning" and not details["confirmed"]:
            raise InvalidInput([{"pointer": "/confirmed", "rule": "confirm", "value": "granted-before:OH-2"}])
        if question == "shorter" and details.get("newer") == "ask":
            raise InvalidInput([{"pointer": "/newer", "rule": "shorter", "value": "2031-12-27"}])
        approved.append(number)
        return {}

    officer.rpc.answers["cases.act_on_case"] = approve_unless_in_doubt
    asked = press(officer, officer.gateway.get(CASE, headers=HTML), action="approve", newer="ask")
    clock.now += 0.25
    asked_again = press(officer, asked, **button)
    assert (approved, NOTICE in asked_again.text) == ([], True)
    clock.now += 2
    press(officer, asked_again, **button)
    assert approved == ([] if button == {"sure": "no"} else ["OH-1"])


def test_the_question_about_originals_has_its_own_first_moment(officer: Browser, clock: Clock) -> None:
    following = approve(officer, officer.gateway.get(CASE, headers=HTML))
    clock.now += 60
    officer.rpc.answers["cases.act_on_case"] = InvalidInput([{"pointer": "/documents/card", "rule": "original"}])
    asked = press(officer, following, action="accept")
    assert filled_form(asked, ACTIONS)[SEEN_AT] == f"{clock.now:.3f} asked"
