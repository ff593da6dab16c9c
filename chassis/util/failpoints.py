"""Failpoints (fault injection): lets a test stop a process at a named point of the code, for example between a commit
and the acknowledgement of its message.

With `ONEHALL_FAILPOINT=relay.confirmed:/some/file` the process writes its id to the file and stops itself (SIGSTOP)
when it reaches this point. Then the test can kill it exactly there. Outside tests the variable is not set, and nothing
happens.
"""

from __future__ import annotations

import os
import signal
import time
from pathlib import Path

_NAME, _, _FILE = os.environ.get("ONEHALL_FAILPOINT", "").partition(":")


def reach(name: str) -> None:
    """Stop the process here if `ONEHALL_FAILPOINT` names this point. This happens only once, so a process that gets
    SIGCONT continues."""
    if name != _NAME or Path(_FILE).exists():
        return
    Path(_FILE).write_text(str(os.getpid()))
    os.kill(os.getpid(), signal.SIGSTOP)
    # with several threads the signal may stop another thread first, so do nothing more until all have stopped
    time.sleep(1)
