"""The demo's first visitor files a case while the sample year is still being invented."""

from contextlib import suppress
from datetime import date
from unittest.mock import MagicMock, Mock

import click
import pytest

from cli.demo import department_programs, sample_year


def test_sample_events_behind_a_visitors_event_are_read_and_that_one_stays(monkeypatch: pytest.MonkeyPatch) -> None:
    first, own, last = Mock(), Mock(), Mock()
    feed = Mock(get=Mock(side_effect=[first, own, last, None]))
    monkeypatch.setattr(department_programs, "Feed", lambda *_: feed)
    program = department_programs.Program("civil-affairs", "http://127.0.0.1", "amqp://guest@127.0.0.1", "secret")

    assert program.read_events(lambda delivery: delivery is not own) == 2
    assert [call.args[0] for call in feed.acknowledge.call_args_list] == [first, last]


@pytest.mark.parametrize(("last_month", "is_filled"), [(None, False), (date(2026, 3, 1), True)])
def test_beside_other_cases_a_year_is_completed_but_not_begun(
    monkeypatch: pytest.MonkeyPatch, last_month: date | None, is_filled: bool
) -> None:
    for name in ("identity_call", "_database", "_open_accounts", "_prepare_demo_accounts"):
        monkeypatch.setattr(sample_year, name, MagicMock())
    monkeypatch.setattr(sample_year, "_has_other_cases", lambda *_: True)
    monkeypatch.setattr(sample_year, "last_month", lambda *_: last_month)
    monkeypatch.setattr(sample_year, "_invent", invent := Mock())

    with suppress(click.exceptions.Exit):
        sample_year.fill_unused()
    assert invent.called is is_filled
