"""Canned RPC responses and a client for the pages that manage staff."""

from __future__ import annotations

from typing import Any

from tests.support.gateway.fakes import BASE, FakeRpc, GatewayClient, make_gateway_client, web_session

ID = "0b8a4c1e-6f0e-4c58-9c1c-0b5d5f3f8f10"
AT = "2026-11-01T02:03:04Z"
PAGE = {"Accept": "text/html", "Accept-Language": "en"}
POSTED = PAGE | {"Origin": BASE}
MEMBER: dict[str, Any] = {
    "subject": ID,
    "username": "wang",
    "name": "<b>王五</b>",
    "assurance": 2,
    "roles": ["clerk", "officer"],
    "department": "civil-affairs",
    "hall": "civic-centre",
    "registered_at": AT,
    "disabled_at": None,
    "sessions": 1,
    "last_sign_in": AT,
    "is_own": False,
    "is_invited": False,
    "contacts": {
        "email": {"value": "wang@exmaple.org", "is_confirmed": False},
        "phone": {"value": "138****5678", "is_confirmed": True},
        "is_external": False,
    },
}
STATE = {"state": "open", "reported_at": AT, "due_at": AT, "answered_at": None}
REPORT: dict[str, Any] = STATE | {
    "id": ID,
    "at": AT,
    "what": "case",
    "role": "officer",
    "department": "civil-affairs",
    "is_late": True,
}
WHOLE = REPORT | {
    "account": "sub-2",
    "viewer": "sub-3",
    "viewer_name": "dan",
    "client_id": "web",
    "channel": "web",
    "number": "OH-1",
    "purpose": "handling",
    "hall": None,
    "detail": None,
    "may_answer": True,
    "reason": "<script>I know nobody there</script>",
    "answer": None,
}
CHANGE = {
    "at": AT,
    "account": "wang",
    "by": "root",
    "channel": "web",
    "detail": "granted clerk,officer civil-affairs -",
}
CHAIN = {
    "end": "12:" + "ab" * 32,
    "kept": 10,
    "unsealed": 0,
    "fault": None,
    "cut": {"before": AT, "count": 2},
    "checked": {"at": AT, "position": 12, "fault": None},
}
OVERVIEW = {
    "chain": CHAIN,
    "changes": {"items": [CHANGE], "next": None},
    "reports": {"items": [REPORT], "next": None},
}
ENTRY = {
    "id": ID,
    "at": AT,
    "role": "officer",
    "name": None,
    "department": "civil-affairs",
    "channel": "web",
    "client": "web",
    "client_id": "web",
    "what": "case",
    "number": "OH-1",
    "purpose": "handling",
    "hall": None,
    "detail": None,
}
ANSWERED = STATE | {
    "state": "answered",
    "answered_at": AT,
    "reason": "I know nobody there",
    "answer": "It was an error",
}
SLIP = {name: MEMBER[name] for name in ("name", "username", "department", "hall")} | {
    "code": "abcd-efgh-jkmn",
    "last_day": "2026-11-14T17:00:00+00:00",
}
OPERATOR = {
    "identity.list_staff": {"items": [MEMBER], "next": "wang"},
    "identity.get_staff_member": MEMBER,
    "identity.get_operator": None,
    "identity.add_staff_member": "the-code",
    "identity.invite_again": "new-code",
    "identity.list_invited_staff": [{"department": None, "count": 2}, {"department": "civil-affairs", "count": 501}],
    "identity.print_invitations": [SLIP],
    "identity.get_in_use": {"departments": ["archives"], "halls": ["annex"]},
    "identity.find_staff_member": ID,
    "identity.get_post_preview": {"name": MEMBER["name"], "planned": None, "last_officer_of": None},
    "identity.correct_staff_member": True,
    "identity.grant_role": None,
    "identity.revoke_role": None,
    "identity.disable_account": None,
    "identity.enable_account": None,
    "identity.reset_factors": None,
}
AUDITOR = {
    "identity.get_audit_overview": OVERVIEW,
    "identity.list_staff_changes": OVERVIEW["changes"],
    "identity.list_counter_accounts": {
        "items": [CHANGE | {"hall": "civic-centre", "detail": "opened-at-counter"}],
        "next": None,
    },
    "identity.list_look_reports": OVERVIEW["reports"],
    "identity.get_look_report": WHOLE,
    "identity.answer_look_report": None,
}
CITIZEN = {
    "identity.list_access_log": {"items": [ENTRY, ENTRY | {"report": ANSWERED}], "next": None},
    "identity.report_look": None,
    "cases.get_called": {},
}


def at(role: str | None, **answers: Any) -> tuple[FakeRpc, GatewayClient]:
    named = {f"identity.{name}": response for name, response in answers.items()}
    session = web_session(roles=[role] if role else [])
    everything = {"identity.get_web_session": session, "cases.list_items": {"items": [], "next": None}}
    rpc = FakeRpc(everything | OPERATOR | AUDITOR | CITIZEN | named)
    client = make_gateway_client(rpc)
    client.cookies.set("onehall_web", "web-1")
    client.cookies.set("onehall_session", "s-1")
    return rpc, client
