"""The page on which supervisors check who has got a role in their department."""

from __future__ import annotations

from typing import Annotated

from fastapi import Query
from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.pages.admin.authors import name_author
from gateway.rpc.methods import identity
from gateway.web.page import ThisPage

router = Router(prefix="/department/new-staff")


@router.get("")
async def show_new_staff(page: ThisPage, cursor: Annotated[str | None, Query(max_length=200)] = None) -> Response:
    staff = await page.call_as_oneself(identity.list_new_staff, cursor)
    for member in staff["items"]:
        if member["added_by"]:
            member["added_by"] = name_author(page.translate, member["added_by"])
    return page.render("admin/new_staff.html", staff=staff)
