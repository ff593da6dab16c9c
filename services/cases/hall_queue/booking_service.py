"""The entrypoints of bookings."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.timer import on_due
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.hall_queue import booking_check_in, booking_notifications, booking_queries, booking_times, bookings


class BookingEntrypoints(CasesBase):
    get_free_times = rpc_in_transaction(booking_times.get_free_times)
    get_booking = rpc_in_transaction(booking_queries.get_booking)
    get_own_bookings = rpc_in_transaction(booking_queries.get_own_bookings)
    get_booked_day = rpc_in_transaction(booking_queries.get_booked_day)
    book_time = rpc_in_transaction(bookings.book)
    book_for_caller = rpc_in_transaction(bookings.book_for_caller)
    move_booking = rpc_in_transaction(bookings.move)
    cancel_booking = rpc_in_transaction(bookings.cancel)
    close_hall_day = rpc_in_transaction(bookings.close_day)
    reopen_hall_day = rpc_in_transaction(bookings.reopen_day)
    check_in = rpc_in_transaction(booking_check_in.check_in)
    check_in_person = rpc_in_transaction(booking_check_in.check_in_person)

    @on_due(booking_notifications.REMINDER)
    def on_booking_near(self, session: Session, due: Due) -> None:
        booking_notifications.remind(self.within(session), due)
