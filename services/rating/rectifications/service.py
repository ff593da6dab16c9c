"""The RPC entrypoints for rectifications, the work that follows bad ratings."""

from __future__ import annotations

from typing import Any

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.rpc import rpc
from chassis.runtime.timer import on_due, timer
from services.rating.base import RatingBase, rpc_in_transaction
from services.rating.rectifications import anonymous_follow_up, commands, queries, review_reassignment, staff_notices


class RectificationEntrypoints(RatingBase):
    list_rectifications = rpc_in_transaction(queries.list_rectifications)
    get_rectification = rpc_in_transaction(queries.get_rectification)
    get_rectification_of_case = rpc_in_transaction(queries.get_rectification_of_case)

    @rpc
    def act_on_rectification(
        self,
        rectification: str,
        action: str,
        note: str | None = None,
        decision: str | None = None,
        revision: int | None = None,
    ) -> dict[str, Any]:
        with self.transaction() as tx:
            return queries.describe_after(tx, commands.act(tx, rectification, action, note, decision, revision), action)

    @on_due(commands.LIMIT)
    def on_rectification_limit(self, session: Session, due: Due) -> None:
        commands.reach_limit(self.within(session), due)

    @on_due(anonymous_follow_up.ASK)
    def on_raters_asked(self, session: Session, due: Due) -> None:
        anonymous_follow_up.emit(self.within(session), due)

    @on_due(staff_notices.OF_ANONYMOUS)
    def on_anonymous_ratings_waiting(self, session: Session, due: Due) -> None:
        staff_notices.notify_of_anonymous(self.within(session), due)

    @timer(interval=60)
    def reassign_reviews(self) -> None:
        """A timer, because a replica that does not know a handover yet may still begin such a review."""
        if self.places.successors:
            with self.database.transaction() as session:
                review_reassignment.reassign_reviews(self.within(session))
