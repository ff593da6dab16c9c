"""Service referrals: services that people look for on the platform, but that others offer. An entry names an office
with its phone and hours, or leads to one of our own pages.

The file that comes with the release has what applies in the whole country. A tenant's own file of places adds to it or
changes it, field by field.
"""

from __future__ import annotations

from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any, Final

from chassis.domain.places import SHIPPED_FILE as PLACES_FILE
from chassis.domain.places import BrokenPlaces, Contact, contact_in, name_in
from chassis.util import yaml_files

SHIPPED_FILE: Final = Path(__file__).parent / "elsewhere.yaml"
PAGES: Final = ("message", "progress")
"""Pages of the platform to which an entry can lead instead of an office: the form for messages to departments, and the
progress of a case."""
_FIELDS: Final = {"name", "office", "how", "words", "address", "phone", "hours", "site", "page"}


@dataclass(frozen=True, slots=True)
class Matter:
    """A service that people look for here, but that others offer. `words` are the search words that lead to it. Fields
    that the files do not give are None."""

    code: str
    name: dict[str, str]
    words: tuple[str, ...]
    office: dict[str, str] | None
    how: dict[str, str] | None
    contact: Contact
    site: str | None
    page: str | None


@cache
def read(places_file: Path | None = None) -> tuple[Matter, ...]:
    """Read the services that others offer, from the file of this release and from the entry `elsewhere` in a tenant's
    file of places. Raise `BrokenPlaces` for an invalid file."""
    path = places_file or PLACES_FILE
    known: dict[str, Any] = yaml_files.read_shipped(SHIPPED_FILE)
    try:
        own: dict[str, Any] = yaml_files.read(path).get("elsewhere") or {}
        changed = {code: known.get(code, {}) | entry for code, entry in own.items() if entry is not None}
        left = {code: entry for code, entry in known.items() if code not in own}
        return tuple(_matter(str(code), entry) for code, entry in (left | changed).items())
    except BrokenPlaces as error:
        raise BrokenPlaces(f"{path}: elsewhere: {error}") from error
    except (KeyError, TypeError, AttributeError) as error:
        raise BrokenPlaces(f"{path}: elsewhere: {type(error).__name__}: {error}") from error
    except ValueError as error:
        raise BrokenPlaces(str(error)) from error


def _matter(code: str, entry: dict[str, Any]) -> Matter:
    if unknown := set(entry) - _FIELDS:
        raise BrokenPlaces(f"{code}: use only {', '.join(sorted(_FIELDS))}, and not {', '.join(sorted(unknown))}")
    office, how = (name_in(entry[field]) if field in entry else None for field in ("office", "how"))
    words, site, page = entry["words"], entry.get("site"), entry.get("page")
    if not isinstance(words, list) or not words or not all(isinstance(word, str) for word in words):
        raise BrokenPlaces(f"{code}: `words` must be a list of words")
    if site is not None and not str(site).startswith("https://"):
        raise BrokenPlaces(f"{code}: {site!r} must be an address with https://")
    if page is not None and page not in PAGES:
        raise BrokenPlaces(f"{code}: the page {page!r} must be one of {', '.join(PAGES)}")
    return Matter(code, name_in(entry["name"]), tuple(words), office, how, contact_in(entry), site, page)
