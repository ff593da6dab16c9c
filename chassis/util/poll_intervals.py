"""Scales the polling intervals that tests wait for: with `ONEHALL_POLL_SCALE=0.1`, a poll every 5 s runs every 0.5 s.

Only intervals that go through `scaled` change, because all timers at ten times their rate would use up the CPU. The
documented delays assume a scale of 1, so a process in production refuses to start with the setting.
"""

from __future__ import annotations

import math
import os
import sys
from collections.abc import Mapping
from typing import Final

VARIABLE: Final = "ONEHALL_POLL_SCALE"


def read_scale(environment: Mapping[str, str]) -> float:
    """Return the scale that these variables set. End the process if it is invalid, or not allowed here."""
    if not (value := environment.get(VARIABLE)):
        return 1.0
    if environment.get("ONEHALL_ENVIRONMENT") == "production":
        sys.exit(f"settings: {VARIABLE}: it is for tests only; unset it in production")
    try:
        scale = float(value)
    except ValueError:
        scale = math.nan
    if not 0.01 <= scale <= 1000:
        sys.exit(f"settings: {VARIABLE}: it must be a number from 0.01 to 1000")
    return scale


# read at import, because `@timer` needs its interval before the settings are loaded
_SCALE: Final = read_scale(os.environ)


def scaled(seconds: float) -> float:
    return seconds * _SCALE
