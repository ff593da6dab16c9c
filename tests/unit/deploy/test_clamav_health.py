"""With Compose, the virus scanner's container ends when its daemon has died, so that it is restarted."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest

from cli.local.state import ROOT
from deploy.check import compose


@pytest.mark.parametrize(
    ("processes", "responds", "expected"),
    [
        pytest.param(["(tail) S", "(clamd) S"], True, (0, ""), id="healthy"),
        pytest.param(["(init) S", "(freshclam) R"], False, (1, ""), id="downloads signatures"),
        pytest.param(["(tail) S", "(clamd) R"], False, (1, ""), id="busy"),
        pytest.param(["(tail) S", "(clamd) Z"], False, (1, "ends 1\n"), id="zombie"),
        pytest.param(["(tail) S"], False, (1, "ends 1\n"), id="gone"),
    ],
)
def test_the_health_check_ends_the_container_only_without_clamd(
    tmp_path: Path, processes: list[str], responds: bool, expected: tuple[int, str]
) -> None:
    service = compose.read(ROOT)["services"]["clamav"]
    assert service["init"], "as the first process, tail would ignore the signal"
    for pid, process in enumerate(processes, start=7):
        (tmp_path / str(pid)).mkdir()
        (tmp_path / str(pid) / "stat").write_text(f"{pid} {process} 1\n")
    _, check = service["healthcheck"]["test"]
    check = check.replace("/proc", str(tmp_path)).replace("clamdcheck.sh", str(responds).lower())
    done = subprocess.run(["sh", "-c", check.replace("kill", "echo ends")], capture_output=True, text=True, check=False)
    assert (done.returncode, done.stdout) == expected
