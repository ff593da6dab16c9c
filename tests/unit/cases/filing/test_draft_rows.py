"""Rows in drafts: they merge by cell, keep their order and their ids, and stay removed."""

from datetime import UTC, datetime

import pytest

from onehall.contracts.errors import InvalidInput
from onehall.contracts.questions import Form
from services.cases.filing.drafts.carry_over import carry_over
from services.cases.filing.drafts.changes import MAX_ROWS_EVER, require_within_limits, split
from services.cases.filing.drafts.domain import SaveId, begun, merge
from services.cases.rules import validation
from tests.support.cases.company_item import company_answers, company_item, text

NOW = datetime(2026, 3, 2, tzinfo=UTC)
VALIDATOR = validation.validator(company_item()["form"])
LI, WANG = company_answers()["holders"]


def put(draft, changes, base=None, save=None, validator=VALIDATOR):
    base = draft.revision if base is None else base
    merged = merge(draft, split(changes, validator, draft, base, save), base, channel="web", at=NOW, save=save)
    require_within_limits(merged.draft, draft, validator)
    return merged


DRAFT = put(begun("d", "alice", "company", 1, channel="web", at=NOW), company_answers()).draft


def test_two_arrays_merge_by_cell_and_a_row_that_the_sender_never_saw_stays():
    first = put(DRAFT, {"holders": [LI | {"capital": "５万"}, WANG, {"id": "a"}]}).draft
    second = put(first, {"holders": [LI | {"name": "李芳", "capital": "6"}]}, base=1)
    assert second.draft.form["holders"] == [LI | {"name": "李芳", "capital": "5"}, {"id": "a"}]
    assert [(each.field, each.stands, each.refused) for each in second.conflicts] == [("holders-k3-capital", "5", "6")]


def test_a_form_that_is_sent_back_changes_nothing_whatever_its_computed_values_are():
    assert DRAFT.form == company_answers()
    assert put(DRAFT, company_answers(total="1", holders=[LI | {"share": "1"}, WANG])).draft is DRAFT


@pytest.mark.parametrize("stale", [{"holders-k3": True}, {"holders-k3-name": "李"}, {"holders": [LI, WANG]}])
@pytest.mark.parametrize("base", [1, 2])
def test_a_removed_row_stays_removed_and_its_answers_are_erased(stale, base):
    late = put(put(DRAFT, {"holders-k3": None}).draft, stale, base)
    assert late.draft.form["holders"] == [WANG]
    assert {each.stands for each in late.conflicts} == {None}
    assert LI["number"] not in repr(late.draft)


def test_a_row_is_not_removed_by_somebody_who_has_not_seen_its_last_change():
    refused = put(put(DRAFT, {"holders-k3-name": "李芳"}).draft, {"holders-k3": None}, base=1)
    assert ([each.field for each in refused.conflicts], refused.draft.row_ids("holders")) == (
        ["holders-k3"],
        ["k3", "p1"],
    )
    assert put(refused.draft, {"holders-k3": None}).draft.form["holders"] == [WANG]


@pytest.mark.parametrize(
    ("adding", "removing"),
    [({"holders-a": True}, {"holders-a": None}), ({"holders": [LI, WANG, {"id": "a"}]}, {"holders": [LI, WANG]})],
)
def test_a_save_that_was_overtaken_does_not_add_the_row_that_the_later_one_removed(adding, removing):
    later = put(DRAFT, removing, 1, SaveId("page", 2)).draft
    later = put(later, company_answers(), 1, SaveId("other", 1)).draft
    assert put(later, adding, 1, SaveId("page", 1)).draft.form == DRAFT.form


def test_rows_have_the_order_of_the_last_array_and_new_ones_follow():
    turned = put(DRAFT, {"holders": [WANG, {"id": "z"}, LI]}).draft
    stale = put(turned, {"holders": [LI, WANG], "holders-a-name": "赵"}, base=1)
    assert (stale.draft.row_ids("holders"), stale.conflicts) == (["p1", "z", "k3", "a"], ())


def test_a_row_without_an_id_never_gets_that_of_another_row_and_a_retry_does_not_double_it():
    changes = {"holders": [{"name": "赵"}, {"name": "赵"}, WANG | {"id": None}]}
    saved = put(DRAFT, changes).draft
    first, second, third = saved.row_ids("holders")
    assert (third, "k3" in (first, second)) == ("p1", False)
    assert put(saved, changes, base=1).draft is put(saved, changes).draft is saved
    removed = put(saved, {f"holders-{first}": None}).draft
    assert put(removed, changes, base=1).draft.row_ids("holders") == [second, third]


@pytest.mark.parametrize(
    ("changes", "pointer", "rule"),
    [
        ({"holders": [LI, LI]}, "/holders/1/id", "uniqueId"),
        ({"holders": [{"id": ["a"]}]}, "/holders/0/id", "pattern"),
        ({"holders": [{"age": 1}]}, "/holders/0/age", "additionalProperties"),
        ({"holders": ["k3"]}, "/holders/0", "type"),
        ({"holders": ""}, "/holders", "type"),
        ({"holders": [{}] * 51}, "/holders", "maxItems"),
        ({f"holders-{n}": True for n in range(49)}, "/holders", "maxItems"),
        ({f"holders-{n}": None for n in range(MAX_ROWS_EVER)}, "", "maxItems"),
        ({"holders-k3": 1}, "/holders-k3", "enum"),
        *(
            ({key: "1"}, f"/{key}", "additionalProperties")
            for key in ("holders-", "holders.name", "holders-k3-id", "area-a")
        ),
    ],
)
def test_changes_that_have_no_place_in_the_form_are_refused_at_their_pointer(changes, pointer, rule):
    with pytest.raises(InvalidInput) as refused:
        put(DRAFT, changes)
    assert [(each["pointer"], each["rule"]) for each in refused.value.faults] == [(f"/form{pointer}", rule)]


def test_a_newer_form_keeps_all_rows_but_no_number_in_another_unit_and_no_choice_that_is_gone():
    item = company_item()
    fields = item["form"]["properties"]
    fields["scope"]["items"]["enum"].remove("retail")
    fields["holders"]["maxItems"] = 1
    fields["holders"]["items"]["properties"]["capital"]["x-unit"] = text("元", "yuan")
    old = put(DRAFT, {"holders-gone": None}).draft
    new = carry_over(old, 2, Form.of(item), VALIDATOR.form, channel="web", at=NOW)
    assert new.left_over == {"scope": ["food", "retail"], "holders-k3-capital": "30", "holders-p1-capital": "10"}
    saved = put(new, {"holders-gone": True, "holders-k3-capital": "1"}, validator=validation.validator(item["form"]))
    assert [row["name"] for row in saved.draft.form["holders"]] == [LI["name"], WANG["name"]]
