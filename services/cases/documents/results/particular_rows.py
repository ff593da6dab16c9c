"""The private rows of a result, in the form of its stated fields."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from chassis.domain.responses.results import StatedField
from onehall.contracts.collection import ANSWER, RECEIPT
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.core.for_whom.domain import Relation
from services.cases.documents.results.domain import Content
from services.cases.documents.results.particulars import Payment, Received

_LANGUAGES: Final = ("zh-Hans", "zh-Hant", "en")
_TITLES: Final = {
    "situation": ("办理情形", "辦理情形", "Applied for"),
    "concerned": ("涉及人员", "涉及人員", "Person concerned"),
    "concerned_number": ("涉及人员证件号码", "涉及人員證件號碼", "ID number of the person concerned"),
    "terms": ("给付方式", "給付方式", "Paid as"),
    "granted_line": ("准予内容", "准予內容", "What is approved"),
    "amount": ("给付金额", "給付金額", "Amount"),
    "months": ("给付期间", "給付期間", "Period"),
    "account": ("收款账户", "收款帳戶", "Bank account"),
    "received_at": ("收到时间", "收到時間", "Received"),
    "reported": ("申报内容（申请人填写）", "申報內容（申請人填寫）", "Reported by the applicant"),
    "uploads": ("随附电子材料", "隨附電子材料", "Uploaded documents"),
    "corrects": ("被取代的文书", "被取代的文書", "Replaces document"),
}
_TITLES_OF_PERSON: Final[Mapping[Relation | None, tuple[str, str, str]]] = {
    Relation.CHILD: ("子女或被监护人", "子女或被監護人", "Child or ward"),
    Relation.DECEASED: ("逝者", "逝者", "The deceased"),
    Relation.EMPLOYEE: ("职工", "職工", "Employee"),
}
_TITLES_OF_LINE: Final[Mapping[str | None, tuple[str, str, str]]] = {
    ANSWER: ("查询结果", "查詢結果", "Answer"),
    RECEIPT: ("收到的内容", "收到的內容", "What was received"),
}
_REPLY: Final = ("答复内容", "答覆內容", "Reply")
_DEAD_EMPLOYEE: Final = ("已故职工", "已故職工", "Deceased employee")
_AMOUNTS: Final = {
    "once": ("{}元（一次性）", "{}元（一次性）", "{} yuan, once"),
    "monthly": ("每月{}元", "每月{}元", "{} yuan a month"),
    "quarterly": ("每季度{}元", "每季度{}元", "{} yuan a quarter"),
    "yearly": ("每年{}元", "每年{}元", "{} yuan a year"),
}


def list_rows(content: Content, *, is_company: bool = False) -> list[StatedField]:
    """Their names begin with a colon, as no field's does. What the result states elsewhere is not repeated."""
    particulars = content.particulars
    if particulars is None:
        return []
    rows = []
    if particulars.situation and not content.situation and SITUATION not in content.fields:
        rows.append(_make_row("situation", particulars.situation["zh-Hans"], particulars.situation))
    if person := particulars.concerned:
        title = _TITLES_OF_PERSON.get(particulars.relation, _TITLES["concerned"])
        if is_company and particulars.relation is Relation.DECEASED:
            title = _DEAD_EMPLOYEE
        rows.append(_make_row("concerned", _join(person.name, person.id_number)) | {"title": _translate(title)})
    if particulars.granted_line:
        rows.append(_describe_line(particulars.granted_line, content))
    if particulars.received:
        rows += _describe_received(particulars.received)
    if particulars.payment:
        rows += _describe_payment(particulars.payment)
    if (account := particulars.account) and account.number not in content.fields.values():
        rows.append(_make_row("account", _join(account.holder, account.bank, account.number)))
    if particulars.corrects:
        rows.append(_make_row("corrects", particulars.corrects))
    return rows


def list_entry_columns(content: Content) -> list[StatedField]:
    """Return the officer's entries for a sheet, in which each value has a cell and the amount is a number."""
    particulars = content.particulars
    if particulars is None:
        return []
    columns = []
    if person := particulars.concerned:
        columns.append(_make_row("concerned", person.name))
        if person.id_number:
            columns.append(_make_row("concerned_number", person.id_number))
    if particulars.granted_line:
        columns.append(_describe_line(particulars.granted_line, content))
    if payment := particulars.payment:
        in_words, *months = _describe_payment(payment)
        columns.append(_make_row("amount", payment.amount) | {"format": "amount"})
        columns.append(_make_row("terms", payment.amount, in_words["labels"][payment.amount]))
        columns += months
    return columns


def _describe_line(line: str, content: Content) -> StatedField:
    title = _TITLES_OF_LINE.get(content.collection, _TITLES["granted_line"])
    if content.withholding:
        title = _REPLY
    return _make_row("granted_line", line) | {"title": _translate(title)}


def _describe_received(received: Received) -> list[StatedField]:
    rows = [_make_row("received_at", received.at) | {"format": "day-time"}]
    if received.text:
        rows.append(_make_row("reported", received.text))
    if received.uploads:
        names = {}
        for language, comma in zip(_LANGUAGES, ("、", "、", ", "), strict=True):
            names[language] = comma.join(name.get(language) or name["zh-Hans"] for name in received.uploads)
        rows.append(_make_row("uploads", names["zh-Hans"], names))
    return rows


def list_terms(payment: Payment) -> list[dict[str, str]]:
    """Return the amount and the months as the result words them, each by language."""
    return [row["labels"][row["value"]] for row in _describe_payment(payment)]


def _describe_payment(payment: Payment) -> list[StatedField]:
    words = _translate(tuple(text.format(payment.amount) for text in _AMOUNTS[payment.period]))
    rows = [_make_row("amount", payment.amount, words)]
    first, last = payment.first_month, payment.last_month
    if first and last:
        chinese, english = f"{_spell_month(first)}至{_spell_month(last)}", f"{first} to {last}"
    elif first:
        chinese, english = f"自{_spell_month(first)}起", f"from {first}"
    elif last:
        chinese, english = f"至{_spell_month(last)}止", f"until {last}"
    else:
        return rows
    interval = f"{first or '..'}/{last or '..'}"
    return [*rows, _make_row("months", interval, _translate((chinese, chinese, english)))]


def _spell_month(month: str) -> str:
    return f"{month[:4]}年{int(month[5:])}月"


def _join(*parts: str | None) -> str:
    return " · ".join(filter(None, parts))


def _translate(texts: tuple[str, ...]) -> dict[str, str]:
    return dict(zip(_LANGUAGES, texts, strict=True))


def _make_row(name: str, value: str, label: Mapping[str, str] | None = None) -> StatedField:
    labels = {value: dict(label)} if label else {}
    return {"name": f":{name}", "title": _translate(_TITLES[name]), "value": value, "format": None, "labels": labels}
