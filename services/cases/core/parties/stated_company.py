"""Records the company whose credit code a person has typed. The case stays the person's.

Nothing is refused, because sole traders and founders have no company's account.
"""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from chassis.messaging import outbox
from onehall.contracts.actors import SYSTEM, is_company
from onehall.contracts.credit_codes import credit_code
from onehall.contracts.events import CompanyStated
from services.cases.catalogue.applicant_facts import CREDIT_CODE, find_answer
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.parties import store
from services.cases.core.transaction import Transaction
from services.cases.rules.workflow.case import Case


def find_code(item: ServiceItem, answers: Mapping[str, Any]) -> str | None:
    """Only the marked question counts. Other codes are those of shareholders or suppliers."""
    answer = find_answer(item.description.get("form", {}), answers, CREDIT_CODE)
    return credit_code(answer) if answer else None


def record(tx: Transaction, case: Case, code: str | None, *, notify: bool = True) -> Case:
    """Save the code of a new or locked case. If the applicant does not belong to that company, notify it."""
    if is_company(case.applicant) or code == case.stated_code:
        return case
    company = store.find_to_link(tx.session, code) if code else None
    account = company.account if company else None
    is_new = store.save_stated(tx.session, case.number, code, account)
    if notify and is_new and company and company.is_outsider(case.applicant):
        event = CompanyStated(str(uuid.uuid4()), company.account, case.joint_item or case.item)
        outbox.add(tx.session, event, sequence=1, actor=SYSTEM)
    return replace(case, stated_code=code, stated_company=account)


def follow_correction(tx: Transaction, case: Case, before: Mapping[str, Any], answers: Mapping[str, Any]) -> None:
    """A part whose own form has no code keeps that of its bundle."""
    item = tx.item(case.item, case.item_version)
    code = find_code(item, answers)
    if code != find_code(item, before):
        record(tx, case, code)
