"""A factory of cases for unit tests of the domain rules."""

from __future__ import annotations

from datetime import UTC, datetime

from services.cases.rules.workflow.case import Case

AT = datetime(2026, 3, 2, 1, 30, tzinfo=UTC)


def create_case(**fields):
    return Case(
        **{
            "number": "202603020000000018",
            "item": "elderly-card",
            "item_version": 1,
            "department": "civil-affairs",
            "region": "511602",
            "kind": "public-service",
            "applicant": "alice",
            "channel": "web",
            "submitted_at": AT,
            "updated_at": AT,
        }
        | fields
    )
