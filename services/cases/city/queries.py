"""Reads the city for its editors, and its pictures."""

from __future__ import annotations

import base64
import re

from chassis.db.database import Session
from onehall.contracts.city import CitySource
from onehall.contracts.errors import NotFound
from services.cases.city import store
from services.cases.city.edit_context import Editing


def get_source(editing: Editing) -> CitySource:
    version = store.load_newest(editing.session)
    return {
        "revision": version.revision,
        "source": "file" if editing.places_file else "database",
        "directory": editing.directory_of(version),
        "site": version.site,
    }


def get_picture(session: Session, digest: str) -> str:
    """Return the content of a logo or a picture in base64. Everybody may see it."""
    content = store.load_picture(session, digest) if re.fullmatch("[0-9a-f]{64}", digest) else None
    if content is None:
        raise NotFound("picture", digest[:64])
    return base64.b64encode(content).decode()
