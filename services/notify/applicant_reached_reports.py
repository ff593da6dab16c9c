"""Reports to `cases` whether its requests, questions, notices of a step and decisions have reached the applicants.
If not, an officer calls them, and a case does not lapse.

The result follows from the stored messages and deliveries, and `messages.reach` is what was reported last. So a
report that fails is repeated, and a mail that bounces days later changes the result.
"""

from __future__ import annotations

import logging
from collections.abc import Callable, Collection, Mapping, Sequence
from typing import Any, Final, Protocol

from sqlalchemy import text

from chassis.db.database import Database
from services.notify.contact_and_case_client import Contact
from services.notify.domain import EXTRA_CHANNELS
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.kinds.table import REMINDERS, REQUESTS

log = logging.getLogger(__name__)

BATCH: Final = 100

_QUESTION: Final = "question.asked"
_STEP: Final = "reminder.step-due"
_TOPICS: Final = {_QUESTION: "question", _STEP: "step"}
"""All other watched events are decisions."""
_NEEDS_CALL: Final = ("unreached", "offline")
"""`offline` is the result of a question whose recipients cannot sign in. No message has its text."""

# `m` are the applicant's message `own` and its copies for a company's members or for agents, and `d` their deliveries
_COPIES: Final = """
    messages AS m LEFT JOIN deliveries AS d ON d.event_id = m.event_id AND d.recipient = m.recipient
        AND d.channel <> ALL (CAST(:extra AS text[]))
"""
_IS_COPY: Final = "m.event_id = own.event_id AND own.recipient IN (m.recipient, m.on_behalf_of)"
# every member who got a copy has left, and the copies have gone with them
_HAS_NO_READER: Final = "bool_and(starts_with(m.recipient, 'company:') AND d.id IS NULL)"

# The latest request of a case and its reminders count together, and the newest of these messages has the result. It is
# pending while a message may still arrive, but for one day at most. A notice on an extra channel may never be seen.
# Deliveries are deleted after some time, which does not change a result. A company is reached if any member is
_CHANGED = text(
    f"""
    SELECT CAST(newest.id AS text) AS id, newest.number, result.reach
    FROM messages AS newest
    CROSS JOIN LATERAL (
        SELECT max(at) FILTER (WHERE event <> ALL (CAST(:reminders AS text[]))) AS requested_at, max(at) AS last_at
        FROM messages
        WHERE recipient = newest.recipient AND number = newest.number AND event = ANY (CAST(:asking AS text[]))
    ) AS times
    CROSS JOIN LATERAL (
        SELECT CASE
            WHEN bool_or(m.read_at IS NOT NULL OR d.status IN ('sent', 'delivered')) THEN 'reached'
            WHEN count(d.id) = 0 AND newest.reach = 'reached' THEN 'reached'
            WHEN {_HAS_NO_READER} THEN 'unreached'
            WHEN bool_and(d.status = 'failed') OR min(m.at) < now() - interval '1 day'
                OR newest.answer_by <= current_date THEN 'unreached'
            ELSE 'pending'
        END AS reach
        FROM messages AS own JOIN ({_COPIES}) ON {_IS_COPY}
        WHERE own.recipient = newest.recipient AND own.number = newest.number
          AND m.event = ANY (CAST(:asking AS text[]))
          AND m.at >= coalesce(times.requested_at, '-infinity')
    ) AS result
    WHERE newest.answer_by >= current_date - 1 AND newest.event = ANY (CAST(:asking AS text[]))
      AND newest.at = times.last_at AND coalesce(newest.on_behalf_of, '') = ''
      AND result.reach IS DISTINCT FROM newest.reach
    ORDER BY newest.answer_by, newest.id LIMIT :batch
    """  # noqa: S608 - no value is in it
)

# the events of the index `messages_watched`
_IS_WATCHED: Final = (
    "event IN ('question.asked', 'case.approved', 'case.refused', 'case.not-accepted', 'case.answered',"
    " 'case.acknowledged', 'reminder.step-due')"
)

