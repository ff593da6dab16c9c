"""Reads the claims of an OpenID provider in the shapes in which providers send them."""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

Claims = Mapping[str, Any]

_NAME_PARTS = ("family_name", "given_name")
_HAN = re.compile("[\u3007\u3400-\u9fff\ue000-\uf8ff\uf900-\ufaff\U00020000-\U0003ffff]+")
"""Chinese characters. Registers write some rare ones with code points for private use."""


def find(claims: Claims, path: str) -> Any:
    """Return the value of a claim, or None. Dots lead into objects (`realm_access.roles`), but a name may contain dots
    itself (`https://example.org/groups`)."""
    if path in claims:
        return claims[path]
    for name, inner in claims.items():
        is_on_path = isinstance(inner, dict) and path.startswith(f"{name}.")
        if is_on_path and (found := find(inner, path.removeprefix(f"{name}."))) is not None:
            return found
    return None


def merge(userinfo: Claims, token: Claims) -> dict[str, Any]:
    """Return the claims of both. Where they differ, the ID token counts."""
    merged = dict(userinfo)
    for name, value in token.items():
        if isinstance(value, dict) and isinstance(merged.get(name), dict):
            merged[name] = merge(merged[name], value)
        elif value not in (None, "") or name not in merged:
            merged[name] = value
    return merged


def text(claims: Claims, path: str) -> str:
    """Return a claim as text. Providers with attributes from a directory send a single value as a list."""
    found = values(claims, path)
    return found[0].strip() if len(found) == 1 and not isinstance(find(claims, path), dict) else ""


def values(claims: Claims, path: str) -> tuple[str, ...]:
    """Return a claim that may have several values: a list, one value, an object whose keys are the values, or a list of
    objects with `value` (RFC 7643, section 4.1.2) or `name`."""
    found = find(claims, path) if path else None
    listed = list(found) if isinstance(found, list | dict) else [found]
    plain = [each.get("value", each.get("name")) if isinstance(each, dict) else each for each in listed]
    return tuple(str(each) for each in plain if isinstance(each, str | int | float) and each != "")


def is_true(claims: Claims, path: str) -> bool:
    return text(claims, path).lower() == "true"


def has_left_out(claims: Claims, path: str) -> bool:
    """Return whether the provider says that it has left out the groups. Entra ID does so above 200, and names another
    source (OpenID Connect Core, section 5.6.2)."""
    if not path or find(claims, path) is not None:
        return False
    return path in values(claims, "_claim_names") or (path == "groups" and is_true(claims, "hasgroups"))


def name_of(claims: Claims, path: str) -> str:
    """Return the person's name, a Chinese one with the family name first and without a space."""
    name, family, given = (text(claims, each) for each in (path, *_NAME_PARTS))
    is_chinese = bool(_HAN.fullmatch(family) and _HAN.fullmatch(given))
    if name:
        is_joined = "".join(name.replace(",", " ").split()) in (family + given, given + family)
        return family + given if is_chinese and is_joined else name
    if path != "name":
        # the operator has chosen a claim with the checked name, and people may be able to edit the parts
        return ""
    return family + given if is_chinese else " ".join(filter(None, (given, text(claims, "middle_name"), family)))


def lacks_details(claims: Claims, name_path: str) -> bool:
    """Return whether more claims would help: the parts of a Chinese name in two words, which tell their order, or
    whether an address is verified."""
    words = text(claims, name_path).replace(",", " ").split()
    needed = list(_NAME_PARTS) if len(words) > 1 and all(map(_HAN.fullmatch, words)) else []
    needed += [f"{address}_verified" for address in ("phone_number", "email") if claims.get(address)]
    return any(name not in claims for name in needed)
