"""Pages promise what an automatic service does, and a confirmation holds only for what they have shown."""

import re
import uuid
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest

from chassis.util import clock
from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import IdempotencyKeyReused
from services.cases.catalogue.data_import.importer import ListReader
from services.cases.core.forms import loader as form_loader
from tests.support.cases.driver import LiveDriver
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.factories.id_numbers import new_credit_code, new_id_number
from tests.support.gateway.channels import session_of
from tests.support.gateway.fakes import bearer, make_gateway_client, web_session
from tests.support.gateway.item_editing import HEADERS, PageForm, ReplicaRpc

OFFICER = Actor("otto", "web", roles=("officer", "supervisor"), department="civil-affairs")
EDITOR = replace(OFFICER, subject="edda", roles=("officer", "editor"))
CARD = "6222020200112233446"
OTHER_CARD = "6222020200112230"
AMOUNT = {"title": "一次性补贴", "kind": "amount"}
RESULT = {"name": "核定书", "form": "payment", "asks": {"amount": AMOUNT}}
BANK = {"收款": {"card": {"title": "银行卡号", "kind": "bank-card", "known": "bank-account"}}}
HOUSEHOLD = {"name": "户口簿", "proofs": ["household-register"], "holder": "applicant"}
FOREIGN = "Somebody else may have entered this account"


def read_guide(code, **keys):
    guide = "实施编码,事项名称,实施主体,行政区划代码,法定办结时限,承诺办结时限\n"
    guide += f"{code},事项{code},民政局,511602,20个工作日,5个工作日\n"
    return ListReader().read([("list.csv", guide.encode())]).sources[0] | keys


def subsidy(code, **keys):
    return read_guide(code, kind="benefit", automatic={"listed": True}, result=RESULT, asks=BANK) | keys


class City(LiveDriver):
    officer = OFFICER

    def offer(self, person, amount="3000", item="heating"):
        new = {
            "id": str(uuid.uuid4()),
            "item": item,
            "item_version": self.call("get_item", item)["version"],
            "title": "冬季",
            "last_day": (clock.now().date() + timedelta(days=30)).isoformat(),
            "row_count": 1,
        }
        row = person.row | {"line": 2, "granted": {"amount": amount}, "account": person.actor.subject}
        self.call("save_offer_rows", new, [row], actor=EDITOR)
        self.call("approve_offer_list", new["id"], None, actor=OFFICER)
        return new["id"]

    def reasons(self, number):
        return self.read_case(number)["referral_reasons"]


class Person:
    def __init__(self, city):
        self.city = city
        self.actor = Actor(str(uuid.uuid4()), "web", scopes=("cases",), acr=3)
        self.row = {"name": "陈大山", "number": new_id_number(), "is_company": False}
        self.form = {"full_name": "陈大山", "id_number": self.row["number"]}
        self.account = dict.fromkeys(("phone", "email", "postal_address", "language")) | {
            "name": "陈大山",
            "is_name_confirmed": True,
            "documents": [["id_number", self.row["number"]]],
            "verification": {"method": "counter", "at": clock.now().isoformat()},
        }
        session = web_session(sub=self.actor.subject, acr="3", scope="cases")
        answers = {"identity.get_web_session": session, "identity.get_known_facts": self.account}
        self.rpc = ReplicaRpc(city.replica, answers)
        self.pages = make_gateway_client(self.rpc)
        self.pages.cookies.set("onehall_web", "w-1")
        self.pages.request = partial(self.pages.request, headers=HEADERS | {"Accept-Language": "en"})

    def read(self, url):
        return self.pages.get(url).raise_for_status().text

    def press(self, page, url, **typed):
        return self.pages.post(url, data=PageForm(page, "application").fields | typed)

    def begin(self, item, actor=None, **answers):
        return self.city.begin(item, actor or self.actor, **self.form | answers)

    def list_cases(self):
        return self.city.sql("SELECT number FROM cases WHERE applicant = :who", who=self.actor.subject)


@pytest.fixture(scope="module")
def city(cases_database):
    city = City(cases_database)
    city.publish(
        subsidy("heating"),
        read_guide("cooling", kind="benefit", automatic={"listed": True}, result=RESULT),
        read_guide("refund", asks=BANK),
        read_guide("record", automatic={}, result={"effect": "decides"}),
        read_guide("charged", automatic={}, result={"effect": "decides"}, fee=10),
        read_guide("household", automatic={}, result={"effect": "decides"}, documents={"book": HOUSEHOLD}),
    )
    return city


