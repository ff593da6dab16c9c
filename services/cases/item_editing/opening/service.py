"""The entrypoints with which supervisors open and close service items."""

from __future__ import annotations

from typing import Final

from chassis.domain.responses.item_opening import ItemsChanged
from chassis.runtime.rpc import rpc
from onehall.contracts.errors import InvalidInput, NotFound
from services.cases.catalogue.cooperative_yield import let_others_run
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.city.cross_region.office_gaps import find_gap
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.item_editing.opening import commands, queries
from services.cases.rules.validation import field_error

BATCH_SIZE: Final = 100
"""How many items one RPC changes, so that it ends well within the gateway's timeout on a busy machine."""


class OpeningEntrypoints(CasesBase):
    list_department_items = rpc_in_transaction(queries.list_department_items)
    set_automatic_stopped = rpc_in_transaction(commands.set_automatic_stopped)

    @rpc
    def set_items_online(self, online: bool, code: str | None = None, q: str = "") -> ItemsChanged:
        """Open or close one item, or without a `code` the next batch of all that match `q`. An item whose office is
        incomplete stays closed."""
        with self.transaction() as tx:
            items = [item for item in queries.supervised_items(tx, q) if code in (None, item.code)]
            if code is not None and not items:
                raise NotFound("item", code)
            rows = queries.list_states(tx.session, tx.catalogue, items)
            incomplete = {item.code for item in items if online and find_gap(tx.places, item)}
        states = ("open",) if not online else queries.OPENABLE if code else ("guide",)
        wanted = [row["code"] for row in rows if row["state"] in states]
        codes = [each for each in wanted if each not in incomplete]
        if wanted and not codes:
            raise InvalidInput([field_error("/code", "office", wanted[:1])])
        try:
            changed = commands.set_online(
                self.database, codes[:BATCH_SIZE], self.actor.subject, let_others_run, online=online
            )
        except BrokenCatalogue as broken:
            raise InvalidInput([field_error("/code", "known", [each.item for each in broken.errors])]) from broken
        return {"codes": changed, "left": len(codes[BATCH_SIZE:])}
