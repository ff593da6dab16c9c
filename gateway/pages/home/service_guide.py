"""What the guide of a service says, in words. The service's page and the assistants' tools both read it here."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from typing import Any, Final

from chassis.domain.external_sites import ExternalSite
from chassis.domain.working_days import WORKING
from gateway.i18n import Catalogue
from gateway.pages.home.procedure_diagram import acceptance_days, limit_in_words
from gateway.rpc.catalogue_cache import Items
from gateway.web.fee_text import fee_in_words

_SHOWN_HALLS: Final = 2


@dataclass(frozen=True, slots=True)
class DocumentLists:
    brought: list[dict[str, Any]] = field(default_factory=list)
    fetched: list[dict[str, Any]] = field(default_factory=list)
    unprovided: list[dict[str, Any]] = field(default_factory=list)
    """Those that no source provides, so staff may ask for them."""


@dataclass(frozen=True, slots=True)
class Contacts:
    place: str
    hours: str
    phone: str
    halls: list[dict[str, Any]]


@dataclass(frozen=True, slots=True)
class ServiceGuide:
    """A text is empty where the guide says nothing."""

    item: dict[str, Any]
    parts: list[dict[str, Any]]
    translate: Catalogue

    @classmethod
    async def load(cls, items: Items, item: dict[str, Any], translate: Catalogue) -> ServiceGuide:
        return cls(item, [await items.get(part["item"]) for part in item.get("parts", ())], translate)

    @property
    def texts(self) -> Mapping[str, Any]:
        """The prose of a published guide, by subject."""
        texts: Mapping[str, Any] = self.item.get("guide", {})
        return texts

    @property
    def is_online(self) -> bool:
        return bool(self.item.get("online", True))

    @property
    def site(self) -> ExternalSite | None:
        return ExternalSite.of(self.item)

    @property
    def department(self) -> str:
        return name_department(self.item, self.translate)

    @property
    def handling(self) -> str | None:
        """The strictest handling of the item and its parts."""
        stated = {offered.get("handling") for offered in (self.item, *self.parts)}
        return next((handling for handling in ("counter", "visit") if handling in stated), self.item.get("handling"))

    @property
    def allows_agents(self) -> bool:
        return all(offered.get("agents", True) for offered in (self.item, *self.parts))

    @property
    def statutory_limit(self) -> str:
        return self._describe_limit("statutory_days")

    @property
    def time_limit(self) -> str:
        if self.item.get("is_instant"):
            is_listed = self.item["automatic"].get("listed")
            return self.translate("automatic.at-once-listed" if is_listed else "automatic.at-once")
        promised = self._describe_limit("promised_days")
        # the parts of a joint item have their own limits and fees
        if promised or self.parts:
            return promised
        if statutory := self.statutory_limit:
            return self.translate("item.by-law", limit=statutory)
        return self.translate("item.unknown")

    @property
    def time_note(self) -> str:
        """The time that comes on top of `time_limit`."""
        limit = self._describe_limit("promised_days") or self.statutory_limit
        # the limit of a request for government information counts from its receipt, so it includes the check
        if not limit or self.item.get("information_request"):
            return ""
        checking = limit_in_words(acceptance_days(self.item), WORKING, self.translate)
        if self.item.get("is_instant"):
            return self.translate("automatic.officer-takes", limit=limit, checking=checking)
        if not self.is_online or self.site:
            return ""
        key = "item.checking" if self.item.get("documents") else "item.checking-application"
        return self.translate(key, limit=checking)

    @property
    def fee(self) -> str:
        if self.item.get("fee"):
            return fee_in_words(self.item["fee"], self.translate)
        if self.parts:
            return ""
        return self.translate("item.see-fee" if self.texts.get("fee") else "item.unknown")

    @property
    def audience(self) -> str:
        audience = self.item.get("audience")
        # it goes without saying that people may apply
        if audience in (None, "individual"):
            return ""
        if audience == "any" and self.texts.get("audience"):
            return self.translate.pick(self.texts["audience"])
        # an import lets everybody apply if its list does not say who may
        if audience == "any" and self.item.get("generated"):
            return ""
        return self.translate.word("audience", audience)

    @property
    def contacts(self) -> Contacts:
        """Where to go and whom to call. The guide's own words win over the directory's entry of the department."""
        listed = self.item.get("contacts") or {}
        office, halls = listed.get("office", {}), listed.get("halls", [])
        pick = self.translate.pick
        phone = pick(self.texts.get("phone") or office.get("phone"))
        if self.texts.get("place"):
            # the directory does not say that a hall offers this very service, so a guide's place is not contradicted
            return Contacts(pick(self.texts["place"]), pick(self.texts.get("hours")), phone, [])
        is_in_hall = any(office.get("address") == hall["address"] for hall in halls)
        place = "" if is_in_hall else pick(office.get("address"))
        return Contacts(place, pick(self.texts.get("hours") or office.get("hours")), phone, halls[:_SHOWN_HALLS])

    def split_documents(self, documents: Iterable[dict[str, Any]]) -> DocumentLists:
        lists = DocumentLists()
        for document in documents:
            if document.get("code") in self.item.get("unprovided", ()):
                lists.unprovided.append(document)
            elif document.get("source", "applicant") == "applicant":
                lists.brought.append(document)
            elif self.site:
                # nobody here knows what the other site fetches
                lists.unprovided.append(document)
            elif "record" not in document or document["code"] in self.item.get("spared", ()):
                # a record is promised only if its register serves applications
                lists.fetched.append(document)
        return lists

    def list_document_facts(self, document: Mapping[str, Any]) -> list[str]:
        """Return the ways in which an applicant is spared bringing this document."""
        if self.site:
            return []
        if document.get("filled_online") and self.is_online:
            if self.handling == "counter":
                return [self.translate("online-form.guide-counter")]
            key = "online-form.guide-signed" if document.get("signed_on_paper") else "online-form.guide"
            return [self.translate(key)]
        item, keys = self.item, []
        # no guide has said this of its materials: it is a default. And a photo is no certificate
        is_certificate = not item.get("generated") and "photograph" not in document.get("proofs", ())
        if document.get("electronic") and is_certificate:
            keys.append("item.electronic")
        if document.get("is_own_id"):
            keys.append("own-id.hint")
        is_own_licence = document.get("holder") == "applicant" and "company-licence" in document["proofs"]
        if is_own_licence and item["audience"] != "individual":
            keys.append("own-licence.hint")
        if document.get("holder") != "other" and (way := item.get("spared", {}).get(document.get("code"))):
            if document["code"] in item.get("spared_at_level_3", ()):
                keys.append("offer.mark-list")
            else:
                keys.append("offer.mark-certificate" if way == "certificate" else "offer.mark")
        if document.get("may_follow"):
            keys.append("item.may-follow")
        if document.get("may_be_declared"):
            keys.append("item.may-be-declared")
        return [self.translate(key) for key in keys]

    def describe_no_documents(self, lists: DocumentLists) -> str:
        """Say what an empty list means. An imported guide may only have left its documents out, also if it is open."""
        if quote := self.texts.get("no_documents"):
            return self.translate("item.nothing-needed-quote", quote=self.translate.pick(quote).rstrip("。."))
        if lists.fetched:
            return self.translate("item.nothing-needed")
        return self.translate("item.nothing-asked" if self.is_online else "item.documents-unknown")

    def _describe_limit(self, key: str) -> str:
        days = self.item.get(key)
        return "" if days is None else limit_in_words(days, self.item.get("day_unit", WORKING), self.translate)


def name_department(item: Mapping[str, Any], translate: Catalogue) -> str:
    if "department_name" in item:
        return translate.pick(item["department_name"])
    return translate.word("department", item["department"])
