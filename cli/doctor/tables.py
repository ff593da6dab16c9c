"""Runs the services' checks of their tables for `onehall doctor`. It reads the databases itself, so the services need
not run."""

from __future__ import annotations

import functools
import os
from collections.abc import Callable
from datetime import datetime
from functools import partial

from chassis.db.database import Session
from chassis.diagnostics import parallel_checks, table_checks
from chassis.diagnostics.findings import Finding, without_repeats
from chassis.diagnostics.table_checks import Check
from cli.common.identity_context import identity_call, keys_of
from cli.doctor.connections import Connections
from onehall.contracts.city import Directory
from onehall.contracts.errors import ServiceUnavailable
from services.cases.catalogue import cache, handovers, store
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city import current_directory
from services.cases.city.cross_region.city_directory import Places
from services.cases.core.encryption import Ciphers, ciphers_of
from services.cases.diagnostics import backup_age
from services.cases.diagnostics import checks as cases_checks
from services.identity.core.identifiers import store as identifiers
from services.identity.diagnostics import checks as identity_checks
from services.identity.diagnostics import external_logins
from services.identity.people.staff import store as staff
from services.identity.settings import IdentitySettings
from services.rating import diagnostics as rating_checks


def find(connections: Connections, timeout_seconds: float = parallel_checks.TIMEOUT_SECONDS) -> list[Finding]:
    checks = [(service, check) for service, listed in _list_checks(connections).items() for check in listed]
    runs = {
        index: partial(connections.read, service, check.find, timeout_seconds)
        for index, (service, check) in enumerate(checks)
    }
    results = parallel_checks.run_all(runs, timeout_seconds)
    found = []
    for index, (_, check) in enumerate(checks):
        result = results[index]
        found += [check.unseen] if isinstance(result, Exception) else result
    return without_repeats(found)


def load_logins(connections: Connections) -> dict[str, datetime]:
    return connections.read("identity", external_logins.load_added_times)


def _list_checks(connections: Connections) -> dict[str, list[Check]]:
    default_days = IdentitySettings.model_fields["signing_key_days"].default
    sources = cases_checks.Sources(
        catalogue=load_catalogue,
        places=partial(
            _load_places, functools.cache(partial(connections.read, "cases", current_directory.read_entered))
        ),
        ciphers=_require_ciphers,
        posts=partial(connections.read, "identity", staff.count_posts),
        can_verify_online=partial(connections.read, "identity", _can_verify_online),
        rating_has_places_file=partial(connections.read, "rating", partial(table_checks.has_places_file, "rating")),
    )
    checks = {
        "identity": identity_checks.list_checks(
            int(os.environ.get("ONEHALL_SIGNING_KEY_DAYS") or default_days), os.environ.get("ONEHALL_WECHAT_APP_ID", "")
        ),
        "cases": cases_checks.list_checks(sources),
    }
    # a missing setting has a finding of its own
    if os.environ.get("ONEHALL_NOTIFY_DATABASE_URL"):
        checks["notify"] = table_checks.list_common("notify")
    if os.environ.get("ONEHALL_RATING_DATABASE_URL"):
        checks["rating"] = rating_checks.list_checks(partial(connections.read, "cases", backup_age.load_time))
    return checks


def load_catalogue(session: Session) -> Catalogue:
    """Leave out imported guides that are closed, which saves decompressing thousands of contents."""
    handed_over = handovers.load(session)
    keys = [
        (code, published.version)
        for code, published in store.load_published_versions(session).items()
        if published.is_online or published.origin != "import"
    ]
    items = [handed_over.apply(content) for content in store.load_versions(session, keys)]
    catalogue = Catalogue(items, systems=cache.systems_of(items, store.list_systems(session)))
    catalogue.handovers = handed_over
    return catalogue


def _load_places(read_directory: Callable[[], Directory], catalogue: Catalogue) -> Places:
    return Places.of(read_directory(), catalogue.handovers.successors)


def _require_ciphers() -> Ciphers:
    keys = keys_of("cases")
    if keys is None:
        raise ServiceUnavailable("cases")
    return ciphers_of(*keys)


def _can_verify_online(session: Session) -> bool:
    # this command may run without the settings of `identity`, so a register also shows by its work
    if os.environ.get("ONEHALL_REGISTRY_URL") or identifiers.has_verified_by_registry(session):
        return True
    if keys_of("cookie") is None:
        return False
    # imported here, because it loads the clients of all providers
    from services.identity.authentication.upstreams import verifying_logins

    return bool(verifying_logins.list_labels(identity_call().within(session)))
