"""The tables of the service `notify`, and the SQL statements that load and save messages."""

from __future__ import annotations

import json
from collections.abc import Sequence
from dataclasses import dataclass, fields
from datetime import date, datetime
from typing import Any

from sqlalchemy import (
    BigInteger,
    Boolean,
    Column,
    Date,
    DateTime,
    Integer,
    MetaData,
    Table,
    Text,
    delete,
    func,
    select,
    text,
    tuple_,
    update,
)
from sqlalchemy.dialects.postgresql import ARRAY, JSONB, UUID, insert

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.observability import tracing
from chassis.util import request_context
from onehall.contracts import security
from onehall.contracts.actors import is_company
from services.notify import template_versions
from services.notify.domain import BY_HAND, DEFAULT_CHANNELS, EXTRA_CHANNELS, TicketFacts
from services.notify.kinds.table import FOR_AGENTS, kind_of
from services.notify.kinds.topics import ACTION
from services.notify.preferences import digests
from services.notify.preferences import store as preference_store

CODE_MAIL = "code-mail"
CODE_SMS = "code-sms"
NOTICE_MAIL = "notice-mail"
NOTICE_SMS = "notice-sms"
STAFF_ROBOTS = "staff-robots"

metadata = MetaData()

preferences = Table(
    "preferences",
    metadata,
    Column("subject", Text, primary_key=True),
    Column("locale", Text),
    Column("channels", ARRAY(Text), nullable=False),
)

messages = Table(
    "messages",
    metadata,
    Column("id", UUID(as_uuid=False), primary_key=True),
    Column("event_id", UUID(as_uuid=False), nullable=False),
    Column("event", Text, nullable=False),
    Column("recipient", Text, nullable=False),
    Column("number", Text),
    Column("item", Text),
    Column("at", DateTime(timezone=True), nullable=False),
    Column("read_at", DateTime(timezone=True)),
    Column("change", Text),  # the kind of security change
    Column("notice", Text),  # the id with which the owner can reject the change
    Column("department", Text),  # for escalations: the department that handles the case
    Column("text_version", Integer),  # of a text that operators have changed
    Column("wording", Text),  # the shipped template's version
    Column("answer_by", Date),  # the last day for the answer, if it asks for one
    Column("is_helped", Boolean, nullable=False),  # whether somebody has acted for the recipient
    Column("ticket", JSONB),
    Column("on_behalf_of", Text),
    Column("awaits_agents", Boolean, nullable=False),  # it is still to be copied (`agent_notices`)
)

company_names = Table(
    "company_names",
    metadata,
    Column("company", Text, primary_key=True),
    Column("name", Text, nullable=False),
    Column("version", BigInteger, nullable=False),
)

deliveries = Table(
    "deliveries",
    metadata,
    Column("id", UUID(as_uuid=False), primary_key=True),
    Column("event_id", UUID(as_uuid=False), nullable=False),
    Column("event", Text, nullable=False),
    Column("recipient", Text, nullable=False),
    Column("channel", Text, nullable=False),
    Column("number", Text),
    Column("item", Text),
    Column("department", Text),
    Column("status", Text, nullable=False),
    Column("attempts", Integer, nullable=False),
    Column("created_at", DateTime(timezone=True), nullable=False),
    Column("next_attempt_at", DateTime(timezone=True), nullable=False),
    Column("locked_until", DateTime(timezone=True)),
    Column("last_error", Text),
    Column("sent_at", DateTime(timezone=True)),
    Column("provider", Text),
    Column("reference", Text),  # the id that the provider gave
    Column("text_version", Integer),  # of a text that operators have changed
    Column("halls", ARRAY(Text)),  # the halls whose officers print the letter
    Column("printed_at", DateTime(timezone=True)),
    Column("unanswered", Integer, nullable=False),  # attempts after which nobody knew whether it was sent
    Column("correlation_id", Text),  # of the request that caused the message
    Column("traceparent", Text),
    Column("ticket", JSONB),
    Column("on_behalf_of", Text),
)


