"""Reads the places file: the halls, the competent offices and the names of regions. These are a tenant's own data. They
are read once."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any, Final

from chassis.util import yaml_files

SHIPPED_FILE: Final = Path(__file__).parent / "places.yaml"
_LANGUAGES: Final = ("zh-Hans", "zh-Hant", "en")
_REGION: Final = re.compile("[1-9][0-9]{5}")
_CODE: Final = re.compile("[0-9A-Za-z][0-9A-Za-z._:-]{0,63}")
_PHONE: Final = re.compile(r"\+?[0-9][0-9 -]{2,30}")
_MAX_ENTRIES: Final = 10_000


class InvalidPlacesFile(ValueError):
    """Raised when the file of halls and offices is invalid."""


@dataclass(frozen=True, slots=True)
class Contact:
    """How people can reach a hall or a department. A field that the tenant's file does not have is None."""

    address: dict[str, str] | None = None
    phone: str | None = None
    hours: dict[str, str] | None = None


UNKNOWN: Final = Contact()


@dataclass(frozen=True, slots=True)
class Hall:
    code: str
    region: str
    name: dict[str, str]
    contact: Contact = UNKNOWN


@dataclass(frozen=True, slots=True)
class Office:
    """A department with an office that is competent in a region.

    Results bear its full `name`. `code` is its code in official lists, and `seal` is the name that the seal service has
    for its electronic seal.
    """

    department: str
    region: str
    contact: Contact = field(default=UNKNOWN, compare=False)
    name: dict[str, str] | None = field(default=None, compare=False)
    code: str | None = field(default=None, compare=False)
    seal: str | None = field(default=None, compare=False)


@dataclass(frozen=True)
class Places:
    """The halls, offices and names of regions of a tenant. `offices` are those whose staff work on cases here.
    `issuers` are all authorities in whose name results are issued, by their code and region."""

    halls: dict[str, Hall] = field(default_factory=dict)
    offices: tuple[Office, ...] = ()
    names: dict[str, dict[str, str]] = field(default_factory=dict)
    issuers: dict[tuple[str, str], Office] = field(default_factory=dict)

    def region_of(self, hall: str | None) -> str | None:
        """Return the region of a hall, or None if the hall is unknown."""
        known = self.halls.get(hall or "")
        return known.region if known else None

    def regions_of(self, department: str) -> list[str]:
        """Return the regions in which a department has an office, in the order of the file."""
        return list(dict.fromkeys(office.region for office in self.offices if office.department == department))


@cache
def read(file: Path | None = None) -> Places:
    """Read the halls and offices from a tenant's own file, or from the one that comes with the release. Raise
    `InvalidPlacesFile` for an invalid file."""
    path = file or SHIPPED_FILE
    try:
        raw = yaml_files.read(path)
        halls = {
            code: Hall(code, _region(each["region"]), name_in(each["name"]), contact_in(each))
            for code, each in raw["halls"].items()
        }
        all_offices = tuple(map(_office, raw["offices"]))
        offices = tuple(
            office for office, each in zip(all_offices, raw["offices"], strict=True) if not each.get("only_issues")
        )
        names = {_region(code): name_in(each) for code, each in raw.get("regions", {}).items()}
    except InvalidPlacesFile as error:
        raise InvalidPlacesFile(f"{path}: {error}") from error
    except (KeyError, TypeError, AttributeError) as error:
        raise InvalidPlacesFile(f"{path}: {type(error).__name__}: {error}") from error
    except ValueError as error:
        raise InvalidPlacesFile(str(error)) from error
    if len(halls) > _MAX_ENTRIES or len(all_offices) > _MAX_ENTRIES:
        raise InvalidPlacesFile(f"{path}: more than {_MAX_ENTRIES:,} halls or offices")
    return Places(halls, offices, names, {(office.department, office.region): office for office in all_offices})


def _office(entry: dict[str, Any]) -> Office:
    code, seal = (_code_in(entry, name) for name in ("code", "seal"))
    name = name_in(entry["name"]) if "name" in entry else None
    return Office(str(entry["department"]), _region(entry["region"]), contact_in(entry), name, code, seal)


def _code_in(entry: dict[str, Any], name: str) -> str | None:
    code = entry.get(name)
    if code is not None and not (isinstance(code, str) and _CODE.fullmatch(code)):
        raise InvalidPlacesFile(
            f"{code!r} is not a {name}: write up to 64 letters, digits and hyphens in quotation marks"
        )
    return code


def _region(code: Any) -> str:
    if not isinstance(code, str) or not _REGION.fullmatch(code):
        raise InvalidPlacesFile(f"{code!r} is not a region: write six digits in quotation marks (GB/T 2260)")
    return code


def name_in(name: Any) -> dict[str, str]:
    if not isinstance(name, dict) or set(name) != set(_LANGUAGES):
        raise InvalidPlacesFile(f"{name!r} is not a name in {', '.join(_LANGUAGES)}")
    return dict(name)


def contact_in(entry: dict[str, Any]) -> Contact:
    phone = entry.get("phone")
    if phone is not None and not (isinstance(phone, str) and _PHONE.fullmatch(phone)):
        raise InvalidPlacesFile(f"{phone!r} is not a phone number: write digits, spaces and hyphens in quotation marks")
    address, hours = (name_in(entry[name]) if name in entry else None for name in ("address", "hours"))
    return Contact(address, phone, hours)
