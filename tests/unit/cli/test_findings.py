"""Each finding of `onehall doctor` is a code with values, and has its words in the catalogue."""

from __future__ import annotations

import ast
import json
import re
from datetime import UTC, datetime, timedelta

import pytest

from chassis.diagnostics import findings, impact
from chassis.diagnostics.findings import Finding, State
from chassis.observability import dependency_health
from cli.common.output import print_and_exit
from onehall.contracts import topology
from tests.support.repository import ROOT, find_files

FOUND_BY = [
    *find_files("chassis/diagnostics", "*.py"),
    *find_files("cli/doctor", "*.py"),
    ROOT / "cli/commands/queues.py",
    *find_files("services/cases/diagnostics", "*.py"),
    *find_files("services/identity/diagnostics", "*.py"),
    ROOT / "services/rating/diagnostics.py",
    *(ROOT / f"gateway/pages/platform/monitoring/{name}.py" for name in ("poller", "service_findings", "snapshot")),
]
SOURCES = [path.read_text() for path in FOUND_BY]
TEXTS = findings.catalogue(findings.ENGLISH)


def written(source):
    """Every string in a module, with `{}` for the parts that are filled in."""
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.JoinedStr):
            yield "".join(str(part.value) if isinstance(part, ast.Constant) else "{}" for part in node.values)
        elif isinstance(node, ast.Constant) and isinstance(node.value, str):
            yield node.value


WRITTEN = {text for source in SOURCES for text in written(source)}


def test_every_code_in_the_source_has_a_message():
    codes = {code for source in SOURCES for code in re.findall(r'Finding\(\s*State\.[A-Z]+,\s*"([^"]+)"', source)}
    assert len(codes) > 20
    assert {code for code in codes if f"{code}.what" not in TEXTS and f"{code}.says" not in TEXTS} == set()


def test_no_message_is_unused():
    too_wide = {"{}-{}", "{}.{}", "{} {}"}
    patterns = [
        re.escape(text).replace(r"\{\}", ".+") for text in WRITTEN if text.strip("{}.") and text not in too_wide
    ]
    used = re.compile("|".join(patterns))
    codes = {key.removesuffix(f".{part}") for key in TEXTS for part in ("what", "says", "hurt", "next")}
    keys = {key for key in TEXTS if not key.endswith((".what", ".says", ".hurt", ".next"))}
    assert {each for each in (codes - TEXTS.keys()) | keys if not used.fullmatch(each)} == set()


def test_every_process_and_dependency_has_an_impact_message():
    for process in topology.processes():
        assert impact.of_process(process.name) == f"without.{process.name}"
    ours = (
        dependency_health.BROKER,
        dependency_health.BROKER_MANAGEMENT,
        dependency_health.BROKER_RESOURCES,
        dependency_health.FILES,
        dependency_health.SCANNER,
    )
    for part in (*ours, "register x", "provider x"):
        assert impact.of_dependency(part) in TEXTS
        assert impact.name_of(part) in TEXTS
    for service in topology.SERVICES:
        assert {f"read-only.{service}", f"away.{service}"} <= TEXTS.keys()


def test_json_output_has_the_code_and_values_beside_the_text(capsys):
    ends_at = datetime(2027, 1, 5, tzinfo=UTC)
    values = {"name": "rp-test", "left": timedelta(days=3), "ends_at": ends_at}
    with pytest.raises(SystemExit):
        print_and_exit([Finding(State.NOTE, "client-ends", values).to_line()], as_json=True)
    (line,) = json.loads(capsys.readouterr().out)["lines"]
    assert line == {
        "state": "note",
        "what": "client rp-test",
        "says": "it expires in 3 d, on 2027-01-05",
        "since": None,
        "hurt": None,
        "next": None,
        "at": None,
        "code": "client-ends",
        "values": {"name": "rp-test", "left": 259_200, "ends_at": "2027-01-05T00:00:00Z"},
    }
