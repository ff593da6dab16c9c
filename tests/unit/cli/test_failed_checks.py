"""A check that has failed is reported as such, and never as one that has found nothing."""

from types import SimpleNamespace

from chassis.diagnostics import parallel_checks
from chassis.diagnostics.findings import State
from chassis.domain.case_trace import Observations
from cli.commands import cases
from cli.commands.catalogue import open_and_close
from cli.doctor import command, database_locks, tables
from onehall.contracts.errors import ServiceUnavailable
from tests.support.diagnostics import run_check
from tests.support.factories.case_traces import QUEUE, case_events, queue_count, traced_event


def fail(*_):
    raise ServiceUnavailable("identity")


def test_locks_that_cannot_be_read_are_unseen(monkeypatch):
    monkeypatch.setenv("ONEHALL_CASES_DATABASE_URL", "postgresql://unused")
    monkeypatch.setattr(database_locks, "_check_database", fail)
    found = [(finding.state, finding.code, finding.values) for finding in run_check(database_locks.find)]
    assert (State.UNSEEN, "locks-unseen", {"service": "cases"}) in found


def test_doctor_names_each_check_that_has_timed_out(monkeypatch):
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "production")
    monkeypatch.setattr(parallel_checks, "run_all", lambda checks, *_: dict.fromkeys(checks, TimeoutError()))
    unseen = {finding.code for finding in run_check(command._examine).health if finding.state == State.UNSEEN}
    assert {"locks-unseen", "certificates-unseen", "stored-unseen"} <= unseen
    unseen = {finding.code for finding in run_check(tables.find) if finding.state == State.UNSEEN}
    assert unseen == {"events-unseen", "clients-unseen", "logins-unseen", "agreements-unseen", "stored-unseen"}


def test_an_event_is_not_done_while_the_dead_letters_are_unknown():
    event, counts = traced_event(), {QUEUE: queue_count(waiting=0, dead=1)}
    lines = [cases._event_line(event, Observations(case_events(event), {}, counts, dead)) for dead in ({}, None)]
    assert [line.more["subscribers"][QUEUE] for line in lines] == [cases.DONE, cases.UNKNOWN]


def test_publishing_says_that_officers_could_not_be_checked(monkeypatch, capsys):
    monkeypatch.setenv("ONEHALL_IDENTITY_DATABASE_URL", "postgresql://unused")
    monkeypatch.setattr(open_and_close.city_context, "read_directory", fail)
    open_and_close.warn_of_missing_officers([SimpleNamespace(is_online=True)])
    assert "could not check" in capsys.readouterr().err
