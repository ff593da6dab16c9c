"""Finds that a platform without the demo has no items yet, or still has the demo's."""

from __future__ import annotations

from chassis.config.demo_mode import is_demo
from chassis.db.database import Session
from chassis.diagnostics.findings import Finding, State
from services.cases.catalogue import store as catalogue


def find(session: Session) -> list[Finding]:
    if is_demo():
        return []
    if codes := catalogue.list_still_shipped(session):
        values = {"count": len(codes), "items": ", ".join(codes)}
        return [Finding(State.NOTE, "demo-items", values, next="onehall catalogue withdraw --demo")]
    if not catalogue.has_items(session):
        return [Finding(State.NOTE, "no-items", next="onehall catalogue templates")]
    return []
