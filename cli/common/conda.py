"""Finds a program that installs packages from conda-forge."""

from __future__ import annotations

import shutil

CONDAS = ("micromamba", "mamba", "conda")
ONLY_CONDA_FORGE = ("--override-channels", "--channel", "conda-forge")


def find_conda() -> str | None:
    return next(filter(None, map(shutil.which, CONDAS)), None)
