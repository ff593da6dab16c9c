"""Chinese text is read as pypinyin reads it, without the memory that pypinyin needs."""

import subprocess
import sys

import pytest

from chassis.util import pinyin_readings

TEXTS = ("", "abc", "A证1号，B", "老年人优待证", "银行 行人", "长大了去长安", "旅游 lüyou", "重庆市重点中学")


@pytest.fixture(scope="module")
def known():
    from pypinyin import constants

    return [*map(chr, list(constants.PINYIN_DICT)[::40]), *list(constants.PHRASES_DICT)[::40]]


@pytest.mark.slow
def test_characters_and_phrases_sound_as_in_pypinyin(known):
    from pypinyin import lazy_pinyin

    for text in (*TEXTS, *known, *map("".join, zip(known, known[7:], strict=False))):
        assert pinyin_readings.read(text) == lazy_pinyin(text), text


def test_other_scripts_stay_in_one_piece():
    assert pinyin_readings.read("金 김민수") == ["jin", " 김민수"]
    assert pinyin_readings.read("ꆈꌠ证") == ["ꆈꌠ", "zheng"]


@pytest.mark.slow
def test_pypinyin_itself_is_not_loaded():
    script = "import sys; from chassis.util.chinese_scripts import to_pinyin; to_pinyin('证'); print(*sys.modules)"
    loaded = subprocess.run([sys.executable, "-c", script], capture_output=True, text=True, check=True).stdout.split()
    assert "chassis.util.pinyin_readings" in loaded
    assert "pypinyin" not in loaded
