"""The routers of the Platform page and the pages that it leads to."""

from fastapi import APIRouter

from gateway.pages.platform import dead_letters, runbook

ROUTERS: tuple[APIRouter, ...] = (dead_letters.router, runbook.router)
