"""Publishes sources in two steps. Planning compiles and validates without a lock, and `apply` is one short write.

Sources are compared, not their descriptions: a release with other defaults must not make every item look changed.
"""

from __future__ import annotations

import json
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime
from typing import Final

from chassis.db.database import Database, Session
from services.cases.catalogue import change_events, handovers, imported_guide_store, store
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.links.model import Links, normalize
from services.cases.catalogue.paper_forms import layout_store
from services.cases.catalogue.publishing import FILE, IMPORT, Published, digest, new_versions_of_files
from services.cases.catalogue.service_item import ServiceItem
from services.cases.catalogue.source import bundle_updates
from services.cases.catalogue.source.compiler import (
    Description,
    Source,
    begins_open,
    compile_item,
    missing_to_open,
    split_by_region,
)
from services.cases.catalogue.source.file_reader import ItemFile
from services.cases.catalogue.source.paper_form_compiler import merge_forms
from services.cases.catalogue.source.result_links import with_family
from services.cases.catalogue.store import NewVersion, PublishedVersion
from services.cases.catalogue.validation import external_site_rules, formula_checks, item_rules, rules
from services.cases.catalogue.validation.error_messages import item_error

EDITED: Final = "edited"
WITHDRAWN: Final = "withdrawn"
UNKNOWN: Final = "unknown"
NO_SOURCE: Final = "no-source"
MISSING_LIMIT: Final = "missing-limit"
EXTERNAL: Final = "external"
STILL_OPEN: Final = "still-open"
"""The reasons for which an item is skipped."""

MAX_BULLETINS: Final = 20
"""An import that changes the rules of more open services announces none, because they would bury all other news."""

Progress = Callable[[int, int], object]
"""Is called after each item, with the number of those that are done and of all."""
Outcome = NewVersion | str | None
"""What becomes of an item: a new version, the reason for skipping it, or None if it is unchanged."""
Decide = Callable[[str, PublishedVersion | None, Source | None, Links], Outcome]
"""Takes an item's code, its published version, the source of that, and the links. It may raise `BrokenCatalogue`."""


@dataclass
class Plan:
    """What publishing would do to the catalogue that has the versions `current`."""

    decide: Decide
    current: Mapping[str, PublishedVersion]
    links: Links
    max_bulletins: int | None = None
    outcomes: dict[str, Outcome] = field(default_factory=dict)
    guides: Mapping[str, Source] = field(default_factory=dict)
    bundles: dict[str, NewVersion] = field(default_factory=dict)
    """The bundles that follow a changed part."""

    @property
    def versions(self) -> dict[str, NewVersion]:
        return self.requested | self.bundles

    @property
    def requested(self) -> dict[str, NewVersion]:
        return {code: each for code, each in self.outcomes.items() if isinstance(each, NewVersion)}

    @property
    def new(self) -> list[str]:
        return [code for code in self.versions if code not in self.current]

    @property
    def changed(self) -> list[str]:
        return [code for code in self.versions if code in self.current]

    @property
    def unchanged(self) -> list[str]:
        return [code for code, each in self.outcomes.items() if each is None and code not in self.bundles]

    @property
    def skipped(self) -> dict[str, str]:
        return {code: each for code, each in self.outcomes.items() if isinstance(each, str)}

    def add(
        self, codes: Collection[str], sources: Mapping[str, Source], progress: Progress | None = None
    ) -> list[ItemError]:
        """Decide what becomes of these items, and return the errors that each has by itself."""
        errors: list[ItemError] = []
        valid_parts: set[bytes] = set()
        for done, code in enumerate(codes, 1):
            try:
                outcome = self.outcomes[code] = self.decide(code, self.current.get(code), sources.get(code), self.links)
                if isinstance(outcome, NewVersion):
                    errors += item_rules.errors_of(item_rules.as_if_open(outcome.description), valid_parts)
                    errors += external_site_rules.list_open_errors(outcome.description)
            except BrokenCatalogue as broken:
                errors += broken.errors
            if progress:
                progress(done, len(codes))
        return errors


def plan_import(
    database: Database,
    sources: Sequence[Source],
    progress: Progress | None = None,
    restorable: Mapping[str, Description] | None = None,
) -> Plan:
    """Plan to publish imported guides. A new one is closed, and the others stay open or closed. `restorable` has the
    withdrawn items that come back, as they were before their withdrawal. Raise `BrokenCatalogue`."""
    by_code = {code: source for source in sources for code in split_by_region(source)}

    def decide(code: str, before: PublishedVersion | None, stored: Source | None, links: Links) -> Outcome:
        source, online = by_code[code], before is not None and before.is_online
        last_offered = restorable.get(code) if restorable else None
        if before and last_offered and before.version == last_offered["version"] + 1:
            online = last_offered["online"] and "external" not in source
        elif before and before.origin != IMPORT:
            return WITHDRAWN if before.is_withdrawn else EDITED
        elif _is_same(source, stored):
            return None
        if online and "external" in source:
            return STILL_OPEN
        if before and before.has_form and missing_to_open(source):
            return MISSING_LIMIT
        return _next_version(source, code, before, IMPORT, links, online=online)

    return replace(_make_plan(database, by_code, decide, MAX_BULLETINS, progress), guides=by_code)


