"""The demo's container, on the engine that `docker` reaches: its tour, its commands, and its data after each way to
stop it. `ONEHALL_TEST_DEMO_IMAGE` names a ready image; without it, the test builds one."""

from __future__ import annotations

import json
import os
import shlex
import subprocess
import sys
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from pathlib import Path

import httpx2
import pytest
import yaml

from cli.local.state import FOR_CLIENTS, ports_for
from tests.compose.docker import new_project_name
from tests.support.browsers.shared_browser import SHARED
from tests.support.e2e.tour import play_tour, taking_tour
from tests.support.repository import ROOT
from tests.support.servers.processes import SLOW

HAS_ONLY_THE_OTHER_IMAGE = bool(os.environ.get("ONEHALL_TEST_IMAGE")) and not os.environ.get("ONEHALL_TEST_DEMO_IMAGE")

pytestmark = [
    pytest.mark.long,
    pytest.mark.skipif(HAS_ONLY_THE_OTHER_IMAGE, reason="with IMAGE nothing is built, so give DEMO_IMAGE, too"),
]

FILE = "deploy/demo/compose.yaml"
PROJECT = new_project_name()
PORTS = ports_for(int(os.environ.get("ONEHALL_PORT", "8000")) + 900, replicas=1)
BASE = f"http://127.0.0.1:{PORTS['gateway']}"
DEAD_PROXY = "http://127.0.0.1:9"


@dataclass(frozen=True, slots=True)
class Demo:
    file: Path

    def run(self, command: list[str]) -> subprocess.CompletedProcess[str]:
        # a name in the shell would replace that in the file, and might be an installation's
        environment = os.environ | {"COMPOSE_PROJECT_NAME": PROJECT, "LANG": "C.UTF-8"}
        return subprocess.run(
            command, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
        )

    def require(self, command: list[str]) -> str:
        done = self.run(command)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    def compose(self, *arguments: str) -> str:
        return self.require(["docker", "compose", "-f", str(self.file), *arguments])

    def execute(self, *command: str) -> str:
        return self.compose("exec", "-T", "demo", *command)

    def sign_in(self, username: str) -> httpx2.Client:
        token = self.execute("onehall", "demo", "token", username).strip()
        headers = {"Authorization": f"Bearer {token}"}
        return httpx2.Client(base_url=f"{BASE}/api/v1", headers=headers, timeout=SLOW, trust_env=False)


def write_compose_file(file: Path) -> None:
    """Write the demo's file with a name and ports of its own, so that the test cannot touch a demo that runs."""
    text = (ROOT / FILE).read_text()
    usual = ports_for(int(yaml.safe_load(text)["services"]["demo"]["environment"]["ONEHALL_PORT"]), replicas=1)
    for name in FOR_CLIENTS:
        text = text.replace(str(usual[name]), str(PORTS[name]))
    project = yaml.safe_load(text.replace(FILE, shlex.quote(str(file))))
    project["name"] = PROJECT
    service = project["services"]["demo"]
    service["build"]["context"] = str(ROOT)
    if image := os.environ.get("ONEHALL_TEST_DEMO_IMAGE"):
        del service["build"]
        service.update(image=image, pull_policy="never")
    # the tour reads a text message, which would otherwise wait for the morning
    service["environment"]["ONEHALL_NIGHT_HOURS"] = "never"
    # Docker's proxy setting gives these to each container
    for variable in ("HTTP_PROXY", "HTTPS_PROXY", "ALL_PROXY"):
        service["environment"] |= {variable: DEAD_PROXY, variable.lower(): DEAD_PROXY}
    file.write_text(yaml.safe_dump(project))


@pytest.fixture(scope="module")
def demo(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Demo]:
    demo = Demo(tmp_path_factory.mktemp("demo") / "compose.yaml")
    write_compose_file(demo.file)
    try:
        demo.compose("up", "--build", "--wait")
        yield demo
    finally:
        print(demo.compose("logs"))
        demo.compose("down", "--volumes", "--rmi", "local")


def test_it_prints_a_link_and_urls_that_work_outside_the_container(demo: Demo) -> None:
    assert f"export ONEHALL_ISSUER={BASE}\n" in demo.execute("onehall", "env")
    assert f"OneHall is running. Open {BASE}/tour" in demo.compose("logs")
    httpx2.get(f"{BASE}/tour", timeout=SLOW, trust_env=False).raise_for_status()
    login = httpx2.get(f"http://127.0.0.1:{PORTS['logins']}/uc/bridge.js", timeout=SLOW, trust_env=False)
    assert login.status_code == 200
    assert demo.execute("id", "-u") != "0\n"


def test_a_subscriber_gets_events_through_the_published_port(demo: Demo) -> None:
    exports = demo.execute("onehall", "env")
    assert "is on its way" in demo.execute("onehall-trigger", "case.submitted")
    subscribe = f"{shlex.quote(sys.executable)} -m onehall.departments --department civil-affairs --count 1"
    event = json.loads(demo.require(["sh", "-c", exports + subscribe]))
    assert event["type"].startswith("case.")


def test_the_whole_tour_works_with_the_commands_that_it_shows(demo: Demo) -> None:
    demo.execute("timeout", "1200", "sh", "-c", "until test -e /data/filled; do sleep 1; done")
    with SHARED.using() as browser, taking_tour(browser, BASE) as newcomer:
        play_tour(newcomer, lambda command: demo.require(shlex.split(command)))
    assert '"is_healthy": false' not in demo.execute("onehall", "status")


def test_a_second_container_does_not_open_the_same_data(demo: Demo) -> None:
    second = demo.run(["docker", "compose", "-f", str(demo.file), "run", "--rm", "demo"])
    assert second.returncode == 1
    assert "another container" in second.stdout + second.stderr


def stop_and_remove(demo: Demo) -> None:
    demo.compose("stop")
    container = demo.compose("ps", "--all", "--quiet").strip()
    assert demo.require(["docker", "inspect", "--format", "{{.State.ExitCode}}", container]) == "0\n"
    assert demo.compose("logs").rstrip().endswith("stopped")
    demo.compose("down")


def restart(demo: Demo) -> None:
    demo.compose("restart")


def kill_and_remove(demo: Demo) -> None:
    # by chance, a process of the next container may have the database server's id. One always has the id 1
    demo.execute("sed", "-i", "1s/.*/1/", "/data/database/data/postmaster.pid")
    demo.compose("kill")
    demo.compose("down")


@pytest.mark.parametrize("interrupt", [stop_and_remove, restart, kill_and_remove])
def test_its_data_survives(demo: Demo, interrupt: Callable[[Demo], None]) -> None:
    with demo.sign_in("citizen2") as api:
        draft = api.post("/drafts", json={"item": "volunteer", "form": {}}).raise_for_status().json()
    interrupt(demo)
    demo.compose("up", "--wait")
    with demo.sign_in("citizen2") as api:
        assert api.get(f"/drafts/{draft['id']}").raise_for_status().json()["item"] == draft["item"]
    assert '"is_healthy": false' not in demo.execute("onehall", "status")
