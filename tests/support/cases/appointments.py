"""A test driver for cases with appointments."""

from __future__ import annotations

from datetime import timedelta

from sqlalchemy import text

from chassis.db.job_scheduler import Due
from onehall.contracts.actors import SYSTEM
from onehall.contracts.envelope import Envelope
from services.cases.casework.appointments import commands as appointments
from services.cases.casework.progress import store as progress
from services.cases.casework.reminders import commands as reminders
from tests.support.cases.driver import CLERK, NOW, CaseDriver
from tests.support.cases.second_officer import Department
from tests.support.cases.transactions import transaction

VISIT = {"on": "2026-03-10", "time": "14:30", "place": "8 Renmin Road", "who": "Ms Li"}


class Visited(CaseDriver, Department):
    """An office with an accepted case."""

    now = NOW

    def __init__(self, database):
        super().__init__(database)
        self.number = self.file()
        self.act("accept", CLERK)

    def arrange(self, appointment=VISIT, reason="inspection", actor=None, **more):
        self.do(appointments.arrange, self.number, reason, appointment, actor=actor or self.approver, at=NOW, **more)

    def call_off(self, **more):
        self.do(appointments.call_off, self.number, actor=self.approver, at=NOW, **more)

    def case(self, at=NOW):
        return self.read_case(self.citizen, at)

    def event_data(self, kind="case.%"):
        found = text("SELECT body FROM outbox WHERE routing_key LIKE :kind AND body LIKE :number ORDER BY id")
        with self.database.transaction() as session:
            bodies = session.execute(found, {"kind": kind, "number": f"%{self.number}%"}).scalars()
            return [each.data for each in map(Envelope.from_json, bodies)]

    def appointment(self):
        with self.database.transaction() as session:
            return progress.list_appointments(transaction(session), [self.number]).get(self.number)

    def planned(self):
        found = text("SELECT due_at FROM schedule WHERE name = 'remind-appointment' AND key = :number")
        with self.database.transaction() as session:
            return session.execute(found, {"number": self.number}).scalar_one_or_none()

    def remind(self, days):
        self.do(reminders.remind_of_appointment, Due(self.number, NOW, {}), actor=SYSTEM, at=NOW + timedelta(days=days))
        return [each.until for each in self.event_data("reminder.appointment%")]
