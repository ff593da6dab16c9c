"""Reads the score in a person's reply to an invitation to rate.

A wrong score starts a rectification or hides one. So a digit counts only if the words beside it agree with it. In
doubt there is no score, and the person is asked again.
"""

from __future__ import annotations

import re
import unicodedata
from dataclasses import dataclass
from typing import Final

from gateway.web.input_limits import MAX_COMMENT

_NEUTRAL: Final = 3
_PUNCTUATION: Final = " \t\r\n.,!;:~。、"

_SCORE_OF_LABEL: Final = {
    "非常满意": 5,
    "满意": 4,
    "基本满意": 3,
    "不满意": 2,
    "非常不满意": 1,
    "very satisfied": 5,
    "satisfied": 4,
    "fairly satisfied": 3,
    "dissatisfied": 2,
    "very dissatisfied": 1,
}
_TO_SIMPLIFIED: Final = str.maketrans("滿謝讚爛個號週時鐘點樓訂", "满谢赞烂个号周时钟点楼订")

_SCORED: Final = re.compile(
    r"(?P<digit>[1-5])\s*(?P<points>分(?!钟)|星(?!期)|stars?\b|points?\b)?(?P<words>.*)", re.DOTALL
)
_COUNTED: Final = re.compile(
    r"[.:/~-]?\d|[天个号日月年周次点楼位人件遍趟元块]|小时|分钟|星期|(day|week|month|hour|minute|time)s?\b"
)
"""What follows a digit that counts something else, as in 3天了."""
_NEXT_OF_LIST: Final = re.compile(r"(?<!\d)2\s*[.、,)]")

_DISSATISFIED: Final = re.compile(r"不.?满意?|dissatisfied|not (very )?satisfied")
_BLAME: Final = re.compile(
    r"[不没].?[好快行]|差(?!不多)|慢|糟|烂|投诉|not (very )?good|\b(bad|poor|slow|rude|terrible)\b"
)
_PRAISE: Final = re.compile(
    r"满意|不错|[很挺真]好|^好|[很挺真]快|谢|赞|棒|\b(satisfied|good|great|excellent|thanks?)\b"
)

_OPT_OUTS: Final = ("td", "t", "n", "r", "qx", "0000", "stop", "unsubscribe")


@dataclass(frozen=True, slots=True)
class ScoredReply:
    score: int
    comment: str | None = None


def read_score(text: str) -> ScoredReply | None:
    """Read a reply such as `5`, `２分。`, `不满意` or `1分，态度太差`. Return None if it has no certain score."""
    plain = _normalize(text)
    if plain in _SCORE_OF_LABEL:
        return ScoredReply(_SCORE_OF_LABEL[plain])
    found = _SCORED.fullmatch(plain)
    if found is None:
        return None
    score = int(found["digit"])
    if not found["words"]:
        return ScoredReply(score)
    if not found["points"] and _is_another_number(found["words"]):
        return None
    # 分 may begin a word, as in 1分钱没花, so it is a unit only if a break follows
    has_points = bool(found["points"]) and not found["words"][0].isalnum()
    if not _do_words_agree(score, found["words"].strip(_PUNCTUATION), has_points=has_points):
        return None
    return ScoredReply(score, _as_comment(text))


def is_opt_out(text: str) -> bool:
    """Whether the person asks for no more messages. The provider handles this, and any answer would be unwanted."""
    plain = _normalize(text)
    return plain in _OPT_OUTS or "退订" in plain or "拒收" in plain or plain.startswith("td")


def _normalize(text: str) -> str:
    return unicodedata.normalize("NFKC", text[:MAX_COMMENT]).translate(_TO_SIMPLIFIED).lower().strip(_PUNCTUATION)


def _is_another_number(words: str) -> bool:
    """Whether the digit before these words is a quantity, or numbers the first point of a list."""
    return bool(_COUNTED.match(words) or _NEXT_OF_LIST.search(words))


def _do_words_agree(score: int, words: str, *, has_points: bool) -> bool:
    """After `1分，`, words agree unless they say the opposite. Otherwise they must say the same."""
    is_dissatisfied = bool(_DISSATISFIED.search(words))
    blames = is_dissatisfied or bool(_BLAME.search(words))
    # 不满意 contains 满意
    praises = bool(_PRAISE.search(_BLAME.sub("", _DISSATISFIED.sub("", words))))
    if score == _NEUTRAL:
        return not is_dissatisfied and (has_points or words.startswith(("基本满意", "一般", "还行", "fairly")))
    agrees, contradicts = (blames, praises) if score < _NEUTRAL else (praises, blames)
    return not contradicts and (has_points or agrees)


def _as_comment(text: str) -> str:
    """Return what the person has written after the score, without characters that cannot be stored."""
    printable = "".join(each for each in text[:MAX_COMMENT] if unicodedata.category(each) != "Cs" and each != "\0")
    return re.sub(r"^\W*\d\s*(分|星|stars?\b|points?\b)?[\s.,!;:~。、，！；：]*", "", printable).strip()
