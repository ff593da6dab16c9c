"""Lets FastAPI analyse the type of a parameter once. It would do so at every request, for each parameter that a route
declares: for the filters of a list, that takes longer than to validate them."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

from fastapi.dependencies import utils

_ANALYSES = ("field_annotation_is_sequence", "_is_sequence_only", "_is_json_field", "_get_param_model")
"""FastAPI's functions whose result depends only on their one argument, a field or its annotation."""


def _cache_by_identity(analyse: Callable[[Any], Any]) -> Callable[[Any], Any]:
    """`functools.cache` would hash the annotation, which takes as long as the analysis."""
    known: dict[int, tuple[Any, Any]] = {}

    def cached(declared: Any) -> Any:
        found = known.get(id(declared))
        if found is None:
            # the entry keeps the object alive, so that no other gets its id
            found = known[id(declared)] = (declared, analyse(declared))
        return found[1]

    return cached


def install() -> None:
    for name in _ANALYSES:
        setattr(utils, name, _cache_by_identity(getattr(utils, name)))
