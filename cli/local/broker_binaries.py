"""Finds the binaries of RabbitMQ on this machine.

`make setup` uses this module before any Python package is installed, so it needs only the standard library.
"""

from __future__ import annotations

import os
import re
import shutil
import sys
from pathlib import Path

from cli.local.console import Failure

PROGRAMS = "ONEHALL_BROKER_PROGRAMS"
"""The environment variable for a folder with another `rabbitmq-server`. It is used instead of the installed one, to try
another version."""

OLDEST = (3, 10)

# Debian's program in /usr/lib comes first. The one on the PATH would run as the user `rabbitmq`, who cannot read our
# folder. Homebrew's folders are listed, because they may be missing on the PATH.
_FOLDERS = ("/usr/lib/rabbitmq/bin", "/opt/homebrew/sbin", "/opt/homebrew/bin", "/usr/local/sbin", "/usr/sbin")

_MISSING = (
    "RabbitMQ 3.10 or later is missing. `make run` installs it if micromamba, mamba or conda is on the PATH, or with "
    "sudo on Debian 12 and Ubuntu 24.04 or later. Or install it yourself, set AMQP_URI to your own broker, or use "
    "`docker compose -f deploy/demo/compose.yaml up`."
)


class BrokerMissing(Failure):
    def __init__(self) -> None:
        super().__init__(_MISSING)


def find_program(name: str, environment: Path = Path(sys.prefix)) -> str:
    """Return the path of a RabbitMQ program, such as `rabbitmq-server`, or of Erlang's `erl`. Raise
    `BrokerMissing` if there is none. `environment` is the folder of the Python environment."""
    chosen = os.environ.get(PROGRAMS)
    found = chosen and shutil.which(name, path=chosen)
    if chosen and not found and name.startswith("rabbitmq"):
        raise Failure(
            "{name} is set to {folder}, which has no program {program}", name=PROGRAMS, folder=chosen, program=name
        )
    if found:
        return found
    # The broker of set-up comes first: one that the system gets later may be too old for its data
    of_set_up = map(str, environment.glob("programs/rabbitmq-server*/bin"))
    for folder in (*of_set_up, _FOLDERS[0], *os.get_exec_path(), *_FOLDERS[1:]):
        found = shutil.which(name, path=folder)
        if found and not (name.startswith("rabbitmq") and _is_too_old(Path(found))):
            return found
    raise BrokerMissing


def _is_too_old(program: Path) -> bool:
    """Read the version from the names of the installation's folders, because starting Erlang takes a second. A broker
    with another layout gets its chance."""
    home = program.resolve().parents[1]
    # the second is for Debian's wrapper script, which lies outside the versioned folder
    for plugin in (*home.glob("plugins/rabbit_common-*"), *home.glob("lib/rabbitmq_server-*/plugins/rabbit_common-*")):
        if version := re.search(r"-(\d+)\.(\d+)", plugin.name):
            return (int(version[1]), int(version[2])) < OLDEST
    return False
