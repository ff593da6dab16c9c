"""The RPC and event entrypoints for encounters, the times when somebody was served, and their ratings."""

from __future__ import annotations

from typing import Any

from chassis.db import cooldown_keys, rate_limits
from chassis.db.database import Session
from chassis.domain.responses.encounters import CaseEncounters
from chassis.runtime.event_handlers import on_event
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import timer
from chassis.util import clock
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import AccountErased, ApplicantJoined
from services.rating.base import RatingBase, rpc_in_transaction
from services.rating.encounters import (
    author_access,
    burst_detection,
    commands,
    queries,
    venue_corrections,
    venue_figures,
    venue_import,
    venues,
)
from services.rating.encounters.anonymous_store import with_new_request_ids
from services.rating.encounters.coercion_flags import Origin
from services.rating.encounters.pending_anonymous_ratings import change_rater


class EncounterEntrypoints(RatingBase):
    list_encounters = rpc_in_transaction(queries.list_encounters)

    @rpc
    def rate_encounter(
        self, shown: CaseEncounters, sequence: int | None, given: dict[str, Any], origin: dict[str, Any] | None = None
    ) -> dict[str, Any]:
        with self.transaction() as tx:
            return commands.rate_encounter(tx, shown, sequence, given, Origin(**origin or {}))

    change_rating = rpc_in_transaction(commands.change_rating)
    get_rating_by_code = rpc_in_transaction(author_access.get_rating_by_code)

    @rpc
    def reply_to_answer(self, code: str, action: str) -> dict[str, Any]:
        # new ids for the events, because the ids of the request could connect the rating to its author
        with with_new_request_ids(), self.transaction() as tx:
            return author_access.reply(tx, code, action)

    list_anonymous_ratings = rpc_in_transaction(queries.list_anonymous_ratings)
    list_rating_marks = rpc_in_transaction(queries.list_rating_marks)
    # in these names, a "place" is a venue
    add_place = rpc_in_transaction(venues.add_place)
    remove_place = rpc_in_transaction(venues.remove_place)
    list_places = rpc_in_transaction(venues.list_places)
    get_place = rpc_in_transaction(venues.get_place)
    get_place_name = rpc_in_transaction(venues.get_place_name)
    change_place = rpc_in_transaction(venues.change_place)
    get_own_place = rpc_in_transaction(venues.get_own_place)
    publish_places = rpc_in_transaction(venues.publish_places)
    import_places = rpc_in_transaction(venue_import.import_places)
    propose_place = rpc_in_transaction(venue_import.propose_place)
    correct_place = rpc_in_transaction(venue_corrections.correct_place)
    merge_places = rpc_in_transaction(venue_corrections.merge_places)
    list_all_places = rpc_in_transaction(venues.list_all_places)
    list_place_figures = rpc_in_transaction(venue_figures.list_place_figures)

    @rpc
    def rate_visit(self, place: str, given: dict[str, Any], origin: dict[str, Any]) -> dict[str, Any]:
        with self.transaction() as tx:
            return venues.rate_visit(tx, place, given, Origin(**origin))

    count_bursts = rpc_in_transaction(burst_detection.count_bursts)
    check_burst = rpc_in_transaction(burst_detection.check_burst)

    @on_event("case.submitted", "case.corrected", "case.supplied", "case.delivered")
    def on_served(self, session: Session, envelope: Envelope) -> None:
        commands.save_encounter(self.within(session), envelope)

    @on_event("work.delivery-undone", "work.documents-undone")
    def on_undone(self, session: Session, envelope: Envelope) -> None:
        commands.forget_encounter(session, envelope)

    # `at_once` handles each event in a transaction of its own. The handler locks several rows of a case that others may
    # be changing, so several events in one transaction could cause a deadlock.
    @on_event("applicant.joined", at_once=True)
    def on_applicant_joined(self, session: Session, envelope: Envelope) -> None:
        assert isinstance(envelope.data, ApplicantJoined)  # noqa: S101 - on_event selects by type
        commands.join_applicant(session, envelope)
        change_rater(self.within(session), envelope.data.former, envelope.data.applicant)

    @on_event("account.erased", at_once=True)
    def on_account_erased(self, session: Session, envelope: Envelope) -> None:
        assert isinstance(envelope.data, AccountErased)  # noqa: S101 - on_event selects by type
        change_rater(self.within(session), envelope.data.account, None)

    @timer(interval=300)
    def forget_tries(self) -> None:
        """Delete the rate limit buckets that are full again."""
        now = clock.now()
        with self.database.transaction() as session:
            rate_limits.remove_full(session, now)
            cooldown_keys.prune(session, now)
