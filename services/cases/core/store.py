"""The tables of cases and the statements that load and save them.

They use SQLAlchemy Core, because the ORM would cost too much time.
"""

from __future__ import annotations

import json
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import date, datetime
from types import NoneType
from typing import Any, Final, Literal, NamedTuple, get_args, get_origin, get_type_hints

from sqlalchemy import (
    Boolean,
    Column,
    Date,
    DateTime,
    ForeignKey,
    Integer,
    LargeBinary,
    MetaData,
    Row,
    Select,
    SmallInteger,
    Table,
    Text,
    bindparam,
    func,
    insert,
    literal_column,
    select,
    text,
    update,
)
from sqlalchemy.dialects.postgresql import JSONB
from sqlalchemy.types import TypeEngine

from chassis.db.database import Session
from chassis.db.prepared_statements import Prepared
from chassis.domain import staff_posts
from chassis.domain.responses.cases import CaseReference
from chassis.domain.responses.records import SealState
from chassis.messaging import outbox
from onehall.contracts.actors import Actor
from onehall.contracts.events import DocumentsUndone
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import origins, responsibility
from services.cases.core.case_columns import FIELDS, STORED, select_case, select_field
from services.cases.core.for_whom.domain import ForWhom
from services.cases.core.forms import loader as form_loader
from services.cases.core.forms import store as form_store
from services.cases.core.signing import voiding
from services.cases.core.texts import entries as entry_texts
from services.cases.core.texts import store as text_store
from services.cases.core.transaction import Transaction
from services.cases.rules.company import Company
from services.cases.rules.workflow.case import Case, Change
from services.cases.rules.workflow.states import OPEN

metadata = MetaData()

_TYPES: Final[Mapping[type, TypeEngine[Any]]] = {
    str: Text(),
    int: Integer(),
    bool: Boolean(),
    date: Date(),
    datetime: DateTime(timezone=True),
}


def _column(name: str, annotation: Any) -> Column[Any]:
    """Return the column for a field of a case. It may be null if the field may be None."""
    kinds = get_args(annotation) or (annotation,)
    kind = str if get_origin(kinds[0]) is Literal else kinds[0]
    column_type = SmallInteger() if name == "due_stage" else _TYPES[kind]
    return Column(name, column_type, primary_key=name == "number", nullable=NoneType in kinds)


cases = Table(
    "cases",
    metadata,
    *(_column(name, annotation) for name, annotation in get_type_hints(Case).items() if name in STORED),
    Column("held_licence", Text),  # this answer refers to a result, and stays plain for joins
    Column("form_revision", Integer, nullable=False, server_default="0"),
    Column("idempotency_key", Text),
    Column("origins", JSONB),  # see `origins.py`
    Column("begun_from", Text),
    Column("for_whom", LargeBinary),  # see `for_whom/store.py`
)

case_history = Table(
    "case_history",
    metadata,
    Column("number", Text, ForeignKey("cases.number"), primary_key=True),
    Column("sequence", Integer, primary_key=True),
    Column("at", DateTime(timezone=True), nullable=False),
    Column("event", Text, nullable=False),
    Column("channel", Text, nullable=False),
    Column("actor", Text, nullable=False),
    Column("actor_subject", Text, nullable=False),
    Column("note", Text),
    Column("details", JSONB(none_as_null=True)),
    Column("hall", Text),  # the hall, if the action was done at its counter
    Column("responsible", Text),  # see `responsibility.py`
)

CASE_COLUMNS: Final = tuple(
    cases.c[name] if name in STORED else literal_column(select_field(name)).label(name) for name in FIELDS
)
_COLUMNS = tuple(
    column.name for column in cases.c if column.name not in ("origins", "begun_from", "for_whom", "form_revision")
)
_FILED_AS = {"number": "next_case_number(:day)"}
"""Maps columns of a new case to the SQL expressions that compute their values."""