def test_nothing_is_promised_online_if_no_register_has_a_document_that_everybody_needs(city):
    ann = Person(city)
    assert "Usually at once" not in ann.read("/items/household")
    assert ann.city.call("get_draft", ann.begin("household"), actor=ann.actor)["is_instant"]


KEYED = {"name": "户口簿", "proofs": ["household-register"], "keys": {"id_number": "id_number"}}
MOVES = [{"code": "arrive", "name": "迁入"}, {"code": "leave", "name": "迁出"}]


@pytest.mark.parametrize(
    ("code", "keys", "is_promised"),
    [
        ("asked", {"documents": {"book": KEYED | {"source": "department"}}}, False),
        (
            "moved",
            {"situations": MOVES, "documents": {"book": HOUSEHOLD | {"if": {"situation": ["arrive", "leave"]}}}},
            False,
        ),
        ("moved-in", {"situations": MOVES, "documents": {"book": HOUSEHOLD | {"if": {"situation": "arrive"}}}}, True),
    ],
)
def test_nothing_is_promised_if_every_situation_waits_for_a_document(city, code, keys, is_promised):
    city.publish(read_guide(code))
    city.publish(read_guide(code, automatic={}, result={"effect": "decides"}, **keys))
    assert city.call("get_item", code)["is_instant"] == is_promised


def test_a_service_promises_its_result_at_once_only_while_that_is_true(city, monkeypatch):
    ann = Person(city)
    page = ann.read("/items/record")
    assert all(words in page for words in ("Usually at once", "no person decides", "then 5 working days"))
    assert "verified in person" in page
    assert "Usually at once, if you are on the list" in ann.read("/items/heating")
    assert "at once" not in ann.read("/items/charged").partition("Apply online")[0]
    last_page = f"/drafts/{ann.begin('record')}/check"
    assert "no person decides" in ann.read(last_page)

    city.call("set_automatic_stopped", "record", True, actor=OFFICER)
    assert not city.call("get_item", "record")["is_instant"]
    assert "no person decides" not in ann.read(last_page)
    city.call("set_automatic_stopped", "record", False, actor=OFFICER)
    assert city.call("get_item", "record")["is_instant"]
    monkeypatch.setattr("services.cases.catalogue.cache.systems_of", lambda *_: {"record": "theirs"})
    assert not City(city.database).call("get_item", "record")["is_instant"]


def test_an_officer_decides_for_whoever_asks_for_one(city):
    ann = Person(city)
    url = f"/drafts/{ann.begin('record')}"
    page = ann.read(f"{url}/check")
    assert f'formaction="{url}/submit-to-officer"' in page
    ann.press(page, f"{url}/submit-to-officer")
    bob = Person(city)
    city.offer(bob)
    bob.press(bob.read("/offers"), "/offers/confirm-to-officer", card=CARD)
    assert [city.reasons(*person.list_cases()) for person in (ann, bob)] == [["officer-wanted"]] * 2
    assert city.read_case(*bob.list_cases())["list_offer"]["granted"] == {"amount": "3000.00"}


def post_wish(person, route):
    client = make_gateway_client(person.rpc)
    headers = bearer(sub=person.actor.subject, acr="3")
    if route == "cases":
        body = {"item": "record", "form": person.form, "wants_officer": True}
        return client.post("/api/v1/cases", json=body, headers=headers)
    url = f"/api/v1/drafts/{person.begin('record')}/submission"
    return client.post(url, json={"wants_officer": True}, headers=headers)


@pytest.mark.parametrize("route", ["cases", "drafts"])
def test_the_api_passes_the_wish_on(city, route):
    ann = Person(city)
    assert city.reasons(post_wish(ann, route).json()["number"]) == ["officer-wanted"]


def test_a_repeated_filing_cannot_add_the_wish_unnoticed(city):
    ann = Person(city)
    file = partial(city.call, "submit_application", "record", ann.form, "key", account=ann.account, actor=ann.actor)
    assert file()["is_automatic"]
    with pytest.raises(IdempotencyKeyReused):
        file(options={"wants_officer": True})


