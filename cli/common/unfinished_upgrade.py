"""Reminds operators of `onehall upgrade finish`."""

from __future__ import annotations

from chassis.db import feature_gates
from chassis.diagnostics.findings import Finding, State
from cli.common.settings_and_databases import database_of
from onehall.contracts.release import GATED_SERVICES, VERSION


def find() -> list[Finding]:
    if list_unfinished_services():
        return [Finding(State.NOTE, "upgrade-unfinished", {"version": VERSION}, next="onehall upgrade finish")]
    return []


def list_unfinished_services() -> list[str]:
    unfinished = []
    for service in GATED_SERVICES:
        with database_of(service).transaction() as session:
            if not feature_gates.is_finished(session, VERSION):
                unfinished.append(service)
    return unfinished
