"""Rewording a service item changes no rule; another question, fee or commitment does."""

import copy

import pytest

from services.cases.catalogue.change_events import changes_of
from services.cases.catalogue.rules_without_wording import rules_of
from services.cases.catalogue.yaml_loader import shipped

ITEM = shipped().get("residence-permit").description
NEW = {"zh-Hans": "新的说法", "zh-Hant": "新的說法", "en": "Better words"}


def with_new(*path, text=NEW):
    """The item with another text, or whatever else is given, at this path."""
    changed = copy.deepcopy(ITEM) | {"version": ITEM["version"] + 1}
    inner = changed
    for part in path[:-1]:
        inner = inner[part]
    inner[path[-1]] = text
    return changed


@pytest.mark.parametrize(
    "path",
    [
        ("name",),
        ("summary",),
        ("keywords",),
        ("documents", 0, "hint"),
        ("steps", 1, "name"),
        ("conditions", 0, "otherwise"),
        ("questions", 0, "answer"),
        ("cross_region", "text"),
        ("form", "properties", "telephone", "x-hint"),
        ("form", "properties", "ground", "x-labels", "home"),
    ],
)
def test_rewording_changes_no_rule(path):
    assert rules_of(with_new(*path)) == rules_of(ITEM)
    assert changes_of(ITEM, with_new(*path)) == []


def test_more_help_outdates_no_form_that_was_begun():
    more = [*ITEM["questions"], {"question": NEW, "answer": NEW}]
    assert rules_of(with_new("questions", text=more)) == rules_of(ITEM)
    assert rules_of(with_new("themes", text=["housing"])) == rules_of(ITEM)


@pytest.mark.parametrize(
    ("path", "now", "reported"),
    [
        (("fee", "text"), NEW, ["fee"]),
        (("commitment", "text"), NEW, ["documents"]),
        (("legal_basis",), NEW, []),
        (("documents", 0, "required"), False, ["documents"]),
        (("promised_days",), 3, ["limits"]),
        (("form", "properties", "telephone", "maxLength"), 20, []),
        (("form", "properties", "ground", "enum"), ["home"], []),
        (("form", "required"), ["full_name"], []),
    ],
)
def test_changed_fee_commitment_or_form_is_a_rule_change(path, now, reported):
    changed = with_new(*path, text=now)
    assert rules_of(changed) != rules_of(ITEM)
    assert changes_of(ITEM, changed) == reported
