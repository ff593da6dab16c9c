"""The table of drafts. The answers are encrypted, so a reader of the database sees only who began which draft, and
when."""

from __future__ import annotations

import json
from collections.abc import Mapping
from dataclasses import asdict, fields
from datetime import datetime
from typing import Any

from sqlalchemy import Row, text

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.db.pipelining import with_next
from services.cases.catalogue.applicant_facts import Known
from services.cases.core.draft_access import ADVISORY_LOCK_SQL
from services.cases.filing.drafts.domain import Contributor, Draft, Entry, Members, Prefill

# people apply twice if they forget a draft that they have begun elsewhere; cases that ended without an approval do not
# count
FILED_AS = """
    coalesce((
        SELECT max(number) FROM cases WHERE applicant = drafts.applicant AND item = drafts.item
            AND submitted_at > drafts.created_at AND status NOT IN ('withdrawn', 'not_accepted', 'lapsed')
            AND decision IS DISTINCT FROM 'refused'
    ), (
        SELECT max(j.number)
        FROM joint_cases j JOIN joint_parts p ON p.joint = j.number JOIN cases c ON c.number = p.number
        WHERE j.applicant = drafts.applicant AND j.item = drafts.item AND j.submitted_at > drafts.created_at
            AND c.status NOT IN ('withdrawn', 'not_accepted', 'lapsed') AND c.decision IS DISTINCT FROM 'refused'
    )) AS filed_as
"""
"""The SQL expression for `Draft.filed_as` in a query of the table `drafts`."""

_NON_COLUMNS = (
    "entries",
    "left_over",
    "is_lost",
    "filed_as",
    "array_saves",
    "left_over_versions",
    "members",
    "authors",
    "prefills",
    "about",
    "asks_for_whom",
    "own_facts",
    "begun_from",
    "begun_by",
    "typed_by",
)
"""Fields of a draft that are in its content, or are no column at all."""
_OF_PAGE = ("page", "number", "at_first")
_NAMES = tuple(each.name for each in fields(Draft) if each.name not in _NON_COLUMNS)
_IMMUTABLE = ("id", "applicant", "item", "created_at")
_COLUMNS = ", ".join(["CAST(id AS text) AS id" if name == "id" else name for name in _NAMES] + [FILED_AS])
_LOAD = text(f"SELECT {_COLUMNS}, content FROM drafts WHERE id = CAST(:id AS uuid) AND applicant = :applicant")  # noqa: S608
_LOCK = text(f"{_LOAD.text} FOR UPDATE")
_LIST = text(
    f"SELECT {_COLUMNS}, content FROM drafts WHERE applicant = :applicant AND expires_at > :now"  # noqa: S608
    " AND (CAST(:item AS text) IS NULL OR item = :item) ORDER BY updated_at DESC, id LIMIT :most"
)
# without this advisory lock two drafts begun at the same time could both take the last free slot
_LOCK_APPLICANT = text("SELECT pg_advisory_xact_lock(hashtextextended('draft ' || :applicant, 0))")
_COUNT = text(f"{_LOCK_APPLICANT.text}; {ADVISORY_LOCK_SQL}; SELECT count(*) FROM drafts WHERE applicant = :applicant")  # noqa: S608 - the names are our own
_IS_FILED = text(
    "SELECT EXISTS (SELECT FROM cases WHERE applicant = :applicant AND idempotency_key = :id)"
    " OR EXISTS (SELECT FROM joint_cases WHERE applicant = :applicant AND idempotency_key = :id)"
)
_INSERT = text(
    f"""
    INSERT INTO drafts ({", ".join(_NAMES)}, content)
    VALUES (CAST(:id AS uuid), {", ".join(f":{name}" for name in _NAMES if name != "id")}, :content)
    ON CONFLICT DO NOTHING
    """  # noqa: S608
)
_UPDATE = text(
    f"""
    UPDATE drafts SET {", ".join(f"{name} = :{name}" for name in _NAMES if name not in _IMMUTABLE)}, content = :content
    WHERE id = CAST(:id AS uuid)
    """  # noqa: S608
)
_DELETE = with_next(
    text(
        "DELETE FROM drafts WHERE id = CAST(:id AS uuid) AND applicant = :applicant"
        " AND (CAST(:item AS text) IS NULL OR item = :item)"
    )
)