@dataclass(frozen=True, slots=True)
class Notice:
    """What is saved when one event causes a message to one recipient. `recipient` is the id of an account. If the
    message asks for something, `answer_by` is the last day for the answer. `is_helped` says that somebody else has done
    for the recipient what the event reports. `on_behalf_of` is the company as whose member they get it, or the person
    as whose agent."""

    event_id: str
    event: str
    recipient: str
    at: datetime
    number: str | None = None
    item: str | None = None
    department: str | None = None
    answer_by: date | None = None
    is_helped: bool = False
    ticket: TicketFacts | None = None
    on_behalf_of: str = ""

    @property
    def is_for_agent(self) -> bool:
        return bool(self.on_behalf_of) and not is_company(self.on_behalf_of)

    @property
    def awaits_agents(self) -> bool:
        return self.event in FOR_AGENTS and not self.on_behalf_of and not is_company(self.recipient)


def set_language(session: Session, subject: str, locale: str) -> None:
    """Change the language in a person's preferences for messages. Do nothing if they have saved no preferences.

    Without preferences, people get messages in the language of their account.
    """
    session.execute(update(preferences).where(preferences.c.subject == subject).values(locale=locale))


_NOTICE_FIELDS = tuple(field.name for field in fields(Notice))

# one statement for all, because every event passes here and a round trip costs more than the work itself
_ADD_NOTIFICATION = Prepared(
    "tell",
    """
    WITH chosen AS (
        SELECT p.channels, p.topics -> :topic AS topic, p.digest
        FROM (SELECT) AS always LEFT JOIN preferences AS p ON p.subject = :recipient
    ), asked AS (
        SELECT channel, channel <> ALL (:by_hand) OR :is_by_letter AS is_for_this, CASE
            WHEN channel = ANY (:usual) THEN channel = ANY (COALESCE(channels, :usual))
            ELSE channel IN (SELECT channel FROM news_channels)
        END AS is_there
        FROM chosen
        CROSS JOIN LATERAL jsonb_array_elements_text(COALESCE(topic, to_jsonb(CAST(:usual AS text[])))) AS channel
    ), counting AS (
        SELECT channel FROM asked WHERE is_there AND is_for_this
        -- if no chosen channel is there any more that reaches people outside the inbox, the usual ones take its place.
        -- Whoever wants only letters gets no mails about what no letter is written for, unless they have to act
        UNION SELECT unnest(CAST(:usual AS text[]))
        WHERE EXISTS (SELECT FROM asked WHERE channel <> ALL (:usual)) AND NOT EXISTS (
            SELECT FROM asked WHERE is_there AND channel <> 'inbox' AND (is_for_this OR NOT :is_urgent)
        )
    ), requested AS (
        SELECT channel, digest FROM counting, chosen
        WHERE CASE WHEN channel = ANY (:usual) THEN channel ELSE 'mail' END = ANY (:channels)
    ), used AS (
        SELECT CASE
            WHEN channel <> 'inbox' AND :is_gathered THEN :gathered
            WHEN channel = 'mail' AND digest IS NOT NULL AND NOT :is_urgent THEN :listed
            ELSE channel
        END AS channel
        FROM requested
        -- news that demands action is always in the inbox, whatever the person has chosen
        UNION SELECT 'inbox' WHERE :is_urgent AND 'inbox' = ANY (:channels)
        UNION SELECT name FROM providers WHERE name = ANY (:extra) AND name = ANY (:channels)
            AND (:is_urgent OR EXISTS (SELECT FROM requested))
    ), message AS (
        INSERT INTO messages (
            id, event_id, event, recipient, number, item, department, at, answer_by, is_helped, wording, text_version,
            ticket, on_behalf_of, awaits_agents
        )
        SELECT gen_random_uuid(), CAST(:event_id AS uuid), :event, :recipient, :number, :item, :department,
            CAST(:at AS timestamptz), CAST(:answer_by AS date), CAST(:is_helped AS boolean), :wording, (
                SELECT version FROM message_texts AS own
                WHERE own.event = :event AND own.channel IN ('inbox', '') AND own.published_at IS NOT NULL
                ORDER BY own.channel DESC, own.published_at DESC, own.version DESC LIMIT 1
            ), CAST(:ticket AS jsonb), :on_behalf_of, CAST(:awaits_agents AS boolean)
        FROM used WHERE channel = 'inbox'
        ON CONFLICT DO NOTHING
    )
    INSERT INTO deliveries (
        id, event_id, event, recipient, channel, number, item, department, correlation_id, ticket, on_behalf_of,
        traceparent
    )
    SELECT gen_random_uuid(), CAST(:event_id AS uuid), :event,
        CASE WHEN channel = ANY (:by_hand) AND :on_behalf_of <> '' THEN :on_behalf_of ELSE :recipient END,
        channel, :number, :item, :department, :correlation_id, CAST(:ticket AS jsonb), :on_behalf_of, :traceparent
    FROM used WHERE channel <> 'inbox'
    ON CONFLICT DO NOTHING
    RETURNING channel
    """,
)


