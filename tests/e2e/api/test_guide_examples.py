"""The first example of a guide works as it stands there: somebody pastes it into a shell beside a local run."""

from __future__ import annotations

import json
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest

from cli.local.health_check import accepts
from cli.local.platform import Platform
from cli.local.state import ROOT
from tests.harness.variants import long
from tests.support.factories.demo_users import department
from tests.support.factories.sample_files import PDF
from tests.support.servers.command_line import run_command
from tests.support.servers.debian_servers import free_port
from tests.support.servers.processes import SLOW, kill, wait_until

BASE_URL_LINE = "HALL=http://127.0.0.1:8000"
"""How an example says where the platform is. The platform of the tests has another port."""

RESPONSES = {
    "case-system": {"status": "closed", "decision": "refused", "assigned": "me"},
    "api/cases": {"status": "accepted"},
    "api/drafts-and-documents": {"item": "elderly-card", "status": "submitted"},
    # the second entry of its history is the question to the source
    "api/evidence": {"item": "sole-trader", "status": "submitted", "sequence": 2},
    "api/joint-cases": {"item": "birth"},
    "api/messages": {"kind": "question", "status": "open"},
    "partners": {"item": "elderly-card", "status": "submitted"},
    "api/ratings": {"score": 5},
}
"""What the last response of each page's first example contains."""


RunFirstExample = Callable[[str], str]


@pytest.fixture(params=["onehall in this process", long("verbatim")])
def run_first_example(request: pytest.FixtureRequest, platform: Platform, tmp_path: Path) -> RunFirstExample:
    """A function that runs the first example of a guide, and returns what it prints. Starting `onehall` takes longer
    than the rest of an example, so CI runs that command in this process and passes its output to the shell."""

    def output_of(command: re.Match[str]) -> str:
        return shlex.quote(run_command(platform.environment, *shlex.split(command[1])).strip())

    def run(page: str) -> str:
        example = examples(page)[0]
        if request.param != "verbatim":
            example = re.sub(r"(?<==)\$\(onehall (demo [\w -]+)\)", output_of, example)
        return run_example(platform, example, tmp_path)

    return run


def test_the_first_example_of_the_api_lists_cases(platform: Platform, tmp_path: Path) -> None:
    """This one is always verbatim, so CI sees that `onehall` finds the local run from a shell."""
    example = examples("README")[0]
    assert "$(onehall demo " in example
    (listed,) = responses(run_example(platform, example, tmp_path))
    assert {"items", "next"} <= listed.keys()


@pytest.mark.parametrize("page", RESPONSES)
def test_the_first_example_works_as_written(run_first_example: RunFirstExample, tmp_path: Path, page: str) -> None:
    (tmp_path / "scan.pdf").write_bytes(PDF)
    last = responses(run_first_example(page))[-1]
    assert RESPONSES[page].items() <= last.items(), last


def test_the_first_example_of_finding_cases_lists_them(run_first_example: RunFirstExample) -> None:
    (listed,) = responses(run_first_example("api/finding-cases"))
    assert {"items", "next"} <= listed.keys()


def test_the_first_example_of_results_saves_a_pdf(run_first_example: RunFirstExample, tmp_path: Path) -> None:
    assert run_first_example("api/results") == ""
    assert (tmp_path / "result.pdf").read_bytes().startswith(b"%PDF-")


def test_whoever_follows_the_guide_to_webhooks_receives_an_event(platform: Platform, tmp_path: Path) -> None:
    port = str(free_port())
    subscribe, receive, ask = (example.replace("9999", port) for example in examples("webhooks")[:3])
    made = responses(run_example(platform, subscribe, tmp_path))[-1]
    (tmp_path / "receive.py").write_text(receive)
    with (tmp_path / "received").open("wb") as output:
        receiver = subprocess.Popen([sys.executable, tmp_path / "receive.py", made["secret"]], stdout=output)
    try:
        wait_until("it listens", lambda: accepts(int(port)))
        run_example(platform, subscribe + ask, tmp_path)
        wait_until("it has printed the event", lambda: "onehall.test" in (tmp_path / "received").read_text())
    finally:
        kill(receiver)
        with department(platform, "civil-affairs") as client:
            client.delete(f"/api/v1/subscriptions/{made['name']}").raise_for_status()


def run_example(platform: Platform, example: str, folder: Path) -> str:
    """Run an example in this folder, in a shell that knows nothing but where the local run keeps its state. Return what
    it prints."""
    assert BASE_URL_LINE in example
    own = {name: value for name, value in os.environ.items() if not name.startswith("ONEHALL_")}
    own["ONEHALL_STATE"] = str(platform.state.folder.absolute())
    own["PATH"] = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    done = subprocess.run(
        ["sh", "-ec", example.replace(BASE_URL_LINE, f"HALL={platform.environment['ONEHALL_BASE_URL']}")],
        env=own,
        cwd=folder,
        capture_output=True,
        text=True,
        timeout=SLOW,
        check=False,
    )
    assert (done.returncode, done.stderr) == (0, "")
    return done.stdout


def examples(page: str) -> list[str]:
    """Return the examples of a guide that somebody can paste into a shell or save as a program."""
    text = (ROOT / f"docs/integrate/{page}.md").read_text()
    return re.findall(r"^```(?:sh|python)\n(.*?)^```", text, re.DOTALL | re.MULTILINE)


def responses(printed: str) -> list[dict[str, Any]]:
    """Return the JSON objects that `curl` has printed, one right after the other."""
    found, decoder = [], json.JSONDecoder()
    while printed := printed.lstrip():
        response, end = decoder.raw_decode(printed)
        found.append(response)
        printed = printed[end:]
    return found
