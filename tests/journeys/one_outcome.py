"""One outcome: list, page, message, receipt, `/verify` and API never contradict each other. Texts, `/progress` and
`/verify` say less, and agents learn nothing of ratings or of the answers to enquiries.

`check_one_outcome` is for a case. A story about anything else reads its own places, and calls `check_words`.
"""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from tests.journeys.browser import Api, Browser, Page
from tests.journeys.city import City
from tests.journeys.findings import Finding
from tests.journeys.messages import Message, list_inbox, list_mails, list_texts
from tests.journeys.model import Outcome, Paper, Person
from tests.journeys.page_parts import list_history, read_headline, read_present, read_rows, read_slip
from tests.journeys.told import open_progress

_WORDS = {
    Outcome.OPEN: "已提交(?!并)|正在办理|正在核对|已开始办理|需要补充|前给您答复",
    Outcome.APPROVED: (
        "已批准|已经批准|批准了|准予|办成|办好|已有?答复|已出具回执|回执已出具|内容已经登记|可以(来)?领取|换新证"
    ),
    Outcome.REFUSED: "没有批准|未获批准|不予批准",
    Outcome.WITHDRAWN: "已撤回",
    Outcome.REVOKED: "失效|撤销|不再有效",
    Outcome.CANCELLED: "失效|已[^。，]{0,8}注销|不再有效",
    Outcome.REPLACED: "替代|为准",
}
_VOID = (Outcome.REVOKED, Outcome.CANCELLED, Outcome.REPLACED)
"""The case was approved, but its result holds no longer."""
_COME = "可以(来)?领取|领取地点|(可以|请)[^。，]{0,12}(窗口|大厅)领取"
_TRANSFERRED = "转到|转给|移送"


@dataclass(frozen=True)
class Reader:
    """Somebody on the applicant's side. `browser` and `api` act for the applicant, below the path `base`."""

    person: Person
    browser: Browser | None = None
    api: Api | None = None
    base: str = ""
    is_agent: bool = False
    has_progress_mails: bool = True
    """Whether mere progress, such as a transfer, has reached them by email as well as in their inbox."""


@dataclass(frozen=True)
class Truth:
    """How a case stands, as the story knows it from what it has done."""

    number: str
    outcome: Outcome
    office: str
    """The name of the office that has the case."""
    readers: tuple[Reader, ...]
    is_transferred: bool = False
    paper: Paper | None = None
    """Where its card is, if the story follows one."""
    receipt_code: str = ""
    names: tuple[str, ...] = ()
    """The names and ID numbers that texts, `/progress` and `/verify` must not show."""
    private: tuple[str, ...] = ()
    """The words of ratings and of an enquiry's answer. Agents must not get these either."""


def check_words(places: Mapping[str, str], says: str = "", never: str = "") -> Iterator[Finding]:
    """Each text matches the pattern `says`, and none matches `never`. The keys name the places."""
    for place, text in places.items():
        yield Finding(f"outcome.{place}", bool(re.search(says, text)), f"no {says} in: {text[:400]}")
        if never:
            yield Finding(f"outcome.{place}", not re.search(never, text), f"{never} in: {text[:400]}")


def check_one_outcome(city: City, truth: Truth) -> Iterator[Finding]:
    case = city.staff_api.read(f"/cases/{truth.number}")
    yield from _check_api(truth, "staff-api", case)
    yield from _check_desk(city, truth)
    for reader in truth.readers:
        yield from _check_messages(city, truth, reader)
        if reader.browser:
            yield from _check_own_pages(truth, reader, reader.browser)
        if reader.api:
            own = reader.api.read(f"/cases/{truth.number}")
            yield from _check_api(truth, "api", own)
        if reader.api and reader.is_agent and truth.private:
            history = reader.api.get(f"/cases/{truth.number}/history").text
            yield _check_secret("agent", f"{own}{history}", (*truth.private, "case.rated", "rectification"))
    if truth.receipt_code:
        yield from _check_progress(city, truth)
    if truth.outcome in (Outcome.APPROVED, *_VOID):
        yield from _check_verification(city, truth)


def _check_statement(truth: Truth, place: str, text: str) -> Iterator[Finding]:
    """An open case has many wordings, so it only must not read as ended. A void one may say that it was approved."""
    compatible = (Outcome.APPROVED, *_VOID) if truth.outcome in _VOID else (truth.outcome,)
    others = [outcome for outcome in Outcome if outcome not in compatible]
    says = "." if truth.outcome is Outcome.OPEN else _WORDS[truth.outcome]
    yield from check_words({place: text}, says, never="|".join(_WORDS[outcome] for outcome in others))


def _check_paper(truth: Truth, place: str, text: str) -> Iterator[Finding]:
    """People are asked to come exactly while the card lies at their hall."""
    if truth.paper is Paper.AT_HALL:
        yield from check_words({f"paper-{place}": text}, says=_COME)
    elif truth.paper or truth.outcome in _VOID:
        yield from check_words({f"paper-{place}": text}, never=_COME)


def _check_secret(place: str, text: str, secrets: tuple[str, ...]) -> Finding:
    shown = [secret for secret in secrets if secret in text]
    return Finding(f"outcome.{place}-says-less", not shown, f"{shown} in: {text[:400]}")


