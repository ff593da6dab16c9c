"""`python -m tests.node.lint` runs ESLint on the pages' scripts, and on those of the tests."""

import subprocess
import sys
from pathlib import Path

from gateway.styles.node import node
from tests.node import MODULES

HERE = MODULES.parent
ROOT = HERE.parents[1]


def lint_errors(root: Path = ROOT) -> str:
    """Return what the linter has found in the scripts below the folder `root`. The text is empty if all is well."""
    eslint = [*node(), str(MODULES / "eslint" / "bin" / "eslint.js"), f"--config={HERE / 'eslint.config.mjs'}"]
    found = subprocess.run(
        [*eslint, "gateway/static", "tests/node"], cwd=root, capture_output=True, text=True, check=False
    )
    return found.stdout + found.stderr if found.returncode else ""


if __name__ == "__main__":
    sys.exit(lint_errors() or None)