def plan_opening(database: Database, codes: Iterable[str], *, online: bool, progress: Progress | None = None) -> Plan:
    """Plan to open or to close items. Raise `BrokenCatalogue`, for example for closing a part of a joint item."""

    def decide(code: str, before: PublishedVersion | None, stored: Source | None, links: Links) -> Outcome:
        if before is None or before.is_withdrawn:
            return WITHDRAWN if before else UNKNOWN
        if before.is_online == online:
            return None
        if stored is None:
            return NO_SOURCE
        if online and "external" in split_by_region(stored)[code]:
            return EXTERNAL
        if online and missing_to_open(split_by_region(stored)[code]):
            return MISSING_LIMIT
        return _next_version(stored, code, before, before.origin, links, online=online)

    return _make_plan(database, dict.fromkeys(codes), decide, 0, progress)


def plan_linking(database: Database, codes: Collection[str], progress: Progress | None = None) -> Plan:
    """Plan to compile items again with today's links. They keep their origin, so that imports go on updating them."""
    return _make_plan(database, codes, _recompile, 0, progress)


def plan_forms(session: Session, codes: Collection[str]) -> Plan:
    """Plan the same for a few items whose forms or additions this transaction has changed. Raise `BrokenCatalogue`."""
    plan = Plan(_recompile, store.load_published_versions(session), link_store.load(session, codes), 0)
    # Nameko runs one greenlet at a time
    if errors := plan.add(codes, store.load_sources(session, codes), lambda *_: time.sleep(0)):
        raise BrokenCatalogue(errors)
    _complete_and_validate(session, plan)
    return plan


def _recompile(code: str, before: PublishedVersion | None, stored: Source | None, links: Links) -> Outcome:
    if before is None or stored is None or before.is_withdrawn:
        return None
    version = _next_version(stored, code, before, before.origin, links, online=before.is_online)
    return None if version.digest == before.digest else version


def plan_files(database: Database, files: Iterable[ItemFile]) -> Plan:
    """Plan to publish files that have passed `checks`. Raise `BrokenCatalogue`."""
    by_code = {code: file for file in files for code in file.items}

    def decide(code: str, before: PublishedVersion | None, stored: Source | None, links: Links) -> Outcome:
        content = by_code[code].content
        if by_code[code].is_source:
            return _outcome_of_source(content, code, before, stored, links)
        is_new = new_versions_of_files([content], {code: before} if before else {})
        if not is_new:
            return None
        formula_checks.require_converted_units(content)
        return NewVersion(content, digest(content), FILE)

    return _make_plan(database, by_code, decide)


def plan_edits(session: Session, sources: Iterable[Source]) -> Plan:
    """Plan to publish a few sources from the editor. The caller checks them across items. Raise `BrokenCatalogue`."""
    by_code = {
        code: {key: value for key, value in source.items() if key != "version"}
        for source in sources
        for code in split_by_region(source)
    }

    def decide(code: str, before: PublishedVersion | None, stored: Source | None, links: Links) -> Outcome:
        return _outcome_of_source(by_code[code], code, before, stored, links)

    plan = Plan(decide, store.load_published_versions(session), link_store.load(session, by_code))
    if errors := plan.add(by_code, store.load_sources(session, by_code)):
        raise BrokenCatalogue(errors)
    return plan


def _outcome_of_source(
    source: Source, code: str, before: PublishedVersion | None, stored: Source | None, links: Links
) -> Outcome:
    own = split_by_region(source)[code]
    online = begins_open(own)
    if before:
        if before.is_withdrawn:
            return WITHDRAWN
        if _is_same(source, stored) and source.get("version", 0) <= before.version:
            return None
        if source.get("version", before.version + 1) <= before.version:
            raise BrokenCatalogue([item_error(code, "$.version", "source-version", version=before.version)])
        # a corrected text must not undo what a supervisor has opened or closed
        if stored and all(own.get(key) == split_by_region(stored)[code].get(key) for key in ("online", "generated")):
            online = before.is_online
        # Naming a site must not close a service, which is the decision of a supervisor. But no supervisor can close
        # one in the long form, which has no stored source.
        if stored and before.is_online and "external" in own and own.get("online") is not False:
            raise BrokenCatalogue([item_error(code, "$.external", "external-open")])
        if (online or before.has_form) and (missing := missing_to_open(own)):
            raise BrokenCatalogue([item_error(code, f"$.{key}", "missing", name=key) for key in missing])
    version = _next_version(source, code, before, FILE, links, online=online)
    formula_checks.require_converted_units(version.description)
    return version


