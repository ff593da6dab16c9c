"""Checks which of our Python packages is installed."""

from __future__ import annotations

import sys
from importlib.metadata import PackageNotFoundError, version

PACKAGES = ("onehall", "onehall-departments")
BOTH = (
    "this environment holds onehall and onehall-departments, which have the same modules. "
    "Uninstall both, then install the one that you need: onehall is the whole platform"
)


def require_one_package() -> None:
    """End the command if both of our packages are installed, because it might then use modules of two releases."""
    if all(map(_is_installed, PACKAGES)):
        sys.exit(f"error: {BOTH}")


def _is_installed(package: str) -> bool:
    try:
        version(package)
    except PackageNotFoundError:
        return False
    return True
