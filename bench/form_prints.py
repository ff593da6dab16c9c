"""Measures the CPU time that the gateway needs to print answers into a form."""

from __future__ import annotations

import asyncio
import statistics
import time
from collections.abc import Iterator

from bench.support.results_table import Result
from tests.support.gateway.form_prints import PRINTER, build_form

ROUNDS = 7


def measure() -> Iterator[Result]:
    few = _measure_print(30)
    many = _measure_print(200)
    # the time may grow with the rows, but no faster
    yield Result.at_most(f"print of a form, CPU, 200 rows over 30 ({many:.2f}/{few:.2f} s)", many / few, 200 / 30)


def _measure_print(rows: int) -> float:
    spent = []
    for attempt in range(ROUNDS):
        # Typst caches what it has laid out, so each round has other answers
        staff = [{"name": f"员工{attempt}-{row}", "post": f"岗位{attempt}-{row}"} for row in range(rows)]
        form = build_form({"full_name": "李桂芳", "reason": f"第{attempt}次申请。" * 40, "staff": staff})
        started = time.process_time()
        asyncio.run(PRINTER.render(form))
        spent.append(time.process_time() - started)
    return statistics.median(spent)
