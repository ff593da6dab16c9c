"""The two halves of an import, for the command and for an upload: checking a list, and saving it."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property

from chassis.db import change_log
from chassis.db.database import Database, Session
from chassis.domain.responses.guide_import import ServiceDifference
from services.cases.catalogue import import_withdrawal_store, listed_item_store, store
from services.cases.catalogue.data_import.columns import ColumnMapping
from services.cases.catalogue.data_import.importer import ListReader, ReadList
from services.cases.catalogue.data_import.report import BrokenList, Line, Report
from services.cases.catalogue.data_import.sheet_reader import Content
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.compiler import Description
from services.cases.city.cross_region import office_gaps
from services.cases.city.cross_region.city_directory import Places
from services.cases.city.current_directory import read_directory
from services.cases.item_editing.importing.differences import Difference, list_differences, remember_list, withdraw_gone
from services.cases.item_editing.importing.named_list import NamedList


@dataclass(frozen=True)
class CheckedList:
    """`is_doubtful` says that the file may be another list than `own`, and lacks services of `own`."""

    catalogue: Catalogue
    read: ReadList
    plan: publishing.Plan
    differences: list[Difference]
    own: NamedList
    is_doubtful: bool

    @cached_property
    def digest(self) -> str:
        """Identifies the differences, so that a confirmation holds only for those that were shown."""
        digest = hashlib.sha256()
        for difference in self.differences:
            parts = (difference.kind, difference.before, difference.after, difference.bookings)
            digest.update(json.dumps(parts, sort_keys=True).encode())
        return digest.hexdigest()

    def list_services(self) -> list[ServiceDifference]:
        names = {code: kind.name for code, kind in self.plan.links.types.items()}
        return [difference.view(names) for difference in self.differences]

    def list_reopened(self) -> list[ServiceItem]:
        """Return the withdrawn services that come back open."""
        reopened = []
        for code in self.plan.changed:
            description = self.plan.versions[code].description
            if self.plan.current[code].is_withdrawn and description["online"]:
                reopened.append(self.catalogue.handovers.apply(description))
        return reopened

    def require_offices(self, database: Database) -> None:
        """Raise `BrokenList` if a service would come back open although its office is incomplete."""
        reopened = self.list_reopened()
        if reopened and (errors := office_gaps.list_errors(Places.of(read_directory(database)[0]), reopened)):
            raise _locate_errors(BrokenCatalogue(errors), self.read)

    def save(self, session: Session, name: str, author: str, now: datetime, *, withdraws: bool) -> int:
        """Return how many services were withdrawn. Raise `BrokenList`."""
        try:
            done = publishing.apply(session, self.plan, now)
            if done.codes:
                change_log.record(
                    session, "item", name, f"imported: {done.new:,} new, {done.changed:,} changed", author
                )
            for code in self.plan.changed:
                if self.plan.current[code].is_withdrawn:
                    change_log.record(session, "item", code, "restored", author)
            if self.is_doubtful:
                # once two files are one list, each withdraws the services of the other
                own = self.own
                listed_item_store.add(session, listed_item_store.UNKNOWN, self.plan.new)
            else:
                own = remember_list(session, self.own.name, self.read, self.differences)
            return withdraw_gone(session, self.catalogue, self.differences, own, author, now) if withdraws else 0
        except BrokenCatalogue as broken:
            raise _locate_errors(broken, self.read) from broken


def check_list(
    database: Database,
    catalogue: Catalogue,
    files: Iterable[tuple[str, Content]],
    mapping: ColumnMapping,
    report: Report,
    progress: publishing.Progress,
    list_name: str,
) -> CheckedList:
    """`list_name` comes from `require_list_name`. Raise `BrokenList`."""
    with database.transaction() as session:
        own = NamedList(list_name, listed_item_store.load(session))
    directory, is_declared = read_directory(database)
    reader = ListReader(mapping, report, directory if is_declared else None)
    former_departments = {item.code: item.stored["department"] for item in catalogue.all() if item.stored}
    foreign_codes = own.select_foreign(item.code for item in catalogue.all())
    descriptions = [item.description for item in catalogue.all()]
    read = reader.read(files, descriptions, former_departments, foreign_codes, own.may_be_another)
    with database.transaction() as session:
        restorable = _load_restorable(session, read, own)
    try:
        plan = publishing.plan_import(database, read.sources, progress, restorable)
    except BrokenCatalogue as broken:
        raise _locate_errors(broken, read) from broken
    with database.transaction() as session:
        differences = list_differences(session, catalogue, read, plan, own)
    in_file = [change for change in differences if change.after or change.before["code"] in read.cancelled]
    published = read.lines.keys() & plan.current.keys()
    lacks_services = len(in_file) < len(differences)
    is_doubtful = own.has_wrong_name(read.lines, published) or (lacks_services and own.may_be_another(published))
    # a service that a filter hides is not gone, nor one that is compared with another list
    if is_doubtful or report.is_partial:
        differences = in_file
    return CheckedList(catalogue, read, plan, differences, own, is_doubtful)


def _load_restorable(session: Session, read: ReadList, own: NamedList) -> dict[str, Description]:
    withdrawn = import_withdrawal_store.load(session)
    keys = [(code, version) for code, version in withdrawn.items() if code in read.lines and own.may_restore(code)]
    return {item["code"]: item for item in store.load_versions(session, keys)}


def _locate_errors(broken: BrokenCatalogue, read: ReadList) -> BrokenList:
    whole = Line(", ".join(read.report.headings), 0)
    return BrokenList(
        [(read.lines.get(error.item, whole), error.text_in(read.report.language)) for error in broken.errors]
    )
