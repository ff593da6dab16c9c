"""Explains to operators in one sentence why a command could not use the database or the broker."""

from __future__ import annotations

import os
import shutil

from chassis.db.postgres import error_code_of
from chassis.db.schema_check import WrongSchema
from chassis.util.state_folder import state_folder
from onehall.contracts.errors import ServiceUnavailable

_WHY = {
    "read-only": "cannot be changed now (read-only), but people can read",
    "disk-full": "cannot write: its disk is full",
    "out-of-memory": "is out of memory",
    "no-connection-free": "has no free connection: too many programs use it",
}
FULL_BYTES = 20_000_000
"""If the disk has less free space than this, PostgreSQL can neither write nor start."""


def unavailable(error: ServiceUnavailable) -> str:
    server = error.args[0]
    if type(error.__cause__).__name__ == "ProbableAuthenticationError":
        return f"the {server} refuses the account in AMQP_URI"
    if isinstance(cause := getattr(error.__cause__, "orig", None), WrongSchema):
        return str(cause)
    if why := _WHY.get(error_code_of(error)):
        return f"the {server} {why}; `onehall doctor` shows the effects"
    if os.environ.get("ONEHALL_ENVIRONMENT") == "local" and shutil.disk_usage(state_folder()).free < FULL_BYTES:
        return f"the {server} does not answer: the disk of {state_folder()} is full"
    return f"the {server} does not answer: is the platform running (make up)? `onehall doctor` says more"
