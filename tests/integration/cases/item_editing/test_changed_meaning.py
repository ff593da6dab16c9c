"""An edit never changes what somebody has said: in the editor, in a file or in an import, alone or in a bundle."""

import random
import re
import uuid
from copy import deepcopy
from dataclasses import replace

import pytest
import yaml

from chassis.util import clock
from gateway.i18n import CATALOGUES
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ItemVersionOutdated
from services.cases.catalogue import cache, store, withdrawal
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.source import bundle_updates, publishing
from services.cases.catalogue.source.file_validation import check_files
from services.cases.filing.drafts import commands as draft_commands
from tests.support.cases.city import Replica
from tests.support.cases.driver import LiveDriver
from tests.support.gateway.channels import session_of
from tests.support.gateway.fakes import make_gateway_client
from tests.support.gateway.item_editing import HEADERS, PageForm, ReplicaRpc, staff_client

EDITOR = Actor("sub-1", "web", roles=("officer", "editor"), department="civil-affairs")
OFFICER = Actor("otto", "web", roles=("officer",), department="civil-affairs")
OFFICE = {"department": "civil-affairs", "region": "511602", "applicant": False}
LIMITS = {"promised_days": 5, "statutory_days": 20}
MONTHS = {"title": "已缴社保时间", "kind": "number", "unit": "月"}
YEARS = MONTHS | {"unit": "年"}
HOME = {"title": "户籍情况", "choices": {"local": "本市户籍", "away": "外地户籍"}}


class TwoServices(LiveDriver):
    """Two services, their bundle, and one applicant."""

    def __init__(self, replica, folder):
        super().__init__(replica.database, Actor(str(uuid.uuid4()), "web", roles=("citizen",)), replica)
        self.folder = folder
        self.rent, self.fare, self.bundle = (f"{name}-{uuid.uuid4().hex[:6]}" for name in ("rent", "fare", "both"))

    def call(self, entrypoint, /, *arguments, **options):
        self.refresh()
        return super().call(entrypoint, *arguments, **options)

    def publish_file(self, source):
        path = self.folder / f"{source['code']}.yaml"
        path.write_text(yaml.safe_dump(OFFICE | source, sort_keys=False))
        with self.replica.database.transaction() as session:
            items = cache.load(session).all()
            bundles = store.load_sources(session, store.load_open_bundles(session).keys() & {self.bundle})
        own = [item.description for item in items if item.code in (self.rent, self.fare, self.bundle)]
        report = check_files([path], own, bundles)
        assert report.errors == []
        self.apply(publishing.plan_files(self.replica.database, report.files))

    def publish(self, code, **questions):
        self.publish_file({"code": code, "name": code[:4], "asks": {"情况": deepcopy(questions)}} | LIMITS)

    def publish_bundle(self, **own):
        parts = [{"item": self.rent}, {"item": self.fare}]
        self.publish_file({"code": self.bundle, "name": "安居一件事", "summary": "一次办完", "parts": parts} | own)

    def source(self, code):
        return self.call("get_item_draft", code, False, actor=EDITOR)["source"]

    def edit(self, code, name, changes):
        client = staff_client(self.replica, "civil-affairs")
        url = f"/department/items/{code}/questions?open=question-{name}"
        fields = PageForm(client.get(url).text, "editor").fields
        typed = {f"question-{name}.{key}": value for key, value in changes.items()}
        assert typed.keys() <= fields.keys()
        assert client.post(url, data=fields | typed, headers=HEADERS).status_code == 303

    def review(self, code, *actions):
        for action in actions:
            revision = self.call("get_item_draft", code, False, actor=EDITOR)["revision"]
            actor = OFFICER if action == "approve" else EDITOR
            status = self.call("review_item_draft", code, action, revision, actor=actor)
        return status

    def asked_for(self, code, name):
        """Return the question of the bundle that answers this one of a part."""
        bundle = self.call("get_item", self.bundle)
        part = next(part for part in bundle["parts"] if part["item"] == code)
        return bundle["form"]["properties"][part["fields"][name]]

    def browser(self, channel="web"):
        session = session_of(channel, sub=self.citizen.subject)
        answers = {"identity.get_web_session": session, "identity.get_known_facts": {}}
        client = make_gateway_client(ReplicaRpc(self.replica, answers))
        client.cookies.set(f"onehall_{channel}", "w-1")
        return client


