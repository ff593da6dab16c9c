"""The SQL for companies and their members. Reads return only current memberships and open invitations, unless they say
otherwise."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from dataclasses import asdict, fields
from datetime import datetime
from typing import Any, Final

from sqlalchemy import Row, Select, any_, delete, func, insert, select, text, update

from chassis.db.database import Session
from chassis.domain.responses.companies import MAX_COMPANIES, REPRESENTATIVE, CompanyFacts
from onehall.contracts.actors import COMPANY_PREFIX
from onehall.contracts.identity_verification import Verification
from services.identity.core import store as identity_store
from services.identity.core.accounts.domain import Account
from services.identity.core.assurance import IN_PERSON
from services.identity.core.identifiers.tables import identifiers
from services.identity.core.tables import accounts
from services.identity.delegation.companies.domain import (
    CONFLICT_PERIOD,
    INVITATION_LIFETIME,
    MAX_COMPANIES_OF_STAFF,
    CompanyMember,
    Licence,
)
from services.identity.delegation.companies.tables import companies, company_members

_MEMBER: Final = company_members.c
_COMPANY: Final = companies.c
_MAX_NAMES: Final = 200
_MAX_FOUND: Final = 20


def lock(session: Session, subject: str) -> None:
    """Lock an account: a person's before a company's. Rows that refer to it can still be added, so an invitation does
    not deadlock with the invited person."""
    session.execute(select(accounts.c.subject).where(accounts.c.subject == subject).with_for_update(key_share=True))


def open_company(session: Session, licence: Licence, now: datetime) -> tuple[Row[Any], bool]:
    """Lock the company with this credit code, and create it if there is none. Return it, and whether it is new."""
    subject, code = f"{COMPANY_PREFIX}{uuid.uuid4()}", licence.credit_code
    # the user name is unique, so a concurrent call waits here. No person can take it, because theirs are in lower case
    account = Account(subject, f"COMPANY-{code}", licence.name, assurance=IN_PERSON)
    # no event announces the account, so the first change of members has the sequence 1
    is_new = identity_store.add_account(session, account, None, now, sequence=0)
    if is_new:
        row = {"subject": subject, "credit_code": code, "address": licence.address, "checked_at": now}
        session.execute(insert(companies).values(row))
    found = select(companies).where(_COMPANY.credit_code == code)
    lock(session, session.execute(found).one().subject)
    return session.execute(found).one(), is_new


def update_company(session: Session, company: str, **values: object) -> None:
    session.execute(update(companies).where(_COMPANY.subject == company).values(values))


def save_licence(session: Session, company: str, licence: Licence) -> bool:
    """Return whether anything has changed."""
    stored = get_facts(session, company)
    if licence == Licence(licence.credit_code, stored["name"], stored["address"], stored["is_deregistered"]):
        return False
    identity_store.set_name(session, company, licence.name)
    update_company(session, company, address=licence.address, is_deregistered=licence.is_deregistered)
    return True


def next_version(session: Session, company: str) -> int:
    counted = update(companies).where(_COMPANY.subject == company).values(version=_COMPANY.version + 1)
    return int(session.execute(counted.returning(_COMPANY.version)).scalar_one())


def get_facts(session: Session, company: str) -> CompanyFacts:
    return get_verified_facts(session, company)[0]


def get_verified_facts(session: Session, company: str) -> tuple[CompanyFacts, Verification | None, str | None]:
    """Also return how and when the licence was last verified, which is done for each new representative, and that
    person's account."""
    proof = (
        select(func.json_build_object("method", _MEMBER.proof, "at", _MEMBER.offered_at))
        .where(_MEMBER.company == company, _MEMBER.proof.is_not(None))
        .order_by(_MEMBER.offered_at.desc(), _MEMBER.id)
        .limit(1)
    )
    person = accounts.alias("person")
    is_current = (_MEMBER.company == company, _MEMBER.role == REPRESENTATIVE, _MEMBER.ended_at.is_(None))
    representative = select(person.c.name).where(person.c.subject == _MEMBER.person, *is_current).scalar_subquery()
    found = select(companies, accounts.c.name, representative.label("representative")).join_from(companies, accounts)
    found = found.add_columns(select(_MEMBER.person).where(*is_current).scalar_subquery().label("person"))
    row = session.execute(found.add_columns(proof.label("verification")).where(_COMPANY.subject == company)).one()
    facts = CompanyFacts(
        name=row.name,
        credit_code=row.credit_code,
        address=row.address,
        representative=row.representative,
        is_deregistered=row.is_deregistered,
    )
    return facts, row.verification, row.person


def find_by_code(session: Session, code: str) -> list[str]:
    return list(session.execute(select(_COMPANY.subject).where(_COMPANY.credit_code == code)).scalars())


def find_by_name(session: Session, part: str) -> list[str]:
    """Return companies whose name contains this text, the shortest names first."""
    found = select(_COMPANY.subject).join(accounts).where(accounts.c.name.icontains(part, autoescape=True))
    ordered = found.order_by(func.length(accounts.c.name), _COMPANY.subject)
    return list(session.execute(ordered.limit(_MAX_FOUND)).scalars())


def take_unchecked(session: Session, since: datetime, now: datetime) -> Row[Any] | None:
    """Return the company that has waited longest for its check, and mark it, so that no other replica takes it."""
    due = select(companies).where(_COMPANY.checked_at < since).order_by(_COMPANY.checked_at, _COMPANY.subject)
    row = session.execute(due.limit(1).with_for_update(skip_locked=True, key_share=True)).first()
    if row is not None:
        update_company(session, row.subject, checked_at=now)
    return row


def _current(now: datetime) -> Select[Any]:
    is_valid = _MEMBER.accepted_at.is_not(None) | (_MEMBER.offered_at > now - INVITATION_LIFETIME)
    return select(company_members).where(_MEMBER.ended_at.is_(None), is_valid)


