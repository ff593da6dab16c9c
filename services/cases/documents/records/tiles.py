"""Describes the connected record types, for home pages and for the pages of enquiries."""

from __future__ import annotations

from typing import Any

from chassis.domain import department_codes
from chassis.domain.responses.records import ProofIssuer, RecordApplication, RecordTile
from onehall.contracts.successors import ANY_REGION
from services.cases.catalogue import district_selection
from services.cases.catalogue.search.record_queries import find_record_types
from services.cases.city.cross_region.issuing_authority import derive_name
from services.cases.core.transaction import Transaction
from services.cases.documents.records.registers import RecordSource, load_sources


def list_tiles(tx: Transaction, district: str | None = None) -> list[RecordTile]:
    return [describe_tile(tx, source, district) for source in load_sources(tx.session).values()]


def search_tiles(tx: Transaction, query: str, district: str | None) -> list[RecordTile]:
    sources = load_sources(tx.session)
    codes = find_record_types(query, [source.type for source in sources.values()])
    return [describe_tile(tx, sources[code], district) for code in codes]


def add_tiles(tx: Transaction, page: dict[str, Any], district: str | None, channel: str) -> dict[str, Any]:
    tiles = [tile for tile in list_tiles(tx, district) if channel != "hall" or tile["at_counter"]]
    if not tiles:
        return page
    return page | {"records": tiles}


def describe_tile(tx: Transaction, source: RecordSource, district: str | None) -> RecordTile:
    issuer = find_issuer(tx, source)
    return RecordTile(
        type=source.type.code,
        name=source.type.name,
        hint=source.type.hint,
        title=source.type.title,
        department=issuer["authority"],
        source=issuer["name"],
        max_months=source.type.max_months if source.type.period_column else None,
        proof_days=source.type.proof_days,
        at_counter=source.at_counter,
        application=_find_application(tx, source, district),
    )


def find_department(tx: Transaction, source: RecordSource) -> str:
    return tx.places.successors.current(source.owner, source.region or ANY_REGION)


def find_issuer(tx: Transaction, source: RecordSource) -> ProofIssuer:
    """Without a region no office is guessed, because a district's seal must not appear on the city's record."""
    department = find_department(tx, source)
    name = tx.catalogue.department_name(department) or department_codes.name_of(department) or {"zh-Hans": department}
    issuer = ProofIssuer(authority=department, name=name, official_code=None, seal=source.type.seal)
    if source.region is None:
        return issuer
    issuer["name"] = derive_name(tx.places, department, source.region) or name
    if office := tx.places.issuers.get((department, source.region[:6])):
        issuer["name"] = office.name or issuer["name"]
        issuer["official_code"] = office.code
        issuer["seal"] = source.type.seal or office.seal
    return issuer


def _find_application(tx: Transaction, source: RecordSource, district: str | None) -> RecordApplication | None:
    items = tx.catalogue.list_for_record(source.type.code)
    if not items:
        return None
    item = district_selection.candidates(items, district or "")[0]
    return RecordApplication(item=item.code, name=item.name)
