"""Loads the system's libheif, which decodes HEIC photos, but only a version without known vulnerabilities.

Set-up uses this module before any package is installed, so it imports the standard library only.
`python -m chassis.util.libheif` prints the version, or exits with 1.
"""

from __future__ import annotations

import ctypes
import re
import sys
import sysconfig
from contextlib import suppress
from pathlib import Path
from typing import Final

MIN_VERSION: Final = (1, 23, 7)
"""The newest release of libheif that has security fixes."""

DEBIAN_12: Final = {"libheif1": ("1.15.1-1", 3), "libde265-0": ("1.0.11-1", 4)}
"""Debian 12 keeps its versions and backports the fixes. For each package: that version, and the first update
(`+deb12uN`) that has all fixes. libde265 is the codec that libheif uses."""

DPKG_STATUS: Final = Path("/var/lib/dpkg/status")
ADVICE: Final = (
    f"install libheif {'.'.join(map(str, MIN_VERSION))} or later with its libde265 plugin, "
    "or on Debian, with its security updates: apt-get install libheif1 libde265-0"
)

_NAMES: Final = ("libheif.so.1", "libheif.1.dylib", "/opt/homebrew/lib/libheif.1.dylib")


def load() -> ctypes.CDLL | None:
    """Return the library, or `None` if it is missing or has known vulnerabilities."""
    for name in _NAMES:
        with suppress(OSError):
            if version_of(library := ctypes.CDLL(name)) >= MIN_VERSION:
                return library
    with suppress(OSError):
        if has_debian_fixes(DPKG_STATUS.read_text("utf-8", "replace")):
            # by its path, because the name may find a copy that is not Debian's
            return ctypes.CDLL(f"/usr/lib/{sysconfig.get_config_var('MULTIARCH')}/libheif.so.1")
    return None


def version_of(library: ctypes.CDLL) -> tuple[int, ...]:
    library.heif_get_version.restype = ctypes.c_char_p
    return tuple(map(int, re.findall(rb"\d+", library.heif_get_version())[:3]))


def has_debian_fixes(status: str) -> bool:
    """Return whether the packages of `DEBIAN_12` are installed with all fixes. `status` is dpkg's database."""
    for package, (version, first_fixed) in DEBIAN_12.items():
        entry = rf"^Package: {package}\nStatus: \w+ ok installed\n(?:.+\n)*?Version: {re.escape(version)}\+deb12u(\d+)"
        found = re.search(entry, status, re.MULTILINE)
        if found is None or int(found[1]) < first_fixed:
            return False
    return True


if __name__ == "__main__":
    if (loaded := load()) is None:
        sys.exit(f"error: libheif is missing or has known vulnerabilities; {ADVICE}")
    sys.stdout.write(f"libheif {'.'.join(map(str, version_of(loaded)))}\n")
