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
    yield Result.at_most("one print of a form with 30 rows, CPU", _measure_print(30), 0.3, "{:.2f} s")
    yield Result("the same with 200 rows", f"{_measure_print(200):.2f} s")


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
