"""The objects in `routes.yaml`, by their names. Each is made when a test first needs it."""

from __future__ import annotations

import re
import uuid
from typing import Any

from stdnum import luhn

Parameters = dict[str, str]
"""Maps the names of URL parameters to their values."""

_RUNNING = "999999999"
"""The running number of a case that does not exist. It is so high that no case of a test gets it."""


class Objects:
    """Caches the objects that the tested routes name. `makers` have a method for each object, which makes it."""

    def __init__(self, *makers: Any) -> None:
        self._makers = makers
        self._made: dict[str, Parameters] = {}

    def has(self, name: str) -> bool:
        return any(hasattr(maker, _method(name)) for maker in self._makers)

    def get(self, name: str) -> Parameters:
        if name not in self._made:
            self._made[name] = self.make(name)
        return self._made[name]

    def make(self, name: str) -> Parameters:
        """Make another object of the kind `name`. Return the URL parameters that name it."""
        maker = next(maker for maker in self._makers if hasattr(maker, _method(name)))
        made: Parameters = getattr(maker, _method(name))()
        return made


def _method(name: str) -> str:
    return name.replace("-", "_")


def unknown(known: Parameters) -> Parameters:
    """Return parameters that look like the known ones, but name no existing object."""
    found = {name: _unknown(value) for name, value in known.items()}
    if found == known and "code" in known:
        found["code"] = "no-such-item"
    assert found != known, f"say how to make an unknown one of {known}"
    return found


def _unknown(value: str) -> str:
    if re.match(r"\d{18}", value):
        # the number of a case or of its result: the day, a running number and a check digit
        number = value[:8] + _RUNNING
        return number + str(luhn.calc_check_digit(number)) + value[18:]
    if re.fullmatch(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", value):
        return str(uuid.uuid4())
    # a word of the platform, such as the code of a document, stays as it is
    is_made = re.fullmatch(r"(\w{4}-){2}\w{4}|(?=.*[\dA-Z]).{9,}", value)
    return value[::-1] if is_made else value
