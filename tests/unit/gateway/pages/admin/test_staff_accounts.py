"""The pages of operators and auditors, and the page on which a citizen reports an access to their data: what they show,
send on, and refuse."""

from __future__ import annotations

import re
from html import unescape
from io import BytesIO
from unittest.mock import ANY

import pytest
from pypdf import PdfReader

from gateway import city
from gateway.i18n import CATALOGUES
from gateway.pages.account.access_log import describe_change
from onehall.contracts.errors import (
    InvalidInput,
    NotFound,
    NotPermitted,
    ServiceUnavailable,
    SignInRefused,
    SignInTooOld,
    TooManyAttempts,
    UsernameTaken,
)
from tests.support.gateway.city import make_city, named, set_city
from tests.support.gateway.fakes import BASE, FakeRpc, make_gateway_client
from tests.support.gateway.staff_admin import AT, CHAIN, ID, MEMBER, OVERVIEW, PAGE, POSTED, at


@pytest.mark.parametrize("language", ["en", "zh-Hans", "zh-Hant"])
@pytest.mark.parametrize(
    ("role", "address"),
    [
        ("operator", "/operator/staff"),
        ("operator", "/operator/staff/new"),
        ("operator", f"/operator/staff/{ID}"),
        ("operator", f"/operator/staff/{ID}/details"),
        ("operator", "/operator/staff/invitations"),
        (None, "/join"),
        ("auditor", "/auditor/"),
        ("auditor", "/auditor/staff"),
        ("auditor", "/auditor/accounts"),
        ("auditor", "/auditor/reports"),
        ("auditor", "/auditor/reports?state=answered"),
        ("auditor", f"/auditor/reports/{ID}"),
        (None, "/account/access-log"),
        (None, f"/account/access-log/{ID}/report"),
    ],
)
def test_every_page_renders_in_every_language_and_escapes_html(role, address, language):
    _, gateway = at(role)
    response = gateway.get(address, headers={"Accept": "text/html", "Accept-Language": language})
    assert response.status_code == 200
    assert "<b>王五" not in response.text
    assert "<script>I know" not in response.text


def test_a_member_of_staff_is_one_row_of_a_table():
    _, gateway = at("operator")
    page = gateway.get("/operator/staff", headers=PAGE).text
    row = next(row for row in page.split("<tr>") if f'href="/operator/staff/{ID}"' in row)
    assert re.findall(r"<td[^>]*>([^<]*)", row)[0] == MEMBER["username"]


def options(gateway, address):
    return dict(re.findall(r'<option value="([^"]+)"[^>]*>([^<]*)', gateway.get(address, headers=PAGE).text))


def test_departments_and_halls_are_chosen_from_the_open_entries_or_kept():
    closed = {"code": "civil-affairs", "name": named("民政局"), "closed": True}
    set_city(departments=[closed, {"code": "x-1", "name": named("档案馆")}], halls=[], regions=[])
    rpc, gateway = at("operator")
    assert options(gateway, "/operator/staff/new") == {"x-1": "档案馆"}
    assert set(options(gateway, f"/operator/staff/{ID}")) == {"x-1", "civil-affairs", "civic-centre", "-"}
    assert "There is no hall yet" in gateway.get("/operator/staff/new", headers=PAGE).text
    for address, department in (("new", "civil-affairs"), (f"{ID}/grant", "housng")):
        form = {"username": "wang", "name": "王五", "roles": ["officer"], "department": department}
        refused = gateway.post(f"/operator/staff/{address}", data=form, headers=POSTED)
        assert (refused.status_code, "Choose one from the list" in refused.text) == (422, True)
    assert rpc.of("identity.add_staff_member") == rpc.of("identity.grant_role") == []
    own = {"roles": ["editor"], "department": "civil-affairs"}
    assert gateway.post(f"/operator/staff/{ID}/grant", data=own, headers=POSTED).status_code == 303


def test_a_platform_without_a_directory_offers_what_it_has_in_use():
    city.use(make_city(departments=[], halls=[], regions=[]) | {"is_declared": False})
    assert set(options(at("operator")[1], "/operator/staff/new")) == {"archives", "annex"}


