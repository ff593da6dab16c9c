"""Says whether a local platform is the demo. Its first start decides this for good, because the demo's accounts have a
password that everybody knows, and its items cannot be deleted.

The decision is stored with the secrets, so that a backup and a restore keep it with the databases.
"""

from __future__ import annotations

import json
from collections.abc import Mapping

from chassis.config import demo_mode
from cli.local.console import Failure
from cli.local.state import State

_KEY = "demo"


def is_demo(secret: Mapping[str, str], given: Mapping[str, str]) -> bool:
    """Without `ONEHALL_DEMO`, the platform stays what it is, and a new one is the demo."""
    return demo_mode.is_demo({demo_mode.VARIABLE: given.get(demo_mode.VARIABLE) or secret.get(_KEY, "")})


def settle(state: State, secret: Mapping[str, str], given: Mapping[str, str]) -> None:
    """Store the decision of a new platform. Raise `Failure` if `given` asks for the other kind of platform."""
    value = given.get(demo_mode.VARIABLE, "on")
    if value.strip().lower() not in (*demo_mode.ON, *demo_mode.OFF):
        raise Failure("ONEHALL_DEMO={value} is unknown: write `on` or `off`", value=value)
    wants_demo = is_demo(secret, given)
    if wants_demo == is_demo(secret, {}):
        return
    if not (state.database.exists() or state.seeded.exists()):
        decided = {**secret, _KEY: "on" if wants_demo else "off"}
        state.write_private(state.secrets, json.dumps(decided, indent=2) + "\n")
    elif wants_demo:
        raise Failure(
            "{folder} holds a platform without the demo, and the two are never mixed: unset ONEHALL_DEMO, or set "
            "ONEHALL_STATE to a new folder for the demo",
            folder=state.folder,
        )
    else:
        raise Failure(
            "{folder} holds the demo's accounts and services, which cannot be removed: set ONEHALL_STATE to a new "
            "folder, or delete this one with all its data",
            folder=state.folder,
        )