# One round trip locks the draft that is filed, if there is one, and saves the case, its form and its first entry.
# If the applicant has used the idempotency key before, nothing is filed. If another transaction is just using the key,
# this one waits for it.
_FILE = Prepared(
    "file_case",
    f"""
    WITH draft AS (
        SELECT id FROM drafts WHERE id = CAST(:draft AS uuid) AND applicant = :applicant FOR UPDATE
    ), filed AS (
        INSERT INTO cases ({", ".join(_COLUMNS)})
        SELECT {", ".join(_FILED_AS.get(name, f":{name}") for name in _COLUMNS)}
        -- lock the draft before inserting the case, because all transactions lock in this order
        FROM (SELECT count(*) FROM draft) AS locked
        ON CONFLICT (applicant, idempotency_key) DO NOTHING
        RETURNING number, applicant, channel, submitted_at
    ), entry AS (
        INSERT INTO case_history (number, sequence, at, event, channel, actor, actor_subject, hall, details,
            responsible)
        SELECT number, 1, submitted_at, 'case.submitted', channel, :actor, :actor_subject, :hall,
            CAST(:details AS jsonb), :responsible FROM filed
    ), encrypted AS (
        INSERT INTO case_forms (id, key, content, request)
        SELECT CAST(:form_id AS uuid), number, CAST(:content AS bytea), CAST(:request AS bytea) FROM filed
    )
    SELECT number, (SELECT id FROM draft) AS draft FROM filed
    """,  # noqa: S608
)
_WITH_REQUEST = select(*CASE_COLUMNS, text(form_loader.select_encrypted("request", "cases.number")))
_FILED = _WITH_REQUEST.where(
    cases.c.applicant == bindparam("applicant"), cases.c.idempotency_key == bindparam("idempotency_key")
)
_WITH_DIGEST = _WITH_REQUEST.where(cases.c.number == bindparam("case_number"))
_LOAD = select(*CASE_COLUMNS).where(cases.c.number == bindparam("case_number"))
_LOAD_MANY = Prepared(
    "cases_by_number",
    f"SELECT {select_case()} FROM cases WHERE number = ANY (:numbers)",  # noqa: S608
)
_LOAD_FORM = Prepared("case_form", f"SELECT {form_loader.of_case()} FROM cases WHERE number = :number")  # noqa: S608
_LOAD_FORMS = text(f"SELECT number, {form_loader.of_case()} FROM cases WHERE number = ANY (:numbers)")  # noqa: S608
_LOAD_WITH_FORM = Prepared(
    "case_with_form",
    f"SELECT {select_case()}, {form_loader.of_case()} AS form FROM cases WHERE number = :number",  # noqa: S608
)
NOTICES_OF_CASE: Final = """(
    SELECT json_agg(json_build_array(sequence, CASE WHEN code_hash IS NULL THEN 'none' ELSE coalesce((
        SELECT CASE WHEN sha256 IS NULL THEN 'awaited' ELSE 'sealed' END FROM proof_seals WHERE id = notice.id
    ), 'none') END)) FROM case_notices AS notice WHERE notice.number = cases.number
)"""
"""A column for a query of `cases`: each entry of the history that has a notice, with the state of its seal."""
_FILED_COLUMNS = f"""
    {select_case()}, {form_loader.of_case()} AS form, (
        SELECT json_agg(json_build_object('owner', owner, 'reference', reference) ORDER BY added_at, owner, reference)
        FROM case_references WHERE number = cases.number
    ), (
        SELECT fields FROM account_differences AS differing
        WHERE differing.number = coalesce(cases.joint, cases.number) AND differing.item = cases.item
    ), (SELECT content FROM case_filers WHERE case_filers.number = coalesce(cases.joint, cases.number)),
    (SELECT to_json(companies) FROM companies WHERE account = coalesce(stated_company, applicant)), for_whom,
    (SELECT json_build_array(renewals, is_open) FROM progress_access WHERE progress_access.number = cases.number)
"""  # noqa: S608
_LOAD_FILED_CASE = Prepared("filed_case", f"SELECT {_FILED_COLUMNS} FROM cases WHERE number = :number")  # noqa: S608
_TO_SHOW = f"""
    SELECT {_FILED_COLUMNS},
        EXISTS (SELECT FROM opinions WHERE number = cases.number),
        EXISTS (SELECT FROM declarations WHERE number = cases.number),
        EXISTS (SELECT FROM case_notes WHERE number = cases.number),
        EXISTS (SELECT FROM attachments WHERE number = cases.number)
        OR EXISTS (SELECT FROM attachments WHERE joint = cases.joint),
        origins, {NOTICES_OF_CASE},
        (SELECT content FROM result_entries WHERE result_entries.number = cases.number), begun_from,
        ARRAY(SELECT erasures.status FROM erasures WHERE number = cases.number AND erasures.status <> 'dropped'),
        EXISTS (SELECT FROM evidence WHERE evidence.number = cases.number AND evidence.status IN ('asked', 'provided')),
        EXISTS (SELECT FROM evidence WHERE evidence.number = cases.number AND objection IS NOT NULL)
    FROM cases
"""  # noqa: S608
_LOAD_TO_SHOW = Prepared("case_to_show", f"{_TO_SHOW} WHERE number = :number")
_LOAD_MANY_TO_SHOW = text(
    f"SELECT shown.* FROM unnest(CAST(:numbers AS text[])) AS wanted,"  # noqa: S608
    f" LATERAL ({_TO_SHOW} WHERE number = wanted OFFSET 0) AS shown"
)
# this lock does not block new rows that only refer to the case, such as files
_LOCK = _LOAD.with_for_update(key_share=True)
# also loads the case's row of the schedule (`handling/deadline_timers.py`), because one statement is cheaper than two
_LOCK_WITH_CLOCK = _LOAD.add_columns(
    literal_column("(SELECT data FROM schedule WHERE name = 'case-clock' AND key = cases.number)")
).with_for_update(key_share=True)
_LOCK_TO_ACT = _LOCK_WITH_CLOCK.add_columns(
    select(literal_column("json_build_array(roles, department)::text"))
    .select_from(text("staff_posts"))
    .where(literal_column("account") == bindparam("account"))
    .scalar_subquery()
)
_LOCK_SKIP_LOCKED = _LOAD.with_for_update(key_share=True, skip_locked=True)
_ASSIGNED = (
    select(
        *CASE_COLUMNS,
        select(func.max(case_history.c.at))
        .where(case_history.c.number == cases.c.number, case_history.c.event == "case.assigned")
        .scalar_subquery(),
    )
    .where(cases.c.assignee == bindparam("account"), cases.c.status.in_(bindparam("open", expanding=True)))
    .order_by(cases.c.number)
)
_ASSIGNED_AFTER_HANDOVER = text(
    f"""
    SELECT {select_case()}, coalesce(post.department, staff.department)
    FROM cases JOIN case_staff AS staff ON staff.subject = assignee
        LEFT JOIN staff_posts AS post ON post.account = assignee
    WHERE status = ANY (:open) AND assignee IS NOT NULL AND (
        item = ANY (:items) OR coalesce(handler, cases.department) = ANY (:departments)
            AND coalesce(handler, cases.department) <> coalesce(post.department, staff.department)
    ) ORDER BY number
    """  # noqa: S608
)
_ENTRY_COLUMNS: Final = f"{', '.join(case_history.c.keys())}, {entry_texts.select()} AS texts"
_HISTORY = Prepared(
    "case_history",
    f"SELECT {_ENTRY_COLUMNS} FROM case_history WHERE number = :number ORDER BY sequence",  # noqa: S608
)
_HISTORIES = text(f"SELECT {_ENTRY_COLUMNS} FROM case_history WHERE number = ANY (:numbers) ORDER BY number, sequence")  # noqa: S608
_LOAD_WITH_HISTORY = Prepared(
    "case_with_history",
    f"SELECT *, (SELECT json_agg(entry ORDER BY sequence) FROM ({_HISTORY.statement}) AS entry)"  # noqa: S608
    f" FROM ({_LOAD_TO_SHOW.statement}) AS shown",
)