# Only the latest question or decision of a case counts, and the latest notice of a step, which can be open beside a
# question. There are many decisions, so one that has arrived is checked again only after a bounce. Steps and decisions
# wait longer, so that a letter can be printed after a weekend. Old messages without a saved result cause no calls
_CHANGED_CALLS = text(
    f"""
    WITH watched AS (
        SELECT id FROM messages
        WHERE {_IS_WATCHED} AND reach IS DISTINCT FROM 'reached' AND at > now() - interval '30 days'
        UNION SELECT messages.id FROM deliveries JOIN messages USING (event_id, event)
        WHERE {_IS_WATCHED} AND last_error LIKE 'undelivered%' AND created_at > now() - interval '30 days'
    )
    SELECT CAST(own.id AS text) AS id, own.number, own.event, own.reach AS previous, result.reach, result.readers
    FROM watched JOIN messages AS own USING (id)
    CROSS JOIN LATERAL (
        SELECT array_agg(DISTINCT m.recipient) AS readers, CASE
            WHEN bool_or(m.read_at IS NOT NULL) THEN 'reached'
            WHEN own.reach = 'offline' THEN 'offline'
            WHEN bool_or(d.status IN ('sent', 'delivered')) THEN 'reached'
            WHEN bool_and(d.status = 'failed')
                OR own.at < now() - make_interval(days => CASE own.event WHEN :question THEN 1 ELSE 5 END)
                THEN 'unreached'
            ELSE 'pending'
        END AS reach
        FROM {_COPIES} WHERE {_IS_COPY}
    ) AS result
    WHERE coalesce(own.on_behalf_of, '') = '' AND result.reach IS DISTINCT FROM own.reach
      AND (own.reach IS NOT NULL OR own.on_behalf_of IS NOT NULL OR own.at > now() - interval '1 day')
      AND NOT EXISTS (
          SELECT FROM messages WHERE recipient = own.recipient AND number = own.number AND at > own.at AND {_IS_WATCHED}
            AND (event = :step) = (own.event = :step)
      )
    ORDER BY own.at, own.id LIMIT :batch
    """  # noqa: S608 - no value is in it
)
_SAVE = text(
    """
    UPDATE messages SET reach = reported.reach
    FROM unnest(CAST(:ids AS uuid[]), CAST(:results AS text[])) AS reported (id, reach)
    WHERE messages.id = reported.id
    """
)


class Directory(Protocol):
    def contacts(self, subjects: Collection[str]) -> Mapping[str, Contact]: ...

    def report_reached(self, results: Mapping[str, str], about: str) -> None: ...


def report_changes(database: Database, report: Callable[[Mapping[str, str]], None]) -> bool:
    """Call `report` with the requests' changed results, by case number. Return whether there may be more."""
    values = {"asking": REQUESTS, "reminders": list(REMINDERS), "extra": list(EXTRA_CHANNELS), "batch": BATCH}
    with database.transaction() as session:
        changed = session.execute(_CHANGED, values).all()
    if not changed:
        return False
    try:
        report({row.number: row.reach for row in changed})
    except ApiUnavailable as error:
        log.warning("whether %d requests have reached their applicants cannot be reported now: %s", len(changed), error)
        return False
    with database.transaction() as session:
        session.execute(_SAVE, {"ids": [row.id for row in changed], "results": [row.reach for row in changed]})
    return len(changed) == BATCH


def report_call_tasks(database: Database, directory: Directory) -> bool:
    """Report the messages that need a call now, or no longer do. Return whether there may be more."""
    values = {"question": _QUESTION, "step": _STEP, "extra": list(EXTRA_CHANNELS), "batch": BATCH}
    with database.transaction() as session:
        changed = session.execute(_CHANGED_CALLS, values).all()
    if not changed:
        return False
    results = {row.id: row.reach for row in changed}
    try:
        results |= dict.fromkeys(_list_offline(changed, directory), "offline")
        for about, report in _group_reports(changed, results).items():
            directory.report_reached(report, about)
    except ApiUnavailable as error:
        log.warning("whether %d messages need a call cannot be reported now: %s", len(changed), error)
        return False
    with database.transaction() as session:
        session.execute(_SAVE, {"ids": list(results), "results": list(results.values())})
    return len(changed) == BATCH


def _list_offline(changed: Sequence[Any], directory: Directory) -> list[str]:
    """Return the ids of the new questions whose recipients have neither an email address nor a phone to sign in."""
    questions = [row for row in changed if row.event == _QUESTION and row.previous is None]
    readers = sorted({reader for row in questions for reader in row.readers})
    online: set[str] = set()
    for start in range(0, len(readers), BATCH):
        contacts = directory.contacts(readers[start : start + BATCH])
        online.update(account for account, contact in contacts.items() if contact.has_address)
    return [row.id for row in questions if online.isdisjoint(row.readers)]


def _group_reports(changed: Sequence[Any], results: Mapping[str, str]) -> dict[str, dict[str, str]]:
    """`cases` assumes that a message arrives, so that result costs no request, except for a step."""
    reports: dict[str, dict[str, str]] = {}
    for row in changed:
        about = _TOPICS.get(row.event, "decision")
        if results[row.id] in _NEEDS_CALL:
            reports.setdefault(about, {})[row.number] = "unreached"
        elif row.previous in _NEEDS_CALL or (row.event == _STEP and results[row.id] == "reached"):
            # the reminder of a step can arrive although its first notice did not
            reports.setdefault(about, {})[row.number] = "reached"
    return reports
