"""Recognises forms and the applicant's own ID card by a material's name, for guides that do not mark them."""

import re
import unicodedata
from typing import Final

_FORM: Final = re.compile(
    r"(?<![代发仪水电气])表(?![明示演彰决述达面现])|(?:申请|申报|承诺|委托|声明)(?:[书函]|单(?!位))"
    r"|清单|名册|申请(?:报告|\W*$)"
)
_OWN_ID: Final = re.compile(
    r"(?:申请人|申请人本人|本人)?的?(?:有效)?的?(?:中华人民共和国)?(?:第?二代)?(?:居民)?身份证件?"
    r"(?:原件|[及和或]?复印件|扫描件|正反面|[一1]份)*"
)
_NUMBERING: Final = re.compile(r"^\W*(?:\d+|[一二三四五六七八九十]+)[.、)]")


def is_form(name: str) -> bool:
    """Return whether applicants fill in this material. A wrong yes only allows further file types."""
    return _FORM.search(name) is not None and not name.endswith("复印件")


def is_own_id(name: str) -> bool:
    """Return whether this material is the applicant's ID card and nothing else.

    A wrong yes costs the applicant a correction. So the whole name must match, and any unknown word means no.
    """
    words = re.sub(r"\W", "", _NUMBERING.sub("", unicodedata.normalize("NFKC", name)))
    return _OWN_ID.fullmatch(words) is not None
