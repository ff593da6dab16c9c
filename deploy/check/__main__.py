"""`python -m deploy.check [ROOT]` checks the deployment files, and whether everything that they name exists.

The check needs no network, and no tool besides the locked requirements. If `promtool` is installed, it is used, too.
"""

from __future__ import annotations

import sys
from collections.abc import Callable, Iterator
from pathlib import Path

from deploy.check import (
    compose,
    department_operations,
    grafana,
    kubernetes,
    network_table,
    prometheus,
    settings_table,
)

Check = Callable[[Path], Iterator[str]]

CHECKS: dict[str, Check] = {
    "docker-compose.yml": compose.find_errors,
    "deploy/k8s": kubernetes.find_errors,
    "deploy/prometheus": prometheus.find_errors,
    "deploy/grafana": grafana.find_errors,
    "docs/operate/install/settings.md": settings_table.find_errors,
    "docs/operate/install/network.md": network_table.find_errors,
    "onehall/departments/api.py": department_operations.find_errors,
}


def main(arguments: list[str]) -> int:
    root = Path(arguments[0]) if arguments else Path(__file__).resolve().parents[2]
    found = 0
    for subject, errors_of in CHECKS.items():
        errors = sorted(set(errors_of(root)))
        found += len(errors)
        for error in errors or ("ok",):
            sys.stdout.write(f"{subject}: {error}\n")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
