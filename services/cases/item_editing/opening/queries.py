"""The states of service items: which can be opened or closed, and why the others cannot."""

from __future__ import annotations

import unicodedata
from collections import Counter
from collections.abc import Mapping, Sequence
from math import ceil
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.department_filter import Competence
from chassis.domain.responses.item_opening import DepartmentItem, Doubt, State
from chassis.domain.responses.office_gaps import AWAITS_OFFICE, IncompleteOffice, ItemsWithOfficeGaps
from onehall.contracts import automatic_approval
from onehall.contracts.actors import Actor
from onehall.contracts.city import office_code
from onehall.contracts.errors import NotPermitted
from onehall.contracts.regions import is_competent
from services.cases.catalogue import store
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.home_page import count_filings
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import missing_to_open, split_by_region, states_documents
from services.cases.city.cross_region.office_gaps import OfficeGap, find_gap
from services.cases.core.transaction import Transaction
from services.cases.item_editing import access
from services.cases.item_editing import store as drafts
from services.cases.item_editing.additions.commands import awaits_no_situation
from services.cases.item_editing.additions.suggestions import is_much_used, mark_suggestions
from services.cases.item_editing.automatic.queries import mark_automatic, mark_candidates
from services.cases.item_editing.paper_forms import queries as paper_forms
from services.cases.item_editing.queries import name_of
from services.cases.item_editing.review import agreements
from services.cases.rules.workflow.states import OFFICER, SUPERVISOR

PAGE_SIZE: Final = 30
OPENABLE: Final = ("guide", "no-documents")
# the catalogue in memory follows a moment later, and the page after a press must already show the change
_STATES = text(
    "SELECT code, content ->> 'online' = 'true' AS is_open,"
    " (SELECT a.additions -> 'replaced' FROM service_additions a WHERE a.item = code) AS replaced"
    " FROM published_items JOIN item_versions USING (code, version) WHERE code = ANY(:codes)"
)


def can_work_on(actor: Actor, item: ServiceItem) -> bool:
    return actor.has_role(OFFICER) and is_competent(actor, item.department, item.region)


def list_states(session: Session, catalogue: Catalogue, items: Sequence[ServiceItem]) -> list[DepartmentItem]:
    codes = [item.code for item in items]
    sources = store.load_sources(session, codes)
    online: set[str] = set()
    replaced: dict[str, list[str]] = {}
    for row in session.execute(_STATES, {"codes": codes}):
        if row.is_open:
            online.add(row.code)
        elif row.replaced:
            # A closed service is compiled without its additions, which apply once it is opened.
            replaced[row.code] = row.replaced

    def state_of(item: ServiceItem, missing: list[str]) -> State:
        if item.is_withdrawn:
            return "withdrawn"
        if item.external and item.code not in online:
            return "external"
        if item.code not in sources:
            return "long-form" if item.code in online else "no-source"
        if item.code in online:
            return "part" if catalogue.bundle_of(item) else "open"
        if missing:
            return "missing-limit"
        return "no-documents" if item.is_generated and not states_documents(item.description) else "guide"

    def row_of(item: ServiceItem) -> DepartmentItem:
        source, documents = sources.get(item.code), item.description.get("documents", ())
        missing = missing_to_open(split_by_region(source)[item.code]) if source else []
        return {
            "code": item.code,
            "name": item.name,
            "main_item": item.description.get("main_item"),
            "region": item.region,
            "state": state_of(item, missing),
            "missing": missing,
            "documents": len(documents),
            "has_forms": any(each.get("is_form") for each in documents),
            "doubts": [] if item.external else _list_doubts(catalogue, item, replaced.get(item.code, [])),
        }

    return [row_of(item) for item in sliced(items)]


def _list_doubts(catalogue: Catalogue, item: ServiceItem, replaced: Sequence[str]) -> list[Doubt]:
    forms = {document.code for document in item.documents if document.is_form and not document.is_filled_online}
    forms.difference_update(replaced)
    doubts: dict[Doubt, bool] = {
        "visit": item.handling == "visit",
        "counter": item.handling == "counter",
        "audience": item.is_audience_unknown,
        "blank": any("blank" not in catalogue.blank_forms.get((item.code, form), ()) for form in forms),
    }
    return [doubt for doubt, applies in doubts.items() if applies]


def supervised_items(tx: Transaction, q: str = "") -> list[ServiceItem]:
    """Return the items of the supervisor's department and region with each word of `q` in their name or code. This
    search is literal, because "open all" acts on what it finds.

    A supervisor is an officer as well, so each of these items has somebody who can work on its cases.
    """
    actor = tx.actor
    if not actor.has_role(SUPERVISOR) or not actor.has_role(OFFICER) or actor.is_for_another:
        raise NotPermitted("open_items")
    return _find(tx, q)


