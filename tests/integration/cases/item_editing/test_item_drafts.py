"""Editors begin, save, undo and discard drafts of their department's service items."""

import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TextChanged
from services.cases.casework.standard_texts import store as standard_texts
from services.cases.catalogue.source import publishing
from services.cases.item_editing import new_items, store
from tests.support.cases.city import Replica
from tests.support.gateway.item_editing import HEADERS, staff_client

CHENGDU = {"hall": "chengdu-centre"}


class Parks:
    """A new department whose one service is offered in two districts."""

    def __init__(self, database):
        self.database, department = database, f"d{uuid.uuid4().hex[:8]}"
        self.editor = Actor("eve", "web", roles=("officer", "editor"), department=department)
        self.code = f"{department}-dog"
        self.source = {"code": self.code, "name": "养犬登记", "department": department, "department_name": "园林局"}
        self.source |= {"region": "511602", "regions": {"510104": {}}, "promised_days": 3, "statutory_days": 20}
        self.source |= {"generated": True, "documents": {"photo": "犬只照片", "card": "免疫证明"}}
        plan = publishing.plan_import(database, [self.source])
        with database.transaction() as session:
            publishing.apply(session, plan, datetime.now(UTC))
        self.replica = Replica(database, base_url="http://localhost:8000")
        self.replica.call("get_city")

    def call(self, method, *arguments, **who):
        return self.replica.call(method, *arguments, actor=replace(self.editor, **who))

    def get(self):
        return self.call("get_item_draft", self.code)

    def save(self, changes, field="", **who):
        draft = self.get()
        return self.call("save_item_draft", self.code, draft["source"] | changes, draft["revision"], field, **who)

    def undo(self, **who):
        return self.call("undo_item_draft", self.code, self.get()["revision"], **who)

    def stored(self):
        with self.database.transaction() as session:
            return store.load(session, self.code)


@pytest.fixture
def parks(cases_database):
    return Parks(cases_database)


def rule_of(request, *arguments, **who):
    with pytest.raises(InvalidInput) as refused:
        request(*arguments, **who)
    return refused.value.faults[0]["rule"]


def test_only_a_change_makes_a_draft_and_siblings_share_it(parks):
    assert (parks.save({})["status"], parks.stored()) == ("unchanged", None)
    parks.save({"documents": {"card": "免疫证明", "photo": "犬只照片"}})
    parks.save({"fee": 20}, subject="sue", roles=("officer", "supervisor"))
    draft = parks.call("get_item_draft", f"{parks.code}-510104")
    assert (draft["code"], draft["status"], list(draft["source"]["documents"])) == (
        parks.code,
        "draft",
        ["card", "photo"],
    )
    assert (parks.stored().authors, parks.stored().base) == (["eve", "sue"], parks.source)
    parks.call("refresh_catalogue")
    assert parks.call("get_item", parks.code)["version"] == 1


def test_typing_in_one_field_is_undone_at_once_and_undoing_all_leaves_no_draft(parks):
    for fee in (1, 12):
        parks.save({"fee": fee}, "fee")
    parks.save({"fee": 120}, "fee", subject="sue")
    assert parks.undo()["source"]["fee"] == 12
    draft = parks.undo()
    assert (draft["source"], draft["status"], draft["can_undo"]) == (parks.source, "unchanged", False)
    assert parks.undo() == draft


def test_only_the_last_changes_can_be_undone(parks, monkeypatch):
    monkeypatch.setattr(store, "MAX_UNDO_STEPS", 2)
    for fee in (1, 2, 3, 4):
        parks.save({"fee": fee})
    assert [parks.undo()["source"]["fee"] for _ in range(3)] == [3, 2, 2]


@pytest.mark.no_retry
def test_of_two_who_write_at_once_the_later_gets_a_conflict(parks):
    # the outer patch outlasts those of the threads, which end in any order
    with parks.replica.as_this_process(), ThreadPoolExecutor() as pool:
        saves = {
            fee: pool.submit(parks.call, "save_item_draft", parks.code, parks.source | {"fee": fee}, 0)
            for fee in (1, 2)
        }
    saved = parks.get()["source"]
    assert saves.pop(saved["fee"]).result()["revision"] == 1
    assert isinstance(saves.popitem()[1].exception(), TextChanged)
    assert parks.call("save_item_draft", parks.code, saved, 0)["revision"] == 1
    for method in ("undo_item_draft", "discard_item_draft"):
        with pytest.raises(TextChanged):
            parks.call(method, parks.code, 0)


