"""Deletes what `cases` keeps only for the use of somebody who has closed their account. Their cases stay,
except those that other sites have reported."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.util import clock
from services.cases.casework.reminders import store as reminders
from services.cases.casework.result_entries import store as result_entries
from services.cases.core.external_cases import store as external_cases
from services.cases.core.offers import store as offers
from services.cases.documents.attachments import unsent_files
from services.cases.documents.evidence.draft_cleanup import end_of_drafts
from services.cases.documents.records import retention as records
from services.cases.filing.drafts import store as drafts
from services.cases.hall_queue import retention as tickets
from services.cases.lists.my_cases import store as my_cases


def erase_account(session: Session, account: str) -> None:
    """This is idempotent. It locks in the order of all other transactions: tickets, drafts, cases, files."""
    reminders.cancel_all(session, account)
    tickets.forget_account(session, account)
    end_of_drafts(session, account)
    drafts.delete_all(session, account)
    unsent_files.discard_all(session, account)
    result_entries.delete_of_ended(session, account)
    offers.move(session, account, None)
    records.erase_account(session, account, clock.now())
    external_cases.erase_account(session, account)
    my_cases.forget(session, account)
