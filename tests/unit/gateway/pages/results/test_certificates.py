"""The pages of a person's certificates, and what people read before they begin a form."""

from __future__ import annotations

import pytest

from gateway.i18n import CATALOGUES
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, ItemNotOnline, TooManyDrafts
from services.cases.catalogue.yaml_loader import shipped
from tests.support.gateway.channels import at, session_of
from tests.support.gateway.fakes import EMPTY_START, NAME, PLACE, FakeRpc, make_gateway_client
from tests.support.gateway.results import NUMBER, RESULT
from tests.support.gateway.sessions import signed_in

EN = {"Accept-Language": "en", "Accept": "text/html"}
PERMIT = shipped().get("residence-permit").description
CERTIFICATE = RESULT | {"renewable_from": "2027-10-25", "may_renew": True}
BUTTON = f'action="/certificates/{NUMBER}/renew"'
DAY = "lived_here_since"


def certificates(*found, **more):
    return {"cases.list_certificates": {"items": list(found), "next": None, "to_fetch": [], **more}}


def test_certificates_need_a_sign_in_and_are_cards_that_lead_to_their_code() -> None:
    assert make_gateway_client(FakeRpc()).get("/certificates", follow_redirects=False).status_code == 303
    _, gateway = signed_in(certificates(CERTIFICATE, CERTIFICATE | {"may_renew": False}))
    page = gateway.get("/certificates", headers=EN).text
    assert f'href="/certificates/{NUMBER}"' in page
    assert 'href="/cases/OH-1/result"' in page
    assert page.count(BUTTON) == 1, "there is no button before the certificate can be renewed"


def test_a_licence_that_cannot_be_renewed_yet_says_so_beside_the_service() -> None:
    renewal = {"code": "renew", "name": NAME, "effect": "renews", "situation": None, "is_online": True}
    _, gateway = signed_in({"cases.get_certificate": CERTIFICATE | {"may_renew": False, "services": [renewal]}})
    page = gateway.get(f"/certificates/{NUMBER}", headers=EN).text
    assert "You can apply to renew it from 25 October 2027" in page.replace("\xa0", " ")


@pytest.mark.parametrize(
    ("state", "words", "has_button"),
    [
        ({}, "you must apply for the renewal by 25 October 2027", True),
        ({"is_past_renew_by": True}, "was 25 October 2027, and has passed", True),
        ({"is_past_renew_by": True, "is_renewal_pending": True}, "is being processed", False),
        ({"status": "expired", "is_renewal_pending": True, "is_deemed_renewed": True}, "Counts as renewed", False),
    ],
)
def test_a_licence_names_its_deadline_until_its_renewal_is_pending(state, words, has_button) -> None:
    licence = CERTIFICATE | {"renew_by": "2027-10-25", "is_past_renew_by": False} | state
    _, gateway = signed_in(certificates(licence) | {"cases.get_certificate": licence})
    for path in ("/certificates", f"/certificates/{NUMBER}"):
        page = gateway.get(path, headers=EN).text
        assert words in page.replace("\xa0", " ")
        assert (BUTTON in page, "has passed" in page) == (has_button, "has passed" in words)
        assert ("wait for the decision on its renewal" in page) == ("is_deemed_renewed" in state)


@pytest.mark.parametrize("has_more", [True, False])
def test_the_page_says_where_older_results_to_collect_are(has_more: bool) -> None:
    _, gateway = signed_in(certificates(has_more_to_fetch=has_more))
    assert ("Find older results in My applications" in gateway.get("/certificates", headers=EN).text) == has_more


def test_result_waiting_at_a_hall_shows_the_halls_contact_details() -> None:
    waiting = {"case": "202611240000000017", "name": NAME, "item_name": NAME, "place": PLACE}
    _, gateway = signed_in(certificates(to_fetch=[waiting]))
    page = gateway.get("/certificates", headers=EN).text
    assert "1 Main Street" in page
    assert 'href="tel:0826-5550100"' in page
    assert CATALOGUES["en"]("certificates.none") not in page


