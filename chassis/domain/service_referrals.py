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
from chassis.domain.places import Contact, InvalidPlacesFile, contact_in, name_in
from chassis.util import yaml_files

SHIPPED_FILE: Final = Path(__file__).parent / "elsewhere.yaml"
PAGES: Final = ("message", "progress")
"""Pages of the platform to which an entry can lead instead of an office: the form for messages to departments, and the
progress of a case."""
_FIELDS: Final = {"name", "office", "how", "words", "address", "phone", "hours", "site", "page"}


@dataclass(frozen=True, slots=True)
class ServiceReferral:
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
def read(places_file: Path | None = None) -> tuple[ServiceReferral, ...]:
    """Read the services that others offer, from the file of this release and from the entry `elsewhere` in a tenant's
    file of places. Raise `InvalidPlacesFile` for an invalid file."""
    path = places_file or PLACES_FILE
    shipped: dict[str, Any] = yaml_files.read_shipped(SHIPPED_FILE)
    try:
        own: dict[str, Any] = yaml_files.read(path).get("elsewhere") or {}
        changed = {code: shipped.get(code, {}) | entry for code, entry in own.items() if entry is not None}
        unchanged = {code: entry for code, entry in shipped.items() if code not in own}
        return tuple(_referral(str(code), entry) for code, entry in (unchanged | changed).items())
    except InvalidPlacesFile as error:
        raise InvalidPlacesFile(f"{path}: elsewhere: {error}") from error
    except (KeyError, TypeError, AttributeError) as error:
        raise InvalidPlacesFile(f"{path}: elsewhere: {type(error).__name__}: {error}") from error
    except ValueError as error:
        raise InvalidPlacesFile(str(error)) from error


def _referral(code: str, entry: dict[str, Any]) -> ServiceReferral:
    if unknown := set(entry) - _FIELDS:
        raise InvalidPlacesFile(f"{code}: use only {', '.join(sorted(_FIELDS))}, and not {', '.join(sorted(unknown))}")
    office, how = (name_in(entry[field]) if field in entry else None for field in ("office", "how"))
    words, site, page = entry["words"], entry.get("site"), entry.get("page")
    if not isinstance(words, list) or not words or not all(isinstance(word, str) for word in words):
        raise InvalidPlacesFile(f"{code}: `words` must be a list of words")
    if site is not None and not str(site).startswith("https://"):
        raise InvalidPlacesFile(f"{code}: {site!r} must be an address with https://")
    if page is not None and page not in PAGES:
        raise InvalidPlacesFile(f"{code}: the page {page!r} must be one of {', '.join(PAGES)}")
    return ServiceReferral(code, name_in(entry["name"]), tuple(words), office, how, contact_in(entry), site, page)
