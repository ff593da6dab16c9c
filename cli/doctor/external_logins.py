"""Checks external logins for `onehall doctor`, besides what the processes report."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from chassis.diagnostics.dependency_reports import DependencyReport
from chassis.diagnostics.findings import Finding, State
from chassis.observability import dependency_health
from cli.common.settings_and_databases import identity_database
from services.identity.authentication.upstreams import store
from services.identity.people.staff import role_mapping_store


@dataclass(frozen=True, slots=True)
class Logins:
    """The external logins that exist, with the time at which each was added, and the warnings about their staff."""

    added_at: Mapping[str, datetime]
    staff_warnings: list[role_mapping_store.UncheckedStaff]

    def without_removed(self, seen: Mapping[str, list[DependencyReport]]) -> dict[str, list[DependencyReport]]:
        """Drop the reports about logins that were removed, also if another one has the name now. A process remembers
        its last request until it stops."""
        kinds = (dependency_health.upstream, dependency_health.office)
        current = {
            dependency: reports
            for dependency, reports in seen.items()
            if not dependency.startswith(tuple(of("") for of in kinds))
        }
        for name, added_at in self.added_at.items():
            for dependency in (of(name) for of in kinds):
                if reports := [each for each in seen.get(dependency, ()) if each.at >= added_at]:
                    current[dependency] = reports
        return current

    def findings(self) -> list[Finding]:
        found = []
        for each in self.staff_warnings:
            name, step = {"upstream": each.upstream}, f"onehall upstream staff {each.upstream}"
            if each.without_token:
                found.append(
                    Finding(State.WRONG, "staff-without-token", name | {"count": each.without_token}, next=step)
                )
            if each.failing:
                found.append(Finding(State.WRONG, "staff-check-fails", name | {"count": each.failing}, next=step))
            if each.paused:
                found.append(Finding(State.NOTE, "staff-paused", name | {"count": each.paused}, next=step))
        return found


def read() -> Logins:
    with identity_database().transaction() as session:
        return Logins(
            {row.name: row.added_at for row in store.list_all(session)},
            role_mapping_store.count_unchecked_staff(session),
        )
