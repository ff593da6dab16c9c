"""Runs a command as if on a machine of its own, in Linux namespaces. However it ends, it leaves no process, network or
mount behind."""

from __future__ import annotations

import os
import shutil
import subprocess
from collections.abc import Sequence


def in_a_machine(command: Sequence[str]) -> list[str]:
    """Return a command that runs `command` as the first process in namespaces of its own. It is killed when the process
    that has started it ends."""
    own = ["unshare", "--mount", "--net", "--uts", "--ipc", "--pid", "--fork", "--kill-child", "--mount-proc"]
    return ["setpriv", "--pdeathsig", "KILL", *own, *command]


def skip_reason() -> str | None:
    """Return why this machine cannot run `in_a_machine`, or None if it can."""
    if os.getuid() != 0:
        return "namespaces of its own need root"
    if missing := [name for name in ("ip", "unshare", "nsenter", "setpriv") if shutil.which(name) is None]:
        return f"{', '.join(missing)}: not installed (iproute2, util-linux)"
    tried = subprocess.run(
        in_a_machine(["sh", "-c", "mount -t tmpfs tmpfs /mnt && ip link add try type bridge"]),
        capture_output=True,
        text=True,
        check=False,
    )
    return f"no namespaces can be made here: {tried.stderr.strip()}" if tried.returncode else None
