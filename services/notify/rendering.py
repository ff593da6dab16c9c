"""Renders messages for all channels from the Jinja templates in `templates/<locale>.yaml`, which are compiled only
once."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from functools import cache, lru_cache
from pathlib import Path
from typing import Any

from jinja2 import Environment, StrictUndefined, Template

from chassis.domain.remedies import ADVERSE_EVENTS, describe_remedy
from chassis.domain.responses.bookings import BookingNotice
from chassis.domain.responses.remedy import Remedy
from chassis.domain.responses.result_paper import CollectionPlace
from chassis.domain.working_days import day_of
from chassis.util import clock, yaml_files
from onehall.contracts.actors import is_company
from onehall.contracts.events import CertificateEnding
from services.notify.city import current_site, department_name, hall_name
from services.notify.domain import Form, TicketFacts
from services.notify.kinds.definition import NotificationKind, Reference
from services.notify.kinds.fields import RATE
from services.notify.kinds.table import CALLED_OFF, PLEASE_COME, REVOKED_RESTORED, kind_of
from services.notify.locales import DEFAULT_LOCALE, LOCALES, closest

_TEMPLATES = Path(__file__).with_name("templates")
_MAX_NAME_LENGTH = 80

INVITATION = "invitation"
"""Stands for the change in the recovery link that invites new staff, because providers approve its text separately."""
CODE, NOTICE, RECOVERY, TAKEN, REQUEST = "code", "notice", "recovery", "taken", "request"
"""The subjects of messages that are about no event: a one-time code, a security notice, setting a new password, an
address that gets no code because it has an account already, and a request for permission to act for the person."""

CLOSED = "closed"
OFFER_TO_NUMBER = "mandate-offer"
"""The subject of the last message to a closed account."""

ItemNames = Mapping[str, str]
"""The name of a service item in each language. It is empty if the name is not available."""


@dataclass(frozen=True, slots=True)
class Text:
    """The text of a message in one language. `subject` is one line. `body` is plain text with empty lines between
    paragraphs."""

    subject: str
    body: str


@dataclass(frozen=True, slots=True)
class Appointment:
    """When and where the applicant has an appointment, and who comes for the office. Everything but the day may be
    empty."""

    on: date
    time: str = ""
    place: str = ""
    """The venue."""
    who: str = ""


@dataclass(frozen=True, slots=True)
class CaseState:
    """The state of a case at the moment when a message about it is sent.

    - `decision`: `approved` or `refused` while the case has this decision, and None otherwise.
    - `missing`: the names of what the applicant was asked for, by locale. `answer_by` is the last day for it.
    - `due_on`: the day by which a decision was promised.
    - `delivery`: how the applicant can get the result. `valid_until` says how long the result is valid.
    - `collection`: whether there is a paper to collect (`onehall.contracts.collection`).
    - `office`: the name of the office that has the case now. `collect_at`: where its paper is collected.
    - `department_name` and `halls` (by their codes): who works on the case.
    - `progress_link`: shows the progress. `code`: rates a closed case. Nobody has to sign in for either.
    - `late_days`: how many working days have passed since the promised limit.
    - `officer`: the name of the officer who has an overdue case. None if nobody has it, and empty if no name is known.
    - `assignee`: the account of this officer. `handled_by`: the department that works on the case.
    - `helpers`: the names of people who have acted for the applicant, by the events of their acts.
    - `named`: a part of the name of whom the case is about. Parents apply for each of their children.
    - `appointment`: the one for which the case is suspended.
    - `step`: the name of the step that the applicant has to confirm. Empty if there is none, and None if it is unknown.
    - `later_step`: the name of a step of the applicant that is still to come.
    - `phone`, `has_postal_address`: the addresses that belong to the case, for an account that has none.
    """

    status: str
    missing: tuple[ItemNames, ...] = ()
    answer_by: date | None = None
    due_on: date | None = None
    delivery: tuple[str, ...] = ()
    valid_until: date | None = None
    department: str | None = None
    department_name: ItemNames = field(default_factory=dict)
    halls: Mapping[str, ItemNames] = field(default_factory=dict)
    code: str | None = None
    progress_link: str | None = None
    late_days: int = 0
    officer: str | None = ""
    assignee: str | None = None
    handled_by: str | None = None
    decision: str | None = None
    named: str = ""
    appointment: Appointment | None = None
    step: ItemNames | None = None
    later_step: ItemNames = field(default_factory=dict)
    office: ItemNames = field(default_factory=dict)
    collect_at: CollectionPlace | None = None
    helpers: Mapping[str, str] = field(default_factory=dict)
    phone: str = ""
    has_postal_address: bool = False
    collection: str | None = None
    remedy: Remedy | None = None


@dataclass(frozen=True, slots=True)
class Topic:
    """What a message is about. `event` is the name of its kind, whose `reference` says what `number` identifies.

    `department` is the one that handles the case, for texts that name it. In the inbox there is no `case_state`,
    because a message there keeps its text when the case changes. `is_without_sign_in` says that the applicant may be
    unable to sign in. `company_name` is the company as whose member they get the message, and `on_behalf_of` its
    account, or that of the person for whom they act.
    """

    event: str
    number: str | None
    item: str | None
    department: str | None = None
    case_state: CaseState | None = None
    is_without_sign_in: bool = False
    successor_names: ItemNames = field(default_factory=dict)
    ticket: TicketFacts | None = None
    company_name: str | None = None
    on_behalf_of: str | None = None
    booking: BookingNotice | None = None
    answer_by: date | None = None
    """The day that was saved with the message. For a certificate that ends, it is the legal deadline to renew it."""

    @property
    def kind(self) -> NotificationKind:
        return kind_of(self.event)

    @property
    def is_for_agent(self) -> bool:
        return bool(self.on_behalf_of) and not is_company(self.on_behalf_of or "")

    @property
    def case_number(self) -> str | None:
        return self._number_of(Reference.CASE)

    @property
    def message_id(self) -> str | None:
        return self._number_of(Reference.MESSAGE)

    @property
    def successor(self) -> str | None:
        return self._number_of(Reference.SUCCESSOR)

    def _number_of(self, reference: Reference) -> str | None:
        return self.number if self.kind.reference is reference else None

    def link(self, base_url: str) -> str:
        if self.is_without_sign_in:
            return _progress(self, base_url)
        return base_url + self.kind.page.build_path(self.number, self.item, self.on_behalf_of)


@dataclass(frozen=True, slots=True)
class Security:
    """The texts of security notices in one language. `changes` has a text for each kind of change. It is followed by
    one of the texts in `more`, which say what the owner can do."""

    factors: Mapping[str, str]
    changes: Mapping[str, Mapping[str, Template]]
    more: Mapping[str, Template]


@dataclass(frozen=True, slots=True)
class MailWords:
    """The platform's name, and the words on a button in the HTML part of a mail."""

    platform: str
    button: str