def is_undone(entry: str) -> str:
    """Return a condition in SQL: a counter has entered by mistake that documents were handed in (`undo_entry`). `entry`
    is the name of the table of the history in the statement."""
    return (
        f"EXISTS (SELECT FROM case_history AS undone WHERE undone.number = {entry}.number"
        f" AND undone.event = '{DocumentsUndone.type}'"
        f" AND undone.details @> jsonb_build_object('entry', {entry}.sequence))"
    )


_FILED_SINCE = text(
    "SELECT EXISTS (SELECT FROM cases WHERE applicant = :applicant AND item = :item"
    " AND submitted_at >= :since AND status <> 'withdrawn')"
)
_HAS_OPEN = text(
    "SELECT EXISTS (SELECT FROM cases WHERE applicant = :applicant AND status = ANY (:open)"
    " AND coalesce(held_licence = :licence, item = :item))"
)
_OPEN_BY_LICENCE = text(
    "SELECT held_licence AS licence, number FROM cases WHERE applicant = :applicant"
    " AND status = ANY (:open) AND held_licence IS NOT NULL ORDER BY number"
)
_FIRST_ATTEMPT_KEY = text(
    """
    WITH RECURSIVE attempts AS (
        SELECT begun_from, idempotency_key FROM cases WHERE number = :number
        UNION SELECT cases.begun_from, cases.idempotency_key FROM cases JOIN attempts ON number = attempts.begun_from
    )
    SELECT idempotency_key FROM attempts WHERE begun_from IS NULL
    """
)
_UNUSED_CONSENTS = text("SELECT details -> 'unused_consents' FROM case_history WHERE number = :number AND sequence = 1")
_IMMUTABLE = (
    *("number", "item", "item_version", "kind", "applicant", "channel", "submitted_at", "joint", "filed_hall"),
    *("joint_item", "language", "partner", "agents", "is_identified", "is_by_representative"),
    *("stated_code", "stated_company", "is_for_township", "is_automatic", "referral_reasons", "is_proposed"),
)
"""The columns that no action writes after the filing. All others may change."""
_MUTABLE = tuple(name for name in STORED if name not in _IMMUTABLE)
_CHANGE = (
    update(cases)
    .where(cases.c.number == bindparam("case_number"))
    .values({name: bindparam(f"new_{name}") for name in _MUTABLE})
)
# the revision fires the triggers that mark the case's hashes and evidence as outdated
_CORRECT = text("UPDATE cases SET held_licence = :licence, form_revision = form_revision + 1 WHERE number = :number")
_ADD_ENTRY = insert(case_history)
_HAS_ENTRY = text("SELECT 1 FROM case_history WHERE number = :number AND event = :event LIMIT 1")
_ENTRIES_SINCE = text(
    "SELECT sequence, at, event, actor FROM case_history WHERE number = :number AND sequence > :read ORDER BY sequence"
)
_NEWEST = select(*CASE_COLUMNS).order_by(cases.c.number.desc()).limit(bindparam("row_limit"))


