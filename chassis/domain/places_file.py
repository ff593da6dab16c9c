"""Reads and writes the places file (`ONEHALL_PLACES_FILE`): a directory in a simpler format. It has no departments, and
every text has all three languages."""

from __future__ import annotations

import re
from collections.abc import Mapping
from functools import cache
from pathlib import Path
from typing import Any, Final, cast

from chassis.domain import service_referrals
from chassis.domain.places import contact_of
from chassis.util import yaml_files
from onehall.contracts.city import Directory, office_code

SHIPPED_FILE: Final = Path(__file__).parent / "places.yaml"
PHONE: Final = re.compile(r"\+?[0-9][0-9 -]{2,30}")
CODE: Final = re.compile("[0-9A-Za-z][0-9A-Za-z._:-]{0,63}")
_LANGUAGES: Final = ("zh-Hans", "zh-Hant", "en")
_REGION: Final = re.compile("[1-9][0-9]{5}")
_MAX_ENTRIES: Final = 10_000
_REFERRAL_FIELDS: Final = {"name", "office", "how", "words", "address", "phone", "hours", "site", "page"}


class InvalidPlacesFile(ValueError):
    """Raised when the file of halls and offices is invalid."""


@cache
def read(path: Path) -> Directory:
    """Read a places file, once in a process. Raise `InvalidPlacesFile`."""
    try:
        return directory_in(yaml_files.read(path))
    except InvalidPlacesFile as error:
        raise InvalidPlacesFile(f"{path}: {error}") from error
    except (KeyError, TypeError, AttributeError) as error:
        raise InvalidPlacesFile(f"{path}: {type(error).__name__}: {error}") from error
    except ValueError as error:
        raise InvalidPlacesFile(str(error)) from error


def directory_in(raw: Mapping[str, Any]) -> Directory:
    halls = [
        {"code": str(code), "region": _region(each["region"]), "name": _text(each["name"]), **_contact(each)}
        for code, each in raw["halls"].items()
    ]
    offices = list(map(_office, raw["offices"]))
    if len(halls) > _MAX_ENTRIES or len(offices) > _MAX_ENTRIES:
        raise InvalidPlacesFile(f"more than {_MAX_ENTRIES:,} halls or offices")
    regions = [{"code": _region(code), "name": _text(each)} for code, each in raw.get("regions", {}).items()]
    try:
        referrals = [_referral(str(code), each) for code, each in (raw.get("elsewhere") or {}).items()]
    except InvalidPlacesFile as error:
        raise InvalidPlacesFile(f"elsewhere: {error}") from error
    except (KeyError, TypeError, AttributeError) as error:
        raise InvalidPlacesFile(f"elsewhere: {type(error).__name__}: {error}") from error
    found = {"regions": regions, "departments": [], "offices": offices, "halls": halls, "referrals": referrals}
    return cast("Directory", found)


def content_of(directory: Directory) -> dict[str, Any]:
    """Return what a file has for a directory whose texts have all languages.

    The format cannot close anything. A closed hall stays, or its officers would lose their cases, and a closed office
    only issues results.
    """
    return {
        "halls": {
            each["code"]: {"region": each["region"][:6], "name": each["name"], **_written_contact(each)}
            for each in directory["halls"]
        },
        "offices": list(map(_written_office, directory["offices"])),
        "elsewhere": {each["code"]: _written_referral(each) for each in directory["referrals"]},
        "regions": {each["code"]: each["name"] for each in directory["regions"] if _REGION.fullmatch(each["code"])},
    }


def _written_contact(entry: Mapping[str, Any]) -> dict[str, Any]:
    contact = contact_of(entry)
    return _given(address=contact.address, phone=contact.phone, hours=contact.hours)


def _written_office(entry: Mapping[str, Any]) -> dict[str, Any]:
    names = ("department", "region", "name", "seal", "reviewer", "reviewer_address", "reviewer_url")
    fields = _given(**{name: entry.get(name) for name in names})
    only_issues = entry.get("only_issues") or entry.get("closed")
    return fields | _given(code=entry.get("credit_code"), only_issues=only_issues) | _written_contact(entry)


