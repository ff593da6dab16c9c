"""Seeds the demo's office in which a decision is reviewed and signed. It is made up, and no other story uses it."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path
from typing import Any, Final

from chassis.db.database import Database
from chassis.domain.responses.signing_rules import RuleChoice
from chassis.util import clock
from cli.common.identity_context import identity_call, keys_of
from onehall.contracts.actors import Actor
from services.cases.casework.signing_rules.commands import save_rule
from services.cases.catalogue.cache import load
from services.cases.catalogue.source.file_reader import ItemFile
from services.cases.core.encryption import ciphers_of
from services.cases.core.handling.assignable_officers import save_own_name
from services.cases.core.signing import rule_store
from services.cases.core.signing.rule import Level
from services.cases.core.transaction import Transaction
from services.identity import demo
from services.identity.people.staff.queries import find

ITEM: Final = "tree-relocation"
SOURCE: Final[dict[str, Any]] = {
    "code": ITEM,
    "name": {"zh-Hans": "迁移城市树木审批", "en": "Permission to move a tree"},
    "department": demo.SIGNING_DEPARTMENT,
    "department_name": {"zh-Hans": "园林绿化局", "en": "Landscaping Bureau"},
    "region": "511602",
    "kind": "licence",
    "themes": ["housing"],
    "audience": "individual",
    "relations": ["self"],
    "promised_days": 5,
    "statutory_days": 20,
    "fee": 0,
    "legal_basis": {"zh-Hans": "演示用的虚构事项", "en": "A service made up for the demo"},
    "asks": {"树木": {"trees": {"title": {"zh-Hans": "树种、数量和位置", "en": "Which trees, and where"}}}},
    "result": {
        "name": {"zh-Hans": "准予迁移树木决定书", "en": "Permission to move a tree"},
        "form": "decision",
        "fields": ["full_name", "id_number", "trees"],
    },
    "translations": {"树木": {"en": "The trees"}},
}
FILE: Final = ItemFile(Path(__file__), SOURCE, {}, {ITEM: SOURCE})


def seed_rule(database: Database) -> None:
    """A rule that the demo's user has changed stays as it is."""
    keys = keys_of("cases")
    with database.transaction() as session:
        if keys is None or rule_store.lock_book(session).list_versions(demo.SIGNING_DEPARTMENT):
            return
        catalogue = load(session)
        if ITEM not in catalogue:
            return
        staff = _find_staff()
        tx = Transaction(session, staff["signer"], clock.now(), ciphers_of(*keys), lambda: catalogue)
        for account in demo.ACCOUNTS:
            if account.username in staff:
                save_own_name(tx.acting_as(staff[account.username]), account.name or "")
        reviewers = [staff["reviewer"].subject]
        choice = RuleChoice(level=Level.REVIEWED, reviewers=reviewers, signers=[staff["signer"].subject], services={})
        save_rule(tx.acting_as(replace(staff["signer"], subject="demo")), 0, choice)


def _find_staff() -> dict[str, Actor]:
    staff = {}
    with identity_call().transaction() as tx:
        for account in demo.ACCOUNTS:
            if account.username and account.department == demo.SIGNING_DEPARTMENT:
                subject = find(tx.session, lambda: tx.keys.vault, account.username)
                staff[account.username] = Actor(subject, "web", roles=account.roles, department=account.department)
    return staff
