"""Recognises by their names the materials that people can hardly get."""

from __future__ import annotations

import re
from typing import Final

# The business licence has replaced the first five (国办发〔2016〕53号), and the residence permit the last.
_DISCONTINUED: Final = re.compile("组织机构代码证|税务登记证|社会保险登记证|社保登记证|统计登记证|暂住证(?!明)")
_SUCCESSOR: Final = re.compile("营业执照|信用代码|居住证")

# The 20 kinds of the list in 民发〔2020〕20号, with their other names.
_COMMITTEE_KINDS: Final = re.compile(
    "(?:亲属关系|身份信息|户籍|户口登记项目.{0,6}|养犬|无(?:违法)?犯罪(?:记录)?|社区(?:戒毒|康复).{0,8}|失踪"
    "|婚姻(?:状况|关系)?|未婚|单身|分居|出生|健在|生存|死亡|疾病(?:状况)?|急诊|意外伤害|残疾(?:状况)?"
    "|[婚生]育(?:[状情]况)?|就业状况|无业|个人档案|财产(?:状况)?|经济状况|收入|偿还能力|继承权"
    "|住所|经营场所|经营性用房|无扰民|遗失)的?证明"
)
_COMMITTEE: Final = re.compile("[居村]委|[居村]民委员会|村.?居|社区")
_OTHER_ISSUER: Final = re.compile("公安|派出所|医院|医疗|医学|法院|公证|刊登|外国|台湾|(?:单位|部门|机关|机构)[出开]具")


def is_discontinued(name: str) -> bool:
    """A name that accepts the successor instead is no dead end."""
    return bool(_DISCONTINUED.search(name)) and not ("或" in name and _SUCCESSOR.search(name))


def is_committee_proof(name: str) -> bool:
    """The rule limits who issues these proofs, so a name with another issuer is fine."""
    if not _COMMITTEE_KINDS.search(name):
        return False
    return bool(_COMMITTEE.search(name)) or not _OTHER_ISSUER.search(name)
