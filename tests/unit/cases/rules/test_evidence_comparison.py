"""The comparison of a form with evidence: which values count as the same, and what always holds for a comparison."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from chassis.util.chinese_scripts import to_simplified
from services.cases.rules.evidence_comparison import Method, Outcome, compare, differences, is_same

TEXTS = st.text(alphabet=st.sampled_from("王小明發髮发陈陳 aBc·1２/-　Ａß年月日.'’´é\u0301üo,–"), max_size=12)
VALUES = st.one_of(TEXTS, st.none(), st.integers(), st.booleans(), st.floats(), st.lists(st.integers(), max_size=2))
METHODS = st.sampled_from(list(Method))


@pytest.mark.parametrize(
    ("entered", "found", "method"),
    [
        ("阿依古丽·买买提", "阿依古丽・买买提", Method.TEXT),
        ("O´Brien", "Ｏ＇ＢＲＩＥＮ", Method.TEXT),
        ("葛\U000e0100飾区", "葛飾区", Method.TEXT),
        ("春熙路8—2号", "春熙路 8-2 號", Method.TEXT),
        ("陳小梅", "陈小梅", Method.NAME),
        ("廣安市廣安區", "广安市广安区", Method.TEXT),
        ("11010519491231002x", "11010519491231002X", Method.TEXT),
        ("11010519491231002X", "110105 19491231 002×", Method.TEXT),
        ("2026-10-20", "2026年10月20日", Method.DATE),
        ("2026-10-02", "20261002", Method.DATE),
        ("2026/1/2", "2026-01-02T00:00:00+08:00", Method.DATE),
        ("1,200.50", "1200.5", Method.NUMBER),
    ],
)
def test_different_spellings_of_a_value_match(entered: str, found: str, method: Method) -> None:
    assert is_same(entered, found, method, to_simplified)


@pytest.mark.parametrize(
    ("entered", "found", "method"),
    [
        ("王小明", "王小朋", Method.NAME),
        ("广安路8-2号", "广安路82号", Method.TEXT),
        ("广安路1.2号", "广安路12号", Method.TEXT),
        ("2026-10-20", "2026-10-21", Method.DATE),
        ("2026-02-30", "2026-03-02", Method.DATE),
        ("12", "12.01", Method.NUMBER),
        ("广安路8号", "广安路18号", Method.TEXT),
    ],
)
def test_different_values_do_not_match(entered: str, found: str, method: Method) -> None:
    assert not is_same(entered, found, method, to_simplified)


@given(entered=TEXTS, found=TEXTS, method=METHODS)
def test_comparison_is_symmetric(entered: str, found: str, method: Method) -> None:
    assert is_same(entered, found, method, to_simplified) == is_same(found, entered, method, to_simplified)


@given(entered=TEXTS, method=METHODS)
def test_comparison_is_reflexive_and_ignores_spacing_and_case(entered: str, method: Method) -> None:
    assert is_same(entered, entered, method, to_simplified)
    assert is_same(entered, f"  {entered.upper().lower()}\u3000", method, to_simplified)


@pytest.mark.slow
@given(
    form=st.dictionaries(st.sampled_from("abcd"), VALUES),
    evidence=st.dictionaries(st.sampled_from("wxyz"), VALUES),
    pairs=st.dictionaries(st.sampled_from("abcd"), st.sampled_from("wxyz")),
    methods=st.dictionaries(st.sampled_from("wxyz"), METHODS),
)
def test_every_field_that_is_declared_has_one_outcome(form, evidence, pairs, methods) -> None:
    compared = compare(pairs, form, evidence, methods, to_simplified)
    assert [(each.field, each.evidence_field) for each in compared] == list(pairs.items())
    for each in compared:
        is_missing = each.said is None or each.found is None
        assert (each.outcome is Outcome.MISSING) == is_missing
    assert {each.outcome for each in differences(compared)} <= {Outcome.DIFFERS}


@given(st.text(alphabet="0123456789.eE+-,", max_size=12), st.text(alphabet="0123456789.eE+-,", max_size=12))
def test_no_number_takes_long_or_fails(entered: str, found: str) -> None:
    is_same(entered, found, Method.NUMBER, to_simplified)


def test_value_on_only_one_side_is_reported_as_missing() -> None:
    compared = compare({"a": "x", "b": "y"}, {"a": "  "}, {"x": "1", "y": "2"}, {}, to_simplified)
    assert [(each.outcome, each.said, each.found) for each in compared] == [
        ("missing", None, "1"),
        ("missing", None, "2"),
    ]
