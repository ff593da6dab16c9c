"""The routers of the pages below `/operator/city`. Those with fixed paths come before those with path parameters."""

from typing import Final

from gateway.pages.city import checklist, entries, first_operator, overview, queue_setup, workbook_upload

ROUTERS: Final = (
    checklist.router,
    first_operator.router,
    overview.router,
    workbook_upload.router,
    queue_setup.router,
    entries.router,
)
