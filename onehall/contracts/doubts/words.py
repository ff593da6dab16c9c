"""Plausibility checks that recognize placeholder texts: signs without a letter, `同上`, a phone number where a name
should be.

Real names are short, long, foreign and rare. So a name is only odd if it has a digit or no letter of any script, or if
it is a word that is never a name.
"""

from __future__ import annotations

import re
import unicodedata
from collections.abc import Collection, Iterator, Mapping
from typing import Any, Final

from onehall.contracts.doubts.doubt import Doubt
from onehall.contracts.questions import kind_of

_ADDRESSES: Final = frozenset(("address", "registered-address", "postal-address"))
_IS_NAME: Final = re.compile("(?<!成员)(?<!人员)姓名$")
_IS_ADDRESS: Final = re.compile("地址|住址|住所|经营场所")
_TAKES_NUMBERS: Final = re.compile("联系|联络|备注|说明|号码|编号|代码|编码|[票单证账卡]号")
"""Titles of fields in which a bare number is an answer: they ask for one, or for somebody to call."""
_TAKES_SHORT_NUMBERS: Final = re.compile("(?:[室房楼栋幢]号|房间号|门牌号|楼层|年份|年度|年月)$")

# 和 is also a surname: 和前进 is somebody, and 和前面一样 is not
_AS_ABOVE: Final = re.compile(
    "(?!和[上前左](?:[^面边邊述列文栏欄行项項一]|$))"
    "(?:同|与|與|和|跟|见|見|如)(?:上|前|左|身份证|身份證|户口|戶口|户籍|戶籍|现住址|現住址|本人|申请人|申請人|父亲|父親|母亲|母親)"
    "[^0-9路街巷村镇鎮乡鄉县縣区區市号號]{0,8}|same(?: as (?:above|before))?|ditto|see above|idem",
    re.IGNORECASE,
)
_NOTHING: Final = re.compile(
    "无|無|没有|沒有|暂无|暫無|不详|不詳|不知道|不清楚|未知|保密|待定|未定|[未没沒][取起命]名|还没取|還沒取|姓名|名字|测试|測試|空"
    "|none|null|nil|n/a|unknown|no name|test|testing|abc|asd(?:f[a-z]*)?|qwer[a-z]*|x{2,}|(.)\\1{3,}",
    re.IGNORECASE,
)
_UNCHANGED: Final = re.compile(
    "(?:.*不[变變]|.{0,6}(?:[不未无無]|[没沒]有?)(?:需要?|[作做]|涉及|[发發]生)?(?:[变變][化更动動]?|[更修]?改[变變动動]?|[调調]整))"
    "|不涉及|不[适適]用|照[旧舊]|相同|一致|[同略否]|(?:[同与與按见見]|[维維保]持)原[^0-9]{0,8}|unchanged|no changes?",
    re.IGNORECASE,
)
_NOBODY: Final = re.compile(
    "本人|自己|我|我自己|父亲|父親|母亲|母親|爸爸|妈妈|媽媽|爷爷|爺爺|奶奶|老公|老婆|丈夫|妻子|儿子|兒子|女儿|女兒|孩子|宝宝|寶寶|小孩|婴儿|嬰兒"
    "|新生[儿兒]|父母|家长|家長|监护人|監護人"
    "|.*某.*|.*(?:先生|女士|小姐|太太)|.{2,}之[子女]",
)
_HIDDEN: Final = re.compile("[*＊?？□�]")
"""Signs that stand for characters that somebody could not read or did not show."""


def find(form: Mapping[str, Any], answers: Mapping[str, Any], names: Collection[str]) -> Iterator[Doubt]:
    """Yield a warning for each answer that is only a placeholder. `names` are fields that ask for somebody's name."""
    for name, field in form["properties"].items():
        answer = answers.get(name)
        if isinstance(answer, str) and answer.strip() and kind_of(field) in ("text", "long-text"):
            is_needed = name in form.get("required", ())
            if rule := _broken(field, answer.strip(), is_name_asked=name in names, is_needed=is_needed):
                yield Doubt(name, rule)


def _broken(field: Mapping[str, Any], text: str, *, is_name_asked: bool, is_needed: bool) -> str | None:
    """Return what is odd about a text: it is no name, no address, or says nothing."""
    title, fact = field.get("x-title", {}).get("zh-Hans", ""), field.get("x-known")
    if is_name_asked or fact == "name" or _IS_NAME.search(title):
        return None if is_name(text) else "no-name"
    if fact in _ADDRESSES or _IS_ADDRESS.search(title):
        return None if is_address(text) else "no-address"
    if _TAKES_SHORT_NUMBERS.search(title) and re.search(r"\d", text):
        return None
    if _TAKES_NUMBERS.search(title) and re.search(r"(?:\d[\s-]?){5}", text):
        return None
    return None if (is_address(text) if is_needed else _has_content(text)) else "no-words"


def is_name(text: str) -> bool:
    """Whether a text may be the name of a person."""
    plain = unicodedata.normalize("NFKC", text).strip()
    is_word = any(pattern.fullmatch(plain) for pattern in (_AS_ABOVE, _NOTHING, _NOBODY))
    return _has_letters(plain) and not (is_word or _HIDDEN.search(plain) or any(map(str.isdigit, plain)))


def is_address(text: str) -> bool:
    """Whether a text may say where somebody lives."""
    return _has_content(text) and not _NOTHING.fullmatch(text.strip())


def is_placeholder(text: str) -> bool:
    """Whether a text may only say that there is no new value. A bare number is a value."""
    plain = re.sub(r"^[\W_]+|[\W_]+$", "", unicodedata.normalize("NFKC", text))
    if plain.isdecimal():
        return False
    spellings = (plain, "".join(plain.split()))
    return not plain or any(any(map(pattern.fullmatch, spellings)) for pattern in (_AS_ABOVE, _NOTHING, _UNCHANGED))


def _has_content(text: str) -> bool:
    return _has_letters(text) and not _AS_ABOVE.fullmatch(text.strip())


def _has_letters(text: str) -> bool:
    """Whether a text has a letter of any script. 〇 is a number for Unicode, and a part of names."""
    return any(unicodedata.category(char)[0] == "L" or char == "〇" for char in text)
