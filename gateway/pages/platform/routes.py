"""The routers of the Platform page and the pages that it leads to."""

from fastapi import APIRouter

from gateway.pages.platform import case_trace, dead_letters, overview, runbook

ROUTERS: tuple[APIRouter, ...] = (overview.router, case_trace.router, dead_letters.router, runbook.router)
