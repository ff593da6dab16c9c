"""On a busy platform, the sample year waits, and `onehall demo play` says how far it has come."""

from itertools import count
from types import SimpleNamespace
from unittest.mock import MagicMock, Mock

import click
import httpx2
import pytest
from psycopg2.errors import QueryCanceled, UndefinedTable
from sqlalchemy.exc import OperationalError

from cli.demo import department_programs, retries, sample_year, stories, story_steps
from cli.demo.story_steps import StoryBroken, step, wait_until
from onehall.contracts.errors import ServiceUnavailable
from onehall.departments.errors import AccessRefused, ApiUnreachable, ProviderUnreachable

BASE = "http://127.0.0.1:8000"
REQUEST = httpx2.Request("POST", f"{BASE}/api/v1/cases?code=secret")
STEPS_OF_YEAR = (
    "_open_people",
    "_find_staff",
    "_use_inbox_only",
    "_invent_cases",
    "_plan_ratings",
    "_are_invited",
    "_give_ratings",
    "_invent_messages",
    "_count_cases",
)


@pytest.fixture(autouse=True)
def fast_clock(monkeypatch):
    """Ten seconds pass whenever somebody looks at the clock."""
    for module in (retries, story_steps):
        monkeypatch.setattr(module, "time", SimpleNamespace(monotonic=count(step=10).__next__, sleep=lambda _: None))
    monkeypatch.setenv("ONEHALL_BASE_URL", BASE)


@pytest.mark.parametrize(
    "error",
    [
        ProviderUnreachable("no provider answers"),
        AccessRefused("the broker refused the token"),
        ServiceUnavailable("database"),
        OperationalError("SELECT", None, QueryCanceled()),
    ],
    ids=lambda error: type(error).__name__,
)
def test_every_step_of_the_year_is_repeated_until_the_platform_responds(monkeypatch, capsys, error):
    steps = {name: Mock(side_effect=[error, error, MagicMock()]) for name in STEPS_OF_YEAR}
    for name, attempt in steps.items():
        monkeypatch.setattr(sample_year, name, attempt)
    monkeypatch.setattr(department_programs, "read_events_about", reading := Mock(side_effect=[error, error, None]))
    monkeypatch.setattr(sample_year, "operator_settings", Mock())

    sample_year.invent()

    assert {attempt.call_count for attempt in (*steps.values(), reading)} == {3}
    assert capsys.readouterr().err.count("Waiting to invent the sample cases: ") == 1


def test_the_year_ends_with_one_line_if_the_platform_stays_away():
    with pytest.raises(click.ClickException, match="cannot read the events within 10 minutes: no provider answers"):
        retries.retry("read the events", Mock(side_effect=ProviderUnreachable("no provider answers")))
    with pytest.raises(click.ClickException, match=r"cannot count the cases within 10 minutes: .* `onehall demo year`"):
        retries.wait_for("count the cases", lambda: False)


def test_a_bug_is_not_retried():
    attempt = Mock(side_effect=OperationalError("SELECT", None, UndefinedTable()))
    with pytest.raises(OperationalError):
        retries.retry("count the cases", attempt)
    assert attempt.call_count == 1


@pytest.mark.parametrize(
    ("error", "ending"),
    [
        (httpx2.ReadTimeout("timed out", request=REQUEST), "timed out: there was no response to POST /api/v1/cases."),
        (
            httpx2.HTTPStatusError("", request=REQUEST, response=httpx2.Response(503)),
            "failed: the response to POST /api/v1/cases was 503.",
        ),
        (ProviderUnreachable("no provider answers"), "failed: no provider answers."),
    ],
)
def test_a_failure_names_the_innermost_step(error, ending):
    with pytest.raises(StoryBroken) as broken, step("the clerk signs in"), step("the clerk files"):
        raise error
    assert str(broken.value) == f'The step "the clerk files" {ending}'


def test_ending_the_subscription_does_not_hide_the_step_that_failed(monkeypatch):
    api = Mock(end_subscription=Mock(side_effect=ApiUnreachable("down")))
    monkeypatch.setattr(department_programs, "Api", lambda _: api)
    program = department_programs.Program("civil-affairs", BASE, "amqp://127.0.0.1", "secret")
    with pytest.raises(StoryBroken, match="the email arrives"), program.subscribe_temporarily():
        wait_until("the email arrives", lambda: None)
    assert api.end_subscription.called


def test_a_story_is_printed_although_a_later_one_times_out(monkeypatch, capsys):
    history = [{"sequence": 1, "event": "case.accepted", "note": None}]
    story = stories.Story("2027-1", history, [], [], {"score": 4}, [], {}, [])
    monkeypatch.setattr(stories, "play_story", lambda _: story)
    monkeypatch.setattr(stories, "play_joint_case", lambda _: wait_until("the card is made", lambda: None))

    with pytest.raises(SystemExit) as ended:
        stories.play()

    assert "1. The clerk accepted it." in capsys.readouterr().out
    assert 'in the story "One form for three departments". The step "the card is made" timed out' in str(ended.value)
