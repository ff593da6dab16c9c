"""How RPCs and events appear in the metrics and in the log."""

import logging
from datetime import UTC, datetime
from unittest.mock import MagicMock, Mock

import pytest
from sqlalchemy.exc import OperationalError

from chassis.messaging import inbox
from chassis.runtime.event_handlers import handle_batch, on_event
from chassis.runtime.service import _log_call, _outcome
from chassis.util import request_context
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import NotPermitted, ServiceUnavailable
from onehall.contracts.events import CaseSubmitted


class ReadOnly(Exception):
    pass


def unavailable() -> ServiceUnavailable:
    error = ServiceUnavailable("database")
    error.__cause__ = OperationalError("INSERT ...", {"name": "secret"}, ReadOnly("secret"))
    return error


def test_unavailable_database_counts_as_failed_and_not_as_refused() -> None:
    outcomes = {_outcome(error and (type(error), error, None)) for error in (None, NotPermitted("accept"))}
    assert outcomes == {"ok", "refused"}
    assert _outcome((ServiceUnavailable, unavailable(), None)) == "failed"
    assert _outcome((ValueError, ValueError(), None)) == "failed"


def test_rpc_log_has_the_reason_but_no_arguments(caplog: pytest.LogCaptureFixture) -> None:
    caplog.set_level(logging.INFO)
    _log_call("submit_case", ["secret"], 0.012, unavailable())
    _log_call("submit_case", ["secret"], 0.012, NotPermitted("secret"))
    _log_call("submit_case", ["secret"], 0.012, None)
    _log_call("get_case", ["secret"], 0.012, None)
    assert caplog.messages == [
        "submit_case failed, because the database is not available: ReadOnly",
        "submit_case is refused: NotPermitted",
        "submit_case is done after 12 ms",
    ]
    assert caplog.records[0].levelname == "ERROR"


def test_batched_events_are_logged_each_with_its_own_correlation_id(monkeypatch: pytest.MonkeyPatch) -> None:
    """Whoever has the correlation ID of a citizen's request finds what followed from it in every service."""
    logged: list[tuple[str, str | None]] = []

    class Note(logging.Handler):
        def emit(self, record: logging.LogRecord) -> None:
            logged.append((record.getMessage(), request_context.correlation_id.get()))

    class Notify:
        database = Mock(transaction=MagicMock())

        @on_event("case.submitted")
        def on_case_submitted(self, session: object, envelope: Envelope) -> None: ...

        @on_event("*")
        def on_any_other_event(self, session: object, envelope: Envelope) -> None: ...

    outcomes = {"1": inbox.Outcome.DONE, "2": inbox.Outcome.DONE, "3": inbox.Outcome.PARKED}
    monkeypatch.setattr(inbox, "begin_subjects", lambda *_: None)
    monkeypatch.setattr(inbox, "receive", lambda _, envelope, *__: inbox.Receipt(outcomes[envelope.id]))
    submitted = CaseSubmitted("N-1", "elderly-card", "civil-affairs", "330100", "benefit", "wang")
    events = [
        Envelope(id, 1, datetime.now(UTC), "web", "citizen", submitted, correlationid=f"request-{id}")
        for id in outcomes  # noqa: A001 - the name of the field
    ]
    log, handler = logging.getLogger("chassis.runtime.event_handlers"), Note()
    log.addHandler(handler)
    monkeypatch.setattr(log, "level", logging.INFO)
    try:
        handle_batch(Notify(), [("on_case_submitted", each) for each in events])
        handle_batch(Notify(), [("on_any_other_event", events[0])])
        Notify().on_case_submitted(events[1])
    finally:
        log.removeHandler(handler)
    assert logged[:2] == [("case.submitted is handled", "request-1"), ("case.submitted is handled", "request-2")]
    assert [text for text, _ in logged[2:]] == ["case.submitted is handled"]
