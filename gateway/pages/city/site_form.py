"""The form of the site settings: its fields, and the conversion between them and a `Site`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, Final, cast

from chassis.domain import site_colour
from chassis.domain.directory_errors import message_of
from gateway.i18n import DEFAULT, LANGUAGES, Catalogue
from onehall.contracts.city import Site, Text
from onehall.contracts.errors import Fault

TEXTS: Final = ("name", "place_name", "phone_hours", "owner", "privacy_controller", "privacy_contact", "privacy_notice")
"""The settings that have a field for each language."""
PLAIN: Final = ("colour", "phone", "icp_number", "police_number", "site_code")
MAX_LINKS: Final = 10
LINKS: Final = tuple(f"link{number}" for number in range(1, MAX_LINKS + 1))
SUGGESTED_COLOURS: Final = {"red": "#c8161d", "blue": "#12489b", "green": "#1b7340", "teal": site_colour.DEFAULT}


def fields_of(site: Site) -> dict[str, str]:
    """Return the text of each field by its name, such as `name-en` or `link1_url`."""
    values: Mapping[str, Any] = site
    links = dict(zip(LINKS, site.get("links", ()), strict=False))
    texts = {name: values.get(name, {}) for name in TEXTS}
    texts |= {row: links[row]["name"] if row in links else {} for row in LINKS}
    return {
        **{f"{name}-{language}": text.get(language, "") for name, text in texts.items() for language in LANGUAGES},
        **{name: values.get(name, "") for name in PLAIN},
        **{f"{row}_url": links[row]["url"] if row in links else "" for row in LINKS},
    }


def site_of(typed: Mapping[str, str]) -> Site:
    """Return the settings without pictures. Empty ones are left out, and `cases` checks the others."""
    site: dict[str, Any] = {name: _text(typed, name) for name in TEXTS} | {name: typed[name] for name in PLAIN}
    site["colour"] = site_colour.parse(typed["colour"]) or typed["colour"]
    site["links"] = [{"name": _text(typed, row), "url": typed[f"{row}_url"]} for row in used_links(typed)]
    return cast(Site, {name: value for name, value in site.items() if value})


def used_links(typed: Mapping[str, str]) -> list[str]:
    return [row for row in LINKS if typed[f"{row}_url"] or _text(typed, row)]


def _text(typed: Mapping[str, str], name: str) -> Text:
    return {language: text for language in LANGUAGES if (text := typed[f"{name}-{language}"])}


def messages_of(faults: Sequence[Fault], typed: Mapping[str, str], translate: Catalogue) -> dict[str, str]:
    """Return the validation errors of `cases.save_site` in words, by the names of their fields."""
    messages: dict[str, str] = {}
    for fault in faults:
        name, *rest = fault["pointer"].removeprefix("/").split("/")
        if name == "links" and rest:
            name = used_links(typed)[int(rest[0])] + ("_url" if rest[1:] == ["url"] else "")
        if f"{name}-{DEFAULT}" in typed:
            name = f"{name}-{DEFAULT}"
        messages.setdefault(name, message_of(fault["rule"], fault["value"], translate.language))
    return messages


def label_of(field: str, translate: Catalogue) -> str:
    name, _, language = field.partition("-")
    row, _, part = name.partition("_")
    if row in LINKS:
        label = translate(f"city-site.link_{part or 'name'}", number=LINKS.index(row) + 1)
    else:
        label = translate.word("city-site", name)
    return f"{label} · {LANGUAGES[language]}" if language not in ("", DEFAULT) else label