@pytest.fixture(scope="module")
def replica(cases_database):
    return Replica(cases_database, base_url="http://localhost:8000")


@pytest.fixture
def city(replica, tmp_path):
    return TwoServices(replica, tmp_path)


def title(field):
    return field["x-title"]["zh-Hans"]


def test_a_changed_text_is_new_until_the_editor_says_that_it_is_reworded(city):
    city.publish(city.rent, home=HOME, paid=MONTHS)
    draft = city.begin(city.rent, home="local", paid=6)
    city.edit(city.rent, "home", {"choices": "非本市户籍\n本市常住户籍", "title": "户籍"})
    assert city.source(city.rent)["asks"]["情况"]["home"]["choices"].keys().isdisjoint(HOME["choices"])
    city.edit(city.rent, "home", {"choice-change0": "非本市户籍"})
    city.edit(city.rent, "home", {"choice-change0": "本市常住户籍", "choice-change1": "非本市户籍"})
    city.edit(city.rent, "home", {"title-change": "户籍"})
    city.edit(city.rent, "paid", {"title": "缴费时间"})
    city.edit(city.rent, "paid", {"title-change": "缴费时间"})
    city.edit(city.rent, "paid", {"title": "欠缴社保时间"})
    assert city.source(city.rent)["asks"]["情况"]["home"]["choices"] == {"away": "非本市户籍", "local": "本市常住户籍"}
    page = staff_client(city.replica, "civil-affairs").get(f"/department/items/{city.rent}/review").text
    assert "<li>本市户籍 → 本市常住户籍</li>" in page
    assert "缴费时间" not in page, "the editor has typed on"
    assert "欠缴社保时间" in page.partition('id="asked-again"')[2]
    city.review(city.rent, "submit", "approve")
    with pytest.raises(ItemVersionOutdated):
        city.call("submit_from_draft", draft)
    renewed = city.call("renew_draft", draft)
    assert (renewed["form"], renewed["left_over"]) == ({"home": "local"}, {"paid": 6})


@pytest.mark.parametrize("has_versions", [True, False], ids=["today", "stored-by-0.5"])
def test_the_applicant_reads_earlier_answers_in_their_own_words(city, monkeypatch, has_versions):
    if not has_versions:
        carry = draft_commands.carry_over
        monkeypatch.setattr(
            draft_commands, "carry_over", lambda *a, **k: replace(carry(*a, **k), left_over_versions={})
        )
    money = {"title": "投资额", "kind": "amount"}
    city.publish(city.rent, home=HOME, money=money, people={"title": "家属", "rows": {"name": "称呼"}})
    draft = city.begin(city.rent, home="local", money="50000", people=[{"id": "x1", "name": "小王"}])
    city.publish(city.rent, money=money | {"unit": "万元"}, people={"title": "股东", "rows": {"name": "称呼"}})
    assert city.call("renew_draft", draft)["form"] == {}
    page = city.browser().get(f"/drafts/{draft}").text
    assert [words for words in ("户籍情况", "本市户籍", "50000.00 元", "家属 1：称呼") if words not in page] == []
    assert "people-x1-name" not in page
    assert "投资额：50000.00 元" in city.browser().get(f"/drafts/{draft}/questions/all").text


def test_an_optional_question_is_asked_again_too(city):
    city.publish(city.rent, paid=MONTHS | {"optional": True})
    draft = city.begin(city.rent, paid=6)
    city.publish(city.rent, paid=YEARS | {"optional": True})
    page = city.browser().post(f"/drafts/{draft}/renew", headers=HEADERS, follow_redirects=True).text
    assert f'href="/drafts/{draft}/questions/all" role="button"' in page


def test_a_page_with_the_old_words_saves_nothing_under_the_new_ones(city):
    city.publish(city.rent, home=HOME, paid=MONTHS)
    draft = city.begin(city.rent, home="local")
    city.publish(city.rent, home=HOME, paid=YEARS)
    city.call("renew_draft", draft)
    saved = city.call("save_draft", draft, None, {"paid": 6, "home": "away"}, 1)
    assert (saved["form"], [conflict["field"] for conflict in saved["conflicts"]]) == ({"home": "away"}, ["paid"])

    first_page = {"item": city.rent, "item_version": "1", "base": "0", "begun_offline": "all", "paid": "6"}
    for url, accept in (("/drafts/{}", "application/json"), (f"/items/{city.rent}/apply", "text/html")):
        late = str(uuid.uuid4())
        posted = first_page | {"idempotency_key": late, "changed": "paid", "_asked": "paid"}
        city.browser().post(url.format(late), data=posted, headers=HEADERS | {"Accept": accept})
        assert city.call("renew_draft", late)["left_over"] == {"paid": 6}


