"""Finds the folder in which a local platform keeps databases, files, mails and logs."""

from __future__ import annotations

import os
from pathlib import Path

CHECKOUT = Path(__file__).resolve().parents[2]


def state_folder() -> Path:
    """Return the folder of the local platform: `ONEHALL_STATE`, or else `var` in a checkout. An installed package is in
    no checkout, so it uses a folder of the user."""
    if configured := os.environ.get("ONEHALL_STATE"):
        return Path(configured)
    if (CHECKOUT / "pyproject.toml").exists():
        return CHECKOUT / "var"
    state = os.environ.get("XDG_STATE_HOME")
    return (Path(state) if state else Path.home() / ".local" / "state") / "onehall"
