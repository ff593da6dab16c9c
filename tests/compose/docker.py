"""Runs commands against the engine that `docker` reaches, in a Compose project that belongs to one test."""

from __future__ import annotations

import ipaddress
import json
import os
import pty
import secrets
import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path

MAX_SECONDS = 1_800
"""For one command. The longest builds an image on a busy machine."""

_OF_A_PLATFORM = ("COMPOSE_", "ONEHALL_", "POSTGRES_", "RABBITMQ_", "OTEL_", "AUTHLIB_")


def docker(*arguments: str | Path) -> str:
    done = subprocess.run(
        ["docker", *arguments], input="", capture_output=True, text=True, timeout=MAX_SECONDS, check=False
    )
    assert done.returncode == 0, f"docker {arguments}: {done.stdout[-3_000:]}{done.stderr[-3_000:]}"
    return done.stdout


def find_engine_problem() -> str | None:
    if shutil.which("docker") is None:
        return "the command `docker` is not installed"
    for command in (["docker", "info"], ["docker", "compose", "version"]):
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        if done.returncode:
            return f"`{' '.join(command)}` fails: {done.stderr.strip()}"
    return None


def new_project_name() -> str:
    return f"onehall-test-{secrets.token_hex(4)}"


def find_free_subnet() -> ipaddress.IPv4Network:
    """Return a subnet that no network of the engine overlaps. It is outside Docker's own pools, and is not the one of
    `.env.example`, which a stopped installation will need again."""
    used = []
    for network in json.loads(docker("network", "inspect", *docker("network", "ls", "--quiet").split())):
        pools = network["IPAM"]["Config"] or ()
        used.extend(ipaddress.ip_network(pool["Subnet"]) for pool in pools)
    for subnet in ipaddress.IPv4Network("172.16.224.0/19").subnets(new_prefix=24):
        if not any(subnet.overlaps(other) for other in used):
            return subnet
    raise AssertionError("no subnet of 172.16.224.0/19 is free")


class Compose:
    def __init__(self, folder: Path, project: str) -> None:
        self._folder = folder
        # Compose prefers the shell's variables to `.env`, and they may belong to an installation
        inherited = {name: value for name, value in os.environ.items() if not name.startswith(_OF_A_PLATFORM)}
        self._environment = inherited | {"COMPOSE_PROJECT_NAME": project}

    def shell(self, line: str) -> str:
        """Run a line of the manual in the project's folder, and return what it prints."""
        done = self._run(["sh", "-c", line])
        lines = (done.stdout + done.stderr).splitlines(keepends=True)
        # Compose reports each container that it creates or waits for
        return "".join(each for each in lines if not each.lstrip().startswith("Container "))

    def start_shell(self, line: str, log: Path) -> subprocess.Popen[bytes]:
        """Start a line of the manual in a process group of its own."""
        with log.open("wb") as output:
            streams = {"stdin": subprocess.DEVNULL, "stdout": output, "stderr": output}
            command = ["sh", "-c", line]
            return subprocess.Popen(command, cwd=self._folder, env=self._environment, start_new_session=True, **streams)

    def call(self, *arguments: str) -> str:
        return self._run(["docker", "compose", *arguments]).stdout

    def exec(self, service: str, *command: str) -> str:
        return self.call("exec", "-T", service, *command)

    def fetch(self, service: str, url: str) -> str:
        """Request a URL from inside a container, and return the response body."""
        if service == "prometheus":
            return self.exec(service, "wget", "-Y", "off", "-qO-", url)
        script = "import sys, httpx2; print(httpx2.get(sys.argv[1], trust_env=False).raise_for_status().text)"
        return self.exec(service, "python", "-c", script, url)

    def run(self, service: str, *arguments: str, typed: Sequence[str] = ()) -> str:
        """Run a service once, and return what it prints. Each line of `typed` answers a prompt at its terminal."""
        if not typed:
            return self.call("run", "--rm", service, *arguments)
        command = ["docker", "compose", "--progress", "quiet", "run", "--rm", service, *arguments]
        keyboard, terminal = pty.openpty()
        streams = dict.fromkeys(("stdin", "stdout", "stderr"), terminal)
        with subprocess.Popen(command, cwd=self._folder, env=self._environment, **streams) as process:
            os.close(terminal)
            screen = _answer_prompts(keyboard, list(typed))
        assert process.returncode == 0, screen
        return screen

    def _run(self, command: Sequence[str]) -> subprocess.CompletedProcess[str]:
        done = subprocess.run(
            command,
            cwd=self._folder,
            env=self._environment,
            input="",
            capture_output=True,
            text=True,
            timeout=MAX_SECONDS,
            check=False,
        )
        assert done.returncode == 0, f"{command}: {done.stdout}{done.stderr}"
        return done


def _answer_prompts(keyboard: int, answers: list[str]) -> str:
    screen = b""
    try:
        while output := os.read(keyboard, 4_096):
            screen += output
            if answers and screen.endswith(b": "):
                os.write(keyboard, f"{answers.pop(0)}\n".encode())
    except OSError:
        # Linux reports the end of a terminal's output as an error
        pass
    finally:
        os.close(keyboard)
    return screen.decode()