@dataclass(frozen=True, slots=True)
class Filing:
    """A checked application that is ready to become a case. `form` is the `answers` as canonical JSON.

    `by` is who files it: the applicant, somebody for them, or the platform. `joint_item` is the item of the joint case,
    and `is_filed_with_joint` says that this part does not begin later. `filed_hall` is the hall where it is filed, if
    that hall's region does not decide the case. `draft` is the draft that is filed, if it is locked already.
    `documents` are the uploads that the application names, if it has such a list.

    `declarations` are documents that are declared instead of handed in, `consents` are documents to fetch, and `seen`
    are documents whose originals the clerk at the counter has seen. `unused_consents` maps the consents that cannot be
    used to the reasons. The history keeps them, so that a repeated filing gets the same response. `language` is the
    applicant's, if it is known without their account. `agents` are those who have acted in other parts of its joint
    case.

    `partner` is the organisation that files it for the applicant, and `partner_name` its name by language, which the
    history keeps. The uploads that the application names are then in the partner's drafts.
    """

    item: ServiceItem
    applicant: str
    by: Actor
    form: str
    answers: dict[str, Any]
    idempotency_key: str | None = None
    request_digest: bytes = b""
    joint: str | None = None
    joint_item: str | None = None
    is_filed_with_joint: bool = False
    filed_hall: str | None = None
    draft: str | None = None
    documents: tuple[str, ...] | None = None
    declarations: tuple[str, ...] = ()
    consents: tuple[str, ...] = ()
    seen: tuple[str, ...] = ()
    unused_consents: Mapping[str, str] = field(default_factory=dict)
    language: str | None = None
    agents: str | None = None
    stated_code: str | None = None
    """The credit code that the bundle states, for a part whose own form has none."""
    is_identified: bool = False
    is_by_representative: bool = False
    wants_officer: bool = False
    confirmations: Sequence[str] | None = None
    partner: str | None = None
    partner_name: Mapping[str, str] = field(default_factory=dict)
    for_whom: ForWhom = field(default_factory=ForWhom)
    contributors: Mapping[str, Any] = field(default_factory=dict)
    """Who else has worked on its draft, as details for the history."""

    @property
    def uploader(self) -> str:
        """Return the owner of the drafts that contain the application's uploads: the applicant or the partner."""
        return self.applicant if self.partner is None else self.by.subject

    @property
    def usable_consents(self) -> list[str]:
        return [document for document in self.consents if document not in self.unused_consents]


class Filed(NamedTuple):
    """A new case, and the draft that it was filed from."""

    case: Case
    draft: str | None


class Entry(NamedTuple):
    """A row of `case_history`, with its texts decrypted."""

    number: str
    sequence: int
    at: datetime
    event: str
    channel: str
    actor: str
    actor_subject: str
    note: str | None
    details: dict[str, Any] | None
    hall: str | None
    responsible: str | None


