"""Finds the binaries of RabbitMQ on this machine.

`make setup` uses this module before any Python package is installed, so it needs only the standard library.
"""

from __future__ import annotations

import os
import shutil

from cli.local.console import Failure

PROGRAMS = "ONEHALL_BROKER_PROGRAMS"
"""The environment variable for a folder with another `rabbitmq-server`. It is used instead of the installed one, to try
another version."""

# Debian's program in /usr/lib comes first. The one on the PATH would run as the user `rabbitmq`, who cannot read our
# folder. Homebrew's folders are listed, because they may be missing on the PATH.
_FOLDERS = ("/usr/lib/rabbitmq/bin", "/opt/homebrew/sbin", "/opt/homebrew/bin", "/usr/local/sbin", "/usr/sbin")

_MISSING = (
    "RabbitMQ is missing. Do one of these: run this as root or with sudo on Debian or Ubuntu (apt installs it), "
    "run `brew install rabbitmq`, set AMQP_URI to your own broker, or use `docker compose up`."
)


class BrokerMissing(Failure):
    def __init__(self) -> None:
        super().__init__(_MISSING)


def find_program(name: str) -> str:
    """Return the path of a RabbitMQ program, such as `rabbitmq-server`, or of Erlang's `erl`. Raise
    `BrokerMissing` if there is none."""
    path = os.pathsep.join((_FOLDERS[0], os.environ.get("PATH", os.defpath), *_FOLDERS[1:]))
    chosen = os.environ.get(PROGRAMS)
    found = chosen and shutil.which(name, path=chosen)
    if chosen and not found and name.startswith("rabbitmq"):
        raise Failure(
            "{name} is set to {folder}, which has no program {program}", name=PROGRAMS, folder=chosen, program=name
        )
    found = found or shutil.which(name, path=path)
    if not found:
        raise BrokerMissing
    return found
