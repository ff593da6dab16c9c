"""The invented documents of the sample register."""

from __future__ import annotations

from typing import Any, Final

from onehall.contracts.records import documents

_LISTED: Final = 2


def invent_document(request: dict[str, Any], holder_name: str = "测试员") -> dict[str, Any]:
    """Return the body of the response. Everybody holds every type, unless their number has 000000 for its region."""
    kind, keys = request["kind"], request["keys"]
    number = keys.get("id_number") or keys.get("credit_code", "")
    region = number[:6] if "id_number" in keys else number[2:8]
    if region in ("", "000000"):
        return {"result": "not-found"}
    if kind in documents.OWN_FIELDS:
        return {"result": "provided", "fields": dict.fromkeys(documents.OWN_FIELDS[kind], "示例")}
    # A real library sends the number from its own data, so that the platform notices a wrong match.
    entries = [_invent_entry(kind, number, holder_name, index) for index in range(_LISTED)]
    if request.get("accepts_list"):
        return {"result": "provided", "documents": entries}
    return {"result": "provided", "holder_number": number, "fields": entries[0]["fields"], "valid_until": None}


def _invent_entry(kind: str, number: str, holder_name: str, index: int) -> dict[str, Any]:
    facts = {fact.name: fact.examples[index % len(fact.examples)] for fact in documents.list_facts(kind)}
    general = {
        "certificate_number": f"DEMO-{index + 1:04}",
        "holder_name": holder_name,
        "issued_by": "示例签发机关",
        "valid_from": f"{2020 - index}-01-01",
    }
    further = [] if facts else [{"label": "许可范围", "value": f"示例范围{index + 1}"}]
    return {"holder_number": number, "fields": facts | general, "further": further, "valid_until": None}
