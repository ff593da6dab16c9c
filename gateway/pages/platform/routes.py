"""The routers of the Platform page and the pages that it leads to."""

from fastapi import APIRouter

from gateway.pages.platform import runbook

ROUTERS: tuple[APIRouter, ...] = (runbook.router,)
