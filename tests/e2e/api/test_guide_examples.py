"""The examples of the guides work as written: somebody pastes them into a shell beside a local run."""

from __future__ import annotations

import base64
import io
import json
import os
import re
import shlex
import subprocess
import sys
from collections.abc import Callable
from pathlib import Path
from typing import Any
from urllib.parse import parse_qs, urlsplit

import httpx2
import pytest
from PIL import Image
from pypdf import PdfReader

from cli.demo.oidc_client import authorize
from cli.local.health_check import accepts
from cli.local.platform import Platform
from cli.local.state import ROOT
from gateway.printing.specimens import draw_portrait
from services.identity.demo import CASE_SYSTEM, PARTICULARS
from tests.harness.variants import long
from tests.support.browsers.page_client import browsing
from tests.support.e2e.catalogue import wait_for_publication
from tests.support.factories.demo_users import department
from tests.support.factories.sample_files import PDF
from tests.support.servers.command_line import call_command, run_command
from tests.support.servers.debian_servers import free_port, require_command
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
    "partners": {"item": "elderly-card", "status": "submitted"},
    "api/ratings": {"score": 5},
    "api/ratings#Messages": {"kind": "question", "status": "open"},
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


def test_whoever_follows_the_guide_for_other_sites_reports_a_case(platform: Platform, tmp_path: Path) -> None:
    page, base = "docs/integrate/other-sites.md", platform.environment["ONEHALL_BASE_URL"]
    assert read_blocks(page, "sh|python") == read_blocks("docs/zh-Hans/integrate/other-sites.md", "sh|python")
    (tmp_path / "report.py").write_text(read_blocks(page, "python")[0])
    script = "".join(read_blocks(page, "sh")).replace(BASE_URL_LINE, f"HALL={base}")
    with (
        httpx2.Client(base_url=base, follow_redirects=False) as browser,
        subprocess.Popen(
            ["sh", "-ec", script],
            env=shell_environment(platform),
            cwd=tmp_path,
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
        ) as shell,
    ):
        assert shell.stdout is not None
        url = next(line.strip() for line in shell.stdout if "/oauth/authorize" in line)
        try:
            wait_for_publication(platform, "museum-pass")
            callback = authorize(browser, url, "http://127.0.0.1:9557/callback", "citizen", "onehall-demo")
            printed, _ = shell.communicate(parse_qs(urlsplit(callback).query)["code"][0] + "\n", SLOW)
            created, updated = printed.splitlines()
            assert (json.loads(created)["outcome"], updated) == ("created", "updated closed")
            listed = browser.get("/cases", follow_redirects=True).text
            assert f"/cases/{json.loads(created)['number']}" in listed
            assert "市博物馆" in listed
        finally:
            run_command(platform.environment, "catalogue", "withdraw", "museum-pass")


def test_whoever_follows_the_guide_to_webhooks_receives_an_event(platform: Platform, tmp_path: Path) -> None:
    port = str(free_port())
    subscribe, ask = (example.replace("9999", port) for example in examples("webhooks")[:2])
    receive = (ROOT / "docs/integrate/receive.py").read_text().replace("9999", port)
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


@pytest.fixture
def checkout(tmp_path: Path) -> Path:
    """A folder in which `. .venv/bin/activate` works, and in which examples may leave files."""
    require_command("jq", "jq")
    (tmp_path / ".venv").symlink_to(sys.prefix)
    return tmp_path


def test_the_quick_start_prints_what_it_shows_twice_in_a_row(platform: Platform, checkout: Path) -> None:
    steps = read_blocks("docs/quick-start.md", "sh")
    outputs = read_blocks("docs/quick-start.md", "text")
    assert len(steps) == len(outputs) <= 12

    first = run_shell(platform, "".join(steps), checkout)
    second = run_shell(platform, "".join(steps), checkout)

    for printed in (first, second):
        # these warnings name earlier cases, and the page shows the output of a new demo
        without_sentences = re.sub(r"(?m)^.*`confirmed`: [a-z-]+:\d[\d-]*\n", "", printed)
        without_repeats = re.sub(r'"[a-z-]+:\d[\d-]*",?', "", without_sentences)
        assert mask_numbers(without_repeats) == mask_numbers("".join(outputs))
        (number,) = re.findall(r'"number":"(\d+)"', printed)
        assert f'"subject":"{number}"' in printed
    assert "This holder already has" in second
    assert "warnings: []" not in second
    assert not re.search("other-person|photo-missing", first + second)
    (card,) = PdfReader(checkout / "card.pdf").pages
    assert "唐建华" in card.extract_text()
    portrait = Image.open(io.BytesIO(draw_portrait()))
    assert pytest.approx(portrait.width / portrait.height, abs=0.05) in [
        picture.image.width / picture.image.height for picture in card.images if picture.image
    ]
    counter = re.compile(r"^onehall_acts_total\S+ (\d+)", re.MULTILINE)
    shown = counter.findall("".join(outputs))
    for before, after, added in zip(counter.findall(first), counter.findall(second), shown, strict=True):
        assert int(after) == int(before) + int(added)


def test_the_quick_start_needs_no_other_program_of_the_checkout_than_onehall() -> None:
    """Beside the demo in Docker, `onehall` is a shell function, and there is no `.venv`."""
    script = "".join(read_blocks("docs/quick-start.md", "sh")).removeprefix(". .venv/bin/activate\n")
    assert not re.search(r"onehall-|python|\.venv|127\.0\.0\.1", script)