def test_a_page_with_the_old_words_leads_to_the_new_form_and_learns_no_revision(city):
    city.publish(city.rent, home=HOME, paid=MONTHS)
    draft = city.begin(city.rent, home="local")
    city.publish(city.rent, home=HOME, paid=YEARS)
    city.call("renew_draft", draft)
    old_page = {"item": city.rent, "item_version": "1", "base": "1", "changed": "home", "home": "away"}
    autosave = city.browser().post(f"/drafts/{draft}", data=old_page, headers=HEADERS | {"Accept": "application/json"})
    assert (autosave.status_code, "revision" in autosave.json()) == (409, False)
    assert autosave.json()["page"]["address"] == f"/drafts/{draft}?renewed=1"
    for path in ("questions/all", "check", "submit"):
        response = city.browser().post(
            f"/drafts/{draft}/{path}", data=old_page | {"paid": "6", "_asked": "paid"}, headers=HEADERS
        )
        assert response.headers["location"] == f"/drafts/{draft}?renewed=1"
    assert city.call("get_draft", draft)["draft"]["form"] == {"home": "away"}


@pytest.mark.parametrize("channel", ["web", "kiosk"])
def test_the_last_page_shows_a_dropped_optional_answer_without_a_press(city, channel):
    city.publish(city.rent, home=HOME, paid=MONTHS | {"optional": True})
    draft = city.begin(city.rent, home="local", paid=6)
    city.publish(city.rent, home=HOME, paid=YEARS | {"optional": True})
    city.call("renew_draft", draft)
    page = city.browser(channel).get(f"{'/kiosk' if channel == 'kiosk' else ''}/drafts/{draft}/check").text
    assert "已缴社保时间（月）：6" in re.sub(r"<details.*?</details>", "", page, flags=re.DOTALL)


def test_a_renewal_shows_the_answers_that_it_asks_again(city):
    result = {"name": "证书", "form": "certificate", "electronic": True, "fields": ["home"], "valid_months": 1}
    source = {"code": city.rent, "name": "租房证", "result": result | {"renewable_days_before_end": 60}} | LIMITS

    def publish(paid, **more):
        rows = {"title": "家属", "rows": {"name": "称呼", "paid": dict(paid)}}
        city.publish_file(source | {"asks": {"情况": {"home": HOME, "paid": paid, "people": rows, **more}}})

    publish(MONTHS, gone="原单位")
    answers = {"home": "local", "paid": 6, "people": [{"id": "x1", "name": "小王", "paid": 3}], "gone": "纺织厂"}
    number = city.call("submit_application", city.rent, answers)["number"]
    city.call("act_on_case", number, "accept_and_approve", None, None, None, "*", actor=OFFICER)
    publish(YEARS)
    draft = city.call("renew_certificate", f"{number}-1", None)["draft"]
    assert city.call("get_draft", draft)["draft"]["left_over"] == {"paid": 6, "people-x1-paid": 3}
    assert "已缴社保时间（月）：6" in city.browser().get(f"/drafts/{draft}/check").text


def test_a_client_that_names_its_version_files_under_those_words_except_in_a_bundle(city):
    city.publish(city.rent, paid=MONTHS)
    city.publish(city.fare, home=HOME)
    city.publish_bundle()
    city.publish(city.rent, paid=YEARS)
    assert city.call("submit_application", city.rent, {"paid": 6}, options={"item_version": 1})["item_version"] == 1
    with pytest.raises(ItemVersionOutdated):
        city.call("submit_joint_application", city.bundle, {"paid": 6, "home": "away"}, options={"item_version": 1})


