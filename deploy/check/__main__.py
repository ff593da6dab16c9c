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
    staff_guide,
)

Check = Callable[[Path], Iterator[str]]

CHECKS: dict[str, Check] = {
    "docker-compose.yml": compose.faults,
    "deploy/k8s": kubernetes.faults,
    "deploy/prometheus": prometheus.faults,
    "deploy/grafana": grafana.faults,
    "docs/operate/install/settings.md": settings_table.faults,
    "docs/operate/install/planning.md": network_table.faults,
    "docs/staff/README.md": staff_guide.faults,
    "departments/api.py": department_operations.faults,
}


def main(arguments: list[str]) -> int:
    root = Path(arguments[0]) if arguments else Path(__file__).resolve().parents[2]
    found = 0
    for subject, faults_of in CHECKS.items():
        faults = sorted(set(faults_of(root)))
        found += len(faults)
        for fault in faults or ("ok",):
            sys.stdout.write(f"{subject}: {fault}\n")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
