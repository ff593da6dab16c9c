"""A library lists a holder's documents, the person picks one, and only they and the deciding department read it."""

import json
import re
import uuid
from dataclasses import replace
from datetime import timedelta
from functools import partial

import pytest

from chassis.db import job_scheduler
from chassis.util import clock
from chassis.webhooks.retry_policy import MAX_FAILURES
from cli.local.fakes.population_registry import Register
from gateway.pages.filing import document_offers
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted
from services.cases.catalogue import cache
from services.cases.catalogue.document_kinds import DocumentType
from services.cases.catalogue.links import store as links
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.file_validation import check_files
from services.cases.documents.evidence import listed_documents, store
from services.cases.item_editing.linking import commands as linking
from tests.support.cases.bundles import bundle_source
from tests.support.cases.erasures import erase
from tests.support.cases.library import OFFICER, Applicant, LibraryDriver, guide
from tests.support.cases.record_evidence import list_readers, list_stand_ins
from tests.support.cases.registries import serving
from tests.support.cases.transactions import transaction
from tests.support.factories.companies import new_credit_code
from tests.support.factories.encryption_keys import CIPHERS
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.channels import session_of, visit_of
from tests.support.gateway.fakes import make_gateway_client, make_token
from tests.support.gateway.item_editing import HEADERS, PageForm, ReplicaRpc, staff_client

DEED = "cn-property-certificate"
OWN_TYPE = "pond-licence"
HOME, OTHER_HOME = "青禾路0号2栋301室", "思源路0号5栋102室"
SUPERVISOR = replace(OFFICER, roles=("officer", "supervisor"))
AUTOMATIC = {"automatic": {"assurance": 2}, "result": {"effect": "decides"}}
POND = {"name": "水域滩涂养殖证", "proofs": [OWN_TYPE], "holder": "applicant"}
PLACED = {"name": "不动产权证书", "proofs": [DEED], "holder": "applicant", "compare": {"site": "location"}}
GUIDES = [
    guide("home", "申请人不动产权证书"),
    guide("both", "申请人不动产权证书", "申请人机动车驾驶证"),
    guide("garage", "申请人不动产权证书", department="commerce"),
    guide("move", "调档函", department="commerce"),
    guide("auto", "申请人不动产权证书", **AUTOMATIC),
    guide("placed", PLACED, asks={"房屋": {"site": "房屋坐落"}}, **AUTOMATIC),
    guide("close-pond", POND, result={"code": OWN_TYPE, "form": "certificate", "effect": "ends", "hand_back": True}),
]


@pytest.fixture(scope="module")
def imported(cases_database):
    register = Register()
    with serving(register) as url:
        city = LibraryDriver(cases_database, register, url)
        with cases_database.transaction() as session:
            links.add_types(session, [DocumentType(OWN_TYPE, {"zh-Hans": POND["name"]})])
        city.publish(*GUIDES)
        linking.confirm_all_sure(cases_database, "olga")
        city.refresh()
        yield city


def connect(city, *options):
    return city.run("add", "library", "--library", "--owner=province", f"--url={city.url}", *options)


@pytest.fixture
def city(imported):
    imported.sql("DELETE FROM registry_questions")
    assert connect(imported, "--lists", *(f"--kind={kind}" for kind in (DEED, OWN_TYPE, "cn-driving-licence"))) == 0
    return imported


@pytest.fixture
def change_response(city, monkeypatch):
    def install(change):
        answer = city.library.answer

        def changed(body, key):
            status, payload, headers = answer(body, key)
            change(payload)
            return status, payload, headers

        monkeypatch.setattr(city.library, "answer", changed)

    return install


def read_offer(person, actor=None):
    offers = person.documents(actor=actor or person.citizen).get("offers", [])
    return next((offer for offer in offers if offer["document"] == "m-0"), None)


def fetch_list(city, item="home", person=None):
    person = person or Applicant(city, item, acr=3)
    assert person.choose({"m-0": None}) == ["m-0"]
    city.ask_library()
    assert person.choose({}) == []
    return person


