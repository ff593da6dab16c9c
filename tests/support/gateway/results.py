"""Canned RPC responses for results and certificates."""

from __future__ import annotations

from typing import Any
from urllib.parse import unquote

from gateway.i18n import CATALOGUES
from gateway.printing import pdf, templates
from gateway.printing.certificates import template_context
from tests.support.gateway.fakes import NAME

CODE = "2345-6789-wxyz-abcd"
NUMBER = "202611240000000017-1"
PRINTED: dict[str, Any] = {
    "result": "1f0b7c9a-52d1-4f7e-8f3a-7f1d0a2b3c4d",
    "case": "OH-1",
    "number": NUMBER,
    "form": "certificate",
    "decision": "approved",
    "name": NAME,
    "item_name": NAME,
    "department": "civil-affairs",
    "department_name": {"zh-Hans": "民政局", "zh-Hant": "民政局", "en": "Civil Affairs Bureau"},
    "issued_on": "2026-11-24",
    "has_validity": True,
    "valid_until": "2027-11-24",
    "status": "valid",
    "ended_at": None,
    "end_reason": None,
    "code": CODE,
    "reason": None,
    "legal_basis": {"zh-Hans": "某条例", "zh-Hant": "某條例", "en": "A regulation"},
    "result_name": NAME,
    "fields": [
        {
            "name": "full_name",
            "title": {"zh-Hans": "姓名", "zh-Hant": "姓名", "en": "Name"},
            "value": "张晓兰",
            "format": None,
            "labels": {},
        }
    ],
}
REFUSED = PRINTED | {"form": "decision", "decision": "refused", "reason": "证明已过期", "valid_until": None}
VERIFIED = {
    name: value
    for name, value in PRINTED.items()
    if name not in ("result", "case", "code", "reason", "legal_basis", "result_name", "fields")
} | {"fields": [], "holder": "张**", "documents": [{"language": "en", "sha256": "ab" * 32}]}
SUM = {
    "name": "amount",
    "title": {"zh-Hans": "报销金额", "zh-Hant": "報銷金額", "en": "Refunded amount"},
    "value": "6123.40 <b>",
    "format": None,
    "labels": {},
}
RESULT = VERIFIED | {
    "fields": [*PRINTED["fields"], SUM],
    "granted": {"amount": SUM["value"]},
    "result": PRINTED["result"],
    "case": "OH-1",
    "item": "residence-permit",
    "item_version": 3,
    "paper": "residence-permit-card",
    "named": "张晓兰",
    "code": CODE,
    "delivered_by": None,
    "downloads": [
        {"at": "2026-11-24T02:03:04Z", "channel": "web", "actor": "citizen", "language": "en"},
        {"at": "2026-11-24T03:03:04Z", "channel": "hall", "actor": "clerk", "language": "en", "hall": "civic-centre"},
    ],
    "rare_characters": "",
    "may_revoke": False,
    "reasons": ["error"],
}


def made(printed: dict[str, Any], language: str = "zh-Hans") -> bytes:
    return pdf.render(
        template_context.template_data(printed, CATALOGUES[language], "https://hall.example"), templates.RESULT
    )


def name_of(response: Any) -> str:
    """Return the name under which a browser saves a file."""
    return unquote(response.headers["content-disposition"].partition("filename*=UTF-8''")[2])