@pytest.mark.parametrize("changed", ["rent", "fare"])
@pytest.mark.parametrize("way", ["editor", "file", "closed", "withdrawn"])
def test_a_bundle_asks_a_shared_question_twice_once_its_parts_differ(city, way, changed):
    for code in (city.rent, city.fare):
        city.publish(code, paid=MONTHS)
    city.publish_bundle()
    part = getattr(city, changed)
    database = city.replica.database
    if way == "editor":
        city.edit(part, "paid", {"unit": "年"})
        assert city.review(part, "submit", "approve") == "approved"
        assert city.call("get_item_review", part, actor=OFFICER)["answers"]["bundles"][0]["zh-Hans"] == "安居一件事"
        city.review(city.bundle, "approve")
    elif way == "closed":
        city.apply(publishing.plan_opening(database, [city.bundle], online=False))
        city.publish(part, paid=YEARS)
        city.apply(publishing.plan_opening(database, [city.bundle], online=True))
    elif way == "withdrawn":
        with database.transaction() as session:
            withdrawal.withdraw(session, [city.bundle], None, clock.now())
        city.publish(part, paid=YEARS)
        with database.transaction() as session:
            withdrawal.restore(session, [city.bundle], clock.now())
    else:
        city.publish(part, paid=YEARS)
    for code in (city.rent, city.fare):
        assert title(city.asked_for(code, "paid")) == f"已缴社保时间（{'年' if code == part else '月'}）"


def test_a_bundles_own_question_follows_in_the_editor_and_stops_a_file(city):
    city.publish(city.rent, paid=MONTHS)
    city.publish(city.fare, home=HOME)
    parts = [{"item": city.rent, "fields": {"paid": "months"}}, {"item": city.fare}]
    city.publish_bundle(parts=parts, asks={"社保": {"months": MONTHS | {"title": "交了多久"}}})
    with pytest.raises(BrokenCatalogue, match="asks it as before"):
        city.publish(city.rent, paid=YEARS)
    city.publish(city.rent, paid=MONTHS | {"title": "缴费时间", "reworded": {"已缴社保时间": "缴费时间"}})
    city.edit(city.rent, "paid", {"unit": "年"})
    city.review(city.rent, "submit", "approve")
    city.review(city.bundle, "approve")
    assert title(city.asked_for(city.rent, "paid")) == "缴费时间（年）"


def test_a_parts_department_agrees_to_a_new_meaning_of_the_bundles_own_question(city):
    city.publish_file(
        {"code": city.rent, "name": "补贴", "department": "human-resources", "asks": {"情况": {"paid": MONTHS}}}
        | LIMITS
    )
    city.publish(city.fare, home=HOME)
    city.publish_bundle(asks={"社保": {"paid": MONTHS}})
    city.edit(city.bundle, "paid", {"unit": "年"})
    assert city.call("get_item_review", city.bundle, actor=EDITOR)["awaited"] == ["human-resources"]


def test_a_fixed_answer_gets_no_new_meaning(city):
    city.publish(city.rent, paid=MONTHS, reason="理由")
    city.publish(city.fare, home=HOME)
    city.publish_bundle(parts=[{"item": city.rent, "fixed": {"paid": 6}}, {"item": city.fare}])
    with pytest.raises(BrokenCatalogue, match="fixed answer"):
        city.publish(city.rent, paid=YEARS, reason="理由")
    city.edit(city.rent, "paid", {"unit": "年"})
    assert city.review(city.rent, "submit") == "draft"


@pytest.mark.parametrize("question", ["of one part", "shared", "own"])
def test_a_bundle_that_an_earlier_release_left_behind_is_repaired_as_the_warning_says(city, question):
    def list_warnings():
        with city.replica.database.transaction() as session:
            return [error.reason for error in bundle_updates.list_missed_changes(session) if error.item == city.bundle]

    city.publish(city.rent, paid=MONTHS)
    city.publish(city.fare, **({"paid": MONTHS} if question == "shared" else {"home": HOME}))
    city.publish_bundle(**({"asks": {"社保": {"paid": MONTHS}}} if question == "own" else {}))
    changed = city.source(city.rent) | {"asks": {"情况": {"paid": MONTHS | {"title": "累计缴费时间"}}}}
    with city.replica.database.transaction() as session:
        publishing.apply(session, publishing.plan_edits(session, [changed]), clock.now())
    button = CATALOGUES["en"]("bundle.renew")
    assert button in list_warnings()[0]
    if question == "own":
        city.edit(city.bundle, "paid", {"title": "累计缴费时间"})
    else:
        client = staff_client(city.replica, "civil-affairs")
        url = f"/department/items/{city.bundle}/parts"
        page = client.get(url).text
        (action,) = re.findall(r'value="([^"]*:renew)"', page)
        assert client.post(url, data=PageForm(page, "editor").fields | {"do": action}, headers=HEADERS).is_redirect
    city.review(city.bundle, "submit", "approve")
    assert title(city.asked_for(city.rent, "paid")) == "累计缴费时间（月）"
    if question == "shared":
        assert title(city.asked_for(city.fare, "paid")) == "已缴社保时间（月）"
    assert list_warnings() == []


