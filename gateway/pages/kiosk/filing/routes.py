"""The routers of the pages for applying at a kiosk, all below `/kiosk`."""

from __future__ import annotations

from typing import Final

from gateway.pages.filing import review
from gateway.pages.kiosk.filing import begin, confirmation, corrections, documents, printing, questions, service_tiles

ROUTERS: Final = (
    service_tiles.router,
    begin.router,
    begin.from_item,
    questions.router,
    review.router,
    documents.router,
    corrections.router,
    confirmation.router,
    printing.router,
    printing.forms,
)
