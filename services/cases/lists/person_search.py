"""Lists one person's cases, if the member of staff may see them. The service `identity` finds the person."""

from __future__ import annotations

from typing import Any, Final

from sqlalchemy import text

from chassis.domain.department_filter import department_values, in_department
from chassis.domain.responses.cases import CaseRow, FoundCases
from chassis.util.pagination import MAX_LIMIT
from onehall.contracts import access, identity_documents
from onehall.contracts.actors import is_company
from onehall.contracts.credit_codes import credit_code
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.cases.casework import joint_case_file
from services.cases.casework.progress.codes import ProgressKeys
from services.cases.core.access_log import log_access
from services.cases.core.authorization_sql import conflict_values, has_conflict
from services.cases.core.case_columns import select_case
from services.cases.core.clerk_reach import IN_REACH, bind_reach, remember_lookup
from services.cases.core.holdings import named_people
from services.cases.core.holdings.domain import make_person_text
from services.cases.core.holdings.subject import find_subject
from services.cases.core.region_filter import area_of, in_area
from services.cases.core.store import load_many_to_show
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view
from services.cases.lists.number_search import find_cases
from services.cases.rules import validation
from services.cases.rules.workflow import roles, states
from services.cases.rules.workflow.case import Case

_COLUMNS: Final = select_case()
_VISIBLE: Final = (
    f"(CAST(:department AS text) IS NULL OR {in_department()} OR {in_department('handler')})"
    f" AND {in_area()} AND NOT {has_conflict()}"
)
# the newest cases first. Those of each account are found with the applicant's index
_OF_PERSON: Final = text(
    f"""
    SELECT {_COLUMNS} FROM cases WHERE number IN (
        SELECT theirs.number FROM unnest(CAST(:applicants AS text[])) AS person (account), LATERAL (
            SELECT number FROM cases WHERE applicant = account AND {_VISIBLE}
                AND (account = ANY (CAST(:persons AS text[])) OR {IN_REACH})
            ORDER BY number DESC LIMIT :limit
        ) AS theirs
        UNION SELECT stating.number FROM (
            SELECT credit_code FROM companies WHERE account = ANY (CAST(:applicants AS text[]))
            UNION SELECT CAST(:code AS text)
        ) AS company, LATERAL (
            SELECT number FROM cases WHERE stated_code = credit_code AND {_VISIBLE} AND {IN_REACH}
            ORDER BY number DESC LIMIT :limit
        ) AS stating
        UNION SELECT number FROM cases WHERE number = ANY (CAST(:numbers AS text[])) AND {_VISIBLE} AND {IN_REACH}
        UNION SELECT unnest(CAST(:naming AS text[]))
    )
    ORDER BY number DESC LIMIT :limit
    """  # noqa: S608
)
_NAMING: Final = text(
    f"""
    WITH naming AS MATERIALIZED (SELECT number FROM case_holders WHERE hashes && CAST(:hashes AS text[]))
    SELECT number FROM naming JOIN cases USING (number)
    WHERE applicant <> ALL (CAST(:applicants AS text[])) AND {_VISIBLE}
    ORDER BY number DESC LIMIT :limit
    """  # noqa: S608
)


def list_cases_of(
    tx: Transaction, applicant: object, reference: str | None = None, keys: ProgressKeys | None = None
) -> FoundCases:
    """Return `{"items", "is_whole"}` with the newest cases, `MAX_LIMIT` at most.

    `applicant` is the person's account, or a list of them. With a `reference`, the result also has the cases that
    somebody may mean by this number or code (`number_search`). A company's account or credit code also finds the cases
    that state it. On pages, an ID number also finds other people's applications that name it (`named_in`).

    Officers see cases of their own department and cases that were passed to it; at a region's hall, only those of that
    region. Clerks see the cases of every department in their reach. Raise `NotPermitted` for anybody who is not staff.

    `identity` finds a person only by a whole phone or ID number, and logs and rate-limits the search. So a person's
    cases are opened to a clerk of any hall (`clerk_reach`). A company's are not, because its name and code are public.
    """
    if not roles.is_staff(tx.actor):
        raise NotPermitted("list_cases_of")
    applicants = [applicant] if isinstance(applicant, str) else applicant
    if not isinstance(applicants, list) or not all(isinstance(each, str) and each for each in applicants):
        raise InvalidInput([validation.field_error("/applicant", "type", "string")])
    department = None if tx.actor.has_role(states.CLERK) else tx.actor.department or ""
    area = area_of(tx.actor) if department is not None else None
    numbers = find_cases(tx, keys, reference, department) if reference else []
    values: dict[str, Any] = {"applicants": applicants, "numbers": numbers, "department": department, "area": area}
    values = department_values(tx.actor) | values
    values["code"] = credit_code(reference) if reference else None
    values["limit"] = MAX_LIMIT + 1
    values["persons"] = [account for account in applicants if not is_company(account)]
    values |= conflict_values(tx.actor) | bind_reach(tx.actor)
    naming = _find_naming(tx, reference, values)
    values["naming"] = naming
    rows = [Case.of_row(row) for row in tx.session.execute(_OF_PERSON, values)]
    shown = rows[:MAX_LIMIT]
    remember_lookup(tx.session, tx.actor, shown, tx.now)
    joint_views = joint_case_file.brief_views(tx, shown)
    items: list[CaseRow] = [{**case_view(tx, case), "joint_case": joint_views.get(case.joint or "")} for case in shown]
    found: FoundCases = {"items": items, "is_whole": len(rows) <= MAX_LIMIT}
    for case in shown:
        if case.number in naming:
            # the match reveals an answer, so the applicant sees it in their access log
            log_access(tx, case, access.CASE)
            found.setdefault("named_in", []).append(case.number)
    return found


def _find_naming(tx: Transaction, reference: str | None, values: dict[str, Any]) -> list[str]:
    """A case may have only the hashes of holders, so each candidate's own answers decide."""
    document = identity_documents.recognized(reference or "")
    if document is None or not tx.actor.is_page:
        return []
    _, id_number = document
    hashes = tx.ciphers.answers.hashes(named_people.make_text(id_number))
    hashes += tx.ciphers.answers.hashes(make_person_text(id_number))
    candidates = tx.session.execute(_NAMING, values | {"hashes": hashes}).scalars().all()
    naming = []
    for number, found in load_many_to_show(tx, candidates).items():
        # An unreadable form cannot disprove the matching hash.
        if found.is_form_unreadable or id_number in named_people.list_numbers(find_subject(tx, found)):
            naming.append(number)
    return naming