def test_a_bundle_follows_the_situations_of_a_second_import(city):
    def import_guide(**situations):
        listed = [{"code": code, "name": name} for code, name in situations.items()]
        source = OFFICE | LIMITS | {"code": city.rent, "name": "许可", "generated": True, "situations": listed}
        city.apply(publishing.plan_import(city.replica.database, [source]))

    import_guide(first="新办", moved="变更")
    city.apply(publishing.plan_opening(city.replica.database, [city.rent], online=True))
    city.publish(city.fare, home=HOME)
    city.publish_bundle()
    draft = city.begin(city.bundle, situation="moved", home="away")
    import_guide(first="新办", ended="注销")
    assert city.asked_for(city.rent, "situation")["enum"] == ["first", "ended"]
    assert city.call("renew_draft", draft)["form"] == {"home": "away"}


def edit_at_random(rng, questions, meanings):
    """Change one question. `meanings` maps each reworded text to the first one of its meaning."""
    question = rng.choice(list(questions.values()))
    choices = question.get("choices", {})
    kind = rng.choice(["title", "label", "label", "swap", "remove"] if choices else ["title", "unit", "kind"])
    if kind in ("title", "label"):
        texts, key = (question, "title") if kind == "title" else (choices, rng.choice(list(choices)))
        old = texts[key]
        new = texts[key] = rng.choice("非原新") + old
        meanings[new] = new
        if rng.random() < 0.5:
            question.setdefault("reworded", {})[old] = new
            meanings[new] = meanings.get(old, old)
    elif kind == "swap":
        question["choices"] = dict(zip(choices, rng.sample(list(choices.values()), len(choices)), strict=True))
    elif kind == "remove" and len(choices) > 1:
        del choices[rng.choice(list(choices))]
    elif kind == "unit":
        question["unit"] = rng.choice("月年")
    elif kind == "kind":
        question["kind"] = rng.choice(["number", "decimal"])


def statements(item, answers, meanings):
    """Return what somebody reads in these answers: each title with its unit and a value or a label."""
    read = set()
    for name, value in answers.items():
        field = item["form"]["properties"][name]
        words, _, unit = title(field).removesuffix("）").partition("（")
        unit = field.get("x-unit", {}).get("zh-Hans", unit)
        for part in value if isinstance(value, list) else [value]:
            label = field["x-labels"][part]["zh-Hans"] if "x-labels" in field else str(part)
            read.add((meanings.get(words, words), unit, meanings.get(label, label)))
    return read


@pytest.mark.parametrize("is_bundle", [False, True])
@pytest.mark.parametrize("seed", range(5))
def test_after_random_edits_the_officer_reads_what_the_applicant_has_said(city, seed, is_bundle):
    rng = random.Random(seed)
    uses = {"title": "补贴用途", "several": True, "choices": {"a": "房租", "b": "水电", "c": "物业"}}
    asked = {"paid": MONTHS, "home": HOME, "uses": uses}
    questions = {name: deepcopy(question) | {"optional": True} for name, question in asked.items()}
    city.publish(city.rent, **questions)
    code = city.bundle if is_bundle else city.rent
    if is_bundle:
        city.publish(city.fare, line={"title": "线路", "optional": True})
        city.publish_bundle()
    answers = {"paid": 6, "home": "local", "uses": ["a", "b"]}
    draft = city.begin(code, **answers)
    meanings = {}
    said = statements(city.call("get_item", code), answers, meanings)
    always_possible = set(said)
    for is_last in (False, False, True):
        for _ in range(rng.randint(1, 2)):
            edit_at_random(rng, questions, meanings)
        city.publish(city.rent, **questions)
        possible = {name: list(question.get("choices", [6])) for name, question in questions.items()}
        always_possible &= statements(city.call("get_item", city.rent), possible, meanings)
        if (is_last or rng.random() < 0.5) and city.call("get_draft", draft)["draft"]["newer"]:
            city.call("renew_draft", draft)
    filed = city.call("submit_from_draft", draft)["case"]
    if is_bundle:
        filed = filed["parts"][0]
    case = city.call("get_case", filed["number"], actor=OFFICER)
    read = statements(city.call("get_item", city.rent, case["item_version"]), case["form"], meanings)
    assert always_possible <= read <= said
