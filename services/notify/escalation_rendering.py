"""Renders the digest that lists escalations for staff once a working day."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from services.notify.domain import Form
from services.notify.kinds.definition import Audience, DigestPart, NotificationKind, Reference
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

Entry = tuple[Topic, ItemNames]


def render_work(entries: Sequence[Entry], locale: str, base_url: str, name: str, form: Form) -> Text:
    """Render the daily list of escalations. A mail has the whole list, and a shorter message only a subject and a
    link."""
    words = templates_of(locale).work
    parts = _in_parts(entries, tuple(words.parts))
    is_for_operators = all(_is_for_operators(listed[0]) for listed in parts.values())
    link = f"{base_url}/{'operator/staff' if is_for_operators else 'work'}"
    subject = words.subject.render(count=sum(map(len, parts.values())))
    if form is not Form.MAIL:
        return Text(subject, f"{subject}\n{link}")
    paragraphs = [
        text for part, listed in parts.items() for text in (words.parts[part], *_list(listed, locale, base_url))
    ]
    body = words.body.render(parts="\n\n".join(paragraphs), is_for_operators=is_for_operators)
    return as_mail(Text(subject, body), locale, link, name)


def _in_parts(entries: Sequence[Entry], order: Sequence[str]) -> dict[str, list[Entry]]:
    """Divide the entries of the daily list by what is to be done, with the most overdue ones first. A case is listed
    only in the first part to which it belongs."""
    parts: dict[str, list[Entry]] = {}
    for part in order:
        parts[part] = [(topic, names) for topic, names in entries if topic.kind.digest_part == part]
    seen: set[str] = set()
    for part, listed in parts.items():
        parts[part] = sorted((each for each in listed if each[0].number not in seen), key=_days_late, reverse=True)
        seen |= {topic.number for topic, _ in listed if topic.number}
    return {part: listed for part, listed in parts.items() if listed}


def _is_for_operators(entry: Entry) -> bool:
    topic, _ = entry
    return topic.kind.audience is Audience.OPERATORS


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
        if _is_for_operators(listed[0]):
            yield "\n".join(f"- {line}" for line in lines)
        else:
            # mails show these words as the link
            yield "\n".join([*lines, f"{listed[0][0].number or mail_words(locale).button}: {link}"])


def _name_overdue_work(kind: NotificationKind) -> str:
    """Return the word by which the template of an entry knows what is overdue."""
    if kind.is_about_rating:
        return "rectification"
    if kind.reference is Reference.MESSAGE:
        return "message"
    return "case"


def _facts(entry: Entry, locale: str) -> Mapping[str, Any]:
    topic, names = entry
    case_state, is_for_operators = topic.case_state, _is_for_operators(entry)
    is_known = topic.kind.digest_part is DigestPart.DEPARTMENT_CASES and case_state is not None
    return {
        "kind": _name_overdue_work(topic.kind),
        "item": " ".join((in_language(names, locale) or topic.item or "").split()),
        "days": _days_late(entry),
        "officer": case_state.officer if is_known and case_state else "",
        "department": department_label(topic, locale) if is_for_operators else "",
        "number": (topic.number or "") if is_for_operators else "",
    }
