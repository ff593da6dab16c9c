"""Tells whose name or number a column of a list has. A roll often names a head of household or a guardian, too."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from typing import Final

from chassis.formats.spreadsheets.cells import word
from chassis.formats.spreadsheets.layouts import MAX_HEADING, SIMILAR, USUAL, Match

_HEAD_OF_HOUSEHOLD: Final = "户主"
_BENEFICIARY: Final = "申请人|对象|[人成]员|享受人|受[助益]人|老年?人|残疾人|儿童|学生|职工"
_BYSTANDER: Final = "(?<!被)监护人|联系人|代[领办理]人|经办人|负责人|审核人|工作人员|填[表报]人|配偶|家[属长]|[父母]亲"
_PERSONS: Final = f"{_BENEFICIARY}|{_HEAD_OF_HOUSEHOLD}"
_GROUP: Final = "(?:个人|基本)*(?:信息|情况)"
_OWNER: Final = f"(?:.*(?:{_PERSONS}))?(?:{_GROUP})?"
_ID_NUMBER: Final = "(?:公民|居民)?(?:(?:身份证件?|身份|证件)号码?|身份证件?)|idnumber"
_CREDIT_CODE: Final = "(?:统一)?(?:社会)?(?:统一)?信用代码|unifiedsocialcreditcode"
_COMPANY: Final = "企业|单位|公司|市场主体|经营主体"
_NO_ROLE: Final = re.compile(
    rf"姓名|(?:full|company)?name|{_ID_NUMBER}|名称|全称|{_CREDIT_CODE}|{_COMPANY}|{_GROUP}|\(.*\)"
)


@dataclass(frozen=True, slots=True)
class Payee:
    """The keys of the two columns that name a person or a company, and patterns for their headings.

    The name of a granted field has no hyphen, so it cannot be such a key.
    """

    name: str
    number: str
    usual_name: str
    similar_name: str
    usual_number: str
    similar_number: str


PERSON: Final = Payee(
    name="person-name",
    number="id-number",
    usual_name=f"{_OWNER}姓名|{_PERSONS}|fullname",
    similar_name=f".*姓名|姓名.*|(?!是否).{{0,4}}(?:对象|老年?人)|{_BYSTANDER}",
    usual_number=f"{_OWNER}(?:{_ID_NUMBER})",
    similar_number=f".*(?:{_ID_NUMBER})",
)
COMPANY: Final = Payee(
    name="company-name",
    number="credit-code",
    usual_name=f"(?:{_COMPANY})?名称|(?:{_COMPANY})全称",
    similar_name=f".*(?:{_COMPANY}|合作社|机构)[名全]称",
    usual_number=f"(?:{_COMPANY})?(?:{_CREDIT_CODE})",
    similar_number=f".*(?:{_CREDIT_CODE})",
)


def find_other_names(matches: Sequence[Match], headings: Sequence[str]) -> list[Match]:
    """An unknown heading names a person if another column has that person's number, as 患者身份证号 has."""
    roles = {_find_role(headings[match.at]) for match in matches if match.key == PERSON.number} - {""}
    unknown = set(range(len(headings))) - {match.at for match in matches}
    return [Match(SIMILAR, PERSON.name, at) for at in unknown if word(headings[at][:MAX_HEADING]) in roles]


def narrow_names(matches: Sequence[Match], headings: Sequence[str]) -> list[Match]:
    """A plain 姓名 wins, except over one that names a beneficiary. Those who act for the payee are never meant."""
    roles = {match.at: _find_role(headings[match.at]) for match in matches}
    candidates = [match for match in matches if not re.fullmatch(_BYSTANDER, roles[match.at])]
    plain = [match for match in candidates if not roles[match.at]]
    if plain and not any(re.fullmatch(_BENEFICIARY, role) for role in roles.values()):
        return plain
    return [match._replace(rank=max(match.rank, USUAL)) for match in candidates]


def narrow_numbers(matches: Sequence[Match], names: Sequence[Match], headings: Sequence[str], name: int) -> list[Match]:
    """Return the columns that may have the number of the name in column `name`. `names` are all columns with names."""
    name_roles = {match.at: _find_role(headings[match.at]) for match in names}
    name_roles[name] = role = _find_role(headings[name])
    number_roles = {match.at: _find_role(headings[match.at]) for match in matches}
    # a plain 身份证号 belongs to a name that has no number of its own
    unserved = [at for at, other in name_roles.items() if not other or other not in number_roles.values()]
    own, possible = [], []
    for match in matches:
        number_role = number_roles[match.at]
        if not number_role:
            before = [at for at in unserved if at < match.at]
            is_own = (max(before) == name) if before else unserved == [name]
        elif number_role == role:
            is_own = True
        elif number_role in name_roles.values() or re.fullmatch(_BYSTANDER, number_role):
            continue
        else:
            is_own = unserved == [name] and not role and bool(re.fullmatch(_BENEFICIARY, number_role))
        if is_own:
            own.append(match._replace(rank=USUAL))
        else:
            possible.append(match._replace(rank=SIMILAR))
    return own or possible


def _find_role(heading: str) -> str:
    """Return whom a heading is about, such as 老人 for 高龄老人姓名. It is empty for a plain one."""
    spelled = word(heading[:MAX_HEADING])
    for pattern in (_BYSTANDER, _HEAD_OF_HOUSEHOLD, _BENEFICIARY):
        if found := re.search(pattern, spelled):
            return found[0]
    return _NO_ROLE.sub("", spelled)
