"""What a list changes in the catalogue, service by service, and the withdrawal of what it no longer has."""

from __future__ import annotations

import json
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any, Final, get_args

from chassis.db import change_log
from chassis.db.database import Session
from chassis.domain.responses.guide_import import Kind, ServiceDifference, Versions, name_department
from services.cases.catalogue import import_withdrawal_store, listed_item_store, store, withdrawal
from services.cases.catalogue.data_import.importer import ReadList
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.publishing import IMPORT
from services.cases.catalogue.source.compiler import Description
from services.cases.catalogue.source.publishing import Plan
from services.cases.city.store import count_bookings_of
from services.cases.filing.drafts.commands import notify_of_withdrawal
from services.cases.item_editing import store as drafts
from services.cases.item_editing.importing.named_list import NamedList

GONE: Final = ("cancelled", "unlisted")


@dataclass(frozen=True, slots=True)
class Difference:
    """`before` is empty for a new service, and `after` for one that the list no longer has."""

    kind: Kind
    before: Description
    after: Description
    bookings: int = 0

    def view(self, document_types: Mapping[str, Any]) -> ServiceDifference:
        """`document_types` has their names by their codes."""
        item = self.after or self.before
        view = ServiceDifference(
            kind=self.kind,
            code=item["code"],
            name=item["name"]["zh-Hans"],
            department=name_department(item),
            region=item["region"],
            is_open=item["online"],
            changes=[],
            bookings=self.bookings,
        )
        if self.before and self.after:
            text = json.dumps([self.before, self.after])
            names = {code: name for code, name in document_types.items() if f'"{code}"' in text}
            view["versions"] = Versions(before=self.before, after=self.after, names=names)
        return view


def list_differences(
    session: Session, catalogue: Catalogue, read: ReadList, plan: Plan, own: NamedList
) -> list[Difference]:
    """Return the differences, those with the gravest effect first."""
    versions = plan.versions
    differences = [Difference("new", {}, versions[code].description) for code in plan.new]
    restored = {code for code in plan.changed if plan.current[code].is_withdrawn}
    # a restored service is compared with what it was before its withdrawal
    previous = [(code, plan.current[code].version - (1 if code in restored else 0)) for code in plan.changed]
    for before in store.load_versions(session, previous):
        after = versions[before["code"]].description
        if before["department"] != after["department"]:
            differences.append(Difference("moved", before, after))
        elif before["code"] in restored:
            differences.append(Difference("restored", before, after))
        else:
            differences.append(Difference("changed", before, after))
    differences += _list_gone(session, catalogue, read, plan, own)
    return sorted(differences, key=lambda one: (get_args(Kind).index(one.kind), (one.before or one.after)["code"]))


def _list_gone(
    session: Session, catalogue: Catalogue, read: ReadList, plan: Plan, own: NamedList
) -> Iterator[Difference]:
    """A service is missing only if this list had it, and still has others of its department and region. Both its
    stored department and today's count, because after a handover the list of either may lack it."""
    offices = {(source["department"], source["region"]) for source in read.sources}
    successors = catalogue.handovers.successors
    current_offices = {(successors.current(department, region), region) for department, region in offices}
    unlisted = [
        item.code
        for item in catalogue.all()
        if item.code not in read.lines and (item.department, item.region) in current_offices and own.has(item.code)
    ]
    codes = (store.list_ever_imported(session, unlisted) - read.unchanged) | read.cancelled
    published = [(code, plan.current[code].version) for code in codes if not plan.current[code].is_withdrawn]
    gone = [
        item
        for item in store.load_versions(session, published)
        if item["code"] in read.cancelled or (item["department"], item["region"]) in offices
    ]
    # a draft may be of the department that a service had before a handover
    departments = {item["department"] for item in gone} | {catalogue.get(item["code"]).department for item in gone}
    drafted = {code for draft in drafts.list_drafts(session, list(departments)) for code in draft.base_versions}
    bookings = count_bookings_of(session, [item["code"] for item in gone])
    for item in gone:
        code = item["code"]
        is_edited = plan.current[code].origin != IMPORT or code in drafted
        if is_edited or own.is_in_another(code) or catalogue.bundle_of(catalogue.get(code)):
            yield Difference("kept", item, {})
        else:
            yield Difference("cancelled" if code in read.cancelled else "unlisted", item, {}, bookings[code])


def remember_list(session: Session, name: str, read: ReadList, differences: Sequence[Difference]) -> NamedList:
    """Record which services the list has now, and return it as it then is."""
    store.lock(session)
    # a list that may not restore a service must not gain that right by being imported twice
    listed_item_store.add(session, name, read.lines.keys() - import_withdrawal_store.load(session).keys())
    listed_item_store.leave(session, name, [gone.before["code"] for gone in differences if not gone.after])
    return NamedList(name, listed_item_store.load(session))


def withdraw_gone(
    session: Session,
    catalogue: Catalogue,
    differences: Sequence[Difference],
    own: NamedList,
    author: str,
    now: datetime,
) -> int:
    """Withdraw what is gone and has not changed since it was named. Return how many. Raise `BrokenCatalogue`."""
    store.lock(session)
    named = {(gone.before["code"], gone.before["version"]) for gone in differences if gone.kind in GONE}
    codes = sorted(code for code, _ in named.intersection(store.list_published(session)) if not own.is_in_another(code))
    if codes:
        withdrawal.withdraw(session, codes, None, now, catalogue)
        import_withdrawal_store.add(session, codes)
    for code in codes:
        change_log.record(session, "item", code, "withdrawn", author)
        notify_of_withdrawal(session, code, None, now)
    return len(codes)