def backdate_deliveries(session: Session, notice: Notice) -> None:
    """Count the age of a notice's deliveries from its event, which may have waited in the broker."""
    session.execute(update(deliveries).where(deliveries.c.event_id == notice.event_id).values(created_at=notice.at))


def add_notification(session: Session, notice: Notice, channels: Sequence[str]) -> None:
    """Add a message to a person's inbox, and a pending delivery for each of `channels` on which they want this topic.

    `mail` in `channels` also stands for other channels that the recipient has chosen, such as text messages. Repeated
    calls add nothing. Deliveries about an escalation are not sent by themselves, but listed in a daily
    message by `services.notify.escalations`.
    """
    _ADD_NOTIFICATION.execute_with_next(session, _describe_notification(notice, channels))
    digests.plan_at_end(session)


def try_add_notification(session: Session, notice: Notice, channels: Sequence[str]) -> bool:
    """Do the same as `add_notification`, and return whether there are new deliveries. This costs a round trip."""
    added = _ADD_NOTIFICATION.execute(session, _describe_notification(notice, channels)).first()
    digests.plan_at_end(session)
    return added is not None


def _describe_notification(notice: Notice, channels: Sequence[str]) -> dict[str, Any]:
    row = {name: getattr(notice, name) for name in _NOTICE_FIELDS}
    kind = kind_of(notice.event)
    about = {
        "topic": kind.topic,
        "ticket": json.dumps(notice.ticket) if notice.ticket else None,
        "is_urgent": kind.topic == ACTION,
        "is_gathered": kind.is_in_work_digest,
        "listed": preference_store.LISTED_MAIL,
        "gathered": preference_store.LISTED_WORK,
        "is_by_letter": kind.is_by_letter and not notice.is_for_agent,
        "awaits_agents": notice.awaits_agents,
        "wording": template_versions.version_in_use(notice.event),
        "correlation_id": request_context.correlation_id.get(),
        "traceparent": tracing.current(),
    }
    traits = {"usual": list(DEFAULT_CHANNELS), "extra": list(EXTRA_CHANNELS), "by_hand": list(BY_HAND)}
    return row | about | traits | {"channels": list(channels)}


def add_department_notification(session: Session, notice: Notice) -> None:
    """Add a pending delivery to the group chat of a department's staff. `notice.recipient` is the department.

    If the department has no chat, this delivery ends at once. Escalations wait for the daily message, as
    in `add_notification`.
    """
    names = ("event_id", "event", "recipient", "number", "item")
    channel = preference_store.LISTED_CHAT if kind_of(notice.event).is_in_work_digest else STAFF_ROBOTS
    row = {name: getattr(notice, name) for name in names} | {"channel": channel, "traceparent": tracing.current()}
    session.execute(insert(deliveries).values(id=func.gen_random_uuid(), **row).on_conflict_do_nothing())


