"""Describes tasks for to-do lists, and lists those of all companies to which a person belongs."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable, Sequence

from chassis.domain.responses.offers import OFFER
from chassis.domain.responses.tasks import CORRECT, STEP, SUPPLY, CompanyTasks, MemberScope, Todo
from chassis.domain.working_days import day_of
from onehall.contracts.actors import OWN_CLIENTS, Mandate, is_company
from onehall.contracts.authorization import Principal, Target, is_in_scope
from onehall.contracts.errors import NotPermitted
from services.cases.casework.progress import store as progress
from services.cases.casework.progress.views import missing_names
from services.cases.core.authorization_sql import Scope
from services.cases.core.offers.domain import can_see
from services.cases.core.offers.matching import takes_lists
from services.cases.core.transaction import Transaction
from services.cases.lists.my_cases import domain, store
from services.cases.lists.my_cases.store import Row
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.tasks import list_tasks


def in_order(todos: Iterable[Todo]) -> list[Todo]:
    return sorted(todos, key=lambda todo: domain.order_of(todo["kind"], todo["on"]))


def describe_tasks(tx: Transaction, rows: Sequence[Row]) -> list[Todo]:
    """Return a to-do for each task of these cases, with what is `missing` or the name of the `step`."""
    requests = progress.list_requests(tx.session, [row["number"] for row in rows if row["answer_by"]])
    todos = []
    for row in rows:
        case = store.case_of(row)
        item = tx.item(case.item, case.item_version)
        for task in list_tasks(case):
            todo = _describe(tx, row, task["kind"], task["due_on"])
            if task["kind"] == STEP:
                todo["step"] = item.awaited_name(case.step, case.status)
                if item.procedure.step(case.step, case.status).in_person:
                    todo["is_visit"] = True
            elif task["kind"] in (CORRECT, SUPPLY):
                todo["missing"] = missing_names(case, item.description, requests.get(case.number, []))
            todos.append(todo)
    return todos


def describe_offers(tx: Transaction, rows: Sequence[Row], scopes: Sequence[Scope]) -> list[Todo]:
    """Return a to-do for each service that a department's list offers to one of these applicants."""
    if not can_see(tx.actor):
        return []
    mandates = {scope.applicant: scope.mandate for scope in scopes}
    todos = []
    for row in rows:
        mandate = mandates[row["account"]]
        if takes_lists(tx.catalogue, row["item"]) and is_in_scope(mandate, Target(row["account"], row["item"])):
            about = {"number": None, "named": None, "applicant": row["account"], "item": row["item"]}
            todos.append(_describe(tx, about, OFFER, row["last_day"]))
    return todos


def load_company_tasks(tx: Transaction, companies: Sequence[MemberScope], limit: int) -> CompanyTasks:
    """Return what waits for the person's companies, with the to-dos of at most `limit` cases.

    The gateway has `companies` from `identity`, as it has the actor. Raise `NotPermitted` for third-party clients, and
    if an account is not a company's.
    """
    is_own_page = tx.actor.client in OWN_CLIENTS and not roles.is_api_client(tx.actor)
    if not is_own_page or not all(is_company(member["company"]) for member in companies):
        raise NotPermitted("get_company_tasks")
    scopes = [_to_scope(member) for member in companies]
    found = store.read_company_tasks(tx.session, scopes, limit, day_of(tx.now))
    todos = describe_tasks(tx, found["awaited"])
    todos += [_describe(tx, row, domain.EVIDENCE, None) for row in found["awaited"] if row["has_unseen"]]
    offers = describe_offers(tx, found["listed"], scopes)
    counts = Counter({row["applicant"]: row["cases"] for row in found["counts"]})
    counts.update(offer["applicant"] for offer in offers)
    todos += in_order(offers)[: limit - len(found["awaited"])]
    return {"waiting": in_order(todos), "counts": dict(counts)}


def list_family_tasks(tx: Transaction, relatives: Sequence[Principal], limit: int) -> list[Todo]:
    """Return what offices wait for in the cases that the person's mandates cover. The gateway has `relatives` from
    `identity`. Offers are personal, and are left out."""
    if tx.actor.client not in OWN_CLIENTS or roles.is_api_client(tx.actor):
        raise NotPermitted("list_family_tasks")
    scopes = []
    for relative in relatives:
        mandate = None
        if relative["items"] or relative["case"]:
            mandate = Mandate(items=tuple(relative["items"]), case=relative["case"])
        scopes.append(Scope(relative["account"], mandate))
    awaited = store.read_company_tasks(tx.session, scopes, limit, day_of(tx.now))["awaited"]
    todos = describe_tasks(tx, awaited)
    todos += [_describe(tx, row, domain.EVIDENCE, None) for row in awaited if row["has_unseen"]]
    return in_order(todos)


def get_task_counts(tx: Transaction, companies: Sequence[MemberScope]) -> dict[str, int]:
    """Map the person's companies to the number of cases that wait for them. Those without any are left out."""
    return load_company_tasks(tx, companies, limit=0)["counts"]


def _to_scope(member: MemberScope) -> Scope:
    if not member["items"]:
        return Scope(member["company"])
    return Scope(member["company"], Mandate(items=tuple(member["items"])))


def _describe(tx: Transaction, row: Row, kind: str, due_on: str | None) -> Todo:
    return {
        "kind": kind,
        "number": row["number"],
        "applicant": row["applicant"],
        "item": row["item"],
        "item_name": tx.catalogue.name_of(row["item"]),
        "named": row["named"],
        "on": due_on,
    }
