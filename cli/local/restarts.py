"""Finds processes that have crashed or exited by themselves, in the log of supervisor. Supervisor restarts them
silently."""

from __future__ import annotations

import re
from collections import defaultdict
from pathlib import Path

_STARTED = "supervisord started with pid"
_ENDED = re.compile(r"^(\S+ \d\d:\d\d:\d\d),\d+ \w+ exited: (\S+) \(", re.MULTILINE)


def find(log: Path) -> dict[str, list[str]]:
    """Return the times at which each program has ended by itself since the platform was started, the oldest first.
    Programs that were stopped on purpose are left out."""
    try:
        text = log.read_text(errors="replace")
    except OSError:
        return {}
    ended: defaultdict[str, list[str]] = defaultdict(list)
    for at, program in _ENDED.findall(text[text.rfind(_STARTED) :]):
        ended[program].append(at)
    return dict(ended)
