"""`onehall size`: the machines that a platform needs for a number of people."""

from __future__ import annotations

import json
import math
import re
from pathlib import Path

import pytest
from click.testing import CliRunner

from bench import costs_file
from chassis.util.yaml_files import read_shipped
from cli.sizing import command
from cli.sizing.command import Use, compute
from deploy.check import kustomize
from onehall.contracts import topology

COSTS = read_shipped(command.COSTS)
PROCESSES = {process.name for process in topology.processes() if not process.is_optional}


def test_the_measured_costs_name_every_process() -> None:
    assert COSTS["megabytes"].keys() == PROCESSES
    for act in ("filing", "page", "sign-in"):
        assert COSTS["milliseconds"][act].keys() <= PROCESSES | {*command.SERVERS}
        assert COSTS["milliseconds"][act]["gateway"] > 0


def test_ten_times_as_many_people_need_ten_times_as_much() -> None:
    small, large = (compute(people, Use(), COSTS) for people in (1_000_000, 10_000_000))
    for name, cores in small.cores.items():
        assert large.cores[name] == pytest.approx(10 * cores)
    assert large.disk["files"] == pytest.approx(10 * small.disk["files"])


@pytest.mark.parametrize("people", [1_000, 300_000, 3_000_000, 10_000_000])
def test_the_replicas_carry_the_busiest_hour(people: int) -> None:
    found = compute(people, Use(), COSTS)
    assert found.replicas.keys() == PROCESSES
    for name, count in found.replicas.items():
        assert count >= command.MIN_REPLICAS
        if not name.startswith(("relay-", "webhooks-")):
            assert found.cores[name] / count <= command.BUSY


def test_the_busiest_hour_is_computed_by_hand() -> None:
    """A million people file 4,000 applications on a working day, 12,000 on the busiest, and 2,400 in its busiest
    hour."""
    found = compute(1_000_000, Use(), COSTS)
    assert found.acts["page"] == pytest.approx(2_400 / 3_600 * 40)
    assert found.disk["files"] == pytest.approx(3_000)


def test_the_command_prints_what_it_computes() -> None:
    result = CliRunner().invoke(command.size, ["--people", "3000000"])
    assert result.exit_code == 0, result.output
    assert "PostgreSQL" in result.output
    assert COSTS["machine"] in result.output
    found = json.loads(CliRunner().invoke(command.size, ["--people", "3000000", "--json"]).output)
    assert math.isclose(found["acts"]["page"], compute(3_000_000, Use(), COSTS).acts["page"])


def test_restore_time_is_extrapolated_linearly_from_the_measurements() -> None:
    """The start takes 13 s, the databases 1 s and 10 s more for each gigabyte, and a thousand documents 1 s."""
    measured = {
        1_000: {"documents": 1_000, "gigabytes": 0.1, "databases": 2, "files": 1, "start": 13},
        3_000: {"documents": 3_000, "gigabytes": 0.2, "databases": 3, "files": 3, "start": 13},
        9_000: {"documents": 9_000, "gigabytes": 0.6, "databases": 7, "files": 9, "start": 15},
    }
    costs = COSTS | {"restored": measured, "stored": {"filing": 1_000, "page": 0, "sign-in": 0}}
    found = compute(1_000_000, Use(copied=math.inf), costs)
    assert found.disk["database"] == pytest.approx(6), "each case is filed, and has five steps"
    assert found.restore["databases"] == pytest.approx((14 + 60) / 3_600)
    assert found.restore["files"] == pytest.approx(3_000 / 3_600)


def test_sessions_are_not_stored_for_a_year() -> None:
    """Four million sign-ins write 4 GB. Their events and messages stay, and the sessions of the last 30 days."""
    found = compute(1_000_000, Use(), COSTS | {"stored": {"filing": 0, "page": 0, "sign-in": 1_000}})
    assert found.disk["database"] == pytest.approx(1.6 + 0.2, abs=0.01)


def test_copying_a_backup_back_takes_its_time() -> None:
    """A million people hand in 3,000 GB a year, which take eight hours at 100 MB/s. They are read twice."""
    copied, at_once = (compute(1_000_000, use, COSTS).restore for use in (Use(), Use(copied=math.inf)))
    assert copied["files"] - at_once["files"] == pytest.approx(2 * 3_000_000 / 100 / 3_600)


