"""A canned RPC response for a joint case."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.fakes import NAME, documents_of, web_session

PART = {
    "item": "residence-permit",
    "item_name": NAME,
    "department": "civil-affairs",
    "department_name": None,
    "number": "OH-2",
    "state": "correction_requested",
    "status": "correction_requested",
    "decision": None,
    "outcome": None,
    "because": [],
    "needs": [],
    "result": NAME,
    "can_withdraw": True,
    "can_correct": False,
    "due": None,
    "answer_by": "2026-12-01",
    "tasks": [{"kind": "correct", "due_on": "2026-12-01"}],
    "delivered_by": None,
    "updated_at": "2026-11-01T02:03:04+00:00",
}
HELD = PART | {
    "item": "card",
    "item_name": {"zh-Hans": "卡", "zh-Hant": "卡", "en": "Card"},
    "number": None,
    "state": "not_begun",
    "because": ["residence-permit"],
    "can_correct": True,
    "answer_by": None,
    "tasks": [],
    "before": [
        {
            "event": "part.corrected",
            "at": "2026-11-01T03:03:04+00:00",
            "actor": "clerk",
            "channel": "hall",
            "note": None,
        }
    ],
}
JOINT: dict[str, Any] = {
    "number": "OH-1",
    "item": "birth",
    "item_name": {"zh-Hans": "出生", "zh-Hant": "出生", "en": "Birth"},
    "applicant": web_session().get("subject", ""),
    "channel": "web",
    "submitted_at": "2026-11-01T02:03:04+00:00",
    "is_open": True,
    "outcome": None,
    "parts": [PART, HELD],
    "history": [],
    "differing": [{"field": "name", "title": {"en": "Name", "zh-Hans": "名", "zh-Hant": "名"}, "parts": ["card"]}],
    "actions": ["withdraw"],
    "documents": documents_of(),
    "asked_documents": [],
    "unseen_evidence": [],
    "unsettled_evidence": [],
}
