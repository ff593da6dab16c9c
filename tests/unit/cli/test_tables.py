"""Lists are tables in a terminal, and lines for scripts everywhere else."""

from __future__ import annotations

import json
import os
import pty
import subprocess
import sys
import termios
from contextlib import suppress

import click
import pytest

from cli.common import tables
from cli.common.tables import Column, format_table, print_list, time_column

COLUMNS = (Column("ID", "id"), Column("NAME", "name"), Column("ROLES", "roles", wraps=True), Column("HALL", "hall"))
STAFF = [
    {"id": "R 2026/1", "name": "王小明", "roles": ["officer", "supervisor", "editor"], "hall": None},
    {"id": "6d1a4e0a-6b0c", "name": "Li", "roles": [], "hall": None},
]


def lines(records, width, columns=COLUMNS):
    return [click.unstyle(line) for line in format_table(records, columns, width)]


def test_chinese_takes_two_columns_and_an_empty_column_is_left_out():
    assert lines(STAFF, 80) == [
        "ID             NAME    ROLES",
        "R 2026/1       王小明  officer, supervisor, editor",
        "6d1a4e0a-6b0c  Li      -",
    ]


def test_only_a_column_that_wraps_gives_way():
    assert lines(STAFF, 42) == [
        "ID             NAME    ROLES",
        "R 2026/1       王小明  officer,",
        "                       supervisor, editor",
        "6d1a4e0a-6b0c  Li      -",
    ]


def test_a_narrow_table_names_the_optional_columns_that_it_leaves_out():
    columns = [Column("ID", "id"), Column("NAME", "name", is_optional=True), Column("ROLES", "roles", is_optional=True)]
    assert lines(STAFF, 45, columns) == [
        "ID             NAME",
        "R 2026/1       王小明",
        "6d1a4e0a-6b0c  Li",
        "",
        "A wider window or --json also shows: ROLES",
    ]


def test_a_table_that_cannot_fit_becomes_blocks_and_cuts_nothing():
    assert lines(STAFF, 12) == [
        "ID     R 2026/1",
        "NAME   王小明",
        "ROLES  officer,",
        "       supervisor,",
        "       editor",
        "",
        "ID     6d1a4e0a-6b0c",
        "NAME   Li",
        "ROLES  -",
    ]


def test_users_text_cannot_control_the_terminal():
    name = "a\x1b[2J\r\nb\x9b\u202e\ud800"
    assert format_table([{"name": name}], COLUMNS, 80)[1:] == [r"a\x1b[2J b\x9b\u202e\ud800"]


def test_times_are_in_utc():
    records = [{"at": "2026-11-24T08:00:59+08:00"}, {"at": None}]
    assert lines(records, 80, [time_column("TIME", "at")]) == ["TIME (UTC)", "2026-11-24 00:00", "-"]


@pytest.mark.parametrize(
    ("is_terminal", "as_json", "expected"),
    [(True, False, "Nobody.\n"), (True, True, ""), (False, False, "")],
)
def test_only_people_are_told_that_a_list_is_empty(capsys, monkeypatch, is_terminal, as_json, expected):
    monkeypatch.setattr(sys.stdout, "isatty", lambda: is_terminal)
    print_list([], COLUMNS, as_json=as_json, empty="Nobody.")
    assert capsys.readouterr().out == expected


def test_a_long_list_is_printed_before_all_of_it_is_read(capsys, monkeypatch):
    def read():
        yield from STAFF
        assert "6d1a4e0a-6b0c" in capsys.readouterr().out
        yield {"id": "last"}

    monkeypatch.setattr(tables, "PAGE_ROWS", 2)
    tables.print_table(read(), COLUMNS, empty="Nobody.")
    assert capsys.readouterr().out == "\nID\nlast\n"


def in_terminal(command, width):
    """Return what a command prints into a real terminal of this width."""
    ours, theirs = pty.openpty()
    termios.tcsetwinsize(theirs, (24, width))
    environment = {name: value for name, value in os.environ.items() if name != "COLUMNS"}
    printed = b""
    with subprocess.Popen(command, stdout=theirs, env=environment) as process:
        os.close(theirs)
        # Linux ends the output of a terminal with an error
        with suppress(OSError):
            while chunk := os.read(ours, 4096):
                printed += chunk
    os.close(ours)
    assert process.returncode == 0
    return click.unstyle(printed.decode()).splitlines()


@pytest.mark.slow
def test_a_real_terminal_gets_a_table_of_its_width_unless_it_asks_for_json():
    command = [sys.executable, "-m", "cli", "upstream", "kinds"]
    table = in_terminal(command, 110)
    assert [line.split() for line in table[:2]] == [["--kind", "openid"], ["SETTING", "MEANING"]]
    assert 80 < max(map(len, table)) <= 110
    settings = [json.loads(line) for line in in_terminal([*command, "--json"], 110)]
    assert ("openid", "issuer", True) in [(one["kind"], one["setting"], one["is_required"]) for one in settings]


def test_rows_before_an_error_are_printed(capsys):
    """They may be changes that were committed, such as replays."""

    def refused_later():
        yield STAFF[0]
        raise click.ClickException("refused")

    with pytest.raises(click.ClickException):
        tables.print_table(refused_later(), COLUMNS, empty="nothing")
    assert "R 2026/1" in capsys.readouterr().out