_MOVE = (
    text(
        """
        UPDATE messages AS m SET recipient = :recipient
        WHERE recipient = :former
            AND NOT EXISTS (SELECT FROM messages WHERE event_id = m.event_id AND recipient = :recipient)
        """
    ),
    text(
        """
        UPDATE deliveries AS d SET recipient = :recipient
        WHERE recipient = :former AND NOT EXISTS (
            SELECT FROM deliveries WHERE event_id = d.event_id AND recipient = :recipient AND channel = d.channel
        )
        """
    ),
    text("UPDATE messages SET on_behalf_of = :recipient WHERE on_behalf_of = :former AND on_behalf_of <> ''"),
    text("UPDATE deliveries SET on_behalf_of = :recipient WHERE on_behalf_of = :former AND on_behalf_of <> ''"),
)


def move(session: Session, previous: str, recipient: str) -> None:
    """Move the messages and deliveries of an account to another one, and delete the preferences of the previous
    account.

    An event may have been handled again since an earlier call. The other account then has its message already, and gets
    no second one.
    """
    for statement in _MOVE:
        session.execute(statement, {"former": previous, "recipient": recipient})
    digests.move(session, previous, recipient)
    forget(session, previous)


def forget(session: Session, recipient: str) -> None:
    """Delete a person's messages, preferences and pending deliveries, and their agents' copies.

    A message that is being sent at this moment may still arrive.
    """
    # locked first, as when somebody saves preferences
    session.execute(delete(preferences).where(preferences.c.subject == recipient))
    digests.forget(session, recipient)
    for table in (messages, deliveries):
        is_copy = (table.c.on_behalf_of == recipient) & (table.c.on_behalf_of != "")
        session.execute(delete(table).where((table.c.recipient == recipient) | is_copy))
    preference_store.forget(session, recipient)


def add_code(session: Session, event_id: str, event: str, challenge: str, channel: str) -> None:
    """Add a pending delivery for a one-time code. Repeated events add nothing. A code is sent whatever the person's
    preferences are."""
    row = {"event_id": event_id, "event": event, "recipient": challenge, "traceparent": tracing.current()}
    session.execute(
        insert(deliveries).values(id=func.gen_random_uuid(), channel=channel, **row).on_conflict_do_nothing()
    )


def add_notice(session: Session, notice: Notice, change: str, alert: str, sends: Sequence[tuple[str, str]]) -> None:
    """Add a security notice to a person's inbox, and a pending delivery for each pair of a channel and a recipient in
    `sends`. Repeated calls add nothing.

    Security notices are sent whatever the person's preferences are.
    """
    event: dict[str, Any] = {"event_id": notice.event_id, "event": notice.event}
    if change != security.RECOVERY_LINK:
        row = event | {"recipient": notice.recipient, "at": notice.at, "change": change, "notice": alert}
        row |= {"wording": template_versions.version_in_use(notice.event, change)}
        session.execute(insert(messages).values(id=func.gen_random_uuid(), **row).on_conflict_do_nothing())
    for channel, recipient in sends:
        row = event | {"recipient": recipient, "channel": channel, "traceparent": tracing.current()}
        session.execute(insert(deliveries).values(id=func.gen_random_uuid(), **row).on_conflict_do_nothing())


def list_messages(session: Session, recipient: str, after: tuple[datetime, str] | None, limit: int) -> Sequence[Any]:
    """List the messages in a person's inbox, the newest first. `after` is the time and the id of the last message on
    the previous page, if there is one."""
    company = select(company_names.c.name).where(company_names.c.company == messages.c.on_behalf_of)
    query = select(messages, company.label("company_name")).where(messages.c.recipient == recipient)
    if after is not None:
        query = query.where(tuple_(messages.c.at, messages.c.id) < after)
    return session.execute(query.order_by(messages.c.at.desc(), messages.c.id.desc()).limit(limit)).all()


def mark_read(session: Session, recipient: str, message_id: str) -> bool:
    """Mark a message as read. Return False if the recipient has no such message.

    A message that was read before keeps the time of the first reading.
    """
    statement = (
        update(messages)
        .where(messages.c.id == message_id, messages.c.recipient == recipient)
        .values(read_at=func.coalesce(messages.c.read_at, func.now()))
        .returning(messages.c.id)
    )
    return session.execute(statement).scalar() is not None