@dataclass(frozen=True, slots=True)
class WorkWords:
    """The texts of the daily message that lists escalations for staff. `parts` has the heading for each kind of entry,
    which says what is to be done."""

    subject: Template
    body: Template
    entry: Template
    parts: Mapping[str, str]


@dataclass(frozen=True, slots=True)
class LocaleTemplates:
    mail: Template
    security: Security
    code_subject: Template
    code_body: Template
    taken_subject: str
    taken_body: Template
    events: Mapping[str, Mapping[str, str]]
    short_subjects: Mapping[str, str]
    html: MailWords
    sms: dict[str, Template]
    digest_subject: Template
    digest_body: Template
    work: WorkWords
    choices: Template
    helped: Mapping[str, Template]
    agent: Text
    closed: Mapping[str, Template]
    booking: Mapping[str, Template]
    renewal: Mapping[str, Template]


def render(topic: Topic, locale: str, names: ItemNames, base_url: str, own: Mapping[str, str] | None = None) -> Text:
    """Render a message for the inbox. If the item's name is not known, its code is used.

    `own` has the subject and the body of an operators' text, which replaces the text of the release.
    """
    variables = _fill_fields(topic, locale, names, base_url)
    source = own or shipped(topic.event, locale)
    subject, body = (_template(source[part]).render(variables) for part in ("subject", "body"))
    # if a text leaves out a part, the empty lines around it are still there
    body = _EMPTY_LINES.sub("\n\n", body).strip()
    if helper := (topic.case_state.helpers.get(topic.event) if topic.case_state else None):
        # the first paragraph says what has happened, and the next one is what a list of messages shows of it
        what, _, rest = body.partition("\n\n")
        body = f"{what}\n\n{_helped(topic.event, locale, helper)}\n\n{rest}".rstrip()
    if topic.ticket and topic.ticket.get("is_for_agent"):
        body += "\n\n" + templates_of(locale).booking["agent"].render()
    if topic.event == CertificateEnding.type and topic.answer_by:
        deadline = _describe_renewal_deadline(topic.answer_by, locale)
        subject = f"{deadline.subject} · {subject}"
        body += f"\n\n{deadline.body}"
    if topic.is_for_agent:
        agent = templates_of(locale).agent
        subject = f"{agent.subject} · {subject}"
        body = f"{agent.body}\n\n{body}"
    if topic.company_name:
        # this is no part of the template, so that operators' own texts name the company, too
        subject = f"{topic.company_name} · {subject}"
    return Text(_one_line(subject), body)