def pick_first(person):
    person.choose({"m-0": read_offer(person)["choices"][0]["id"]})
    return person


def shows(text, response):
    return text in json.dumps(response, default=str, ensure_ascii=False)


def read_stored(city, person):
    with city.database.transaction() as session:
        ((_, content),) = store.list_of_draft(session, CIPHERS.evidence, person.draft)
    return [content.fields, content.listed, content.picked]


def publish_bundle(city, folder, *items):
    path = folder / "restaurant.yaml"
    path.write_text(json.dumps(bundle_source([{"item": item} for item in items])))
    with city.database.transaction() as session:
        report = check_files([path], [item.description for item in cache.load(session).all()])
    city.apply(publishing.plan_files(city.database, report.files))


def test_in_a_draft_only_the_person_lists_picks_and_reads(city):
    ann = Applicant(city, "home", acr=3)
    stand_ins = list_stand_ins(ann)
    for who, actor in stand_ins.items():
        assert read_offer(ann, actor) is None, who
        for choice in (None, f"register.{DEED}"):
            with pytest.raises(InvalidInput, match=r"evidence\.choice"):
                ann.choose({"m-0": choice}, actor=actor)

    entry = read_offer(fetch_list(city, person=ann))["choices"][0]["id"]
    for actor in list_readers(ann):
        assert [choice["fields"]["location"] for choice in read_offer(ann, actor)["choices"]] == [HOME, OTHER_HOME]
    for who, actor in stand_ins.items():
        assert read_offer(ann, actor) is None, who
        with pytest.raises(InvalidInput, match=r"evidence\.choice"):
            ann.choose({"m-0": entry}, actor=actor)
    assert city.sql("SELECT enquiries > 0 FROM clerk_enquiries WHERE clerk = 'carol'") == [True]

    ann.choose({"m-0": entry})
    for actor in list_readers(ann):
        assert read_offer(ann, actor)["evidence"]["fields"]["location"] == HOME
    for who, actor in stand_ins.items():
        offer = read_offer(ann, actor)
        assert (offer["is_settled"], offer["evidence"]["is_withheld"]) == (True, True), who
        assert not shows(HOME, ann.call("get_draft", ann.draft, actor=actor)), who


def test_in_a_case_an_export_and_a_package_only_the_person_and_the_department_read(city):
    ann = pick_first(fetch_list(city))
    number = ann.file()
    for actor in [*list_readers(ann), OFFICER]:
        evidence = ann.call("list_evidence", number, actor=actor)
        assert (shows(HOME, evidence), shows(OTHER_HOME, evidence)) == (True, False), actor
    others = list_stand_ins(ann) | {
        "clerk": Actor("carol", "hall", "hall", roles=("clerk",), hall="civic-centre"),
        "program": Actor("feed", "feed", department="agriculture", scopes=("cases",)),
    }
    for who, actor in others.items():
        (evidence,) = ann.call("list_evidence", number, actor=actor)["items"]
        assert (evidence["status"], evidence["is_withheld"], evidence["fields"]) == ("used", True, {}), who
        assert not shows(HOME, ann.call("get_case_file", number, actor=actor)), who
    assert not shows(HOME, [ann.call("list_own_evidence", None, 20), ann.call("list_own_cases", None, 20)])
    assert not shows(HOME, city.sql("SELECT body FROM outbox"))
    page = staff_client(city.replica, "agriculture").get(f"/cases/{number}").text
    assert all(fact in page for fact in ("坐落", HOME, "89.50平方米", "与顾晓岚共同共有"))

    ann.call("act_on_case", number, "not_accept", "材料不符", actor=OFFICER, versions="*")
    archive = Actor("archive", "archive", department="agriculture", scopes=("cases:archive",))
    for actor in (SUPERVISOR, archive):
        package = ann.call("export_case", number, actor=actor)
        assert (shows(HOME, package), shows("坐落", package), shows(OTHER_HOME, package)) == (True, True, False)
    for actor in (*others.values(), replace(archive, department="tax")):
        with pytest.raises((NotPermitted, NotFound)):
            ann.call("export_case", number, actor=actor)


