"""The rules for entries of the directory. Only what a change alters is checked, so an entry that came from a places
file can be edited without being corrected first."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any, Final

from chassis.domain import places_file, service_referrals
from onehall.contracts.city import KINDS, MAX_ENTRIES, Directory, EntryDifference, EntryError, Kind, office_code
from onehall.contracts.fuzzy_lookup import Spellings, folded
from services.cases.city import field_validation, queue_validation
from services.cases.city.directory_diff import Entries, by_code
from services.cases.city.field_validation import Cleaner, InvalidField

_NAME: Final = field_validation.text(100)
_CONTACT: Final[dict[str, Cleaner]] = {
    "address": field_validation.text(200),
    "phone": field_validation.phone,
    "hours": field_validation.text(300),
    "opening": field_validation.opening,
}
# as in service items. Such a code is also valid for staff, and in routing keys and URLs
_CODE: Final = field_validation.matching("[a-z0-9][a-z0-9-]{1,62}[a-z0-9]", "code")
_REFERENCE: Final[Cleaner] = lambda value: field_validation.line(value, 64)  # noqa: E731
_FIELDS: Final[dict[Kind, dict[str, Cleaner]]] = {
    "regions": {"code": field_validation.matching("[1-9][0-9]{5}([0-9]{3}){0,2}", "region-code"), "name": _NAME},
    "departments": {"code": _CODE, "name": _NAME, "aliases": field_validation.words(30, 100), "successor": _REFERENCE},
    "offices": {
        "code": lambda value: field_validation.line(value, 100),
        "department": _REFERENCE,
        "region": _REFERENCE,
        "name": _NAME,
        "credit_code": field_validation.credit_code,
        "seal": field_validation.matching(places_file.CODE, "seal"),
        "only_issues": field_validation.flag,
        "reviewer": _NAME,
        "reviewer_address": field_validation.text(200),
        "reviewer_url": lambda value: field_validation.url(value, ("https", "http")),
        "successor": _REFERENCE,
        **_CONTACT,
    },
    "halls": {
        "code": field_validation.matching("[A-Za-z0-9][A-Za-z0-9_-]{0,63}", "hall-code"),
        "region": _REFERENCE,
        "name": _NAME,
        "departments": field_validation.words(MAX_ENTRIES["departments"], 64),
        "map_url": field_validation.url,
        "lines": queue_validation.cleaned,
        "machine_calls": field_validation.flag,
        **_CONTACT,
    },
    "referrals": {
        "code": _CODE,
        "name": _NAME,
        "office": _NAME,
        "how": field_validation.text(500),
        "words": field_validation.words(200, 60),
        "site": field_validation.url,
        "page": field_validation.matching("|".join(service_referrals.PAGES), "invalid"),
        **_CONTACT,
    },
}
_REQUIRED: Final[dict[Kind, tuple[str, ...]]] = {
    "regions": ("code", "name"),
    "departments": ("code", "name"),
    "offices": ("code", "department", "region"),
    "halls": ("code", "region", "name"),
    "referrals": ("code", "name"),
}


def error(kind: Kind, code: str, field: str, rule: str, /, **values: object) -> EntryError:
    filled = {name: str(value) for name, value in values.items()}
    return {"kind": kind, "code": code, "field": field, "rule": rule, "values": filled}


def cleaned(put: Directory, before: Directory) -> tuple[dict[Kind, Entries], list[EntryError]]:
    """Return the entries as they are stored, and the errors in their fields. An entry with errors keeps its valid
    fields, so that what refers to it causes no further error."""
    entries: dict[Kind, Entries] = {kind: {} for kind in KINDS}
    errors: list[EntryError] = []
    for kind in KINDS:
        known, sent = by_code(before, kind), put.get(kind, [])
        if len(sent) > max(MAX_ENTRIES[kind], len(known)):
            errors.append(error(kind, "", "", "too-many", limit=MAX_ENTRIES[kind]))
            continue
        for each in sent:
            code = str(each.get("code") or "")
            entry, wrong = _cleaned(kind, dict(each), known.get(code, {}))
            # callers find an entry by the code that they have sent, so no other spelling of it is stored
            if entry.get("code", code) != code:
                wrong["code"] = InvalidField("code-spelling", nearest=entry["code"])
            if code and code in entries[kind]:
                wrong["code"] = InvalidField("repeated")
            errors += [error(kind, code, name, fault.rule, **fault.values) for name, fault in wrong.items()]
            entries[kind].setdefault(code, entry | {"code": code})
    return entries, errors


def _cleaned(kind: Kind, sent: dict[str, Any], known: dict[str, Any]) -> tuple[dict[str, Any], dict[str, InvalidField]]:
    is_shipped = kind == "referrals" and sent.get("code") in service_referrals.shipped()
    required = () if is_shipped or (kind == "referrals" and known and "name" not in known) else _REQUIRED[kind]
    if kind == "offices" and (sent.get("reviewer_address") or sent.get("reviewer_url")):
        required = (*required, "reviewer")
    entry, wrong = (
        {},
        {name: InvalidField("required") for name in required if field_validation.is_empty(sent.get(name))},
    )
    cleaners = _FIELDS[kind] | {"closed": field_validation.flag}
    for name, value in sent.items():
        try:
            if name in known and value == known[name]:
                entry[name] = value
            elif name not in cleaners:
                wrong[name] = InvalidField("invalid")
            elif not field_validation.is_empty(value) and (stored := cleaners[name](value)):
                entry[name] = stored
        except InvalidField as fault:
            wrong[name] = fault
    # a reopened entry takes its work back
    if "successor" in entry and not entry.get("closed") and entry.pop("successor") != known.get("successor"):
        wrong["successor"] = InvalidField("successor-of-open")
    return entry, wrong


def errors_between(before: Directory, after: Directory, differences: Sequence[EntryDifference]) -> list[EntryError]:
    """Return the errors that concern several entries: limits, references, and names that occur twice."""
    errors = [
        error(kind, "", "", "too-many", limit=MAX_ENTRIES[kind])
        for kind in KINDS
        if len(after[kind]) > max(MAX_ENTRIES[kind], len(before[kind]))
    ]
    if errors:
        return errors
    check = _Check(before, after)
    return [found for each in differences if each["change"] != "deleted" for found in check.errors_of(each)]


class _Check:
    def __init__(self, before: Directory, after: Directory) -> None:
        self._before = {kind: by_code(before, kind) for kind in KINDS}
        self._after = {kind: by_code(after, kind) for kind in KINDS}
        self._spellings = {kind: Spellings(self._after[kind].values()) for kind in ("regions", "departments")}
        self._owners: dict[tuple[str, str], dict[str, None]] = {}
        for kind in ("departments", "halls"):
            for code, entry in self._after[kind].items():
                for spelling in _unique_spellings(entry).values():
                    self._owners.setdefault((kind, folded(spelling)), {})[code] = None

    def errors_of(self, difference: EntryDifference) -> Iterator[EntryError]:
        kind, code = difference["kind"], difference["code"]
        entry, old = self._after[kind][code], self._before[kind].get(code, {})
        references: list[tuple[str, Kind, str]] = [
            (name, of, entry[name]) for name, of in _REFERENCES if name in entry and entry[name] != old.get(name)
        ]
        new_departments = (each for each in entry.get("departments", ()) if each not in old.get("departments", ()))
        references += [("departments", "departments", each) for each in new_departments]
        new_lines = [line for line in entry.get("lines", ()) if line not in old.get("lines", ())]
        references += [("lines", "departments", each) for line in new_lines for each in line.get("departments", ())]
        faults = [(name, self._reference_fault(of, target, entry)) for name, of, target in references]
        if "opening" not in entry and any("opening" not in line for line in entry.get("lines", ())):
            faults.append(("opening", InvalidField("line-hours")))
        if kind == "offices" and not any(fault for _, fault in faults) and {"department", "region"} <= set(entry):
            faults.append(_office_fault(entry))
        if kind in ("departments", "halls"):
            faults += self._doubles(kind, entry, old)
        return (error(kind, code, name, fault.rule, **fault.values) for name, fault in faults if fault)

    def _reference_fault(self, kind: Kind, code: str, entry: dict[str, Any]) -> InvalidField | None:
        noun, known = kind.removesuffix("s"), self._after[kind].get(code)
        if known is not None:
            return (
                InvalidField("closed", value=_label(known)) if known.get("closed") and not entry.get("closed") else None
            )
        near = self._spellings[kind].nearest(code)
        if near is None:
            return InvalidField(f"unknown-{noun}", value=code)
        return InvalidField(f"unknown-{noun}", value=code, nearest=near["code"], nearest_name=_label(near))

    def _doubles(self, kind: Kind, entry: dict[str, Any], old: dict[str, Any]) -> Iterator[tuple[str, InvalidField]]:
        code = entry["code"]
        # the history of a case names a hall or a department in the same field
        if not old and code in self._after["halls" if kind == "departments" else "departments"]:
            yield "code", InvalidField("code-taken")
        had = set(map(folded, _unique_spellings(old).values())) if old else set()
        for (name, _), spelling in _unique_spellings(entry).items():
            others = [each for each in self._owners[kind, folded(spelling)] if each != code]
            if others and folded(spelling) not in had:
                is_merger = name == "aliases" and others[0] in self._before[kind]
                yield (
                    name,
                    InvalidField("doubled-department" if is_merger else "doubled", value=spelling, other=others[0]),
                )


_REFERENCES: Final[tuple[tuple[str, Kind], ...]] = (
    ("department", "departments"),
    ("region", "regions"),
    ("successor", "departments"),
)


def _office_fault(office: dict[str, Any]) -> tuple[str, InvalidField | None]:
    if len(office["region"]) > 6:
        return "region", InvalidField("office-region", nearest=office["region"][:6])
    is_own = office["code"] == office_code(office["department"], office["region"])
    return "code", None if is_own else InvalidField("office-code")


def _unique_spellings(entry: dict[str, Any]) -> dict[tuple[str, int], str]:
    """Return the spellings that no other entry may have, by their field. A closed entry leaves its name to its
    successor."""
    if entry.get("closed"):
        return {("code", 0): entry["code"]}
    name = {("name", 0): entry["name"]["zh-Hans"]} if "name" in entry else {}
    aliases = {("aliases", number): each for number, each in enumerate(entry.get("aliases", ()))}
    return {("code", 0): entry["code"]} | name | aliases


def _label(entry: dict[str, Any]) -> str:
    return str(entry.get("name", {}).get("zh-Hans", entry["code"]))
