"""The service `rating` with its general entrypoints. Those for encounters, statistics, messages, pictures and
rectifications are in their own folders."""

from __future__ import annotations

from functools import partial

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.diagnostics import table_checks
from chassis.domain import deadline_recalculation, staff_posts
from chassis.domain.calendars import published
from chassis.domain.city_replica_sync import CityFollower
from chassis.domain.responses.diagnostics import RatingFindings
from chassis.runtime.dead_letter_entrypoints import DeadLetterEntrypoints
from chassis.runtime.event_handlers import on_event
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import on_due, timer
from chassis.util import clock
from onehall.contracts.envelope import Envelope
from services.rating import default_ratings, diagnostics, nightly_jobs, queries
from services.rating.base import rpc_in_transaction
from services.rating.encounters import commands as encounter_commands
from services.rating.encounters import invitations
from services.rating.encounters.service import EncounterEntrypoints
from services.rating.feedback_tickets import commands as tickets
from services.rating.feedback_tickets import inherited_work, staff_departure
from services.rating.feedback_tickets import queries as ticket_queries
from services.rating.feedback_tickets.domain import MESSAGE, RECTIFICATION
from services.rating.key_entrypoints import KeyEntrypoints
from services.rating.messages import actions
from services.rating.messages.queries import SILENCE
from services.rating.messages.service import MessageEntrypoints
from services.rating.pictures.service import PictureEntrypoints
from services.rating.rectifications.service import RectificationEntrypoints
from services.rating.statistics.service import StatisticsEntrypoints
from services.rating.topics.service import TopicEntrypoints

KIND_OF_LIMIT = {tickets.limit_of(kind): kind for kind in (MESSAGE, RECTIFICATION)}
LIMITS = (*KIND_OF_LIMIT, SILENCE)
"""The names of the scheduled events for deadlines that are counted in working days."""


class RatingService(
    EncounterEntrypoints,
    StatisticsEntrypoints,
    MessageEntrypoints,
    PictureEntrypoints,
    RectificationEntrypoints,
    TopicEntrypoints,
    KeyEntrypoints,
    CityFollower,
    DeadLetterEntrypoints,
):
    name = "rating"

    get_work_counts = rpc_in_transaction(ticket_queries.count_work)
    get_rating = rpc_in_transaction(queries.get_rating)
    list_own_ratings = rpc_in_transaction(queries.list_own_ratings)
    get_picture = rpc_in_transaction(queries.get_picture)
    get_case_progress = rpc_in_transaction(queries.get_case_progress)

    @rpc
    def list_findings(self) -> RatingFindings:
        inspection = table_checks.Inspection(self.database, self.actor)
        return RatingFindings(
            findings=inspection.run(diagnostics.list_checks()),
            has_places_file=inspection.read(partial(table_checks.has_places_file, self.name)),
        )

    @on_event("case.closed")
    def on_case_closed(self, session: Session, envelope: Envelope) -> None:
        tx = self.within(session)
        invitations.invite_to_rate(tx, envelope)
        # do this last, because a rating also locks the row of the invitation before the encounter
        encounter_commands.save_encounter(tx, envelope)

    @on_event("external-case.closed")
    def on_external_case_closed(self, session: Session, envelope: Envelope) -> None:
        tx = self.within(session)
        invitations.invite_to_rate_external(tx, envelope)
        encounter_commands.save_external_closing(tx, envelope)

    @on_event("case.reopened")
    def on_case_reopened(self, session: Session, envelope: Envelope) -> None:
        invitations.wait_for_decision(self.within(session), envelope)

    @on_event("staff.appointed", "staff.left", at_once=True)
    def on_staff_changed(self, session: Session, envelope: Envelope) -> None:
        staff_departure.release_tickets(self.within(session), staff_posts.take(session, envelope))

    @on_due(staff_posts.GIVE_BACK)
    def on_left(self, session: Session, due: Due) -> None:
        staff_departure.release_tickets(self.within(session), due.key)

    def before_city_changes(self, session: Session) -> None:
        # with a places file, this service does not follow the announced handovers
        if self.settings.places_file is None:
            inherited_work.schedule_comparison(session, clock.now())

    @on_due(inherited_work.COMPARE)
    def on_city_changed(self, session: Session, due: Due) -> None:
        inherited_work.notify_successors(self.within(session), due)

    @on_due(inherited_work.ANNOUNCE)
    def on_inherited_work_due(self, session: Session, due: Due) -> None:
        inherited_work.announce(self.within(session), due)

    @timer(interval=deadline_recalculation.INTERVAL_SECONDS)
    def count_limits_anew(self) -> None:
        """Check regularly whether the calendar has changed. If it has, recalculate the deadlines of tickets (messages
        and rectifications)."""
        calendars = published(self.settings.calendar_file)
        if deadline_recalculation.is_in_force(self.database, calendars):
            deadline_recalculation.recalculate_outdated(self.database, calendars, LIMITS, self._recalculate_deadline)

    def _recalculate_deadline(self, session: Session, name: str, due: Due) -> None:
        tx = self.within(session)
        if name == SILENCE:
            actions.recalculate_reply_deadline(tx, tickets.lock(tx, MESSAGE, due.key), due)
        else:
            tickets.recalculate_deadline(tx, KIND_OF_LIMIT[name], due)

    @on_due(default_ratings.DEFAULT)
    def on_default_due(self, session: Session, due: Due) -> None:
        default_ratings.count_unrated(self.within(session), due)

    @on_due(invitations.REMINDER)
    def on_reminder_due(self, session: Session, due: Due) -> None:
        invitations.remind_to_rate(self.within(session), due)

    @on_due(nightly_jobs.NIGHT)
    def on_night(self, session: Session, due: Due) -> None:
        nightly_jobs.run_nightly_jobs(self.within(session), due)
