"""A service whose handler does what the number of the case says. It shows how the bus deals with failures.

It fails if the number begins with `fail`, and with `once` only at the first attempt. Numbers with `told` add a row to
the table `an_effect`. For numbers with `told-bad`, the second event fails while the file ONEHALL_TEST_BROKEN exists.
"""

import encodings.punycode
import os
from pathlib import Path

from sqlalchemy import text

import chassis.runtime.consumer
import chassis.runtime.rpc
import chassis.runtime.timer
from chassis.runtime.event_handlers import on_event
from chassis.runtime.rpc import rpc

# scheduled events run only when their timer is woken. `@on_due` reads this when the service is imported
chassis.runtime.timer._DUE_SECONDS = 86_400

from services.rating.service import RatingService  # noqa: E402

attempts = set()

# read the RPC queue again at every turn, and not only after a silence, to show that no request is lost by it
chassis.runtime.rpc._SILENCE_SECONDS = 0.0
chassis.runtime.consumer._WAIT_SECONDS = 0.2
# decoding a large message as punycode would block the service for minutes. A test sees an exit without a stopwatch
encodings.punycode.punycode_decode = lambda *_: os._exit(1)


class FailingRatingService(RatingService):
    @on_event("case.closed")
    def on_case_closed(self, session, envelope):
        if envelope.subject.startswith("fail"):
            raise ZeroDivisionError
        if envelope.subject.startswith("once") and envelope.id not in attempts:
            attempts.add(envelope.id)
            raise ZeroDivisionError
        if envelope.subject.startswith("interrupted") and envelope.id not in attempts:
            attempts.add(envelope.id)
            raise KeyboardInterrupt
        if envelope.subject.startswith("told"):
            record_effect(session, envelope)

    @on_event("evidence.answered")
    def on_evidence_answered(self, session, envelope):
        raise ZeroDivisionError

    @rpc
    def get_letters(self, count):
        return "x" * count


def record_effect(session, envelope):
    values = {"subject": envelope.subject, "sequence": envelope.sequence}
    session.execute(text("INSERT INTO an_effect (subject, sequence) VALUES (:subject, :sequence)"), values)
    is_bad = envelope.subject.startswith("told-bad") and envelope.sequence == 2
    if is_bad and Path(os.environ["ONEHALL_TEST_BROKEN"]).exists():
        raise ZeroDivisionError
