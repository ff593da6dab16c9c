"""A blind index over the forms of cases: a table with keyed hashes of some answers, and its backfill.

A row's `made_by` names the key and the rule that have made its hashes. A trigger empties it when the form changes.

Completeness is checked on a sample, because checking all cases at each decision would be too slow.
"""
# ruff: noqa: S608 - the names are our own

from __future__ import annotations

import json
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import timedelta
from typing import Any, Final

from sqlalchemy import text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Database, Session
from chassis.db.prepared_statements import Prepared
from chassis.util import clock
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.encryption import AnswerHashes, Ciphers
from services.cases.core.for_whom import store as for_whom_store
from services.cases.core.for_whom.domain import ForWhom
from services.cases.core.forms import loader as form_loader
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.states import OPEN

_BATCH_SIZE: Final = 500
_AFTER_ALL: Final = "9" * 19
"""A text that comes after the number of every case, however the database sorts: in most languages signs come before
digits."""

_UPSERT: Final = "ON CONFLICT (number) DO UPDATE SET made_by = excluded.made_by, hashes = excluded.hashes"
_SAVE: Final = "INSERT INTO {table} (number, made_by, hashes) VALUES (:number, :made_by, CAST(:hashes AS text[]))"
_SAVE_ALL: Final = """
    INSERT INTO {table} (number, made_by, hashes)
    SELECT number, :made_by, hashes FROM jsonb_to_recordset(CAST(:rows AS jsonb)) AS new(number text, hashes text[])
"""
_MARK_UNREAD: Final = """
    INSERT INTO {table} (number, made_by, hashes) SELECT unnest(CAST(:numbers AS text[])), '', '{{}}'
    ON CONFLICT (number) DO UPDATE SET made_by = ''
"""
# Cases that were read are listed too, because a search for the next unread case could exceed the statement timeout.
_NEXT: Final = """
    SELECT number, status, EXISTS (
        SELECT FROM {table} k WHERE k.number = next.number AND k.made_by = ANY (CAST(:made_by AS text[]))
    ) AS is_read, number = (SELECT min(number) FROM cases WHERE item = :item) AS is_oldest
    FROM (
        SELECT number, status FROM cases
        WHERE item = :item AND number < :before AND number >= least(CAST(:since AS text), (
            SELECT min(k.number) FROM {table} k JOIN cases USING (number) WHERE k.made_by = '' AND item = :item
        ))
        ORDER BY number DESC LIMIT :most
    ) AS next
    ORDER BY number DESC
"""
# The backfill reads the oldest case only after all others, and a replica whose catalogue lags has filed only the
# newest. So the cases in between need not be read. The latest open ones widen the margin for such a replica.
IS_BEHIND: Final = f"""
    SELECT code FROM unnest(CAST(:probed AS text[]), CAST(:departments AS text[]), CAST(:rules AS text[]))
        AS asked (code, office, rule)
    CROSS JOIN LATERAL (
        (SELECT number FROM cases WHERE item = code ORDER BY number LIMIT 1)
        UNION (SELECT number FROM cases WHERE item = code ORDER BY number DESC LIMIT 50)
        UNION (
            SELECT number FROM cases
            WHERE office IS NOT NULL AND department = office AND item = code AND handler IS NULL AND status IN {OPEN}
            ORDER BY due_on DESC, number DESC LIMIT 200
        )
        UNION SELECT number FROM {{table}} JOIN cases USING (number) WHERE made_by = '' AND item = code
    ) AS probed
    WHERE NOT EXISTS (
        SELECT FROM {{table}} k WHERE k.number = probed.number
            AND split_part(made_by, '.', 1) = ANY (CAST(:keys AS text[])) AND split_part(made_by, '.', 2) = rule
        OFFSET 0
    )
    LIMIT 1
"""
_LOCK: Final = text(
    "SELECT pg_advisory_xact_lock(hashtextextended(name, 0)) FROM unnest(CAST(:names AS text[])) AS name"
)
_HOLD: Final = text("SELECT number FROM cases WHERE number = ANY (:numbers) FOR SHARE SKIP LOCKED")
_FORMS: Final = text(
    f"SELECT number, item_version, applicant, {form_loader.of_case()} AS form, joint, for_whom, reopened_at"
    " FROM cases WHERE number = ANY (:numbers)"
)


@dataclass(frozen=True, slots=True)
class FiledForm:
    item_version: int
    applicant: str
    answers: Mapping[str, Any]
    joint: str | None
    for_whom: ForWhom = field(default_factory=ForWhom)
    reopened_case: str | None = None
    """The number of the case, if it was reopened."""


@dataclass(frozen=True, slots=True)
class Rule:
    """How the forms of a published item are indexed. Its cases are read again when the `version` changes."""

    item: ServiceItem
    version: str
    list_texts: Callable[[Session, FiledForm], list[str]]
    cipher: DataCipher | None = None
    """Decrypts `FiledForm.for_whom`, if the rule reads it."""


