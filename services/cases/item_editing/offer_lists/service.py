"""The entrypoints of departments' lists."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.timer import on_due
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.item_editing.offer_lists import commands, jobs, queries, review, upload


class OfferListEntrypoints(CasesBase):
    get_offer_lists = rpc_in_transaction(queries.get_offer_lists)
    get_listed_item = rpc_in_transaction(queries.get_listed_item)
    get_offer_faults = rpc_in_transaction(upload.get_offer_faults)
    save_unread_cells = rpc_in_transaction(upload.save_unread_cells)
    save_offer_rows = rpc_in_transaction(upload.save_offer_rows)
    get_offer_list = rpc_in_transaction(queries.get_offer_list)
    get_offer_list_summary = rpc_in_transaction(queries.get_offer_list_summary)
    get_offer_list_review = rpc_in_transaction(review.get_offer_list_review)
    get_offer_export = rpc_in_transaction(queries.get_offer_export)
    approve_offer_list = rpc_in_transaction(commands.approve_offer_list)
    check_offer_list = rpc_in_transaction(commands.check_offer_list)
    cancel_offer_list = rpc_in_transaction(commands.cancel_offer_list)
    cancel_offer = rpc_in_transaction(commands.cancel_offer)

    @on_due(jobs.ANNOUNCE)
    def on_offers_due(self, session: Session, due: Due) -> None:
        jobs.announce(self.within(session), due)

    @on_due(jobs.CLEAN_UP)
    def on_offer_list_due(self, session: Session, due: Due) -> None:
        jobs.clean_up(self.within(session), due)
