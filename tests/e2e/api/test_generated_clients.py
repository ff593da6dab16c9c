"""Third-party generators make clients from the OpenAPI document, with the commands of the guide. The clients compile.
With them, a script files a case, hands in a document, subscribes, and reads what is wrong with a request."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import uuid
from base64 import b64encode
from collections.abc import Callable, Mapping
from datetime import UTC, datetime
from pathlib import Path

import httpx2
import pytest

from cli.demo.stories import SECRET
from gateway.styles.node import node
from tests.node import MODULES
from tests.support.factories.demo_users import People
from tests.support.factories.sample_files import PDF
from tests.support.fakes.case_systems import api_of, give, register_system, token_of
from tests.support.fakes.sample_case_system import ORIGINALS
from tests.support.repository import ROOT
from tests.support.servers.processes import SLOW

pytestmark = pytest.mark.long

GUIDE = ROOT / "docs/integrate/api/clients.md"


def run(folder: Path, *command: str, **more: str) -> str:
    """Run a command and return its output. The test fails if the command fails or prints a warning."""
    done = subprocess.run(
        command, cwd=folder, env=os.environ | more, capture_output=True, text=True, timeout=2 * SLOW, check=False
    )
    output = done.stdout + done.stderr
    assert done.returncode == 0, output
    assert "warning" not in output.lower()
    return done.stdout


def generate(folder: Path, issuer: str, generator: str) -> None:
    """Generate a client of the API with the command from the departments' guide. It uses the generator that was
    installed for the tests, and downloads nothing."""
    (commands,) = (
        block for block in re.findall(r"```sh\n(.*?)```", GUIDE.read_text(), re.DOTALL) if generator in block
    )
    installed = f"{Path(sys.executable).parent}{os.pathsep}{Path(node()[0]).parent}{os.pathsep}{os.environ['PATH']}"
    run(folder, "sh", "-ec", commands.replace("npx ", "node_modules/.bin/"), HALL=issuer, PATH=installed)


@pytest.fixture
def given(people: People, issuer: str) -> dict[str, str]:
    """Data for the scripts that use a generated client: the platform's URL, access tokens, a name, and a file to hand
    in."""
    kwargs = {"auth": ("dept-civil-affairs", SECRET), "data": {"grant_type": "client_credentials"}}
    department = httpx2.post(f"{issuer}/oauth/token", **kwargs).raise_for_status().json()["access_token"]
    return {
        "base": issuer,
        "citizen": people.sign_in("citizen").token["access_token"],
        "department": department,
        "name": f"g-{uuid.uuid4().hex[:12]}",
        "file": f"data:application/pdf;base64,{b64encode(PDF).decode()}",
    }


def require_expected_output(output: str) -> None:
    assert json.loads(output) == {
        "item": "residence-permit",
        "status": "submitted",
        "year": datetime.now(UTC).year,
        "bytes": len(PDF),
        "filter": [["residence-permit"], ["civil-affairs"]],
        "refused": [422, "/form/full_name"],
    }


def test_a_generated_typescript_client_compiles_and_works(
    tmp_path: Path, issuer: str, given: Mapping[str, str]
) -> None:
    script = "generated_client.mts"
    (tmp_path / "node_modules").symlink_to(MODULES)
    (tmp_path / script).symlink_to(MODULES.parent / script)
    generate(tmp_path, issuer, "openapi-typescript")
    options = ("--strict", "--target", "es2022", "--module", "nodenext", "--lib", "es2022,dom")
    run(tmp_path, *node(), "node_modules/typescript/bin/tsc", *options, "--preserveSymlinks", script)
    require_expected_output(run(tmp_path, *node(), "generated_client.mjs", json.dumps(given)))


@pytest.fixture(scope="module")
def run_script(tmp_path_factory: pytest.TempPathFactory, issuer: str) -> Callable[[str, Mapping[str, str]], str]:
    """Generate the client in Python. Return a function that checks the types of a script that uses it, and runs it."""
    folder = tmp_path_factory.mktemp("client")
    generate(folder, issuer, "openapi-python-client")
    (client,) = folder.glob("*/one_hall_client")
    path = str(client.parent)
    run(folder, sys.executable, "-W", "error", "-m", "compileall", "-q", str(client))

    def run_checked(name: str, given: Mapping[str, str]) -> str:
        script = str(ROOT / "tests/harness" / name)
        checked = ("--strict", "--follow-imports=silent", "--config-file=", "--cache-dir=mypy")
        run(folder, sys.executable, "-m", "mypy", *checked, script, MYPYPATH=path)
        return run(folder, sys.executable, script, json.dumps(given), PYTHONPATH=path)

    return run_checked


def test_a_generated_python_client_compiles_and_works(run_script: Callable[..., str], given: Mapping[str, str]) -> None:
    require_expected_output(run_script("generated_client.py", given))


def test_a_departments_system_plays_a_case_with_a_correction(
    run_script: Callable[..., str], people: People, issuer: str, onehall: Callable[..., str]
) -> None:
    system = register_system(onehall, f"system-{uuid.uuid4().hex[:12]}")
    with api_of(issuer, system) as api:
        api.get("/api/v1/cases").raise_for_status()
    number = people.file(item="birth-registration").raise_for_status().json()["number"]
    give(people, number, system)
    params = {
        "base": issuer,
        "system": token_of(issuer, system),
        "citizen": people.sign_in("citizen").token["access_token"],
        "originals": ORIGINALS,
        "document": "marriage-certificate",
        "file": b64encode(PDF).decode(),
    }
    result = json.loads(run_script("generated_system.py", params))
    assert result == {
        "status": "closed",
        "decision": "approved",
        "events": [
            *("case.submitted", "case.assigned", "case.correction-requested", "case.corrected"),
            *("case.accepted", "case.approved", "case.closed"),
        ],
        "notes": ["The register is complete."],
        "file": "marriage-certificate",
        "refused": [412, 4],
    }