def test_an_offer_asks_what_is_missing_and_is_confirmed_on_its_own_page(city):
    ann = Person(city)
    city.offer(ann)
    page = ann.read("/offers")
    assert city.call("list_drafts", actor=ann.actor)["items"] == []
    assert ann.press(page, "/offers/confirm").status_code == 422
    assert ann.press(page, "/offers/confirm", card=CARD[:-1] + "0").status_code == 422
    assert ann.press(page, "/offers/confirm", card=CARD, _look="1").status_code == 200
    assert ann.list_cases() == []
    first, second = (ann.press(page, "/offers/confirm", card=CARD).headers["Location"] for _ in range(2))
    [number] = ann.list_cases()
    assert first == second == f"/cases/{number}?submitted=1"
    assert city.reasons(number) == []


@pytest.mark.parametrize("is_on_last_page", [False, True])
def test_a_replaced_list_files_nothing_and_shows_the_new_offer(city, is_on_last_page):
    ann = Person(city)
    replaced = city.offer(ann)
    draft = f"/drafts/{ann.begin('heating', card=CARD)}"
    shown_at, button = (f"{draft}/check", f"{draft}/submit") if is_on_last_page else ("/offers", "/offers/confirm")
    page = ann.read(shown_at)
    city.call("cancel_offer_list", replaced, actor=EDITOR)
    assert "no longer open" in ann.read(ann.press(page, button).headers["Location"])
    city.offer(ann, "31")
    page = ann.read(ann.press(page, button).headers["Location"])
    assert "The offer has changed" in page
    assert "31.00" in page
    assert ann.list_cases() == []
    ann.press(page, "/offers/confirm")
    assert city.reasons(*ann.list_cases()) == []
    assert city.call("list_drafts", actor=ann.actor)["items"] == []


@pytest.mark.parametrize(
    ("code", "changes", "reasons"),
    [
        ("title", {"result": RESULT | {"asks": {"amount": AMOUNT | {"title": "每月补贴"}}}}, ["offer-outdated"]),
        ("result", {"result": RESULT | {"name": "按月发放核定书"}}, ["offer-outdated"]),
        ("name", {"name": "每月补贴"}, ["offer-outdated"]),
        ("translation", {"result": RESULT | {"name": {"zh-Hans": "核定书", "en": "Decision"}}}, []),
    ],
)
def test_a_version_that_gives_the_sum_another_meaning_goes_to_an_officer(city, code, changes, reasons):
    city.publish(subsidy(code))
    ann = Person(City(city.database))
    ann.city.offer(ann, item=code)
    before = ann.read("/offers")
    city.publish(subsidy(code, **changes))
    ann.city = City(city.database)
    ann.rpc.replica = ann.city.replica
    response = ann.press(before, "/offers/confirm", card=CARD)
    if reasons:
        assert ann.list_cases() == []
        page = ann.read(response.headers["Location"])
        assert "An officer decides" in page
        ann.press(page, "/offers/confirm", card=CARD)
    assert ann.city.reasons(*ann.list_cases()) == reasons


def test_a_draft_from_before_a_new_meaning_goes_to_an_officer_too(city):
    city.publish(subsidy("begun"))
    ann = Person(City(city.database))
    ann.city.offer(ann, item="begun")
    draft = ann.begin("begun", card=CARD)
    city.publish(subsidy("begun", result=RESULT | {"asks": {"amount": AMOUNT | {"title": "每月补贴"}}}))
    later = City(city.database)
    case = later.call("submit_from_draft", draft, account=ann.account, actor=ann.actor)["case"]
    assert later.reasons(case["number"]) == ["offer-outdated"]


@pytest.mark.parametrize("is_filed", [False, True], ids=["draft", "earlier case"])
@pytest.mark.parametrize(
    "author",
    [
        pytest.param({}, id="self"),
        pytest.param({"act": "agent"}, id="agent"),
        pytest.param({"act": "carol", "client": "hall", "channel": "hall", "checks": ("id-number",)}, id="clerk"),
    ],
)
def test_a_bank_card_that_somebody_else_has_entered_is_marked(city, author, is_filed):
    ann = Person(city)
    city.offer(ann)
    item = "refund" if is_filed else "heating"
    actor = replace(ann.actor, **author)
    if actor.act == "agent":
        actor = replace(actor, mandate=Mandate(item=item))
    draft = ann.begin(item, actor, card=CARD)
    if is_filed:
        city.call("submit_from_draft", draft, account=ann.account, actor=actor)
    page = ann.read("/offers")
    assert CARD in page
    assert (FOREIGN in page) == bool(author)
    last_page = ann.pages.post("/offers", data={"item": "heating"}).headers["Location"]
    assert (FOREIGN in ann.read(last_page)) == bool(author)


