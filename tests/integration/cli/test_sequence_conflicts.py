"""`doctor` reports lost commits, whichever process has noticed them, until an operator clears them."""

from __future__ import annotations

from datetime import UTC, datetime
from uuid import uuid4

from chassis.db.database import Database
from chassis.diagnostics import table_checks
from chassis.diagnostics.findings import State
from chassis.messaging import inbox
from cli.local.platform import Platform
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CaseSubmitted
from tests.support.servers.command_line import read_json_lines, run_command

NUMBER = "202701040000000017"


def test_lost_commits_are_reported_until_they_are_cleared(servers: Platform) -> None:
    database = Database(servers.environment["ONEHALL_NOTIFY_DATABASE_URL"], pool_size=1)
    data = CaseSubmitted(NUMBER, "residence-permit", "civil-affairs", "511602", "confirmation", "somebody")

    def deliver_new_event() -> None:
        with database.transaction() as session:
            inbox.receive(
                session, Envelope(str(uuid4()), 1, datetime.now(UTC), "web", "citizen", data), lambda *_: None
            )

    def list_faults() -> list[str]:
        with database.transaction() as session:
            findings = [finding for check in table_checks.list_common("notify") for finding in check.find(session)]
        return [finding.to_line().says for finding in findings if finding.state == State.WRONG]

    deliver_new_event()
    assert list_faults() == []
    deliver_new_event()
    deliver_new_event()
    (fault,) = list_faults()
    assert "1 event with the sequence of an earlier one: the database of cases has lost commits" in fault
    (conflict,) = read_json_lines(run_command(servers.environment, "events", "list-conflicts"))
    assert conflict.items() >= {"subscriber": "notify", "source": "cases", "subject": NUMBER, "sequence": 1}.items()

    assert "cleared: 1." in run_command(servers.environment, "events", "clear-conflicts")
    assert list_faults() == []
    database.dispose()
