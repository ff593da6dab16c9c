"""`onehall events queues` is a table in a terminal, and lines in a pipe."""

import pytest

from chassis.diagnostics import process_status
from chassis.diagnostics.process_status import ProcessStatus
from chassis.util import clock
from cli.commands import queues
from tests.support.gateway.platform_page import empty_queue
from tests.support.servers.command_line import call_command, read_table


@pytest.fixture(autouse=True)
def _only_one_relay_reports(monkeypatch):
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "local")
    now = clock.now().isoformat()
    counted = [empty_queue("notify.cases") | {"at": now}, empty_queue("rating.cases") | {"at": now, "dead": 2}]
    status = ProcessStatus("relay-cases", {"process": "relay-cases", "now": now, "queues": counted})
    monkeypatch.setattr(process_status, "poll_all", lambda: [status])
    monkeypatch.setattr(queues, "_outboxes", list)


def test_a_terminal_gets_a_table_and_below_it_what_is_wrong_or_unknown():
    code, output, _ = call_command({"LC_ALL": "C"}, "events", "queues", is_terminal=True)
    table, findings = output.split("\n\n")
    rows = [(row["STATE"], row["QUEUE"], row["WAITING"], row["DEAD LETTERS"]) for row in read_table(table)]
    assert (code, rows) == (1, [("WRONG", "rating.cases", "0", "2"), ("ok", "notify.cases", "0", "0")])
    assert "list-dead --subscriber rating.cases" in findings
    assert "queues of identity" in findings


def test_the_table_is_translated():
    assert "死信" in call_command({"LC_ALL": "zh_CN.UTF-8"}, "events", "queues", is_terminal=True)[1].splitlines()[0]


def test_a_pipe_gets_a_line_for_each_queue():
    code, output, _ = call_command({"LC_ALL": "C"}, "events", "queues")
    assert (code, output.splitlines()[-1].split()[:6]) == (1, ["ok", "notify.cases", "the", "queue", "is", "empty."])
