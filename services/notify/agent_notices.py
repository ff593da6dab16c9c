"""Copies a person's notifications to their agents: guardians, and whoever has a mandate that covers the matter.

Only `identity` knows which mandates are in force. So a message is saved with `awaits_agents`, and a timer asks about
many at once: an outage delays no event and no applicant's message. The sender asks again before it sends a copy.

As for a company's members (`recipients`), a copy names the applicant in `on_behalf_of`, and counts when `cases` is told
whether a request has arrived.
"""

from __future__ import annotations

import logging
from collections.abc import Collection, Mapping, Sequence
from dataclasses import replace
from typing import Final, Protocol

from sqlalchemy import text

from chassis.db.database import Database
from services.notify import store
from services.notify.contact_and_case_client import Contact, Matter, share_addresses
from services.notify.domain import INBOX, NOTIFICATION_CHANNELS
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.kinds.table import kind_of
from services.notify.kinds.topics import ACTION

log = logging.getLogger(__name__)

BATCH: Final = 100

_WAITING: Final = text(
    """
    SELECT CAST(id AS text) AS id, CAST(event_id AS text) AS event_id, event, recipient, at, number, item, department,
        answer_by
    FROM messages WHERE awaits_agents ORDER BY at, messages.id LIMIT :batch
    """
)
# another replica may have copied a message meanwhile, or its recipient may have closed their account
_TAKE: Final = text(
    """
    UPDATE messages SET awaits_agents = false WHERE id IN (
        SELECT id FROM messages WHERE id = ANY (CAST(:ids AS uuid[])) AND awaits_agents FOR NO KEY UPDATE SKIP LOCKED
    )
    RETURNING CAST(id AS text)
    """
)


class Directory(Protocol):
    def agents(self, matters: Collection[Matter]) -> Mapping[Matter, Sequence[str]]: ...

    def contacts(self, subjects: Collection[str]) -> Mapping[str, Contact]: ...


def copy_to_agents(database: Database, directory: Directory) -> bool:
    """Copy one batch of messages. Return whether more may wait."""
    notices = _load_waiting(database)
    if not notices:
        return False
    try:
        agents = directory.agents({_build_matter(notice) for notice in notices.values()})
        contacts = _load_contacts(directory, agents)
    except ApiUnavailable as error:
        log.warning("the agents of %d messages cannot be looked up now: %s", len(notices), error)
        return False
    with database.transaction() as session:
        taken = set(session.scalars(_TAKE, {"ids": list(notices)}))
        for message_id, notice in notices.items():
            if message_id not in taken:
                continue
            for agent in agents.get(_build_matter(notice), ()):
                copy = replace(notice, recipient=agent, on_behalf_of=notice.recipient)
                store.add_notification(session, copy, _choose_channels(copy, contacts))
    return len(taken) == BATCH


def _load_waiting(database: Database) -> dict[str, store.Notice]:
    with database.transaction() as session:
        rows = session.execute(_WAITING, {"batch": BATCH}).all()
    notices = {}
    for row in rows:
        columns = dict(row._mapping)
        message_id = columns.pop("id")
        notices[message_id] = store.Notice(**columns)
    return notices


def _build_matter(notice: store.Notice) -> Matter:
    return Matter(notice.recipient, notice.item or "", notice.number)


def _load_contacts(directory: Directory, agents: Mapping[Matter, Sequence[str]]) -> dict[str, Contact]:
    people: set[str] = set()
    for matter, its_agents in agents.items():
        if its_agents:
            people.update((matter.account, *its_agents))
    subjects = sorted(people)
    contacts: dict[str, Contact] = {}
    for start in range(0, len(subjects), BATCH):
        contacts |= directory.contacts(subjects[start : start + BATCH])
    return contacts


def _choose_channels(copy: store.Notice, contacts: Mapping[str, Contact]) -> Sequence[str]:
    if kind_of(copy.event).topic != ACTION or share_addresses(contacts, copy.on_behalf_of, copy.recipient):
        return [INBOX]
    return NOTIFICATION_CHANNELS
