"""`onehall doctor` names accounts at the broker and network policies that allow too much."""

from __future__ import annotations

import json
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import click
import pytest
import yaml
from click.testing import CliRunner

from chassis.broker_definitions import definitions
from chassis.config.hardening_checks import BROKER_RIGHTS
from chassis.diagnostics.findings import State
from cli.doctor import command, hardening, network_policies
from onehall.contracts.broker_accounts import NAMES, accounts
from services.identity.broker import permissions
from tests.support.diagnostics import run_check

BASE = Path("deploy/k8s/base/network.yaml")


@pytest.mark.parametrize(
    ("part", "changed", "expected"),
    [
        ("users", {}, []),
        ("users", {"tags": ["monitoring"]}, ["tags"]),
        ("permissions", {"configure": ".*", "read": ".*"}, ["configure", "read"]),
        ("permissions", {"write": ""}, []),
        ("permissions", {"vhost": "other"}, ["vhosts"]),
        ("topic_permissions", {"write": ".*"}, ["topics"]),
        ("topic_permissions", {"exchange": "other"}, ["topics"]),
    ],
)
def test_rights_at_the_broker_are_compared_with_ours(part: str, changed: dict[str, Any], expected: list[str]) -> None:
    made = definitions(dict.fromkeys(NAMES, "secret"), accounts())
    made[part] = [row | changed if "cases" in (row.get("name"), row.get("user")) else row for row in made[part]]
    made["users"].append({"name": "somebody", "tags": ["administrator"]})
    found = permissions.find_excess_permissions(made["users"], made["permissions"], made["topic_permissions"], "/")
    assert found == {name: expected if name == "cases" else [] for name in NAMES}


@pytest.mark.parametrize(
    ("replicas", "expected"),
    [
        ([None, {}, {BROKER_RIGHTS: {}}], (State.NOTE, "broker-rights-unseen", {})),
        ([{BROKER_RIGHTS: {"cases": [], "notify": []}}, {}], (State.WELL, "broker-rights-well", {"number": 2})),
        (
            [{BROKER_RIGHTS: {"cases": ["tags", "read"], "notify": []}}, {BROKER_RIGHTS: {"cases": []}}],
            (State.WRONG, "broker-rights-wide", {"account": "cases", "rights": "read, tags"}),
        ),
    ],
)
def test_broker_permissions_reported_by_identity_become_a_finding(
    replicas: list[Any], expected: tuple[Any, ...]
) -> None:
    (found,) = hardening._about_broker([SimpleNamespace(status=status) for status in replicas])
    assert (found.state, found.to_line().code, found.values) == expected


@pytest.fixture
def healthy(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """A local platform in which no check finds a fault."""
    monkeypatch.setattr("os.environ", {"ONEHALL_ENVIRONMENT": "local", "ONEHALL_STATE": str(tmp_path)})
    monkeypatch.setattr(hardening.process_status, "poll_all", list)
    for check in ("status_checks.about_processes", "status_checks.about_work", "databases.findings_of"):
        monkeypatch.setattr(f"cli.doctor.command.{check}", lambda *_: [])
    for check in ("databases.check", "database_locks.find", "tables.find", "tables.load_logins", "certificates.find"):
        monkeypatch.setattr(f"cli.doctor.{check}", lambda *_: [])
    monkeypatch.setattr(hardening, "about_roles", lambda _: [])


@pytest.mark.usefixtures("healthy")
@pytest.mark.parametrize(
    ("secret", "code", "verdict"), [("3f9c" * 8, 0, "All is well."), ("short", 1, "settings or rights are not safe.")]
)
def test_the_plain_doctor_checks_the_settings(secret: str, code: int, verdict: str) -> None:
    result = CliRunner().invoke(command.doctor, env={"ONEHALL_RPC_SECRET": secret})
    assert (result.exit_code, result.stdout.endswith(f"{verdict}\n")) == (code, True), result.stdout


@pytest.mark.usefixtures("healthy")
@pytest.mark.parametrize("only", [[], ["--hardening"]])
def test_the_open_policies_of_the_base_are_named(only: list[str]) -> None:
    environment = {"KUBERNETES_SERVICE_HOST": "cluster"}

    def lines(*more: str) -> dict[str, Any]:
        result = CliRunner().invoke(command.doctor, [*only, "--json", *more], BASE.read_bytes(), environment)
        return {line["code"]: line for line in json.loads(result.stdout)["lines"] if "policies" in line["code"]}

    (found,) = lines("--policies", "-").values()
    assert found["values"]["policies"] == "broker, broker-management, database, gateway-to-files, mail, registry, seals"
    assert lines()["weak-policies"]["next"] in Path("docs/operate/install/hardening.md").read_text()


@pytest.mark.parametrize(
    ("spec", "is_open"),
    [
        ({}, False),
        ({"egress": [{"to": [{"ipBlock": {"cidr": "10.20.1.0/24"}}]}]}, False),
        ({"egress": [{"to": [{"ipBlock": {"cidr": "0.0.0.0/0", "except": ["10.0.0.0/8"]}}]}]}, False),
        ({"egress": [{"to": [{"ipBlock": {"cidr": "0.0.0.0/0", "except": ["10.1.2.3/32"]}}]}]}, True),
        ({"egress": [{"to": [{"podSelector": {}}, {"ipBlock": {"cidr": "::/0"}}]}]}, True),
        ({"egress": [{"to": []}]}, True),
        ({"ingress": [{}]}, True),
    ],
)
def test_network_policies_from_the_cluster_are_classified_as_open_or_closed(
    spec: dict[str, Any], is_open: bool
) -> None:
    listed = {"kind": "List", "items": [{"kind": "NetworkPolicy", "metadata": {"name": "mail"}, "spec": spec}]}
    found = network_policies.check(yaml.safe_dump(listed).encode()).to_line()
    assert found.code == ("policies-open" if is_open else "policies-closed")


@pytest.mark.parametrize(
    "text", [b"", b"kind: List\nitems: []", b"secret: [", b"secret", b"\xff", b"kind: NetworkPolicy"]
)
def test_input_without_policies_is_rejected_and_not_echoed(text: bytes) -> None:
    with pytest.raises(click.ClickException) as refused:
        network_policies.check(text)
    assert "secret" not in refused.value.message


@pytest.mark.parametrize(
    ("environment", "address", "skipped"),
    [
        ("local", "http://127.0.0.1:8000", {"weak-trial", "weak-plain", "weak-wide", "weak-broker-account"}),
        ("production", "http://127.0.0.1:8000", {"weak-trial"}),
        ("production", "https://hall.example", set()),
    ],
)
def test_what_was_not_checked_is_not_ok(
    monkeypatch: pytest.MonkeyPatch, environment: str, address: str, skipped: set[str]
) -> None:
    monkeypatch.setattr("os.environ", {"ONEHALL_ENVIRONMENT": environment, "ONEHALL_BASE_URL": address})
    found = [each for each in hardening._about_settings([]) if each.state != State.WELL]
    assert {each.code for each in found} == skipped
    found += [*run_check(hardening.about_roles), *(hardening.about_ports() if environment == "local" else ())]
    assert len(found) == len(skipped) + 4 + (environment == "local")
    assert [each.code for each in found if not each.to_line("zh-Hans").says.startswith("未检查")] == []
