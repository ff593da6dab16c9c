"""What the department's list proposes for each service, and which services it puts first."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterator, Sequence

from chassis.domain.responses.item_opening import DepartmentItem
from services.cases.catalogue.family_proposals import is_named_as_record
from services.cases.catalogue.form_library import propose_form
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.source.result_links import takes_family
from services.cases.core.transaction import Transaction
from services.cases.item_editing.additions import scope
from services.cases.item_editing.additions.choices import find_proposal, list_other_effects
from services.cases.item_editing.additions.form_materials import has_blank
from services.cases.item_editing.additions.material_needs import demands_many
from services.cases.item_editing.additions.queries import list_changes
from services.cases.item_editing.additions.scope import Guide
from services.cases.item_editing.linking.family_rows import list_family_rows, read_service
from services.cases.item_editing.linking.materials import list_materials
from services.cases.item_editing.linking.rows import list_rows


def is_much_used(catalogue: Catalogue, row: DepartmentItem) -> bool:
    """Return whether it shows a record, or its name proposes one or a ready-made form. This orders unused services."""
    if row["code"] in catalogue:
        result = catalogue.get(row["code"]).result
        if result and result.record_type:
            return True
    name = row["name"]["zh-Hans"]
    return propose_form(name) is not None or is_named_as_record(name)


def mark_suggestions(tx: Transaction, rows: Sequence[DepartmentItem]) -> None:
    """Complete the rows of one page."""
    published = {row["code"]: row for row in rows if row["state"] not in ("new", "withdrawn", "external")}
    guides = scope.load_guides(tx, map(tx.catalogue.get, published))
    of_links = _suggest_links(guides) if guides and scope.may_confirm(tx.actor) else {}
    for guide in guides:
        row = published[guide.code]
        row["takes_additions"] = guide.takes_additions
        suggestions = dict.fromkeys(_suggest_additions(tx, guide) if row["takes_additions"] else (), "")
        if any(has_blank(tx, guide.code, document) for document in guide.list_replaceable()):
            suggestions["blank"] = guide.code
        suggestions |= of_links.get(guide.code, {})
        if "form" in suggestions:
            # The form's page confirms these, too.
            suggestions.pop("family", None)
            suggestions.pop("no-blank", None)
        row["suggestions"] = suggestions


def _suggest_additions(tx: Transaction, guide: Guide) -> Iterator[str]:
    additions = guide.additions
    if find_proposal(guide):
        yield "form"
    if list_changes(additions.form):
        yield "newer-form"
    if guide.list_lapsed():
        yield "lapsed"
    if demands_many(guide):
        yield "alternatives"
    effects = list_other_effects(guide)
    if effects and additions.other_effect not in effects:
        yield "situation"
    for document in guide.list_replaceable():
        if document not in additions.replaced and not has_blank(tx, guide.code, document):
            yield "no-blank"


def _suggest_links(guides: Sequence[Guide]) -> dict[str, dict[str, str]]:
    links = guides[0].links
    found: dict[str, dict[str, str]] = defaultdict(dict)
    services = [read_service(guide.source, {}) for guide in guides if takes_family(guide.source)]
    for family in list_family_rows(services, links):
        if family.state == "proposed":
            for service in family.services:
                found[service.code]["register" if family.link.record_type else "family"] = service.name
    materials = [material for guide in guides for material in list_materials(guide.source, {})]
    for row in list_rows(materials, links):
        if row.state == "sure":
            for code in row.items:
                found[code]["links"] = ""
    return found
