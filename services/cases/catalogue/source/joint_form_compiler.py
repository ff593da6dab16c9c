"""Compiles the form of a joint item: its own questions, followed by those that `joint_proposal` has proposed."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from onehall.contracts.questions import Form


def with_proposal(item: dict[str, Any], source: Mapping[str, Any]) -> dict[str, Any]:
    proposed = source.get("proposed", {}).get(item["region"], {})
    parts: list[dict[str, Any]] = [
        {"fields": {}} | {key: each for key, each in part.items() if key != "optional"} for part in item["parts"]
    ]
    if not proposed:
        return item | {"parts": parts}
    if "audience" in proposed and "audience" not in source:
        item = item | {"audience": proposed["audience"]}
    for part in parts:
        part.pop("documents", None)
        part |= {"documents": codes} if (codes := proposed.get("documents", {}).get(part["item"])) else {}
    if "asks" not in source and "form" not in source:
        item = item | {"form": item["form"] | {"properties": {}, "required": []}, "layout": [], "example": {}}
    form, own = dict(item["form"]), item["form"]["properties"]
    form["properties"] = own | {name: own.get(name, {}) | each for name, each in proposed.get("properties", {}).items()}
    for key in ("required", "allOf"):
        if added := [each for each in proposed.get(key, ()) if each not in form.get(key, ())]:
            form[key] = [*form.get(key, ()), *added]
    example = item.get("example", {}) | proposed.get("example", {}) | source.get("example", {})
    layout = [*item.get("layout", ()), *proposed.get("layout", ())]
    persons = {"persons": proposed["persons"]} if "persons" in proposed else {}
    return (
        persons
        | item
        | {"parts": parts, "form": form, "layout": layout, "example": Form.of({"form": form}).asked(example)}
    )
