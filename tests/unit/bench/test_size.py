"""`make bench ARGS=size` writes no costs that other processes on the machine have made too high."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path
from types import SimpleNamespace

import psutil
import pytest

from bench.parts import sizing
from bench.support import cpu_contention
from bench.support.resource_usage import cpu_seconds
from bench.support.results_table import Table
from cli.local.state import State
from tests.support.servers.processes import wait_until


def test_cpu_contention_from_another_process_is_detected(tmp_path: Path) -> None:
    with subprocess.Popen([sys.executable, "-c", "while True: pass"]) as busy:
        try:
            with pytest.raises(cpu_contention.CpuContention):
                _measure_while_it_works(State(tmp_path), psutil.Process(busy.pid))
        finally:
            busy.kill()


def _measure_while_it_works(state: State, busy: psutil.Process) -> None:
    with cpu_contention.require_no_contention(state):
        worked = cpu_seconds(busy)
        wait_until("it works", lambda: cpu_seconds(busy) > worked + 0.5, 30)


def test_own_cpu_time_is_not_contention(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def worked() -> SimpleNamespace:
        return SimpleNamespace(user=cpu_seconds(psutil.Process()), nice=0, system=0)

    monkeypatch.setattr(cpu_contention.psutil, "cpu_times", worked)
    with cpu_contention.require_no_contention(State(tmp_path)):
        wait_until("we have worked", lambda: sum(range(100_000)) and worked().user > 0, 30)


def test_a_busy_machine_ends_the_measurement_at_once(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    def find_others(_: object) -> None:
        raise cpu_contention.CpuContention(1.5)

    monkeypatch.setattr(sizing, "require_quiet_machine", find_others)
    sizing.report_size(Table(), tmp_path)
    output = capsys.readouterr().out.splitlines()[1:]
    assert output[0].split() == ["a", "quiet", "machine", "FAILED", "-"]
    assert "other programs used 1.5 cores" in output[1]
    assert output[2:] == ["no costs were written"]
    assert not (tmp_path / "costs.yaml").exists()
