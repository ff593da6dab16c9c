"""The routers of the Platform page and the pages that it leads to."""

from fastapi import APIRouter

ROUTERS: tuple[APIRouter, ...] = ()