@dataclass(frozen=True, slots=True, kw_only=True)
class FiledCase:
    """A case with what was filed: its form, by whom, and for whom."""

    case: Case
    form: dict[str, Any]
    references: list[CaseReference] = field(default_factory=list)
    """The numbers that others have for it, each with `owner` and `reference`."""
    differing: Sequence[str] = ()
    """The fields whose answers differ from the applicant's account."""
    filer: bytes | None = None
    """The encrypted record of who has filed it."""
    company: Company | None = None
    """The company that applies, or that the applicant has stated."""
    for_whom: bytes | None = None
    """The encrypted record of whom it is for."""
    progress_access: Sequence[Any] = ()
    """How often its progress code was renewed, and whether it works. This is empty for the first code."""
    is_form_unreadable: bool = False
    """Only `load_many_to_show` returns such a case. Its `form` is empty, and no decision may rest on that."""


@dataclass(frozen=True, slots=True, kw_only=True)
class LoadedCase(FiledCase):
    """A case with all that its page and its actions need. Many cases have no opinions, declarations, notes or files.
    The fields `has_…` say so, which saves a statement for each."""

    has_opinions: bool = False
    has_declarations: bool = False
    has_notes: bool = False
    has_files: bool = False
    prefilled: origins.Origins = field(default_factory=dict)
    result_entries: bytes | None = None
    """What an officer has typed into the draft of its result, encrypted."""
    notices: Sequence[tuple[int, SealState]] = ()
    """The sequence of each entry in its history that has a notice, with the state of its seal."""
    begun_from: str | None = None
    """The number of the case of which it is a second attempt."""
    has_erasure_request: bool = False
    has_erasure: bool = False
    has_open_evidence: bool = False
    """Whether a source is asked for a document, or the applicant has yet to accept its response."""
    has_objection: bool = False


def insert_case(tx: Transaction, filing: Filing, begun: Case, *, day: date, draft: str | None) -> Filed | None:
    """Insert the case, or return None if the applicant has used the idempotency key before.

    `begun` is the case without its number. `draft` is locked, if it exists.
    """
    checks = filing.by.checks if filing.by.counter else ()
    candidates = {"checks": checks, "seen": filing.seen, "partner": dict(filing.partner_name)}
    candidates |= {"unused_consents": dict(filing.unused_consents), **filing.contributors}
    details = {name: value for name, value in candidates.items() if value}
    values = {name: getattr(begun, name) for name in STORED} | {
        **_bind_form(tx, filing),
        "idempotency_key": filing.idempotency_key,
        "actor": filing.by.role,
        "actor_subject": filing.by.hand,
        "hall": filing.by.counter,
        "details": json.dumps(details) if details else None,
        "responsible": responsibility.find_current(tx.session, begun),
        "day": day,
        "draft": draft,
    }
    row = _FILE.execute(tx.session, values).one_or_none()
    return None if row is None else Filed(replace(begun, number=row.number), row.draft and str(row.draft))


def _bind_form(tx: Transaction, filing: Filing) -> dict[str, object]:
    encrypted = form_store.encrypt(tx.ciphers.forms, form_store.Plain(filing.form, filing.request_digest))
    return {
        "held_licence": form_store.find_licence(filing.answers),
        "form_id": encrypted.id,
        "content": encrypted.content,
        "request": encrypted.request,
    }


def load_first_attempt_key(session: Session, number: str) -> str | None:
    """Return the idempotency key of the case, or of the first one if it was begun from another."""
    key: str | None = session.execute(_FIRST_ATTEMPT_KEY, {"number": number}).scalar()
    return key


def lock_key(session: Session, number: str) -> None:
    """Take the weakest row lock on a case."""
    session.execute(text("SELECT FROM cases WHERE number = :number FOR KEY SHARE"), {"number": number})


def load_filed(tx: Transaction, applicant: str, key: str | None) -> tuple[Case, bytes] | None:
    """Return the case that was filed with this key, and the digest of that request."""
    row = tx.session.execute(_FILED, {"applicant": applicant, "idempotency_key": key}).one_or_none()
    return None if row is None else _read_with_digest(tx, row)


def load_with_digest(tx: Transaction, number: str) -> tuple[Case, bytes]:
    """Return a case that exists, and the digest of the request that has filed it."""
    return _read_with_digest(tx, tx.session.execute(_WITH_DIGEST, {"case_number": number}).one())


def _read_with_digest(tx: Transaction, row: Sequence[Any]) -> tuple[Case, bytes]:
    *columns, encrypted = row
    return Case.of_row(columns), form_loader.read_request(tx.ciphers.forms, encrypted)


