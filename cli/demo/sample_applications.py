"""The demo's invented people, what they answer, and the specimens that they hand in."""

from __future__ import annotations

import string
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Any, Final

from chassis.domain.responses.result_drafts import LICENCE_PARTICULARS, ResultDraft
from cli.common.i18n import current_language
from gateway.printing import specimens
from onehall.contracts.actors import IN_PERSON, Actor
from onehall.contracts.credit_codes import credit_code
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import granted_in
from services.cases.catalogue.subject_question import SUBJECT
from services.identity.core.assurance import COUNTER

PHOTO: Final = "photo"
_CLIENTS: Final = {"web": "web", "app": "app-pages", "kiosk": "kiosk", "hall": "hall"}
_ON_EVERY_PAPER: Final = ("full_name", "id_number", "birth_date")
# Results and official forms print these answers, and are in Chinese whatever the terminal's language.
_ADDRESSES: Final = ("广安市广安区思源大道{number}号", "广安市广安区建安北路{number}号", "广安市广安区幸福路{number}号")
_HOME_TOWN: Final = "南充市顺庆区人民中路{number}号"
_AMOUNT: Final = "180"
_EMPLOYER: Final = "广安区实验食品有限公司"
_SUBJECTS: Final = {
    "特困人员认定": "特困人员分散供养",
    "门诊慢特病待遇认定": "高血压（二级）门诊待遇",
    "流动人员人事档案接收": f"接收从{_EMPLOYER}转出的人事档案",
}


@dataclass(frozen=True, slots=True)
class Person:
    """An invented person and their account. A clerk has once seen their ID card."""

    account: str
    name: str
    id_number: str

    @property
    def serial(self) -> int:
        return int(self.id_number[14:17])

    def on(self, channel: str) -> Actor:
        return Actor(self.account, _CLIENTS[channel], channel, acr=IN_PERSON)

    def describe_account(self, now: datetime) -> dict[str, Any]:
        """Stand in for the response of `identity.get_known_facts`."""
        return {
            "name": self.name,
            "is_name_confirmed": True,
            "documents": [["id_number", self.id_number]],
            "verification": {"method": COUNTER, "at": (now - timedelta(weeks=5 + self.serial)).isoformat()},
        }


def fill_in(item: ServiceItem, person: Person) -> dict[str, Any]:
    """Return the item's example with this person's answers."""
    address = _ADDRESSES[person.serial % len(_ADDRESSES)].format(number=person.serial + 3)
    relative = f"{person.name[0]}{'建平' if person.name.endswith('志远') else '志远'}"
    by_name = {
        "full_name": person.name,
        "operator_name": person.name,
        "id_number": person.id_number,
        "birth_date": date.fromisoformat(person.id_number[6:14]).isoformat(),
        "trade_name": f"广安区{person.name}面馆",
        "address": address,
        "current_address": address,
        "registered_address": _HOME_TOWN.format(number=person.serial + 11),
        "employer_or_school": _EMPLOYER,
        "emergency_contact": relative,
        SUBJECT: _SUBJECTS.get(item.name["zh-Hans"], ""),
    }
    # the questions of a paper form have generated names
    by_title = {"现居住地址": address, "饮食禁忌": "不吃辣", "联系人姓名": relative}
    answers = {}
    for name, example in item.description["example"].items():
        question = item.form.questions[name].schema
        if question.get("x-known") == "sex":
            male, female = question["enum"]
            answers[name] = male if person.serial % 2 else female
        elif name != "remark":
            answers[name] = by_name.get(name) or by_title.get(question["x-title"]["zh-Hans"], example)
    return answers


def fill_in_granted(item: ServiceItem, person: Person) -> dict[str, Any]:
    """Return the values that the officer has to enter for the result."""
    granted = {}
    for name, field in granted_in(item.description).items():
        if field.get("format") == "credit-code":
            granted[name] = _invent_credit_code(person)
    return granted


def fill_in_draft(draft: ResultDraft) -> dict[str, Any]:
    """Return the officer's answers to what the draft of a result asks."""
    edits: dict[str, Any] = {"digest": draft["digest"]}
    if draft["asks"]["payment"] == "required" and not draft["proposed"]["payment"]:
        edits["payment"] = {"amount": _AMOUNT, "period": "once"}
    if draft["asks"]["concerned"] == "required" and not draft["proposed"]["concerned"]:
        edits["concerns_nobody"] = True
    if "subject" in draft and draft["asks"]["granted_line"] != "no":
        edits["granted_line"] = _state_subject(draft)
    return edits


def fill_in_particulars(draft: ResultDraft) -> dict[str, str]:
    """A licence of a family states its subject among its own fields."""
    if "subject" in draft and draft["asks"]["granted_line"] == "no":
        return {LICENCE_PARTICULARS: _state_subject(draft)}
    return {}


def _state_subject(draft: ResultDraft) -> str:
    return draft["subject"]["words"] or draft["item_name"]["zh-Hans"]


def _invent_credit_code(person: Person) -> str:
    """No two licences may have the same one."""
    body = f"92511602MA{person.id_number[10:17]}"
    return next(code for check in string.digits + string.ascii_uppercase if (code := credit_code(body + check)))


def draw_specimen(item: ServiceItem, code: str, person: Person, answers: Mapping[str, Any]) -> bytes:
    """The document shows the answers that an officer compares with it."""
    if code == PHOTO:
        return specimens.draw_portrait(person.serial)
    lines = []
    for name, question in item.form.questions.items():
        schema = question.schema
        is_shown = name in _ON_EVERY_PAPER or schema.get("x-shown-by") == code
        if is_shown and name in answers and "enum" not in schema:
            lines.append(f"{_pick(schema['x-title'])}    {answers[name]}")
    document = next(document for document in item.documents if document.code == code)
    return specimens.draw_document(_pick(document.described["name"]), lines)


def _pick(text: Mapping[str, str]) -> str:
    return text.get(current_language()) or text["zh-Hans"]
