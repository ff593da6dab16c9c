"""Returns facts about a person that the platform knows, with which forms are prefilled."""

from __future__ import annotations

from collections.abc import Sequence
from itertools import groupby
from operator import attrgetter
from typing import Any

from sqlalchemy import Row

from chassis.db.prepared_statements import Prepared
from onehall.contracts.actors import Actor
from onehall.contracts.identity_verification import Person, Verification
from services.identity.core.assurance import CHECKED, COUNTER
from services.identity.core.identifiers.domain import DOCUMENTS, EMAIL, PHONE
from services.identity.core.identifiers.store import decrypt_row
from services.identity.core.transaction import Transaction
from services.identity.delegation.companies import store as companies
from services.identity.delegation.postal_addresses.domain import PURPOSE as POSTAL_ADDRESSES
from services.identity.delegation.postal_addresses.store import decrypt_address

# this statement runs for each application. It also returns one row for a person who has confirmed nothing
_FIND = Prepared(
    "known_facts",
    """
    SELECT account.subject, account.name, account.locale, known.kind, known.sealed, known.key_id,
        postal.sealed AS postal_address, account.assurance, known.confirmed_at, rise.method, rise.at AS verified_at
    FROM accounts AS account
    -- of somebody who has only sent a written authority, the clerk has read the number there
    LEFT JOIN identifiers AS known ON known.subject = account.subject AND (
        known.confirmed_at IS NOT NULL
        OR known.subject = ANY (:absent) AND known.kind = ANY (:documents) AND account.password_hash IS NULL
    )
    LEFT JOIN postal_addresses AS postal ON postal.subject = account.subject
    LEFT JOIN LATERAL (
        SELECT method, at FROM assurance_changes WHERE subject = account.subject ORDER BY id DESC LIMIT 1
    ) AS rise ON true
    WHERE account.subject = ANY (:subjects) AND account.closed_at IS NULL AND account.disabled_at IS NULL
    ORDER BY account.subject, known.kind
    """,
)


def get_known_facts(tx: Transaction) -> dict[str, Any] | None:
    """Return what the platform knows about the person for whom the call is made, so that forms do not have to ask for
    it. Return None for machine clients, which have no account.

    The result has the `name`, and `is_name_confirmed` says whether a register or a clerk has compared it. `documents`
    (with kind and number), `phone` and `email` are there only if they are confirmed. `postal_address` may be None.
    `language` is the one that the person chose last. For a company, these are the facts of the member who acts,
    also at a counter. Only `postal_address`, `company` and `company_verification` are its own.
    `is_representative` is there if the member is its legal representative.

    `verification` says who has confirmed the person's identity, or is None. `agent` has the name and the verification
    of the guardian, agent or company's member who acts.

    The access log gets no entry here. The service `cases` decides which of these facts a form may show, and records it.
    """
    return list_known_facts(tx, [tx.actor])[0]


def list_known_facts(tx: Transaction, actors: Sequence[Actor]) -> list[dict[str, Any] | None]:
    """Return what `get_known_facts` returns, for several callers at once. This needs only one statement in the
    database, and one more for each company."""
    subjects = [actor.subject for actor in actors]
    absent = [actor.subject for actor in actors if actor.is_absent]
    agents = [_find_agent(actor) for actor in actors]
    wanted = [*subjects, *filter(None, agents)]
    rows = _FIND.execute(tx.session, {"subjects": wanted, "absent": absent, "documents": list(DOCUMENTS)}).all()
    known = {subject: _facts(tx, list(found)) for subject, found in groupby(rows, attrgetter("subject"))}
    results = []
    for actor, subject, agent in zip(actors, subjects, agents, strict=True):
        facts = known.get(subject)
        if facts is not None and actor.is_company:
            facts = _describe_company(tx, subject, facts, known.get(agent), agent)
        if facts is not None and agent in known:
            facts = facts | {"agent": Person(name=known[agent]["name"], verification=known[agent]["verification"])}
        if facts is not None and actor.is_silent:
            facts = facts | {"postal_address": None}
        results.append(facts)
    return results


def _find_agent(actor: Actor) -> str | None:
    """Return the account of the person who acts for the applicant. A clerk only types what somebody else says."""
    return actor.visitor if actor.channel == "hall" else actor.act


def _verification(rows: Sequence[Row[Any]]) -> Verification | None:
    """The level alone is not enough: an account that was opened for somebody absent has level 2, too."""
    document = next((row for row in rows if row.kind in DOCUMENTS and row.confirmed_at), None)
    if document is None or document.assurance < CHECKED:
        return None
    if document.method is None:
        # a clerk opens a ward's account at the highest level, so it was never raised
        return {"method": COUNTER, "at": document.confirmed_at.isoformat()}
    return {"method": document.method, "at": document.verified_at.isoformat()}


def _describe_company(
    tx: Transaction, company: str, own: dict[str, Any], member: dict[str, Any] | None, agent: str | None
) -> dict[str, Any]:
    # the name of the company's account must not pass for a person's
    personal = member or own | {"name": ""}
    facts, verification, representative = companies.get_verified_facts(tx.session, company)
    described = {"postal_address": own["postal_address"], "company": facts, "company_verification": verification}
    if agent is not None and agent == representative:
        described["is_representative"] = True
    return personal | described


def _facts(tx: Transaction, rows: Sequence[Row[Any]]) -> dict[str, Any]:
    known = {row.kind: decrypt_row(tx.keys.vault, row) for row in rows if row.kind is not None}
    documents = [[kind, known[kind]] for kind in DOCUMENTS if known.get(kind)]
    account = rows[0]
    return {
        "name": account.name,
        "is_name_confirmed": bool(documents),
        "verification": _verification(rows),
        "language": account.locale,
        "documents": documents,
        "phone": known.get(PHONE),
        "email": known.get(EMAIL),
        "postal_address": decrypt_address(tx.keys.cipher(POSTAL_ADDRESSES), account.subject, account.postal_address),
    }
