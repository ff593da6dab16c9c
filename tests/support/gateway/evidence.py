"""Canned RPC responses and a case page with evidence."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.fakes import CASE, EVIDENCE, FILE, ITEM, documents_of
from tests.support.gateway.sessions import signed_in

PERMIT = {"zh-Hans": "居住证", "zh-Hant": "居住證", "en": "Permit card"}
DOCUMENT = {
    "code": "permit",
    "name": PERMIT,
    "required": False,
    "source": "department",
    "keys": {"full_name": "full_name", "since": "since"},
}
OFFERED = {
    "document": "permit",
    "name": PERMIT,
    "paper": "permit-card",
    "source_kind": "department",
    "source": "civil-affairs",
    "source_name": None,
    "keys": ["full_name"],
}
FETCHING = ITEM | {"documents": [DOCUMENT], "fetched": [OFFERED]}
ASKED_FILES = {"code": "permit", "types": ["pdf"]}
FETCHING_FILE = FILE | {"item": FETCHING, "actions": [], "documents": documents_of(ASKED_FILES)}
ENGLISH = {"Accept-Language": "en"}


def case_page(
    status: str,
    *,
    case: dict[str, Any] | None = None,
    roles: tuple[str, ...] = (),
    history: Any = FILE["history"],
    documents: Any = FETCHING_FILE["documents"],
    **of: Any,
) -> str:
    file = FETCHING_FILE | {
        "history": history,
        "documents": documents,
        "case": CASE | {"applicant": "sub-1"} | (case or {}),
        "evidence": [EVIDENCE | {"status": status, "may": []} | of],
    }
    rpc, client = signed_in({"cases.get_case_file": file}, roles=list(roles))
    page = client.get("/cases/OH-1", headers=ENGLISH).text
    assert len(rpc.of("cases.get_case_file")) == len([name for name, _, _ in rpc.calls if name.startswith("cases.")])
    return page
