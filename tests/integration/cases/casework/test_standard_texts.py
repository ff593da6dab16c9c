"""The standard texts of a department: who writes them, and which ones an officer is offered for a case."""

from __future__ import annotations

import uuid
from dataclasses import replace

import pytest

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TextChanged, VersionNeeded
from services.cases.casework import case_file
from services.cases.casework.standard_texts import commands, queries, store
from services.cases.casework.standard_texts.demo import seed_texts
from tests.support.cases.driver import Driver
from tests.support.cases.transactions import SHIPPED, opened
from tests.support.checks.sql_counter import counting

ITEM = "elderly-card"
EN = {"en": {"title": "Lease", "text": "Please hand in the lease."}}
BOTH = EN | {"zh-Hans": {"title": "租房合同", "text": "请补交租房合同。"}}


@pytest.fixture
def department():
    """The code of a department that no other test uses. So it only has the standard texts that the test writes."""
    return f"office-{uuid.uuid4().hex[:12]}"


@pytest.fixture
def supervisor(department):
    return Actor("eve", "web", roles=("officer", "supervisor"), department=department)


@pytest.fixture
def officer(department):
    return Actor("dan", "web", roles=("officer",), department=department)


@pytest.fixture
def catalogue(department):
    """The shipped catalogue with one change: the department of these tests offers the item."""
    item = SHIPPED.get(ITEM)
    description = item.description | {"department": department}
    others = [SHIPPED.get(code) for code in ("residence-permit", "sole-trader")]
    return type(SHIPPED)([replace(item, description=description), *others])


@pytest.fixture
def call(cases_database, catalogue):
    """A function that calls a command or query as an actor, in a transaction of its own."""

    def call(function, actor, *arguments):
        with opened(cases_database, actor=actor, catalogue=catalogue) as tx:
            return function(tx, *arguments)

    return call


@pytest.fixture
def add(call, supervisor):
    def add(texts=BOTH, **fields):
        return call(commands.add_text, supervisor, str(uuid.uuid4()), {"texts": texts} | fields)

    return add


@pytest.fixture
def file(cases_database, catalogue):
    """A function that files a case for a new citizen whose account has this language. It returns the number of the
    case, and the citizen."""

    def file_in(language=None):
        driver = Driver(cases_database).given(catalogue=catalogue, now=None)
        account = {"language": language, "documents": []} if language else None
        return driver.file(ITEM, account=account), driver.citizen

    return file_in


def test_a_supervisor_writes_and_officers_read(call, add, officer, department):
    added = add(item=ITEM, used_for="correction")
    assert (added["revision"], added["item"], added["used_for"]) == (1, ITEM, "correction")
    assert added["item_name"] == SHIPPED.get(ITEM).name
    assert call(queries.list_texts, officer) == {"items": [added], "next": None, "may_write": False}
    assert call(queries.get_text, officer, added["id"]) == added
    for act in (
        lambda who: call(commands.add_text, who, str(uuid.uuid4()), {"texts": EN}),
        lambda who: call(commands.change_text, who, added["id"], "*", {"texts": EN}),
        lambda who: call(commands.remove_text, who, added["id"], "*"),
    ):
        with pytest.raises(NotPermitted):
            act(officer)
    elsewhere = Actor("zoe", "web", roles=("officer", "supervisor"), department="market-regulation")
    with pytest.raises(NotFound):
        call(queries.get_text, elsewhere, added["id"])
    with pytest.raises(NotFound):
        call(commands.remove_text, elsewhere, added["id"], "*")


def test_api_clients_agents_and_citizens_cannot_list_texts(call, supervisor):
    for actor in (replace(supervisor, subject="web"), replace(supervisor, act="carol"), Actor("ann", "web")):
        with pytest.raises(NotPermitted):
            call(queries.list_texts, actor)


def test_saving_a_stale_revision_is_a_conflict(call, add, supervisor):
    added = add()
    changed = call(commands.change_text, supervisor, added["id"], [1], {"texts": EN})
    assert (changed["revision"], changed["texts"]) == (2, EN)
    # the same change may be sent twice
    assert call(commands.change_text, supervisor, added["id"], [1], {"texts": EN})["revision"] == 2
    with pytest.raises(TextChanged) as refused:
        call(commands.change_text, supervisor, added["id"], [1], {"texts": BOTH})
    assert refused.value.args == ("standard-text", added["id"], 2)
    with pytest.raises(TextChanged):
        call(commands.remove_text, supervisor, added["id"], [1])
    with pytest.raises(VersionNeeded):
        call(commands.remove_text, supervisor, added["id"], None)
    call(commands.remove_text, supervisor, added["id"], [2])
    with pytest.raises(NotFound):
        call(queries.get_text, supervisor, added["id"])


def test_a_form_that_is_sent_twice_adds_one_text(call, supervisor):
    known = str(uuid.uuid4())
    for _ in range(2):
        call(commands.add_text, supervisor, known, {"texts": EN})
    with pytest.raises(TextChanged):
        call(commands.add_text, supervisor, known, {"texts": BOTH})
    assert len(call(queries.list_texts, supervisor)["items"]) == 1


