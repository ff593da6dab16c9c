"""The relay writes the same bytes to the broker that pika itself would send."""

import uuid
from datetime import UTC, datetime

import pytest
from pika import frame
from pika.spec import Basic, BasicProperties

from chassis.relay.batch_publish import Connection
from chassis.relay.outbox_model import Row

MAX_BODY_BYTES = 100


class Channel:
    channel_number = 3


class RecordingConnection(Connection):
    """A connection to the broker that is never really made. It keeps the bytes that are written to it."""

    def __init__(self):
        self._body_max_length = MAX_BODY_BYTES
        self.written = b""

    def _output_marshaled_frames(self, marshaled_frames):
        self.written += b"".join(marshaled_frames)


def expected(exchange, routing_key, row, headers=None):
    properties = BasicProperties(
        content_type="application/cloudevents+json", delivery_mode=2, message_id=row.event_id, headers=headers
    )
    body = row.body.encode()
    frames = [
        frame.Method(3, Basic.Publish(exchange=exchange, routing_key=routing_key, mandatory=True)),
        frame.Header(3, len(body), properties),
        *(frame.Body(3, body[at : at + MAX_BODY_BYTES]) for at in range(0, len(body), MAX_BODY_BYTES)),
    ]
    return b"".join(frame.marshal() for frame in frames)


def row(body):
    return Row(1, str(uuid.uuid4()), "case.submitted.a.b.c.d", body, datetime.now(UTC))


@pytest.mark.parametrize("body", ["{}", "x" * MAX_BODY_BYTES, "字" * MAX_BODY_BYTES])
def test_an_event_goes_by_its_routing_key(body):
    connection, rows = RecordingConnection(), [row(body), row(body + "y")]
    connection.publish(Channel, "cases.events", rows)
    assert connection.written == b"".join(expected("cases.events", one.routing_key, one) for one in rows)


def test_replayed_event_goes_to_its_queue_with_the_replay_header():
    connection, again = RecordingConnection(), row("{}")
    connection.publish_to(Channel, "dept.a.b", [again], "42")
    assert connection.written == expected("dept.a.b.back", "dept.a.b", again, {"onehall-replay": "42"})


def test_empty_batch_writes_nothing():
    connection = RecordingConnection()
    connection.publish(Channel, "cases.events", [])
    assert connection.written == b""