def _written_referral(entry: Mapping[str, Any]) -> dict[str, Any] | None:
    if entry.get("closed"):
        return None
    fields = {name: value or None for name, value in entry.items() if name in _REFERRAL_FIELDS}
    fields |= _written_contact(entry)
    return fields if entry["code"] in service_referrals.shipped() else {"words": [entry["name"]["zh-Hans"]]} | fields


def _given(**fields: Any) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value}


def _office(entry: dict[str, Any]) -> dict[str, Any]:
    department, region = str(entry["department"]), _region(entry["region"])
    return {"code": office_code(department, region), "department": department, "region": region} | _given(
        name=_text(entry["name"]) if "name" in entry else None,
        credit_code=_code_in(entry, "code"),
        seal=_code_in(entry, "seal"),
        only_issues=bool(entry.get("only_issues")),
        **_reviewer(entry),
        **_contact(entry),
    )


def _reviewer(entry: dict[str, Any]) -> dict[str, Any]:
    url = entry.get("reviewer_url")
    if url is not None and not str(url).startswith(("https://", "http://")):
        raise InvalidPlacesFile(f"{url!r} must be an address with https:// or http://")
    texts = {name: _text(entry[name]) for name in ("reviewer", "reviewer_address") if name in entry}
    fields = _given(reviewer_url=url, **texts)
    if fields and "reviewer" not in fields:
        raise InvalidPlacesFile(f"{entry['department']}: add `reviewer`, the name of the reviewing authority")
    return fields


def _referral(code: str, entry: dict[str, Any] | None) -> dict[str, Any]:
    if entry is None:
        return {"code": code, "closed": True}
    whole = service_referrals.shipped().get(code, {}) | entry
    if unknown := ", ".join(sorted(set(entry) - _REFERRAL_FIELDS)):
        raise InvalidPlacesFile(f"{code}: use only {', '.join(sorted(_REFERRAL_FIELDS))}, and not {unknown}")
    words, site, page = whole["words"], whole.get("site"), whole.get("page")
    if not isinstance(words, list) or not words or not all(isinstance(word, str) for word in words):
        raise InvalidPlacesFile(f"{code}: `words` must be a list of words")
    if site is not None and not str(site).startswith("https://"):
        raise InvalidPlacesFile(f"{code}: {site!r} must be an address with https://")
    if page is not None and page not in service_referrals.PAGES:
        raise InvalidPlacesFile(f"{code}: the page {page!r} must be one of {', '.join(service_referrals.PAGES)}")
    _text(whole["name"])
    texts = {name: _text(entry[name]) for name in ("name", "office", "how") if name in entry}
    # `null` takes a shipped phone number, site or page away
    plain = {name: entry[name] or "" for name in ("words", "phone", "site", "page") if name in entry}
    return {"code": code} | plain | texts | _contact(entry)


def _code_in(entry: dict[str, Any], name: str) -> str | None:
    code = entry.get(name)
    if code is not None and not (isinstance(code, str) and CODE.fullmatch(code)):
        raise InvalidPlacesFile(
            f"{code!r} is not a {name}: write up to 64 letters, digits and hyphens in quotation marks"
        )
    return code


def _region(code: Any) -> str:
    if not isinstance(code, str) or not _REGION.fullmatch(code):
        raise InvalidPlacesFile(f"{code!r} is not a region: write six digits in quotation marks (GB/T 2260)")
    return code


def _text(text: Any) -> dict[str, str]:
    if not isinstance(text, dict) or set(text) != set(_LANGUAGES):
        raise InvalidPlacesFile(f"{text!r} is not a name in {', '.join(_LANGUAGES)}")
    return {language: "" if each is None else str(each) for language, each in text.items()}


def _contact(entry: dict[str, Any]) -> dict[str, Any]:
    phone = entry.get("phone")
    if phone is not None and not (isinstance(phone, str) and PHONE.fullmatch(phone)):
        raise InvalidPlacesFile(f"{phone!r} is not a phone number: write digits, spaces and hyphens in quotation marks")
    return _given(phone=phone) | {name: _text(entry[name]) for name in ("address", "hours") if name in entry}
