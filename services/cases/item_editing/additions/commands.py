"""Saves additions, and publishes their services in the same transaction. An unfit one holds back no other."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final

from chassis.db import change_log
from chassis.domain.responses import LanguageText
from chassis.domain.responses.service_additions import AdditionsSaved, Choices, Refusal, SituationsAdded
from onehall.contracts.errors import ActionNotAllowed
from services.cases.catalogue.additions import store
from services.cases.catalogue.additions.model import NO_ADDITIONS, Additions
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.links.model import ResultLink
from services.cases.catalogue.no_situation import lacks_no_situation
from services.cases.catalogue.service_item import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.item_editing.additions import scope
from services.cases.item_editing.additions.choices import fit_to_district, propose_effect, read_choices
from services.cases.item_editing.additions.material_needs import require_consistent
from services.cases.item_editing.additions.queries import make_revision
from services.cases.item_editing.additions.scope import Guide
from services.cases.item_editing.linking.families import require_own_types
from services.cases.item_editing.linking.family_commands import FamilyDecision, save_families
from services.cases.item_editing.linking.family_rows import read_service
from services.cases.item_editing.linking.queries import decides_for_city
from services.cases.item_editing.paper_forms import publication
from services.cases.item_editing.paper_forms.proposals import describe_refusal

_BATCH_SIZE: Final = 30


@dataclass(frozen=True, slots=True)
class Change:
    guide: Guide
    additions: Additions
    family: ResultLink | None = None


def confirm_additions(tx: Transaction, code: str, choices: Choices, revision: str) -> AdditionsSaved:
    """Confirm for all the actor's districts. Raise `InvalidInput`, or `ActionNotAllowed` for an outdated page."""
    scope.lock_to_confirm(tx)
    guides = scope.require_guides(tx, code)
    shown = guides[0]
    chosen = read_choices(shown, choices)
    if revision != make_revision(guides, chosen.form):
        raise ActionNotAllowed("add", "changed")
    require_consistent(shown, chosen)
    changes = []
    for guide in guides:
        family = propose_effect(guide, chosen.form) if choices["confirms_effect"] else None
        if family and family.type and not decides_for_city(tx.actor):
            require_own_types(tx, [family.type], guide.links)
        changes.append(Change(guide, fit_to_district(chosen, shown, guide), family))
    return publish_changes(tx, changes)


def take_back_additions(tx: Transaction, code: str) -> AdditionsSaved:
    """The family stays, because licences may have been issued under it."""
    scope.lock_to_confirm(tx)
    return publish_changes(tx, [Change(guide, NO_ADDITIONS) for guide in scope.require_guides(tx, code)])


def add_no_situation(tx: Transaction, after: str = "") -> SituationsAdded:
    """Compile the next batch of the services that were published before "none of these" was added to such lists."""
    scope.lock_to_confirm(tx)
    waiting = sorted(item.code for item in scope.list_own_items(tx) if awaits_no_situation(item) and item.code > after)
    batch = waiting[:_BATCH_SIZE]

    def record(codes: list[str]) -> None:
        for code in codes:
            change_log.record(tx.session, "item", code, "situation added", tx.actor.subject)

    refusals = _describe_refusals(tx, publication.publish_items(tx, batch, record))
    return SituationsAdded(
        count=len(batch) - len(refusals),
        refusals=refusals,
        next=batch[-1] if batch != waiting else "",
        left=len(waiting) - len(batch),
    )


def awaits_no_situation(item: ServiceItem) -> bool:
    """A closed guide gets it when it is opened."""
    if not item.is_online or not lacks_no_situation(item.description):
        return False
    return item.result is not None and not item.result.situation_effects


def publish_changes(tx: Transaction, changes: Sequence[Change]) -> AdditionsSaved:
    refusals: publication.Refusals = {}
    fit = {}
    valid_parts: set[bytes] = set()
    for change in sliced(changes):
        if refusal := _find_refusal(change, valid_parts):
            refusals[change.guide.code] = refusal
        else:
            fit[change.guide.code] = change
    refusals |= publication.publish_items(tx, list(fit), lambda codes: _save(tx, [fit[code] for code in codes]))
    return AdditionsSaved(count=len(changes) - len(refusals), refusals=_describe_refusals(tx, refusals))


def _find_refusal(change: Change, valid_parts: set[bytes]) -> LanguageText | None:
    guide = change.guide
    before = guide.additions
    after = change.additions
    is_same_application = replace(after, by_post=before.by_post, relations=before.relations) == before
    if guide.item.automatic and (change.family or not is_same_application):
        return describe_refusal("form-automatic")
    if guide.item.is_online:
        # Publishing validates it.
        return None
    links = replace(guide.links, additions={guide.code: after})
    if change.family:
        links = replace(links, results={guide.code: change.family})
    return publication.check_item(guide.source, guide.code, links, valid_parts)


def _save(tx: Transaction, changes: Sequence[Change]) -> None:
    store.save(tx.session, {change.guide.code: change.additions for change in changes})
    decisions = []
    for change in changes:
        if change.additions != change.guide.additions:
            change_log.record(tx.session, "item", change.guide.code, _describe(change.additions), tx.actor.subject)
        if change.family:
            decisions.append(FamilyDecision([read_service(change.guide.source, {})], change.family))
    if decisions:
        save_families(tx.session, decisions, tx.actor.subject)


def _describe(additions: Additions) -> str:
    if additions == NO_ADDITIONS:
        return "additions taken back"
    form = additions.form.code if additions.form else "none"
    parts = [f"form {form}", f"{len(additions.replaced)} materials filled in online"]
    if adjusted := additions.list_adjusted():
        parts.append(f"{len(adjusted)} optional or alternatives")
    if additions.is_about_applicant_only:
        parts.append("concerns only the applicant")
    return f"additions confirmed: {', '.join(parts)}"


def _describe_refusals(tx: Transaction, reasons: Mapping[str, LanguageText]) -> list[Refusal]:
    refusals = []
    for code, reason in reasons.items():
        item = tx.catalogue.get(code)
        refusals.append(Refusal(name=item.name, region=item.region, reason=reason))
    return refusals
