"""An index finds every text that a comparison takes for the same."""

from hypothesis import example, given, settings
from hypothesis import strategies as st

from chassis.util.chinese_scripts import to_simplified
from services.cases.rules.evidence_comparison import Method, is_same, list_text_keys

# Each group has what one position of a text may be written as. Some characters are simplified by their neighbours.
VARIANTS = [
    ["乾", "干"], ["隆"], ["坤"], ["著", "着"], ["名"], ["鍊", "链", "炼"], ["金"], ["徵", "征"], ["宮", "宫"],
    ["·", "•", "", " "], ["é", "e", "E"], ["\u0301", ""], ["5", "５"], ["ß", "ss"], ["ø", "o"],
]  # fmt: skip
PAIRS = st.sampled_from(VARIANTS).flatmap(lambda group: st.tuples(st.sampled_from(group), st.sampled_from(group)))


@settings(max_examples=200)
@given(st.lists(PAIRS, max_size=4))
@example([("乾", "干"), ("·", "·"), ("隆", "隆")])
@example([("乾", "干"), ("\u0301", "\u0301"), ("隆", "隆")])
def test_the_same_texts_share_a_key(pairs):
    one, other = ("".join(pair[side] for pair in pairs) for side in (0, 1))
    if is_same(one, other, Method.TEXT, to_simplified):
        assert list_text_keys(one, to_simplified) & list_text_keys(other, to_simplified)


def test_an_ordinary_text_has_one_key():
    assert list_text_keys("阿依·買買提 Café５號", to_simplified) == {"阿依买买提cafe5号"}