def has_filed_since(session: Session, applicant: str, item: str, since: datetime) -> bool:
    """Return whether the person has filed a case of the item since that time. Withdrawn cases do not count."""
    found = session.execute(_FILED_SINCE, {"applicant": applicant, "item": item, "since": since})
    return bool(found.scalar_one())


def list_open_by_licence(session: Session, applicant: str) -> dict[str, str]:
    """Map the numbers of licences to the newest open case that acts on each."""
    rows = session.execute(_OPEN_BY_LICENCE, {"applicant": applicant, "open": list(OPEN)})
    return {row.licence: row.number for row in rows}


def has_open(session: Session, applicant: str, item: str, licence: str) -> bool:
    """Return whether the person has an open application about this licence, or one for the item that names none."""
    values = {"applicant": applicant, "item": item, "licence": licence, "open": list(OPEN)}
    return bool(session.execute(_HAS_OPEN, values).scalar_one())


def load_unused_consents(session: Session, number: str) -> dict[str, str]:
    """Return the consents that could not be used when the case was filed, each with the reason."""
    return session.execute(_UNUSED_CONSENTS, {"number": number}).scalar_one() or {}


def load_case(session: Session, number: str) -> Case | None:
    row = session.execute(_LOAD, {"case_number": number}).one_or_none()
    return None if row is None else Case.of_row(row)


def load_cases(session: Session, numbers: Collection[str]) -> dict[str, Case]:
    """Map these numbers to their cases. Unknown numbers are left out."""
    rows = _LOAD_MANY.execute(session, {"numbers": list(numbers)}) if numbers else ()
    return {case.number: case for case in (Case.of_row(row) for row in rows)}


def load_case_with_form(tx: Transaction, number: str) -> tuple[Case, dict[str, Any]] | None:
    row = _LOAD_WITH_FORM.execute(tx.session, {"number": number}).one_or_none()
    return None if row is None else (Case.of_row(row[:-1]), form_loader.read(tx.ciphers.forms, row[-1]))


def load_filed_case(tx: Transaction, number: str) -> FiledCase | None:
    row = _LOAD_FILED_CASE.execute(tx.session, {"number": number}).one_or_none()
    return None if row is None else FiledCase(**_read_filed(tx, row, form_loader.read))


def load_to_show(tx: Transaction, number: str) -> LoadedCase | None:
    """Return the case with its form and the other data that is shown with it."""
    row = _LOAD_TO_SHOW.execute(tx.session, {"number": number}).one_or_none()
    return None if row is None else _make_loaded(tx, row)


def load_many_to_show(tx: Transaction, numbers: Collection[str]) -> dict[str, LoadedCase]:
    """Map these numbers to what `load_to_show` returns. Unknown numbers are left out. One damaged case must not
    stop a list, so check `is_form_unreadable`."""
    rows = tx.session.execute(_LOAD_MANY_TO_SHOW, {"numbers": list(numbers)}) if numbers else ()
    return {row.number: _make_loaded(tx, row, form_loader.read_or_none) for row in rows}


def load_with_history(tx: Transaction, number: str) -> tuple[LoadedCase, list[Entry]] | None:
    """Return what `load_to_show` and `load_history` do, with one round trip."""
    row = _LOAD_WITH_HISTORY.execute(tx.session, {"number": number}).one_or_none()
    if row is None:
        return None
    history = [_read_entry(tx, entry | {"at": datetime.fromisoformat(entry["at"])}) for entry in row[-1] or ()]
    return _make_loaded(tx, row[:-1]), history


def _read_filed(tx: Transaction, row: Sequence[Any], read: form_loader.Reader) -> dict[str, Any]:
    """Return the fields of a `FiledCase`."""
    *columns, form, references, differing, filer, company, for_whom, progress_access = row
    answers = read(tx.ciphers.forms, form)
    return {
        "case": Case.of_row(columns),
        "form": answers or {},
        "references": references or [],
        "differing": differing or (),
        "filer": filer,
        "company": Company(**company) if company else None,
        "for_whom": for_whom,
        "progress_access": progress_access or (),
        "is_form_unreadable": answers is None,
    }


