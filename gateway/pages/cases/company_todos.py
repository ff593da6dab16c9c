"""What waits for the visitor's companies. The session has the memberships, so others pay nothing for it."""

from __future__ import annotations

from collections.abc import Awaitable, Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from typing import Any

from chassis.domain.responses.tasks import CompanyTasks, MemberScope
from gateway.pages.cases import todo_links
from gateway.rpc.methods import cases
from gateway.web.page import Page
from onehall.contracts.errors import ServiceUnavailable

Memberships = Sequence[Mapping[str, Any]]


@dataclass(frozen=True, slots=True)
class CompanyTodos:
    """`rows` are the most urgent of `count` cases. Each is `named` after its company, and has the `membership`."""

    rows: Sequence[todo_links.TodoRow] = ()
    count: int = 0


def list_other_memberships(page: Page) -> Memberships:
    """Return the companies whose to-dos a page adds to those of its actor. A relative's page has none, and a clerk
    reads a company's cases only in a visit for it."""
    if page.acts_for_person or page.channel.name == "visit":
        return []
    return [member for member in page.signed_in.memberships if member["company"] != page.actor.subject]


async def call_with[Response](memberships: Memberships, call: Callable[..., Awaitable[Response]]) -> Response:
    """Make an RPC that also returns the tasks of `companies`."""
    if memberships:
        return await call(companies=_to_scopes(memberships))
    return await call()


def describe(memberships: Memberships, tasks: CompanyTasks | None, base: str) -> CompanyTodos:
    if tasks is None:
        return CompanyTodos()
    by_company = {member["company"]: member for member in memberships}
    rows = []
    for todo in todo_links.with_urls(todo_links.one_for_each_case(tasks["waiting"]), base):
        member = by_company[todo["applicant"]]
        rows.append(todo | {"named": member["name"], "membership": member["id"]})
    return CompanyTodos(rows, sum(tasks["counts"].values()))


async def count_by_company(page: Page, memberships: Memberships) -> dict[str, int] | None:
    """Return how many cases wait in each company that has any, or None if that is unknown. A list of companies is of
    use without the counts."""
    scopes = _to_scopes(memberships)
    if not scopes:
        return {}
    with suppress(ServiceUnavailable):
        return await page.call_as_oneself(cases.get_task_counts, scopes)
    return None


def _to_scopes(memberships: Memberships) -> list[MemberScope]:
    accepted = [member for member in memberships if not member["is_invitation"]]
    return [MemberScope(company=member["company"], items=member["items"]) for member in accepted]