def test_a_leader_gets_a_district_or_the_city_that_contains_it():
    regions = [{"code": code, "name": named(code)} for code in ("511602", "511602001", "500103")]
    set_city(departments=[], halls=[], regions=regions)
    rpc, gateway = at("operator", grant_role=None)
    offered = {"500000": "重庆市", "500103": "500103", "511600": "广安市", "511602": "511602"}
    assert options(gateway, "/operator/staff/new") == offered
    url = f"/operator/staff/{ID}/grant"
    refused = gateway.post(url, data={"roles": ["leader"], "region": "511602001"}, headers=POSTED)
    assert (refused.status_code, "Choose one from the list" in refused.text) == (422, True)
    gateway.post(url, data={"roles": ["leader"], "region": "511600"}, headers=POSTED)
    assert [arguments[-1] for arguments in rpc.of("identity.grant_role")] == ["511600"]


def test_an_officer_in_a_region_without_an_office_gets_a_hint():
    _, gateway = at("operator")
    assert "has no office" not in gateway.get(f"/operator/staff/{ID}", headers=PAGE).text
    set_city(offices=[])
    assert "Civil Affairs has no office in the region" in gateway.get(f"/operator/staff/{ID}", headers=PAGE).text


def test_only_somebody_who_has_not_accepted_can_be_invited_again():
    rpc, gateway = at("operator")
    assert "/invite" not in gateway.get(f"/operator/staff/{ID}", headers=PAGE).text
    rpc.answers["identity.get_staff_member"] = MEMBER | {"is_invited": True}
    assert f"{ID}/invite" in gateway.get(f"/operator/staff/{ID}", headers=PAGE).text
    assert f"{BASE}/join/new-code" in gateway.post(f"/operator/staff/{ID}/invite", headers=POSTED).text
    assert rpc.of("identity.invite_again") == [("s-1", ID, {"form_key": ANY})]


@pytest.mark.slow
def test_slips_are_printed_by_department_and_never_for_another_site():
    rpc, gateway = at("operator")
    links = re.findall(
        r'href="([^"]*invitations.pdf[^"]*)"', gateway.get("/operator/staff/invitations", headers=PAGE).text
    )
    assert gateway.get(unescape(links[0]), headers=PAGE | {"Sec-Fetch-Site": "cross-site"}).status_code == 303
    files = [gateway.get(unescape(link), headers=PAGE) for link in links]
    asked = [("civil-affairs", None, 0), ("civil-affairs", None, 500), ("", None, 0)]
    assert rpc.of("identity.print_invitations") == [("s-1", *each) for each in asked]
    assert "no-store" in files[0].headers["cache-control"]
    printed = PdfReader(BytesIO(files[0].content)).pages[0].extract_text().replace("\u200b", "")
    for part in ("<b>王五</b>", "wang", "Civil Affairs", f"{BASE}/join", "abcd-efgh-jkmn", "15 November 2026"):
        assert part in printed


@pytest.mark.parametrize(
    ("signed_in", "location"),
    [
        ({"session": "s-2", "max_age": 60}, "/login/start"),
        ({"pending": "p-1", "max_age": 60}, "/login/second?next=%2F"),
        (SignInRefused(), "/recover/done"),
    ],
)
@pytest.mark.parametrize("address", ["/join", "/recover/link"])
def test_accepting_an_invitation_signs_in(address, signed_in, location):
    invited = {"remains": [], "invited": {"name": "<b>王五</b>", "username": "wang"}}
    answers = {"get_recovery_link": invited, "finish_recovery_by_link": "device", "sign_in": signed_in}
    rpc = FakeRpc({f"identity.{name}": answer for name, answer in answers.items()})
    gateway = make_gateway_client(rpc)
    shown = gateway.post(address, data={"code": "the-code"}, headers=POSTED).text
    assert ('value="wang"' in shown, "<b>王五" in shown) == (True, False)
    form = {"code": "the-code", "username": "wang", "password": "new one", "again": "new one"}
    assert gateway.post("/recover/link/password", data=form, headers=POSTED).headers["location"] == location
    (call,) = rpc.of("identity.sign_in")
    assert (*call[:2], call[-1]) == ("wang", "new one", "device")