def _make_loaded(tx: Transaction, row: Sequence[Any], read: form_loader.Reader = form_loader.read) -> LoadedCase:
    *row, prefilled, notices, result_entries, begun_from, erasures, has_open_evidence, has_objection = row
    *row, has_opinions, has_declarations, has_notes, has_files = row
    return LoadedCase(
        **_read_filed(tx, row, read),
        has_opinions=has_opinions,
        has_declarations=has_declarations,
        has_notes=has_notes,
        has_files=has_files,
        prefilled=origins.parse(prefilled),
        result_entries=result_entries,
        notices=notices or (),
        begun_from=begun_from,
        has_erasure_request="proposed" in erasures or "asked" in erasures,
        has_erasure="erased" in erasures,
        has_open_evidence=has_open_evidence,
        has_objection=has_objection,
    )


def load_form(tx: Transaction, number: str) -> dict[str, Any]:
    return form_loader.read(tx.ciphers.forms, _LOAD_FORM.execute(tx.session, {"number": number}).scalar_one())


def find_form(tx: Transaction, number: str) -> dict[str, Any] | None:
    """Return the form of another case than the one being decided, or None if it is unreadable."""
    return load_readable_forms(tx, [number]).get(number)


def load_forms(tx: Transaction, numbers: Collection[str]) -> dict[str, dict[str, Any]]:
    rows = tx.session.execute(_LOAD_FORMS, {"numbers": list(numbers)}) if numbers else ()
    return {number: form_loader.read(tx.ciphers.forms, stored) for number, stored in rows}


def load_readable_forms(tx: Transaction, numbers: Collection[str]) -> dict[str, dict[str, Any]]:
    """Leave out unreadable forms (`forms.loader.read_or_none`)."""
    rows = tx.session.execute(_LOAD_FORMS, {"numbers": list(numbers)}) if numbers else ()
    forms = {number: form_loader.read_or_none(tx.ciphers.forms, stored) for number, stored in rows}
    return {number: form for number, form in forms.items() if form is not None}


def load_resolved(tx: Transaction, number: str, item: dict[str, Any]) -> dict[str, Any]:
    """Return the item with the documents that this case needs. The form is read only if they depend on it."""
    return (
        conditional_documents.resolve(item, load_form(tx, number))
        if conditional_documents.has_conditions(item)
        else item
    )


def lock_case(session: Session, number: str) -> Case | None:
    """Lock the case for this transaction. Only the transaction with the lock may add entries to its history."""
    row = session.execute(_LOCK, {"case_number": number}).one_or_none()
    return None if row is None else Case.of_row(row)


def clear_identified(session: Session, number: str) -> None:
    session.execute(update(cases).where(cases.c.number == number).values(is_identified=False))


def clear_by_representative(session: Session, number: str) -> None:
    session.execute(update(cases).where(cases.c.number == number).values(is_by_representative=False))


def mark_automatic(session: Session, number: str) -> None:
    session.execute(update(cases).where(cases.c.number == number).values(is_automatic=True))


def save_referral(session: Session, number: str, reasons: Sequence[str]) -> None:
    session.execute(update(cases).where(cases.c.number == number).values(referral_reasons=" ".join(reasons)))


def lock_case_with_clock(session: Session, number: str) -> tuple[Case, dict[str, Any] | None] | None:
    """Lock the case for this transaction, and return it with the data of its next scheduled deadline.

    The data is None if no deadline is scheduled.
    """
    row = session.execute(_LOCK_WITH_CLOCK, {"case_number": number}).one_or_none()
    return None if row is None else (Case.of_row(row[:-1]), json.loads(row[-1]) if row[-1] else None)


@dataclass(frozen=True, slots=True)
class CaseToActOn:
    """`clock` is the data of the case's next scheduled deadline. `has_actor_left` says that the actor no longer has the
    post that their token names."""

    case: Case
    clock: dict[str, Any] | None
    has_actor_left: bool


def lock_case_to_act(session: Session, number: str, actor: Actor) -> CaseToActOn | None:
    """Lock the case for this transaction. One statement also loads its clock and the actor's post."""
    row = session.execute(_LOCK_TO_ACT, {"case_number": number, "account": actor.subject}).one_or_none()
    if row is None:
        return None
    *fields_of_case, clock, post = row
    has_left = actor.works_on_cases and post is not None and not staff_posts.has_post(actor, *json.loads(post))
    return CaseToActOn(Case.of_row(fields_of_case), json.loads(clock) if clock else None, has_left)


def try_lock_case(session: Session, number: str) -> Case | None:
    """Lock the case. Return None without waiting if somebody else holds the lock."""
    row = session.execute(_LOCK_SKIP_LOCKED, {"case_number": number}).one_or_none()
    return None if row is None else Case.of_row(row)


