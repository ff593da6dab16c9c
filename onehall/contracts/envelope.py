"""The envelope of every event: CloudEvents 1.0 in structured JSON (https://github.com/cloudevents/spec), with our
extensions.

Extensions: `sequence` (integer from 1, per `source` and `subject`, without gaps), `channel`, `actor` (a role, not a
person), `hall` (the hall, for a step of a case at its counter), `program` (the client id of the department's own system
in which a step of a case was done), `traceparent` (W3C Trace Context), `correlationid` (the gateway's request).
"""

from __future__ import annotations

import json
from dataclasses import dataclass, fields
from datetime import UTC, datetime
from functools import cache
from typing import Any

from onehall.contracts.events import EVENT_OF, EVENT_OF_TYPE, Event, SubscriptionTested

CONTENT_TYPE = "application/cloudevents+json"
REPLAY_HEADER = "onehall-replay"
"""The header of a message whose event is replayed on request. It has the id of this request, so that nobody treats the
message as a duplicate."""

MAX_BYTES = 65_536
"""How many bytes an event can have at most. The CloudEvents specification requires every intermediary to forward 64
KiB. Most of our events are smaller than 1 KiB."""

MAX_TEXT = 1_000
"""How many characters a text in one attribute or field of an event can have at most. Numbers and codes are far
shorter."""


class UnreadableEvent(ValueError):
    """Raised when a message is not one of our events. Nobody can handle it, so it belongs in the dead-letter queue."""


@dataclass(frozen=True, slots=True)
class Envelope:
    """An event with everything that is sent with it. `data` is the event itself, and `time` is when the change was
    saved (UTC)."""

    id: str
    sequence: int
    time: datetime
    channel: str
    actor: str
    data: Event
    traceparent: str | None = None
    correlationid: str | None = None
    hall: str | None = None
    program: str | None = None

    @property
    def type(self) -> str:
        return self.data.type

    @property
    def source(self) -> str:
        return self.data.source

    @property
    def subject(self) -> str:
        return self.data.subject

    def to_dict(self) -> dict[str, Any]:
        envelope = {
            "specversion": "1.0",
            "id": self.id,
            "source": self.source,
            "type": self.type,
            "subject": self.subject,
            "time": self.time.astimezone(UTC).isoformat().replace("+00:00", "Z"),
            "datacontenttype": "application/json",
            "sequence": self.sequence,
            "channel": self.channel,
            "actor": self.actor,
            "hall": self.hall,
            "program": self.program,
            "traceparent": self.traceparent,
            "correlationid": self.correlationid,
            "data": self.data.to_data(),
        }
        # "optional attributes ... MUST NOT be null" (CloudEvents JSON format, section 2.2: unset is absent)
        return {name: value for name, value in envelope.items() if value is not None}

    def to_json(self) -> str:
        return json.dumps(self.to_dict(), ensure_ascii=False, separators=(",", ":"))

    @classmethod
    def from_json(cls, body: bytes | str) -> Envelope:
        """Read an event from its JSON text. Raise `UnreadableEvent` unless it is a complete event of `contracts.events`
        with the right types."""
        if len(body) > MAX_BYTES:
            raise UnreadableEvent(f"it is larger than {MAX_BYTES} bytes")
        try:
            return cls._from_dict(json.loads(body))
        except (ValueError, KeyError, TypeError, AttributeError, RecursionError) as error:
            raise UnreadableEvent(f"{type(error).__name__}: {error}") from error

    @classmethod
    def _from_dict(cls, envelope: dict[str, Any]) -> Envelope:
        is_test = envelope["type"] == SubscriptionTested.type
        known = SubscriptionTested if is_test else EVENT_OF_TYPE[envelope["type"]]
        data = _read_data(EVENT_OF.get((envelope["source"], known.type), known), envelope["data"])
        if (envelope["source"], envelope["subject"]) != (data.source, data.subject):
            raise ValueError("source or subject does not match data")
        sequence = envelope["sequence"]
        if type(sequence) is not int or sequence < 1:
            raise ValueError("sequence must be an integer from 1 on")
        return cls(
            id=_text("id", envelope["id"]),
            sequence=sequence,
            time=_read_time(envelope["time"]),
            channel=_text("channel", envelope["channel"]),
            actor=_text("actor", envelope["actor"]),
            data=data,
            traceparent=_optional_text("traceparent", envelope.get("traceparent")),
            correlationid=_optional_text("correlationid", envelope.get("correlationid")),
            hall=_optional_text("hall", envelope.get("hall")),
            program=_optional_text("program", envelope.get("program")),
        )


@cache
def _types_of_fields(event_class: type[Event]) -> dict[str, object]:
    return {field.name: field.type for field in fields(event_class)}


def _read_data(event_class: type[Event], data: dict[str, Any]) -> Event:
    known = _types_of_fields(event_class)  # type: ignore[arg-type]  # mypy sees the hash of an instance
    event = event_class(**{name: value for name, value in data.items() if name in known})
    for name, type_name in known.items():
        value = getattr(event, name)
        if type_name == "int":
            if type(value) is not int:
                raise ValueError(f"{name} must be an integer")
        elif type_name in ("Sealed", "LongText"):
            # `MAX_BYTES` limits its length
            if not isinstance(value, str) or not value:
                raise ValueError(f"{name} must be text")
        else:
            _text(name, value)
    return event


def _read_time(text: str) -> datetime:
    time = datetime.fromisoformat(text)
    if time.tzinfo is None:
        raise ValueError("time must have an offset from UTC (RFC 3339)")
    return time


def _text(name: str, value: object) -> str:
    if not isinstance(value, str) or not 0 < len(value) <= MAX_TEXT:
        raise ValueError(f"{name} must be text of 1 to {MAX_TEXT} characters")
    if "\0" in value:
        raise ValueError(f"{name} has a character that cannot be stored in a database")
    value.encode()  # half a surrogate pair is no text either, and UnicodeEncodeError is a ValueError
    return value


def _optional_text(name: str, value: object) -> str | None:
    return None if value is None else _text(name, value)
