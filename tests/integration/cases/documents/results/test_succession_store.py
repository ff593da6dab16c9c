"""The statement that reads a person's certificates."""

from __future__ import annotations

from datetime import date

from chassis.db.database import Database
from services.cases.documents.results.succession_store import list_succession
from tests.support.cases.certificate_succession import Holder
from tests.support.cases.transactions import opened


def test_certificates_are_selected_by_their_ids(cases_database: Database) -> None:
    holder = Holder(cases_database)
    holder.granted(date(2026, 3, 2))
    holder.granted(date(2026, 3, 3))
    with opened(cases_database) as tx:
        of_holder = (tx.session, tx.ciphers.results, holder.citizen.subject, "residence-permit-card")
        _, older = list_succession(*of_holder)
        assert list_succession(*of_holder, ids=[older.result.id]) == [older]
