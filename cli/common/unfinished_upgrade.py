"""Finds the services in which `onehall upgrade finish` has not finished the upgrade."""

from __future__ import annotations

from chassis.db import feature_gates
from cli.common.settings_and_databases import database_of
from onehall.contracts.release import GATED_SERVICES, VERSION


def list_unfinished_services() -> list[str]:
    unfinished = []
    for service in GATED_SERVICES:
        with database_of(service).transaction() as session:
            if not feature_gates.is_finished(session, VERSION):
                unfinished.append(service)
    return unfinished
