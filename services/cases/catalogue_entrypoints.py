"""The entrypoints that show service items. They are outside `catalogue`, because an item's page also needs the
subdomains above it."""

from __future__ import annotations

from collections.abc import Sequence
from contextlib import suppress
from typing import Any

from chassis.domain.responses.drafts import FilingStart
from chassis.domain.responses.launch_readiness import CatalogueReadiness
from chassis.domain.responses.records import RecordTile
from chassis.runtime.rpc import rpc
from onehall.contracts.errors import ServiceUnavailable
from services.cases.catalogue import district_selection, home_page, launch_readiness, listing, withdrawal
from services.cases.catalogue.blank_forms import with_blank_forms
from services.cases.catalogue.in_memory import Catalogue, Filter, ServiceItem
from services.cases.catalogue.item_grouping import Folding
from services.cases.catalogue.record_rules import list_rules
from services.cases.catalogue.validation.unprovided_documents import list_unprovided
from services.cases.city import store as city_store
from services.cases.city.cross_region import issuing_authority
from services.cases.city.cross_region.contacts import contacts_of
from services.cases.core.base import CasesBase
from services.cases.core.information_requests import with_reply_title
from services.cases.documents.applicant_identity import requirement
from services.cases.documents.confirmations.record import describe_for_clients
from services.cases.documents.declarations import domain as declaration_rules
from services.cases.documents.evidence import fetchable_documents
from services.cases.documents.evidence.linked_documents import list_linked, list_spared, list_spared_at_level_3
from services.cases.documents.prefilling.queries import get_known_answers
from services.cases.documents.records.tiles import add_tiles, search_tiles
from services.cases.documents.requirements import joint as joint_documents
from services.cases.filing.automatic.promise import is_usually_instant
from services.cases.filing.drafts import start_page
from services.cases.item_editing.linking.queries import count_waiting
from services.cases.item_editing.preview import ItemPreview, get_preview
from services.cases.reports.failed_searches import buffer