_LIST_WHOLE = text(
    f"SELECT {_COLUMNS}, content FROM drafts WHERE applicant = :applicant"  # noqa: S608
    " ORDER BY updated_at DESC, id LIMIT :most"
)
_LIST_OWNERS = text(
    "SELECT DISTINCT ON (applicant) applicant, CAST(id AS text) FROM drafts WHERE item = :item AND expires_at > :now"
    " ORDER BY applicant, id"
)
_DELETE_ALL = text("DELETE FROM drafts WHERE applicant = :applicant")


def load(session: Session, cipher: DataCipher, draft_id: str, applicant: str) -> Draft | None:
    return _from_row(session.execute(_LOAD, {"id": draft_id, "applicant": applicant}).one_or_none(), cipher)


def lock(session: Session, cipher: DataCipher, draft_id: str, applicant: str) -> Draft | None:
    return _from_row(session.execute(_LOCK, {"id": draft_id, "applicant": applicant}).one_or_none(), cipher)


def list_of(session: Session, applicant: str, item: str | None, now: datetime, limit: int) -> list[Row[Any]]:
    """List the person's drafts, the last changed first. Their answers are still encrypted (`answer_in`)."""
    return list(session.execute(_LIST, {"applicant": applicant, "item": item, "now": now, "most": limit}))


def answer_in(cipher: DataCipher, draft_id: str, content: bytes, field: str) -> Any:
    """Return one answer in the encrypted content of a draft, or None."""
    plaintext = cipher.decrypt_or_none(content, _associated_data(draft_id))
    entry = json.loads(plaintext)["entries"].get(field) if plaintext else None
    return entry["value"] if entry else None


def list_whole(session: Session, cipher: DataCipher, applicant: str, limit: int) -> list[Draft]:
    """List the person's drafts with their answers, the last changed first."""
    rows = session.execute(_LIST_WHOLE, {"applicant": applicant, "most": limit})
    return [draft for row in rows if (draft := _from_row(row, cipher)) is not None]


def list_owners(session: Session, item: str, now: datetime) -> list[tuple[str, str]]:
    """List everybody who has drafts of an item, each with the id of one of them."""
    return [(applicant, draft) for applicant, draft in session.execute(_LIST_OWNERS, {"item": item, "now": now})]


def delete_all(session: Session, applicant: str) -> None:
    session.execute(_DELETE_ALL, {"applicant": applicant})


def lock_and_count(session: Session, draft_id: str, applicant: str) -> int:
    """Return how many drafts the applicant has.

    Until the end of the transaction, nobody else can begin a draft for this applicant.
    """
    return int(session.execute(_COUNT, {"id": draft_id, "applicant": applicant}).scalar_one())


def lock_applicant(session: Session, applicant: str) -> None:
    """Take the advisory lock that lets only one transaction at a time begin a draft for this applicant."""
    session.execute(_LOCK_APPLICANT, {"applicant": applicant})


def is_filed(session: Session, draft_id: str, applicant: str) -> bool:
    """Return whether the draft was filed as a case."""
    return bool(session.execute(_IS_FILED, {"id": draft_id, "applicant": applicant}).scalar_one())


def insert(session: Session, cipher: DataCipher, draft: Draft) -> bool:
    """Insert the draft. Return False if the id exists already."""
    return bool(session.execute(_INSERT, _values(draft, cipher)).rowcount)


def update(session: Session, cipher: DataCipher, draft: Draft) -> None:
    session.execute(_UPDATE, _values(draft, cipher))


def keep_until(session: Session, draft_id: str, applicant: str, until: datetime) -> None:
    statement = text(
        "UPDATE drafts SET expires_at = :until"
        " WHERE id = CAST(:id AS uuid) AND applicant = :applicant AND expires_at < :until"
    )
    session.execute(statement, {"id": draft_id, "applicant": applicant, "until": until})


def delete(session: Session, draft_id: str, applicant: str, item: str | None = None) -> None:
    """Delete the draft. If `item` is given, delete it only if it is a draft of that item."""
    session.execute(_DELETE, {"id": draft_id, "applicant": applicant, "item": item})