def _belongs_to(person: str) -> Any:
    own = select(identifiers.c.blind_index).where(
        identifiers.c.subject == person, identifiers.c.confirmed_at.is_not(None)
    )
    is_named = _MEMBER.named_index == any_(func.array(own.scalar_subquery()))
    return (_MEMBER.person == person) | (_MEMBER.person.is_(None) & _MEMBER.accepted_at.is_(None) & is_named)


def member_of(row: Row[Any]) -> CompanyMember:
    return CompanyMember(**{field.name: row._mapping[field.name] for field in fields(CompanyMember)})


def load(session: Session, membership: object, now: datetime, *, of: str | None = None) -> CompanyMember | None:
    """Return the membership or invitation with this id. With `of`, it must be this person's."""
    try:
        found = _current(now).where(_MEMBER.id == str(uuid.UUID(str(membership))))
    except ValueError:
        return None
    row = session.execute(found if of is None else found.where(_belongs_to(of))).first()
    return member_of(row) if row else None


def load_accepted(session: Session, membership: object, person: str, now: datetime) -> CompanyMember | None:
    member = load(session, membership, now, of=person)
    return None if member is None or member.is_invitation else member


def list_members(session: Session, company: str, now: datetime) -> list[CompanyMember]:
    found = _current(now).where(_MEMBER.company == company).order_by(_MEMBER.offered_at, _MEMBER.id)
    return [member_of(row) for row in session.execute(found)]


def list_of_person(session: Session, person: str, now: datetime) -> list[Row[Any]]:
    """Return a person's memberships and then their invitations, each with the company's name, code and state."""
    found = _current(now).add_columns(accounts.c.name, _COMPANY.credit_code, _COMPANY.is_deregistered)
    found = found.where(_belongs_to(person), _COMPANY.subject == _MEMBER.company, accounts.c.subject == _MEMBER.company)
    ordered = found.order_by(_MEMBER.accepted_at.is_(None), accounts.c.name, _MEMBER.id)
    return list(session.execute(ordered.limit(3 * MAX_COMPANIES)))


def list_names(session: Session, company: str) -> dict[str, str]:
    """Return the names of members by account. Those who left last are included, because histories still name them."""
    found = select(_MEMBER.person, accounts.c.name).join_from(company_members, accounts)
    found = found.where(_MEMBER.company == company, _MEMBER.accepted_at.is_not(None))
    ordered = found.order_by(_MEMBER.ended_at.desc().nulls_first(), _MEMBER.id)
    return {row.person: row.name for row in session.execute(ordered.limit(_MAX_NAMES))}


def select_conflicts(person: str, now: datetime) -> Select[Any]:
    """Select the companies on whose cases this person may not work, the current ones first."""
    until = func.coalesce(_MEMBER.ended_at, now)
    theirs = (_MEMBER.person == person, _MEMBER.accepted_at.is_not(None), until > now - CONFLICT_PERIOD)
    found = select(_MEMBER.company).where(*theirs).group_by(_MEMBER.company)
    return found.order_by(func.max(until).desc(), _MEMBER.company).limit(2 * MAX_COMPANIES_OF_STAFF)


def has_conflict(session: Session, person: str, company: str, now: datetime) -> bool:
    return session.execute(select_conflicts(person, now).where(_MEMBER.company == company)).first() is not None


def was_representative(session: Session, company: str, person: str) -> bool:
    was = (_MEMBER.company == company, _MEMBER.person == person, _MEMBER.role == REPRESENTATIVE)
    return session.execute(select(_MEMBER.id).where(*was, _MEMBER.ended_at.is_not(None))).first() is not None


def add(session: Session, member: CompanyMember) -> None:
    session.execute(insert(company_members).values(asdict(member)))


def update_member(session: Session, membership: str, **values: object) -> None:
    session.execute(update(company_members).where(_MEMBER.id == membership).values(values))


def end_invitations(session: Session, company: str, person: str, by: str, now: datetime) -> None:
    """End the company's open invitations from and to this person."""
    is_open = (_MEMBER.company == company, _MEMBER.accepted_at.is_(None), _MEMBER.ended_at.is_(None))
    theirs = (_MEMBER.offered_by == person) | _belongs_to(person)
    session.execute(update(company_members).where(*is_open, theirs).values(ended_at=now, ended_by=by))


def move(session: Session, source: str, account: str) -> None:
    """Give all rows of a person, ended ones too, to their other account."""
    session.execute(update(company_members).where(_MEMBER.person == source).values(person=account))
    session.execute(update(companies).where(companies.c.candidate == source).values(candidate=account))


def forget_candidate(session: Session, person: str) -> None:
    """End the person's wait for a second clerk who confirms them as a representative."""
    waiting = update(companies).where(companies.c.candidate == person)
    session.execute(waiting.values(candidate=None, candidate_clerk=None, candidate_at=None))


def replace_indexes(session: Session, indexes: Mapping[bytes, bytes]) -> None:
    """Give open invitations the blind indexes of a new key. `indexes` maps the old ones to the new ones."""
    statement = text(
        """
        UPDATE company_members SET named_index = changed.new
        FROM unnest(CAST(:old AS bytea[]), CAST(:new AS bytea[])) AS changed (old, new)
        WHERE named_index = changed.old AND accepted_at IS NULL
        """
    )
    session.execute(statement, {"old": list(indexes), "new": list(indexes.values())})


def remove_expired(session: Session, now: datetime) -> None:
    lapsed = (_MEMBER.accepted_at.is_(None), _MEMBER.offered_at < now - INVITATION_LIFETIME)
    session.execute(delete(company_members).where(*lapsed))
