"""Actors and a filed case for unit tests of decisions."""

from __future__ import annotations

from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

from onehall.contracts.actors import Actor
from services.cases.rules.workflow.case import Case

NOW = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))


def filed(**changed: Any) -> Case:
    case = Case(
        number="1",
        item="residence-permit",
        item_version=1,
        department="civil-affairs",
        region="511602",
        kind="public-service",
        applicant="alice",
        channel="web",
        submitted_at=NOW,
        updated_at=NOW,
    )
    return replace(case, **changed)
