"""What happens if two channels change the same draft, and which answers still fit a newer form."""

from datetime import UTC, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from onehall.contracts.errors import InvalidInput
from onehall.contracts.questions import Form
from services.cases.filing.drafts.carry_over import carry_over
from services.cases.filing.drafts.domain import SaveId, begun, has_unseen_changes, merge

NOW = datetime(2026, 3, 2, 9, 30, tzinfo=UTC)
FIELDS = st.sampled_from(["name", "address", "phone"])
CHANGES = st.dictionaries(FIELDS, st.sampled_from(["a", "b", None]), max_size=3)


def draft_of(**form):
    empty = begun("d", "alice", "elderly-card", 1, channel="web", at=NOW)
    return merge(empty, form, 0, channel="web", at=NOW).draft if form else empty


def put(draft, base, channel="app", **changes):
    return merge(draft, changes, base, channel=channel, at=NOW)


def test_changes_to_different_fields_are_merged():
    draft = draft_of(name="Li")
    on_web = put(draft, 1, "web", address="North Street").draft
    on_app = put(on_web, 1, "app", phone="1")
    assert on_app.draft.form == {"name": "Li", "address": "North Street", "phone": "1"}
    assert not on_app.conflicts


def test_second_change_to_the_same_field_is_a_conflict():
    draft = put(draft_of(name="Li"), 1, "app", name="Li Ming").draft
    late = put(draft, 1, "web", name="Li Hua", phone="1")
    assert late.draft.form == {"name": "Li Ming", "phone": "1"}
    (conflict,) = late.conflicts
    assert (conflict.field, conflict.stands, conflict.refused, conflict.channel) == ("name", "Li Ming", "Li Hua", "app")
    assert put(late.draft, late.draft.revision, "web", name="Li Hua").draft.form["name"] == "Li Hua"


def test_a_field_that_was_not_touched_there_is_no_conflict():
    draft = put(draft_of(name="Li", phone="1"), 1, "app", name="Li Ming").draft
    whole_page = put(draft, 1, "web", name="Li", phone="2")
    assert whole_page.draft.form == {"name": "Li Ming", "phone": "2"}
    assert not whole_page.conflicts


def test_writing_the_same_value_twice_is_no_conflict():
    draft = put(draft_of(), 0, "app", name="Li").draft
    assert put(draft, 0, "web", name="Li") == put(draft, 1, "web")


def test_concurrently_cleared_field_is_a_conflict():
    draft = put(draft_of(name="Li"), 1, "app", name=None).draft
    late = put(draft, 1, "web", name="Li Hua")
    assert draft.form == late.draft.form == {}
    assert late.conflicts[0].stands is None


@pytest.mark.parametrize("base", [-1, 2])
def test_unknown_base_revision_is_rejected(base):
    with pytest.raises(InvalidInput):
        put(draft_of(name="Li"), base, name="Wang")


@given(st.lists(st.tuples(st.integers(0, 3), CHANGES), max_size=8))
def test_nobodys_change_is_lost_silently(steps):
    """Each field has one of three values: the one that was sent, the previous one (and the sender gets a conflict), or
    one that this sender did not change."""
    draft = draft_of()
    history = [draft]
    for back, changes in steps:
        known = history[max(0, len(history) - 1 - back)]
        merged = merge(draft, changes, known.revision, channel="app", at=NOW)
        conflicting = {conflict.field for conflict in merged.conflicts}
        for name, value in changes.items():
            stored, knew = merged.draft.form.get(name), known.form.get(name)
            assert stored == value or name in conflicting or value == knew or value == draft.entries[name].before
        assert {name: v for name, v in merged.draft.form.items() if name not in changes} == {
            name: v for name, v in draft.form.items() if name not in changes
        }
        draft = merged.draft
        history.append(draft)


def saved(draft, base, page, number=None, **changes):
    return merge(draft, changes, base, channel="web", at=NOW, save=SaveId(page, number))


@pytest.mark.bad_input("a draft's answer is saved, the response is lost, and the answer is changed back")
@pytest.mark.parametrize("numbers", [(1, 2, 3), (None, None, None)], ids=["with scripts", "without"])
def test_typo_undone_after_a_lost_response_stays_undone(numbers):
    right = saved(draft_of(), 0, "p", numbers[0], name="right").draft
    wrong = saved(right, 1, "p", numbers[1], name="wrong").draft  # the response to this is lost
    undone = saved(wrong, 1, "p", numbers[2], name="right")
    assert (undone.draft.form, undone.conflicts) == ({"name": "right"}, ())
    assert saved(undone.draft, 1, "p", numbers[2], name="right").draft == undone.draft


