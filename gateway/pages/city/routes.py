"""The routers of the pages below `/operator/city`. Those with fixed paths come before those with path parameters."""

from typing import Final

from gateway.pages.city import checklist, entries, first_operator, lines, overview, workbook

ROUTERS: Final = (
    checklist.router,
    first_operator.router,
    overview.router,
    workbook.router,
    lines.router,
    entries.router,
)