def _values(draft: Draft, cipher: DataCipher) -> dict[str, Any]:
    entries = {name: asdict(entry) for name, entry in draft.entries.items()}
    # sources and pages are saved beside the entries, because a replica cannot read an entry with a field that it does
    # not know
    sources = {name: source for name, entry in entries.items() if (source := entry.pop("source"))}
    pages = {name: {each: entry.pop(each) for each in _OF_PAGE} for name, entry in entries.items()}
    content = json.dumps(
        {
            "entries": entries,
            "left_over": dict(draft.left_over),
            "left_over_versions": dict(draft.left_over_versions),
            "sources": sources,
            "members": asdict(draft.members) if draft.members else None,
            "authors": dict(draft.authors),
            "prefills": _dump_prefills(draft.prefills),
            "about": list(map(asdict, draft.about)),
            "begun_from": draft.begun_from,
            "begun_by": asdict(draft.begun_by) if draft.begun_by else None,
            "typed_by": list(map(asdict, draft.typed_by)),
            "asks_for_whom": draft.asks_for_whom,
            "own_facts": {owner: _dump_prefills(facts) for owner, facts in draft.own_facts.items()},
            "array_saves": dict(draft.array_saves),
            "pages": {name: each for name, each in pages.items() if each["page"]},
        },
        ensure_ascii=False,
    )
    encrypted = cipher.encrypt(content.encode(), _associated_data(draft.id))
    return {name: getattr(draft, name) for name in _NAMES} | {"content": encrypted}


def _from_row(row: Row[Any] | None, cipher: DataCipher) -> Draft | None:
    if row is None:
        return None
    columns: dict[str, Any] = {name: value for name, value in row._mapping.items() if name != "content"}
    plaintext = cipher.decrypt_or_none(bytes(row.content), _associated_data(row.id))
    if plaintext is None:
        return Draft(**columns, entries={}, left_over={}, is_lost=True)
    content = json.loads(plaintext)
    sources, pages = content.get("sources", {}), content.get("pages", {})
    entries = {
        name: Entry(**entry, source=sources.get(name), **pages.get(name, {}))
        for name, entry in content["entries"].items()
    }
    begun_by, typed_by = _read_contributors(content, entries)
    return Draft(
        **columns,
        entries=entries,
        begun_by=begun_by,
        typed_by=typed_by,
        left_over=content["left_over"],
        array_saves=content.get("array_saves", {}),
        left_over_versions=content.get("left_over_versions", {}),
        members=_read_members(content.get("members")),
        authors=content.get("authors", {}),
        prefills=_read_prefills(content.get("prefills", {})),
        begun_from=content.get("begun_from"),
        asks_for_whom=content.get("asks_for_whom", False),
        own_facts={owner: _read_prefills(facts) for owner, facts in content.get("own_facts", {}).items()},
        about=tuple(Known(**known) for known in content.get("about", ())),
    )


def _read_contributors(
    content: Mapping[str, Any], entries: Mapping[str, Entry]
) -> tuple[Contributor | None, tuple[Contributor, ...]]:
    """Return who has begun a draft, and who has typed. If that was not recorded, its entries still have channels."""
    if content.get("begun_by"):
        return Contributor(**content["begun_by"]), tuple(Contributor(**typist) for typist in content["typed_by"])
    in_order = sorted(entries.values(), key=lambda entry: entry.revision)
    if not in_order:
        return None, ()
    channels = dict.fromkeys(entry.channel for entry in in_order if entry.source is None)
    return Contributor(in_order[0].channel, None), tuple(Contributor(channel, None) for channel in channels)


def _dump_prefills(prefills: Mapping[str, Prefill]) -> dict[str, Any]:
    return {name: asdict(prefill) for name, prefill in prefills.items()}


def _read_prefills(stored: Mapping[str, Any]) -> dict[str, Prefill]:
    return {name: Prefill(**prefill) for name, prefill in stored.items()}


def _read_members(stored: dict[str, Any] | None) -> Members | None:
    if stored is None:
        return None
    set_aside = {
        member: {name: Entry(**entry) for name, entry in entries.items()}
        for member, entries in stored["set_aside"].items()
    }
    return Members(stored["current"], tuple(stored["prefilled"]), set_aside, stored.get("representative"))


def _associated_data(draft_id: str) -> bytes:
    return draft_id.encode()
