"""A supervisor saves the office's rule."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace

from chassis.domain import staff_posts
from chassis.domain.responses.signing_rules import RuleChoice
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted, TextChanged
from services.cases.casework.signing_rules import open_proposals, store
from services.cases.casework.signing_rules.office import Office, require_office
from services.cases.core.signing import notifications, rule_store
from services.cases.core.signing.rule import Level, Named, Rule
from services.cases.core.signing.rule_book import RuleBook
from services.cases.core.transaction import Transaction


def save_rule(tx: Transaction, revision: int, choice: RuleChoice) -> None:
    """Save a new version of the rule of the actor's office. `revision` is the one that the actor has read.

    Saving what is in force changes nothing, so a second press is harmless.
    """
    before = require_office(tx, rule_store.lock_book(tx.session))
    if not before.may_change or not staff_posts.is_at_work(tx.session, tx.actor):
        raise NotPermitted("signing_rule")
    if faults := _check(before, choice):
        raise InvalidInput(faults)
    rule = _make_rule(before, choice)
    if _is_in_force(before, rule):
        return
    if revision != before.revision:
        raise TextChanged("text", "signing-rule", before.revision)
    proposed = store.list_proposed(tx.session, tx.places.successors.with_predecessors([rule.department]))
    rule_store.add(tx.session, rule)
    for case in proposed:
        open_proposals.follow_rule(tx, case)
    after = replace(before, book=RuleBook([*before.book.versions, rule]))
    old_signers = set(before.find_named(Level.SIGNED))
    new_signers = set(after.find_named(Level.SIGNED))
    if _is_lowered(before, after) or _has_named_self(rule):
        notifications.warn_of_easing(tx, old_signers | new_signers)
    else:
        # Otherwise a supervisor could first replace the signers, and then lower the level without their knowledge.
        notifications.warn_of_easing(tx, old_signers - new_signers)


def _check(office: Office, choice: RuleChoice) -> list[Fault]:
    levels = list(map(int, Level))
    if choice["level"] not in levels:
        return [Fault(pointer="/level", rule="enum", value=levels)]
    codes = {item.code for item in office.items}
    for code, level in choice["services"].items():
        if code not in codes or level not in levels:
            return [Fault(pointer="/services", rule="enum", value=levels)]
    officers = {officer["account"] for officer in store.list_officers(office.tx, office.department, office.region)}
    highest = max([choice["level"], *choice["services"].values()])
    faults = [
        *_check_people("/reviewers", choice["reviewers"], officers, is_needed=highest >= Level.REVIEWED),
        *_check_people("/signers", choice["signers"], officers, is_needed=highest >= Level.SIGNED),
    ]
    if not faults and highest == Level.REVIEWED and len({*choice["reviewers"], *choice["signers"]}) == 1:
        return [Fault(pointer="/reviewers", rule="other", value=True)]
    return faults


def _check_people(pointer: str, accounts: list[str], officers: set[str], *, is_needed: bool) -> list[Fault]:
    if is_needed and not accounts:
        return [Fault(pointer=pointer, rule="required", value=True)]
    if not officers.issuperset(accounts):
        return [Fault(pointer=pointer, rule="colleague", value=True)]
    return []


def _make_rule(office: Office, choice: RuleChoice) -> Rule:
    tx = office.tx
    return Rule(
        serial=office.book.next_serial,
        department=office.department,
        region=office.region,
        level=Level(choice["level"]),
        saved_at=tx.now,
        saved_by=tx.actor.subject,
        reviewers=_name(office, choice["reviewers"], office.find_named(Level.REVIEWED)),
        signers=_name(office, choice["signers"], office.find_named(Level.SIGNED)),
        services={code: Level(level) for code, level in choice["services"].items()},
        handovers=tx.places.successors,
    )


def _name(office: Office, accounts: Collection[str], known: Mapping[str, Named]) -> tuple[Named, ...]:
    """Whoever stays in the list keeps the way in which they came into it."""
    people = []
    for account in sorted(set(accounts)):
        if account in known:
            people.append(known[account])
        elif account == office.tx.actor.subject:
            people.append(Named(account, self_named_in=office.book.next_serial))
        else:
            people.append(Named(account))
    return tuple(people)


def _is_in_force(office: Office, rule: Rule) -> bool:
    own = office.own_rule
    return own is not None and own == replace(rule, serial=own.serial, saved_at=own.saved_at, saved_by=own.saved_by)


def _is_lowered(before: Office, after: Office) -> bool:
    return any(after.find_level(work) < before.find_level(work) for work in before.works)


def _has_named_self(rule: Rule) -> bool:
    return any(person.self_named_in == rule.serial for person in (*rule.reviewers, *rule.signers))