@pytest.mark.parametrize(
    ("address", "form", "call", "arguments"),
    [
        (
            "grant",
            {"roles": ["clerk"], "hall": " civic-centre "},
            "grant_role",
            (["clerk"], None, "civic-centre", None),
        ),
        ("grant", {"roles": ["leader"], "region": "511600"}, "grant_role", (["leader"], None, None, "511600")),
        ("grant", {"hall": "-"}, "grant_role", ([], None, "-", None)),
        ("revoke", {"roles": ["officer"]}, "revoke_role", (["officer"],)),
        ("disable", {}, "disable_account", ()),
        ("enable", {}, "enable_account", ()),
        ("reset-factors", {}, "reset_factors", ()),
    ],
)
def test_a_change_is_made_by_this_browsers_session(address, form, call, arguments):
    rpc, gateway = at("operator")
    response = gateway.post(f"/operator/staff/{ID}/{address}", data=form, headers=POSTED)
    assert (response.status_code, response.headers["location"]) == (303, f"/operator/staff/{ID}?done=1")
    assert rpc.of(f"identity.{call}") == [("s-1", ID, *arguments)]


def test_unknown_action_returns_404():
    rpc, gateway = at("operator")
    assert gateway.post(f"/operator/staff/{ID}/delete", headers=POSTED).status_code == 404
    assert not [name for name, _, _ in rpc.calls if name.startswith("identity.") and "staff" in name]


def test_stale_sign_in_requires_reauthentication_before_the_form():
    _, gateway = at("operator", get_staff_member=SignInTooOld(), get_operator=SignInTooOld())
    for path in (f"/operator/staff/{ID}", "/operator/staff/new"):
        response = gateway.get(path, headers=PAGE)
        assert response.status_code == 303
        assert "fresh=true" in response.headers["location"]


def test_validation_error_is_shown_at_the_field_of_its_form():
    error = InvalidInput([{"pointer": "/roles", "rule": "alone", "value": "auditor"}])
    _, gateway = at("operator", grant_role=error)
    response = gateway.post(f"/operator/staff/{ID}/grant", data={"roles": ["auditor"]}, headers=POSTED)
    assert response.status_code == 422
    assert 'href="#grant-roles"' in response.text
    assert 'id="grant-roles-fault"' in response.text


def test_validation_error_uses_translated_role_names():
    error = InvalidInput([{"pointer": "/department", "rule": "needsRole", "value": ["officer"]}])
    _, gateway = at("operator", grant_role=error)
    posted = POSTED | {"Accept-Language": "zh-Hans"}
    page = gateway.post(f"/operator/staff/{ID}/grant", data={"roles": ["supervisor"]}, headers=posted).text
    assert "审批人员。" in page
    assert "主管人员" in page


def test_an_editor_who_is_no_officer_is_refused_with_what_to_tick():
    error = InvalidInput([{"pointer": "/roles", "rule": "needsRole", "value": ["officer"]}])
    _, gateway = at("operator", grant_role=error)
    page = gateway.post(f"/operator/staff/{ID}/grant", data={"roles": ["editor"]}, headers=POSTED).text
    assert "Tick “officer”, too." in page


def test_setup_link_of_a_new_member_is_on_the_page_and_in_no_url():
    rpc, gateway = at("operator")
    form = {"username": "wang", "name": "王五", "email": "w@example.org", "roles": ["clerk"], "hall": "civic-centre"}
    response = gateway.post("/operator/staff/new", data=form, headers=POSTED)
    assert response.status_code == 200
    assert f"{BASE}/join/the-code" in response.text
    assert f'href="/operator/staff/{ID}"' in response.text
    assert rpc.of("identity.add_staff_member") == [
        ("s-1", form | {"department": "", "region": "", "phone": "", "locale": "en"}, {"form_key": ANY})
    ]


@pytest.mark.parametrize(
    ("error", "status"),
    [
        (UsernameTaken("wang"), 409),
        (TooManyAttempts(60), 429),
        (InvalidInput([{"pointer": "/email", "rule": "format", "value": "email"}]), 422),
    ],
)
def test_rejected_form_keeps_its_input(error, status):
    _, gateway = at("operator", add_staff_member=error)
    response = gateway.post("/operator/staff/new", data={"username": "wang", "name": "王五"}, headers=POSTED)
    assert response.status_code == status
    assert 'value="王五"' in response.text


