"""A department's commands reject a malformed URL with one line that says what to do."""

from __future__ import annotations

import json
from pathlib import Path

import click
import pytest
from click.testing import CliRunner

from onehall.departments.__main__ import main as subscribe
from onehall.departments.answering import main as answer
from onehall.departments.dead import main as dead
from onehall.departments.triggering import main as trigger

BROKER = ("--amqp-uri", "amqps://broker.hall.example:5671")
WHO = ("--client-id", "dept-health")
COMMANDS: dict[str, tuple[click.Command, tuple[str, ...]]] = {
    "onehall-subscribe": (subscribe, ("--department", "health", *BROKER)),
    "onehall-dead list": (dead, ("list", *BROKER)),
    "onehall-dead retry": (dead, ("retry", "--all")),
    "onehall-dead drop": (dead, ("drop", "--all")),
    "onehall-trigger": (trigger, ("case.submitted",)),
    "onehall-answer": (answer, ("--department", "health", *BROKER)),
}


@pytest.fixture(params=COMMANDS)
def command(request: pytest.FixtureRequest, tmp_path: Path) -> tuple[click.Command, tuple[str, ...]]:
    main, arguments = COMMANDS[request.param]
    if main is answer:
        request_file = tmp_path / "request.json"
        request_file.write_text(
            json.dumps({"id": "1", "number": "2", "asked_at": "2026-03-02T02:00:00Z", "answer_key": {}})
        )
        arguments = (*arguments, "--request", str(request_file))
    return main, arguments


@pytest.mark.parametrize(
    "issuer",
    ["hall.example", "http://hall.example", "HTTPS//hall.example", "https://hall.example:x", "https://[::1", ""],
)
def test_malformed_issuer_is_rejected_without_leaking_the_secret(
    command: tuple[click.Command, tuple[str, ...]], issuer: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setenv("ONEHALL_CLIENT_SECRET", "s3cret")
    main, arguments = command
    done = CliRunner().invoke(main, [*arguments, "--issuer", issuer, *WHO], input="{}")
    assert isinstance(done.exception, SystemExit), done.exception
    assert done.exit_code
    assert "the issuer must" in done.output
    assert "s3cret" not in done.output
