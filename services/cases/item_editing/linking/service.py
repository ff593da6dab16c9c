"""The entrypoints of the page of links."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.domain.responses.document_links import LinksPublished
from chassis.runtime.rpc import rpc
from services.cases.catalogue.cooperative_yield import let_others_run
from services.cases.catalogue.links import store
from services.cases.core.base import CasesBase, rpc_in_transaction
from services.cases.item_editing.linking import commands, decisions, families, queries, report
from services.cases.item_editing.linking.family_rows import list_outdated_services
from services.cases.item_editing.linking.materials import list_outdated_items


class LinkingEntrypoints(CasesBase):
    list_document_links = rpc_in_transaction(queries.list_links)
    get_document_report = rpc_in_transaction(report.get_report)
    get_document_link = rpc_in_transaction(queries.get_link)
    confirm_document_links = rpc_in_transaction(decisions.confirm_links)
    save_document_link = rpc_in_transaction(decisions.save_link)
    take_back_document_link = rpc_in_transaction(decisions.take_back_link)
    list_families = rpc_in_transaction(families.list_families)
    get_family_member = rpc_in_transaction(families.get_member)
    confirm_family = rpc_in_transaction(families.confirm_family)
    take_back_family = rpc_in_transaction(families.take_back_family)

    @rpc
    def publish_document_links(self, refused: Sequence[str] = ()) -> LinksPublished:
        """Publish the next batch of the actor's outdated items, without those that earlier batches have `refused`."""
        with self.transaction() as tx:
            links = store.load(tx.session)
            outdated = list_outdated_items(queries.load_own_materials(tx), links)
            outdated += list_outdated_services(families.load_own_services(tx), links)
            codes = commands.order_for_batches(tx.session, [code for code in outdated if code not in refused])
        return commands.publish_batch(self.database, codes, let_others_run)