def list_assigned(session: Session, account: str) -> list[tuple[Case, datetime | None]]:
    """List the open cases that are assigned to this account, each with the time when it was assigned."""
    return [(Case.of_row(row[:-1]), row[-1]) for row in session.execute(_ASSIGNED, {"account": account, "open": OPEN})]


def list_assigned_after_handover(
    session: Session, items: Collection[str], departments: Collection[str]
) -> list[tuple[Case, str]]:
    """List the open cases of these items that somebody works on, and those of these departments on which somebody of
    another department works. Each comes with the department of that officer or system."""
    values = {"items": list(items), "departments": list(departments), "open": list(OPEN)}
    rows = session.execute(_ASSIGNED_AFTER_HANDOVER, values)
    return [(Case.of_row(row[:-1]), row[-1]) for row in rows]


def has_entry(session: Session, number: str, event: str) -> bool:
    """Return whether the history of a case has an entry of this type."""
    return session.execute(_HAS_ENTRY, {"number": number, "event": event}).first() is not None


def list_entries_since(session: Session, number: str, read: int) -> list[Row[Any]]:
    """List the entries after the entry `read` in the history of a case: the time, the event and the actor's role."""
    return list(session.execute(_ENTRIES_SINCE, {"number": number, "read": read}))


def load_history(tx: Transaction, number: str) -> list[Entry]:
    return [_read_entry(tx, row._asdict()) for row in _HISTORY.execute(tx.session, {"number": number})]


def load_histories(tx: Transaction, numbers: list[str]) -> dict[str, list[Entry]]:
    histories: dict[str, list[Entry]] = {number: [] for number in numbers}
    for row in tx.session.execute(_HISTORIES, {"numbers": numbers}):
        histories[row.number].append(_read_entry(tx, row._asdict()))
    return histories


def _read_entry(tx: Transaction, row: Mapping[str, Any]) -> Entry:
    return Entry(**entry_texts.restore_row(tx.ciphers.texts, row))


def save_change(tx: Transaction, change: Change, note: str | None = None) -> None:
    """Save the new state of a locked case, the new entries of its history, and its events."""
    session, case = tx.session, change.case
    values = {f"new_{name}": getattr(case, name) for name in _MUTABLE}
    session.execute(_CHANGE, values | {"case_number": case.number})
    if change.events:
        entries = [
            _entry(change, sequence, event.type, note) | {"responsible": responsibility.find_current(session, event)}
            for sequence, event in change.entries
        ]
        session.execute(_ADD_ENTRY, text_store.save_entry_texts(tx, entries))
    add_events(session, change)
    voiding.follow_change(tx, change)


def add_events(session: Session, change: Change) -> None:
    for sequence, event in change.entries:
        keys = change.other_keys(event)
        sent = responsibility.with_responsible(session, event)
        outbox.add(session, sent, sequence=sequence, actor=change.actor, other_keys=keys, hall=change.actor.counter)


def save_form(tx: Transaction, number: str, form: dict[str, Any]) -> None:
    tx.session.execute(_CORRECT, {"number": number, "licence": form_store.find_licence(form)})
    form_store.save(tx.session, tx.ciphers.forms, {number: form_store.Plain(json.dumps(form, ensure_ascii=False))})


def list_cases(session: Session, filters: Mapping[str, str | None], *, before: str | None, limit: int) -> list[Case]:
    """List the cases with these column values, the newest first.

    `before` is the number of the last case on the previous page.
    """
    statement: Select[Any] = _NEWEST
    values: dict[str, Any] = {"row_limit": limit}
    for name, value in filters.items():
        if value is not None:
            statement = statement.where(cases.c[name] == bindparam(f"its_{name}"))
            values[f"its_{name}"] = value
    if before is not None:
        statement = statement.where(cases.c.number < bindparam("before"))
        values["before"] = before
    rows: Iterable[Any] = session.execute(statement, values)
    return [Case.of_row(row) for row in rows]


def _entry(change: Change, sequence: int, event: str, note: str | None) -> dict[str, Any]:
    # the note belongs to the first entry only, for example to the decision and not to the closing that follows from it
    first = sequence == change.entries[0][0]
    return {
        "number": change.case.number,
        "sequence": sequence,
        "at": change.case.updated_at,
        "event": event,
        "channel": change.actor.channel,
        "actor": change.actor.role,
        "actor_subject": change.actor.hand,
        "note": note if first else None,
        "details": (dict(change.details) or None) if first else None,
        "hall": change.actor.counter,
    }
