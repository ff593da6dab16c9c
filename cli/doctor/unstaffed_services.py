"""Finds services that are open or have open cases, and on which no officer can work."""

from __future__ import annotations

from typing import Final

from chassis.diagnostics.findings import Finding, State
from chassis.domain.places import Places
from cli.common import city_context
from cli.common.settings_and_databases import cases_database
from services.cases.catalogue import cache, handovers, store
from services.cases.city import workload

_MAX_NAMED: Final = 5


def find() -> list[Finding]:
    # first, because a lock in `cases` can hold the rest up until the command has ended
    posts = city_context.in_use()["posts"]
    directory, _ = city_context.read_directory(None)
    with cases_database().transaction() as session:
        handed_over = handovers.load(session)
        published = store.load_published_versions(session)
        keys = [(code, version.version) for code, version in published.items() if version.is_online]
        items = [handed_over.apply(content) for content in store.load_versions(session, keys)]
        work = workload.load(session, items)
        systems = cache.systems_of(items, store.list_systems(session))
    places = Places.of(directory, handed_over.successors)
    names = {item.code: f"{item.code} ({item.name['zh-Hans']})" for item in items}
    findings = []
    for office in workload.list_unstaffed(work, places, posts, systems):
        named = ", ".join(names.get(code, code) for code in office["items"][:_MAX_NAMED])
        values = {
            "department": office["department"],
            "region": office["region"],
            "count": len(office["items"]),
            "items": named,
            "cases": office["cases"],
        }
        findings.append(Finding(State.WRONG, "services-unstaffed", values))
    return findings
