"""The people behind bookings, of whom `cases` knows only the accounts: their names, and for whom they may act."""

from __future__ import annotations

from contextlib import suppress
from typing import Final

from sqlalchemy import text

from chassis.domain.name_comparison import is_same_name, name_key
from chassis.domain.responses.bookings import CardHolder, VisitorNames
from onehall.contracts.actors import is_company
from onehall.contracts.authorization import Principal
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.identity.authentication.counter_presence.domain import mask_name
from services.identity.core.accounts.roles import CLERK
from services.identity.core.rate_limits import limiter
from services.identity.core.rate_limits.domain import PERSON_SEARCH
from services.identity.core.transaction import Call, Transaction
from services.identity.people.person_search.commands import find_applicants, record_search

_NAMES: Final = text("SELECT subject, name FROM accounts WHERE subject = ANY (:subjects) AND closed_at IS NULL")
_PRINCIPALS: Final = text(
    """
    SELECT agent, principal, array_remove(ARRAY[item], NULL), number FROM mandates
    WHERE agent = ANY (:agents) AND accepted_at IS NOT NULL AND ended_at IS NULL AND ends_at > :now
    UNION ALL SELECT person, company, items, NULL FROM company_members
    WHERE person = ANY (:agents) AND accepted_at IS NOT NULL AND ended_at IS NULL
    """
)
_AGENTS: Final = text(
    """
    SELECT agent, principal, array_remove(ARRAY[item], NULL), number FROM mandates
    WHERE principal = ANY (:accounts) AND accepted_at IS NOT NULL AND ended_at IS NULL AND ends_at > :now
    """
)


def find_card_holder(call: Call, number: object) -> CardHolder:
    """Do the same as `find_applicants`, and add for whom the person may act."""
    _require_clerk(call)
    accounts = find_applicants(call, number)
    with call.transaction() as tx:
        by_agent = _load_principals(tx, accounts)
    return CardHolder(accounts=accounts, principals=[principal for own in by_agent.values() for principal in own])


def get_principals(tx: Transaction, agents: list[str]) -> dict[str, list[Principal]]:
    """Return for whom each of these people may act. This is for the client that notifies them."""
    if not tx.actor.has_scope("contacts") or tx.actor.subject != tx.actor.client:
        raise NotPermitted("get_principals")
    return _load_principals(tx, agents)


def get_agents(tx: Transaction, accounts: list[str]) -> dict[str, list[Principal]]:
    """Return the mandates in force that these people have given, by agent. This is for the client that notifies."""
    if not tx.actor.has_scope("contacts") or tx.actor.subject != tx.actor.client:
        raise NotPermitted("get_agents")
    found: dict[str, list[Principal]] = {}
    for agent, account, items, case in tx.session.execute(_AGENTS, {"accounts": accounts, "now": tx.now}):
        found.setdefault(agent, []).append(Principal(account=account, items=items, case=case))
    return found


def get_visitor_names(call: Call, subjects: list[str], search: str = "") -> VisitorNames:
    """`search` is an ID number, a phone number, a person's whole name or a part of a company's. Parts of a person's
    name would undo the mask."""
    _require_clerk(call)
    found = None
    if search:
        with suppress(InvalidInput):
            found = find_applicants(call, search)
    with call.transaction() as tx:
        names = {row.subject: row.name for row in tx.session.execute(_NAMES, {"subjects": subjects})}
        if search and found is None:
            limiter.enforce_rate_limit(tx, [tx.keys.limits.bucket(PERSON_SEARCH, tx.actor.subject)])
            found = [subject for subject, name in names.items() if _matches(subject, name, search)]
            record_search(tx, CLERK, found)
    return VisitorNames(
        names={subject: name if is_company(subject) else mask_name(name) for subject, name in names.items()},
        found=[subject for subject in found or () if subject in names],
    )


def _matches(subject: str, name: str, search: str) -> bool:
    wanted = name_key(search)
    return is_same_name(search, name) or (is_company(subject) and len(wanted) > 1 and wanted in name_key(name))


def _load_principals(tx: Transaction, agents: list[str]) -> dict[str, list[Principal]]:
    found: dict[str, list[Principal]] = {agent: [] for agent in agents}
    for agent, account, items, case in tx.session.execute(_PRINCIPALS, {"agents": agents, "now": tx.now}):
        found[agent].append(Principal(account=account, items=items, case=case))
    return found


def _require_clerk(call: Call) -> None:
    if not call.actor.has_role(CLERK) or call.actor.is_for_another or not call.actor.hall:
        raise NotPermitted("find_applicant")
