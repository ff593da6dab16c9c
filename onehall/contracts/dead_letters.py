"""Reads dead letters, the events that a subscriber could not handle, and gives an id to each. The platform and the
clients of departments both use this.

A dead letter may be a message that nobody can read. It must not get lost, so nothing is acknowledged here.
"""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from hashlib import sha256
from typing import Any, Final

RETRY: Final = "retry"
DROP: Final = "drop"
"""What the owner of a subscription can do with its dead letters: put them back into the queue, or delete them."""

_ID = re.compile(r"[!-~]{1,64}")
_INACTIVITY_SECONDS = 10.0


def id_in(body: bytes) -> str:
    """Return the id of the event in a message, even if this version cannot read the rest. A message without an id gets
    one that is computed from its bytes, so that everybody names it in the same way."""
    try:
        found = json.loads(body)["id"]
    except ValueError, KeyError, TypeError, RecursionError:
        found = None
    return found if isinstance(found, str) and _ID.fullmatch(found) else f"sha256-{sha256(body).hexdigest()[:16]}"


def take(channel: Any, queue: str, most: int) -> Iterator[tuple[Any, Any, bytes]]:
    """Read the messages that are in a queue now, at most `most`. Yield each as method, properties and body. Nobody else
    can read them until `channel` (a `BlockingChannel` of pika) closes. Then they return to the queue."""
    method, properties, body = channel.basic_get(queue)
    if method is None:
        return
    yield method, properties, body
    left = min(method.message_count, most - 1)
    if not left:
        return
    # `basic_get` for each message would take minutes if there are thousands
    channel.basic_qos(prefetch_count=left)
    for method, properties, body in channel.consume(queue, inactivity_timeout=_INACTIVITY_SECONDS):
        if method is None:
            # somebody else has taken the rest
            break
        yield method, properties, body
        left -= 1
        if not left:
            break
    channel.cancel()
