"""Validates the names of query parameters at the API. If a misspelt filter were ignored, the caller would get the whole
list."""

from __future__ import annotations

from collections.abc import Mapping
from difflib import get_close_matches
from typing import Any, Final

from fastapi import Request
from fastapi.dependencies.utils import get_flat_params
from fastapi.exceptions import RequestValidationError
from fastapi.params import Query

from gateway.api.schemas import ONE_OR_MORE

_IGNORED: Final = frozenset(
    (
        # scripts add these to get past caches
        *("_", "_t", "_ts"),
        # email clients, search engines and social networks add these to find out where a visitor comes from
        *("fbclid", "gclid", "gbraid", "wbraid", "dclid", "msclkid", "yclid", "twclid", "ttclid", "igshid"),
        *("mc_cid", "mc_eid", "mkt_tok", "_ga", "_gl", "_hsenc", "_hsmi", "spm", "scm", "bd_vid", "qhclickid"),
        # WeChat adds these to shared links
        *("isappinstalled", "nsukey", "wxshare_count", "sharer_shareinfo", "sharer_shareinfo_first"),
    )
)
_IGNORED_PREFIX: Final = "utm_"
_UNREADABLE: Final = "\ufffd"
"""The character that stands for bytes which are not UTF-8, such as a name that was encoded in GBK."""


async def require_known(request: Request) -> None:
    """Raise an error if the query has a parameter that the operation does not know, repeats one that takes a single
    value, or is not in UTF-8.

    Parameters that other software adds to URLs are ignored.
    """
    params = request.query_params
    if not params:
        return
    known = _known_to(request.scope["route"])
    errors = [_unknown(name, known) for name in params if name not in known and not _is_ignored(name)]
    errors += [
        {"type": "parameter_repeated", "loc": ("query", name)}
        for name, takes_many in known.items()
        if not takes_many and len(set(params.getlist(name))) > 1
    ]
    errors += [
        {"type": "parameter_not_utf_8", "loc": ("query", name)}
        for name, value in params.multi_items()
        if _UNREADABLE in value
    ]
    if errors:
        raise RequestValidationError(errors)


def _known_to(route: Any) -> dict[str, bool]:
    """Return the names of the operation's query parameters, each with `True` if it may be repeated."""
    fields = [field for field in get_flat_params(route.dependant) if isinstance(field.field_info, Query)]
    return {field.alias: ONE_OR_MORE in field.field_info.metadata for field in fields}


def _is_ignored(name: str) -> bool:
    return name in _IGNORED or name.startswith(_IGNORED_PREFIX)


def _unknown(name: str, known: Mapping[str, bool]) -> dict[str, Any]:
    error = {"type": "parameter_unknown", "loc": ("query", name)}
    near = get_close_matches(name.lower(), known, 1)
    return error | {"type": "parameter_misspelt", "ctx": {"meant": near[0]}} if near else error
