"""Finds the changes of a service after which its decisions need no signature. A signer has to confirm those."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace

from chassis.domain.responses.families import WITHOUT_DOCUMENT
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.links.model import ResultLink
from services.cases.catalogue.service_item import ServiceItem
from services.cases.catalogue.source.compiler import compile_item
from services.cases.core.signing import rule_store
from services.cases.core.signing.confirmation import can_confirm
from services.cases.core.signing.requirement import describe_work, find_service_requirement, has_stake
from services.cases.core.signing.rule import Requirement
from services.cases.core.transaction import Transaction


def list_waived(tx: Transaction, before: Mapping[str, ServiceItem], after: Iterable[ServiceItem]) -> list[Requirement]:
    """Return the requirements that these new versions would get around."""
    exempt = [item for item in after if _gains_exemption(before.get(item.code), item)]
    if not exempt:
        return []
    book = rule_store.load_book(tx.session)
    waived = []
    for item in exempt:
        previous = before.get(item.code)
        was_at_stake = previous is None or has_stake(previous)
        work = replace(describe_work(item), has_stake=was_at_stake or has_stake(item))
        requirement = book.find_requirement(work, tx.places.successors)
        if requirement.needs_signature:
            waived.append(requirement)
    return waived


def can_waive(waived: Sequence[Requirement], approver: str, submitter: str) -> bool:
    return all(can_confirm(requirement, approver, submitter) for requirement in waived)


def can_relink(tx: Transaction, codes: Iterable[str]) -> bool:
    """Return whether the actor may change the document links of these services. Links have no review, and say
    what an automatic service takes as proof."""
    for code in codes:
        if code not in tx.catalogue:
            continue
        item = tx.catalogue.get(code)
        if item.automatic and find_service_requirement(tx, item).lacks_signer(tx.actor.subject):
            return False
    return True


def can_confirm_families(tx: Transaction, families: Mapping[str, ResultLink]) -> bool:
    """Return whether the actor may confirm the families that they have just saved, by item. Families have no review."""
    before = {}
    doubtful = []
    for code, family in families.items():
        if code not in tx.catalogue:
            continue
        before[code] = tx.catalogue.get(code)
        if before[code].automatic or _grants_nothing(family):
            doubtful.append(code)
    if not doubtful:
        return True
    links = link_store.load(tx.session, doubtful)
    after = []
    for code, source in catalogue_store.load_sources(tx.session, doubtful).items():
        after.append(tx.catalogue.handovers.apply(compile_item(source, code, online=False, links=links)))
    return all(tx.actor.subject in requirement.signers for requirement in list_waived(tx, before, after))


def _grants_nothing(family: ResultLink) -> bool:
    return not family.pays and WITHOUT_DOCUMENT.issuperset(dict(family.effects).values())


def _gains_exemption(before: ServiceItem | None, after: ServiceItem) -> bool:
    """Every change of an automatic service counts, because its questions and sums decide in the signer's place."""
    if before is None:
        return after.automatic is not None or not has_stake(after)
    if after.automatic is not None:
        return {**before.description, "version": 0} != {**after.description, "version": 0}
    return has_stake(before) and not has_stake(after)
