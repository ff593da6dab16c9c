"""Finds what a platform without the demo lacks to open, and what releases up to 0.4 have left of the demo."""

from __future__ import annotations

from chassis.config.demo_mode import is_demo
from chassis.diagnostics.findings import Finding, State
from cli.common.settings_and_databases import cases_database, identity_database
from services.cases.catalogue import store as catalogue
from services.identity.people.initial_setup import store as accounts


def find() -> list[Finding]:
    if is_demo():
        return []
    found = []
    with identity_database().transaction() as session:
        if not accounts.has_operator(session):
            found.append(Finding(State.NOTE, "no-operator", next="onehall init"))
    with cases_database().transaction() as session:
        if codes := catalogue.list_still_shipped(session):
            values = {"count": len(codes), "items": ", ".join(codes)}
            found.append(Finding(State.NOTE, "demo-items", values, next="onehall catalogue withdraw --demo"))
        elif not catalogue.has_items(session):
            found.append(Finding(State.NOTE, "no-items", next="onehall catalogue templates"))
    return found
