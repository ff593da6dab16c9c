"""How long the test files with servers take, for sharding. Only the ratios matter.

`make durations` updates `durations.json` from the JUnit results of the last `.ci/run`.
"""

from __future__ import annotations

import json
import sys
from collections import defaultdict
from collections.abc import Mapping
from dataclasses import asdict, dataclass
from pathlib import Path
from xml.etree import ElementTree

from tests.support.repository import ROOT

FILE = ROOT / "tests/harness/durations.json"

SECONDS_PER_TEST = {"tests/integration/": 0.28, "tests/e2e/": 2.8, "tests/chaos/": 30.0, "tests/released/": 10.0}
"""The folders that are measured, with the estimate for a file that has no measurement yet."""

SECONDS_WITHOUT_SERVERS = 0.05


@dataclass
class Duration:
    tests: int = 0
    seconds: float = 0.0


def load(file: Path = FILE) -> dict[str, Duration]:
    return {name: Duration(**fields) for name, fields in json.loads(file.read_text()).items()}


def estimate(test: str, measured: Mapping[str, Duration]) -> float:
    """Return the seconds of an average test of this test's file, because a run may select other tests than CI."""
    file = test.partition("::")[0]
    if file in measured:
        return measured[file].seconds / measured[file].tests
    for folder, seconds in SECONDS_PER_TEST.items():
        if file.startswith(folder):
            return seconds
    return SECONDS_WITHOUT_SERVERS


def read_junit(results: Path) -> dict[str, Duration]:
    """Tests that failed or were skipped are left out: a timeout says nothing about the next run."""
    measured: defaultdict[str, Duration] = defaultdict(Duration)
    for case in ElementTree.parse(results).iter("testcase"):  # noqa: S314
        if any(child.tag in ("failure", "error", "skipped") for child in case):
            continue
        module = case.get("classname", "").partition(".Test")[0]
        file = module.replace(".", "/") + ".py"
        if file.startswith(tuple(SECONDS_PER_TEST)):
            measured[file].tests += 1
            measured[file].seconds += float(case.attrib["time"])
    return dict(measured)


def update(results: Path, file: Path = FILE) -> None:
    """Files that did not run keep their measurement, as long as they exist."""
    lines = []
    for name, duration in sorted((load(file) | read_junit(results)).items()):
        if (ROOT / name).exists():
            duration.seconds = max(0.1, round(duration.seconds, 1))
            lines.append(f'  "{name}": {json.dumps(asdict(duration))}')
    file.write_text("{\n" + ",\n".join(lines) + "\n}\n")


if __name__ == "__main__":
    junit_file = Path(sys.argv[1])
    if not junit_file.is_file():
        sys.exit(f"{junit_file} is missing: the last stage of .ci/run writes it")
    update(junit_file)
