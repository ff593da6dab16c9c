"""What a journey knows without asking the platform: whose case it is, who is entitled, and what is pending.

It imports no rule of the product. Every name, number, address and file is unique, so a text search shows where it went.
"""

from __future__ import annotations

import itertools
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from datetime import date, timedelta
from enum import Enum
from typing import TYPE_CHECKING

from tests.support.factories.companies import new_credit_code
from tests.support.factories.id_numbers import new_id_number

if TYPE_CHECKING:
    from tests.journeys.browser import Api, Browser
    from tests.journeys.catalogue import Item
    from tests.journeys.city import City
    from tests.journeys.dimensions import Combination
    from tests.journeys.findings import Finding
    from tests.journeys.messages import Message

CORRECTION = "correct"
QUESTION = "question"
"""The kinds of task that a journey brings about, as the product names them."""

OFFICE = "市场监督管理局"
OTHER_OFFICE = "城市管理局"

_SERIALS = itertools.count(1_000)
_SYLLABLES = "嘉明慧婷宇轩泽雅琳浩博睿欣怡晨曦峻熙瑾瑜"


def _unique_word(serial: int) -> str:
    return "".join(_SYLLABLES[serial // len(_SYLLABLES) ** place % len(_SYLLABLES)] for place in range(3))


class Outcome(Enum):
    OPEN = "open"
    APPROVED = "approved"
    REFUSED = "refused"
    WITHDRAWN = "withdrawn"
    REVOKED = "revoked"
    CANCELLED = "cancelled"
    REPLACED = "replaced"


class Paper(Enum):
    """Where a card is."""

    AT_OFFICE = "at the deciding office"
    UNDER_WAY = "on its way to the hall"
    AT_HALL = "at the hall"
    HANDED_OVER = "handed over"


@dataclass(eq=False)
class Person:
    """`subjects` are the ids of the accounts with which they have signed in."""

    name: str
    username: str
    id_number: str
    phone: str
    street: str
    role: str = ""
    is_verified: bool = True
    has_email: bool = True
    has_mobile: bool = True
    can_sign_in: bool = False
    is_closed: bool = False
    subjects: list[str] = field(default_factory=list)
    read_chat: Callable[[], list[Message]] | None = None
    """Returns their messages in WeChat, if they have asked for them. They then read no others."""

    @classmethod
    def new(cls, username: str = "", role: str = "", *, is_verified: bool = True) -> Person:
        serial = next(_SERIALS)
        # The fake population register accepts any name with this year of birth.
        id_number = new_id_number(date(1891, 1, 1) + timedelta(days=serial % 365))
        name = f"沈{_unique_word(serial)}"
        street = f"陈家巷{serial}号"
        return cls(name, username or f"user{serial}", id_number, f"1391{serial:07}", street, role, is_verified)

    @property
    def email(self) -> str:
        return f"{self.username}@example.org"

    @property
    def telephone(self) -> str:
        """The number that they give in a form. A landline gets no text messages."""
        return self.phone if self.has_mobile else f"0571-8{self.phone[-7:]}"

    @property
    def scan(self) -> str:
        """The name of the file with their ID card."""
        return f"card-of-{self.username}.jpg"


@dataclass(eq=False)
class Company:
    name: str
    code: str
    address: str
    is_renamed: bool = False
    is_deregistered: bool = False

    @classmethod
    def new(cls) -> Company:
        serial = next(_SERIALS)
        return cls(f"云川{_unique_word(serial)}餐饮有限公司", new_credit_code(), f"临江区江滨路{serial}号")


@dataclass(frozen=True)
class Agent:
    """A person who acts for `principal`, who may be they themselves. `grant` is the id of their membership or mandate,
    and `items` are the only services that it covers."""

    person: Person
    principal: Person | Company
    grant: str = ""
    items: tuple[str, ...] = ()

    @property
    def company(self) -> Company | None:
        return self.principal if isinstance(self.principal, Company) else None


@dataclass(frozen=True)
class FilledForm:
    """One version of a form that is filled in online. One that is signed on paper has no `confirmer`."""

    answer: str
    confirmer: Person | None


@dataclass(eq=False)
class Journey:
    """One application on its way through the story."""

    city: City
    combination: Combination
    level: int = 2
    """The assurance level of those who register, unless the service needs a higher one."""
    item: Item = field(init=False)
    filer: Agent = field(init=False)

    officer: Person | None = None
    """Who works on the case, if that is not the city's usual officer."""
    entitled: list[Agent] = field(default_factory=list)
    """Who may act in the case now. The first one responds."""
    leaver: Agent | None = None
    old_session: Browser | None = None
    """The browser in which the leaver has acted."""
    conflicted: Person | None = None
    """An officer who belongs to the company."""
    child: Person | None = None
    """For whom the filer applies. They have no account."""
    representative: Agent | None = None
    stated: Agent | None = None
    """The representative of the company whose code the filer types without being a member."""

    number: str = ""
    """The case on which staff work. In a bundle, this is the first part."""
    joint: str = ""
    later_parts: list[str] = field(default_factory=list)
    reference: str = ""
    """The partner's own number for the case."""
    booking: str = ""
    renewal: str = ""
    second_attempt: str = ""
    line: list[str] = field(default_factory=list)
    """The case that has issued a licence, and the one that has changed or cancelled it."""
    foreign_case: str = ""
    """The case in which somebody else has typed the applicant's ID number."""
    forms: list[FilledForm] = field(default_factory=list)
    """The form as it was filed, and after each correction."""
    extended_until: str = ""
    granted_line: str = ""
    is_print_seen: bool = False
    """What the officer has typed into the draft of the result before pressing another button."""
    pending: str = ""
    """The kind of task that waits for the applicant."""
    news: str = ""
    """The event of the current step that has to reach the applicant."""
    last_news: str = ""
    news_since: float = 0
    """The time at which the step with the last news has begun."""
    is_approved: bool = False
    ending: Outcome | None = None
    """How the case has ended, unless that is an approval which still holds."""
    office: str = OFFICE
    """The name of the office that has the case."""
    is_transferred: bool = False
    receipt_code: str = ""
    """The progress code on the receipt from the counter."""
    rating: str = ""
    """What the applicant has written in their rating."""

    has_moved: bool = False
    """Whether anybody has done anything in the current step."""
    step: str = ""
    is_stuck: bool = False
    checked: set[str] = field(default_factory=set)
    violations: dict[str, str] = field(default_factory=dict)
    """What was seen first, by the name of each check that has failed."""

    @property
    def applicant(self) -> Person | Company:
        return self.filer.principal

    @property
    def company(self) -> Company | None:
        return self.filer.company

    @property
    def numbers(self) -> list[str]:
        return [self.number, *self.later_parts]

    @property
    def outcome(self) -> Outcome:
        if self.ending:
            return self.ending
        return Outcome.APPROVED if self.is_approved else Outcome.OPEN

    def find_staff(self, number: str) -> Api:
        """Return the client of the officer who has this case. Only the first case is ever transferred."""
        if self.is_transferred and number != self.number:
            return self.city.own_api(self.city.usual_officer)
        return self.city.staff_api

    @property
    def responder(self) -> Agent | None:
        return self.entitled[0] if self.entitled else None

    @property
    def colleague(self) -> Agent | None:
        """A member of the company who has not filed the case."""
        return next((agent for agent in self.entitled if agent.company and agent != self.filer), None)

    @property
    def doubt(self) -> str:
        """Why an officer should think twice before approving."""
        if self.stated:
            return "stated"
        if self.company and self.company.is_deregistered:
            return "deregistered"
        return "" if self.filer.person.is_verified else "unverified"

    def add_form(self, answer: str, agent: Agent) -> None:
        self.forms.append(FilledForm(answer, agent.person if self.combination.is_confirmed_online else None))

    def record_all(self, findings: Iterable[Finding]) -> None:
        for finding in findings:
            self.record(*finding)

    def record(self, check: str, holds: object, seen: object = "") -> None:
        self.checked.add(check)
        if not holds:
            self.violations.setdefault(check, f"after `{self.step}`: {seen}")
