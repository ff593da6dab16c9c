"""A request to an external dependency is timed, and counts as failed only if the dependency is to blame."""

import errno

import pytest
from prometheus_client import REGISTRY

from chassis.observability import dependency_health


def _counted(outcome):
    return REGISTRY.get_sample_value("onehall_outside_seconds_count", {"part": "register one", "outcome": outcome})


def test_a_refusal_is_an_answer_and_the_first_failure_is_seen_from_0():
    with pytest.raises(ValueError, match="refused"), dependency_health.timed("register one", OSError):
        raise ValueError("refused")
    assert (_counted("answered"), _counted("failed")) == (1, 0)
    with pytest.raises(TimeoutError), dependency_health.timed("register one", OSError):
        raise TimeoutError
    assert (_counted("answered"), _counted("failed")) == (1, 1)


def test_a_part_is_told_with_its_first_failure_until_it_works_again(monkeypatch):
    monkeypatch.setattr(dependency_health, "_seen", {})
    dependency_health.expect("mail")
    assert dependency_health.seen() == {"mail": None}
    dependency_health.works("mail")
    dependency_health.fails("mail", "greeting 421")
    first = dependency_health.seen()["mail"]
    dependency_health.fails("mail", "greeting 554")
    later = dependency_health.seen()["mail"]
    assert (later.fault, later.since) == ("greeting 554", first.since)
    assert later.at >= first.at
    dependency_health.works("mail")
    assert dependency_health.seen()["mail"].fault is None


def test_a_fault_is_a_word_and_never_what_was_sent(monkeypatch):
    monkeypatch.setattr(dependency_health, "_seen", {})
    for error in (OSError(errno.ENOSPC, "no space for 陈晓明.pdf"), TimeoutError("陈晓明")):
        with pytest.raises(OSError), dependency_health.using("files", OSError):  # noqa: PT011  its words are not ours
            raise error
    assert dependency_health.seen()["files"].fault == "TimeoutError"
    assert dependency_health.word_of(OSError(errno.ENOSPC, "陈晓明")) == "disk-full"
