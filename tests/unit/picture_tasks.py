"""Tasks for the process that decodes pictures. It imports their module each time, so this one imports little."""

from __future__ import annotations

from pathlib import Path

from gateway.files import apart


def use_much_memory(_: object) -> bytes:
    return bytes(2 * apart.MEMORY)


def show_environment(_: object) -> bytes:
    return Path("/proc/self/environ").read_bytes()