def test_the_request_in_the_readme_prints_what_it_shows(platform: Platform, checkout: Path) -> None:
    (example,) = [block for block in read_blocks("README.md", "sh") if "curl" in block]
    (output,) = read_blocks("README.md", "text")
    printed = run_shell(platform, example, checkout)
    assert mask_numbers(printed) == mask_numbers(output)
    with browsing(platform.environment["ONEHALL_BASE_URL"], "officer") as officer:
        assert "陈晓明" in officer.get(f"/cases/{json.loads(printed)['number']}").text
    assert PARTICULARS["citizen"].id_number in example


def test_the_request_in_the_readme_shows_an_error_in_english(platform: Platform, checkout: Path) -> None:
    (example,) = [block for block in read_blocks("README.md", "sh") if "curl" in block]
    problem = json.loads(run_shell(platform, re.sub(r"\$\(onehall demo token .*?\)", "expired", example), checkout))
    assert problem["status"] == 401
    assert problem["title"].isascii()


def test_the_readmes_example_list_only_adds_services(platform: Platform) -> None:
    (name,) = re.findall(r"`(\S+\.csv)`", (ROOT / "README.md").read_text())
    code, output, errors = call_command(platform.environment, "catalogue", "import", str(ROOT / name), "--dry-run")
    assert code == 0, errors
    assert "3 new, 0 changed" in output
    assert "No longer listed" not in output + errors


def test_the_integration_guide_works_as_written(platform: Platform, checkout: Path, issuer: str) -> None:
    blocks = read_blocks("docs/integrate/guide.md", "sh")
    # the supervisor can choose the system only after its first request, in the third block
    (listed,) = responses(run_shell(platform, "".join(blocks[:3]), checkout))
    assert "items" in listed
    with browsing(issuer, "supervisor") as supervisor:
        supervisor.post("/work/systems", data={"item": "residence-permit", "system": CASE_SYSTEM}).raise_for_status()
        try:
            printed = run_shell(platform, "".join(blocks), checkout)
        finally:
            supervisor.post("/work/systems/taking-back", data={"system": CASE_SYSTEM, "sure": "yes"}).raise_for_status()

    (number,) = re.findall(r"^\d+$", printed, re.MULTILINE)
    assert '"queue":"dept.civil-affairs.guide"' in printed
    assert f'"subject":"{number}"' in printed
    assert "identity-card" in printed
    assert printed.split()[-1] == "correction_requested"


@pytest.mark.parametrize(
    ("arguments", "channel", "is_by_clerk"),
    [
        ("citizen", "web", False),
        ("citizen --channel hall", "hall", True),
        ("clerk", "hall", False),
        ("officer --channel app", "app", False),
    ],
)
def test_a_demo_token_has_its_channel(platform: Platform, arguments: str, channel: str, is_by_clerk: bool) -> None:
    token = run_command(platform.environment, "demo", "token", *arguments.split())
    claims = json.loads(base64.urlsafe_b64decode(token.split(".")[1] + "=="))
    assert (claims["channel"], "act" in claims) == (channel, is_by_clerk)


def mask_numbers(output: str) -> str:
    return re.sub(r"\d+", "0", output)


def run_example(platform: Platform, example: str, folder: Path) -> str:
    """Run an example that names the platform's URL itself."""
    assert BASE_URL_LINE in example
    script = example.replace(BASE_URL_LINE, f"HALL={platform.environment['ONEHALL_BASE_URL']}")
    return run_shell(platform, script, folder, stderr=subprocess.PIPE)


def run_shell(platform: Platform, script: str, folder: Path, stderr: int = subprocess.STDOUT) -> str:
    """Run a script in this folder, in a shell that has no terminal and knows only where the local run keeps its state.
    Return what it prints. If standard error has a pipe of its own, it must stay empty."""
    done = subprocess.run(
        ["sh", "-ec", script],
        env=shell_environment(platform),
        cwd=folder,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=stderr,
        text=True,
        timeout=SLOW,
        check=False,
    )
    assert (done.returncode, done.stderr or "") == (0, ""), done.stdout
    return done.stdout


def shell_environment(platform: Platform) -> dict[str, str]:
    own = {name: value for name, value in os.environ.items() if not name.startswith("ONEHALL_")}
    own["ONEHALL_STATE"] = str(platform.state.folder.absolute())
    own["PATH"] = f"{Path(sys.executable).parent}:{os.environ['PATH']}"
    return own


def examples(page: str) -> list[str]:
    """Return the examples of a guide that somebody can paste into a shell or save as a program. With
    `page#Heading`, they begin at that heading."""
    name, _, heading = page.partition("#")
    return read_blocks(f"docs/integrate/{name}.md", "sh|python", heading)


def read_blocks(page: str, languages: str, heading: str = "") -> list[str]:
    text = (ROOT / page).read_text()
    if heading:
        text = text.partition(f"\n## {heading}\n")[2]
    return re.findall(rf"^```(?:{languages})\n(.*?)^```", text, re.DOTALL | re.MULTILINE)


def responses(printed: str) -> list[dict[str, Any]]:
    """Return the JSON objects that `curl` has printed, one right after the other."""
    found, decoder = [], json.JSONDecoder()
    while printed := printed.lstrip():
        response, end = decoder.raw_decode(printed)
        found.append(response)
        printed = printed[end:]
    return found
