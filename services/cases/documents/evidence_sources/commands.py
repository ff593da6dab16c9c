"""The use cases of sources: adding and ending their registers, and asking them."""

from __future__ import annotations

import uuid
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Final

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from onehall.contracts.errors import Fault, InvalidInput, NotFound
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.evidence_kinds import Kind
from services.cases.catalogue.links import store as links
from services.cases.catalogue.registry_kinds import is_listed, list_holder_keys
from services.cases.documents.evidence_sources import domain, store
from services.cases.documents.evidence_sources.agreements import Known
from services.cases.documents.evidence_sources.domain import ClaimedQuestion, Registry

WITHDRAWN: Final = "withdrawn"
ENDED: Final = "ended"
"""The outcome of a question that will not be answered any more."""


def add_registry(
    session: Session,
    known: Known,
    name: str,
    *,
    owner: str,
    url: str,
    client_id: str,
    kinds: Sequence[str],
    plain: bool,
    now: datetime,
    is_library: bool = False,
    gives_lists: bool = False,
) -> Registry:
    """Add a register that answers for `owner`, a department or an organisation. An existing register is changed.

    A library is the government's own and needs no agreement, even if its owner has no service in this city.
    """
    is_department = is_library or owner in known.departments
    registry = Registry(
        name, owner, is_department, url.rstrip("/"), client_id, tuple(dict.fromkeys(kinds)), gives_lists
    )
    if gives_lists:
        _require_lists_allowed(registry)
        listed = [code for code in links.load(session).types if is_listed(code) and list_holder_keys(code)]
        known = replace(known, results=[*known.results, *listed])
    domain.require_registry(registry, known, plain=plain)
    previous = store.get_registry(session, name)
    if previous is not None and not previous.kinds:
        raise InvalidInput([Fault(pointer="/name", rule="otherRegister", value=name)])
    if previous is not None and (previous.owner, previous.is_department) != (owner, is_department):
        # questions to the old owner must not be read or answered by the new one
        store.finish_of_registry(session, name, ENDED, now)
    store.save_registry(session, registry, now)
    return registry


def _require_lists_allowed(registry: Registry) -> None:
    if not registry.is_department:
        # an agreement names fields, and cannot limit what a library labels itself
        raise InvalidInput([Fault(pointer="/lists", rule="listsOfGovernment", value=registry.owner)])


def end_registry(session: Session, name: str, now: datetime) -> None:
    """End a register and forget its open questions. From now on, its owner is asked over the bus again."""
    store.finish_of_registry(session, name, ENDED, now)
    if not store.end_registry(session, name, now):
        raise NotFound("registry", name)
    # replicas reload the city, which says whether it has records
    catalogue_store.increment_revision(session)


@dataclass(frozen=True, slots=True)
class EvidenceQuery:
    """A request for evidence: its id, case or draft, number of times asked, source, kind, and service item. `kind` is
    None if nothing describes the document."""

    evidence: str
    number: str
    asks: int
    source: str
    kind: Kind | None
    item: str
    accepts_list: bool = False


def ask(
    session: Session, cipher: DataCipher, query: EvidenceQuery, keys: Mapping[str, str], until: datetime, now: datetime
) -> bool:
    """Ask the source's register, with the deadline `until`.

    Return False if the source has no register for this kind, or if these keys cannot be looked up. The source is then
    asked in other ways. A repeated call adds nothing.
    """
    kind = query.kind
    registry = store.find_registry(session, query.source, kind.code, for_list=query.accepts_list) if kind else None
    if kind is None or registry is None or not kind.keys_validator.is_valid(dict(keys)):
        return False
    question = str(uuid.uuid5(uuid.UUID(query.evidence), str(query.asks)))
    about = (question, query.evidence, query.number, query.asks)
    claimed = ClaimedQuestion(*about, registry, kind.code, query.item, 0, keys, accepts_list=query.accepts_list)
    store.add_question(session, cipher, claimed, until, now)
    return True


def prolong(session: Session, evidence: str, until: datetime) -> None:
    """Extend the deadline of the questions about this evidence."""
    store.prolong(session, evidence, until)


def withdraw(session: Session, evidence: str, now: datetime) -> None:
    """Withdraw the questions about this evidence. If one is being sent right now, its answer is ignored."""
    store.finish_of_evidence(session, evidence, WITHDRAWN, now)
