"""Proposes the link of a material from its name. This module uses no database.

A wrong link is worse than none. So a proposal is sure only if every word of the name is understood.
"""

from __future__ import annotations

import re
from collections.abc import Iterable
from dataclasses import dataclass, replace
from typing import Final

from chassis.domain.responses.document_links import MAX_PARTS
from onehall.contracts.questions.form import ID_CARD, Holder
from services.cases.catalogue.document_kinds import DocumentType, shipped_types
from services.cases.catalogue.links.model import Link, Part, can_be_split, normalize

_MAX_NAME: Final = 80
_PROVINCES: Final = (
    "(?:河北|山西|辽宁|吉林|黑龙江|江苏|浙江|安徽|福建|江西|山东|河南|湖北|湖南|广东|海南|四川|贵州|云南|陕西|甘肃|青海)省"
    "|(?:北京|天津|上海|重庆)市|(?:内蒙古|广西壮族|西藏|宁夏回族|新疆维吾尔)自治区"
)
_COPY: Final = (
    "原件|复印件|扫描件|电子[版件]|正[、和及]?副本|正\\(副\\)本|正本|副本|正反两?面|加盖(?:单位)?公章|各?[一二两123]份"
)
_NOISE: Final = re.compile(
    rf"(?:及其)?(?:{_COPY})(?:[及和或与、,/]?(?:{_COPY}))*|中华人民共和国|{_PROVINCES}|有效期内的?|(?:合法)?有效的?|第?二代"
    r"|^(?:扫描)?(?:提[供交]|出示|上传|交验)|加载统一社会信用代码的|^[获取]得的|(?<=[证照书])旧证(?!明)"
)
_HOLDERS: Final[dict[Holder, str]] = {
    "applicant": "(?:申[请领办报]|参保|纳税|缴[存费]|借款)(?:人员?|单位|企业)(?:本人)?"
    "|工伤(?:人员|职工|本人)|考生|本人|个人|本?(?:企业|单位|公司)",
    "agent": "(?:委托)?(?:经办|代[办理缴领])人员?|[被受]委?托人",
    "representative": "(?:申请)?(?:企业|单位|公司)?(?:法定代表人|法人代表)",
    "spouse": "(?:申请人|借款人)?的?配偶",
    "other": "(?:法定)?(?:监护人|继承人)|[父母]亲|子女|供养亲属|死者|被申请人",
}
_ANOTHER_PARTY: Final = re.compile("(?:人|员|方|者|属|父母|单位|机构|企业|公司|股东|职工)的?$")
_OTHER_DOCUMENT: Final = re.compile(
    "外国|外籍|境外|定居国|香港|澳门|台湾|港澳|军|临时|手持|其他|后的?|双方|全体|所有(?!人)|国际"
)
"""Words before a type's name that make it another document, a newer one, or several."""
_PREVIOUS: Final = re.compile("^(?:原|旧的?|所?持有?的?|交回)")
_OF_HELD_LICENCE: Final = re.compile(r"^(?:损[毁坏]|[污破]损|[过到]期)的?|\(\w{1,6}证\)")
"""Matches the state of a licence, or a second name for it."""
_OR: Final = re.compile("或者?|/")
_AND: Final = re.compile("[及和与、,;+]")
_CONDITION: Final = re.compile(
    "^(?:(?![及和与、;()]|配偶|子女|父母|亲属|委托|代[办理]|变更|外[国籍]|军|港|台).)*?(?:的|华侨),?还?[需须应]?当?(?:提[供交]|交验|出示)"
)
"""Matches a clause that says which applicants hand the document in, and names nobody else."""
_EXAMPLE_OF_IDENTITY: Final = re.compile("等(?:申请人)?身份(?:证明(?:文件|材料)?|证件)$")
_PLAIN_REMARK: Final = re.compile(r"\((?:(?:[换补][发领办]|如有|[核查]验|\w{2,3}市|\d)[、/,]?)*\)|(?<=办人)\(代理人\)")
_REMARK: Final = re.compile(r"\([^()]*\)|等\w*证件$|等$")
_VAGUE_LICENCE: Final = re.compile(r"[人员方各该拟新已]|单位|相[关应]|有关|前置|^\w{1,3}(?:许可|执业)证")
"""Matches a holder's word, or a name of several types: a restaurant's 卫生许可证 is not that of a water works."""
_LICENCE: Final = re.compile(r"(?:(?![的证])[一-鿿]){2,14}(?:许可证|[登注][记册]证|执业证|资格证|合格证|养殖证)书?")
_HEAD_OF_BODY: Final = re.compile(r"(?<=法定代表人)(?:或者?|/)(?:单位|企业|主要)?负责人")
"""A body that is no legal person has a head in place of a representative."""
_NAMED_IN_REMARK: Final = re.compile(r"(?:文件|材料|证明|证件|证照)\(([^()]*)\)$")
_BOTH: Final = re.compile("^(?:申请人|借款人)?(?:(夫妻)(?:双方)?|(?:男女)?双方)的?")
_OWNER: Final = re.compile(
    "^.*?(?:人员?|[甲乙男女双对买卖]方|者|[亲家遗]属|父母|[父母]亲|配偶|子女|[股房]东|职工|学生)(?!民)的?"
)
_DOCUMENT: Final = re.compile(
    "^[^附其].*(?:[证书照簿薄卡单票函件本图]|证明|合同|协议|[材资]料|报告|章程|执照|存折|决[议定]|批[复文]|记录)$"
)
"""Matches the name of a document that stands by itself. An annex does not."""


