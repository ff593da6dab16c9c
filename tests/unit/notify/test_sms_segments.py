"""Texts of any length and script arrive completely, and no character is split between two parts."""

from __future__ import annotations

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.notify.channels.sms_segments import GSM, UCS2, joining_header, split

IN_GSM = "@£$ abcXYZ019?€{}[]~|^\\\n"
TEXTS = st.one_of(
    st.text(st.sampled_from(IN_GSM), max_size=700),
    st.text(st.sampled_from(IN_GSM + "您的申请😀🇨🇳"), max_size=400),
    st.text(st.characters(exclude_categories=("Cs",)), max_size=300),
)


def decoded(coding: int, part: bytes) -> str:
    if coding == UCS2:
        return part.decode("utf-16-be")
    codes = {split(character)[1][0]: character for character in IN_GSM}
    text, offset = "", 0
    while offset < len(part):
        length = 2 if part[offset] == 0x1B else 1
        text += codes[part[offset : offset + length]]
        offset += length
    return text


@given(TEXTS)
def test_segments_reassemble_to_the_text_and_fit_the_size_limit(text: str) -> None:
    coding, parts = split(text)
    if coding == GSM and not set(text) <= set(IN_GSM):
        assert sum(map(len, parts)) >= len(text)
    else:
        assert "".join(decoded(coding, part) for part in parts) == text
    max_size = {GSM: 160, UCS2: 140} if len(parts) == 1 else {GSM: 153, UCS2: 134}
    assert all(len(part) <= max_size[coding] for part in parts)
    assert len(parts) == 1 or all(parts)


@pytest.mark.parametrize(
    ("text", "coding", "sizes"),
    [
        ("", GSM, [0]),
        ("a" * 160, GSM, [160]),
        ("a" * 161, GSM, [153, 8]),
        ("€" * 80, GSM, [160]),
        ("a" * 152 + "€" + "a" * 10, GSM, [152, 12]),
        ("中" * 70, UCS2, [140]),
        ("中" * 71, UCS2, [134, 8]),
        ("中" * 66 + "😀" + "中" * 10, UCS2, [132, 24]),
    ],
)
def test_segment_boundaries(text: str, coding: int, sizes: list[int]) -> None:
    found, parts = split(text)
    assert (found, [len(part) for part in parts]) == (coding, sizes)


def test_characters_have_the_codes_of_the_standard() -> None:
    assert split("@Ab1 _é€^") == (GSM, [bytes.fromhex("00416231 20 11 05 1b65 1b14")])
    assert split("é中") == (UCS2, [bytes.fromhex("00e9 4e2d")])
    assert joining_header(7, 3, 1) == bytes.fromhex("050003 07 03 01")
