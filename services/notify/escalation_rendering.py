"""Renders the digest that lists escalations for staff once a working day."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final

from services.notify.domain import Form
from services.notify.rendering import (
    ItemNames,
    Text,
    Topic,
    as_mail,
    department_label,
    in_language,
    mail_words,
    templates_of,
)

_OF_SUPERVISORS: Final = "case.escalated"
_OF_OPERATORS: Final = ("escalated-further", "escalated-unattended")
"""The endings of events that are listed for operators. Operators cannot see cases, so there is one text for cases,
messages and ratings together."""

Entry = tuple[Topic, ItemNames]


def render_work(entries: Sequence[Entry], locale: str, base_url: str, name: str, form: Form) -> Text:
    """Render the daily list of escalations. A mail has the whole list, and a shorter message only a subject and a
    link."""
    words = templates_of(locale).work
    parts = _in_parts(entries, tuple(words.parts))
    is_for_operators = parts.keys() <= set(_OF_OPERATORS)
    link = f"{base_url}/{'operator/staff' if is_for_operators else 'work'}"
    subject = words.subject.render(count=sum(map(len, parts.values())))
    if form is not Form.MAIL:
        return Text(subject, f"{subject}\n{link}")
    paragraphs = [
        text for part, listed in parts.items() for text in (words.parts[part], *_list(listed, locale, base_url))
    ]
    body = words.body.render(parts="\n\n".join(paragraphs), is_for_operators=is_for_operators)
    return as_mail(Text(subject, body), locale, link, name)


def _in_parts(entries: Iterable[Entry], order: Sequence[str]) -> dict[str, list[Entry]]:
    """Divide the entries of the daily list by what is to be done, with the most overdue ones first. A case is listed
    only in the first part to which it belongs."""
    parts: dict[str, list[Entry]] = {part: [] for part in order}
    for entry in entries:
        event = entry[0].event
        parts[next((part for part in _OF_OPERATORS if event.endswith(part)), event)].append(entry)
    seen: set[str] = set()
    for part, listed in parts.items():
        parts[part] = sorted((each for each in listed if each[0].number not in seen), key=_days_late, reverse=True)
        seen |= {topic.number for topic, _ in listed if topic.number}
    return {part: listed for part, listed in parts.items() if listed}


def _days_late(entry: Entry) -> int:
    case_state = entry[0].case_state
    return case_state.late_days if case_state else 0


def _list(entries: Sequence[Entry], locale: str, base_url: str) -> Iterable[str]:
    """Render the entries of one part of the daily list, with a paragraph for each page to which they link. Entries for
    operators have no link, because the mail ends with one to their page."""
    by_link: dict[str, list[Entry]] = {}
    for entry in entries:
        by_link.setdefault(entry[0].link(base_url), []).append(entry)
    for link, listed in by_link.items():
        lines = [templates_of(locale).work.entry.render(_facts(entry, locale)) for entry in listed]
        if listed[0][0].event.endswith(_OF_OPERATORS):
            yield "\n".join(f"- {line}" for line in lines)
        else:
            # mails show these words as the link
            yield "\n".join([*lines, f"{listed[0][0].number or mail_words(locale).button}: {link}"])


def _facts(entry: Entry, locale: str) -> Mapping[str, Any]:
    topic, names = entry
    case_state, is_for_operators = topic.case_state, topic.event.endswith(_OF_OPERATORS)
    is_known = topic.event == _OF_SUPERVISORS and case_state is not None
    return {
        "kind": topic.event.partition(".")[0],
        "item": " ".join((in_language(names, locale) or topic.item or "").split()),
        "days": _days_late(entry),
        "officer": case_state.officer if is_known and case_state else "",
        "department": department_label(topic, locale) if is_for_operators else "",
        "number": (topic.number or "") if is_for_operators else "",
    }
