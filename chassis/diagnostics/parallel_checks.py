"""Runs several checks in parallel with a timeout, so that one that hangs does not delay the others."""

from __future__ import annotations

import queue
import threading
import time
from collections.abc import Callable, Mapping

TIMEOUT_SECONDS = 8.0


def run_all[K, T](checks: Mapping[K, Callable[[], T]], seconds: float = TIMEOUT_SECONDS) -> dict[K, T | Exception]:
    """Call all functions in parallel, and return the result or the error of each by its key. If a function has not
    returned after `seconds`, its error is a `TimeoutError`."""
    results: queue.SimpleQueue[tuple[K, T | Exception]] = queue.SimpleQueue()

    def call(key: K, function: Callable[[], T]) -> None:
        try:
            results.put((key, function()))
        except Exception as error:
            results.put((key, error))

    for key, function in checks.items():
        # a daemon thread does not keep the command running if its function never returns
        threading.Thread(target=call, args=(key, function), daemon=True).start()
    found: dict[K, T | Exception] = {}
    end = time.monotonic() + seconds
    while len(found) < len(checks):
        try:
            key, result = results.get(timeout=max(0.0, end - time.monotonic()))
        except queue.Empty:
            break
        found[key] = result
    return {key: found.get(key, TimeoutError(f"no answer within {seconds:.0f} s")) for key in checks}