def test_a_page_of_a_discarded_draft_cannot_overwrite_the_next_one(parks):
    old = parks.save({"fee": 1})
    parks.call("discard_item_draft", parks.code, old["revision"])
    assert parks.get()["source"] == parks.source
    parks.save({"fee": 2}, subject="sue")
    assert parks.stored().authors == ["sue"]
    with pytest.raises(TextChanged):
        parks.call("save_item_draft", parks.code, old["source"], old["revision"])


def test_a_draft_in_review_does_not_change(parks):
    parks.save({"fee": 1})
    with parks.database.transaction() as session:
        store.set_status(session, parks.code, "submitted")
    for request in ((parks.save, {"fee": 2}), (parks.undo,), (parks.call, "discard_item_draft", parks.code, 1)):
        assert rule_of(*request) == "submitted"


@pytest.mark.no_retry
def test_only_editors_of_the_department_read_and_write(parks):
    before = parks.save({"fee": 1})
    requests = [
        ("get_item_draft", parks.code),
        ("save_item_draft", parks.code, parks.source, 1),
        ("undo_item_draft", parks.code, 1),
        ("upload_item_source", parks.code, "", 1),
        ("discard_item_draft", parks.code, 1),
        ("begin_item_draft", "养猫登记", "511602", "", parks.code),
    ]
    for request in requests:
        for roles in ((), ("officer",), ("operator",), ("editor",)):
            with pytest.raises(NotPermitted):
                parks.call(*request, roles=roles)
        with pytest.raises(NotFound):
            parks.call(*request, department="police")
    assert parks.get() == before


@pytest.mark.no_retry
def test_a_districts_editor_changes_only_that_districts_overrides(parks):
    assert parks.save({"regions": {"510104": {"fee": 5}}}, **CHENGDU)["own_regions"] == ["510104"]
    before = parks.save({"fee": 1})
    for changes in ({"fee": 2}, {"regions": {"510104": {}, "511603": {}}}):
        with pytest.raises(NotPermitted):
            parks.save(changes, **CHENGDU)
    for method in ("undo_item_draft", "discard_item_draft"):
        with pytest.raises(NotPermitted):
            parks.call(method, parks.code, before["revision"], **CHENGDU)
    with pytest.raises(NotPermitted):
        parks.save({"regions": {"511603": {"department": "police"}}})
    assert rule_of(parks.call, "begin_item_draft", "养猫登记", "511602", **CHENGDU) == "enum"
    assert parks.get() == before


def test_a_source_beyond_the_limits_changes_nothing(parks):
    sections = {title: {f"{title}{number}": "问题" for number in range(100)} for title in "ab"}
    for rule, changes in (
        ("maxQuestions", {"asks": sections | {"c": {"last": "问题"}}}),
        ("maxDocuments", {"documents": {f"d{number}": "材料" for number in range(51)}}),
        ("maxBytes", {"summary": "长" * 500_000}),
        ("characters", {"summary": "\0"}),
        ("identity", {"code": "other"}),
        ("identity", {"department": "police"}),
        ("identity", {"region": "广安"}),
        ("identity", {"regions": ["511603"]}),
        ("taken", {"regions": {"511603": {"code": "elderly-card"}}}),
        ("taken", {"region": "511603"}),
        ("taken", {"official_code": "elderly-card"}),
    ):
        assert rule_of(parks.save, changes) == rule
    assert parks.stored() is None
    assert parks.save({"asks": sections})["status"] == "draft"


def test_a_new_item_has_its_own_code_and_is_gone_when_discarded(parks, monkeypatch):
    monkeypatch.setattr(new_items, "MAX_NEW_DRAFTS", 1)
    assert rule_of(parks.call, "begin_item_draft", " ", "511602") == "required"
    code = parks.call("begin_item_draft", "养猫登记", "511602", "", "", "any")
    assert rule_of(parks.call, "begin_item_draft", "养鸟登记", "511602", "", "", "any") == "maxDrafts"
    assert parks.call("get_item_draft", code)["is_new"]
    parks.call("discard_item_draft", code, 1)
    with pytest.raises(NotFound):
        parks.call("get_item_draft", code)
    assert parks.call("begin_item_draft", "养猫登记", "511602", "", "", "any") != code


def test_every_template_begins_without_errors(parks):
    templates = parks.call("get_new_item_choices")["templates"]
    assert {"elderly-card", "road-occupation"} <= templates.keys()
    for template in templates:
        draft = parks.call("get_item_draft", parks.call("begin_item_draft", "", "510104", template))
        assert (draft["source"]["department"], draft["source"]["region"]) == (parks.editor.department, "510104")
        assert [each for each in draft["problems"] if not each["is_warning"]] == [], template


