"""Returns the commands that an operator should run next, to see what is wrong with a process or a server. They depend
on where the platform runs: on this machine, with Compose or on Kubernetes."""

from __future__ import annotations

import os
import shlex
import shutil
import sys
from pathlib import Path
from urllib.parse import unquote, urlsplit

from chassis.config.demo_mode import get_command_prefix
from chassis.util.state_folder import state_folder

_SERVERS = {"broker": "rabbitmq", "database": "postgres", "virus scanner": "clamav"}
"""The names of servers in Compose, by the names that `onehall doctor` uses."""

_READ_STATE_FOLDER = ("tail", "du", "df")
"""The programs that next steps use on the state folder, which the demo's container has in a volume."""


def pasteable(step: str) -> str:
    """Return a command in the form that works in this shell. If it begins with `onehall`, that may have to become a
    path or `docker compose run --rm onehall`."""
    name, space, arguments = step.partition(" ")
    prefix = get_command_prefix()
    if prefix and name in _READ_STATE_FOLDER:
        return f"{prefix} {step}"
    return f"{_own_name(arguments)}{space}{arguments}" if name == "onehall" else step


def _own_name(arguments: str) -> str:
    if _is_local():
        return command_here("onehall")
    if is_kubernetes():
        return "onehall"
    if " <" in arguments:
        # without -T, Compose refuses redirected input: "the input device is not a TTY"
        return "docker compose run --rm -T onehall"
    return "docker compose run --rm onehall"


def command_here(name: str) -> str:
    """Return how one of our commands must be typed in this shell. In a checkout this is a path, because the commands
    are not on the PATH. For the demo's container, it is the command that runs it there."""
    if prefix := get_command_prefix():
        return f"{prefix} {name}"
    return name if shutil.which(name) else shlex.quote(os.path.relpath(Path(sys.executable).with_name(name)))


def log_of(name: str) -> str:
    """Return the command that prints the last lines of the log of a process or a server."""
    if _is_local():
        return f"tail -n 30 {state_folder() / 'log' / name}.log"
    if is_kubernetes():
        return f"kubectl -n onehall logs -l app.kubernetes.io/name={name} --tail=30 --prefix"
    return f"docker compose logs --tail=30 {_SERVERS.get(name, name)}"


def why_down(process: str) -> str:
    """Return the command that shows why a process does not run."""
    if _is_local():
        return log_of(process)
    if is_kubernetes() and ":" in process:
        # a pod that does not respond is known only by its address
        return f"kubectl -n onehall get pods --field-selector status.podIP={urlsplit('//' + process).hostname}"
    if is_kubernetes():
        return f"kubectl -n onehall describe pods -l app.kubernetes.io/name={process}"
    return f"docker compose ps -a {process}"


def restart(process: str) -> str:
    """Return the command for a process of which no replica responds. On a local platform, the command restarts the
    process, and names the log if that fails. Elsewhere it shows why the process does not run."""
    return f"onehall restart {process}" if _is_local() else why_down(process)


def start() -> str:
    """Return the command that starts the platform. On Kubernetes it shows why the platform does not run."""
    if _is_local():
        return "onehall up"
    return "kubectl -n onehall get pods" if is_kubernetes() else "docker compose up --wait"


def inspect_server(name: str) -> str:
    """Return the command that shows the state of a server that the platform needs, such as the broker. On Kubernetes it
    searches all namespaces, because we do not know in which one the server runs."""
    if is_kubernetes():
        return f"kubectl get pods --all-namespaces | grep -i {_SERVERS.get(name, name)}"
    return log_of("stand-ins" if _is_local() and name == "virus scanner" else name)


def restart_server(name: str) -> str:
    """Return the command for a server that takes no connections. Like `restart`, it restarts only a local one."""
    return restart(name) if _is_local() else inspect_server(name)


def execute(service: str, statement: str, role: str) -> str:
    """Return the command that executes an SQL statement in the database of a service, with the rights of this role."""
    if not _is_local() and not is_kubernetes():
        return f'docker compose exec postgres psql -U postgres {service} -c "{statement}"'
    setting = f"ONEHALL_{service.upper()}_DATABASE_URL"
    url = urlsplit(os.environ[setting])
    if unquote(url.username or "") != role:
        # psql asks for the password
        options = {"-h": url.hostname, "-p": url.port, "-U": role, "-d": unquote(url.path[1:])}
        connection = shlex.join(part for flag, value in options.items() if value for part in (flag, str(value)))
    elif _is_local():
        connection = f'"$(sed -n s/^{setting}=//p {state_folder() / "environment"})"'
    else:
        connection = f'"${setting}"'
    return f'psql {connection} -c "{statement}"'


def _is_local() -> bool:
    return os.environ.get("ONEHALL_ENVIRONMENT") == "local"


def is_kubernetes() -> bool:
    return "KUBERNETES_SERVICE_HOST" in os.environ
