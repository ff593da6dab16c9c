"""Interning of descriptions: equal parts are in memory once. Generated items have the same applicant section and steps,
and siblings nearly everything in common."""

from __future__ import annotations

import marshal
import sys
from typing import Any, Final

_MAX_PARTS: Final = 500_000
"""The pool also keeps the parts of replaced versions, so it begins anew at this size."""
_WITHOUT_REFERENCES: Final = 2
"""The last format of `marshal` in which equal values have equal bytes."""


class InternPool:
    def __init__(self) -> None:
        self._parts: dict[int, Any] = {}

    def intern(self, description: dict[str, Any]) -> dict[str, Any]:
        """Return an equal description whose parts are shared with earlier ones. Nobody may change them."""
        if len(self._parts) > _MAX_PARTS:
            self._parts.clear()
        return {sys.intern(key): self._shared(value) for key, value in description.items()}

    def _shared(self, value: Any) -> Any:
        if isinstance(value, str):
            return sys.intern(value)
        if not isinstance(value, dict | list):
            return value
        # unlike `==`, the bytes tell 1 from true, and one order of keys from another
        key = hash(marshal.dumps(value, _WITHOUT_REFERENCES))
        if (known := self._parts.get(key)) != value:
            known = self.intern(value) if isinstance(value, dict) else [self._shared(each) for each in value]
            self._parts[key] = known
        return known
