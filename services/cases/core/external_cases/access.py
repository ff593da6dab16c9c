"""Who may report, read and remove external cases."""

from __future__ import annotations

from chassis.domain import audit_log
from chassis.domain.external_sites import ExternalSite
from onehall.contracts import regions
from onehall.contracts.actors import OWN_CLIENTS, Actor
from onehall.contracts.authorization import Relation, relation
from onehall.contracts.errors import SITE_TOKEN, NotPermitted
from onehall.contracts.events import DataViewed
from services.cases.catalogue.service_item import ServiceItem
from services.cases.core.external_cases.domain import ExternalCase
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.states import OFFICER, SUPERVISOR


def require_site(actor: Actor) -> None:
    if not actor.is_site:
        raise NotPermitted("report_external_case", SITE_TOKEN)


def find_own_site(actor: Actor, item: ServiceItem) -> ExternalSite | None:
    """Return the item's site, if the item names the actor's client and belongs to its department."""
    site = item.external
    if site is None or site.client != actor.client or not actor.works_for(item.department, item.region, item.code):
        return None
    return site


def can_read(actor: Actor, case: ExternalCase) -> bool:
    """A clerk reads the case only while acting for the person. Officers have no work on it before a rectification."""
    if roles.is_api_client(actor):
        return False
    related = relation(actor, case.target)
    if related is Relation.APPLICANT:
        return True
    if related is not Relation.NONE or not case.has_rectification:
        return False
    if actor.is_for_another or not actor.has_role(OFFICER):
        return False
    if regions.is_competent(actor, case.department, case.region, case.item):
        return True
    return actor.has_role(SUPERVISOR) and regions.is_competent(actor, case.reviewer, case.region)


def can_remove(actor: Actor, case: ExternalCase) -> bool:
    """A removal cannot be undone, so it is left to the applicant in person, in one of the platform's own channels."""
    return actor.subject == case.applicant and not actor.is_for_another and actor.client in OWN_CLIENTS


def can_see_url(actor: Actor, case: ExternalCase) -> bool:
    """The URL may open the result. The site's session would remain at a kiosk, and anybody may hold a phone that has
    signed in silently."""
    return can_remove(actor, case) and actor.channel in ("web", "app") and not actor.is_silent


def log_access(tx: Transaction, case: ExternalCase, what: str) -> None:
    viewer = audit_log.viewer_of(tx.actor, case.applicant, lambda: OFFICER)
    if viewer is not None:
        entry = audit_log.DataAccess(viewer, case.applicant, what, case.number, viewer.purpose)
        audit_log.record(tx.session, DataViewed, tx.actor, entry, tx.now)
