import json

import pytest

from services.cases.catalogue.source.three_way_merge import merge


@pytest.mark.parametrize(
    ("base", "earlier", "later", "merged"),
    [
        ({"a": 1, "b": 1}, {"a": 2, "b": 1}, {"a": 1}, {"a": 2}),
        ({"a": 1, "b": 1}, {"b": 1, "a": 1}, {"a": 2, "b": 1}, {"b": 1, "a": 2}),
        ({"a": 1, "b": 1}, {"a": 2, "b": 1}, {"b": 1, "a": 1}, {"b": 1, "a": 2}),
        (["审批"], ["核查", "审批"], ["公示", "审批"], ["核查", "公示", "审批"]),
        (None, {"telephone": "1"}, {"hours": "2"}, {"telephone": "1", "hours": "2"}),
        ({"hours": "2"}, {"hours": "2", "telephone": "1"}, None, {"telephone": "1"}),
    ],
)
def test_both_changes_stay(base, earlier, later, merged):
    result = merge(*({"part": part} if part else {} for part in (base, earlier, later)))
    assert json.dumps(result.source["part"]) == json.dumps(merged)
    assert not result.conflicts


def test_a_fee_is_never_half_of_each():
    fee = {"amount": "20", "text": "20元"}
    later = {"fee": fee | {"amount": "5"}}
    result = merge({"fee": fee}, {"fee": fee | {"text": "每次20元"}}, later)
    assert (result.source, result.conflicts) == (later, [("fee",)])