def _fill_fields(topic: Topic, locale: str, names: ItemNames, base_url: str) -> dict[str, Any]:
    variables = _facts(topic.case_state or CaseState(""), locale) | {
        "number": topic.number,
        "item": _item_label(topic, locale, names),
        "successor": _one_line(in_language(topic.successor_names, locale)) or topic.successor or "",
        "department": department_label(topic, locale),
        "link": topic.link(base_url),
        "progress": _progress(topic, base_url),
    }
    variables |= _ticket_fields(topic.ticket, locale)
    variables |= _rating_links(topic, base_url)
    # a text that operators published earlier may use a field that its kind does not offer any more
    for name in variables.keys() - topic.kind.fields:
        variables[name] = ""
    return variables


def _describe_renewal_deadline(day: date, locale: str) -> Text:
    """This is no part of the event's template, so that operators' own texts name the deadline, too."""
    texts = templates_of(locale).renewal
    kind = "passed" if day < day_of(clock.now()) else "ahead"
    days = {"until": _last_day(day, locale), "by": _day_and_month(day, locale)}
    return Text(texts[f"{kind}-subject"].render(days), texts[kind].render(days))


def department_label(topic: Topic, locale: str) -> str | None:
    """Return the name of the department that a message is about, or its code if no name is known."""
    state = topic.case_state
    of_case = state.department_name if state and state.department in (None, topic.department) else {}
    return in_language(department_name(topic.department) or of_case, locale) or topic.department


def _item_label(topic: Topic, locale: str, names: ItemNames) -> str:
    """Return the name of the service item. For the applicant, add a part of the name of the person whom the case is
    about."""
    named = topic.case_state.named if topic.case_state and not topic.kind.audience.is_staff else ""
    item_name = name_of(topic, locale, names)
    if not (named and item_name):
        return item_name
    return f"{item_name} ({named})" if locale == "en" else f"{item_name}（{named}）"


def _helped(event: str, locale: str, helper: str) -> str:
    """Return the sentence that names who has acted for the applicant. It is no part of the text, because operators may
    have written that themselves."""
    helped = templates_of(locale).helped
    return helped.get(event, helped["other"]).render(name=_one_line(helper)[:_MAX_NAME_LENGTH])


def events() -> tuple[str, ...]:
    """Return the types of all events that have a text."""
    return tuple(templates_of(DEFAULT_LOCALE).events)


def shipped(event: str, locale: str) -> Mapping[str, str]:
    """Return the subject and the body of the text about an event that comes with this release. Raise `KeyError` if
    there is none."""
    return templates_of(locale).events[event]


def shipped_short(event: str, locale: str) -> Mapping[str, str]:
    """Like `shipped`, for a channel that cuts subjects."""
    text = shipped(event, locale)
    return {**text, "subject": templates_of(locale).short_subjects.get(event, text["subject"])}


@lru_cache(maxsize=1_000)
def _template(source: str) -> Template:
    return ENVIRONMENT.from_string(source)


_EMPTY_LINES = re.compile(r"\n{3,}")


def _facts(case_state: CaseState, locale: str) -> dict[str, Any]:
    appointment = case_state.appointment
    day = case_state.answer_by or (appointment.on if appointment else None)
    return {
        "missing": "\n".join(f"- {_one_line(in_language(name, locale))}" for name in case_state.missing),
        "until": _last_day(day, locale),
        "by": _day_and_month(day, locale),
        "time": appointment.time if appointment else "",
        "place": _one_line(appointment.place) if appointment else "",
        "who": _one_line(appointment.who) if appointment else "",
        "step": _one_line(in_language(case_state.step or {}, locale)),
        "later_step": _one_line(in_language(case_state.later_step, locale)),
        "due": _format_date(case_state.due_on, locale),
        # until a case is accepted, its time limit is the one for the first check of the application
        "checked_by": _format_date(case_state.due_on if case_state.status == "submitted" else None, locale),
        "delivery": case_state.delivery,
        "collection": case_state.collection,
        "office": _one_line(in_language(case_state.office, locale)),
        "collect_at": _describe_place(case_state.collect_at, locale),
        "valid_until": _format_date(case_state.valid_until, locale),
    }