@pytest.mark.parametrize(
    ("status", "has_code"), [("valid", True), ("expired", True), ("superseded", False), ("revoked", False)]
)
def test_a_code_is_shown_only_of_what_may_still_be_given_out(status, has_code) -> None:
    _, gateway = signed_in({"cases.get_certificate": CERTIFICATE | {"status": status}})
    page = gateway.get(f"/certificates/{NUMBER}", headers=EN).text
    assert ("oh-qr__svg" in page) == has_code


@pytest.mark.parametrize(
    ("state", "words", "is_over", "must_act"),
    [
        ({}, "Valid", False, False),
        ({"status": "expired"}, "Expired", True, True),
        ({"status": "expired", "may_renew": False}, "Expired", True, False),
        (
            {"status": "expired", "is_renewal_pending": True, "is_deemed_renewed": True},
            "Counts as renewed",
            False,
            False,
        ),
        ({"status": "revoked", "may_renew": False, "ended_at": "2026-12-01T02:00:00Z"}, "No longer valid", True, False),
    ],
)
def test_the_card_says_its_status_in_words(state, words, is_over, must_act) -> None:
    _, gateway = signed_in({"cases.get_certificate": CERTIFICATE | state})
    card, _, below = gateway.get(f"/certificates/{NUMBER}", headers=EN).text.partition("</article>")
    assert f"{words}</strong>" in card
    assert ("oh-shown--over" in card) == is_over
    assert ("oh-card--warm" in below) == must_act
    assert ("Valid until" in card) == ("ended_at" not in state), "a revoked card must not promise its former last day"


def test_granted_entries_follow_the_name_on_the_card() -> None:
    _, gateway = signed_in({"cases.get_certificate": CERTIFICATE})
    page = gateway.get(f"/certificates/{NUMBER}", headers=EN).text
    assert page.index(">张晓兰<") < page.index("6123.40 &lt;b&gt;") < page.index("</article>")


def test_photo_url_belongs_to_the_channel_of_the_session() -> None:
    answers = {"cases.get_certificate": CERTIFICATE | {"photo": "f-1"}}
    _, web = signed_in(answers)
    _, app = at("onehall_app", answers | {"identity.get_web_session": session_of("app") | {"client": "app-pages"}})
    assert 'src="/documents/f-1/pages/1"' in web.get(f"/certificates/{NUMBER}", headers=EN).text
    assert 'src="/app/documents/f-1/pages/1"' in app.get(f"/app/certificates/{NUMBER}", headers=EN).text


@pytest.mark.parametrize(
    ("begun", "leads_to"),
    [
        (
            {"draft": "1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71", "case": None},
            "/drafts/1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71/check?renewal=1",
        ),
        ({"draft": None, "case": "202611240000000017"}, "/cases/202611240000000017"),
    ],
)
def test_the_button_leads_to_the_last_page_or_to_what_was_filed_with_it(begun, leads_to) -> None:
    rpc, gateway = signed_in(
        {"cases.renew_certificate": begun | {"files": []}, "identity.get_known_facts": {"name": "张三"}}
    )
    assert gateway.post(f"/certificates/{NUMBER}/renew", data={}).headers["location"] == leads_to
    assert rpc.of("cases.renew_certificate") == [(NUMBER, {"name": "张三"})]


@pytest.mark.parametrize(
    ("error", "message_key"),
    [
        (ActionNotAllowed("renew_certificate", "valid"), "certificates.not-now"),
        (ItemNotOnline("residence-permit"), "certificates.not-online"),
        (TooManyDrafts(20), "draft.too-many"),
    ],
)
def test_failed_renewal_shows_the_reason(error, message_key) -> None:
    _, gateway = signed_in({"cases.renew_certificate": error, "cases.get_certificate": CERTIFICATE})
    response = gateway.post(f"/certificates/{NUMBER}/renew", data={}, headers=EN)
    assert response.status_code == 409
    assert CATALOGUES["en"](message_key) in response.text


def start(*hindrances, value=None, source=None):
    questions = [{"field": DAY, "value": value, "source": source}]
    return (
        EMPTY_START
        | {"item": PERMIT, "questions": questions, "hindrances": list(hindrances)}
        | {"known": {"answers": {}, "sources": {}}}
    )


