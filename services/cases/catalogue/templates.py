"""Copies the shipped items, which are templates, for a department and a region of another city.

A copy has its own code and its own kind of result, so it takes nothing from the demo's item. The copies for several
regions share one kind of result: a permit from one district counts in the next.
"""

from __future__ import annotations

import copy
from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any, Final

from chassis.util import yaml_files
from onehall.contracts.city import Text
from services.cases.catalogue import document_kinds, yaml_loader
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.source.compiler import level_of
from services.cases.catalogue.source.merge_patch import merge_patch

Description = dict[str, Any]

_FILE: Final = Path(__file__).with_name("templates.yaml")
_MAX_CODE: Final = 64


@dataclass(frozen=True, slots=True)
class Named:
    """A department or a region. `name` has all languages, and is None if only the code is known."""

    code: str
    name: Text | None = None


@cache
def _adaptations() -> Mapping[str, Mapping[str, Any]]:
    adaptations: dict[str, Any] = yaml_files.read_shipped(_FILE)
    return adaptations


def things_to_check(template: str) -> str | None:
    """Return what differs from city to city in this template, besides its legal basis, limits and fee."""
    return _adaptations()[template].get("check")


@dataclass
class Copier:
    """Makes copies for one region. `departments` are those of the directory, which can be asked for evidence.

    `copies` has the versions to publish by their codes, and `templates` the template of each item that was asked for,
    whether it is new or not.
    """

    catalogue: Catalogue
    region: Named
    departments: Collection[str]
    copies: dict[str, Description] = field(default_factory=dict)
    templates: dict[str, ServiceItem] = field(default_factory=dict)

    def copy(
        self, template: ServiceItem, department: Named, code: str | None, parts: Mapping[str, Named] | None = None
    ) -> str:
        """Copy a template unless this was done before, and return the code of the copy. Raise `BrokenCatalogue`.

        `parts` has the department for each part of a joint item. Parts that the region has already are used.
        """
        own = code or f"{template.code}-{self.region.code}"
        if own in self.catalogue:
            self._require_same(self.catalogue.get(own), template, department)
            self.templates[own] = template
            return own
        codes = {part.item: self._part(part.item, (parts or {})[part.item]) for part in template.parts}
        item = self._localized(template, department, own)
        if template.is_joint:
            for part in item["parts"]:
                part["item"] = codes[part["item"]]
                part |= {"needs": [codes[need] for need in part["needs"]]} if "needs" in part else {}
        else:
            self._link(item, template, has_own_code=code is not None)
        self.copies[own], self.templates[own] = item, template
        return own

    def find(self, template: ServiceItem) -> Description | None:
        """Return the region's copy of a template that is no joint item, whatever its code is."""
        return next((each for each in self._copies_of(template) if each["region"] == self.region.code), None)

    def _require_same(self, found: ServiceItem, template: ServiceItem, department: Named) -> None:
        if found.is_withdrawn:
            reason = f"it is withdrawn; run `onehall catalogue restore {found.code}`, or choose another --code"
        elif found.code == template.code and not _is_like(found, template):
            reason = "the demo's item has this code; choose another --code"
        elif (found.department, found.region) != (department.code, self.region.code):
            reason = f"an item of {found.department} in {found.region} has this code; choose another --code"
        elif not found.is_online or not (found.code == f"{template.code}-{found.region}" or _is_like(found, template)):
            reason = "another item has this code; choose another --code"
        else:
            return
        raise BrokenCatalogue([ItemError(found.code, "", reason)])

    def _part(self, code: str, department: Named) -> str:
        template = yaml_loader.shipped().get(code)
        found = self.find(template)
        if found is None:
            return self.copy(template, department, None)
        # copied alone, a part asks the applicant for what an earlier part now issues
        fetched = {_paper_of(kind): each for each in template.description["documents"] for kind in each["proofs"]}
        documents = [
            self._document(original, {}) if (original := fetched.get(each["proofs"][0])) else each
            for each in found["documents"]
        ]
        if documents != found["documents"]:
            self.copies[found["code"]] = found | {"version": found["version"] + 1, "documents": documents}
        self.templates[found["code"]] = template
        return str(found["code"])

    def _localized(self, template: ServiceItem, department: Named, code: str) -> Description:
        own = {
            "code": code,
            "version": 1,
            "official_code": None,
            "authority": None,
            "department": department.code,
            "department_name": department.name,
            "region": self.region.code,
            "level": level_of(self.region.code),
        }
        item = merge_patch(
            merge_patch(copy.deepcopy(template.description), _adaptations()[template.code].get("patch", {})), own
        )
        if "cross_region" in item:
            # whether halls of other cities take applications is for those to agree
            item["cross_region"] = {"scope": "city"}
        return item

    def _link(self, item: Description, template: ServiceItem, *, has_own_code: bool) -> None:
        """Replace every reference to a shipped item or its result by one to the city's own."""
        shipped_kind = item["result"]["code"]
        kind = item["result"]["code"] = self._kind_for(template, item["code"], has_own_code=has_own_code)
        papers: dict[str, Any] = {}
        item["documents"] = [self._document(each, papers) for each in item["documents"]]
        item |= {"papers": papers} if papers else {}
        for condition in item.get("conditions", ()):
            condition |= {rule: kind for rule in ("holds", "lacks") if condition.get(rule) == shipped_kind}
        for counted in item.get("counts_once", ()):
            # an invoice is not paid once in each district
            counted.setdefault("shared_as", kind)
        if after := item.get("offered", {}).get("after"):
            earlier = (self.find(yaml_loader.shipped().get(code)) for code in after["items"])
            after["items"] = [each["code"] for each in earlier if each]
            if not after["items"]:
                del item["offered"]

    def _kind_for(self, template: ServiceItem, code: str, *, has_own_code: bool) -> str:
        """Return the code of a copy's result. A copy with a code of its own may become another service, so it shares
        none."""
        shipped_kind = template.description["result"]["code"]
        if not has_own_code:
            if others := self._copies_of(template):
                return str(others[0]["result"]["code"])
            kind = f"{shipped_kind}-{self.region.code}"
            if all(each.description.get("result", {}).get("code") != kind for each in self._open_items()):
                return kind
        return f"{shipped_kind}-{code.lower()}"[:_MAX_CODE].rstrip("-")

    def _document(self, shipped: Description, papers: dict[str, Any]) -> Description:
        """Return a document as the city can get it. What it cannot fetch, the applicant hands in."""
        document = copy.deepcopy(shipped)
        issuers = {each.description.get("result", {}).get("code"): each for each in yaml_loader.shipped().all()}
        kind = document["proofs"][0]
        if kind in issuers:
            if issuer := self.find(issuers[kind]) or next(iter(self._copies_of(issuers[kind])), None):
                return document | {"proofs": [issuer["result"]["code"]]}
            document["proofs"] = [_paper_of(kind)]
            papers[_paper_of(kind)] = {"name": dict(issuers[kind].description["result"]["name"])}
            can_be_fetched = False
        elif document["source"] == "platform":
            return document
        else:
            # an organisation is only asked once it has an agreement
            giver = document_kinds.shipped()[kind].get("given_by", {})
            can_be_fetched = "organisation" in giver or giver.get("department") in self.departments
        if document["source"] != "applicant":
            document |= {"source": "applicant", "needed": "acceptance"}
        return document if can_be_fetched else merge_patch(document, dict.fromkeys(("keys", "compare", "answer_days")))

    def _open_items(self) -> list[ServiceItem]:
        return [*map(ServiceItem, self.copies.values()), *(each for each in self.catalogue.all() if each.is_online)]

    def _copies_of(self, template: ServiceItem) -> list[Description]:
        return [each.description for each in self._open_items() if not each.is_joint and _is_like(each, template)]


def _is_like(item: ServiceItem, template: ServiceItem) -> bool:
    """Return whether an item is a copy of the template that is still the same service: it has the same result."""
    if template.is_joint or item.is_joint:
        return template.is_joint and item.is_joint and item.description["parts"] != template.description["parts"]
    result, shipped = item.description["result"], template.description["result"]
    is_same: bool = result["name"]["zh-Hans"] == shipped["name"]["zh-Hans"]
    return is_same and str(result["code"]).startswith(f"{shipped['code']}-")


def _paper_of(kind: str) -> str:
    """Return the kind of document that stands for a result which no item of the city issues."""
    return f"paper-{kind}"