def test_a_copy_does_not_issue_the_originals_certificate(parks):
    code = parks.call("begin_item_draft", "乘车卡申领", "511602", "", "elderly-card", department="civil-affairs")
    draft = parks.call("get_item_draft", code, True, True, department="civil-affairs")
    assert "elderly-concession-card" in draft["certificates"]
    assert "elderly-concession-card" not in str(draft["source"])
    assert ("official_code" in draft["source"], draft["source"]["name"], draft["problems"]) == (False, "乘车卡申领", [])


def test_a_copy_has_the_originals_standard_texts(parks):
    def count_stored(code):
        with parks.database.transaction() as session:
            return len(standard_texts.list_of_item(session, parks.editor.department, code))

    texts = {"zh-Hans": {"title": "照片不清", "text": "请重新上传犬只照片。"}}
    parks.call("add_standard_text", str(uuid.uuid4()), {"item": parks.code, "texts": texts})
    copy = parks.call("begin_item_draft", "养猫登记", "511602", "", parks.code)
    assert count_stored(copy) == 1
    assert [text["item"] for text in parks.call("list_standard_texts")["items"]] == [parks.code]
    parks.call("discard_item_draft", copy, 1)
    assert (count_stored(copy), count_stored(parks.code)) == (0, 1)


def test_the_list_shows_drafts_first_and_to_other_officers_only_in_review(parks):
    def listed(*search, **who):
        return [
            (each["code"], each.get("draft")) for each in parks.call("list_department_items", *search, **who)["items"]
        ]

    code, sibling = parks.call("begin_item_draft", "养猫登记", "511602", "", "", "any"), f"{parks.code}-510104"
    assert listed() == [(code, "draft"), (parks.code, None), (sibling, None)]
    assert listed("猫") == listed("", ["draft"]) == [(code, "draft")]
    assert listed(**CHENGDU) == [(sibling, None)]
    assert listed(roles=("officer",)) == listed(department="police") == []
    with parks.database.transaction() as session:
        store.set_status(session, code, "submitted")
    assert listed(roles=("officer",)) == [(code, "submitted")]


def test_pages_begin_a_service_and_discard_it(parks):
    client = staff_client(parks.replica, parks.editor.department)
    begin = partial(client.post, f"/department/items/new?copy={parks.code}", headers=HEADERS)
    assert begin(data={"name": "", "region": "511602"}).status_code == 422
    url = begin(data={"name": "养猫登记", "region": "511602"}).headers["location"]
    assert url in client.get("/department/items").text
    discard = url.replace("/service", "/discard")
    assert 'name="revision" value="1"' in client.get(discard).text
    assert [client.post(discard, data={"revision": each}, headers=HEADERS).status_code for each in "01"] == [409, 303]
    assert url not in client.get("/department/items").text


def test_a_downloaded_source_is_uploaded_and_a_wrong_file_changes_nothing(parks):
    client, home = staff_client(parks.replica, parks.editor.department), f"/department/items/{parks.code}"

    def upload(content):
        return client.post(f"{home}/file", data={"revision": "0"}, files={"file": ("a.yaml", content)}, headers=HEADERS)

    source = client.get(f"{home}/source.yaml").content
    line = f".yaml:{len(source.splitlines()) + 1}:"
    for content, expected in (
        (source + b"fees: 20", line),
        (source + b"fee: ]", line),
        (source.replace(b"-dog", b"-cat"), "不能更改"),
        (b"\xff\xff\0", "UTF-8"),
        (b"", ".yaml:1"),
        (b"#" * 600_000, "不能超过 500 KB"),
    ):
        assert expected in upload(content).text
    assert (upload(source).status_code, parks.stored()) == (303, None)
    assert [upload(source + fee).status_code for fee in (b"fee: 20", b"fee: 30")] == [303, 409]
    assert parks.get()["source"] == parks.source | {"fee": 20}


def test_a_new_service_needs_an_audience_unless_its_template_has_one(parks):
    client = staff_client(parks.replica, parks.editor.department)

    def begin(**typed):
        return client.post("/department/items/new", data={"name": "占道", "region": "511602"} | typed, headers=HEADERS)

    def audience_after(**typed):
        return parks.call("get_item_draft", begin(**typed).headers["location"].split("/")[-2])["source"]["audience"]

    for wrong in ("", "everybody"):
        refused = begin(audience=wrong)
        assert refused.status_code == 422
        assert 'href="#audience"' in refused.text
    assert begin().status_code == 422
    assert audience_after(audience="organisation") == "organisation"
    assert audience_after(audience="", template="road-occupation") == "any"
