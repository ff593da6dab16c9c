"""Encrypts the forms of an upgraded platform, and compares what it knows before and afterwards."""

from __future__ import annotations

from dataclasses import replace

from sqlalchemy import text

from chassis.db import feature_gates
from chassis.db.database import Database
from cli.local.platform import Platform
from services.cases.catalogue import cache
from services.cases.core import store as cases
from services.cases.core.duplicate_claims.commands import backfill_hashes
from services.cases.core.duplicate_claims.queries import find_repeated
from services.cases.core.encryption import Ciphers, ciphers_of
from services.cases.core.forms import conversion
from services.cases.core.holdings.index import backfill_holders
from services.cases.core.holdings.queries import find_holder, load_holdings
from services.cases.core.holdings.subject import load_subject
from tests.support.cases.transactions import transaction
from tests.support.checks.plain_answers import list_undeclared_answers, load_all_forms
from tests.support.servers.processes import wait_until


def require_forms_converted(platform: Platform) -> None:
    """Check that every answer reads back the same, and that earlier grants and duplicates are still found."""
    environment = platform.environment
    ciphers = ciphers_of(environment["ONEHALL_CASES_KEY"])
    database = Database(environment["ONEHALL_CASES_DATABASE_URL"], pool_size=2)

    def convert() -> bool:
        with database.transaction() as session:
            conversion.encrypt_batch(session, ciphers.forms)
            return conversion.count_plain(session) == 0

    def have_jobs_ended() -> bool:
        with database.transaction() as session:
            pending = text("SELECT count(*) FROM schedule WHERE name = :name")
            return session.execute(pending, {"name": feature_gates.FINISHED}).scalar_one() == 0

    try:
        # these jobs lock cases, and a backfill leaves a locked case to its next run
        wait_until("the jobs of `upgrade finish` have ended", have_jobs_ended)
        _backfill(database, ciphers)
        forms, known = load_all_forms(environment), _read_known(database, ciphers)
        assert "cases.cases.form has an applicant's name in clear" in list_undeclared_answers(environment)

        wait_until("the forms are encrypted", convert)
        assert load_all_forms(environment) == forms
        assert _read_known(database, ciphers) == known
        assert list_undeclared_answers(environment) == []

        indexes = _read_indexes(database)
        with database.transaction() as session:
            session.execute(text("UPDATE counted_answers SET made_by = ''; UPDATE case_holders SET made_by = ''"))
        _backfill(database, ciphers)
        rebuilt = _read_indexes(database)
        assert rebuilt == indexes, f"encrypted forms give other indexes: {rebuilt ^ indexes}"
    finally:
        database.dispose()


def _backfill(database: Database, ciphers: Ciphers) -> None:
    catalogue = cache.published(database)
    backfill_hashes(database, catalogue, ciphers)
    backfill_holders(database, catalogue, ciphers, [ciphers.answers.id])


def _read_indexes(database: Database) -> set[tuple[str, str, bool, frozenset[str]]]:
    with database.transaction() as session:
        return {
            (table, row.number, bool(row.made_by), frozenset(row.hashes))
            for table in ("counted_answers", "case_holders")
            for row in session.execute(text(f"SELECT * FROM {table}"))  # noqa: S608
        }


def _read_known(database: Database, ciphers: Ciphers) -> dict[str, object]:
    """Return all that follows from each case's form."""
    catalogue = cache.published(database)
    with database.transaction() as session:
        tx = replace(transaction(session, catalogue=catalogue), ciphers=ciphers)
        filed = cases.list_cases(session, {}, before=None, limit=10_000)
        duplicates = find_repeated(tx, filed)
        known: dict[str, object] = {}
        for case in filed:
            holder = find_holder(tx, case, load_subject(tx, case.number))
            known[case.number] = (
                duplicates.get(case.number),
                load_holdings(tx, case.item, [holder]),
                cases.load_with_digest(tx, case.number)[1],
                cases.list_open_by_licence(session, case.applicant),
            )
        return known
