"""Release 0.5 told no other service of its companies, and did not record the credit codes that people had typed."""

from __future__ import annotations

from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.util import clock
from cli.upgrade.cases_conversion import CasesConversion
from cli.upgrade.conversion import BATCH_SIZE, Batch, Conversion
from onehall.contracts.actors import is_company
from services.cases.core import store as cases
from services.cases.core.forms import loader as form_loader
from services.cases.core.parties import stated_company
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.states import OPEN
from services.identity.delegation.companies.announcement import announce

_UNANNOUNCED: Final = text(
    "SELECT subject FROM companies WHERE subject > :after AND version = 0 ORDER BY subject LIMIT :most"
)
# no further conditions: the planner has no statistics of a new column, and would scan all cases for each batch
_OPEN: Final = text(
    f"""
    SELECT number, item, item_version, applicant, stated_code, {form_loader.of_case()} AS form FROM cases
    WHERE number > :after AND status = ANY (:open) ORDER BY number LIMIT :most
    """  # noqa: S608 - the names are our own
)


class AnnounceCompanies(Conversion):
    """The events wait in the outbox until the platform starts."""

    name = "announce-companies"
    service = "identity"

    def convert_batch(self, session: Session, cursor: str) -> Batch | None:
        companies = session.execute(_UNANNOUNCED, {"after": cursor, "most": BATCH_SIZE}).scalars().all()
        if not companies:
            return None
        for company in companies:
            announce(session, company, clock.now())
        return Batch(companies[-1], len(companies))


class RecordCreditCodes(CasesConversion):
    """Only open cases get their code, and no company is notified."""

    name = "record-credit-codes"

    @staticmethod
    def convert(tx: Transaction, cursor: str) -> Batch | None:
        rows = tx.session.execute(_OPEN, {"after": cursor, "open": list(OPEN), "most": BATCH_SIZE}).all()
        if not rows:
            return None
        converted = 0
        unreadable = []
        for row in rows:
            if row.stated_code or is_company(row.applicant):
                continue
            answers = form_loader.read_or_none(tx.ciphers.forms, row.form)
            if answers is None:
                unreadable.append(row.number)
                continue
            code = stated_company.find_code(tx.item(row.item, row.item_version), answers)
            if code and (case := cases.lock_case(tx.session, row.number)):
                stated_company.record(tx, case, code, notify=False)
                converted += 1
        return Batch(rows[-1].number, converted, unreadable)