def _check_api(truth: Truth, place: str, case: dict[str, Any]) -> Iterator[Finding]:
    stated = {name: case.get(name) for name in ("status", "decision", "outcome")}
    if truth.outcome is Outcome.OPEN:
        holds = case["decision"] is None and case["status"] not in ("closed", "withdrawn")
    elif truth.outcome is Outcome.APPROVED:
        holds = case["decision"] == "approved" and stated["outcome"] not in [outcome.value for outcome in _VOID]
    else:
        holds = truth.outcome.value in stated.values()
    yield Finding(f"outcome.{place}", holds, f"it is {truth.outcome.value}: {stated}")


def _check_desk(city: City, truth: Truth) -> Iterator[Finding]:
    page = city.desk.open(f"/cases/{truth.number}")
    yield from _check_statement(truth, "staff-page", read_headline(page))
    listed = city.desk.open(f"/cases?q={truth.number}")
    yield from _check_statement(truth, "staff-list", read_rows(listed, f"/cases/{truth.number}"))
    yield from _check_office(truth, "staff-page", page)


def _check_own_pages(truth: Truth, reader: Reader, browser: Browser) -> Iterator[Finding]:
    path = f"/cases/{truth.number}"
    page = browser.open(reader.base + path)
    row = read_rows(browser.open(f"{reader.base}/cases"), path)
    yield from _check_statement(truth, "page", read_headline(page))
    yield from _check_statement(truth, "list", row)
    yield from _check_office(truth, "page", page)
    yield from _check_paper(truth, "page", read_present(page))
    yield from _check_paper(truth, "list", row)
    if reader.is_agent:
        yield _check_secret("agent", page.html, truth.private)
    if reader.base == "/hall/visit":
        yield from _check_statement(truth, "receipt", read_slip(browser.open(f"{reader.base}{path}/receipt")))


def _check_office(truth: Truth, place: str, page: Page) -> Iterator[Finding]:
    yield from check_words({f"office-{place}": read_present(page)}, says=truth.office)
    if truth.is_transferred:
        entries = [entry for entry in list_history(page) if re.search(_TRANSFERRED, entry)]
        yield from check_words({f"office-{place}-history": " ".join(entries[:1])}, says=truth.office)


def _check_messages(city: City, truth: Truth, reader: Reader) -> Iterator[Finding]:
    person = reader.person
    mails = _select(list_mails(city, person), truth)
    inbox = _select(list_inbox(city, person), truth) if person.can_sign_in else []
    chat = _select(person.read_chat(), truth) if person.read_chat else []
    for place, messages in (("mail", mails), ("inbox", inbox), ("chat", chat)):
        yield from _check_last_word(truth, place, messages)
    texts = " ".join(text.text for text in list_texts(city, person))
    yield _check_secret("text", texts, (*truth.names, *truth.private, "批准", "失效"))
    if reader.is_agent:
        yield _check_secret("agent", " ".join(mails + inbox), (*truth.private, "评价"))
    if truth.is_transferred and inbox:
        yield from check_words({"transfer-inbox": " ".join(inbox)}, says=_TRANSFERRED)
    if truth.is_transferred and mails and reader.has_progress_mails:
        announcements = [mail for mail in mails if re.search(_TRANSFERRED, mail)]
        yield from check_words({"office-mail": " ".join(announcements[-1:])}, says=truth.office)


def _select(messages: list[Message], truth: Truth) -> list[str]:
    return [message.text for message in messages if truth.number in message.text]


def _check_last_word(truth: Truth, place: str, messages: list[str]) -> Iterator[Finding]:
    """People believe the newest subject that states an ending. Whether they have got one is a matter of `told`."""
    endings = "|".join(words for outcome, words in _WORDS.items() if outcome is not Outcome.OPEN)
    decisive = [message for message in messages if re.search(endings, message.partition("\n")[0])]
    # the holder's next case has cancelled or replaced the result, and has its own messages
    if decisive and truth.outcome not in (Outcome.CANCELLED, Outcome.REPLACED):
        yield from _check_statement(truth, place, decisive[-1].partition("\n")[0])
    # a message cannot be taken back once the card is handed over
    if decisive and truth.paper not in (None, Paper.HANDED_OVER):
        yield from _check_paper(truth, place, decisive[-1])


def _check_progress(city: City, truth: Truth) -> Iterator[Finding]:
    page = open_progress(city, truth.receipt_code)
    yield from _check_statement(truth, "progress", read_headline(page))
    yield from _check_paper(truth, "progress", read_present(page))
    yield _check_secret("progress", page.html, (*truth.names, *truth.private))


def _check_verification(city: City, truth: Truth) -> Iterator[Finding]:
    code = city.staff_api.read(f"/cases/{truth.number}/result/details")["code"]
    page = Browser(city.site).open(f"/verify/{code}")
    if truth.outcome in _VOID:
        yield from check_words({"verify": page.text}, says=_WORDS[truth.outcome], never="真实有效")
    else:
        yield from check_words({"verify": page.text}, says="真实有效", never="已失效|已被替代")
    yield _check_secret("verify", page.html, (*truth.names, *truth.private))