def test_the_list_of_consents_shows_a_picked_documents_last_day_only_to_its_readers(city, change_response):
    change_response(lambda response: response["documents"][0].update(valid_until="2090-05-06"))
    ann = pick_first(fetch_list(city))
    ann.file()
    for actor, last_day in ((ann.citizen, "2090-05-06"), (replace(ann.citizen, acr=2), None)):
        (consent,) = ann.call("list_own_evidence", None, 20, actor=actor)["items"]
        assert (consent["status"], consent["valid_until"]) == ("used", last_day)


def test_erasing_an_answer_erases_it_in_the_picked_document_too(city):
    ann = Applicant(city, "placed", acr=3)
    ann.call("save_draft", ann.draft, None, {"site": HOME}, None)
    pick_first(fetch_list(city, person=ann))
    ann.call("object_to_evidence", {"draft": ann.draft}, "m-0", ["area"])
    number = ann.file()
    ann.call("act_on_case", number, "not_accept", "材料不符", actor=OFFICER, versions="*")
    targets = ann.call("get_erasures", number, actor=SUPERVISOR)["targets"]
    erase(ann, number, next(target["key"] for target in targets if target["texts"] == [HOME]), SUPERVISOR)
    package = ann.call("export_case", number, actor=SUPERVISOR)
    assert (shows(HOME, package), shows("DEMO-0001", package)) == (False, True)


def test_an_objection_to_a_picked_document_is_read_like_it(city):
    ann = pick_first(fetch_list(city))
    owner, note = {"draft": ann.draft}, "面积应为98平方米"
    stand_ins = list_stand_ins(ann)
    for actor in stand_ins.values():
        with pytest.raises(NotPermitted):
            ann.call("get_disputable", owner, "m-0", actor=actor)
    assert ann.call("object_to_evidence", owner, "m-0", ["area"], note)["number"] == "DEMO-0001"
    assert shows(note, read_offer(ann))
    assert not any(shows(note, read_offer(ann, actor)) for actor in stand_ins.values())
    ann.upload("m-0")
    number = ann.file()
    assert shows(note, ann.call("list_evidence", number, actor=OFFICER))
    assert not any(shows(note, ann.call("get_case_file", number, actor=actor)) for actor in stand_ins.values())


def test_in_a_bundle_a_picked_document_joins_only_its_own_part(city, tmp_path):
    publish_bundle(city, tmp_path, "home", "move")
    ann = fetch_list(city, "restaurant")
    for who, actor in list_stand_ins(ann).items():
        assert not shows(HOME, ann.call("get_draft", ann.draft, actor=actor)), who
    for document in pick_first(ann).documents()["missing"]:
        assert document != "m-0"
        ann.upload(document)
    numbers = {part["item"]: part["number"] for part in ann.call("get_joint_case", ann.file())["parts"]}
    assert shows(HOME, ann.call("get_case_file", numbers["home"], actor=OFFICER))
    assert city.sql("SELECT number FROM evidence WHERE applicant = :who", who=ann.subject) == [numbers["home"]]

    publish_bundle(city, tmp_path, "home", "garage")
    shared = Applicant(city, "restaurant", acr=3).documents()
    assert (shared["missing"], shared.get("offers")) == (["m-0"], None)


def test_the_person_picks_even_from_one_entry_and_another_holders_is_dropped(city, change_response):
    change_response(lambda response: response["documents"][1].update(holder_number=new_id_number()))
    ann = fetch_list(city)
    offer = read_offer(ann)
    assert [(choice["is_listed"], choice["is_best"]) for choice in offer["choices"]] == [(True, False)]
    assert not shows(OTHER_HOME, read_stored(city, ann))
    ann.choose({"m-0": None})
    for consents in ([], ["m-0"]):
        with pytest.raises(InvalidInput, match="/documents/m-0"):
            ann.file(consents=consents)
    for _ in range(2):
        ann.choose({"m-0": offer["choices"][0]["id"]})
    assert ann.statuses(ann.file()) == ["used"]


