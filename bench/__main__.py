"""Runs all benchmarks on platforms of its own, and prints a table of the results.

The run ends on any machine: each load is a share of what the machine can do, each part has a timeout, and a part that
fails is a line of the table. It should take less than half an hour on two idle cores, so a new benchmark should share
data and rounds with others.
"""

from __future__ import annotations

import argparse
import os
import sys
import time
from collections.abc import Callable
from functools import partial
from pathlib import Path

from psycopg2.extensions import set_wait_callback
from psycopg2.extras import wait_select

from bench import large_database
from bench.commands import report_commands
from bench.features.survey import MIN_PEOPLE, PEOPLE, report_features
from bench.parts.demo_platform import report_cost, report_figures, report_hall, report_platform, report_records
from bench.parts.rules import report_rules
from bench.parts.scalability import (
    report_guides,
    report_history,
    report_long_work,
    report_ratings,
    report_scale,
    report_upgrade,
)
from bench.parts.sizing import report_size
from bench.released.compare import ROUNDS, report_released
from bench.released.measurements import MEASURES
from bench.released.start import report_start
from bench.released.versions import RELEASED
from bench.support.platforms import PORT
from bench.support.results_table import Table


def main() -> None:
    parser = argparse.ArgumentParser(prog="make bench", description=__doc__)
    parser.add_argument("parts", nargs="*", help=f"only these parts: {', '.join(PARTS)}")
    parser.add_argument("--rounds", type=int, default=ROUNDS, help="the rounds of `released` and `start` (%(default)s)")
    parser.add_argument(
        "--cases", type=int, default=large_database.MANY, help="the cases of `scale` and `upgrade` (%(default)s)"
    )
    parser.add_argument(
        "--only", choices=MEASURES, action="append", help="measure only this in `released`; may be repeated"
    )
    parser.add_argument(
        "--against", choices=RELEASED, default=RELEASED[-1], help="the release that `released` compares with"
    )
    parser.add_argument("--guides", type=Path, help="the list that `guides` and `features` import, not a generated one")
    parser.add_argument(
        "--people", type=int, action="append", help=f"the city of `features` ({PEOPLE}); may be repeated"
    )
    arguments = parser.parse_args()
    parts = arguments.parts or [name for name in PARTS if name not in ON_REQUEST]
    if unknown := set(parts) - set(PARTS):
        parser.error(f"no such part: {', '.join(sorted(unknown))}")
    if arguments.rounds < 1:
        parser.error("at least one round is needed")
    if "scale" in parts and arguments.cases < large_database.FEW:
        parser.error(f"at least {large_database.FEW} cases are needed")
    people = arguments.people or [PEOPLE]
    if min(people) < MIN_PEOPLE:
        parser.error(f"at least {MIN_PEOPLE} people are needed")
    if arguments.guides and not arguments.guides.is_file():
        parser.error(f"no such file: {arguments.guides}")
    reports = PARTS | {
        "start": partial(report_start, port=PORT, rounds=arguments.rounds),
        "guides": partial(report_guides, guides=arguments.guides),
        "features": partial(report_features, people=people, guides=arguments.guides),
        "scale": partial(report_scale, cases=arguments.cases),
        "upgrade": partial(report_upgrade, cases=arguments.cases),
        "released": partial(
            report_released, port=PORT, rounds=arguments.rounds, only=arguments.only, against=arguments.against
        ),
    }
    state = Path(os.environ.get("ONEHALL_STATE", "var"))
    state.mkdir(parents=True, exist_ok=True)
    # otherwise the measured emails would wait for the morning in China
    os.environ["ONEHALL_NIGHT_HOURS"] = "never"
    # without this a query waits in C code, where no timeout can interrupt it
    set_wait_callback(wait_select)
    table, begun = Table(), time.monotonic()
    with table.showing_progress():
        for part in parts:
            reports[part](table, state)
    print(f"{(time.monotonic() - begun) / 60:.0f} minutes")
    sys.exit(1 if table.has_failures else 0)


PARTS: dict[str, Callable[[Table, Path], None]] = {
    "rules": report_rules,
    "start": partial(report_start, port=PORT),
    "platform": report_platform,
    "scale": report_scale,
    "upgrade": report_upgrade,
    "history": report_history,
    "guides": report_guides,
    "long-work": report_long_work,
    "ratings": report_ratings,
    "hall": report_hall,
    "records": report_records,
    "commands": report_commands,
    "features": report_features,
    "figures": report_figures,
    "cost": report_cost,
    "size": report_size,
    "released": partial(report_released, port=PORT),
}

ON_REQUEST = {"features", "figures", "history", "cost", "size", "start", "released", "upgrade"}
"""The parts that are measured only if they are named. `figures` is a short selection, `cost` shows where time goes,
`size` is for `onehall size`, `start` downloads all packages again, and `released` sets up another release. `history`
is included in `scale`. `upgrade` and `features` take up to an hour."""


if __name__ == "__main__":
    main()
