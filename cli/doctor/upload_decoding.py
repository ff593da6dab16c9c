"""Checks what the gateway needs to decode uploads safely. This looks at the system on which the command runs, which in
containers is the gateway's image."""

from __future__ import annotations

import ctypes
import sys

from landlock import landlock_abi_version

from chassis.util import libheif
from cli.common.findings import Finding
from cli.common.output import State


def find() -> list[Finding]:
    """These are notes, because uploads work without each of them."""
    found = []
    if libheif.load() is None:
        found.append(Finding(State.NOTE, "no-libheif", {"version": ".".join(map(str, libheif.MIN_VERSION))}))
    if not _has_landlock():
        found.append(Finding(State.NOTE, "no-landlock"))
    if not _has_libseccomp():
        found.append(Finding(State.NOTE, "no-seccomp"))
    return found


def _has_landlock() -> bool:
    try:
        return sys.platform == "linux" and bool(landlock_abi_version())
    # the library raises `ValueError` if it also cannot parse the kernel's version
    except (OSError, ValueError):
        return False


def _has_libseccomp() -> bool:
    try:
        ctypes.CDLL("libseccomp.so.2")
    except OSError:
        return False
    return True
