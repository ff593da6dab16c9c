"""With Compose, RabbitMQ knows its memory limit, and starts only on data that its version can open."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest

from cli.local.state import ROOT
from cli.offline.compose_images import BROKERS
from tests.compose import project
from tests.support.servers.debian_servers import require_command

MIB = 1024 * 1024
# the end of the file with the enabled feature flags, as each series writes it
OF_4_1 = "'rabbitmq_4.0.0','rabbitmq_4.1.0',restart_streams]."
OF_4_2 = "'rabbitmq_4.0.0','rabbitmq_4.1.0',\n 'rabbitmq_4.2.0',restart_streams]."


def start(folder: Path, version: str) -> subprocess.CompletedProcess[str]:
    folders = dict.fromkeys(("RABBITMQ_DATA_DIR", "RABBITMQ_CONFIG_FILES", "CGROUP"), str(folder))
    command = ["sh", str(ROOT / "deploy/compose/rabbitmq.sh"), "echo", "started"]
    return subprocess.run(
        command, env=folders | {"RABBITMQ_VERSION": version}, capture_output=True, text=True, check=False
    )


def enable(folder: Path, flags: str) -> None:
    (folder / "mnesia").mkdir(exist_ok=True)
    (folder / "mnesia/rabbit@rabbitmq-feature_flags").write_text(flags)


@pytest.mark.parametrize("file", ["memory.max", "memory/memory.limit_in_bytes"])
def test_memory_alarm_and_wal_size_follow_the_container_limit(tmp_path: Path, file: str) -> None:
    (tmp_path / "memory").mkdir()
    (tmp_path / file).write_text(f"{1024 * MIB}\n")
    assert start(tmp_path, "4.3.5").stdout == "started\n"
    assert (tmp_path / "40-memory.conf").read_text().splitlines() == [
        f"total_memory_available_override_value = {1024 * MIB}",
        f"raft.wal_max_size_bytes = {64 * MIB}",
        f"quorum_queue.wal_max_size_bytes = {64 * MIB}",
    ]


def test_existing_volume_upgrades_to_4_3_only_via_4_2_and_never_downgrades(tmp_path: Path) -> None:
    def is_refused(version: str, advised: str) -> bool:
        done = start(tmp_path, version)
        return (done.returncode, done.stdout) == (1, "") and f"rabbitmq:{advised}-management" in done.stderr

    enable(tmp_path, OF_4_1)
    assert is_refused("4.3.5", advised="4.2")
    assert "no more patches" in start(tmp_path, "4.1.8").stderr
    assert start(tmp_path, "4.2.8").stdout == "started\n"
    assert "quorum_queue" not in (tmp_path / "40-memory.conf").read_text(), "4.2 would not start with it"
    assert is_refused("4.3.5", advised="4.2"), "the feature flags of 4.2 are not enabled yet"
    assert is_refused("4.1.8", advised="4.2")
    enable(tmp_path, OF_4_2)
    assert is_refused("4.10.0", advised="4.3")
    for _ in range(2):
        assert start(tmp_path, "4.3.5").stdout == "started\n"
    assert is_refused("4.2.8", advised="4.3")


def test_a_volume_that_somebody_has_upgraded_by_hand_is_recognised(tmp_path: Path) -> None:
    enable(tmp_path, OF_4_2)
    assert start(tmp_path, "4.1.8").returncode == 1
    assert start(tmp_path, "4.3.5").returncode == 0


@pytest.mark.slow
@pytest.mark.parametrize(("version", "code"), [("4.1.8", 1), ("4.3.0", 0)])
def test_the_volume_stops_an_older_image_also_without_the_script(tmp_path: Path, version: str, code: int) -> None:
    start(tmp_path, "4.3.5")
    environment = {"HOME": str(tmp_path), "RABBITMQ_VERSION": version, "PATH": os.environ["PATH"]}
    command = [require_command("rabbitmq-server", "erl"), "-noshell", "-s", "erlang", "halt"]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert (done.returncode, "rabbitmq:4.3-management" in done.stderr, done.stdout) == (code, bool(code), "")


@pytest.mark.slow
def test_a_new_installation_gets_the_new_series_and_an_older_one_must_choose(tmp_path: Path) -> None:
    with (tmp_path / ".env").open("w") as file:
        subprocess.run(["sh", str(ROOT / "deploy/compose/settings.sh")], stdout=file, check=True)
    variables = project.read_variables(tmp_path / ".env")
    new = project.read(ROOT, variables)["rabbitmq"]
    assert new.image == BROKERS[-1] == "rabbitmq:4.3-management"
    assert "/onehall/rabbitmq.sh" in new.described["entrypoint"]
    del variables["ONEHALL_RABBITMQ_IMAGE"]
    with pytest.raises(project.ProjectBroken, match=r"ONEHALL_RABBITMQ_IMAGE: .*upgrade\.md#rabbitmq"):
        project.read(ROOT, variables)
