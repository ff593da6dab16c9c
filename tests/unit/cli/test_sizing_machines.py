"""Which machines `onehall size` says to order."""

from __future__ import annotations

import re

import pytest
from click.testing import CliRunner

from chassis.util.yaml_files import read_shipped
from cli.sizing import command, machines
from cli.sizing.machines import Machine, Part
from tests.support.repository import ROOT

PARTS = {
    "all processes": Part(5, 6, 100),
    "PostgreSQL": Part(1, 30, 200),
    "RabbitMQ": Part(1, 4),
    "ClamAV": Part(1, 4),
}


def test_one_machine_carries_everything() -> None:
    # 8 cores and one for the system, 44 GB and two; 300 GB of disk and 50, and a tenth that stays free
    assert machines.single_machine(PARTS) == Machine(12, 48, 400)


def test_two_of_three_machines_carry_everything() -> None:
    """Each has all of the database, the broker and the virus scanner, and half of the rest."""
    # 3 + 2.5 + 1 cores, 38 + 3 + 2 GB, and 200 + 50 + 50 GB of disk with a tenth that stays free
    assert machines.one_of_three(PARTS) == Machine(8, 48, 400)


def test_documents_backups_and_logs_have_machines_of_their_own() -> None:
    # each also has 50 GB for its system, and a tenth that stays free
    disks = [machine.disk for machine in machines.auxiliary_machines(database=100, files=3_000, logs=400).values()]
    assert disks == [3_400, 7_000, 300]


def test_the_virus_scanner_fits_on_one_machine() -> None:
    parts = {"ClamAV": Part(2, 4)}
    assert machines.one_of_three(parts) == machines.single_machine(parts) == Machine(4, 8, 100)


@pytest.mark.parametrize("stored", range(40, 1_500, 70))
def test_no_disk_alert_comes_within_the_first_year(stored: int) -> None:
    """`DiskFilling` comes when less than a tenth of a disk is free."""
    parts = {"PostgreSQL": Part(1, 4, stored)}
    for machine in (machines.single_machine(parts), machines.one_of_three(parts)):
        assert (stored + machines.SYSTEM.disk) / machine.disk <= 0.9


@pytest.mark.parametrize(("people", "has_compose"), [(300_000, True), (3_000_000, False)])
def test_output_begins_with_the_machines_to_order(people: int, has_compose: bool) -> None:
    output = CliRunner().invoke(command.size, ["--people", str(people)]).output
    assert "three machines" in output.partition("PostgreSQL")[0]
    assert ("one machine with" in output) == has_compose


DOCS = ROOT / "docs"
PAGES = [(DOCS / name).read_text() for name in ("operate/install/planning.md", "zh-Hans/operate/install/planning.md")]
ROWS = re.findall(r"^\| ([\d,]{6,}) \|(.*memory.*)\|$", PAGES[0], re.MULTILINE)


@pytest.mark.parametrize(("people", "row"), ROWS)
def test_manual_matches_the_output_of_the_command(people: str, row: str) -> None:
    output = CliRunner().invoke(command.size, ["--people", people.replace(",", "")]).output
    disks = re.findall(r"another machine with 2 cores, 4 GB of memory and ([\d,]+ GB)", output)
    assert len(disks) == 3
    assert all(f"| {people} | {' | '.join(disks)} |" in page for page in PAGES)
    ordered = re.findall(r"(?:one machine|each) with (\d+ cores.*)$|hand in: ([\d,]+ GB)", output, re.MULTILINE)
    assert len(ordered) >= 2
    assert [found for found in map("".join, ordered) if found not in row] == []


def test_the_manual_has_a_small_a_large_and_a_very_large_city() -> None:
    assert len(ROWS) == 3


def test_manual_has_the_measured_restore_times() -> None:
    rows = [
        f"| {cases:,} | {each['gigabytes']:.1f} GB | {each['documents']:,} |"
        f" {each['databases']:.0f} s | {each['files']:.0f} s | {each['start']:.0f} s |"
        for cases, each in read_shipped(command.COSTS)["restored"].items()
    ]
    for page in PAGES:
        assert "\n".join(rows) in page


def test_manual_has_the_estimated_restore_time() -> None:
    output = CliRunner().invoke(command.size, ["--people", "3000000"]).output
    databases, files = re.findall(r"(\d+) h for", output)
    english, chinese = PAGES
    assert f"takes {databases} h for the databases and {files} h for the files" in english
    assert f"恢复数据库需要 {databases} 小时，恢复文件需要 {files} 小时" in chinese