def _describe_place(place: CollectionPlace | None, locale: str) -> str:
    if place is None:
        return ""
    parts = [in_language(text, locale) for text in (place["name"], place["address"], place["hours"]) if text]
    if place["phone"]:
        parts.append(place["phone"])
    return _one_line(" · ".join(parts))


def _ticket_fields(ticket: TicketFacts | None, locale: str) -> dict[str, str]:
    if ticket is None:
        return dict.fromkeys(("hall", "starts_at", "queue_number", "counter"), "-")
    at = None if ticket["starts_at"] == "-" else datetime.fromisoformat(ticket["starts_at"])
    return {
        "hall": in_language(hall_name(ticket["hall"]), locale) or ticket["hall"],
        # short, because WeChat shows only 20 characters of a subject
        "starts_at": f"{format_short_date(at, locale)} {at:%H:%M}" if at else "-",
        "queue_number": ticket["queue_number"],
        "counter": ticket["counter"],
    }


def _progress(topic: Topic, base_url: str) -> str:
    """Return the link to the progress of a case, for which nobody has to sign in. The secret in the link is in the URL
    fragment, because browsers do not send that part to a server."""
    link = topic.case_state.progress_link if topic.case_state else None
    return f"{base_url}/progress#{link}" if link else f"{base_url}/progress?number={topic.number}"


def _rating_links(topic: Topic, base_url: str) -> dict[str, str]:
    """Return a link for each score with which a person can rate the case. It opens the form with this score chosen, and
    rates nothing by itself.

    The code that allows the rating is in the URL fragment. Browsers do not send that part to a server, so the code is
    in no log.
    """
    code = topic.case_state.code if topic.case_state else None
    if code is None:
        return dict.fromkeys(RATE, "")
    url = f"{base_url}/rate?number={topic.number}"
    return {field: f"{url}&score={field[-1]}#{code}" for field in RATE}


def in_language(name: ItemNames, locale: str) -> str:
    """Return a name in this language, or in the closest one that it has. Imported service items have no English
    name."""
    return name.get(closest((each for each in name if name[each]), locale) or "", "")


def _format_date(day: date | None, locale: str) -> str:
    if day is None:
        return ""
    return f"{day.day} {day:%B %Y}" if locale == "en" else f"{day.year}年{day.month}月{day.day}日"


def _day_and_month(day: date | None, locale: str) -> str:
    """Format a date for the title of a message, without the year. Nobody gets a whole year for an answer, so the day is
    clear."""
    if day is None:
        return ""
    return f"{day.day} {day:%B}" if locale == "en" else f"{day.month}月{day.day}日"


def format_short_date(day: date, locale: str) -> str:
    """Format a date for a parameter of a template that a provider has approved. It has at most six characters."""
    return f"{day.day} {day:%b}" if locale == "en" else _day_and_month(day, locale)


def _last_day(day: date | None, locale: str) -> str:
    """Format the last day for an answer, with its day of the week, because people may have to come to a counter by
    then."""
    if day is None:
        return ""
    spelled = _format_date(day, locale)
    return f"{day:%A}, {spelled}" if locale == "en" else f"{spelled}星期{'一二三四五六日'[day.weekday()]}"


def render_mail(
    topic: Topic, locale: str, names: ItemNames, base_url: str, name: str, own: Mapping[str, str] | None = None
) -> Text:
    """Render a message as a mail: a greeting, the text, a link and the sender. `name` is the recipient's name and may
    be empty."""
    # staff sign in, so they need no link that works without it
    case_state = None if topic.kind.audience.is_staff else topic.case_state
    progress = _progress(topic, base_url) if case_state and case_state.progress_link else ""
    text = _add_remedy(render(topic, locale, names, base_url, own), topic, locale)
    if topic.booking and (details := _describe_booking(topic.event, topic.booking, locale)):
        text = Text(text.subject, f"{text.body}\n\n{details}")
    return as_mail(text, locale, topic.link(base_url), name, progress)