def test_a_colleagues_card_is_marked_until_the_member_types_another(city):
    ann = Person(city)
    code = new_credit_code()
    ann.actor = replace(ann.actor, subject=f"company:{code}", act="ann")
    ann.row = {"name": "青山公司", "number": code, "is_company": True}
    ann.account["company"] = {"credit_code": code, "name": "青山公司", "address": "路1号", "is_deregistered": False}
    ann.account["company"]["representative"] = "陈大山"
    ann.account["agent"] = {"name": "陈大山", "verification": ann.account["verification"]}
    city.offer(ann)
    draft = ann.begin("heating", replace(ann.actor, act="bob"), card=CARD)
    for card, marked in ((CARD, ["card"]), (OTHER_CARD, [])):
        city.call("save_draft", draft, "heating", {"card": card}, None, actor=ann.actor)
        assert city.call("get_offer_page", ann.account, actor=ann.actor)["form"]["foreign_accounts"] == marked


def test_the_card_that_was_shown_is_filed_whatever_the_draft_says_by_then(city):
    ann = Person(city)
    city.offer(ann)
    draft = ann.begin("heating", card=CARD)
    page = ann.read("/offers")
    agent = replace(ann.actor, act="agent", mandate=Mandate(item="heating"))
    city.call("save_draft", draft, "heating", {"card": OTHER_CARD}, None, actor=agent)
    ann.press(page, "/offers/confirm")
    (stored,) = city.sql(f"SELECT {form_loader.of_case()} FROM cases WHERE applicant = :who", who=ann.actor.subject)  # noqa: S608
    assert form_loader.read(CIPHERS.forms, stored)["card"] == CARD


def assert_paid_to_card(person):
    (number,) = person.list_cases()
    case = person.city.call("get_case", number, actor=OFFICER)
    assert (case["decision"], case["for_whom"]) == ("approved", {"account": {"number": CARD, "holder": "陈大山"}})


def test_an_offer_asks_for_the_account_if_its_form_does_not(city):
    ann = Person(city)
    city.offer(ann, item="cooling")
    page = ann.read("/offers")
    assert "payeeAccount" in PageForm(page, "application").fields
    assert "forWhom" not in page
    without_holder = ann.press(page, "/offers/confirm", payeeAccount=CARD)
    assert without_holder.status_code == 422
    assert ann.press(without_holder.text, "/offers/confirm", payeeHolder="陈大山").status_code == 303
    assert_paid_to_card(ann)


def test_the_pages_of_an_application_ask_for_an_offers_account_too(city):
    ann = Person(city)
    city.offer(ann, item="cooling")
    call = partial(city.call, actor=ann.actor)
    only_account = {"choices": [], "has_account": True}
    assert call("get_start", "cooling", ann.account).get("for_whom") == only_account
    begun = call("begin_for_offer", "cooling", ann.account)
    assert not begun["is_complete"]
    url = f"/drafts/{begun['draft']}"
    assert 'name="payeeAccount"' in ann.pages.get(url, follow_redirects=True).text
    call("save_draft", begun["draft"], "cooling", {"payeeAccount": CARD, "payeeHolder": "陈大山"}, None)
    assert call("get_draft", begun["draft"])["for_whom"]["question"] == only_account
    assert call("begin_for_offer", "cooling", ann.account)["is_complete"]
    ann.press(ann.read(f"{url}/check"), f"{url}/submit")
    assert_paid_to_card(ann)


def test_a_kiosk_offers_to_add_the_account_before_the_application_is_sent(city):
    ann = Person(city)
    city.offer(ann, item="cooling")
    ann.rpc.answers["identity.get_web_session"] = session_of("kiosk", sub=ann.actor.subject, acr="3", scope="cases")
    ann.pages.cookies.set("onehall_kiosk", "k-1")
    draft = city.call("begin_for_offer", "cooling", ann.account, actor=ann.actor)["draft"]
    url = f"/kiosk/drafts/{draft}"
    (link,) = re.findall(r'href="([^"]+)"[^>]*>\s*Add a bank account', ann.read(f"{url}/check"))
    page = ann.pages.get(link)
    for question, answer in (("payeeAccount", CARD), ("payeeHolder", "陈大山")):
        fields = PageForm(page.text, "question").fields
        assert question in fields
        page = ann.pages.post(f"{url}/questions/{question}", data=fields | {question: answer}, follow_redirects=True)
    assert "Add a bank account" not in page.text
    ann.press(page.text, f"{url}/submit")
    assert_paid_to_card(ann)
