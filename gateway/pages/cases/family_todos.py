"""What waits in the cases of the people for whom the visitor may act."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.domain.responses.tasks import Todo
from gateway.pages.cases import todo_links
from gateway.web.page import Page


def describe(page: Page, todos: Sequence[Todo]) -> list[todo_links.TodoRow]:
    """Return a row for each case, `named` after its applicant. Its link offers to act for them."""
    if not todos:
        return []
    names = {mandate["account"]: mandate["name"] for mandate in page.signed_in.mandates}
    rows = todo_links.with_urls(todo_links.one_for_each_case(todos), page.channel.base)
    return [row | {"named": names[row["applicant"]]} for row in rows]