@pytest.mark.parametrize(
    ("fields", "errors"),
    [
        ({}, [("/texts", "type")]),
        ({"texts": {}}, [("/texts", "required")]),
        ({"texts": {"en": {"title": "Lease", "text": " "}}}, [("/texts/en/text", "required")]),
        ({"texts": {"en": {"title": "x" * 101, "text": "x" * 2_001}}}, [("/texts/en/title", "maxLength")] * 1),
        ({"texts": {"fr": {"title": "Bail", "text": "Bail"}}}, [("/texts", "enum")]),
        ({"texts": EN, "item": "sole-trader"}, [("/item", "knownItem")]),
        ({"texts": EN, "item": "nothing", "used_for": "x"}, [("/item", "knownItem"), ("/used_for", "enum")]),
    ],
)
def test_every_error_has_its_json_pointer_and_nothing_is_saved(call, supervisor, fields, errors):
    with pytest.raises(InvalidInput) as refused:
        call(commands.add_text, supervisor, str(uuid.uuid4()), fields)
    assert [(each["pointer"], each["rule"]) for each in refused.value.faults][: len(errors)] == errors
    assert call(queries.list_texts, supervisor)["items"] == []


def test_the_number_of_texts_per_department_is_limited(call, add, supervisor, monkeypatch):
    monkeypatch.setattr(store, "MAX_TEXTS", 2)
    for _ in range(2):
        add()
    with pytest.raises(InvalidInput) as refused:
        add()
    assert refused.value.faults == [{"pointer": "/texts", "rule": "standardTexts", "value": 2}]


def test_texts_are_found_by_their_words_and_by_what_they_are_for(call, add, officer):
    lease, photo = add(used_for="correction"), add({"en": {"title": "Photo", "text": "Take it again."}})
    answer = add({"en": {"title": "Thanks", "text": "Thank you."}}, used_for="answer")

    def found(*arguments):
        return {each["id"] for each in call(queries.list_texts, officer, *arguments)["items"]}

    assert found("LEASE hand") == found("合同") == {lease["id"]}
    assert found("lease photo") == set()
    assert found(None, "answer") == {photo["id"], answer["id"]}


def test_an_officer_gets_the_texts_that_fit_the_case(call, add, file, officer):
    number, _ = file()
    everywhere = add({"en": {"title": "A", "text": "All."}})
    own = add({"en": {"title": "B", "text": "This item."}}, item=ITEM, used_for="correction")
    add({"en": {"title": "C", "text": "Thank you."}}, used_for="answer")
    texts = call(case_file.get_case_file, officer, number)["texts"]
    assert texts == [
        {"id": own["id"], "used_for": "correction", "title": "B", "text": "This item."},
        {"id": everywhere["id"], "used_for": None, "title": "A", "text": "All."},
    ]


def test_the_note_is_in_the_language_of_the_applicant_and_in_the_officers(call, add, file, officer):
    add()
    english, chinese = BOTH["en"]["text"], BOTH["zh-Hans"]["text"]
    for applicant, reader, title, text in (
        (None, None, "租房合同", chinese),
        (None, "en", "Lease", f"{chinese}\n\n{english}"),
        ("zh-Hant", "zh-Hans", "租房合同", chinese),
        ("en", "zh-Hans", "租房合同", f"{english}\n\n{chinese}"),
        ("zh-Hans", "en", "Lease", f"{chinese}\n\n{english}"),
    ):
        number, _ = file(applicant)
        [shown] = call(case_file.get_case_file, officer, number, None, reader)["texts"]
        assert (shown["title"], shown["text"]) == (title, text), (applicant, reader)


def test_more_texts_make_no_more_queries(cases_database, call, add, supervisor):
    made = []
    for _ in range(2):
        add()
        with counting(cases_database) as executed:
            call(queries.list_texts, supervisor)
        made.append(len(executed))
    assert made == [1, 1]


def test_texts_take_one_statement_of_officers_and_none_of_citizens(cases_database, call, add, file, officer):
    number, citizen = file()

    def statements(actor):
        call(case_file.get_case_file, actor, number)
        with counting(cases_database) as executed:
            shown = call(case_file.get_case_file, actor, number)
        return shown, [each for each in executed if "standard_texts" in each or "action_options" in each]

    shown, executed = statements(citizen)
    assert "texts" not in shown
    assert executed == []
    for texts in (1, 10):
        for _ in range(texts):
            add()
        assert len(statements(officer)[1]) == 1


def test_seeding_does_not_restore_removed_texts(cases_database, call, supervisor, department):
    def seed():
        with opened(cases_database) as tx:
            seed_texts(tx.session, [department], tx.now)
        return call(queries.list_texts, supervisor)["items"]

    before = seed()
    assert len(before) > 1
    assert all(each["texts"].keys() == {"zh-Hans", "zh-Hant", "en"} for each in before)
    call(commands.remove_text, supervisor, before[0]["id"], "*")
    assert seed() == before[1:]
