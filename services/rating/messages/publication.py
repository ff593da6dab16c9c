"""The public copy of a message: which texts it has, and what is checked before everybody can read them."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace

from chassis.domain.working_days import day_of
from onehall.contracts.errors import Fault, InvalidInput
from services.rating.feedback_tickets.domain import Entry, Ticket
from services.rating.messages import domain, store
from services.rating.messages.domain import Message
from services.rating.messages.pii_detection import ID_NUMBER, find_identifying
from services.rating.transaction import Transaction


@dataclass(frozen=True, slots=True)
class PublicText:
    """A question or an answer. If the answer was corrected, `text` is that of its last `correction`."""

    entry: Entry
    text: str
    correction: Entry | None = None


def list_texts(history: Sequence[Entry]) -> list[PublicText]:
    """Return the questions and answers that may be published. These are all up to the last answer."""
    texts: list[PublicText] = []
    last_answer = -1
    for entry in history:
        if not entry.text:
            continue
        if entry.action == "correct":
            texts[last_answer] = replace(texts[last_answer], text=entry.text, correction=entry)
        elif entry.action in ("begin", "ask", "answer"):
            texts.append(PublicText(entry, entry.text))
        if entry.action == "answer":
            last_answer = len(texts) - 1
    return texts[: last_answer + 1]


def require_checked(texts: Iterable[str], *, is_checked: bool) -> None:
    """Raise `InvalidInput` for an ID number, and for other words that may identify somebody unless the officer has
    checked them."""
    found = find_identifying(texts)
    if any(kind == ID_NUMBER for kind, _ in found):
        raise InvalidInput([Fault(pointer="/action", rule="identifying", value=ID_NUMBER)])
    if found and not is_checked:
        raise InvalidInput([Fault(pointer="/checked", rule="identifying", value=None)])


def save_copy(tx: Transaction, ticket: Ticket, texts: Sequence[PublicText]) -> None:
    entries = []
    for public in texts:
        entry = {"is_answer": public.entry.action == "answer", "on": day_of(public.entry.at).isoformat()}
        if public.correction is not None:
            entry["corrected_on"] = day_of(public.correction.at).isoformat()
        entries.append(entry | {"text": public.text})
    answer = texts[-1]
    signed = replace(ticket, department=(answer.correction or answer.entry).department or ticket.department)
    store.publish(tx.session, signed, entries, (day_of(ticket.created_at), day_of(answer.entry.at)), tx.now)


def remove_outdated_copy(tx: Transaction, message: Message) -> None:
    """Take a message off the public pages after a further answer, which may contradict the published one. It cannot
    simply be extended, because nobody has checked the new texts for personal data."""
    if message.publication == domain.PUBLISHED:
        store.unpublish(tx.session, message.id)
        store.save(tx.session, replace(message, publication=domain.WISHED))