def _make_plan(
    database: Database,
    codes: Collection[str],
    decide: Decide,
    max_bulletins: int | None = None,
    progress: Progress | None = None,
) -> Plan:
    with database.transaction() as session:
        plan = Plan(decide, store.load_published_versions(session), link_store.load(session, codes), max_bulletins)
        sources = store.load_sources(session, codes)
    if errors := plan.add(codes, sources, progress):
        raise BrokenCatalogue(errors)
    with database.transaction() as session:
        _complete_and_validate(session, plan)
    return plan


def apply(session: Session, plan: Plan, at: datetime) -> Published:
    """Publish all of the plan or nothing. Items that somebody has changed since it was made are planned again, so read
    `plan.skipped` afterwards. Raise `BrokenCatalogue`."""
    store.lock(session)
    current = store.load_published_versions(session)
    links = link_store.load(session, plan.outcomes)
    if current != plan.current or links != plan.links:
        relinked = _find_relinked(plan, links)
        stale = [code for code in plan.outcomes if code in relinked or current.get(code) != plan.current.get(code)]
        plan.current = current
        plan.links = links
        if errors := plan.add(stale, store.load_sources(session, stale)):
            raise BrokenCatalogue(errors)
        _complete_and_validate(session, plan)
    edited = (code for code, reason in plan.skipped.items() if reason == EDITED)
    imported_guide_store.save(session, {code: plan.guides[code] for code in edited})
    if versions := plan.versions:
        if plan.max_bulletins != 0:
            change_events.emit(session, [each.description for each in versions.values()], current, plan.max_bulletins)
        if imported := {code: versions[code].description for code in plan.changed if code in plan.guides}:
            previous = store.load_versions(session, [(code, current[code].version) for code in imported])
            handovers.follow_import(session, previous, imported)
        layout_store.add_renamed(session, _list_layouts(plan))
        store.add_versions(session, list(versions.values()), at)
        store.increment_revision(session)
    return Published(len(plan.new), len(plan.changed), len(plan.unchanged), list(versions))


def _list_layouts(plan: Plan) -> Iterator[layout_store.RenamedLayout]:
    for code, version in plan.requested.items():
        if version.source and code in plan.links.forms:
            own = with_family(split_by_region(version.source)[code], plan.links)
            yield from merge_forms(own, plan.links.forms[code]).layouts


def _find_relinked(plan: Plan, links: Links) -> set[str]:
    """Return the planned items whose family, links, forms or additions have changed since the plan was made."""
    names = {target.name for target, _ in links.confirmed.items() ^ plan.links.confirmed.items()}
    in_families = {code for code, _ in links.results.items() ^ plan.links.results.items()}
    with_forms = {code for code in plan.outcomes if links.forms.get(code) != plan.links.forms.get(code)}
    added_to = {code for code in plan.outcomes if links.additions.get(code) != plan.links.additions.get(code)}
    with_links = {
        code
        for code, version in plan.requested.items()
        for document in ServiceItem(version.description).documents
        if normalize(document.name["zh-Hans"]) in names
    }
    return in_families | with_forms | added_to | with_links


def _next_version(
    source: Source, code: str, before: PublishedVersion | None, origin: str, links: Links, *, online: bool
) -> NewVersion:
    version = source.get("version", before.version + 1 if before else 1)
    # running cases read the published form, so only a guide that was never open goes without one
    keeps_form = "generated" not in source or "asks" in source or (before is not None and before.has_form)
    has_form = online or (keeps_form and not missing_to_open(split_by_region(source)[code]))
    description = compile_item(source, code, online=has_form, links=links) | {"version": version, "online": online}
    stored = {key: value for key, value in source.items() if key != "version"}
    return NewVersion(description, digest(description), origin, stored)


def _is_same(source: Source, stored: Source | None) -> bool:
    """Compare two sources. The order of keys counts only where people see it."""

    def comparable(whole: Source) -> dict[str, object]:
        ordered = ("asks", "documents", "questions", "result", "regions")
        return {key: json.dumps(each) if key in ordered else each for key, each in whole.items() if key != "version"}

    return stored is not None and comparable(source) == comparable(stored)


def _complete_and_validate(session: Session, plan: Plan) -> None:
    plan.bundles = bundle_updates.plan_updates(session, plan.requested)
    if not (versions := plan.versions):
        return
    new = [each.description for each in versions.values()]
    others = [(code, each.version) for code, each in plan.current.items() if code not in versions]
    # imported guides refer to no other item, so their thousands are loaded only if something seems to be missing
    for candidates in ([each for each in others if plan.current[each[0]].origin != IMPORT], others):
        if not (errors := rules.errors_across_items(new, store.load_versions(session, candidates))):
            return
    raise BrokenCatalogue(errors)
