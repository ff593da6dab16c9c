"""Saves links and publishes their items, for the page and the command line.

These are two steps, because one link may change thousands of items. Which items wait follows from what is published,
so an interrupted run loses nothing.
"""

from __future__ import annotations

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from typing import Final

from chassis.db import change_log
from chassis.db.database import Database, Session
from chassis.domain.responses.document_links import MAX_PART_NAME, MAX_PARTS, MAX_TYPE_NAME, LinksPublished
from chassis.util import clock
from onehall.contracts.errors import InvalidInput
from onehall.contracts.questions.form import HOLDERS
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.additions import store as additions_store
from services.cases.catalogue.document_kinds import DocumentType
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.form_library import list_paying_forms
from services.cases.catalogue.links import store
from services.cases.catalogue.links.model import Link, Links, Part, Target, can_be_split, normalize
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.document_compiler import short_hash
from services.cases.catalogue.source.translations import in_all_languages
from services.cases.item_editing.linking.family_rows import list_outdated_services, load_services
from services.cases.item_editing.linking.materials import list_outdated_items, load_materials
from services.cases.item_editing.linking.rows import Row, list_rows
from services.cases.rules.validation import field_error

MAX_TYPES: Final = 10
BATCH_SIZE: Final = 100
"""How many items one transaction publishes, so that an RPC ends well within the gateway's timeout."""


@dataclass(frozen=True, slots=True)
class Decision:
    """Without a `link`, the stored one is taken back. `new_types` are names, which the link accepts as well."""

    targets: Sequence[Target]
    link: Link | None
    new_types: Sequence[str] = ()


def is_type_name(name: str) -> bool:
    """A sheet separates types with a bar."""
    return len(normalize(name)) > 1 and len(name) <= MAX_TYPE_NAME and name.isprintable() and "|" not in name


def find_or_make_type(links: Links, name: str) -> DocumentType:
    """Return the type that has this name or spelling, or else a new one. Its code follows from the name, so two
    people who add it at once add the same."""
    key = normalize(name)
    for known in (*links.own_types.values(), *links.types.values()):
        if key in (normalize(known.name["zh-Hans"]), *known.spellings):
            return known
    return DocumentType(f"city-{short_hash(key)}", in_all_languages(name))


def save_links(session: Session, decisions: Sequence[Decision], author: str) -> None:
    """Raise `InvalidInput`."""
    catalogue_store.lock(session)
    links = store.load(session)
    changes: dict[Target, Link | None] = {}
    added = []
    for decision in decisions:
        link = decision.link
        if link:
            new_types = list(filter(None, decision.new_types))
            _require_valid(link, new_types, links.types.keys())
            named = [find_or_make_type(links, name) for name in new_types]
            added += [new for new in named if new.code not in links.types]
            types = tuple(dict.fromkeys([*link.types, *(new.code for new in named)]))
            if link.parts:
                _require_valid_parts(decision.targets, replace(link, types=types), links)
            link = replace(link, types=types) if types else Link(parts=link.parts, own_in=link.own_in)
            if not link.may_be_filers:
                link = replace(link, own_in=())
        changes |= {target: link for target in decision.targets if links.confirmed.get(target) != link}
    store.add_types(session, added)
    store.save(session, changes, author, clock.now())
    for name, link in dict.fromkeys((target.name, link) for target, link in changes.items()):
        change_log.record(session, "link", name, _describe(link), author)


def accept_sure(rows: Sequence[Row]) -> list[Decision]:
    return [Decision(row.targets, row.link, [row.new_type]) for row in rows if row.state == "sure"]


def confirm_all_sure(database: Database, author: str) -> LinksPublished:
    with database.transaction() as session:
        save_links(session, accept_sure(list_rows(load_materials(session), store.load(session))), author)
    return publish_all(database)


def publish_all(database: Database) -> LinksPublished:
    with database.transaction() as session:
        links = store.load(session)
        outdated = list_outdated_items(load_materials(session), links)
        outdated += list_outdated_services(load_services(session), links)
        outdated += additions_store.list_without_benefit(session, list_paying_forms())
        codes = order_for_batches(session, outdated)
    total = LinksPublished(published=0, refused={}, left=0)
    for start in range(0, len(codes), BATCH_SIZE):
        batch = publish_batch(database, codes[start:])
        total["published"] += batch["published"]
        total["refused"] |= batch["refused"]
    return total


def order_for_batches(session: Session, codes: Sequence[str]) -> list[str]:
    """Put the parts of bundles first. Published apart, they would no longer share a document."""
    parts = {part["item"] for bundle in catalogue_store.load_open_bundles(session).values() for part in bundle["parts"]}
    return sorted(dict.fromkeys(codes), key=lambda code: code not in parts)


def publish_batch(
    database: Database, codes: Sequence[str], progress: publishing.Progress | None = None
) -> LinksPublished:
    """Publish the first of these items with today's links. One that would break a rule holds back no other."""
    result = LinksPublished(published=0, refused={}, left=len(codes[BATCH_SIZE:]))
    waiting = [codes[:BATCH_SIZE]] if codes else []
    while waiting:
        batch = waiting.pop()
        try:
            plan = publishing.plan_linking(database, batch, progress)
            with database.transaction() as session:
                result["published"] += len(publishing.apply(session, plan, clock.now()).codes)
        except BrokenCatalogue as broken:
            if half := len(batch) // 2:
                waiting += [batch[:half], batch[half:]]
            else:
                result["refused"][batch[0]] = str(broken.errors[0])
    return result


def _require_valid(link: Link, new_types: Sequence[str], known: Collection[str]) -> None:
    if link.holder not in HOLDERS:
        raise InvalidInput([field_error("/holder", "enum", list(HOLDERS))])
    if any(code not in known for code in link.types):
        raise InvalidInput([field_error("/types", "enum", sorted(known))])
    if len(link.types) + len(new_types) > MAX_TYPES:
        raise InvalidInput([field_error("/types", "maxItems", MAX_TYPES)])
    if not all(map(is_type_name, new_types)):
        raise InvalidInput([field_error("/new_type", "maxLength", MAX_TYPE_NAME)])


def _require_valid_parts(targets: Sequence[Target], link: Link, links: Links) -> None:
    if link.types or not all(can_be_split(target.name) for target in targets):
        raise InvalidInput([field_error("/parts", "maxItems", 0)])
    if not are_valid_parts(link.parts):
        raise InvalidInput([field_error("/parts", "minItems", 2)])
    for part in link.parts:
        _require_valid(part.link, (), links.types.keys())


def are_valid_parts(parts: Sequence[Part]) -> bool:
    """A part's code follows from its name, so names differ. A sheet separates parts and their cells with ; and =."""
    names = {normalize(part.name) for part in parts}
    if not 1 < len(names) == len(parts) <= MAX_PARTS or any(len(name) < 2 or set(name) & set(";=") for name in names):
        return False
    is_readable = all(len(part.name) <= MAX_PART_NAME and part.name.isprintable() for part in parts)
    return is_readable and any(part.link.spares_upload for part in parts)


def _describe(link: Link | None) -> str:
    if link is None:
        return "taken back"
    where = f", own in {', '.join(link.own_in) or 'the whole service'}" if link.own_in else ""
    if link.parts:
        return " and ".join(f"({_describe(part.link)})" for part in link.parts) + where
    if not link.types:
        return "no link"
    return f"{' or '.join(link.types)}, holder {link.holder}{where}"
