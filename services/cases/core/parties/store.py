"""The table `companies`, and the columns of `cases` about a stated company."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import asdict, fields
from typing import Final

from sqlalchemy import text

from chassis.db.database import Session
from onehall.contracts.actors import COMPANY_PREFIX
from services.cases.rules.company import Company
from services.cases.rules.workflow.case import Case

_COLUMNS: Final = ", ".join(field.name for field in fields(Company))
_LOAD: Final = text(f"SELECT {_COLUMNS} FROM companies WHERE account = :account")  # noqa: S608
_BY_CODE: Final = text(f"SELECT {_COLUMNS} FROM companies WHERE credit_code = :code")  # noqa: S608
_BY_CODES: Final = text(f"SELECT {_COLUMNS} FROM companies WHERE credit_code = ANY (:codes)")  # noqa: S608
_LOCK_CODE: Final = text("SELECT pg_advisory_xact_lock(hashtextextended('credit code ' || :code, 0))")
_SHARE_CODE: Final = text("SELECT pg_advisory_xact_lock_shared(hashtextextended('credit code ' || :code, 0))")
_INSERT: Final = text(
    """
    INSERT INTO companies (account, credit_code, name, address, is_deregistered, members, version)
    VALUES (:account, :credit_code, :name, :address, :is_deregistered, :members, :version)
    ON CONFLICT DO NOTHING RETURNING account
    """
)
_UPDATE: Final = text(
    """
    UPDATE companies SET name = :name, address = :address, is_deregistered = :is_deregistered, members = :members,
        version = :version, former_names = array_remove(array_append(former_names, name), CAST(:name AS text))
    WHERE account = :account AND version <= :version RETURNING account
    """
)
_ADD_FORMER_NAME: Final = text(
    "UPDATE companies SET former_names = array_append(former_names, CAST(:name AS text))"
    " WHERE account = :account AND name <> :name AND :name <> ALL (former_names)"
)
_LINK: Final = text("UPDATE cases SET stated_company = :account WHERE stated_code = :code AND stated_company IS NULL")
_STATE: Final = text(
    """
    UPDATE cases SET stated_code = :code, stated_company = :account WHERE number = :number
    RETURNING NOT EXISTS (SELECT FROM cases AS part WHERE part.stated_code = :code AND part.joint = cases.joint)
    """
)


def load_company(session: Session, account: str) -> Company | None:
    row = session.execute(_LOAD, {"account": account}).one_or_none()
    return Company(*row) if row else None


def load_by_codes(session: Session, codes: Collection[str]) -> dict[str, Company]:
    return {row.credit_code: Company(*row) for row in session.execute(_BY_CODES, {"codes": list(codes)})}


def load_of_case(session: Session, case: Case) -> Company | None:
    """Return the company that applies or is stated. Other cases cost no statement."""
    if case.applicant.startswith(COMPANY_PREFIX):
        return load_company(session, case.applicant)
    return load_company(session, case.stated_company) if case.stated_company else None


def save_company(session: Session, company: Company) -> None:
    """Events arrive in any order, so an older version adds only its name to the former ones."""
    values = asdict(company) | {"members": list(company.members)}
    if not session.execute(_INSERT, values).first() and not session.execute(_UPDATE, values).first():
        session.execute(_ADD_FORMER_NAME, values)


def find_to_link(session: Session, code: str) -> Company | None:
    """Without the lock, a case and a company that are saved at the same time would miss each other."""
    session.execute(_SHARE_CODE, {"code": code})
    row = session.execute(_BY_CODE, {"code": code}).one_or_none()
    return Company(*row) if row else None


def link_cases(session: Session, company: Company) -> None:
    """Link the cases that have stated the code before the company had an account."""
    values = {"code": company.credit_code, "account": company.account}
    session.execute(_LOCK_CODE, values)
    session.execute(_LINK, values)


def save_stated(session: Session, number: str, code: str | None, account: str | None) -> bool:
    """Return whether the code is new to the filing. Another part of the bundle may have it already."""
    return bool(session.execute(_STATE, {"number": number, "code": code, "account": account}).scalar_one())
