"""Proposes what the result of a service does, from its name and its result's. This module uses no database.

Names are weak evidence, so no proposal is sure.
"""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from typing import Any, Final

from chassis.domain.document_name_detection import material_name
from chassis.formats.spreadsheets.cells import word
from services.cases.catalogue.document_kinds import DocumentType, shipped_types
from services.cases.catalogue.form_library import propose_form
from services.cases.catalogue.item_result import Effect
from services.cases.catalogue.links.model import WHOLE_SERVICE, Effects, normalize

_EFFECTS: Final[tuple[tuple[Effect, str], ...]] = (
    (
        "decides",
        "查询|初审|签注|^加注|年[检审]|校验|审验|核验|查验|声明|打印|报名|考试|迁出|恢复|挂失$|备案$|激活|密码",
    ),
    ("decides", "指引|咨询|预约|下载|查看|名单|验证|鉴定|证信息$"),
    ("issues", r"重新(?:申请|认定)|(?:首次|核发|设立|新办|申领)[、及和与]|核\(换\)发"),
    ("ends", "注销|终止|撤销|缴销"),
    ("renews", "延[续期]|续[期用延展]|到期|[期届]满|再次?注册"),
    ("replaces", "变更|更[正换名]|[换补][发领办证]|遗失|损毁|调整|迁入|增加|增项|提高"),
    ("issues", "新办|新申[请领]|[首初]次"),
)
"""The first match wins: 保安员证核发(遗失补发) replaces a card."""
_PAYMENT: Final = re.compile(
    "(?:津贴|补[贴助]金?|待遇|[恤助老险业障]金|费用?)(?:的|资金)?(?:申[领请]|[支给拨]付|发放|核发)|报销|[申领][领取].*[贴金]$"
)
_NO_PAYMENT: Final = re.compile("暂停|停[止发]|恢复|变更|查询|认证|账户|证明|备案|退[回还]|缓缴")
_ENQUIRY: Final = re.compile("查询|(?:出具|开具|打印).*(?:证明|记录|清单)$|(?:证明|记录单?|清单)的?(?:出具|开具|打印)$")
_NO_ENQUIRY: Final = re.compile("密码|授权|异议|变更|更正")
_INFORMATION_REQUEST: Final = re.compile("(?:信息|资料|政务)的?公开|申请公开|公开.*政[府务]信息")
_INFORMATION_REGULATION: Final = "政府信息公开条例"
_PUBLISHED_ANYWAY: Final = re.compile("年报|年度?报告|指南|目录|主动公开")
_REPORT: Final = re.compile("(?:备案|报告|报送|报备)$")
_NO_REPORT: Final = re.compile("许可|注册|审批|核准|核发|出具")
_RECORD_TYPES: Final = {
    "provident-fund": "公积金.*(?:缴存|账户|余额)",
    "medical-insurance": "(?:医保|医疗保险).*(?:参保|账户)",
    "social-insurance": "(?:社保|社会保险).*(?:参保|缴费)|个人权益记录",
}
_NOT_OWN_RECORD: Final = re.compile("单位|企业|机构|第三方|贷款|年金|未|无")
_VERBS: Final = re.compile(
    "中华人民共和国|^对|(?:办理|申[请领]|[核签颁换补]发|[换补]领|补办|变更|更正|延[续期]|注销|设立|新[增办]|[首初]次|遗失|加注)[、及和或]?"
)
_DOCUMENT: Final = re.compile(
    r"^.*?(?:许可(?:证书?)?|(?<![公认验论保凭听查换补领办两])证(?![明券照人据册])[书件]?|[执护]照|保障卡)"
)
_QUOTED: Final = re.compile("《([^《》]+(?:证书?|[执护]照))》")
_BRACKETS: Final = re.compile(r"\([^()]*\)")
_PRACTICE: Final = re.compile("(?:专职|兼职|公司|公职|法律援助)?(.+执业)(?:许可|登记|注册|审批|审核)?")
"""Each law has its own word for the admission to practise: 医师执业注册 issues the 医师执业证书."""
_NAME_LENGTHS: Final = range(3, 25)


@dataclass(frozen=True, slots=True)
class FamilyProposal:
    effects: Effects
    type: str = ""
    new_type: str = ""
    is_implied: bool = False
    """The guide says 许可 and names no document. Many permissions are only decisions."""
    record_type: str = ""


