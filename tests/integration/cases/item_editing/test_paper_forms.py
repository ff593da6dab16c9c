"""One check and one review turn a blank into questions in all services that use it, and imports go on."""

from dataclasses import replace

import pytest
from sqlalchemy import text

from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TextChanged
from onehall.contracts.successors import Successors
from services.cases.catalogue import handovers
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.paper_forms.layout_store import load_layout
from services.cases.catalogue.source import publishing
from services.cases.item_editing.linking import commands as linking
from services.cases.item_editing.paper_forms import queries
from tests.support.cases.linking import OPERATOR, PERSON, SUPERVISOR
from tests.support.cases.paper_forms import EDITOR, QUESTIONS, REVIEWER, FormDriver, make_guide, make_proposal
from tests.support.checks.sql_counter import counting
from tests.support.gateway.item_editing import HEADERS, PageForm, staff_client

LONGER = make_proposal(QUESTIONS | {"fish": {"title": "品种"}})


@pytest.fixture(scope="module")
def city(cases_database):
    return FormDriver(cases_database)


@pytest.fixture
def source(city):
    source = make_guide()
    city.publish(source)
    return source


@pytest.fixture
def file(city, source):
    return city.attach(source)


def asked(city, source):
    item = city.catalogue.get(source["code"])
    return [item.form.questions[name].title["zh-Hans"] for form in item.online_forms for name in form.questions]


def slots(city, form):
    with city.database.transaction() as session:
        return [slot["question"] for slot in load_layout(session, form.layout)["slots"]]


def refusals(view):
    return {service["item"]: service["refusal"]["en"] for service in view["services"] if service["refusal"]}


def edit_item(city, code, **changes):
    draft = city.call("get_item_draft", code, actor=EDITOR)
    revision = city.call("save_item_draft", code, draft["source"] | changes, draft["revision"], actor=EDITOR)[
        "revision"
    ]
    status = city.call("review_item_draft", code, "submit", revision, actor=EDITOR)
    assert status == "submitted", city.call("get_item_review", code, actor=EDITOR)["problems"]
    assert city.call("review_item_draft", code, "approve", revision, actor=REVIEWER) == "unchanged"


def publish_for(city, file, *items):
    city.call("review_paper_form", file, "submit", city.form(file)["revision"], items, actor=EDITOR)
    city.review(file, "approve", REVIEWER)
    city.refresh()


def open_review(city, file):
    client = staff_client(city.replica, EDITOR.department)
    return client.get(f"/department/online-forms/{file}/review", headers=HEADERS).raise_for_status().text


def test_one_review_serves_all_services_and_names_the_one_that_cannot_take_it(city, source):
    closed = make_guide(region="511603")
    optional = make_guide({"name": "养殖申请表", "optional": True})
    city.apply(publishing.plan_import(city.database, [closed, optional]))
    view = city.publish_form(city.attach(source, closed, optional))
    assert view["state"] == "published"
    assert list(refusals(view)) == [optional["code"]]
    assert not city.catalogue.get(closed["code"]).is_online
    city.publish(closed, optional)
    assert [asked(city, guide) for guide in (source, closed, optional)] == [["池塘位置"], ["池塘位置"], []]
    (form,) = city.catalogue.get(closed["code"]).online_forms
    assert slots(city, form) == ["full_name", *form.questions]


def test_an_import_that_was_planned_before_updates_the_guide_and_keeps_the_form(city, source, file):
    planned = publishing.plan_import(city.database, [source | {"promised_days": 2}])
    city.publish_form(file)
    assert city.apply(planned) == [source["code"]]
    assert city.describe(source["code"])["promised_days"] == 2
    assert asked(city, source) == ["池塘位置"]
    assert linking.publish_batch(city.database, [source["code"]])["published"] == 0


def test_a_renamed_material_is_an_upload_until_its_blank_is_attached_and_reviewed(city, source, file):
    city.publish_form(file)
    city.publish(source | {"documents": {"m-9": "水产申请表"}})
    assert asked(city, source) == []
    assert "renamed" in refusals(city.form(file))[source["code"]]
    city.attach(source, document="m-9", file=file)
    city.review(file, "submit")
    view = city.review(file, "approve", REVIEWER)
    assert asked(city, source) == ["池塘位置"]
    assert refusals(view) == {}


