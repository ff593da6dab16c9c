"""The entrypoints of bookings."""

from __future__ import annotations

from collections import deque
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from datetime import date
from typing import Final

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.rpc_delegation import RpcWith
from chassis.runtime.timer import on_due, timer
from onehall.contracts.errors import ServiceUnavailable
from services.cases.catalogue import store as catalogue_store
from services.cases.city import booking_impact
from services.cases.core.base import CITY, CasesBase, rpc_in_transaction
from services.cases.core.transaction import Transaction
from services.cases.hall_queue import (
    booking_check_in,
    booking_list,
    booking_notices,
    booking_notifications,
    booking_queries,
    booking_review,
    booking_times,
    bookings,
)

_REVIEWED: Final[deque[int]] = deque(maxlen=3)
"""The revisions of this process's last reviews. A review is repeated, for bookings that were not yet committed."""


@contextmanager
def _changing_city(service: CasesBase) -> Iterator[Transaction]:
    with service.transaction() as tx:
        yield tx
    # the clerk's next page shows the change. If this fails, the timer loads it
    with suppress(ServiceUnavailable):
        CITY.refresh(service.database, service.settings)


class BookingEntrypoints(CasesBase):
    get_free_times = rpc_in_transaction(booking_times.get_free_times)
    get_bookable_items = rpc_in_transaction(booking_times.get_bookable_items)
    get_booking = rpc_in_transaction(booking_queries.get_booking)
    get_own_bookings = rpc_in_transaction(booking_queries.get_own_bookings)
    get_booked_day = rpc_in_transaction(booking_list.get_booked_day)
    get_expected_visits = rpc_in_transaction(booking_list.get_expected_visits)
    record_caller_told = rpc_in_transaction(booking_list.record_caller_told)
    get_booking_notices = rpc_in_transaction(booking_notices.get_booking_notices)
    get_other_times = rpc_in_transaction(booking_queries.get_other_times)
    book_time = rpc_in_transaction(bookings.book)
    book_for_caller = rpc_in_transaction(bookings.book_for_caller)
    move_booking = rpc_in_transaction(bookings.move)
    cancel_booking = rpc_in_transaction(bookings.cancel)
    close_hall_day = RpcWith(_changing_city)(bookings.close_day)
    reopen_hall_day = RpcWith(_changing_city)(bookings.reopen_day)
    check_in = rpc_in_transaction(booking_check_in.check_in)
    check_in_person = rpc_in_transaction(booking_check_in.check_in_person)

    @on_due(booking_notifications.REMINDER)
    def on_booking_near(self, session: Session, due: Due) -> None:
        booking_notifications.remind(self.within(session), due)

    @on_due(booking_impact.RELOCATED)
    def on_hall_relocated(self, session: Session, due: Due) -> None:
        booking_review.announce_address(self.within(session), due)

    @on_due(booking_impact.REOPENED)
    def on_hall_day_reopened(self, session: Session, due: Due) -> None:
        bookings.mark_day(session, due.data["hall"], date.fromisoformat(due.data["day"]), closed=False)

    @timer(interval=30, wakes_on="catalogue_revision")
    def review_bookings(self) -> None:
        revision = CITY.refresh(self.database, self.settings).catalogue_revision
        if _REVIEWED.count(revision) == _REVIEWED.maxlen:
            return
        self._newest_catalogue()
        booking_review.review(self._open_review, lambda tx: catalogue_store.get_revision(tx.session) == revision)
        _REVIEWED.append(revision)

    @contextmanager
    def _open_review(self) -> Iterator[Transaction]:
        with self.database.transaction() as session:
            yield self.within(session)
