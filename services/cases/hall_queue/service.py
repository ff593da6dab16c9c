"""The entrypoints of tickets and counters, with those of bookings."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.timer import on_due
from services.cases.core.base import rpc_in_transaction
from services.cases.hall_queue import (
    board,
    counter_actions,
    counter_states,
    kiosks,
    retention,
    statistics,
    store,
    ticket_machines,
    tickets,
)
from services.cases.hall_queue.booking_service import BookingEntrypoints


class HallQueueEntrypoints(BookingEntrypoints):
    take_ticket = rpc_in_transaction(tickets.take_ticket)
    set_ticket_priority = rpc_in_transaction(tickets.set_priority)
    return_ticket = rpc_in_transaction(tickets.return_ticket)
    give_up_ticket = rpc_in_transaction(tickets.give_up_ticket)
    get_queue = rpc_in_transaction(counter_actions.get_queue)
    choose_counter = rpc_in_transaction(counter_actions.choose_counter)
    set_counter_state = rpc_in_transaction(counter_actions.set_counter_state)
    call_next = rpc_in_transaction(counter_actions.call_next)
    call_again = rpc_in_transaction(counter_actions.call_again)
    finish_ticket = rpc_in_transaction(counter_actions.finish_ticket)
    begin_visit = rpc_in_transaction(counter_actions.begin_visit)
    get_board = rpc_in_transaction(board.get_board)
    get_ticket_status = rpc_in_transaction(board.get_ticket_status)
    issue_ticket = rpc_in_transaction(ticket_machines.issue_ticket)
    report_ticket = rpc_in_transaction(ticket_machines.report_ticket)
    get_booked_times = rpc_in_transaction(ticket_machines.get_booked_times)
    get_arrivals = rpc_in_transaction(ticket_machines.get_arrivals)
    confirm_kiosk = rpc_in_transaction(kiosks.confirm_kiosk)
    get_kiosks = rpc_in_transaction(kiosks.get_kiosks)
    revoke_kiosk = rpc_in_transaction(kiosks.revoke_kiosk)
    get_hall_waits = rpc_in_transaction(statistics.get_hall_waits)
    get_hall_figures = rpc_in_transaction(statistics.get_hall_figures)

    @on_due(counter_states.IDLE_CHECK)
    def on_counters_idle(self, session: Session, due: Due) -> None:
        counter_states.pause_idle(self.within(session), due)

    @on_due(store.DAY_END)
    def on_hall_day_over(self, session: Session, due: Due) -> None:
        retention.end_day(session, due)

    @on_due(retention.ANONYMIZE)
    def on_ticket_retention_over(self, session: Session, due: Due) -> None:
        retention.anonymize_day(session, due)
