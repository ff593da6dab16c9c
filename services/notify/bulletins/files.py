"""The use cases for files that belong to a draft: pictures, videos and attachments.

The gateway receives and checks the bytes. Adding or removing a file changes the draft, so the person who does it
becomes one of its authors.
"""

from __future__ import annotations

import re
import uuid
from collections.abc import Sequence
from datetime import datetime
from typing import Any, Final

from chassis.db.database import Session
from onehall.contracts.actors import SYSTEM_SUBJECT, Actor
from onehall.contracts.errors import BulletinActionNotAllowed, InvalidInput, NotFound, NotPermitted
from onehall.contracts.files import BULLETIN_TYPES, EXTENSIONS, MAX_BYTES, MEDIA_TYPES, PICTURES, VIDEOS
from services.notify.bulletins import commands, domain, file_store, store, validation
from services.notify.bulletins.domain import BulletinState

MAX_FILES: Final = 20
_PART = re.compile(r"[0-9]{12}-[0-9a-f]{16}")
_SHA256 = re.compile(r"[0-9a-f]{64}")
_KIND_OF = {MEDIA_TYPES[each]: "picture" for each in PICTURES} | {MEDIA_TYPES[each]: "video" for each in VIDEOS}
_MEDIA_TYPES = tuple(MEDIA_TYPES[each] for each in BULLETIN_TYPES)
_WITHOUT_DESCRIPTION = {
    ending for each in BULLETIN_TYPES if each not in (*PICTURES, *VIDEOS) for ending in EXTENSIONS[each]
}
"""The file name extensions of files that need no description, because their name says enough. Pictures and videos need
one, for people who cannot see them."""


def begin(session: Session, actor: Actor, bulletin: str, name: str, description: str) -> dict[str, Any]:
    """Begin the upload of a file for a draft. Return the id of the file and what the gateway must check: the allowed
    types and size. The gateway calls this before it receives the first byte."""
    state = _lock_draft(session, actor, bulletin)
    if len(state.content.get("files", ())) >= MAX_FILES:
        raise InvalidInput([{"pointer": "/file", "rule": "file.count", "value": MAX_FILES}])
    extension = name.rpartition(".")[2].lower() if "." in name else ""
    cleaned_description = validation.read_description(description, is_needed=extension not in _WITHOUT_DESCRIPTION)
    file = str(uuid.uuid4())
    file_store.add(session, file, state.id, validation.read_file_name(name), cleaned_description)
    return {"id": file, "extension": extension, "types": list(BULLETIN_TYPES), "most_bytes": MAX_BYTES}


def complete(session: Session, actor: Actor, bulletin: str, file: str, received: dict[str, Any]) -> None:
    """Add an uploaded file to the draft. `received` has what the gateway knows about it: `part`, `length`,
    `media_type`, `sha256`."""
    state = _lock_draft(session, actor, bulletin)
    row = file_store.complete(session, id_of(file), state.id, _checked(received))
    if row is None:
        raise NotFound("file", file)
    kind = _KIND_OF.get(row.media_type, "attachment")
    _save(session, actor, state, [*state.content.get("files", ()), {"kind": kind, **row._asdict()}])


def remove(session: Session, actor: Actor, bulletin: str, file: str) -> None:
    """Remove a file from the draft. Published versions that use the file keep it."""
    state = _lock_draft(session, actor, bulletin)
    files = state.content.get("files", ())
    left = [each for each in files if each["id"] != file]
    if len(left) < len(files):
        _save(session, actor, state, left)
        file_store.abandon_unused(session, state.id)


def take_unused(session: Session, actor: Actor, now: datetime) -> list[str]:
    _require_platform(actor)
    return list(file_store.take_unused(session, now))


def forget(session: Session, actor: Actor, files: Sequence[str]) -> None:
    _require_platform(actor)
    file_store.forget(session, [id_of(each) for each in files])


def stored(row: Any, file: str) -> dict[str, Any]:
    """Return what the gateway needs to send a file to a reader: its name, its type, and where its bytes are stored."""
    if row is None:
        raise NotFound("file", file)
    fields = ("id", "name", "media_type", "length", "sha256")
    return {name: getattr(row, name) for name in fields} | {"parts": [[row.part, row.length]]}


def _lock_draft(session: Session, actor: Actor, bulletin: str) -> BulletinState:
    domain.require_editor(actor)
    state = commands.lock(session, actor, bulletin)
    if domain.SAVE not in state.actions:
        raise BulletinActionNotAllowed(domain.SAVE, state.status)
    return state


def _save(session: Session, actor: Actor, state: BulletinState, files: Sequence[Any]) -> None:
    authors = dict.fromkeys((*state.authors, actor.subject))
    store.save(session, state, state.content | {"files": list(files)}, authors)


def _checked(received: dict[str, Any]) -> dict[str, Any]:
    """Check the properties of a file that the gateway has reported. No person has typed them, so an error here is a
    bug."""
    values = {name: received.get(name) for name in ("part", "length", "media_type", "sha256")}
    is_right = (
        _PART.fullmatch(str(values["part"]))
        and _SHA256.fullmatch(str(values["sha256"]))
        and values["media_type"] in _MEDIA_TYPES
        and isinstance(values["length"], int)
        and 0 < values["length"] <= MAX_BYTES
    )
    if not is_right:
        raise InvalidInput([{"pointer": "/received", "rule": "type", "value": "file"}])
    return values


def id_of(file: str) -> str:
    """Return the id of a file in the form in which it is stored. Raise `NotFound` for a text that cannot be an id."""
    try:
        return str(uuid.UUID(file))
    except ValueError, AttributeError, TypeError:
        raise NotFound("file", str(file)[:64]) from None


def _require_platform(actor: Actor) -> None:
    if actor.subject != SYSTEM_SUBJECT:
        raise NotPermitted("bulletin_files")