def test_custom_costs_file_changes_the_result(tmp_path: Path) -> None:
    twice = {act: {name: 2 * spent for name, spent in of.items()} for act, of in COSTS["milliseconds"].items()}
    a_second_each = {cases: each | {"files": each["documents"]} for cases, each in COSTS["restored"].items()}
    costs_file.write(tmp_path / "costs.yaml", COSTS | {"milliseconds": twice, "restored": a_second_each})
    arguments = ["--people", "1000000", "--json"]
    ours, theirs = (
        json.loads(CliRunner().invoke(command.size, [*arguments, *more]).output)["cores"]["gateway"]
        for more in ([], ["--costs", str(tmp_path / "costs.yaml")])
    )
    assert theirs == pytest.approx(2 * ours)
    output = CliRunner().invoke(command.size, ["--people", "1000000", "--costs", str(tmp_path / "costs.yaml")]).output
    assert "850 h for the files" in output, "3,000,000 s, and twice 30,000 s to read them"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "everything"),
        ("measured: today", "machine"),
        (command.COSTS.read_text().replace("  200000:", "  300000:"), "restored.200000"),
        (re.sub("gigabytes: .*", "gigabytes: 1", command.COSTS.read_text()), "gigabytes"),
        (command.COSTS.read_text().replace("gateway: 140", "gateway: much"), "megabytes.gateway"),
        (command.COSTS.read_text().replace("gateway: 140", "gateway: -1"), "megabytes.gateway"),
        ("a: [", "line"),
    ],
)
def test_invalid_costs_file_is_rejected(tmp_path: Path, text: str, message: str) -> None:
    (tmp_path / "costs.yaml").write_text(text)
    result = CliRunner().invoke(command.size, ["--people", "1000000", "--costs", str(tmp_path / "costs.yaml")])
    assert result.exit_code == 1
    assert message in result.output


def test_zero_people_is_a_usage_error() -> None:
    assert CliRunner().invoke(command.size, ["--people", "0"]).exit_code == 2


@pytest.mark.parametrize(("filings", "is_too_slow"), [("1", False), ("10", True)])
def test_bottleneck_that_replicas_cannot_fix_is_reported(filings: str, is_too_slow: bool) -> None:
    output = CliRunner().invoke(command.size, ["--people", "10000000", "--filings", filings]).output
    assert ("relay-cases would be too slow" in output) == is_too_slow


def test_the_limits_for_kubernetes_are_those_of_the_base() -> None:
    output = CliRunner().invoke(command.size, ["--people", "3000000"]).output
    ((large, others),) = re.findall(r"cases and gateway (\d+Mi), other processes (\d+Mi)", output)
    limits = {
        each["metadata"]["name"]: kustomize.containers(each)[0]["resources"]["limits"]
        for each in kustomize.render(Path("deploy/k8s/base"))
        if each["kind"] == "Deployment" and each["metadata"]["name"] in PROCESSES
    }
    assert limits == {name: {"memory": large if name in ("cases", "gateway") else others} for name in PROCESSES}
    database = math.ceil(compute(3_000_000, Use(), COSTS).memory["database"])
    assert f"PostgreSQL {database}Gi, RabbitMQ 4Gi, ClamAV 4Gi" in output


@pytest.mark.parametrize(("people", "broker"), [("300000", "1g"), ("1000000", "4g")])
def test_compose_gives_each_part_the_memory_that_is_counted(people: str, broker: str) -> None:
    output = CliRunner().invoke(command.size, ["--people", people, "--filings", "0.1"]).output
    limits = {name: each["mem_limit"] for name, each in read_shipped(Path("docker-compose.yml"))["services"].items()}
    assert f"ONEHALL_RABBITMQ_MEMORY={broker} in .env" in output
    assert limits["rabbitmq"] == "${ONEHALL_RABBITMQ_MEMORY:-1g}"
    (others,) = {limits[name] for name in PROCESSES - {"cases", "gateway"}}
    (large,) = {limits["cases"], limits["gateway"]}
    assert f"cases and gateway {large}, other processes {others}:" in output
    assert f"RabbitMQ {broker}, ClamAV {limits['clamav']}" in output