def _find(tx: Transaction, q: str) -> list[ServiceItem]:
    own = (item for item in tx.catalogue.all() if can_work_on(tx.actor, item))
    return [item for item in own if not q or _has(q, item.code, item.name, item.description.get("main_item", {}))]


def _rows_with_drafts(tx: Transaction, q: str) -> list[DepartmentItem]:
    """Officers who are no editors get only what they can review."""
    if not access.is_officer(tx.actor):
        raise NotPermitted("edit_items")
    rows = {row["code"]: row for row in list_states(tx.session, tx.catalogue, _find(tx, q))}
    for draft in drafts.list_drafts(tx.session, Competence.of(tx.actor).codes):
        name, codes = name_of(draft.name), [code for code in draft.base_versions if code in rows]
        region = next((each for each in draft.regions if is_competent(tx.actor, draft.department, each)), None)
        if not draft.base_versions and region and _has(q, draft.code, name):
            codes = [draft.code]
            rows[draft.code] = DepartmentItem(
                code=draft.code,
                name=name,
                main_item=None,
                region=region,
                state="new",
                missing=[],
                documents=0,
                has_forms=False,
            )
        for code in codes:
            rows[code].update({"draft": draft.status, "draft_code": draft.code})
    return [row for row in rows.values() if access.is_editor(tx.actor) or row.get("draft") in drafts.IN_REVIEW]


def list_department_items(
    tx: Transaction, q: str = "", states: Sequence[str] = (), page: int = 1
) -> ItemsWithOfficeGaps:
    rows = _rows_with_drafts(tx, q)
    office_gaps = _mark_office_gaps(tx, rows)
    shown = [row for row in rows if not states or _selected_by(row) in states or row.get("draft") in states]
    ready = [row for row in rows if row["state"] == "guide"]
    shown += [row for row in ready if not set(row["doubts"]).isdisjoint(states)]
    mark_automatic(tx, rows)
    if automatic_approval.TAB in states:
        mark_candidates(tx, rows)
        shown = [row for row in rows if "automatic" in row]
    filings = count_filings(tx.session)
    # the order does not depend on the state, so that a row stays where it was pressed
    shown.sort(
        key=lambda row: (
            row.get("automatic") == "candidate",
            "draft" not in row,
            -filings.get(row["code"], 0),
            not is_much_used(tx.catalogue, row),
            not row["documents"],
            (row["main_item"] or row["name"])["zh-Hans"],
            row["code"],
        )
    )
    pages = ceil(len(shown) / PAGE_SIZE)
    page = max(1, min(page, pages))
    shown = shown[(page - 1) * PAGE_SIZE : page * PAGE_SIZE]
    if access.is_editor(tx.actor):
        mark_suggestions(tx, shown)
    return {
        "items": shown,
        "lacking_situation": sum(map(awaits_no_situation, _find(tx, ""))),
        "counts": dict(Counter(each for row in rows for each in (row["state"], row.get("draft")) if each)),
        "doubts": dict(Counter(doubt for row in ready for doubt in row["doubts"])),
        "office_gaps": office_gaps,
        "awaiting_office": sum("awaits_office" in row for row in ready),
        "page": page,
        "pages": pages,
        "bundles": agreements.list_waiting(tx),
        "forms": paper_forms.list_waiting(tx),
    }


def _selected_by(row: DepartmentItem) -> str:
    return AWAITS_OFFICE if row["state"] == "guide" and "awaits_office" in row else row["state"]


def _mark_office_gaps(tx: Transaction, rows: Sequence[DepartmentItem]) -> list[IncompleteOffice]:
    """Return the incomplete offices, also those of services that were opened without this check, as by a command."""
    offices: dict[OfficeGap, IncompleteOffice] = {}
    for row in rows:
        if row["state"] in ("withdrawn", "external") or row["code"] not in tx.catalogue:
            continue
        gap = find_gap(tx.places, tx.catalogue.get(row["code"]))
        if gap is None:
            continue
        if row["state"] in OPENABLE:
            row["awaits_office"] = True
        offices[gap] = IncompleteOffice(
            authority=gap.authority,
            region=gap.region,
            entry=office_code(gap.authority, gap.region) if gap.is_listed else None,
            lacks_name=gap.lacks_name,
            lacks_reviewer=gap.lacks_reviewer,
        )
    return list(offices.values())


def _has(q: str, code: str, *names: Mapping[str, str]) -> bool:
    searched = _normalized(" ".join((code, *(each for name in names for each in name.values()))))
    return all(word in searched for word in _normalized(q).split())


def _normalized(words: str) -> str:
    return unicodedata.normalize("NFKC", words).casefold()
