"""Gives each text of a source all three languages."""

from __future__ import annotations

from collections.abc import Mapping
from functools import lru_cache
from typing import Any

from chassis.util.chinese_scripts import to_simplified, to_traditional
from services.cases.catalogue.validation.item_rules import item_schema


def in_all_languages(text: str | Mapping[str, str]) -> dict[str, str]:
    """Return a text with the languages that it lacks. Chinese stands in for English."""
    given = {} if isinstance(text, str) else text
    written = text if isinstance(text, str) else text.get("zh-Hans") or text.get("zh-Hant") or text["en"]
    simplified, traditional = _both_scripts(written)
    return {"zh-Hans": simplified, "zh-Hant": traditional, "en": given.get("zh-Hans", simplified), **given}


def translated(key: str, source: Mapping[str, Any]) -> str | dict[str, str]:
    """Return a text that a source writes as a key, with the other languages that it gives for it."""
    others = source.get("translations", {}).get(key)
    return {**others, "zh-Hans": key} if others else key


def with_note(text: str | Mapping[str, str], note: str | Mapping[str, str]) -> dict[str, str]:
    """Return a text with another one in brackets, such as 面积（平方米）."""
    notes = in_all_languages(note)
    return {
        tag: f"{each} ({notes[tag]})" if each.isascii() else f"{each}（{notes[tag]}）"
        for tag, each in in_all_languages(text).items()
    }


def with_all_languages(value: Any, schema: Any) -> Any:
    """Return a part of a description with all languages wherever its JSON Schema expects a text."""
    if not isinstance(schema, dict):
        return value
    if reference := schema.get("$ref"):
        name = reference.rpartition("/")[2]
        if name == "languages":
            return in_all_languages(value)
        return with_all_languages(value, item_schema()["$defs"][name])
    if schema.get("else") == {"$ref": "#/$defs/row"}:
        return with_all_languages(value, schema["else"])
    if isinstance(value, list):
        return [with_all_languages(each, schema.get("items")) for each in value]
    if isinstance(value, dict):
        named, others = schema.get("properties", {}), schema.get("additionalProperties")
        return {key: with_all_languages(each, named.get(key, others)) for key, each in value.items()}
    return value


@lru_cache(maxsize=512)
def _both_scripts(text: str) -> tuple[str, str]:
    simplified, traditional = to_simplified(text), to_traditional(text)
    # keep the text as it is for its own script, because the converter would change characters that are right there
    if _differences(text, simplified) > _differences(text, traditional):
        return simplified, text
    return text, traditional.replace("聯繫", "聯絡").replace("賬", "帳")


def _differences(text: str, other: str) -> int:
    return sum(one != another for one, another in zip(text, other, strict=False))