def test_what_is_not_picked_is_deleted_at_once_or_after_ten_minutes(city):
    picker, idler = pick_first(fetch_list(city)), fetch_list(city)
    assert not shows(OTHER_HOME, read_stored(city, picker))
    entry = read_offer(idler)["choices"][0]["id"]

    def run_after(minutes):
        def handle(session, due):
            listed_documents.delete_expired(transaction(session), due)

        later = clock.now() + timedelta(minutes=minutes)
        job_scheduler.run_due(city.database, "cases", listed_documents.EXPIRY, handle, later)

    run_after(9)
    assert shows(OTHER_HOME, read_stored(city, idler))
    run_after(10)
    assert read_stored(city, idler) == [{}, None, None]
    assert read_offer(picker)["is_settled"]
    fetch_list(city, person=idler)
    with pytest.raises(InvalidInput, match=r"evidence\.choice"):
        idler.choose({"m-0": entry})


TROUBLES = {
    "empty": (lambda entries: [], "not-found"),
    "of others": (lambda entries: [entries[0] | {"holder_number": new_id_number()}], "not-found"),
    "too many": (lambda entries: [entries[0]] * 21, "needs-citizen"),
    "too large": (lambda entries: [entries[0] | {"scan": "x" * 300_000}], "needs-citizen"),
    "expired": (lambda entries: [entries[0] | {"valid_until": "2001-01-01"}], "needs-citizen"),
    "no facts": (lambda entries: [entries[0] | {"fields": entries[0]["fields"] | {"area": None}}], "needs-citizen"),
    "no holder": (lambda entries: [entries[0] | {"holder_number": None}], "needs-citizen"),
}


@pytest.mark.parametrize("trouble", TROUBLES)
def test_a_list_without_a_usable_entry_leads_to_the_upload(city, change_response, trouble):
    change, status = TROUBLES[trouble]
    change_response(lambda response: response.update(documents=change(response["documents"])))
    ann = Applicant(city, "home", acr=3)
    ann.choose({"m-0": None})
    city.ask_library()
    assert (read_offer(ann)["evidence"]["status"], ann.documents()["missing"]) == (status, ["m-0"])
    assert read_offer(ann, replace(ann.citizen, acr=2)) is None
    ann.upload("m-0")
    assert ann.statuses(ann.file()) == []


@pytest.mark.parametrize(("options", "missing"), [(["--lists"], ["m-0", "m-1"]), ([], ["m-0"])])
def test_only_a_library_that_has_opted_in_must_state_the_facts(city, change_response, options, missing):
    assert connect(city, "--kind=cn-driving-licence", *options) == 0
    change_response(lambda response: response["fields"].pop("vehicle_class"))
    ann = Applicant(city, "both")
    ann.choose({"m-1": None})
    city.ask_library()
    assert ann.documents()["missing"] == missing


def test_a_register_gives_lists_only_once_the_operator_has_marked_it(city):
    assert connect(city, f"--kind={DEED}") != 0
    city.sql("UPDATE registries SET gives_lists = false")
    assert read_offer(Applicant(city, "home", acr=3)) is None
    assert (
        city.run("add", "bank", "--owner=city-bank", f"--url={city.url}", "--lists", "--kind=household-register") != 0
    )


def test_a_company_lists_its_own_documents(city):
    club = Applicant(city, "home")
    club.citizen = Actor(f"company:{uuid.uuid4()}", "web", scopes=("cases",), act=club.subject, acr=2)
    club.call = partial(city.replica.call, actor=club.citizen)
    club.account["company"] = {"name": "棋社", "credit_code": new_credit_code()}
    club.draft = club.call("save_draft", str(uuid.uuid4()), "home", club.form, 0)["id"]
    assert read_offer(pick_first(fetch_list(city, person=club)))["evidence"]["fields"]["holder_name"] == "示例单位"