def _add_remedy(text: Text, topic: Topic, locale: str) -> Text:
    """This is no part of the event's text, so that operators' own texts have it, too."""
    if topic.case_state is None or topic.event not in (*ADVERSE_EVENTS, REVOKED_RESTORED):
        return text
    paragraphs = describe_remedy(topic.case_state.remedy, locale).paragraphs
    return Text(text.subject, "\n\n".join([text.body, *paragraphs]))


def _describe_booking(event: str, booking: BookingNotice, locale: str) -> str:
    """This is no part of the event's text, so that operators' own texts have it, too."""
    templates = templates_of(locale).booking
    if event in CALLED_OFF and booking["other_times"]:
        times = [
            f"{format_short_date(at, locale)} {at:%H:%M}" for at in map(datetime.fromisoformat, booking["other_times"])
        ]
        return templates["other-times"].render(times=times).strip()
    if event not in PLEASE_COME:
        return ""
    documents = [(_one_line(in_language(paper["name"], locale)), paper["status"]) for paper in booking["documents"]]
    address = _one_line(in_language(booking["address"] or {}, locale))
    code = f"{booking['code'][:5]} {booking['code'][5:]}"
    return templates["visit"].render(address=address, code=code, documents=documents).strip()


def as_mail(text: Text, locale: str, link: str, name: str, progress: str = "") -> Text:
    """Return a text in the form of a mail, with a greeting before it, and the link and the sender after it. `name` is
    the recipient's name and may be empty.

    `progress` is a second link, which shows the progress without signing in.
    """
    greeted = _one_line(name)[:_MAX_NAME_LENGTH]
    body = templates_of(locale).mail.render(
        name=greeted, body=text.body, link=link, progress=progress, platform=mail_words(locale).platform
    )
    return Text(text.subject, body)


def render_digest(notifications: Sequence[tuple[str, str]], locale: str, base_url: str, name: str) -> Text:
    """Render the mail of a digest. `notifications` has a link and a subject for each message that it lists. Messages
    with the same link are listed together."""
    subjects: dict[str, list[str]] = {}
    for link, subject in notifications:
        subjects.setdefault(link, []).append(subject)
    parts = ["\n".join((*(f"- {subject}" for subject in listed), link)) for link, listed in subjects.items()]
    templates = templates_of(locale)
    body = templates.digest_body.render(news="\n\n".join(parts))
    digest = Text(templates.digest_subject.render(count=len(notifications)), body)
    return as_mail(digest, locale, f"{base_url}/inbox", name)


def with_preferences_link(text: Text, locale: str, base_url: str) -> Text:
    """Return a mail with one more line at its end, which links to the preferences for messages."""
    line = templates_of(locale).choices.render(link=f"{base_url}/inbox/preferences")
    return Text(text.subject, f"{text.body.rstrip()}\n{line}\n")


def render_as(
    form: Form,
    topic: Topic,
    locale: str,
    names: ItemNames,
    base_url: str,
    name: str,
    own: Mapping[str, str] | None = None,
    is_whole: bool = False,
) -> Text:
    """Render a message in the form that a channel needs. A notice in a browser has only the subject and a link. Letters
    are completed later, when they are printed.

    `is_whole` means that `own` was written for this channel alone. A text message then has this text and nothing else.
    """
    if form is Form.MAIL:
        return render_mail(topic, locale, names, base_url, name, own)
    if form is Form.NOTICE and topic.company_name:
        # a notice is cut after a few characters, so what has happened comes first
        notice = render_as(form, replace(topic, company_name=None), locale, names, base_url, name, own)
        return Text(f"{notice.subject} · {_one_line(topic.company_name)}", notice.body)
    if form is Form.NOTICE and topic.is_for_agent:
        notice = render_as(form, replace(topic, on_behalf_of=None), locale, names, base_url, name, own)
        return Text(f"{notice.subject} · {templates_of(locale).agent.subject}", topic.link(base_url))
    if form is not Form.PAPER and topic.case_state is not None:
        # others see the screen of a phone, so a text message names nobody
        topic = replace(topic, case_state=replace(topic.case_state, named=""))
    if form is Form.PAPER and topic.case_state is not None:
        # on paper nobody can press the links for rating, and the link to the progress is too long to type
        topic = replace(topic, case_state=replace(topic.case_state, code=None, progress_link=None))
    text = render(topic, locale, names, base_url, own)
    if form is Form.PAPER:
        return _add_remedy(text, topic, locale)
    if form is Form.NOTICE:
        return Text(text.subject, topic.link(base_url))
    if form is Form.CHAT:
        return Text(text.subject, f"{text.subject}\n{topic.link(base_url)}")
    if form is Form.SHORT and not is_whole:
        summary = _without_item_name(topic, locale, names, base_url, own)
        if topic.is_without_sign_in and topic.company_name:
            # a company's case has no link that opens without signing in
            return Text(summary, f"{summary}\n{templates_of(locale).sms['counter'].render()}")
        return Text(summary, f"{summary}\n{topic.link(base_url)}")
    return text


