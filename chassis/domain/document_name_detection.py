"""Recognises forms and the applicant's own ID card by a material's name, for guides that do not mark them."""

import re
import unicodedata
from collections.abc import Mapping
from typing import Any, Final

from chassis.util.chinese_scripts import to_simplified

_FORM: Final = re.compile(
    r"(?<![代发仪水电气])表(?![明示演彰决述达面现])|(?:申请|申报|承诺|委托|声明)(?:[书函]|单(?!位))"
    r"|清单|名册|申请(?:报告|\W*$)"
)
_OWN_ID: Final = re.compile(
    r"(?:申请人|申请人本人|本人)?的?(?:有效)?的?(?:中华人民共和国)?(?:第?二代)?(?:居民)?身份证件?"
    r"(?:原件|[及和或]?复印件|扫描件|正反面|[一1]份)*"
)
_SERVICE_ABOUT_OTHERS: Final = re.compile(
    "死亡|工亡|去世|身故|病故|丧葬|殡|火化|抚恤|遗属|遗体|继承|结婚|离婚|婚姻|收养|出生|新生儿|婴|幼儿(?!园)|儿童|孤儿|子女|未成年"
)
_MATERIAL_ABOUT_OTHERS: Final = re.compile("继承人|遗属|供养亲属|[死逝]者|^(?:居民)?死亡|火化")
_AGENT_ID: Final = re.compile(r"(?:经办|代办|代理|受托|[被受]委托|联系|办理)(?:人|者).{0,20}身份证")
_NUMBERING: Final = re.compile(r"^\W*(?:\d+|[一二三四五六七八九十]+)[.、)]")


def is_form(name: str) -> bool:
    """Return whether applicants fill in this material. A wrong yes only allows further file types."""
    return _FORM.search(name) is not None and not name.endswith("复印件")


def is_about_others(source: Mapping[str, Any]) -> bool:
    """Return whether the source of an item is about a death, a marriage or a child. There a plain 身份证 may be that of
    somebody else than who files."""
    names = str([source.get("name"), source.get("main_item"), source.get("situations")])
    if _SERVICE_ABOUT_OTHERS.search(to_simplified(names)):
        return True
    documents = source.get("documents")
    if not isinstance(documents, dict):
        return False
    return any(_MATERIAL_ABOUT_OTHERS.search(to_simplified(material_name(written))) for written in documents.values())


def material_name(written: object) -> str:
    """Return the Chinese name of a document as a source writes it."""
    name = written.get("name") if isinstance(written, dict) else written
    if isinstance(name, dict):
        name = name.get("zh-Hans") or next(iter(name.values()), "")
    return str(name or "")


def is_linkable(written: Mapping[str, Any]) -> bool:
    """Return whether a source leaves open what this document is, so that its name decides."""
    is_open = written.keys().isdisjoint(("proofs", "holder", "keys", "is_own_id", "for_each"))
    return is_open and written.get("source", "applicant") == "applicant"


def names_applicant(name: str) -> bool:
    """本人 is not enough: in a case about a death it often means the dead person."""
    return re.search("(?<!被)申[请领办](?:人|单位|企业)", name) is not None


def is_own_id(name: str) -> bool:
    """Return whether this material is the applicant's ID card and nothing else.

    A wrong yes costs the applicant a correction. So the whole name must match, and any unknown word means no.
    """
    words = re.sub(r"\W", "", _NUMBERING.sub("", unicodedata.normalize("NFKC", name)))
    return _OWN_ID.fullmatch(words) is not None


def has_agent_id(name: str) -> bool:
    """Return whether this material includes the ID card of whoever acts for a company. A wrong yes only keeps the file
    from their colleagues."""
    return _AGENT_ID.search(name) is not None