@pytest.mark.parametrize(
    ("item", "site", "reasons"),
    [("auto", None, ["not-compared:m-0"]), ("placed", HOME, []), ("placed", OTHER_HOME, ["differs:m-0"])],
)
def test_automatic_approval_needs_a_compared_field_besides_the_holder(city, item, site, reasons):
    ann = Applicant(city, item, acr=3)
    ann.call("save_draft", ann.draft, item, {"site": site} if site else {"remark": None}, None)
    number = pick_first(fetch_list(city, person=ann)).file()
    assert ann.call("get_case_file", number, actor=OFFICER)["referral_reasons"] == reasons


def test_staff_can_ask_for_the_paper_if_the_wrong_one_was_picked(city):
    ann = pick_first(fetch_list(city))
    number = ann.file()
    assert 'value="m-0"' in staff_client(city.replica, "agriculture").get(f"/cases/{number}").text
    details = {"missing": [{"document": "m-0"}]}
    ann.call("act_on_case", number, "request_correction", "不是这套房", details=details, actor=OFFICER)
    assert ann.call("list_documents", {"number": number})["missing"] == ["m-0"]
    assert not shows(HOME, ann.call("list_evidence", number, actor=OFFICER))


def test_the_services_own_licence_of_a_citys_type_is_fetched_if_it_is_on_paper(city):
    ann = Applicant(city, "close-pond", acr=3)
    ann.call("save_draft", ann.draft, ann.item, {"held_licence": None, "held_number": None}, None)
    assert read_offer(ann) is None
    ann.call("save_draft", ann.draft, ann.item, {"held_licence": "paper"}, None)
    evidence = read_offer(pick_first(fetch_list(city, person=ann)))["evidence"]
    assert evidence["labels"]["further_1"]["title"] == {"zh-Hans": "许可范围"}
    assert ann.call("get_draft", ann.draft)["draft"]["form"]["held_number"] == "DEMO-0001"
    ann.choose({"m-0": "upload"})
    assert "held_number" not in ann.call("get_draft", ann.draft)["draft"]["form"]
    number = pick_first(fetch_list(city, person=ann)).file()
    assert "示例范围1" in staff_client(city.replica, "agriculture").get(f"/cases/{number}").text


def open_pages(city, person, channel):
    claims = {"sub": person.subject, "acr": "3"}
    token = make_token(client_id="hall", channel="hall", act={"sub": "carol"}, checks=["id-number"], **claims)
    answers = {
        "identity.get_web_session": session_of(channel, **claims) | {"subject": person.subject},
        "identity.get_visit": visit_of(token, "陈*", "2099-01-01T00:00:00+00:00"),
        "identity.get_known_facts": person.account,
    }
    if channel == "app":
        answers["identity.get_web_session"] |= {
            "client": "app-pages",
            "access_token": make_token(client_id="app-pages", channel="app", **claims),
        }
    client = make_gateway_client(ReplicaRpc(city.replica, answers))
    client.cookies.set(f"onehall_{channel}", "s-1")
    return client


