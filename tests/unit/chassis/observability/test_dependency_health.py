"""A request to an external dependency is timed, and counts as failed only if the dependency is to blame."""

import errno

import pytest
from prometheus_client import REGISTRY

from chassis.observability import dependency_health


def _counted(outcome):
    return REGISTRY.get_sample_value("onehall_outside_seconds_count", {"part": "register one", "outcome": outcome})


def test_rejection_counts_as_answered_and_the_failure_counter_starts_at_zero():
    with pytest.raises(ValueError, match="refused"), dependency_health.timed("register one", OSError):
        raise ValueError("refused")
    assert (_counted("answered"), _counted("failed")) == (1, 0)
    with pytest.raises(TimeoutError), dependency_health.timed("register one", OSError):
        raise TimeoutError
    assert (_counted("answered"), _counted("failed")) == (1, 1)


def test_dependency_is_reported_as_failing_since_its_first_failure_until_it_recovers(monkeypatch):
    monkeypatch.setattr(dependency_health, "_statuses", {})
    dependency_health.expect("mail")
    assert dependency_health.statuses() == {"mail": None}
    dependency_health.mark_up("mail")
    dependency_health.mark_down("mail", "greeting 421")
    first = dependency_health.statuses()["mail"]
    dependency_health.mark_down("mail", "greeting 554")
    later = dependency_health.statuses()["mail"]
    assert (later.fault, later.since) == ("greeting 554", first.since)
    assert later.at >= first.at
    dependency_health.mark_up("mail")
    assert dependency_health.statuses()["mail"].fault is None


def test_reported_error_is_a_code_and_never_contains_the_payload(monkeypatch):
    monkeypatch.setattr(dependency_health, "_statuses", {})
    for error in (OSError(errno.ENOSPC, "no space for 陈晓明.pdf"), TimeoutError("陈晓明")):
        with pytest.raises(OSError), dependency_health.tracking("files", OSError):  # noqa: PT011  its words are not ours
            raise error
    assert dependency_health.statuses()["files"].fault == "TimeoutError"
    assert dependency_health.error_code_of(OSError(errno.ENOSPC, "陈晓明")) == "disk-full"


def test_a_standby_exports_its_last_failure_but_not_its_last_success(monkeypatch):
    """Its success would hide the failure of the next leader."""
    monkeypatch.setattr(dependency_health, "_statuses", {})
    dependency_health.mark_up("worked")
    dependency_health.mark_down("failed", "timeout")
    for _ in range(2):
        dependency_health.forget("worked", "failed")
        assert REGISTRY.get_sample_value("onehall_dependency_up", {"part": "worked"}) is None
        assert REGISTRY.get_sample_value("onehall_dependency_up", {"part": "failed"}) == 0


def test_a_blocked_broker_is_exported_until_its_fault_is_another(monkeypatch):
    monkeypatch.setattr(dependency_health, "_statuses", {})
    dependency_health.mark_down(dependency_health.BROKER, dependency_health.BLOCKED)
    dependency_health.mark_up(dependency_health.DATABASE)
    assert REGISTRY.get_sample_value("onehall_broker_blocked") == 1
    dependency_health.mark_down(dependency_health.BROKER, "connection-lost")
    assert REGISTRY.get_sample_value("onehall_broker_blocked") == 0
