"""Fetches Python itself from conda-forge, because Debian's is too old.

The packages stay packed: their files contain the path at which they are installed. micromamba comes with them, and
fills in that path on the other machine.
"""

from __future__ import annotations

import shutil
import tempfile
from pathlib import Path

from cli.common.conda import ONLY_CONDA_FORGE, find_conda
from cli.offline.fetch_helpers import GLIBC, Bundle, NotFetched, run

FOLDER = "interpreter"

_PLATFORMS = {"amd64": "linux-64", "arm64": "linux-aarch64"}
"""The names that conda-forge gives to processor architectures."""


def fetch(bundle: Bundle) -> str:
    """Fetch Python, the libraries that it needs, and micromamba into the folder `interpreter`."""
    if bundle.architecture not in _PLATFORMS:
        raise NotFetched(f"conda-forge has no Python for {bundle.architecture}")
    target = bundle.folder / FOLDER
    with tempfile.TemporaryDirectory() as temporary:
        cache = _download(bundle, Path(temporary))
        (target / "packages").mkdir(parents=True)
        for package in (*cache.rglob("*.conda"), *cache.rglob("*.tar.bz2")):
            if not package.name.startswith("micromamba-"):
                shutil.copyfile(package, target / "packages" / package.name)
        (installer,) = cache.rglob("bin/micromamba")
        shutil.copyfile(installer, target / "micromamba")
    return f"{len(list((target / 'packages').iterdir()))} packages"


def _download(bundle: Bundle, temporary: Path) -> Path:
    """Return a new package cache with nothing but these packages. The conda has compared their checksums."""
    conda = find_conda()
    if not conda:
        raise NotFetched("it comes from conda-forge; put micromamba, mamba or conda on the PATH")
    cache = temporary / "cache"
    settings = {
        "CONDA_PKGS_DIRS": str(cache),
        "CONDA_SUBDIR": _PLATFORMS[bundle.architecture],
        "CONDA_OVERRIDE_GLIBC": f"2.{GLIBC}",
        "CONDA_ADD_PIP_AS_PYTHON_DEPENDENCY": "false",
    }
    how = ("--quiet", "--yes", "--download-only", "--prefix", temporary / "unused", *ONLY_CONDA_FORGE)
    run(conda, "create", *how, f"python={bundle.python_version}", "micromamba", extra_environment=settings)
    return cache
