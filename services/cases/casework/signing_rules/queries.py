"""What the officers of an office see of its rule."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from chassis.domain.responses.signing_rules import (
    RuleChoice,
    RuleLogEntry,
    RuleOffice,
    RuleService,
    ServiceChange,
    SigningRuleView,
)
from chassis.util.timestamps import time_view
from services.cases.casework.signing_rules import store
from services.cases.casework.signing_rules.office import Office, is_inside, require_office
from services.cases.catalogue.service_item import ServiceItem
from services.cases.core.handling import assignable_officers
from services.cases.core.signing import rule_store
from services.cases.core.signing.requirement import has_stake
from services.cases.core.signing.rule import Level, Rule
from services.cases.core.transaction import Transaction

MAX_LOG_ENTRIES: Final = 50


def get_rule(tx: Transaction, name: str | None) -> SigningRuleView:
    """Return the rule of the actor's office. `name` is the actor's, who may not have opened a worklist yet."""
    office = require_office(tx, rule_store.load_book(tx.session))
    assignable_officers.save_own_name(tx, name or "")
    officers = store.list_officers(tx, office.department, office.region)
    versions = _list_versions(office)
    names = store.load_names(tx.session, _collect_accounts([*versions, *office.rules]))
    able = {officer["account"]: officer["name"] for officer in officers}
    gone = set()
    self_named = set()
    for person in (*office.find_named(Level.REVIEWED).values(), *office.find_named(Level.SIGNED).values()):
        if person.account not in able:
            gone.add(names[person.account])
        if person.self_named_in:
            self_named.add(names[person.account])
    return {
        "office": RuleOffice(department=office.department, region=office.region),
        "revision": office.revision,
        "may_change": office.may_change,
        "choice": _describe_choice(office),
        "inherited": _list_inherited(office),
        "regions_with_own_rule": office.inner_regions,
        "officers": officers,
        "unnamed": [account for account, shown in (names | able).items() if shown == account],
        "gone": sorted(gone),
        "self_named": sorted(self_named),
        "services": [_describe_service(tx, item) for item in office.items],
        "log": _describe_log(tx, versions, names),
    }


def _list_inherited(office: Office) -> list[RuleOffice]:
    inherited = [rule for rule in office.rules if rule is not office.own_rule]
    return [RuleOffice(department=rule.department, region=rule.region) for rule in inherited]


def _describe_choice(office: Office) -> RuleChoice:
    """An inherited rule that is stricter for some services shows as their own level, so that saving keeps it."""
    services = {}
    for work in office.works[1:]:
        if office.has_own_level(work):
            services[work.item] = int(office.find_level(work))
    reviewers = list(office.find_named(Level.REVIEWED))
    signers = list(office.find_named(Level.SIGNED))
    return RuleChoice(level=int(office.level), reviewers=reviewers, signers=signers, services=services)


def _describe_service(tx: Transaction, item: ServiceItem) -> RuleService:
    return RuleService(
        code=item.code,
        name=item.name,
        region=item.region,
        has_stake=has_stake(item),
        is_immediate=item.procedure.promised_days == 0,
        is_automatic=item.automatic is not None,
        has_system=item.code in tx.catalogue.systems,
    )


def _list_versions(office: Office) -> list[Rule]:
    """A signer of a whole city must see that a district has lowered its level, and the other way round."""
    versions = office.book.list_versions(office.department)
    return [rule for rule in versions if is_inside(rule.region, office.region) or is_inside(office.region, rule.region)]


def _collect_accounts(rules: list[Rule]) -> set[str]:
    accounts = set()
    for rule in rules:
        accounts.add(rule.saved_by)
        for person in (*rule.reviewers, *rule.signers):
            accounts.add(person.account)
    return accounts


def _describe_log(tx: Transaction, versions: list[Rule], names: Mapping[str, str]) -> list[RuleLogEntry]:
    entries = []
    previous: dict[str, Mapping[str, Level]] = {}
    for rule in versions:
        entry = RuleLogEntry(
            at=time_view(rule.saved_at),
            by=names[rule.saved_by],
            region=rule.region,
            level=int(rule.level),
            reviewers=[names[person.account] for person in rule.reviewers],
            signers=[names[person.account] for person in rule.signers],
            services=_list_changes(tx, previous.get(rule.region, {}), rule.services),
        )
        entries.append(entry)
        previous[rule.region] = rule.services
    return entries[::-1][:MAX_LOG_ENTRIES]


def _list_changes(tx: Transaction, before: Mapping[str, Level], after: Mapping[str, Level]) -> list[ServiceChange]:
    changes = []
    for code in sorted({*before, *after}):
        level = after.get(code)
        if level != before.get(code):
            changes.append(ServiceChange(name=tx.catalogue.name_of(code), level=int(level) if level else None))
    return changes
