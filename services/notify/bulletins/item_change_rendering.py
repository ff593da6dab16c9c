"""Renders the bulletins that the platform publishes when a service item changes. The templates are in
`templates/<locale>.yaml`."""

from __future__ import annotations

from collections.abc import Sequence
from functools import cache
from pathlib import Path
from typing import Any

from chassis.util import yaml_files
from services.notify.locales import LOCALES
from services.notify.rendering import ItemNames, in_language

_TEMPLATES = Path(__file__).parents[1] / "templates"


def texts_of_change(item: str, changes: Sequence[str], names: ItemNames) -> dict[str, dict[str, str]]:
    """Return the title and the text of a bulletin about a changed service item, in each language. If the item's name is
    not known, its code is used."""
    return {locale: _text(_templates(locale), changes, in_language(names, locale) or item) for locale in LOCALES}


def more_at_the_source(locale: str) -> str:
    """Return the last line of a bulletin that is posted on another site. It refers readers to the whole bulletin
    here."""
    more: str = _source(locale)["bulletin-post"]["more"]
    return more


def _text(templates: dict[str, Any], changes: Sequence[str], name: str) -> dict[str, str]:
    # a stored change without a word of its own is left out, so that the bulletin still opens
    known = [templates["changes"][change] for change in changes if change in templates["changes"]]
    what = templates["separator"].join(known) or templates["changes"]["other"]
    return {part: templates[part].format(item=name, what=what) for part in ("title", "text")}


def _templates(locale: str) -> dict[str, Any]:
    templates: dict[str, Any] = _source(locale)["item-change"]
    return templates


@cache
def _source(locale: str) -> dict[str, Any]:
    source: dict[str, Any] = yaml_files.read_shipped(_TEMPLATES / f"{locale}.yaml")
    return source
