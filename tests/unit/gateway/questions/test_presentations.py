"""The parts of each kind of question match: its meaning, its presentation, the item schema and its texts."""

from typing import get_args

import pytest

from chassis.domain.question_kinds import KINDS, as_meant
from gateway.i18n import CATALOGUES
from gateway.questions.presentations import PRESENTATIONS
from onehall.contracts.questions import Kind, kind_of
from onehall.contracts.questions.question import DECIMALS
from services.cases.catalogue.validation.item_rules import item_schema

OWN_KEYWORD = {name for name, kind in KINDS.items() if "x-kind" in kind.schema}


def test_every_kind_has_both_parts():
    assert KINDS.keys() == PRESENTATIONS.keys()
    assert set(get_args(Kind)) <= KINDS.keys()
    assert {kind.ends for kind in KINDS.values() if kind.ends} <= set(get_args(Kind))
    assert {name for name, kind in KINDS.items() if kind.is_decimal} == set(DECIMALS)


def test_a_kind_with_its_own_keyword_is_known_to_readers_of_items():
    assert {kind_of(KINDS[name].schema) for name in OWN_KEYWORD} == OWN_KEYWORD
    assert set(get_args(Kind)) >= OWN_KEYWORD
    assert set(item_schema()["$defs"]["field"]["properties"]["x-kind"]["enum"]) == OWN_KEYWORD


@pytest.mark.parametrize("name", KINDS)
def test_the_editor_has_fields_only_for_permitted_keys(name):
    restricted = {key for kind in KINDS.values() for key in kind.keys}
    assert restricted.intersection(PRESENTATIONS[name].editor_keys.split()) <= set(KINDS[name].keys)


@pytest.mark.parametrize("name", [name for name, kind in KINDS.items() if kind.parse])
def test_a_parser_keeps_its_example_and_refuses_other_texts(name):
    kind = KINDS[name]
    assert kind.parse(kind.example) == as_meant(kind.schema, f" {kind.example} ") == kind.example
    assert kind.parse("？") is None


@pytest.mark.parametrize("language", CATALOGUES)
def test_every_kind_has_its_texts(language):
    keys = {f"editor.kind-{name}" for name in KINDS if name != "choices"}
    keys |= {f"item-value.{name}" for name in get_args(Kind)}
    keys |= {f"rule.format.{name}" for name in OWN_KEYWORD if KINDS[name].parse}
    keys |= {key for shown in PRESENTATIONS.values() for key in (shown.hint, shown.kiosk_hint) if key}
    assert {key for key in keys if key not in CATALOGUES[language]} == set()
