"""Erases what staff have typed into a notice, and the names that it has taken from the application."""

from __future__ import annotations

from chassis.domain.text_placeholders import ERASED
from services.cases.core.transaction import Transaction
from services.cases.documents import seal_queue
from services.cases.documents.notices import store


def erase_texts(tx: Transaction, number: str, sequence: int) -> None:
    """The sealed file has the texts, too, so it is deleted. The changed notice gets no seal, because the office has
    never issued it. An unreadable notice is deleted, because its key may be found again."""
    notice = store.load(tx.session, tx.ciphers.notices, number).get(sequence)
    if notice is None:
        return
    seal_queue.withdraw(tx.session, [notice.id], "changed", tx.now)
    content = notice.content
    if content is None:
        store.delete(tx.session, notice.id)
        return
    if content["note"]:
        content["note"] = ERASED
    for requested in content["missing"]:
        if requested["text"]:
            requested["text"] = ERASED
    store.update(tx.session, tx.ciphers.notices, notice.id, content)


def erase_name(tx: Transaction, number: str, name: str) -> None:
    """A notice that has this name loses its sealed file, as in `erase_texts`."""
    for notice in store.load(tx.session, tx.ciphers.notices, number).values():
        content = notice.content
        if content is None or name not in (content["applicant"], content["named"]):
            continue
        seal_queue.withdraw(tx.session, [notice.id], "changed", tx.now)
        if content["applicant"] == name:
            content["applicant"] = ERASED
        if content["named"] == name:
            content["named"] = ERASED
        store.update(tx.session, tx.ciphers.notices, notice.id, content)
