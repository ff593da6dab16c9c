"""The service whose handling of events is measured. For each event it writes one row, like the simple consumer with
which it is compared."""

from sqlalchemy import text

from chassis.db.database import Session
from chassis.runtime.event_handlers import on_event
from chassis.runtime.service import Service
from onehall.contracts.envelope import Envelope

_ADD = text("INSERT INTO bench_effects (event_id) VALUES (:event_id)")


class ConsumerService(Service):
    # any service that gets events of `cases` could have its name here
    name = "rating"

    @on_event("case.submitted", "case.accepted")
    def on_step(self, session: Session, envelope: Envelope) -> None:
        session.execute(_ADD, {"event_id": envelope.id})
