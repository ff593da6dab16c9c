"""Service referrals: services that people look for on the platform, but that others offer. An entry names an office
with its phone and hours, or leads to one of our own pages.

The file that comes with the release has what applies in the whole country. A city's directory adds to it or
changes it, field by field.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Any, Final

from chassis.domain.places import Contact, contact_of
from chassis.util import yaml_files
from onehall.contracts.city import Referral

SHIPPED_FILE: Final = Path(__file__).parent / "elsewhere.yaml"
PAGES: Final = ("message", "progress")
"""Pages of the platform to which an entry can lead instead of an office: the form for messages to departments, and the
progress of a case."""


@dataclass(frozen=True, slots=True)
class ServiceReferral:
    """A service that people look for here, but that others offer. `words` are the search words that lead to it. Fields
    that nobody has given are None."""

    code: str
    name: dict[str, str]
    words: tuple[str, ...]
    office: dict[str, str] | None
    how: dict[str, str] | None
    contact: Contact
    site: str | None
    page: str | None


@cache
def shipped() -> dict[str, dict[str, Any]]:
    """Return the fields of the referrals that come with this release, by their codes."""
    found: dict[str, dict[str, Any]] = yaml_files.read_shipped(SHIPPED_FILE)
    return found


def of(own: Iterable[Referral] = ()) -> tuple[ServiceReferral, ...]:
    """Return the shipped referrals with a city's own, whose texts have all languages."""
    changed = {each["code"]: _changed(each) for each in own}
    unchanged = {code: entry for code, entry in shipped().items() if code not in changed}
    # a later release may have dropped a referral of which the city has only changed the phone number
    shown = {code: entry for code, entry in (unchanged | changed).items() if "name" in entry}
    return tuple(_referral(code, entry) for code, entry in shown.items() if not entry.get("closed"))


def _changed(own: Referral) -> dict[str, Any]:
    before = shipped().get(own["code"], {})
    kept = {name: value for name, value in before.items() if name != "hours" or "opening" not in own}
    return {name: value for name, value in {**kept, **own}.items() if value}


def _referral(code: str, entry: Mapping[str, Any]) -> ServiceReferral:
    words, office, how = tuple(entry.get("words", ())), entry.get("office"), entry.get("how")
    site, page = entry.get("site"), entry.get("page")
    return ServiceReferral(code, entry["name"], words, office, how, contact_of(entry), site, page)
