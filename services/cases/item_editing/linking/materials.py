"""Lists the published materials whose sources leave their type open."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final

from sqlalchemy import text

from chassis.db.database import Session
from chassis.domain.document_name_detection import is_linkable, material_name
from onehall.contracts.questions import Document
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.links.model import Link, Links, ServiceContext
from services.cases.catalogue.source.compiler import split_by_region
from services.cases.catalogue.source.document_compiler import Meaning, PartMeaning, find_meaning, in_long_form
from services.cases.catalogue.source.translations import in_all_languages

# most of a source is the guide's prose, which stays in the database
_SOURCES: Final = text(
    """
    SELECT v.code, to_json(written) AS source,
        jsonb_path_query_array(
            content, '$.documents[*] ? (exists(@.holder) || exists(@.is_own_id) || exists(@.part_of))'
        ) AS typed
    FROM published_items JOIN item_versions v USING (code, version), json_to_record(source) AS written(
        code json, name json, main_item json, department json, region json, regions json, audience json,
        situations json, documents json
    )
    WHERE v.code <> ALL (CAST(:skipped AS text[]))
        AND CASE WHEN coalesce(written.documents, written.regions) IS NOT NULL THEN NOT content ? 'withdrawn' END
    ORDER BY v.code
    """
)


@dataclass(frozen=True, slots=True)
class Material:
    name: str
    is_required: bool
    service: ServiceContext
    service_name: str
    department: str
    region: str
    published: Document | None
    """The published document, if it has a holder or counts as the applicant's ID card."""
    published_parts: tuple[Document, ...] = ()

    def is_outdated(self, links: Links) -> bool:
        compiled = _read_meaning(self.published) if self.published else Meaning()
        if self.published_parts:
            parts = (PartMeaning(part.name["zh-Hans"], _read_meaning(part)) for part in self.published_parts)
            compiled = Meaning(parts=tuple(parts))
        return compiled != find_meaning(self.name, self.service, links)


def _read_meaning(document: Document) -> Meaning:
    link = Link(document.proofs, document.holder) if document.holder else None
    return Meaning(link, document.is_own_id, document.own_in, document.is_representative_id)


def load_materials(session: Session, skipped: Sequence[str] = ()) -> list[Material]:
    materials: list[Material] = []
    for row in sliced(session.execute(_SOURCES, {"skipped": list(skipped)}).all()):
        source = {key: value for key, value in row.source.items() if value is not None}
        published = {document.code: document for document in map(Document.of, row.typed)}
        materials += list_materials(split_by_region(source).get(row.code, {}), published)
    return materials


def list_materials(source: Mapping[str, Any], published: Mapping[str, Document]) -> Iterator[Material]:
    if not isinstance(source.get("documents"), dict):
        return
    service = ServiceContext.of(source)
    for code, short in source["documents"].items():
        written = in_long_form(short)
        if is_linkable(written):
            yield Material(
                name=in_all_languages(written["name"])["zh-Hans"],
                is_required=not written.get("optional"),
                service=service.narrow_to(written),
                service_name=material_name(dict(source)),
                department=source["department"],
                region=str(source["region"]),
                published=published.get(code),
                published_parts=tuple(part for part in published.values() if part.part_of == code),
            )


def list_outdated_items(materials: Iterable[Material], links: Links) -> list[str]:
    """Return the items that were compiled with other links than these."""
    return sorted({material.service.item for material in sliced(materials) if material.is_outdated(links)})
