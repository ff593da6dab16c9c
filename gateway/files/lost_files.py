"""Counts the reads that find a stored file missing or damaged, for the alert `FilesLost` and for `onehall doctor`."""

from __future__ import annotations

import logging

from prometheus_client import Counter

from chassis.observability import statusz

log = logging.getLogger(__name__)

_lost = Counter("onehall_files_lost", "Reads that found a stored file missing or damaged")


def report(file_id: str, fault: str) -> None:
    """`fault` is `missing` or `damaged`."""
    log.error("the file %s is %s in the store; restore it from a backup", file_id, fault)
    _lost.inc()
    statusz.show_measurement(statusz.LOST_FILE, fault)