def test_account_search_keeps_the_username_out_of_the_url():
    _, gateway = at("operator")
    response = gateway.post("/operator/staff/find", data={"username": "wang"}, headers=POSTED)
    assert response.headers["location"] == f"/operator/staff/{ID}"
    rpc, gateway = at("operator", find_staff_member=NotFound("account"))
    assert f"/operator/staff/{ID}" in gateway.post("/operator/staff/find", data={"username": "王"}, headers=POSTED).text
    assert rpc.of("identity.list_staff") == [("s-1", None, None, None, "王")]
    rpc.answers["identity.list_staff"] = {"items": [], "next": None}
    assert gateway.post("/operator/staff/find", data={"username": "nobody"}, headers=POSTED).status_code == 404


@pytest.mark.parametrize("address", ["/operator/staff", f"/operator/staff/{ID}", "/auditor/", "/auditor/reports"])
def test_the_service_decides_who_may(address):
    refused = dict.fromkeys(("list_staff", "get_staff_member", "get_audit_overview", "list_look_reports"))
    _, gateway = at(None, **{name: NotPermitted("x") for name in refused})
    assert gateway.get(address, headers=PAGE).status_code == 403


@pytest.mark.parametrize("address", ["/operator/staff", "/auditor/", f"/account/access-log/{ID}/report"])
def test_anonymous_user_is_redirected_to_sign_in(address):
    gateway = make_gateway_client(FakeRpc({}))
    assert "/login/start" in gateway.get(address, headers=PAGE).headers["location"]


@pytest.mark.parametrize("bursts", [0, ServiceUnavailable("rating")])
def test_bursts_that_cannot_be_counted_are_not_shown_as_none(bursts):
    rpc, gateway = at("auditor", get_audit_overview=OVERVIEW)
    rpc.answers["rating.count_bursts"] = bursts
    assert ("It is not known right now" in gateway.get("/auditor/", headers=PAGE).text) is (bursts != 0)


def test_broken_hash_chain_is_reported():
    broken = OVERVIEW | {"chain": CHAIN | {"checked": {"at": AT, "position": 3, "fault": "entry 3 is missing"}}}
    _, gateway = at("auditor", get_audit_overview=broken)
    text = gateway.get("/auditor/", headers=PAGE).text
    assert "entry 3 is missing" in text
    assert "Entries are missing or were changed" in text


def test_a_report_is_sent_and_answered():
    rpc, gateway = at(None)
    response = gateway.post(f"/account/access-log/{ID}/report", data={"reason": " I know nobody "}, headers=POSTED)
    assert response.status_code == 303
    assert rpc.of("identity.report_look") == [(ID, "I know nobody")]
    rpc, gateway = at("auditor")
    response = gateway.post(f"/auditor/reports/{ID}", data={"answer": "It was an error."}, headers=POSTED)
    assert response.status_code == 303
    assert rpc.of("identity.answer_look_report") == [(ID, "It was an error.")]


@pytest.mark.parametrize(
    ("error", "status"),
    [(InvalidInput([{"pointer": "/reason", "rule": "minLength", "value": 10}]), 422), (TooManyAttempts(7200), 429)],
)
def test_a_report_that_is_refused_keeps_what_was_typed(error, status):
    _, gateway = at(None, report_look=error)
    response = gateway.post(f"/account/access-log/{ID}/report", data={"reason": "short"}, headers=POSTED)
    assert response.status_code == status
    assert ">short</textarea>" in response.text


@pytest.mark.parametrize(
    ("detail", "expected"),
    [
        ("granted clerk,officer civil-affairs", "Now works as: clerk, officer, Civil Affairs"),
        ("revoked clerk civil-affairs", "Some roles removed, still works as: clerk, Civil Affairs"),
        ("revoked - -", "No roles any more"),
        ("revoked", "No roles any more"),
    ],
)
def test_role_change_describes_the_remaining_roles(detail: str, expected: str) -> None:
    assert describe_change(CATALOGUES["en"], detail) == expected
