"""Checks what the gateway needs to decode uploads safely. This looks at the system on which the command runs, which in
containers is the gateway's image."""

from __future__ import annotations

import ctypes
import sys

from landlock import landlock_abi_version

from chassis.diagnostics.findings import Finding, State
from chassis.util import libheif

_HEVC = 1
"""libheif's `heif_compression_HEVC`, the codec of HEIC photos. Ubuntu packages its decoder as an optional plugin."""


def find() -> list[Finding]:
    """These are notes, because uploads work without each of them."""
    found = []
    library = libheif.load()
    if library is None:
        found.append(Finding(State.NOTE, "no-libheif", {"version": ".".join(map(str, libheif.MIN_VERSION))}))
    elif not library.heif_have_decoder_for_format(_HEVC):
        found.append(Finding(State.NOTE, "no-heic-codec"))
    if not _has_landlock():
        found.append(Finding(State.NOTE, "no-landlock"))
    if not _has_libseccomp():
        found.append(Finding(State.NOTE, "no-seccomp"))
    return found


def _has_landlock() -> bool:
    try:
        return sys.platform == "linux" and bool(landlock_abi_version())
    # the library raises `ValueError` if it also cannot parse the kernel's version
    except OSError, ValueError:
        return False


def _has_libseccomp() -> bool:
    try:
        ctypes.CDLL("libseccomp.so.2")
    except OSError:
        return False
    return True
