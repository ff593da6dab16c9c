"""A local platform is the demo or an empty one, and never a mixture."""

import os

import pytest

from chassis.config.demo_mode import is_demo
from chassis.config.settings import load_local_environment
from cli.local import demo_switch
from cli.local.console import Failure
from cli.local.environment import load_secrets, make_environment, write_environment
from cli.local.state import State, ports_for
from services.identity.demo import CLIENT_SECRET
from tests.support.servers.command_line import call_command


def start(folder, value=None):
    """Do what a start does to the state folder, and return the platform's variables."""
    state, given = State(folder), {"ONEHALL_DEMO": value} if value else {}
    demo_switch.settle(state, load_secrets(state), given)
    state.database.mkdir(exist_ok=True)
    environment = make_environment(state, ports_for(8000, 1), load_secrets(state), given)
    write_environment(state, environment)
    return environment


def test_a_platform_without_the_demo_has_none_of_its_settings_and_stays_so(tmp_path):
    environment = start(tmp_path, "off")
    assert not is_demo(environment)
    assert [name for name in environment if name.startswith(("ONEHALL_DEMO_", "ONEHALL_PLACE"))] == []
    assert len({CLIENT_SECRET, *(environment[f"ONEHALL_{name}_CLIENT_SECRET"] for name in ("WEB", "HALL"))}) == 3
    assert start(tmp_path) == environment


@pytest.mark.parametrize(
    ("first", "then", "message"),
    [(None, "off", "holds the demo's accounts"), ("off", "on", "never mixed"), (None, "of", "write `on` or `off`")],
)
def test_a_folder_is_not_switched(tmp_path, first, then, message):
    before = start(tmp_path, first)
    with pytest.raises(Failure, match=message):
        start(tmp_path, then)
    assert start(tmp_path, first) == before


def test_the_commands_of_the_demo_leave_a_platform_without_it_alone(tmp_path, monkeypatch):
    start(tmp_path, "off")
    monkeypatch.delenv("ONEHALL_ENVIRONMENT", raising=False)
    code, _, message = call_command({"ONEHALL_STATE": str(tmp_path)}, "demo", "seed", "--yes")
    assert (code, "runs with ONEHALL_DEMO=off" in message) == (2, True)


@pytest.mark.parametrize(("database", "expected"), [(None, True), ("postgresql://cases@db.example/cases", False)])
def test_a_command_takes_the_demo_to_no_other_database(tmp_path, monkeypatch, database, expected):
    start(tmp_path)
    given = {"ONEHALL_CASES_DATABASE_URL": database} if database else {}
    monkeypatch.setattr(os, "environ", {"ONEHALL_STATE": str(tmp_path), **given})
    load_local_environment()
    assert is_demo() is expected
