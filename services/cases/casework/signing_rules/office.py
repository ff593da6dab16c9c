"""The office of the officer who opens the rule's page: its services, and the rules that hold for them."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from onehall.contracts import regions
from onehall.contracts.errors import NotPermitted
from services.cases.catalogue.service_item import ServiceItem
from services.cases.core.signing.requirement import describe_work
from services.cases.core.signing.rule import WHOLE_DEPARTMENT, Level, Named, Rule, Work
from services.cases.core.signing.rule_book import RuleBook, find_level
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.states import OFFICER, SUPERVISOR


@dataclass(frozen=True)
class Office:
    tx: Transaction
    book: RuleBook
    department: str
    region: str

    @property
    def may_change(self) -> bool:
        """Once a department is closed, only its successor chooses."""
        is_open = self.tx.places.successors.current(self.department, self.region) == self.department
        return self.tx.actor.has_role(SUPERVISOR) and is_open

    @property
    def own_rule(self) -> Rule | None:
        for rule in reversed(self.book.list_versions(self.department)):
            if rule.region == self.region:
                return rule
        return None

    @property
    def revision(self) -> int:
        return self.own_rule.serial if self.own_rule else 0

    @cached_property
    def inner_regions(self) -> list[str]:
        """The parts of the office's region that have their own rule."""
        inner = set()
        for rule in self.book.list_versions(self.department):
            if rule.region != self.region and is_inside(rule.region, self.region):
                inner.add(rule.region)
        return sorted(inner)

    @cached_property
    def items(self) -> list[ServiceItem]:
        """The services that the office's rule covers. A closed one is listed while it has its own level, also by an
        inherited rule, because saving would otherwise drop that level unseen."""
        candidates = [self.region, *self.inner_regions]
        items = []
        for item in self.tx.catalogue.all():
            if item.department != self.department or item.is_joint:
                continue
            if regions.nearest(candidates, item.region) != self.region:
                continue
            if item.is_online or self.has_own_level(describe_work(item)):
                items.append(item)
        return sorted(items, key=lambda item: (item.region, item.name["zh-Hans"], item.code))

    @cached_property
    def works(self) -> list[Work]:
        """The work of each service, after that of a service which the office may get later."""
        return [self._future_work, *map(describe_work, self.items)]

    @property
    def _future_work(self) -> Work:
        return Work(self.department, self.region, "", has_stake=True)

    @cached_property
    def rules(self) -> list[Rule]:
        """The rules that hold for any of the office's work now."""
        by_serial = {}
        for work in self.works:
            for rule in self.list_in_force(work):
                by_serial[rule.serial] = rule
        return sorted(by_serial.values(), key=lambda rule: rule.serial)

    @cached_property
    def level(self) -> Level:
        return self.find_level(self._future_work)

    def has_own_level(self, work: Work) -> bool:
        """Return whether a rule singles the service out, or an inherited one gives it another level than the usual."""
        rules = self.list_in_force(work)
        if any(work.item in rule.services for rule in rules):
            return True
        return work.has_stake and find_level(rules, work) != self.level

    def list_in_force(self, work: Work) -> Sequence[Rule]:
        return self.book.list_in_force(work, self.tx.places.successors)

    def find_level(self, work: Work) -> Level:
        return find_level(self.list_in_force(work), work)

    def find_named(self, step: Level) -> dict[str, Named]:
        """Return the reviewers or the signers, by their accounts."""
        named = {}
        for rule in self.rules:
            for person in rule.list_named(step):
                named[person.account] = person
        return named


def is_inside(region: str, outer: str) -> bool:
    return regions.nearest([outer], region) is not None


def require_office(tx: Transaction, book: RuleBook) -> Office:
    """Raise `NotPermitted` unless the actor is an officer in person."""
    actor = tx.actor
    is_person = roles.is_staff(actor) and not roles.is_api_client(actor) and actor.program is None
    if not is_person or not actor.has_role(OFFICER) or not actor.department:
        raise NotPermitted("signing_rule")
    return Office(tx, book, actor.department, actor.township or actor.region or WHOLE_DEPARTMENT)
