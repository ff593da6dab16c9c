"""The routers of the pages below `/operator/city`. Those with fixed paths come before those with path parameters."""

from typing import Final

from gateway.pages.city import overview, workbook

ROUTERS: Final = (overview.router, workbook.router)
