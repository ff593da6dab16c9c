"""All commands of `onehall` behave alike: their help, their lists, and what a typing error gets."""

from __future__ import annotations

import inspect
import re
import subprocess
import sys

import click
import pytest

from cli.__main__ import COMMANDS, onehall
from cli.common.suggestions import did_you_mean
from tests.support.servers.command_line import call_command


def walk(group=onehall, path=()):
    context = click.Context(group)
    for name in group.list_commands(context):
        command = group.get_command(context, name)
        yield (*path, name), command
        if isinstance(command, click.Group):
            yield from walk(command, (*path, name))


def first_sentence(command):
    text = " ".join(inspect.cleandoc(command.help).split("\n\n")[0].split())
    return re.split(r"(?<=\.) ", text)[0]


def test_the_help_loads_no_command():
    script = "import sys\nfrom cli.__main__ import main\nmain()\nprint(*sys.modules)"
    done = subprocess.run([sys.executable, "-c", script, "--help"], capture_output=True, text=True, check=True)
    loaded = done.stdout.splitlines()[-1].split()
    assert {name for name in loaded if name.startswith(("cli.", "chassis.", "onehall.", "services", "gateway"))} == {
        "cli.__main__",
        "chassis.runtime",
        "chassis.runtime.run",
        "chassis.util",
        "chassis.util.startup_tuning",
        "onehall.contracts",
        "onehall.contracts.installed",
        "onehall.contracts.release",
    }
    assert not {"sqlalchemy", "pydantic", "psycopg2", "supervisor"} & set(loaded)


@pytest.mark.slow
def test_a_command_never_searches_all_its_objects_for_garbage():
    script = (
        "import atexit, gc\nfrom cli.__main__ import main\n"
        "atexit.register(lambda: print(gc.get_stats()[2]['collections'], gc.get_freeze_count() > 10_000))\nmain()"
    )
    done = subprocess.run([sys.executable, "-c", script, "user", "--help"], capture_output=True, text=True, check=True)
    assert done.stdout.splitlines()[-1] == "0 True"


def test_the_help_groups_commands_by_task():
    assert "\nFind and fix problems:\n  doctor " in call_command({}, "--help")[1]


def test_the_summaries_in_the_help_are_those_of_the_commands():
    actual = {path[0]: first_sentence(command) for path, command in walk() if len(path) == 1}
    assert {name: entry.summary for name, entry in COMMANDS.items()} == actual


def test_no_summary_is_cut_off():
    for path, command in walk():
        shown = "".join(call_command({"COLUMNS": "60"}, *path[:-1], "--help")[1].split())
        assert "".join(f"{path[-1]} {first_sentence(command)}".split()) in shown


def test_a_group_without_a_command_prints_its_help():
    code, _, errors = call_command({}, "key")
    assert (code, "\nCommands:\n  list " in errors) == (2, True)


def test_every_list_is_a_table_and_has_json():
    lists = {
        " ".join(path): command
        for path, command in walk()
        if path[-1].startswith("list") or command.help.startswith("List ")
    }
    assert {"user list", "events list-dead", "registry types", "changes"} <= lists.keys()
    assert [name for name, command in lists.items() if not any("--json" in one.opts for one in command.params)] == []
    sources = {name: inspect.getsource(command.callback) for name, command in lists.items()}
    assert [name for name, source in sources.items() if not re.search(r"print_(list|table)\(", source)] == []


@pytest.mark.parametrize(
    ("arguments", "ending"),
    [
        ("dcotor", "there is no command dcotor; did you mean doctor?"),
        ("Users list", "there is no command Users; did you mean user?"),
        ("events list-daed", "there is no command list-daed; did you mean list-dead?"),
        ("key xyz", "there is no command xyz; `onehall key --help` lists the commands"),
        ("user list --role oficer", "; did you mean officer?"),
        ("demo token citzen", "; did you mean citizen?"),
        ("events list-dead --type case.submited", "; did you mean case.submitted?"),
        ("catalogue copy elderly-crad --department a --region b", " (elderly-card)?"),
    ],
)
def test_a_typing_error_gets_a_suggestion(arguments, ending):
    code, output, errors = call_command({}, *arguments.split())
    assert (code, output, errors.count("\n")) == (2, "", 1)
    assert errors.endswith(f"{ending}\n")


def test_a_code_that_exists_gets_no_suggestion_of_its_neighbour():
    assert did_you_mean("hospital-1", ["hospital-1", "hospital-2"]) == ""


def test_every_choice_suggests():
    types = {(*path, option.name): option.type for path, command in walk() for option in command.params}
    assert [name for name, kind in types.items() if type(kind) is click.Choice] == []


@pytest.mark.parametrize(
    "arguments",
    [
        "audit list --until 9999-12-31",
        "agreement extend hospital --reference R-1 --until 9999-12-31",
        "client registration-token --until 9999-12-31",
        "catalogue open --all --new-since 0001-01-01",
    ],
)
def test_a_day_at_the_edge_of_the_calendar_is_refused(arguments):
    code, output, errors = call_command({}, *arguments.split())
    assert (code, output, errors.count("\n")) == (2, "", 1)
    assert "is out of range" in errors