def hindrance(reason, **more):
    empty = {"field": None, "starts": None, "item": None, "certificate": None}
    return empty | {"reason": reason, "otherwise": {"en": "Register first."}} | more


TOO_EARLY = hindrance("too-early", field=DAY, starts="2027-06-02")


def test_who_comes_too_early_reads_from_when_on_and_may_still_go_on() -> None:
    def early(_, __, typed, ___):
        return start(TOO_EARLY, value=typed[DAY]) if typed.get(DAY) else start()

    get_start = {"cases.get_start": early}
    begun = {"cases.begin_draft": lambda draft, *_: {"id": draft}}
    rpc, gateway = signed_in(get_start | begun)
    page = gateway.get("/items/residence-permit/apply", headers=EN).text
    assert f'name="{DAY}"' in page
    assert "Register first." not in page
    typed = {DAY: "2026-12-02", "idempotency_key": "1d7c1c52-7b5e-4f0b-9a39-0f6f3c2a9e71"}
    warning = gateway.post("/items/residence-permit/apply", data=typed | {"begin": "1"}, headers=EN)
    assert warning.status_code == 422
    assert "2 June 2027" in warning.text
    assert "Register first." in warning.text
    assert rpc.of("cases.begin_draft") == []
    gone_on = gateway.post("/items/residence-permit/apply", data=typed | {"despite": "1"}, headers=EN)
    assert gone_on.status_code == 303
    ((_, _, _, answers),) = rpc.of("cases.begin_draft")
    assert answers == {DAY: "2026-12-02"}, "people do not have to answer the same question again"


def test_invalid_date_shows_an_error_at_its_field() -> None:
    def get_start(_, __, typed, ___):
        if typed.get(DAY):
            raise InvalidInput([{"pointer": f"/form/{DAY}", "rule": "format", "value": "date"}])
        return start()

    _, gateway = signed_in({"cases.get_start": get_start})
    page = gateway.post("/items/residence-permit/apply", data={DAY: "soon", "begin": "1"}, headers=EN)
    assert page.status_code == 422
    assert f'href="#{DAY}"' in page.text
    assert 'value="soon"' in page.text


@pytest.mark.parametrize(("may_renew", "shown"), [(True, BUTTON), (False, 'href="/cases/OH-1/result"')])
def test_who_holds_one_is_led_to_it_or_to_its_renewal(may_renew, shown) -> None:
    held = {"number": NUMBER, "case": "OH-1", "valid_until": "2027-11-24", "may_renew": may_renew}
    _, gateway = signed_in({"cases.get_start": start(hindrance("held", certificate=held))})
    assert shown in gateway.get("/items/residence-permit/apply", headers=EN).text


@pytest.mark.parametrize("path", [f"/certificates/{NUMBER}", "/cases/OH-1/result"])
def test_a_certificate_opens_with_its_code_and_then_says_what_it_states(path) -> None:
    address = RESULT["fields"][0] | {"name": "address", "value": "12 Main Street"}
    found = CERTIFICATE | {"fields": [address]}
    _, gateway = signed_in({"cases.get_certificate": found, "cases.get_result": found})
    card, _, below = gateway.get(path, headers=EN).text.partition("</article>")
    assert ("oh-qr__svg" in card, "oh-qr__svg" in below) == (True, False)
    assert ("12 Main Street" in card, "12 Main Street" in below) == (False, True)
    assert f'href="/certificates/{NUMBER}/changed"' in below


def test_something_has_changed_leads_to_a_service_or_else_to_a_message() -> None:
    rpc, gateway = signed_in({"cases.get_certificate": CERTIFICATE | {"amendments": []}})
    path = f"/certificates/{NUMBER}/changed"
    assert gateway.get(path).headers["location"].startswith("/messages/new?case=OH-1&text=")
    rpc.answers["cases.get_certificate"] = CERTIFICATE | {"amendments": [{"code": "new-address", "name": NAME}]}
    page = gateway.get(path).text
    assert 'href="/items/new-address"' in page
    assert 'href="/messages/new?case=OH-1&amp;text=' in page
