"""An office attaches a blank and a sample to a form, and everybody downloads them.

They belong to the codes of the item and the document, not to a version. So they outlast imports and outdate no draft.
"""

from __future__ import annotations

import uuid
from datetime import timedelta
from typing import Any, Final, TypedDict

from chassis.domain.responses.item_opening import ServiceForm
from chassis.domain.responses.open_data import ItemDescription
from onehall.contracts.errors import NotFound, NotPermitted
from onehall.contracts.files import DEFAULT_TYPES, FORM_TYPES, LEGACY_TYPES, MAX_BYTES, OFD
from onehall.contracts.regions import is_competent
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.blank_forms import load_blank_forms, with_blank_forms
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import blank_form_store as store
from services.cases.documents.attachments import domain

KINDS: Final = ("blank", "sample")
TYPES: Final = (*DEFAULT_TYPES, *FORM_TYPES, *LEGACY_TYPES, OFD)
GRACE: Final = timedelta(hours=1)
"""How long an upload may take, and how long the bytes of a removed file stay for downloads that have begun."""


class ItemForms(TypedDict):
    code: str
    name: dict[str, str]
    documents: list[ItemDescription]
    types: list[str]


class BegunUpload(TypedDict):
    id: str
    extension: str
    types: list[str]
    most_bytes: int


class StoredFile(TypedDict):
    id: str
    name: str
    media_type: str
    length: int
    sha256: str
    parts: list[tuple[str, int]]


def list_blank_forms(tx: Transaction, code: str) -> ItemForms:
    """Return an item's forms to its office. This reads the database, because the catalogue follows a moment later."""
    item = _require_own(tx, code)
    documents = with_blank_forms(item.description, load_blank_forms(tx.session, item.code)).get("documents", ())
    forms = [each for each in documents if each.get("is_form")]
    return {"code": item.code, "name": item.name, "documents": forms, "types": list(TYPES)}


def get_service_forms(tx: Transaction) -> list[ServiceForm]:
    """Return the forms of all items to which the actor may attach files."""
    _require_role(tx)
    files = load_blank_forms(tx.session)
    return [
        ServiceForm(
            item=item.code,
            item_name=item.name["zh-Hans"],
            department=item.department,
            document=document["code"],
            name=document["name"]["zh-Hans"],
            kinds=list(files.get((item.code, document["code"]), ())),
        )
        for item in sliced(list(tx.catalogue.all()))
        if _is_own(tx, item) and not item.is_withdrawn
        for document in item.description.get("documents", ())
        if document.get("is_form")
    ]


def get_blank_form(tx: Transaction, code: str, document: str, kind: str) -> StoredFile:
    row = store.load(tx.session, _require_slot(tx.catalogue.get(code), document, kind))
    if row is None:
        raise NotFound("file", document)
    return {
        "id": str(row.copy_of or row.id),
        "name": row.name,
        "media_type": row.media_type,
        "length": row.length,
        "sha256": row.sha256,
        "parts": [(row.part, row.length)],
    }


def begin_blank_form(tx: Transaction, code: str, document: str, kind: str, name: str) -> BegunUpload:
    """Record an upload before its first byte, so that the store never has bytes that no row names."""
    slot, file = _require_slot(_require_own(tx, code), document, kind), str(uuid.uuid4())
    name = domain.require_name(name)
    store.insert(tx.session, slot, file, name=name, added_by=tx.actor.subject, until=tx.now + GRACE)
    extension = name.rpartition(".")[2].lower() if "." in name else ""
    return {"id": file, "extension": extension, "types": list(TYPES), "most_bytes": MAX_BYTES}


def attach_blank_form(tx: Transaction, code: str, document: str, kind: str, file: str, stored: dict[str, Any]) -> None:
    """Publish a checked upload in place of the previous file. `stored` has `part`, `length`, `media_type`, `sha256`."""
    slot = _require_slot(_require_own(tx, code), document, kind)
    domain.require_part(stored.get("part"))
    _clear(tx, slot)
    if not store.attach(tx.session, slot, file, stored, tx.now):
        raise NotFound("file", file)


def remove_blank_form(tx: Transaction, code: str, document: str, kind: str) -> None:
    _clear(tx, _require_slot(_require_own(tx, code), document, kind))


def _clear(tx: Transaction, slot: store.Slot) -> None:
    # the revision comes first, because its lock makes concurrent uploads wait for each other
    catalogue_store.increment_revision(tx.session)
    store.discard(tx.session, slot, tx.now + GRACE)


def _require_role(tx: Transaction) -> None:
    if not any(map(tx.actor.has_role, ("supervisor", "editor", "operator"))):
        raise NotPermitted("attach_blank_form")


def _is_own(tx: Transaction, item: ServiceItem) -> bool:
    return tx.actor.has_role("operator") or is_competent(tx.actor, item.department, item.region)


def _require_own(tx: Transaction, code: str) -> ServiceItem:
    _require_role(tx)
    item = tx.catalogue.get(code)
    if not _is_own(tx, item):
        raise NotPermitted("attach_blank_form")
    return item


def _require_slot(item: ServiceItem, document: str, kind: str) -> store.Slot:
    forms = [each["code"] for each in item.description.get("documents", ()) if each.get("is_form")]
    if document not in forms or kind not in KINDS:
        raise NotFound("file", document)
    return store.Slot(item.code, document, kind)
