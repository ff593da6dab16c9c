"""Compiles what follows from `handling`: the step of the visit, or the counter as the only channel."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Final

from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.source.step_compiler import Step

_VISIT: Final = "visit-in-person"


def compile_handling(item: Mapping[str, Any]) -> dict[str, Any]:
    """Return the keys that change in an item whose steps are compiled."""
    if item.get("handling") == "counter":
        return {"channels": ["hall"]}
    if item.get("handling") == "visit" and "steps" in item:
        return {"steps": _insert_visit(item["steps"])}
    return {}


def _insert_visit(steps: list[Step]) -> list[Step]:
    """The visit comes just before the decision, so that people come only when everything else has been checked."""
    issuing = {step["code"] for step in steps if step["role"] == "platform" and not step["next"]}
    deciding = [step for step in steps if step["role"] == "officer" and issuing.intersection(step["next"])]
    if len(deciding) != 1 or any(step.get("in_person") for step in steps):
        return steps
    decision = deciding[0]["code"]
    index = steps.index(deciding[0])
    earlier = [
        step | {"next": [_VISIT if code == decision else code for code in step["next"]]} for step in steps[:index]
    ]
    visit = {"code": _VISIT, "name": defaults()["steps"]["visit"], "role": "applicant", "in_person": True}
    return [*earlier, visit | {"next": [decision]}, *steps[index:]]
