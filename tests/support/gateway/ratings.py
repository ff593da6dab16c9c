"""Canned RPC responses for ratings and rectifications."""

from __future__ import annotations

from typing import Any

CODE = "qrst-uvwx-2345"
CODE_FORM = {"number": "OH-1", "code": CODE, "encounter": "", "score": "2"}
FORM = CODE_FORM | {"encounter": "4", "rate": "1"}
GIVEN = {"is_anonymous": True, "code": "wxyz-2345-6789"}

ROW: dict[str, Any] = {
    "id": "abcd-efgh-jkmn",
    "topic": "rating",
    "status": "verified",
    "department": "civil-affairs",
    "region": "511602",
    "item": "residence-permit",
    "hall": None,
    "case": "OH-1",
    "is_anonymous": False,
    "is_mine": True,
    "is_assigned": True,
    "due_on": "2026-03-09",
    "due_state": "overdue",
    "outcome": None,
    "created_at": "2026-03-02T01:30:00Z",
    "changed_at": "2026-03-02T01:30:00Z",
    "closed_at": None,
    "score": 1,
    "reasons": [],
    "month": "2026-03",
}
ENTRY = {"sequence": 1, "at": None, "action": "begin", "role": "citizen", "department": None, "text": "<b>Nobody</b>"}
FOUND = ROW | {"actions": ["answer", "appeal"], "decisions": [], "history": [ENTRY]}