class CatalogueEntrypoints(CasesBase):
    @rpc
    def list_items(
        self,
        q: str | None = None,
        department: str | Sequence[str] | None = None,
        kind: str | Sequence[str] | None = None,
        cursor: str | None = None,
        limit: int | None = None,
        audience: str | None = None,
        online: bool | None = None,
        facets: bool = False,
        theme: str | None = None,
        channel: str | None = None,
        cards: dict[str, Any] | None = None,
    ) -> dict[str, Any]:
        """List every item, or with `cards` (the fields of a `Folding`) one card for each service."""
        folding = Folding(**cards) if cards else None
        filters = Filter(department, kind, audience, online, theme, channel)
        # people search with cards. Programs, and searches with filters, ask for services only
        records = self._search_records(q, folding.district) if q and folding and filters == Filter() else []
        directory, name_of = self.city["directory"], self.places.name_of
        response = listing.list_items(
            self.catalogue, q, filters, cursor, limit, facets, directory, folding, name_of, records
        )
        # only the search page asks for facets. A message is also compared with the items, and nobody collects its text
        if q and facets and not cursor and filters == Filter():
            buffer.record(q, response)
        return response

    def _search_records(self, q: str, district: str) -> list[RecordTile]:
        if not self.has_records:
            return []
        try:
            with self.transaction() as tx:
                return search_tiles(tx, q, district or None)
        except ServiceUnavailable:
            # the services come from memory, and no enquiry would work now
            return []

    @rpc
    def get_guide(self, district: str | None = None) -> dict[str, Any]:
        """Return what the home page shows everybody (`catalogue.home_page`)."""
        guide = home_page.guide(self.catalogue, home_page.POPULAR.current(self.database))
        local = district_selection.local_guide(self.catalogue, guide, district or "")
        return self._add_record_tiles(local, district, "web")

    @rpc
    def get_catalogue_readiness(self) -> CatalogueReadiness:
        with self.transaction() as tx:
            readiness = launch_readiness.get_readiness(tx.session, tx.actor, tx.catalogue)
            # not from memory, because another replica may just have saved the choice
            readiness["verified_identity"] = city_store.load_newest(tx.session).verified_identity
            readiness["has_seals"] = tx.has_seals
            readiness["materials_to_link"] = count_waiting(tx)
            return readiness

    @rpc
    def get_offered_at(self, channel: str, district: str | None = None) -> dict[str, Any]:
        """Return the items that can be filed at a channel, the ones filed most often first (`catalogue.home_page`)."""
        offered = home_page.offered_at(self.catalogue, home_page.POPULAR.current(self.database), channel)
        popular = district_selection.local_links(self.catalogue, offered["popular"], district or "", channel)
        return self._add_record_tiles(offered | {"popular": popular}, district, channel)

    def _add_record_tiles(self, page: dict[str, Any], district: str | None, channel: str) -> dict[str, Any]:
        if not self.has_records:
            return page
        try:
            with self.transaction() as tx:
                return add_tiles(tx, page, district, channel)
        except ServiceUnavailable:
            # the rest of the page comes from memory, and no enquiry would work now
            return page

    @rpc
    def get_item(self, code: str, version: int | None = None) -> dict[str, Any]:
        """Return an item as published, or in the `version` under which a case was filed.

        `fetched` lists the documents that may be fetched with the applicant's consent, and their sources.
        """
        if code not in self.catalogue:
            # An editor opens a new item's page right after publishing it, maybe before this replica has loaded it.
            with suppress(ServiceUnavailable):
                self._newest_catalogue()
        catalogue = self.catalogue
        if version is None:
            item = catalogue.get(code)
        else:
            with self.transaction() as tx:
                item = tx.item(code, version)
        view = self._item_view(catalogue, item)
        if version is None and requirement.is_required(catalogue, code, self.verified_identity):
            view["needs_verified_identity"] = True
        if version is None and item.automatic:
            with self.transaction() as tx:
                view["is_instant"] = is_usually_instant(tx, item)
        return view | district_selection.choice_view(catalogue, item.code, self.places.name_of)

    @rpc
    def get_item_preview(
        self, code: str, view: str, region: str = "", answers: dict[str, Any] | None = None
    ) -> ItemPreview:
        with self.transaction() as tx:
            preview = get_preview(tx, code, view, region, answers)
        if "item" in preview:
            item = ServiceItem(preview["item"])
            preview["item"] = self._item_view(self.catalogue.with_item(item), item)
            if item.automatic:
                with self.transaction() as tx:
                    preview["item"]["is_instant"] = is_usually_instant(tx, item)
        return preview

    def _item_view(self, catalogue: Catalogue, item: ServiceItem) -> dict[str, Any]:
        described = with_blank_forms(joint_documents.shown(catalogue, item), catalogue.blank_forms)
        described = fetchable_documents.with_fetched(self.transaction, catalogue, described)
        described = with_reply_title(item, described)
        if item.is_online and (list_rules(item.description) or list_linked(catalogue, item)):
            with self.transaction() as tx:
                described = described | {"spared": list_spared(tx, item)}
            if listed := list_spared_at_level_3(catalogue, item, described["spared"]):
                described = described | {"spared_at_level_3": listed}
        if item.online_forms:
            described = described | {"documents": [describe_for_clients(entry) for entry in described["documents"]]}
        if unprovided := list_unprovided(item, catalogue):
            described = described | {"unprovided": [document.code for document in unprovided]}
        return declaration_rules.described(described) | {
            **issuing_authority.shown_name(self.places, catalogue, item, item.region),
            "region_name": self.places.name_of(item.region),
            "contacts": contacts_of(self.places, item.department, item.region),
            "part_of": catalogue.bundle_of(item),
            **withdrawal.withdrawal_view(catalogue, item),
        }

    @rpc
    def get_start(
        self, item: str, account: dict[str, Any] | None, answers: dict[str, Any] | None = None, with_known: bool = False
    ) -> FilingStart:
        """Return what the page before a form shows. `with_known` adds the `known` answers."""
        described = self.get_item(item)
        with self.transaction() as tx:
            start = start_page.get_start(tx, described, account, answers or {})
            if with_known:
                start["known"] = get_known_answers(tx, item, account)
            return start