class FormIndex:
    def __init__(self, table: str) -> None:
        self._lock_name = table.replace("_", " ")
        self._save = Prepared(f"save_{table}", f"{_SAVE.format(table=table)} {_UPSERT}")
        self._save_all = text(f"{_SAVE_ALL.format(table=table)} {_UPSERT}")
        self._mark_unread = text(_MARK_UNREAD.format(table=table))
        self._next = text(_NEXT.format(table=table))
        self._is_behind = Prepared(f"probe_{table}", IS_BEHIND.format(table=table))

    def save(self, session: Session, hashes: AnswerHashes, rule: Rule, number: str, form: FiledForm) -> None:
        hashed = [hashes.hash(answer) for answer in rule.list_texts(session, form)]
        values = {"number": number, "made_by": f"{hashes.id}.{rule.version}", "hashes": hashed}
        self._save.execute_with_next(session, values)

    def is_behind(self, session: Session, hashes: AnswerHashes, rules: Sequence[Rule]) -> bool:
        """Return whether a case of these items has no hashes yet, or none by today's rule and keys."""
        return bool(rules and self._is_behind.execute(session, bind_probe(hashes, rules)).all())

    def backfill(
        self,
        database: Database,
        ciphers: Ciphers,
        rules: Sequence[Rule],
        keys: Collection[str] | None = None,
        read: dict[str, str] | None = None,
    ) -> int:
        """Read the cases that have no hashes yet, or not by today's rules. Return how many these were.

        Each transaction reads a few cases, the newest ones first, so that nobody waits for it. `keys` are the ids of
        the keys whose hashes are accepted; the default is all known keys.

        `read` records how far this process has read before. With it, only newer cases and corrected ones are checked,
        since checking a million cases takes seconds.
        """
        read = {} if read is None else read
        count = 0
        for rule in rules:
            accepted = [f"{key}.{rule.version}" for key in keys or ciphers.answers.ids]
            cursor = " ".join((rule.item.code, *accepted))
            # a transaction that was open at midnight may still file a case with yesterday's number
            yesterday = f"{filing_day(clock.now()) - timedelta(days=1):%Y%m%d}"
            done, is_all = self._backfill_item(database, ciphers, rule, accepted, read.get(cursor, ""))
            count += done
            if is_all:
                read[cursor] = yesterday
        return count

    def _backfill_item(
        self, database: Database, ciphers: Ciphers, rule: Rule, accepted: list[str], since: str
    ) -> tuple[int, bool]:
        """Return how many cases were read, and whether these were all."""
        done = skipped = locked = 0
        values = {"item": rule.item.code, "made_by": accepted, "since": since, "most": _BATCH_SIZE}
        before = _AFTER_ALL
        while True:
            with database.transaction() as session:
                lock_names(session, [self._lock_name])
                batch = session.execute(self._next, values | {"before": before}).all()
                unread = {row.number: row.status for row in batch if not row.is_read}
                ready = _lock_readable(session, unread) if unread else set()
                locked += len(unread) - len(ready)
                if locked:
                    # `is_behind` stays true as long as the oldest case is unread. An unreadable form has its own mark
                    ready -= {row.number for row in batch if row.is_oldest}
                count = self.rehash(session, ciphers, rule, ready) if ready else 0
            done += count
            skipped += len(unread) - count
            if len(batch) < _BATCH_SIZE:
                return done, not skipped
            before = batch[-1].number

    def rehash(self, session: Session, ciphers: Ciphers, rule: Rule, numbers: Collection[str]) -> int:
        """The caller keeps these cases from being corrected meanwhile."""
        hashes = ciphers.answers
        forms = _load_forms(session, ciphers.forms, numbers, rule.cipher)
        if unreadable := [number for number in numbers if number not in forms]:
            # `is_behind` then stays true, so nobody concludes that there is no earlier claim
            session.execute(self._mark_unread, {"numbers": unreadable})
        rows = [
            {"number": number, "hashes": [hashes.hash(answer) for answer in rule.list_texts(session, form)]}
            for number, form in forms.items()
        ]
        session.execute(self._save_all, {"made_by": f"{hashes.id}.{rule.version}", "rows": json.dumps(rows)})
        return len(rows)


def _lock_readable(session: Session, statuses: Mapping[str, str]) -> set[str]:
    """An open case may be corrected at this moment. If somebody is changing it, the next run reads it."""
    changeable = [number for number, status in statuses.items() if status in OPEN]
    held = set(session.execute(_HOLD, {"numbers": changeable}).scalars())
    return {number for number, status in statuses.items() if status not in OPEN or number in held}


def bind_probe(hashes: AnswerHashes, rules: Sequence[Rule], *, probes_open: bool = True) -> dict[str, list[str]]:
    """Return the parameters of `IS_BEHIND`. Pages save time without `probes_open`."""
    return {
        "probed": [rule.item.code for rule in rules],
        "departments": [rule.item.department for rule in rules] if probes_open else [],
        "rules": [rule.version for rule in rules],
        "keys": list(hashes.ids),
    }


def lock_names(session: Session, names: Collection[str]) -> None:
    """Take an advisory lock for each name, in one order for everybody."""
    session.execute(_LOCK, {"names": sorted(names)})


def _load_forms(
    session: Session, cipher: DataCipher, numbers: Collection[str], for_whom_cipher: DataCipher | None
) -> dict[str, FiledForm]:
    forms = {}
    for row in session.execute(_FORMS, {"numbers": list(numbers)}):
        answers = form_loader.read_or_none(cipher, row.form)
        if answers is None:
            continue
        for_whom = for_whom_store.decrypt(for_whom_cipher, row.number, row.for_whom) if for_whom_cipher else ForWhom()
        reopened = row.number if row.reopened_at else None
        forms[row.number] = FiledForm(row.item_version, row.applicant, answers, row.joint, for_whom, reopened)
    return forms
