"""With Compose, PostgreSQL's buffers follow the memory limit of its container."""

from __future__ import annotations

import re
import subprocess

import pytest

from cli.local.state import ROOT


@pytest.mark.parametrize("command", [["postgres"], []])
def test_buffers_follow_the_memory_and_own_options_win(command: list[str]) -> None:
    given = [*command, "-c", "shared_buffers=1GB"]
    script = ROOT / "deploy" / "compose" / "postgres.sh"
    output = subprocess.run(["sh", script, "echo", *given], capture_output=True, text=True, check=True).stdout
    assert output.startswith("postgres -c ")
    assert output.endswith("-c shared_buffers=1GB\n"), "PostgreSQL takes the last value"
    values = {name: int(value) for name, value in re.findall(r"(\w+)=(\d+)MB", output)}
    assert values["effective_cache_size"] == pytest.approx(3 * values["shared_buffers"], rel=0.1)
    assert values["shared_buffers"] >= 64