@dataclass(frozen=True, slots=True)
class Proposal:
    link: Link
    is_sure: bool = False
    new_type: str = ""
    """The name of a licence that is no type yet. The link then has no types."""


class Proposer:
    def __init__(self, types: Iterable[DocumentType]) -> None:
        self._types: dict[str, DocumentType] = {}
        # a city's own type keeps its name when a release ships one like it, because its services issue that type
        for known in sorted(types, key=lambda known: known.code in shipped_types()):
            for spelling in (normalize(known.name["zh-Hans"]), *known.spellings):
                self._types.setdefault(spelling, known)
                self._types.setdefault(re.sub("证书$", "证", spelling), known)
        # the leftmost match that reaches the end is the longest, and a Chinese name ends with what it names
        self._head = re.compile(f"(?:{'|'.join(map(re.escape, self._types))})$")

    def propose(self, name: str) -> Proposal | None:
        if len(name) > _MAX_NAME:
            return None
        text = _NOISE.sub("", _CONDITION.sub("", normalize(name)))
        text = _EXAMPLE_OF_IDENTITY.sub("或身份证", _PLAIN_REMARK.sub("", text))
        text, heads = _HEAD_OF_BODY.subn("", text)
        named = _NAMED_IN_REMARK.search(text)
        remarks = "".join(_REMARK.findall(text))
        text = _REMARK.sub("", text)
        # in "A、B或C" the comma may mean "or", too
        text, commas = re.subn("、(?=[^及和与]*或)", "或", text)
        if _AND.search(text) or _OTHER_DOCUMENT.search(remarks) or "含" in remarks:
            return None
        proposal = self._read_alternatives(text) or _propose_type(text)
        if proposal is None and named and not _OWNER.search(text) and not _AND.search(named[1]):
            proposal = self._read_alternatives(named[1])
        if proposal and (remarks or commas or heads):
            return replace(proposal, is_sure=False)
        return proposal

    def propose_parts(self, name: str) -> Proposal | None:
        """Read a name as several documents. That is never sure: 、 may mean "or", and 双方 may be two other people."""
        text = _PLAIN_REMARK.sub("", _NOISE.sub("", _CONDITION.sub("", normalize(name))))
        # a remark, an "or" or an "and so on" would be lost in the parts' names
        if len(name) > _MAX_NAME or not can_be_split(name) or re.search("[()等]", text) or _OR.search(text):
            return None
        names = self._list_part_names(text)
        if not 1 < len(names) <= MAX_PARTS or len(set(names)) < len(names):
            return None
        parts = []
        for part_name in names:
            proposal = self._read(part_name)
            parts.append(Part(part_name, proposal.link.types, proposal.link.holder) if proposal else Part(part_name))
        return Proposal(Link(parts=tuple(parts))) if any(part.link.spares_upload for part in parts) else None

    def _list_part_names(self, text: str) -> list[str]:
        """Return one name for each document of each holder, or none if a word is neither. A holder carries over."""
        names = []
        owners = [""]
        named: list[str] = []
        for segment in filter(None, _AND.split(text.replace("以及", "及"))):
            if both := _BOTH.match(segment):
                # not 申请人, which would make the holder sure even in a service about a death
                named += ["本人", "配偶" if both[1] else "对方"]
                document = segment[both.end() :]
            else:
                owner, document = self._split_owner(segment)
                if owner:
                    named.append(owner)
            if not document:
                continue
            if not _DOCUMENT.match(document):
                return []
            owners = named or owners
            named = []
            names += [owner + document for owner in owners]
        return [] if named else names

    def _split_owner(self, segment: str) -> tuple[str, str]:
        """Return the words that say whose a document is, and the rest."""
        head = self._head.search(segment)
        before = segment[: head.start()] if head else segment
        if head and before.removesuffix("居民"):
            owner = before.removesuffix("居民")
            return owner, segment[len(owner) :]
        found = _OWNER.match(before)
        return (found[0], segment[found.end() :]) if found else ("", segment)

    def is_held_licence(self, name: str, code: str) -> bool:
        """Return whether a material is the applicant's licence of this type, in a service of its family. There a second
        name leaves no doubt, as in 律师执业证（工作证）."""
        own = Link((code,), "applicant")
        proposal = self.propose(name)
        if proposal is None or proposal.link != own:
            return False
        first_name = _OR.split(_OF_HELD_LICENCE.sub("", normalize(name)))[0]
        return proposal.is_sure or self.propose(first_name) == Proposal(own, is_sure=True)

    def _read_alternatives(self, text: str) -> Proposal | None:
        alternatives = [self._read(part) for part in _OR.split(text)]
        known = [proposal for proposal in alternatives if proposal]
        if not known:
            return None
        # a holder is named once, before the first alternative
        holder = known[0].link.holder
        if any(proposal.link.holder not in (holder, "applicant") for proposal in known):
            return None
        types = dict.fromkeys(code for proposal in known for code in proposal.link.types)
        return Proposal(Link(tuple(types), holder), all(proposal and proposal.is_sure for proposal in alternatives))

    def _read(self, text: str) -> Proposal | None:
        """Read one alternative: a type's name, and the words before it."""
        head = self._head.search(text)
        if head is None:
            return None
        found = self._types[head[0]]
        before = text[: head.start()].removesuffix("居民").removesuffix("的")
        types = (found.code,)
        if _OTHER_DOCUMENT.search(before):
            return None
        if not before or (_PREVIOUS.fullmatch(before) and found.code != ID_CARD):
            if found.held_by == "child":
                return Proposal(Link(types, "other"))
            return Proposal(Link(types, "applicant"), is_sure=True)
        for holder, words in _HOLDERS.items():
            if re.fullmatch(words, before):
                if found.held_by == "person" and before.endswith(("单位", "企业", "公司")):
                    return None
                # 法定代表人身份证明 is usually the company's letter
                is_letter = holder == "representative" and "证明" in head[0]
                return Proposal(Link(types, holder), is_sure=not is_letter)
        if before == "法人" and found.held_by == "person":
            return Proposal(Link(types, "representative"))
        if _ANOTHER_PARTY.search(before):
            return Proposal(Link(types, "other"))
        # 居民身份证 would be waived on a guess
        return Proposal(Link(types, "other" if found.code == ID_CARD or found.held_by == "child" else "applicant"))


def _propose_type(text: str) -> Proposal | None:
    text = _PREVIOUS.sub("", text)
    if not _LICENCE.fullmatch(text) or _OR.search(text) or _OTHER_DOCUMENT.search(text):
        return None
    is_sure = text.endswith(("许可证", "执业证")) and not _VAGUE_LICENCE.search(text)
    return Proposal(Link((), "applicant"), is_sure, text)
