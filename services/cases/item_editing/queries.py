"""Reads the source that editors work on: an item's draft, or else what is published."""

from __future__ import annotations

from chassis.domain.document_name_detection import material_name
from chassis.domain.responses.item_editing import ConfirmedLink, ItemDraft, Source
from onehall.contracts.errors import NotFound, NotPermitted
from services.cases.catalogue import document_kinds, imported_guide_store
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.links.model import Links, ServiceContext
from services.cases.catalogue.source.compiler import list_regions, split_by_region
from services.cases.catalogue.source.decompiler import lift
from services.cases.catalogue.source.document_compiler import find_meaning
from services.cases.catalogue.source.translations import in_all_languages
from services.cases.core.transaction import Transaction
from services.cases.item_editing import access, store
from services.cases.item_editing.automatic.queries import propose_unread
from services.cases.item_editing.bundles.views import bundle_view
from services.cases.item_editing.domain import Draft
from services.cases.item_editing.often_absent import list_often_absent
from services.cases.item_editing.validation_errors import problems_of


def get_draft(tx: Transaction, code: str, check: bool = True, with_papers: bool = False) -> ItemDraft:
    shown = view(tx, require_own(tx, code), check=check)
    if with_papers:
        # imported guides define thousands of kinds, which nobody could choose from
        uploadable = (kind for kind, known in document_kinds.shipped().items() if not known.get("held"))
        in_use = {*uploadable, *store.as_json(shown["source"]).split('"')}
        results = filter(None, (item.result for item in tx.catalogue.all()))
        issued = {result.code: result.name for result in results if result.is_electronic or result.code in in_use}
        kinds = tx.catalogue.document_kinds.items()
        shown["papers"] = {kind: each["name"] for kind, each in kinds if kind in in_use} | issued
        shown["certificates"] = list(issued)
        links = link_store.load(tx.session)
        shown["papers"] |= {kind: known.name for kind, known in links.types.items()}
        shown["often_absent"] = list_often_absent(tx, shown["source"])
        shown["links"] = _find_links(shown["source"], links)
        own = tx.catalogue.get(code).result if code in tx.catalogue else None
        shown["result_types"] = [
            *links.types,
            *(kind for kind in issued if not (own and own.is_issuer and own.code == kind)),
        ]
        if first := next((item for item in split_by_region(shown["source"]) if item in tx.catalogue), None):
            shown["unprovable"] = propose_unread(tx.catalogue.get(first), tx.catalogue)
        if code in links.results:
            shown["family_type"] = links.results[code].type
    return shown


def get_draft_name(tx: Transaction, code: str) -> dict[str, str]:
    """Return a draft's name in each language, if it has one. This is for the client that notifies its reviewers."""
    if not tx.actor.has_scope("contacts") or tx.actor.subject != tx.actor.client:
        raise NotPermitted("get_item_draft_name")
    name = store.load_name(tx.session, code)
    # a draft is saved even while it is invalid
    if isinstance(name, str) or (isinstance(name, dict) and isinstance(name.get("zh-Hans"), str)):
        return in_all_languages(name)
    return {}


def _find_links(source: Source, links: Links) -> dict[str, ConfirmedLink]:
    documents = source.get("documents")
    if not isinstance(documents, dict):
        return {}
    service = ServiceContext.of(source)
    found: dict[str, ConfirmedLink] = {}
    for written in documents.values():
        name = material_name(written)
        if link := find_meaning(name, service.narrow_to(written), links).link:
            found[name] = {"types": list(link.types), "holder": link.holder}
    return found


def require_readable(tx: Transaction, code: str) -> Draft:
    """Officers who are no editors read a draft only while it is in review."""
    draft = store.load(tx.session, code) if access.is_officer(tx.actor) else None
    if draft and draft.status in store.IN_REVIEW and access.can_read(tx.actor, draft.source):
        return draft
    return require_own(tx, code)


def require_own(tx: Transaction, code: str, lock: bool = False) -> Draft:
    access.require_editor(tx.actor)
    if lock:
        store.lock(tx.session, code)
    draft = find(tx, code)
    if not access.can_read(tx.actor, draft.source):
        raise NotFound("item", code)
    return require_own(tx, draft.code, lock) if lock and draft.code != code else draft


def find(tx: Transaction, code: str) -> Draft:
    """Return the draft of an item's service, or its published source. The caller checks access."""
    draft = store.load(tx.session, code) or published(tx, code)
    if draft is None:
        raise NotFound("item", code)
    return draft if draft.code == code else store.load(tx.session, draft.code) or draft


def published(tx: Transaction, code: str) -> Draft | None:
    """Read from the database, because the catalogue in memory follows a publication only a moment later."""
    session = tx.session
    source = catalogue_store.load_sources(session, [code]).get(code)
    if source is None and store.load_published_versions(session, [code]):
        source = lift(catalogue_store.load_last_open(session, code)[0])
    if (source := source or store.load_source_of_service(session, code)) is None:
        return None
    if "regions" in source:
        source = catalogue_store.load_newest_source(session, list(split_by_region(source))) or source
    source.pop("version", None)
    versions = store.load_published_versions(session, list(split_by_region(source)))
    return Draft(source["code"], source, source, versions, store.get_revision(session, source["code"]))


def view(tx: Transaction, draft: Draft, *, check: bool = True) -> ItemDraft:
    own = access.own_regions(tx.actor, draft.source)
    shown: ItemDraft = {
        "code": draft.code,
        "source": draft.source,
        "revision": draft.revision,
        "status": draft.status,
        "is_new": draft.base is None,
        "online": any(tx.catalogue.get(code).is_online for code in draft.base_versions if code in tx.catalogue),
        "can_undo": store.has_history(tx.session, draft.code),
        "has_changed_guide": check and imported_guide_store.load_changed(tx.session, draft.code) is not None,
        "saved_at": draft.saved_at.isoformat() if draft.saved_at else None,
        "saved_by_me": draft.saved_by == tx.actor.subject,
        "own_regions": None if own == list_regions(draft.source) else own,
        "problems": problems_of(draft.source) if check else [],
    }
    if check and store.has_scheduled(tx.session, draft.code):
        shown["has_scheduled"] = True
    if draft.base:
        shown["published"] = {key: draft.base[key] for key in ("asks", "situations") if key in draft.base}
    if "parts" in draft.source:
        shown["bundle"] = bundle_view(tx, draft.source)
    return shown


def name_of(name: object) -> dict[str, str]:
    """Return the name in a draft, which may lack one."""
    return in_all_languages(name if name and isinstance(name, str | dict) else "…")
