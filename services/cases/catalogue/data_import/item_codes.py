"""Gives imported guides their item codes and service keys. A published item keeps its code."""

from __future__ import annotations

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from typing import Any, NamedTuple

from chassis.domain.department_codes import department_of
from chassis.formats.spreadsheets.cells import bare_number, word
from services.cases.catalogue.data_import.sheet_reader import Row
from services.cases.catalogue.service_item import WITHDRAWN
from services.cases.catalogue.source.compiler import Description, Source
from services.cases.catalogue.text_cleanup import fingerprint


class Names(NamedTuple):
    name: str
    main_item: str
    department: str
    region: str


def names_of(item: Mapping[str, Any]) -> Names:
    texts = (item["name"], item.get("main_item", item["name"]))
    name, main_item = (word(each if isinstance(each, str) else each["zh-Hans"]) for each in texts)
    return Names(name, main_item, item["department"], item["region"])


def is_made_code(code: str, region: str) -> bool:
    """Return whether an import has made the code, for a row without one."""
    return code.startswith(f"g{region}-")


def has_made_code(item: Description) -> bool:
    """Return whether the item is still offered, and no list has given it a code."""
    return _lacks_official_code(item) and WITHDRAWN not in item


def _lacks_official_code(item: Description) -> bool:
    """A made code with a variant's digits is stored as `official_code`, but does not count as one."""
    codes = (item["code"], item.get("official_code") or item["code"])
    return all(is_made_code(code, item["region"]) for code in codes)


def assign_codes(listed: Sequence[tuple[Row, Source]], published: Mapping[str, Description]) -> None:
    """Set `code` in each source, and `official_code` where a published item has another code than the list."""
    variants = Counter(head["item_code"] for head, _ in listed)
    for head, source in listed:
        own = _listed_code(head, source["region"])
        is_only_variant = head["item_code"] and variants[head["item_code"]] == 1 and not head["variant_code"]
        source["code"] = head["item_code"] if is_only_variant and own not in published else own
    in_list = {source["code"] for _, source in listed}
    unclaimed = {code: each for code, each in published.items() if code not in in_list}
    earlier = _EarlierItems(dict(unclaimed))
    for find in (earlier.by_official_code, earlier.by_names, earlier.by_item_code) if unclaimed else ():
        for head, source in listed:
            if (source["code"] not in published or find == earlier.by_official_code) and (
                code := find(head, source)
            ) in unclaimed:
                if head["variant_code"] or (head["item_code"] and (head["variant"] or find != earlier.by_item_code)):
                    source["official_code"] = source["code"]
                source["code"] = unclaimed.pop(str(code))["code"]
    # a move that was confirmed after its import has left a withdrawn duplicate, which has the row's own code
    for head, source in listed:
        if WITHDRAWN in published.get(source["code"], ()) and not (head["item_code"] or head["variant_code"]):
            moved = unclaimed.get(earlier.by_names(head, source) or "")
            if moved and has_made_code(moved):
                source["code"] = unclaimed.pop(moved["code"])["code"]


class _EarlierItems:
    """Finds the published item that a row means, although the row has another code."""

    def __init__(self, unclaimed: Mapping[str, Description]) -> None:
        self._items = unclaimed
        self._official = {each["official_code"]: code for code, each in unclaimed.items() if "official_code" in each}
        self._named = {names_of(each): code for code, each in sorted(unclaimed.items())}
        self._numbered = {
            (bare_number(code), each["department"], each["region"]): code for code, each in unclaimed.items()
        }

    def by_official_code(self, _head: Row, source: Source) -> str | None:
        return self._official.get(source["code"])

    def by_names(self, head: Row, source: Source) -> str | None:
        """Only one of the two lists had codes, or a service has got variants."""
        code = self._named.get(names_of(source), "")
        is_made = code and _lacks_official_code(self._items[code])
        return code if is_made or (head["item_code"] or head["variant_code"]) in ("", code) else None

    def by_item_code(self, head: Row, source: Source) -> str | None:
        """A stored item may stand for all variants. And a spreadsheet drops the leading zeros of a code."""
        code, bare = head["item_code"], bare_number(head["item_code"])
        if code in self._items:
            return None if "official_code" in self._items[code] else code
        if code in self._official or not bare:
            return self._official.get(code)
        # before the directory had the department, its code was made from its name
        owners = (source["department"], department_of(head["department"])[0])
        stored = next(filter(None, (self._numbered.get((bare, each, source["region"])) for each in owners)), "")
        return stored if stored == bare or (stored.isdigit() and code.isdigit()) else None


def _listed_code(head: Row, region: str) -> str:
    code, variant_code = head["item_code"], head["variant_code"]
    if variant_code:
        # some lists have only the two digits that a variant adds to its item's code
        return code + variant_code if len(variant_code) <= 3 else variant_code
    if not code:
        names = dict.fromkeys(filter(None, (head["main_item"], head["name"], head["variant"])))
        return f"g{region}-{fingerprint(head['department'], *names)}"
    return code if head["variant"] in ("", head["name"]) else f"{code[:51]}-{fingerprint(code, head['variant'])}"


def assign_services(sources: Sequence[Source], published: Mapping[str, Description]) -> None:
    """Give equal names in different regions the same `service`. Where one region has a name twice, the main item and
    the department tell these services apart, or at last the code. Items of earlier lists keep their keys."""
    in_list = {source["code"] for source in sources}
    earlier = [each for code, each in sorted(published.items()) if code not in in_list and "service" in each]
    namesakes: dict[str, list[tuple[Names, dict[str, Any]]]] = defaultdict(list)
    for each in (*earlier, *sorted(sources, key=lambda source: (source["code"] not in published, source["code"]))):
        names = names_of(each)
        namesakes[names.name].append((names, each))
    for name, items in namesakes.items():
        parts = max(
            ((), (1,), (2,), (1, 2)),
            key=lambda parts: len({(names.region, *(names[at] for at in parts)) for names, _ in items}),
        )
        keys: dict[str, str] = {}
        taken: set[tuple[str, str]] = set()
        for names, each in items:
            own = f"s-{fingerprint(name, *(names[at] for at in parts))}"
            before = published.get(each["code"], {})
            kept = before["service"] if "service" in before and names_of(before).name == name else None
            key = keys.setdefault(own, kept or own)
            key = kept or key
            if each["code"] in in_list:
                key = each["service"] = f"s-{fingerprint(each['code'])}" if (key, names.region) in taken else key
            taken.add((key, names.region))
