"""`python -m bench.processes.subscriber QUEUE` runs a department's subscriber that reads events from this queue.

For each filed case it prints a line with two values: the event's `time` as a Unix timestamp, and how many milliseconds
later the handler got the event.
"""

from __future__ import annotations

import os
import sys
from datetime import UTC, datetime

from cli.demo.stories import SECRET
from onehall.contracts.envelope import Envelope
from onehall.departments import ClientCredentials, Subscriber

DEPARTMENT = "civil-affairs"


def print_latency(envelope: Envelope) -> None:
    age = datetime.now(UTC) - envelope.time
    if envelope.type == "case.submitted":
        print(envelope.time.timestamp(), age.total_seconds() * 1000, flush=True)


def main() -> None:
    broker = os.environ["AMQP_URI"].rpartition("@")[2]
    client = ClientCredentials(os.environ["ONEHALL_BASE_URL"], f"dept-{DEPARTMENT}", SECRET)
    Subscriber(f"amqp://{broker}", sys.argv[1], credentials=client).run(print_latency)


if __name__ == "__main__":
    main()
