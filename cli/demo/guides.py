"""Imports and opens the demo's service guides, as a city does with its own. They are made up."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from chassis.db.database import Database
from chassis.util import clock
from services.cases.catalogue import store
from services.cases.catalogue.data_import.item_lists import ListReader
from services.cases.catalogue.source import publishing

LIST: Final = Path(__file__).with_suffix(".csv")
_LEFT_CLOSED: Final = "社会团体登记"
"""So that `supervisor` has something to open."""


def seed_guides(database: Database) -> None:
    """Publish the guides in a new demo. One that has run before keeps the catalogue that people have given it."""
    with database.transaction() as session:
        if store.has_items(session):
            return
    sources = ListReader().read([(LIST.name, LIST.read_bytes())], []).sources
    _apply(database, publishing.plan_import(database, sources))
    codes = [each["code"] for each in sources if each.get("documents") and each.get("main_item") != _LEFT_CLOSED]
    _apply(database, publishing.plan_opening(database, codes, online=True))


def _apply(database: Database, plan: publishing.Plan) -> None:
    with database.transaction() as session:
        publishing.apply(session, plan, clock.now())
