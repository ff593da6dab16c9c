"""`python -m deploy.check.imports` finds imports of packages that no `requirements/*.in` declares, with deptry.

Such a package is installed only as long as another one happens to need it. Each part of the code is compared with the
requirements that are installed where it runs, so production code cannot import a development tool either.
"""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Final

PRODUCTION: Final = ("requirements/production.in",)
LOCAL: Final = (*PRODUCTION, "requirements/local.in")
DEVELOPMENT: Final = (*LOCAL, "requirements/development.in")
PARTS: Final = {
    PRODUCTION: ("onehall", "chassis", "services", "gateway", "cli"),
    LOCAL: ("cli/local",),
    DEVELOPMENT: ("deploy", "bench", "tests"),
}
_GENERATED: Final = ("one_hall_client",)
"""A test generates this package from the OpenAPI description."""


def deptry(folders: Sequence[str], requirements: Sequence[str]) -> int:
    ours = (*(Path(folder).parts[0] for part in PARTS.values() for folder in part), *_GENERATED)
    # a part that lies inside one of these folders is checked with its own requirements
    nested = [folder for part in PARTS.values() for folder in part if str(Path(folder).parent) in folders]
    command = [
        *(str(Path(sys.executable).with_name("deptry")), *folders, "--no-ansi"),
        # with pyproject.toml, it would look for the requirements there
        *("--config", os.devnull, "--requirements-files", ",".join(requirements)),
        *("--exclude", ".*/node_modules/", "--exclude", "deploy/departments/packages/"),
        *(argument for folder in nested for argument in ("--exclude", f"{folder}/")),
        *(argument for name in ours for argument in ("--known-first-party", name)),
        # requirements that nothing imports are drivers, plugins and commands
        *("--ignore", "DEP002"),
    ]
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    if result.returncode:
        sys.stderr.write(f"{result.stderr}Declare each in {requirements[-1]}, then run `make lock`.\n")
    return result.returncode


if __name__ == "__main__":
    sys.exit(max(deptry(folders, requirements) for requirements, folders in PARTS.items()))
