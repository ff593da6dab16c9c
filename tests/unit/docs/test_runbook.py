"""The part of the runbook for each alert begins with a command that exists."""

from __future__ import annotations

import re
import shlex

import click
import pytest

from cli.__main__ import onehall
from deploy.check import prometheus
from tests.support.repository import ROOT

CHINESE = ROOT / "docs/zh-Hans/operate/run/runbook.md"
PARTS = dict(re.findall(r"^### (\w+)\n\n(.+)$", (ROOT / "docs/operate/run/runbook.md").read_text(), re.MULTILINE))
ALERTS = [rule["alert"] for rule in prometheus.rules(ROOT) if "alert" in rule]


@pytest.mark.parametrize("alert", ALERTS)
def test_an_alert_names_the_command_that_comes_first(alert):
    first = re.fullmatch(r"First: `onehall ([^`]+)`", PARTS[alert])
    assert first, f"{alert} begins with `{PARTS[alert]}`"
    command: click.Command = onehall
    context, words = click.Context(onehall), shlex.split(first[1])
    while isinstance(command, click.Group):
        found = command.get_command(context, words.pop(0))
        assert found, first[1]
        command = found
    # the command accepts these options. This does not run it
    command.make_context("onehall", words)


def test_the_links_of_alerts_hold_in_the_chinese_runbook() -> None:
    assert re.findall(r"^### (.+)$", CHINESE.read_text(encoding="utf-8"), re.MULTILINE) == list(PARTS)
