"""Lists the checks of the tables of `cases`."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from chassis.db.database import Session
from chassis.diagnostics import table_checks
from chassis.diagnostics.findings import Finding, State
from chassis.diagnostics.table_checks import Check
from onehall.contracts.city import PostCount
from services.cases.catalogue.in_memory import Catalogue
from services.cases.city.cross_region.city_directory import Places
from services.cases.core.encryption import Ciphers
from services.cases.diagnostics import (
    agreement_expiries,
    backup_age,
    blocked_automatic_services,
    city_settings,
    derived_issuers,
    doubtful_formulas,
    encryption,
    initial_setup,
    manual_repairs,
    missing_reviewers,
    unchosen_audiences,
    undeclared_payments,
    unprovided_documents,
    unstaffed_services,
    wrongly_issued_results,
)


@dataclass(frozen=True, slots=True)
class Sources:
    """What the checks need besides the tables. The service has the catalogue and the places in memory, and is told the
    facts of other services by its caller. `onehall doctor` reads all of it from the databases.

    The catalogue must have the items that are online or were not imported. A function raises `ServiceUnavailable` if
    its fact is unknown.
    """

    catalogue: Callable[[Session], Catalogue]
    places: Callable[[Catalogue], Places]
    ciphers: Callable[[], Ciphers]
    posts: Callable[[], list[PostCount]]
    can_verify_online: Callable[[], bool]
    rating_has_places_file: Callable[[], bool]


def list_checks(sources: Sources) -> list[Check]:
    """Those that may read many rows come last, because the service has a time limit for all of them."""
    return [
        *table_checks.list_common("cases"),
        Check(agreement_expiries.find, Finding(State.UNSEEN, "agreements-unseen")),
        Check(partial(city_settings.check_places_file, sources.rating_has_places_file)),
        Check(partial(city_settings.check_verified_identity, sources.can_verify_online)),
        Check(backup_age.find),
        Check(initial_setup.find),
        Check(partial(_find_unstaffed, sources)),
        Check(partial(_find_doubtful_items, sources)),
        Check(encryption.find),
        Check(manual_repairs.find),
        Check(wrongly_issued_results.find),
        Check(partial(wrongly_issued_results.find_unnamed_companies, sources.ciphers)),
    ]


def _find_unstaffed(sources: Sources, session: Session) -> list[Finding]:
    posts = sources.posts()
    catalogue = sources.catalogue(session)
    return unstaffed_services.find(session, catalogue, sources.places(catalogue), posts)


def _find_doubtful_items(sources: Sources, session: Session) -> list[Finding]:
    catalogue = sources.catalogue(session)
    return [
        *doubtful_formulas.find(session, catalogue),
        *unprovided_documents.find(session, catalogue),
        *unchosen_audiences.find(session, catalogue),
        *undeclared_payments.find(session, catalogue),
        *blocked_automatic_services.find(catalogue),
        *derived_issuers.find(catalogue, sources.places(catalogue)),
        *missing_reviewers.find(catalogue, sources.places(catalogue)),
    ]
