"""The auditors' search of the access log, and the supervisors' list of new staff."""

import pytest

from onehall.contracts.errors import InvalidInput
from tests.support.gateway.staff_admin import AT, PAGE, POSTED, at

FAILURES = {
    "at": AT,
    "what": "sign-in-failed",
    "account": "wang",
    "viewer": "wang",
    "role": "officer",
    "department": "civil-affairs",
    "channel": "web",
    "number": None,
    "purpose": "authentication",
    "detail": "method=totp ip=192.0.2.7 attempts=240",
}
ENGLISH = {"Accept-Language": "en"}


def test_the_days_are_whole_local_days_and_the_next_page_keeps_the_filters():
    rpc, gateway = at("auditor", list_log_entries={"items": [FAILURES], "next": "more"})
    form = {"viewer": " wang ", "since": "2026-11-01", "until": "2026-11-01"}
    page = gateway.post("/auditor/log", data=form, headers=POSTED | ENGLISH).text
    assert "'since': '2026-11-01T00:00:00+08:00', 'before': '2026-11-02T00:00:00+08:00'" in str(rpc.calls)
    assert "authenticator app · further failures within an hour: 240 (the last is shown) · IP address 192.0.2.7" in page
    assert '<input type="hidden" name="viewer" value="wang">' in page
    assert '<input type="hidden" name="cursor" value="more">' in page


@pytest.mark.parametrize(("field", "typed"), [("viewer", "nobody"), ("since", "monday"), ("until", "9999-12-31")])
def test_a_bad_filter_is_marked_and_not_shown_as_an_empty_log(field, typed):
    _, gateway = at("auditor", list_log_entries=InvalidInput([{"pointer": "/viewer", "rule": "format", "value": None}]))
    response = gateway.post("/auditor/log", data={field: typed}, headers=POSTED | ENGLISH)
    assert response.status_code == 422
    assert f'href="#{field}"' in response.text
    assert "No entry matches" not in response.text


def test_new_staff_are_listed_even_if_their_account_is_closed():
    new = {"at": AT, "name": "<b>王五", "username": "wang", "roles": ["officer"], "added_by": "root", "has_left": False}
    new["reason"] = "role"
    staff = {"items": [new, new | {"name": "", "has_left": True, "reason": "password"}], "next": None, "days": 90}
    staff["items"].append(new | {"added_by": "os:li"})
    _, gateway = at("supervisor", list_new_staff=staff)
    page = gateway.get("/department/new-staff", headers=PAGE | ENGLISH).text
    for expected in ("&lt;b&gt;王五", "added by root", "reset begun by root", "Closed account", "No longer has access"):
        assert expected in page
    assert "added by an operator (server account li)" in page
