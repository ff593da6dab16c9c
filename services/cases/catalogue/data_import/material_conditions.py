"""Recognises by its name a material that not everybody has, for lists that do not say which ones are necessary.

A wrong yes costs a correction. A wrong no keeps people from filing at all, so the rules lean to yes.
"""

from __future__ import annotations

import re
from typing import Final

from chassis.formats.spreadsheets.cells import word

_HAND_IN: Final = "(?:提[供交]|出[具示]|递交|交验|报送|附(?![件图表录]))"
_REPLACEMENT: Final = "换[发领证]|补[发领办证]|遗失|丢失|损毁|变更|延[续期]|续期|注销|加注"
_GROUPS: Final = (
    "未满|不满|未成年|(?:现役)?军人|华侨|外国人|外籍|港澳|香港|澳门|台湾(?:地区|居民)|非本[地市省]|外[地省]户籍|集体户"
)
_AGENT: Final = "(?:(?:委托)?代[办理缴领]|[被受]委?托)人"

_ALWAYS: Final = re.compile(
    "|".join(
        (
            r"\((?:如有|若有|如适用|可选|选填|选交|非必[要需须])\)$",
            r"\((?:仅限|仅在|如涉及|如果)[^(),;]*\)$",
            r"\([^(),;]*(?:[的时者才],?还?[需须应]?(?:提[供交]|传此项)|适用|(?<![小临同及])时)\)$",
            r"\((?:如|若|属|涉及|通过|[已未非无有])(?!效)[^(),;]*的\)$",
            r"\([^(),;]*(?:委托|代办|代理)(?:他人)?(?:办理|申请)?的?\)$",
            rf"^[^(),;]*(?:[的时]|的(?:单位|企业|人员))(?:,还?[需须应]?|还?[需须应])[当要]?(?:同时)?{_HAND_IN}[^;]*$",
            rf"^[^(),;]*的{_HAND_IN}(?:相[应关]的)?[^;的]+$",
            rf"^[^();]*者,还?[需须应][当要]?{_HAND_IN}",
            r"^(?:如(?!实)|若|凡|需)[^(),;]*[的者],",
            rf"^需[^(),;]*的\w{{0,3}}[需须应]{_HAND_IN}",
            rf"^(?:如(?!实)|若|凡)[^;]*[,需须应可][当要以]?{_HAND_IN}[^;]*$",
            rf"^[^(),;、]*(?:{_GROUPS})[^(),;]*{_HAND_IN}(?!的)[^;]+$",
            r"^\w{2,6}人员(?:提[供交]|交验)(?!的)",
            r"^(?:委托(?:他人|代理人)?(?:办理|代办|申请)|代办)的",
            r"^(?:申请人)?[未不]满\w{1,3}周?岁",
            rf"^(?:个人|本人|单位|法人|代办|代理)?(?:授权)?委托书(?:原件)?(?:$|[及和、]{_AGENT})",
            r"^(?:\w*(?:办理|代办|代理|代人)\w*|\w*授权)委托(?:证明)?书(?:原件|复印件)?(?:$|-|\([^()]*\)$)",
            r"^(?:委托(?:代理书|手续|书\(\d\))|\w*[授受]权委托的?证明(?:文件)?)$",
            rf"^(?:经办人\()?{_AGENT}\)?的?(?:有效|居民)*(?:身份|证件|与\w+关系)",
            r"^其[他它](?:相关|有关)?(?:证明)?[材资]料$",
        )
    )
)
_BRACKETS: Final = re.compile(r"\([^()]*\)")
_LONG_CONDITION: Final = re.compile(
    rf"^([^;。]+?)[的者时](?:,(?:还|另)?[需须应]?|还?[需须应])[当要]?(?:同时)?{_HAND_IN}(?!的)[^;]+;?$"
)
"""Matches 已经生育…，未办理…的，还需提交…, once the brackets are removed."""
_DOCUMENT: Final = re.compile("[证书表件簿图函卡票]|[材资]料|[执护]照|照片|单(?!位)|报告|协议|合同|方案|记录|说明|章程")
_HAVING: Final = re.compile("^(?:已经?|尚?未能?|没有|无法|不能)(?:取得|办理|领取|持有|提[供交]|签订)(?![^,]*的)")
"""A clause that begins like this is a condition, although it names a document."""
_CASES: Final = re.compile(rf"(?:^|\()((?:(?:{_REPLACEMENT})[、或/]?)+)(?:的|(?:需要)?\)$|(?<=、)[^()]*\)$)")
"""Matches 换发的… and …（换发、补发）."""
_GROUP: Final = re.compile(
    rf"^({_GROUPS})\w{{0,4}}(?:身份|证件)(?!.*表)|\(({_GROUPS})(?:{_GROUPS}|台|居民|人员|{_HAND_IN})*\)$"
)
_CIRCUMSTANCE: Final = re.compile(r"\((?:适用于([^(),;]+)|因?(?:申请)?([^(),;]+)的)\)$")
"""Matches …（适用于导盲犬） and …（多次运输的）."""
_QUALITY: Final = re.compile("有效|最新|合格|盖|签[字名章]|[公认]证|出具")
"""What is said of the document itself, and not of the applicant: …（加盖公章的）."""
_CAREER: Final = re.compile("特殊工种|(?:退休|转业)(?=证)")
_PREVIOUS: Final = re.compile(r"^(?:原|旧的?|所持有?的?)([^(),;、]{2,}?)(?:许可)?(?:证书?|执照|护照)")
_CHANGES: Final = re.compile(f"{_REPLACEMENT}|调整|更[正名换]|转[移让入出]|迁|重新|复[核审]|年[检审]|校验|撤")
_FIRST: Final = re.compile(f"首次|初次|新[办申设]|(?:办理|申[请领]|核发|签发|设立)[及和或、](?:{_REPLACEMENT})")


def is_conditional(material: str, service: str) -> bool:
    """`service` is the name of the service and of the situation. What they are about is true of all who apply."""
    name = re.sub("[《》]", "", word(material))
    service = word(service)
    if _ALWAYS.search(name) or _begins_with_condition(name):
        return True
    may_be_first = not _CHANGES.search(service) or bool(_FIRST.search(service))
    if cases := _CASES.search(name):
        return may_be_first or not set(re.findall(_REPLACEMENT, service)) <= set(re.findall(_REPLACEMENT, cases[1]))
    if previous := _PREVIOUS.search(name):
        return may_be_first and previous[1] in service
    if group := _GROUP.search(name):
        return (group[1] or group[2])[:2] not in service
    if (circumstance := _CIRCUMSTANCE.search(name)) and not _QUALITY.search(circumstance[0]):
        stated = circumstance[1] or circumstance[2]
        return not any(words in service for words in (stated, *re.findall(_GROUPS, stated)))
    if careers := _CAREER.findall(name):
        return not any(career in service for career in careers)
    return False


def _begins_with_condition(name: str) -> bool:
    """A name that begins with a document, and only then adds a condition, demands that document of everybody."""
    found = _LONG_CONDITION.search(_BRACKETS.sub("", name))
    if found is None:
        return False
    clauses = found[1].split(",")[:-1]
    if beginning := re.match(r"([^(),]+)\([^()]*\)(?![的或、者时])", name):
        clauses.append(beginning[1])
    return not any(_DOCUMENT.search(clause) and not _HAVING.search(clause) for clause in clauses)
