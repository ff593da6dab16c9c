"""The build backend of the departments' client library. It builds the package with setuptools.

Its modules are in folders of the repository above this one, and setuptools takes nothing from outside its own folder.
So they are copied when a build begins. A source distribution contains them already.
"""

from __future__ import annotations

import runpy
import shutil
from pathlib import Path

from setuptools.build_meta import *  # noqa: F403 (the functions that a build calls)

HERE = Path(__file__).resolve().parent
REPOSITORY = HERE.parent.parent
PACKAGES = HERE / "packages"


def copy_packages() -> None:
    shutil.rmtree(PACKAGES, ignore_errors=True)
    for name in ("contracts", "departments"):
        shutil.copytree(REPOSITORY / name, PACKAGES / name, ignore=shutil.ignore_patterns("__pycache__"))
    runpy.run_path(str(REPOSITORY / "contracts" / "release.py"))["record_commit"](PACKAGES)
    (PACKAGES / "onehall").mkdir()
    for name in ("__init__.py", "py.typed"):
        # copy only these files, because the local platform in the same package needs all services
        shutil.copy(REPOSITORY / "onehall" / name, PACKAGES / "onehall" / name)


if (REPOSITORY / "contracts").is_dir():
    copy_packages()
