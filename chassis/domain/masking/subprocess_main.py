"""The masking subprocess, which loads the dictionary. It reads a JSON list of texts, writes one of results, and exits.

`rjieba` loads it when it is imported. An object `Jieba` of our own would load it once more.
"""

from __future__ import annotations

import json
import re
import resource
import sys
from collections.abc import Iterable
from itertools import groupby
from typing import Final, cast

import rjieba
from opencc import OpenCC

from chassis.domain.masking import HIDDEN
from chassis.domain.masking.names import Dictionary, find_names
from chassis.domain.masking.numbers import find_numbers, to_narrow

_DICTIONARY: Final = cast(Dictionary, rjieba)
_CPU_SECONDS: Final = 600
"""The limit of processor time in seconds. If the caller is gone, nothing else would end this process."""

_CHINESE: Final = re.compile(r"[\u3400-\u9fff\uf900-\ufaff\U00020000-\U0003ffff]")
_OTHER: Final = re.compile(r"[^\W\d_\u3400-\u9fff\uf900-\ufaff\U00020000-\U0003ffff]+")
_NOUNS: Final = ("n", "vn", "nz", "ng", "nl", "j")


def mask(texts: list[str]) -> list[tuple[str | None, list[str]]]:
    simplified = OpenCC("t2s")
    return [_mask(to_narrow(simplified.convert(text)), _DICTIONARY) for text in texts]


def names(texts: list[str]) -> list[list[str]]:
    simplified = OpenCC("t2s")
    return [_names(text, simplified.convert(text)) for text in texts]


def _names(text: str, simple: str) -> list[str]:
    """Return the names in a text as it was written. `simple` is the same text in simplified characters."""
    if not _is_chinese(simple):
        # here, words in other letters are the text itself and no names. A Chinese name may still stand among them
        simple = _OTHER.sub(lambda word: " " * len(word[0]), simple)
    # a phrase may have another length in the other script. Then show what was found there
    written = text if len(text) == len(simple) else simple
    hidden = [False] * len(simple)
    _hide(hidden, find_names(simple, _DICTIONARY))
    runs = groupby(range(len(simple)), lambda index: hidden[index])
    return list(dict.fromkeys("".join(written[index] for index in part) for is_name, part in runs if is_name))


def _mask(text: str, dictionary: Dictionary) -> tuple[str | None, list[str]]:
    hidden = [False] * len(text)
    _hide(hidden, find_numbers(text))
    if not _is_chinese(_without(text, hidden)):
        return None, []
    _hide(hidden, find_names(text, dictionary))
    return _without(text, hidden), _nouns(text, hidden, dictionary)


def _is_chinese(text: str) -> bool:
    # a few words of another language may stand in a Chinese text, for example the name of an app
    return bool(chinese := _CHINESE.findall(text)) and len(chinese) >= 2 * len(_OTHER.findall(text))


def _hide(hidden: list[bool], parts: Iterable[tuple[int, int]]) -> None:
    for start, end in parts:
        hidden[start:end] = [True] * (end - start)


def _nouns(text: str, hidden: list[bool], dictionary: Dictionary) -> list[str]:
    nouns: dict[str, None] = {}
    start = 0
    for word, kind in dictionary.tag(text, hmm=False):
        end = start + len(word)
        if len(word) > 1 and kind in _NOUNS and not any(hidden[start:end]):
            nouns[word] = None
        start = end
    return list(nouns)


def _without(text: str, hidden: list[bool]) -> str:
    """Return the text with one mark for each part that is hidden, so that nobody can count its characters."""
    left = "".join("\0" if is_hidden else character for character, is_hidden in zip(text, hidden, strict=True))
    return re.sub("\0+", HIDDEN, left)


def _set_resource_limits() -> None:
    resource.setrlimit(resource.RLIMIT_CPU, (_CPU_SECONDS, _CPU_SECONDS))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))


if __name__ == "__main__":
    _set_resource_limits()
    json.dump({"mask": mask, "names": names}[sys.argv[1]](json.load(sys.stdin)), sys.stdout)
