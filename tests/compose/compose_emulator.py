"""Does what `docker compose` does, on a machine without Docker. It can run `up --wait`, `down`, `run --rm` and `exec`
for our own file."""

from __future__ import annotations

import asyncio
import os
import pty
import subprocess
import threading
import time
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from tests.compose import containers, project
from tests.compose.containers import CHECKOUT, Container, Image, Networks
from tests.compose.image_substitutes import LEFT_OUT, container_of
from tests.compose.project import Service
from tests.support.servers.processes import wait_until

MAX_SECONDS = 400
"""How many seconds `up` waits until all services are healthy. This is long, because the machine may be busy."""
INTERVAL_SECONDS = 3
"""How many seconds lie between two health checks of a service that starts. Each check is a process of its own, and
costs time."""
DONE = "service_completed_successfully"


class Failed(Exception):
    """A command of `docker compose` has failed. The argument says what went wrong, and has the end of the log."""


class Composed:
    def __init__(self, folder: Path, variables: dict[str, str]) -> None:
        self.folder = folder
        services = project.read(CHECKOUT, variables)
        self._running: dict[str, Container] = {}
        self._described: dict[str, Service] = {}
        self._healthy: set[str] = set()
        self._ports: set[int] = set()
        self._next_check: dict[str, float] = {}
        for name in ("volumes", "logs", "hosts"):
            (folder / name).mkdir()
        self._image = Image(folder / "image")
        members = {name: service.networks for name, service in services.items()}
        every = sorted({network for networks in members.values() for network in networks})
        self.networks = Networks(every, members)
        for name in members:
            (folder / "hosts" / name).write_text(self.networks.hosts_of(name))

    def up(self, variables: dict[str, str], only: Sequence[str] = ()) -> None:
        """Start the services of `docker-compose.yml`, and restart those whose description has changed. Return when all
        are healthy. `only` must also name the services that those in it depend on."""
        desired = {
            name: service
            for name, service in project.read(CHECKOUT, variables).items()
            if project.is_started(service, variables) and name not in LEFT_OUT
        }
        for name in [name for name, service in self._described.items() if desired.get(name) != service]:
            self._stop(name)
        self._described = desired
        deadline = time.monotonic() + MAX_SECONDS
        while waiting := [name for name in only or desired if name not in self._healthy]:
            if time.monotonic() > deadline:
                raise Failed(f"not healthy within {MAX_SECONDS} s: {', '.join(waiting)}\n{self.log_of(waiting[0])}")
            for name in waiting:
                self._advance(desired[name])
            time.sleep(0.2)  # Compose, too, waits a little before it polls again

    def down(self) -> None:
        """Stop each service before those that it depends on. The volumes stay."""
        for name in reversed(list(self._running)):
            self._stop(name)

    def run(self, name: str, *arguments: str, variables: dict[str, str], typed: Sequence[str] = ()) -> str:
        """Run a service once, as `docker compose run --rm` does, and return what it prints. Each line of `typed`
        answers a question at its terminal."""
        command = self.run_command(name, arguments, variables)
        person, terminal = pty.openpty()
        log = self.folder / "logs" / f"{name}.run"
        with log.open("wb") as output, os.fdopen(terminal, "rb") as screen:
            started = subprocess.Popen(command, stdin=screen, stdout=output, stderr=output)
        for count, line in enumerate(typed, start=1):
            wait_until("it asks", lambda count=count: log.read_text().count(": ") >= count)
            os.write(person, f"{line}\n".encode())
        code = started.wait(MAX_SECONDS)
        os.close(person)
        if code:
            raise Failed(f"{name} {' '.join(arguments)}: {log.read_text()}")
        return log.read_text()

    def run_command(
        self, name: str, arguments: Sequence[str], variables: dict[str, str], entrypoint: str = ""
    ) -> list[str]:
        made = container_of(project.read(CHECKOUT, variables)[name], self.folder / "volumes")
        program = [entrypoint] if entrypoint else made.command
        made = replace(made, command=[*program, *arguments])
        return containers.start_command(made, self._image, self.folder / "hosts" / name)

    def exec_command(self, name: str, command: Sequence[str]) -> list[str]:
        return containers.enter_command(self._running[name], command)

    def exec(self, name: str, *command: str) -> str:
        done = containers.enter(self._running[name], command)
        if done.returncode:
            raise Failed(f"{name}: {' '.join(command)}: {done.stderr}")
        return done.stdout

    def fetch(self, name: str, url: str) -> str:
        """Request a URL from inside the network of the service `name`, and return the response body. The service itself
        need not be running."""
        script = "import sys, urllib.request; print(urllib.request.urlopen(sys.argv[1], timeout=10).read().decode())"
        client = Container(name, ["python", "-c", script, url], {})
        response_file = self.folder / "logs" / f"{name}.asked"
        with response_file.open("wb") as output:
            started = containers.start(client, self._image, self.folder / "hosts" / name, output)
        assert started.process
        if started.process.wait(30):
            raise Failed(f"{url} from {name}: {response_file.read_text()[-500:]}")
        return response_file.read_text()

    def log_of(self, name: str) -> str:
        log = self.folder / "logs" / name
        return (
            f"--- {name}\n{log.read_text(errors='replace')[-3_000:]}" if log.exists() else f"--- {name} has not begun"
        )

    def _advance(self, service: Service) -> None:
        running = self._running.get(service.name)
        if running is None:
            if all(need in self._healthy for need in service.needs):
                self._start(service)
            return
        assert running.process
        code = running.process.poll()
        ends = any(each.needs.get(service.name) == DONE for each in self._described.values())
        if code is not None and not (ends and code == 0):
            raise Failed(f"{service.name} ended with {code}\n{self.log_of(service.name)}")
        if code == 0 or (not ends and self._is_healthy(service, running)):
            self._healthy.add(service.name)

    def _is_healthy(self, service: Service, running: Container) -> bool:
        # the scanner's substitute lacks the programs that the check of its image needs
        if not service.health_check or service.name == "clamav":
            return True
        now = time.monotonic()
        if now < self._next_check.get(service.name, 0):
            return False
        self._next_check[service.name] = now + INTERVAL_SECONDS
        return containers.enter(running, service.health_check).returncode == 0

    def _start(self, service: Service) -> None:
        made = container_of(service, self.folder / "volumes")
        self._next_check[service.name] = time.monotonic() + INTERVAL_SECONDS
        with (self.folder / "logs" / service.name).open("ab") as log:
            hosts = self.folder / "hosts" / service.name
            self._running[service.name] = containers.start(made, self._image, hosts, log)
        for host, port, container_port in service.ports:
            self._publish(host, port, self.networks.ip_of(service.name, service.networks[-1]), container_port)

    def _stop(self, name: str) -> None:
        running = self._running.pop(name, None)
        self._healthy.discard(name)
        if running and running.process and running.process.poll() is None:
            running.process.terminate()
            running.process.wait(30)

    def _publish(self, host: str, port: int, ip: str, container_port: int) -> None:
        if port not in self._ports:
            self._ports.add(port)
            threading.Thread(target=lambda: asyncio.run(_forward(host, port, ip, container_port)), daemon=True).start()


async def _forward(host: str, port: int, ip: str, container_port: int) -> None:
    """Pass connections to a port of this machine on to the service that has published it, as Docker does."""

    async def pass_on(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            while some := await reader.read(65_536):
                writer.write(some)
                await writer.drain()
        except OSError:
            pass
        finally:
            writer.close()

    async def connect(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        try:
            inner_reader, inner_writer = await asyncio.open_connection(ip, container_port)
        except OSError:
            writer.close()
            return
        await asyncio.gather(pass_on(reader, inner_writer), pass_on(inner_reader, writer))

    async with await asyncio.start_server(connect, host, port) as server:
        await server.serve_forever()
