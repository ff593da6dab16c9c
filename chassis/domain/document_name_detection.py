"""Recognises forms and the applicant's own ID card by a material's name, for guides that do not mark them."""

import re
import unicodedata
from collections.abc import Mapping
from enum import Enum, auto
from typing import Any, Final

from chassis.util.chinese_scripts import to_simplified
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION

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
    "|失踪|监护|[亲家]属|探亲|团聚|投靠|随迁|定居|共同(?:借款|还款|申请)|共有人|人员增减|[增减]员|聘用.{0,6}人员"
)
_SERVICE_OF_TWO_PARTIES: Final = re.compile(
    "买卖|[房车]交易|房合同|[抵质]押|出质|赠[与予]|互换|[房屋产地权][交置]换|(?<!公共|融资|汽车)租赁(?!住房|补贴)|房屋出租|转租"
    "|转让|(?:转移|预告|婚姻)登记|过户(?!籍)|[地权]流转|地役权|析产|分割|[结离复]婚|收养|夫妻|双方|(?:合同|协议)(?:公证|网签)"
)
_EXCLUDED: Final = re.compile(
    r"(?<![解删废开切拆免扣消清])除[^除'()（）]*?(?:[以之]外|外(?=[的，,)）']))"
    r"|不(?:含|包[括含])[^'()（）,，;；]*|[(（][^'()（）,，;；]*除外[)）]"
)
"""Matches those whom a name leaves out: 除未成年人以外 is about adults."""
_MATERIAL_ABOUT_OTHERS: Final = re.compile(
    "继承人|遗属|供养亲属|[死逝]者|(?:^|^居民|持证人|权利人|参保人员?|职工|本人)死亡|火化"
)
_AGENT_ID: Final = re.compile(r"(?:经办|代办|代理|受托|[被受]委托|联系|办理)(?:人|者).{0,20}身份证")
_PROOF_OF_IDENTITY: Final = re.compile("身份证明(?:文件|材料)?")
_NUMBERING: Final = re.compile(r"^\W*(?:\d+|[一二三四五六七八九十]+)[.、)]")


class Parties(Enum):
    """Whose documents a service asks for, as far as its names say."""

    ONE = auto()
    WITH_OTHERS = auto()
    """It is about a death, a relative, a co-borrower or an employee, so a plain 身份证 may not be the filer's."""
    TWO_APPLICANTS = auto()
    """As in a sale or a marriage, even 申请人身份证明 means the documents of both."""


def is_form(name: str) -> bool:
    """Return whether applicants fill in this material. A wrong yes only allows further file types."""
    return _FORM.search(name) is not None and not name.endswith("复印件")


def find_parties(source: Mapping[str, Any]) -> dict[str, Parties]:
    """Return the parties of each situation in an item's source, by its code. Without situations, the code is empty."""
    situations = {entry["code"]: material_name(entry) for entry in source.get("situations", ())} or {"": ""}
    documents = source.get("documents")
    if not isinstance(documents, dict):
        documents = {}
    of_others = [
        written
        for written in documents.values()
        if _MATERIAL_ABOUT_OTHERS.search(to_simplified(material_name(written)))
    ]
    parties = {}
    for code, situation in situations.items():
        names = _EXCLUDED.sub("", to_simplified(str([source.get("name"), source.get("main_item"), situation])))
        if _SERVICE_OF_TWO_PARTIES.search(names):
            parties[code] = Parties.TWO_APPLICANTS
        elif _SERVICE_ABOUT_OTHERS.search(names) or any(is_asked_in(written, code) for written in of_others):
            parties[code] = Parties.WITH_OTHERS
        else:
            parties[code] = Parties.ONE
    return parties


def is_asked_in(written: object, situation: str) -> bool:
    """Return whether a document of a source or of a description may be asked for in this situation."""
    if not situation or not isinstance(written, Mapping):
        return True
    named = written.get("if", written.get("only_if", {})).get(SITUATION, situation)
    return situation in named if isinstance(named, list) else situation == named


def material_name(written: object) -> str:
    """Return the Chinese name of a document as a source writes it."""
    name = written.get("name") if isinstance(written, dict) else written
    if isinstance(name, dict):
        name = name.get("zh-Hans") or next(iter(name.values()), "")
    return str(name or "")


def is_linkable(written: Mapping[str, Any]) -> bool:
    """Return whether a source leaves open what this document is, so that its name decides."""
    is_open = written.keys().isdisjoint(("proofs", "holder", "keys", "is_own_id", "own_in", "for_each"))
    is_open = is_open and written.keys().isdisjoint(("is_representative_id", "is_split", "part_of"))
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


def is_members_id(name: str) -> bool:
    """Return whether a company that is asked for this material may hand in the card of the member who submits. A
    身份证明 means that or its licence, and both are verified."""
    return is_own_id(_PROOF_OF_IDENTITY.sub("身份证", name))


def has_agent_id(name: str) -> bool:
    """Return whether this material includes the ID card of whoever acts for a company. A wrong yes only keeps the file
    from their colleagues."""
    return _AGENT_ID.search(name) is not None
