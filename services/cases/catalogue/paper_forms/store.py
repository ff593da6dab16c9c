"""The tables of checked forms, which never change, and of the documents for which they are published."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Collection
from dataclasses import asdict
from datetime import datetime
from typing import Any, Final, NamedTuple

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.paper_forms.proposal import Proposal
from services.cases.catalogue.paper_forms.model import CheckedForm

_ADD: Final = text(
    "INSERT INTO checked_forms (id, form, proposal, questions) VALUES (:id, :form, :proposal, :questions)"
    " ON CONFLICT DO NOTHING"
)
_PROPOSAL: Final = text("SELECT proposal FROM checked_forms WHERE id = :id")
_PLACES: Final = "json_to_recordset(CAST(:places AS json)) AS place(item text, document text)"
_LINK: Final = text(
    "INSERT INTO form_links (item, document, file_name, file, form, published_at)"  # noqa: S608
    f" SELECT item, document, :file_name, :file, :form, :at FROM {_PLACES} ON CONFLICT (item, document)"
    " DO UPDATE SET file_name = :file_name, file = :file, form = :form, published_at = :at"
)
_UNLINK: Final = text(f"DELETE FROM form_links WHERE (item, document) IN (SELECT * FROM {_PLACES})")  # noqa: S608


class Place(NamedTuple):
    item: str
    document: str


def add_form(session: Session, form: CheckedForm, proposal: Proposal) -> str:
    """Return the form's id. Its next change begins from the `proposal`."""
    values = {"form": json.dumps(asdict(form), ensure_ascii=False), "proposal": proposal.model_dump_json()}
    form_id = hashlib.sha256("".join(values.values()).encode()).hexdigest()
    session.execute(_ADD, {**values, "id": form_id, "questions": sum(map(len, form.asks.values()))})
    return form_id


def load_proposal(session: Session, form_id: str) -> dict[str, Any]:
    proposal: dict[str, Any] = session.execute(_PROPOSAL, {"id": form_id}).scalar_one()
    return proposal


def link(session: Session, places: Collection[Place], form_id: str, file: str, file_name: str, at: datetime) -> None:
    values = {"form": form_id, "file": file, "file_name": file_name, "at": at}
    session.execute(_LINK, values | {"places": _as_json(places)})


def unlink(session: Session, places: Collection[Place]) -> None:
    session.execute(_UNLINK, {"places": _as_json(places)})


def _as_json(places: Collection[Place]) -> str:
    return json.dumps([place._asdict() for place in places])
