"""`docker-compose.yml` as written, and an operator's way from `.env.example` to an approved case and its restore."""

from __future__ import annotations

import subprocess
import sys
from pathlib import Path

import pytest

from cli.local import broker
from cli.local.console import Failure
from tests.compose.containers import CHECKOUT, in_a_machine, skip_reason

MAX_SECONDS = 1_500


@pytest.mark.long
def test_an_operators_first_hour(tmp_path: Path) -> None:
    if reason := skip_reason() or without_broker():
        pytest.skip(reason)
    command = in_a_machine([sys.executable, "-m", "tests.compose.install_walkthrough", str(tmp_path)])
    done = subprocess.run(command, cwd=CHECKOUT, capture_output=True, text=True, timeout=MAX_SECONDS, check=False)
    assert done.returncode == 0, done.stdout + done.stderr


def without_broker() -> str | None:
    try:
        broker.find_program("rabbitmq-server")
    except Failure:
        return "no RabbitMQ is installed: AMQP_URI names one elsewhere"
    return None