def test_a_replaced_blank_only_warns_and_old_layouts_stay(city, source, file):
    city.publish_form(file)
    (old,) = city.catalogue.get(source["code"]).online_forms
    new = city.attach(source)
    rows = city.call("list_paper_forms", source["code"], actor=EDITOR)["items"]
    assert {row["file"]: row["is_replaced"] for row in rows} == {file: True, new: False}
    assert asked(city, source) == ["池塘位置"]
    city.publish_form(new, LONGER)
    (form,) = city.catalogue.get(source["code"]).online_forms
    assert slots(city, form) == [*slots(city, old), form.questions[1]]
    city.attach(source)
    assert city.review(new, "unpublish", SUPERVISOR)["services"] == []
    assert asked(city, source) == []


def test_a_published_form_is_changed_by_a_review_and_taken_back_by_a_supervisor(city, source, file):
    before = city.describe(source["code"])
    city.publish_form(file)
    assert city.save(file, LONGER)["published"] == make_proposal()
    assert asked(city, source) == ["池塘位置"]
    assert city.review(file, "undo")["proposal"] == make_proposal()
    assert city.review(file, "discard")["state"] == "published"
    city.publish_form(file, LONGER)
    assert asked(city, source) == ["池塘位置", "品种"]
    with pytest.raises(NotPermitted):
        city.review(file, "unpublish")
    assert city.review(file, "unpublish", SUPERVISOR)["proposal"] == LONGER
    assert city.describe(source["code"]) | {"version": before["version"]} == before


def test_the_reviewer_approves_only_the_content_and_services_that_were_shown(city, source, file):
    city.save(file)
    with pytest.raises(TextChanged):
        city.call("save_paper_form", file, 0, LONGER, actor=EDITOR)
    read = city.review(file, "submit")["revision"]
    with pytest.raises(InvalidInput):
        city.save(file, LONGER)
    with pytest.raises(NotPermitted):
        city.review(file, "approve")
    city.review(file, "take-back")
    city.review(file, "submit")
    with pytest.raises(TextChanged):
        city.call("review_paper_form", file, "approve", read, actor=REVIEWER)
    late = make_guide()
    city.publish(late)
    city.attach(late, file=file)
    city.review(file, "approve", REVIEWER)
    assert [asked(city, source), asked(city, late)] == [["池塘位置"], []]


def test_having_a_blank_read_makes_nobody_an_author_but_correcting_it_does(city, file):
    city.save(file, actor=SUPERVISOR)
    city.review(file, "submit")
    assert "approve" in city.form(file, SUPERVISOR)["actions"]
    city.review(file, "take-back")
    city.save(file, LONGER, SUPERVISOR)
    city.review(file, "submit")
    assert "approve" not in city.form(file, SUPERVISOR)["actions"]


def test_nobody_changes_the_services_of_another_district_or_department(city, source):
    neighbour = make_guide(region="510104")
    foreign = make_guide(department="commerce")
    city.publish(neighbour, foreign)
    file = city.attach(source, neighbour, foreign)
    local = replace(EDITOR, hall="civic-centre")
    revision = city.save(file, actor=local)["revision"]
    assert city.form(file, replace(EDITOR, department="commerce"))["proposal"] is None
    with pytest.raises(NotFound):
        city.form(file, replace(EDITOR, department="police"))
    for stranger in (PERSON, OPERATOR, REVIEWER):
        with pytest.raises(NotPermitted):
            city.call("save_paper_form", file, revision, LONGER, actor=stranger)
    with pytest.raises(InvalidInput):
        city.call("review_paper_form", file, "submit", revision, [neighbour["code"]], actor=local)
    city.review(file, "submit")
    with pytest.raises(NotPermitted):
        city.review(file, "approve", replace(local, subject="lee"))
    city.review(file, "take-back")
    city.review(file, "submit", local)
    city.review(file, "approve", REVIEWER)
    assert [asked(city, guide) for guide in (source, neighbour, foreign)] == [["池塘位置"], [], []]