@pytest.mark.parametrize("before", ["right", None])
def test_a_save_that_arrives_after_a_later_one_changes_nothing(before):
    undone = saved(draft_of(name=before, phone="1"), 1, "p", 2, name=before).draft
    late = saved(undone, 1, "p", 1, name="wrong")
    assert (late.draft, late.conflicts) == (undone, ())


def test_change_from_another_device_still_conflicts():
    draft = saved(draft_of(name="Li"), 1, "p", 1, name="Li Ming").draft
    draft = saved(draft, 2, "p", 2, name="Li Hua").draft
    assert saved(draft, 1, "q", 1, name="Li Na").conflicts
    assert not saved(draft, 1, "q", 1, name="Li").conflicts, "it still shows what was there at first"
    assert put(draft, 1, name="Li Na").conflicts, "a program of a former release names no save"


def test_own_saves_are_not_unread_changes():
    draft = saved(draft_of(name="Li"), 1, "p", 1, name="Li Ming").draft
    assert [has_unseen_changes(draft, 1, save) for save in (SaveId("p", 2), SaveId("q", 1), None)] == [
        False,
        True,
        True,
    ]
    assert not has_unseen_changes(draft, 2, None)


TYPED = st.tuples(st.sampled_from("pq"), FIELDS, st.sampled_from("abc"), st.booleans())


@given(st.lists(TYPED, max_size=12))
def test_last_value_of_a_page_survives_lost_responses(steps):
    """Two pages change answers, and some responses to their saves are lost. What a page has typed last is then saved,
    or it gets a conflict with the other page's answer."""
    draft = draft_of(name="a", address="a", phone="a")
    known = dict.fromkeys("pq", draft.revision)
    shown = {page: dict(draft.form) for page in "pq"}
    unsure = {page: set() for page in "pq"}
    for number, (page, name, value, is_lost) in enumerate(steps, 1):
        shown[page][name] = value
        unsure[page].add(name)
        merged = saved(draft, known[page], page, number, **{each: shown[page][each] for each in unsure[page]})
        conflicting = {conflict.field for conflict in merged.conflicts}
        draft = merged.draft
        last = draft.entries[name]
        assert draft.form[name] == value or name in conflicting or last.page != page
        if not is_lost:
            known[page], shown[page] = draft.revision, dict(draft.form)
            unsure[page].clear()


FORM = {
    "properties": {
        "name": {"type": "string"},
        "age": {"type": "integer"},
        "sex": {"type": "string", "enum": ["female", "male"]},
        "alone": {"type": "boolean"},
    }
}


def test_what_fits_a_newer_form_is_carried_over_and_the_rest_is_named():
    old = draft_of(name="Li", age="about 70", sex="woman", alone=True, fax="1")
    new = carry_over(old, 2, Form.of({"form": FORM}), Form.of({"form": FORM}), channel="web", at=NOW)
    assert new.form == {"name": "Li", "age": "about 70", "alone": True}
    assert new.left_over == {"sex": "woman", "fax": "1"}
    assert (new.item_version, new.revision) == (2, old.revision + 1)


@pytest.mark.parametrize(("field", "value"), [("alone", "yes"), ("name", 3), ("name", True), ("age", False)])
def test_another_kind_of_answer_does_not_fit(field, value):
    assert carry_over(
        draft_of(**{field: value}), 2, Form.of({"form": FORM}), Form.of({"form": FORM}), channel="web", at=NOW
    ).left_over == {field: value}


def test_a_change_by_a_person_removes_the_source():
    filled = merge(draft_of(), {"name": "Li", "phone": "1"}, 0, channel="web", at=NOW, sources={"name": "account"})
    assert filled.draft.sources == {"name": "account"}
    untouched = put(filled.draft, 1, name="Li", phone="2").draft
    assert untouched.sources == {"name": "account"}
    assert put(untouched, 2, name="Li Ming").draft.sources == {}
    assert put(untouched, 2, name=None).draft.sources == {}


def test_same_value_from_another_source_is_no_conflict():
    filled = merge(draft_of(name="Li"), {"name": "Li"}, 0, channel="web", at=NOW, sources={"name": "register"})
    assert (filled.draft.sources, filled.conflicts) == ({"name": "register"}, ())