class FamilyProposer:
    def __init__(self, types: Iterable[DocumentType]) -> None:
        self._codes: dict[str, str] = {}
        for known in types:
            for spelling in (normalize(known.name["zh-Hans"]), *known.spellings):
                self._codes.setdefault(_stem(spelling), known.code)

    def propose(self, name: str, main_item: str, result: str, situations: Mapping[str, str]) -> FamilyProposal | None:
        # A ready-made form knows its service better than a word does: an officer decides on 异地就医备案.
        entry = propose_form(name)
        if entry and entry.effect == "decides":
            return None
        if is_named_as_payment(name):
            return FamilyProposal(((WHOLE_SERVICE, "pays"),))
        if not _read_document(result) and (proposal := _propose_without_approval(name)):
            return proposal
        effect = _read_effect(name) or "issues"
        # the list's own column knows better than a name, but a cancellation's result is always a notice
        if effect == "decides" or (result and effect == "issues" and not _read_document(result)):
            return None
        effects = _read_situations(effect, situations)
        documents = list(filter(None, map(_read_document, (result, name, main_item))))
        named = [document for document in documents if not document.endswith("许可")]
        # 执业药师注册 names its certificate without the last character
        for candidate in named[:1] or [
            *documents,
            *(text.removesuffix("许可") for text in documents),
            *_list_stems(name),
            *_list_stems(main_item),
        ]:
            if code := self._codes.get(_stem(candidate)):
                return FamilyProposal(effects, code)
        for document in named or documents:
            if len(document) in _NAME_LENGTHS:
                return FamilyProposal(effects, new_type=re.sub("许可$", "许可证", document), is_implied=not named)
        return None


def is_named_as_record(name: str) -> bool:
    proposal = _propose_without_approval(name)
    return proposal is not None and bool(proposal.record_type)


def is_named_as_information_request(name: str) -> bool:
    spelled = normalize(name)
    return bool(_INFORMATION_REQUEST.search(spelled)) and not _PUBLISHED_ANYWAY.search(spelled)


def seems_to_take_information_requests(description: Mapping[str, Any]) -> bool:
    """What the item says itself wins over its legal basis and its name."""
    if description.get("information_request") is not None:
        return bool(description["information_request"])
    if _INFORMATION_REGULATION in material_name({"name": description.get("legal_basis")}):
        return True
    return is_named_as_information_request(material_name(dict(description)))


def is_named_as_payment(name: str) -> bool:
    if entry := propose_form(name):
        return entry.effect == "pays"
    return bool(_PAYMENT.search(word(name))) and not _NO_PAYMENT.search(word(name))


def seems_to_license(name: str, main_item: str, result: str) -> bool:
    """Return whether supervisors are sure to find a proposal that the service acts on a licence."""
    proposal = _make_shipped_proposer().propose(name, main_item, result, {})
    if proposal is None or proposal.is_implied:
        return False
    return bool(proposal.type or proposal.new_type)


@cache
def _make_shipped_proposer() -> FamilyProposer:
    return FamilyProposer(known for known in shipped_types().values() if not known.record)


def _propose_without_approval(name: str) -> FamilyProposal | None:
    """Words in brackets do not count: 医师执业注册(备案) issues a licence."""
    spelled = _BRACKETS.sub("", normalize(name))
    if is_named_as_information_request(name):
        return FamilyProposal(((WHOLE_SERVICE, "answers"),))
    if _ENQUIRY.search(spelled) and not _NO_ENQUIRY.search(spelled):
        return FamilyProposal(((WHOLE_SERVICE, "answers"),), record_type=_propose_record_type(word(name)))
    if _REPORT.search(spelled) and not _NO_REPORT.search(spelled):
        return FamilyProposal(((WHOLE_SERVICE, "acknowledges"),))
    return None


def _propose_record_type(name: str) -> str:
    if _NOT_OWN_RECORD.search(name):
        return ""
    for code, words in _RECORD_TYPES.items():
        if re.search(words, name):
            return code
    return ""


def _read_effect(text: str) -> Effect | None:
    spelled = word(text)
    return next((effect for effect, words in _EFFECTS if re.search(words, spelled)), None)


def _read_situations(effect: Effect, situations: Mapping[str, str]) -> Effects:
    effects = {code: _read_effect(name) or effect for code, name in situations.items()}
    # the situations of a cancellation are its reasons, such as 期满未延续
    if effect == "ends" or set(effects.values()) - {"decides"} <= {effect}:
        return ((WHOLE_SERVICE, effect),)
    return tuple(sorted(effects.items()))


def _read_document(text: str) -> str:
    quoted = _QUOTED.search(word(text))
    found = _DOCUMENT.search(_strip(quoted[1] if quoted else text))
    return found[0].replace("、许可", "许可").upper() if found else ""


def _list_stems(name: str) -> list[str]:
    stripped = _strip(name)
    practice = _PRACTICE.fullmatch(stripped)
    return [stripped, practice[1], f"{practice[1]}许可"] if practice else [stripped]


def _strip(text: str) -> str:
    return _VERBS.sub("", _BRACKETS.sub("", _BRACKETS.sub("", normalize(text))))


def _stem(name: str) -> str:
    return re.sub("证书?$", "", name.lower())