def test_a_review_is_listed_checked_again_and_reported(city, source, file, monkeypatch):
    monkeypatch.setattr("services.cases.core.handling.staffing.list_officers", lambda *_: ["eve", "rex"])
    city.save(file)
    city.review(file, "submit")
    assert file in city.call("list_department_items", actor=REVIEWER)["forms"]
    assert city.review(file, "return", REVIEWER, "少了品种")["reason"] == "少了品种"
    city.review(file, "submit")
    city.publish(source | {"documents": {"m-0": {"name": "养殖申请表", "optional": True}}})
    assert city.review(file, "approve", REVIEWER)["state"] == "draft"
    with city.database.transaction() as session:
        events = session.execute(text("SELECT CAST(body AS json) -> 'data' FROM outbox ORDER BY id")).scalars()
        told = [(event["account"], event.get("outcome")) for event in events if event.get("blank") == file]
    assert told == [("rex", None), ("eve", "returned"), ("rex", None), ("eve", "failed")]


def test_nothing_is_submitted_with_a_missing_signer(city, file):
    city.save(file, make_proposal(seal=None))
    view = city.review(file, "submit")
    assert (view["state"], view["problems"][0]["keys"]) == ("draft", ["signatures"])
    assert "pond" in city.call("get_paper_form_sample", file, actor=EDITOR)["description"]["example"]


def test_edits_earlier_versions_and_restoring_keep_the_form_but_a_copy_needs_its_review(city, source, file):
    code = source["code"]
    city.publish_form(file)
    edit_item(city, code, asks={"养殖情况": {"pond": "池塘数量"}})
    assert city.describe(code)["form"]["properties"]["pond"]["x-title"]["zh-Hans"] == "池塘数量"
    revision = city.call("get_item_draft", code, actor=EDITOR)["revision"]
    city.call("go_back_to_item_version", code, 2, revision, actor=EDITOR)
    edit_item(city, code)
    for is_withdrawn in (True, False):
        city.call("set_item_withdrawn", code, is_withdrawn, actor=SUPERVISOR)
    copy = city.call("begin_item_draft", "养虾登记", "511602", "", code, actor=EDITOR)
    edit_item(city, copy)
    assert [asked(city, source), asked(city, {"code": copy})] == [["池塘位置"], []]
    publish_for(city, file, copy)
    assert asked(city, {"code": copy}) == ["池塘位置"]


def test_a_bundle_outlasts_changes_of_a_part_with_a_form(city, source, file):
    other = make_guide()
    city.publish(other)
    city.publish_form(file)
    bundle = city.call("begin_item_draft", "养殖一件事", "511602", "bundle", actor=EDITOR)
    edit_item(city, bundle, parts=[{"item": source["code"]}, {"item": other["code"]}])
    questions = city.describe(bundle)["form"]["properties"]
    city.publish_form(city.attach(other), make_proposal(pasted_documents=["照片"]))
    before = city.describe(bundle)
    assert "池塘位置" not in str(before["form"])
    # the part no longer asks for its subject, so the answer would reach nobody
    assert questions.keys() ^ before["form"]["properties"].keys() == {"application_subject"}
    edit_item(city, source["code"], promised_days=1)
    city.review(file, "unpublish", SUPERVISOR)
    assert [asked(city, source), asked(city, other)] == [[], ["池塘位置"]]
    assert city.describe(bundle)["version"] == before["version"]


def test_the_list_has_the_most_filed_first_and_no_query_per_row(city, source, file, monkeypatch):
    city.call("mark_blank_unreadable", file, 0, "damaged", actor=EDITOR)
    with counting(city.database) as few:
        city.call("list_paper_forms", source["code"], actor=EDITOR)
    other = make_guide()
    city.publish(other)
    city.save(city.attach(other), make_proposal(doubts=[{"reason": "kind"}]))
    with counting(city.database) as many:
        city.call("list_paper_forms", actor=EDITOR)
    assert len(many) == len(few)
    monkeypatch.setattr(queries, "count_filings", lambda _: {source["code"]: 2, other["code"]: 5})
    monkeypatch.setattr(queries, "PAGE_SIZE", 1)
    (first,), (second,) = (city.call("list_paper_forms", "", "", page, actor=EDITOR)["items"] for page in (1, 2))
    assert (first["state"], first["questions"], first["doubts"], first["filed"]) == ("draft", 2, 1, 5)
    assert (second["state"], second["unreadable"]) == ("unreadable", "damaged")


