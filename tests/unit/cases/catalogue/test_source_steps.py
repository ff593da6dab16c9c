"""The plain list of steps in a source, and what editors read about its errors."""

import pytest

from services.cases.catalogue.source.file_validation import check_files
from services.cases.catalogue.validation.step_warnings import list_warnings
from tests.support.cases.step_rules import SOURCE, item_with


def errors_of(text, folder):
    path = folder / "dog-licence.yaml"
    path.write_text(text)
    report = check_files([path], ())
    return [each.removeprefix(f"{path}:") for each in report.describe(report.errors, "en")]


def test_the_manuals_example_is_valid(tmp_path):
    assert errors_of(SOURCE, tmp_path) == []


def test_a_decision_follows_a_last_step_of_the_applicant():
    procedure = item_with(steps=[{"name": "缴费", "by": "applicant"}]).procedure
    assert procedure.waits(procedure.after_acceptance)
    assert procedure.after_acceptance.next == ("decide",)


@pytest.mark.parametrize(
    ("old", "new", "where"),
    [
        ("min_days: 5", "if: {tree: old}", "14: steps[1].if"),
        ("min_days: 5", "not_passed: {if: {passed: false}}", "14: steps[1].not_passed.if"),
        ("another_officer: true", "if: {id_document: id_number}", "16: steps[3].if"),
        ("min_days: 5", "min_days: 0", "14: steps[1].min_days"),
        ("min_days: 5", "min_day: 5", "14: steps[1].min_day"),
        ("min_days: 5", "min_days: 5, days: 3", "14: steps[1].days"),
        ("by: applicant", "by: applicant, min_days: 2", "15: steps[2].min_days"),
        ("by: applicant", "by: applicant, asks: {paid: 金额}", "15: steps[2].asks"),
        ("by: applicant", "role: applicant", "15: steps[2].role"),
        ("if: {passed: false}", "if: {past: false}", "12: steps[0].asks.defects.if"),
        ("kind: long-text", "rows: {room: 房间}", "12: steps[0].asks.defects"),
    ],
)
def test_an_error_names_its_line(tmp_path, old, new, where):
    (error,) = errors_of(SOURCE.replace(old, new), tmp_path)
    assert error.startswith(f"{where}: ")


@pytest.mark.parametrize(("ages", "is_late"), [({"to": 99}, False), ({"from": 50}, True)])
def test_only_steps_that_one_case_can_need_add_up(ages, is_late):
    steps = [
        {"name": "公示", "min_days": 10, "if": {"age": ages}},
        {"name": "论证", "min_days": 10, "if": {"age": {"from": 100}}},
        "审批",
    ]
    item = item_with(asks={"树木": {"age": {"title": "树龄", "kind": "number"}}}, steps=steps)
    assert any(list_warnings(item.description)) == is_late
