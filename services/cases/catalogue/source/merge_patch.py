"""JSON Merge Patches (RFC 7386), and the ones with which a lifted source keeps the digest of its description.

The compiler spells some things differently than a hand-written description, such as `allOf` for `if` and `then`. That
alone would outdate the forms that people have begun. So `lifted` has a patch for each such part, which applies only
until somebody changes that part.
"""

from __future__ import annotations

import hashlib
import json
from collections.abc import Mapping
from typing import Any

from services.cases.catalogue.rules_without_wording import without_words


def merge_patch(target: Any, patch: Mapping[str, Any]) -> dict[str, Any]:
    patched = dict(target) if isinstance(target, dict) else {}
    for name, value in patch.items():
        if value is None:
            patched.pop(name, None)
        else:
            patched[name] = merge_patch(patched.get(name), value) if isinstance(value, dict) else value
    return patched


def patch_between(before: Mapping[str, Any], after: Mapping[str, Any]) -> dict[str, Any]:
    patch: dict[str, Any] = {name: None for name in before if name not in after}
    for name, value in after.items():
        if (old := before.get(name)) != value:
            patch[name] = patch_between(old, value) if isinstance(old, dict) and isinstance(value, dict) else value
    return patch


def record_spelling(compiled: Mapping[str, Any], original: Mapping[str, Any]) -> dict[str, Any]:
    patches = patch_between(compiled, original)
    return {key: {"digest": _digest(compiled, key, patch), "patch": patch} for key, patch in patches.items()}


def restore_spelling(compiled: dict[str, Any], lifted: Mapping[str, Any]) -> dict[str, Any]:
    valid = (key for key, each in lifted.items() if each["digest"] == _digest(compiled, key, each["patch"]))
    return merge_patch(compiled, {key: lifted[key]["patch"] for key in valid})


def _digest(compiled: Mapping[str, Any], key: str, patch: Any) -> str:
    # a reworded question must not change the form's rules
    part = without_words(compiled.get("form")) if key in ("form", "example", "situations") else compiled.get(key)
    return hashlib.sha256(json.dumps([compiled["online"], part, patch], sort_keys=True).encode()).hexdigest()[:16]
