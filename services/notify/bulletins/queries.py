"""Reads bulletins for the API and the pages. Rows are read in a transaction. Names of service items are added after it,
because they may come from another service."""

from __future__ import annotations

import uuid
from typing import Any

from chassis.db.database import Database
from onehall.contracts.actors import Actor
from onehall.contracts.errors import NotFound
from services.notify.bulletins import cross_posts, domain, file_store, files, public_search, store, views
from services.notify.bulletins.public_search import Filters
from services.notify.bulletins.views import NamesOf
from services.notify.city import current_successors, list_inherited
from services.notify.queries import decode_cursor, encode_cursor

_MAX_PAGE_SIZE = 100


def list_bulletins(
    database: Database, filters: Filters, cursor: str | None, limit: int, names_of: NamesOf, *, facets: bool
) -> dict[str, Any]:
    """Return one page of the public bulletins, the newest first. With `facets`, also return the departments and topics
    by which readers can filter."""
    size, after = _size(limit), decode_cursor(cursor)
    with database.transaction() as session:
        rows = public_search.list_rows(session, filters, after, size + 1)
        choices = public_search.list_facets(session) if facets else {}
    shown = rows[:size]
    more = encode_cursor(shown[-1].updated_at, shown[-1].id) if len(rows) > size else None
    return {"items": [views.entry(row, names_of) for row in shown], "next": more, **choices}


def get_bulletin(database: Database, bulletin: str, version: int | None, names_of: NamesOf) -> dict[str, Any]:
    known = require_id(bulletin)
    with database.transaction() as session:
        row = public_search.get_row(session, known, version)
        versions = public_search.list_versions(session, known)
    if row is None:
        raise NotFound("bulletin", bulletin)
    return views.whole(row, versions, names_of)


def list_of_department(
    database: Database, actor: Actor, cursor: str | None, limit: int, names_of: NamesOf
) -> dict[str, Any]:
    """Return one page of all bulletins of the actor's department. Those that were changed last come first."""
    department, size, after = domain.require_editor(actor), _size(limit), decode_cursor(cursor)
    with database.transaction() as session:
        rows = store.list_of_department(session, list_inherited(department), after, size + 1)
    shown = rows[:size]
    more = encode_cursor(shown[-1].changed_at, shown[-1].id) if len(rows) > size else None
    items = [views.of_department(row, store.state_of(row), names_of) for row in shown]
    return {"items": items, "next": more}


def get_of_department(database: Database, actor: Actor, bulletin: str, names_of: NamesOf) -> dict[str, Any]:
    """Return the latest version of a bulletin for its editors: its content, and which actions the actor may do now."""
    department = domain.require_editor(actor)
    with database.transaction() as session:
        row = store.get(session, require_id(bulletin))
        posted = cross_posts.find(session, row.id) if row else ()
    if row is None or row.department not in list_inherited(department):
        raise NotFound("bulletin", bulletin)
    state = store.state_of(row)
    is_own = actor.subject in state.authors
    return views.of_department(row, state, names_of) | {
        "department": current_successors().current(department, None),
        "revision": state.revision,
        "version": state.version,
        "reason": row.reason,
        "return_reason": row.return_reason,
        "actions": [action for action in state.actions if not (is_own and action == domain.APPROVE)],
        "is_own": is_own,
        "is_sole_author": state.authors == (actor.subject,),
        "post_to": state.content.get("post_to", []),
        "posts": [cross_posts.view(each, state) for each in posted],
        **views.contents(state.content, names_of),
    }


def get_file(database: Database, bulletin: str, file: str) -> dict[str, Any]:
    """Return the name and type of a bulletin's public file, and where its bytes are stored."""
    known, file_id = require_id(bulletin), files.id_of(file)
    with database.transaction() as session:
        row = file_store.get_public(session, known, file_id)
    return files.stored(row, file)


def get_file_of_department(database: Database, actor: Actor, bulletin: str, file: str) -> dict[str, Any]:
    """Return the same as `get_file`, but for the editors of the department, who may also read files of versions that
    are not public."""
    department, known, file_id = domain.require_editor(actor), require_id(bulletin), files.id_of(file)
    with database.transaction() as session:
        row = file_store.get_of_department(session, list_inherited(department), known, file_id)
    return files.stored(row, file)


def require_id(bulletin: str) -> str:
    try:
        return str(uuid.UUID(bulletin))
    except ValueError, AttributeError, TypeError:
        raise NotFound("bulletin", str(bulletin)[:64]) from None


def _size(limit: int) -> int:
    return min(max(limit, 1), _MAX_PAGE_SIZE)