def _without_item_name(
    topic: Topic, locale: str, names: ItemNames, base_url: str, own: Mapping[str, str] | None
) -> str:
    """Return what has happened, as the subject of a message says it, but without the name of the service item.

    A text that operators have written for all channels may have this name in the middle. Then the subject of the
    release is used.
    """
    item_name = name_of(topic, locale, names)
    summary = what_happened(render(topic, locale, names, base_url, own).subject, item_name, topic.number)
    if item_name and item_name in summary:
        summary = what_happened(render(topic, locale, names, base_url).subject, item_name, topic.number)
    return summary


def name_of(topic: Topic, locale: str, names: ItemNames) -> str:
    """Return the name of the service item that a message is about, or the item's code if the name is not known."""
    return _one_line(in_language(names, locale) or topic.item or "")


def what_happened(subject: str, item_name: str, number: str | None) -> str:
    """Return the subject of a message without its end, where the name of the service item and the number are."""
    for behind in (f"（{number}）", f"({number})", item_name):
        subject = subject.removesuffix(behind).rstrip(" :：")
    return subject


def how_to_rate(locale: str) -> str:
    """Return the line of a text message that explains how to rate a case by replying to it."""
    return templates_of(locale).sms["rate"].render()


def mail_words(locale: str) -> MailWords:
    words = templates_of(locale).html
    return replace(words, platform=own_site_name(locale) or words.platform)


def own_site_name(locale: str) -> str:
    """Return the name that operators have given the platform. It is empty if they have not."""
    return _one_line(in_language(current_site().get("name", {}), locale))


def known_locale(*candidates: str | None) -> str:
    """Return the first of these locales in which there are texts. If there is none, return the default locale."""
    return next((candidate for candidate in candidates if candidate in LOCALES), DEFAULT_LOCALE)


def _one_line(text: str) -> str:
    return " ".join(text.split())


def _blank_if_none(value: object) -> object:
    return "" if value is None else value


ENVIRONMENT = Environment(
    undefined=StrictUndefined,
    autoescape=False,  # noqa: S701 - the output is plain text and JSON, not markup
    trim_blocks=True,
    lstrip_blocks=True,
    finalize=_blank_if_none,
)


@cache
def templates_of(locale: str) -> LocaleTemplates:
    source = yaml_files.read_shipped(_TEMPLATES / f"{locale}.yaml")
    security_texts = source["security"]

    work = dict(source["work-digest"])
    parts = work.pop("parts")

    def compiled(texts: Mapping[str, str]) -> dict[str, Template]:
        return {name: ENVIRONMENT.from_string(words.rstrip()) for name, words in texts.items()}

    return LocaleTemplates(
        mail=ENVIRONMENT.from_string(source["mail"]),
        security=Security(
            security_texts["factors"],
            {change: compiled(change_texts) for change, change_texts in security_texts["changes"].items()},
            compiled(security_texts["more"]),
        ),
        code_subject=ENVIRONMENT.from_string(source["code"]["subject"]),
        code_body=ENVIRONMENT.from_string(source["code"]["body"]),
        taken_subject=source["taken"]["subject"],
        taken_body=ENVIRONMENT.from_string(source["taken"]["body"]),
        events={
            event: {part: text.rstrip() for part, text in texts.items()} for event, texts in source["events"].items()
        },
        short_subjects=source["short-subjects"],
        html=MailWords(**source["html"]),
        sms=compiled(source["sms"]),
        closed=compiled(source["closed"]),
        agent=Text(**source["agent"]),
        booking=compiled(source["booking"]),
        digest_subject=ENVIRONMENT.from_string(source["digest"]["subject"]),
        digest_body=ENVIRONMENT.from_string(source["digest"]["body"].rstrip()),
        work=WorkWords(**compiled(work), parts=parts),
        choices=ENVIRONMENT.from_string(source["choices"]),
        helped=compiled(source["helped"]),
        renewal=compiled(source["renewal"]),
    )
