"""The files of the demo's container agree with the local platform, and share nothing with an installation."""

from __future__ import annotations

import re
import subprocess
import tomllib
from pathlib import Path

import pytest
import yaml

from chassis.config.demo_mode import COMMAND_PREFIX_VARIABLE
from chassis.diagnostics.next_steps import pasteable
from cli.local.platform import Platform
from cli.local.state import FOR_CLIENTS, State, ports_for
from cli.local.status import describe_details, list_exports, run_summary
from tests.support.repository import ROOT

FILE = "deploy/demo/compose.yaml"
PROJECT = yaml.safe_load((ROOT / FILE).read_text())
SERVICE = PROJECT["services"]["demo"]
SETTINGS = SERVICE["environment"]
PORT = int(SETTINGS["ONEHALL_PORT"])
PUBLISHED = {int(port.split(":")[1]) for port in SERVICE["ports"]}
DOCKERFILE = (ROOT / SERVICE["build"]["dockerfile"]).read_text()


@pytest.fixture
def platform(tmp_path: Path) -> Platform:
    return Platform(tmp_path, PORT, settings=SETTINGS)


def test_it_publishes_what_it_forwards_and_only_to_this_machine() -> None:
    ports = ports_for(PORT, replicas=1)
    assert SERVICE["ports"] == [f"127.0.0.1:{ports[name]}:{ports[name]}" for name in FOR_CLIENTS]
    assert "network_mode" not in SERVICE


def test_every_url_that_its_user_gets_has_a_published_port(platform: Platform) -> None:
    shown = describe_details(platform) + platform.environment["ONEHALL_DEMO_LOGINS_URL"]
    assert set(map(int, re.findall(r"127\.0\.0\.1:(\d+)", shown))) == PUBLISHED


def test_it_shares_no_name_image_or_volume_with_an_installation() -> None:
    installation = yaml.safe_load((ROOT / "docker-compose.yml").read_text())
    assert PROJECT["name"] != installation["name"]
    # without names of their own, the image, the container and the volume are named after the project
    assert not SERVICE.keys() & {"image", "container_name", "networks"}
    assert PROJECT["volumes"] == {"demo-data": None}
    assert SERVICE["volumes"] == ["demo-data:/data"]
    assert "demo-data" not in installation["volumes"]


def test_it_shares_no_port_with_an_installation_or_with_make_run() -> None:
    taken = set(ports_for(8000, replicas=9).values())
    for file in (ROOT / "docker-compose.yml", *ROOT.glob("deploy/compose/*.yml")):
        for service in yaml.safe_load(file.read_text())["services"].values():
            taken.update(map(int, re.findall(r"\d{4,5}", str(service.get("ports")))))
    assert {5671, 9090} <= taken
    assert not PUBLISHED & taken


def test_clients_in_the_container_have_what_env_prints(platform: Platform) -> None:
    assert set(list_exports(platform)) <= {f"export {name}={value}" for name, value in SETTINGS.items()}


def test_the_health_check_waits_for_the_end_of_the_start() -> None:
    assert "ONEHALL_STATE=/data " in DOCKERFILE
    assert f"test -e {State(Path('/data')).ready} " in SERVICE["healthcheck"]["test"][1]


def test_the_commands_that_it_shows_run_in_the_container(platform: Platform, monkeypatch: pytest.MonkeyPatch) -> None:
    prefix = f"docker compose -f {FILE} exec -T demo"
    (gateway,) = (program for program in platform.programs if program.name == "gateway")
    monkeypatch.setenv(COMMAND_PREFIX_VARIABLE, gateway.environment[COMMAND_PREFIX_VARIABLE])
    monkeypatch.setenv("ONEHALL_ENVIRONMENT", "local")
    assert pasteable("onehall restart broker") == f"{prefix} onehall restart broker"
    assert pasteable("tail -n 30 /data/log/cases.log") == f"{prefix} tail -n 30 /data/log/cases.log"
    assert pasteable("timedatectl") == "timedatectl"
    assert f"{prefix} onehall status" in run_summary(platform)
    assert f"{prefix} onehall-subscribe " in describe_details(platform)
    assert f"{prefix} env ONEHALL_CLIENT_ID=" in describe_details(platform)


def test_its_image_has_the_base_and_the_mirrors_of_the_installation() -> None:
    def list_arguments(dockerfile: str) -> set[str]:
        return set(re.findall(r"(?m)^ARG ((?:BASE|PIP_|NPM_|APT_).*)", dockerfile))

    arguments = list_arguments(DOCKERFILE)
    assert arguments == list_arguments((ROOT / "Dockerfile").read_text())
    assert {f"{name}=" for name in SERVICE["build"]["args"]} == {name for name in arguments if name.endswith("=")}


def test_its_build_gets_every_package_and_file_and_nothing_by_default() -> None:
    rules = (ROOT / "deploy/demo/Dockerfile.dockerignore").read_text().splitlines()
    project = tomllib.loads((ROOT / "pyproject.toml").read_text())
    needed = {name.rstrip("*") for name in project["tool"]["setuptools"]["packages"]["find"]["include"]}
    for sources in re.findall(r"(?m)^COPY (?:--\S+ )?(\w.*) \S+$", DOCKERFILE):
        needed.update(sources.split())
    for files in re.findall(r"(?m)^include (.*)", (ROOT / "MANIFEST.in").read_text()):
        needed.update(files.split())
    assert rules[1] == "*"
    assert {f"!{path}" for path in needed} <= set(rules)


def test_git_for_windows_checks_out_scripts_and_locks_with_lf(tmp_path: Path) -> None:
    files = [
        "deploy/demo/start.sh",
        "deploy/compose/settings.sh",
        "requirements/production.lock",
        "cli/demo/meal-service.docx",
    ]
    command = ["git", "-c", "core.autocrlf=true", "checkout-index", f"--prefix={tmp_path}/", *files]
    subprocess.run(command, cwd=ROOT, check=True)
    for file in files[:-1]:
        assert b"\r" not in (tmp_path / file).read_bytes(), file
    assert (tmp_path / files[-1]).read_bytes() == (ROOT / files[-1]).read_bytes()
