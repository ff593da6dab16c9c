"""`onehall doctor --hardening` asks every process of a running platform how safe its settings are."""

from __future__ import annotations

import json

from chassis.config import hardening_checks
from cli.local.platform import Platform
from onehall.contracts import topology
from tests.support.servers.command_line import call_command
from tests.support.servers.processes import wait_until

UNSAFE = {"ONEHALL_RPC_SECRET": "short", "ONEHALL_NOTIFY_CLIENT_SECRET": "short"}


def test_every_process_and_database_role_is_checked(platform: Platform) -> None:
    code, stdout, stderr = call_command(platform.environment, "doctor", "--hardening", "--json")
    lines = {line["code"]: line for line in json.loads(stdout)["lines"]}
    assert code == 0, stdout + stderr
    assert {f"weak-{rule}" for rule in hardening_checks.RULES} <= lines.keys()
    assert "weak-untold" not in lines
    roles = [line["values"]["service"] for line in json.loads(stdout)["lines"] if line["code"] == "role-well"]
    assert sorted(roles) == sorted(topology.SERVICES)


def test_a_weak_secret_is_named_with_what_to_do_and_not_shown(platform: Platform) -> None:
    code, stdout, _ = call_command(platform.environment | UNSAFE, "doctor", "--hardening")
    assert code == 1
    assert "fewer than 16 characters in ONEHALL_NOTIFY_CLIENT_SECRET, ONEHALL_RPC_SECRET" in stdout
    assert "openssl rand -hex 32" in stdout
    assert platform.environment["ONEHALL_RPC_SECRET"] not in stdout


def test_the_plain_doctor_names_a_weak_secret(platform: Platform) -> None:
    code, stdout, _ = call_command(platform.environment | UNSAFE, "doctor", "--json")
    lines = {line["code"]: line["state"] for line in json.loads(stdout)["lines"]}
    assert (code, lines["weak-short"], lines["role-well"]) == (1, "wrong", "well")


def test_identity_reports_the_broker_permissions(platform: Platform) -> None:
    def is_reported() -> bool:
        return '"broker-rights-well"' in call_command(platform.environment, "doctor", "--hardening", "--json")[1]

    wait_until("identity has read the rights", is_reported)