@pytest.mark.parametrize(
    ("channel", "path"),
    [
        ("web", "/drafts/{}/check"),
        ("app", "/app/drafts/{}/check"),
        ("kiosk", "/kiosk/drafts/{}/check"),
        ("visit", "/hall/visit/drafts/{}/form"),
    ],
)
def test_the_page_says_what_is_asked_then_lets_pick_and_sums_up(city, monkeypatch, channel, path):
    monkeypatch.setattr(document_offers, "POLL_DELAYS", ())
    ann = Applicant(city, "both", acr=3)
    pages, url = open_pages(city, ann, channel), path.format(ann.draft)

    def read_page():
        page = pages.get(url).raise_for_status().text
        return page, re.findall('value="(m-0:[^"]+)"', page)

    def press(value):
        fields = PageForm(read_page()[0], "application").fields | {"_offer": value}
        assert pages.post(url, data=fields, headers=HEADERS).status_code in (200, 303)

    page, buttons = read_page()
    assert "2 项材料，2 项可替您调取" in page
    assert "查询名下全部“不动产权证书”" in page
    press(buttons[0])
    city.ask_library()
    page, buttons = read_page()
    assert all(text in page for text in ("已调取，请选一份", HOME, OTHER_HOME, "准驾车型"))
    assert buttons[:3] == ["m-0:listed.1.1", "m-0:listed.1.2", "m-0:upload"]
    press("m-0:listed.1.2")
    page, _ = read_page()
    assert ("2 项免交，材料已齐" in page, HOME in page, OTHER_HOME in page) == (True, False, True)

    press("m-0:upload")
    monkeypatch.setattr(city.library, "find_list", lambda kind, keys: (404, {"result": "not-found"}, {}))
    press(f"m-0:register.{DEED}")
    city.ask_library()
    page, _ = read_page()
    assert all(text in page for text in ("1 项免交，还差 1 项", "没有查到这份材料"))


def test_the_guide_promises_a_list_only_to_those_who_get_it(city):
    pages = open_pages(city, Applicant(city, "both"), "web")
    page = pages.get("/items/both").raise_for_status().text
    assert ("在窗口核验过身份并同意调取后免提交" in page, "实名核验并同意调取后免提交" in page) == (True, True)
    assert "实名核验并同意调取后免提交" not in pages.get("/items/home").text


def test_the_sum_counts_the_parts_that_the_page_lists(city):
    own = {"name": "本人驾驶证", "proofs": ["cn-driving-licence"], "holder": "applicant", "part_of": "m-0"}
    whole = {"name": "双方驾驶证", "is_split": True, "optional": True}
    city.publish(guide("couple", whole, own, {"name": "配偶驾驶证", "part_of": "m-0"}))
    ann = Applicant(city, "couple")
    pages, url = open_pages(city, ann, "web"), f"/drafts/{ann.draft}/check"
    assert "2 项材料，1 项可替您调取" in pages.get(url).text
    ann.choose({"m-1": None})
    city.ask_library()
    assert "1 项免交，还差 1 项" in pages.get(url).text


def test_an_api_client_with_the_scope_picks(city):
    ann = Applicant(city, "home", acr=3)
    api = make_gateway_client(ReplicaRpc(city.replica, {"identity.get_known_facts": ann.account}))
    token = make_token(sub=ann.subject, acr="3", client_id="wallet", scope="openid cases records")

    def choose(choice):
        body, headers = {"documents": {"m-0": choice}}, {"Authorization": f"Bearer {token}"}
        return api.post(f"/api/v1/drafts/{ann.draft}/evidence", json=body, headers=headers).raise_for_status().json()

    assert choose(None)["offers"][0]["choices"][0]["gives_list"]
    city.ask_library()
    (offer,) = choose(None)["offers"]
    assert (offer["is_settled"], offer["evidence"]["status"]) == (False, "provided")
    assert choose(offer["choices"][0]["id"])["missing"] == []


@pytest.mark.parametrize("trouble", ["number", "status-500", "no-result"])
def test_broken_entries_do_not_stop_the_library_for_others(city, monkeypatch, trouble):
    answer = city.library.answer

    def broken(body, key):
        status, payload, headers = answer(body, key)
        if trouble == "number":
            payload["documents"][0]["fields"]["area"] = 89.5
            return status, payload, headers
        return (500 if trouble == "status-500" else 200), {}, headers

    def fetch():
        person = Applicant(city, "home", acr=3)
        person.choose({"m-0": None})
        city.ask_library()
        return read_offer(person)["evidence"]["status"]

    with monkeypatch.context() as patch:
        patch.setattr(city.library, "answer", broken)
        assert {fetch() for _ in range(MAX_FAILURES + 1)} == {"needs-citizen"}
    assert fetch() == "provided"