def test_a_change_can_be_submitted_later_for_the_other_services(city, source):
    other = make_guide()
    city.publish(other)
    file = city.attach(source, other)
    city.publish_form(file)
    city.save(file, LONGER)
    publish_for(city, file, source["code"])
    assert 'value="submit"' in open_review(city, file)
    publish_for(city, file, other["code"])
    assert 'value="submit"' not in open_review(city, file)


def test_no_service_with_a_version_of_its_own_is_ticked(city, source):
    own = make_guide(region="511603")
    late = make_guide()
    city.publish(own, late)
    file = city.attach(source, own, late)
    for guide, proposal in ((own, LONGER), (source, make_proposal())):
        city.save(file, proposal)
        publish_for(city, file, guide["code"])
    assert PageForm(open_review(city, file), "submit").fields["items"] == [late["code"]]
    city.save(file, make_proposal(statement="情况属实"))
    assert PageForm(open_review(city, file), "submit").fields["items"] == [source["code"]]


def test_a_review_in_another_district_keeps_no_supervisor_from_unpublishing(city, source):
    neighbour = make_guide(region="510104")
    city.publish(neighbour)
    file = city.attach(source, neighbour)
    city.publish_form(file)
    city.call(
        "review_paper_form", file, "submit", city.save(file, LONGER)["revision"], [neighbour["code"]], actor=EDITOR
    )
    city.review(file, "unpublish", replace(SUPERVISOR, hall="civic-centre"))
    city.review(file, "approve", REVIEWER)
    assert [asked(city, source), asked(city, neighbour)] == [[], ["池塘位置", "品种"]]


def hand_over(city, *successors):
    with city.database.transaction() as session:
        handovers.save(session, handovers.Handovers(Successors(successors)))
        catalogue_store.increment_revision(session)


def test_a_draft_and_its_review_go_to_the_successor_of_a_department(city, request):
    source = make_guide(department="fishery")
    city.publish(source)
    file = city.attach(source)
    author = replace(EDITOR, department="fishery")
    city.save(file, LONGER, author)
    city.review(file, "submit", author)
    hand_over(city, ("fishery", "", "", EDITOR.department))
    request.addfinalizer(lambda: hand_over(city))
    assert city.form(file)["actions"] == ["take-back"]
    assert file in city.call("list_department_items", actor=REVIEWER)["forms"]
    assert city.review(file, "approve", REVIEWER)["state"] == "published"
    assert asked(city, source) == ["池塘位置", "品种"]


def test_corrections_stay_a_draft_when_another_district_publishes_them_for_itself(city, source):
    neighbour = make_guide(region="510104")
    city.publish(neighbour)
    file = city.attach(source, neighbour)
    city.publish_form(file)
    local = replace(EDITOR, subject="lee", hall="civic-centre")
    revision = city.save(file, LONGER, local)["revision"]
    view = city.call("review_paper_form", file, "submit", revision, [neighbour["code"]], actor=EDITOR)
    approved = staff_client(city.replica, EDITOR.department).post(
        f"/department/online-forms/{file}/review?revision={view['revision']}",
        data={"do": "approve", "items": neighbour["code"]},
        headers=HEADERS,
        follow_redirects=False,
    )
    assert approved.headers["location"].endswith("done=approve")
    assert city.form(file, local)["proposal"] == LONGER
    city.review(file, "submit", local)
    assert city.review(file, "approve", REVIEWER)["state"] == "published"


@pytest.mark.parametrize("documents", [{"m-9": "水产申请表"}, {"m-0": {"name": "养殖申请表", "optional": True}}])
def test_a_form_that_an_import_has_made_an_upload_is_not_listed_as_online(city, source, file, documents):
    city.publish_form(file)
    city.publish(source | {"documents": documents})
    (row,) = city.call("list_paper_forms", source["code"], actor=EDITOR)["items"]
    assert (row["state"], row["published_count"], row["is_replaced"]) == ("draft", 0, False)
    assert 'id="replaced"' not in open_review(city, file)
    assert "unpublish" in city.form(file, SUPERVISOR)["actions"]
