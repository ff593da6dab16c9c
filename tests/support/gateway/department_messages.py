"""Canned RPC responses for citizens' messages to departments."""

from __future__ import annotations

from typing import Any

from services.rating.messages import domain
from tests.support.gateway.fakes import ITEM

FOUND = {
    "items": [ITEM],
    "next": None,
    "facets": {"department": [{"code": "civil-affairs", "name": None, "count": 1}], "kind": [], "audience": []},
}
MESSAGE: dict[str, Any] = {
    "id": "k7mq-4xhd-w2pn",
    "kind": "question",
    "status": "open",
    "department": "civil-affairs",
    "region": "511602",
    "case": None,
    "place": {"point": {"latitude": 30.5, "longitude": 106.5}, "address": "<i>East gate</i>"},
    "publication": "wished",
    "due_on": "2026-11-12",
    "due_state": "running",
    "outcome": None,
    "score": None,
    "competent": None,
    "is_mine": False,
    "is_assigned": False,
    "created_at": "2026-11-01T02:03:04Z",
    "changed_at": "2026-11-01T02:03:04Z",
    "closed_at": None,
    "beginning": "<b>Where?</b>",
    "is_withheld": False,
}
THREAD = MESSAGE | {
    "actions": ["ask", "withdraw"],
    "closes_on": None,
    "history": [
        {
            "sequence": 1,
            "at": "2026-11-01T02:03:04Z",
            "action": "begin",
            "role": "citizen",
            "department": None,
            "text": "<b>Where?</b>",
        }
    ],
}
OFFICERS = [action for action in domain.ACTIONS if action not in ("ask", "close", "withdraw", "keep_private")]
SEEN_BY_OFFICER = THREAD | {
    "actions": OFFICERS,
    "merged": 2,
    "merged_into": None,
    "offices": [{"region": "510104", "name": {"en": "Chengdu"}}],
    "identifying": [{"looks_like": "name", "words": "张三"}],
}
OF_PARKS = {"roles": ["officer"], "department": "civil-affairs"}
