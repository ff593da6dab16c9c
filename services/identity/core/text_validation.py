"""Text validation: checks which texts can be stored and shown."""

from __future__ import annotations

import re
import unicodedata

UNSTORABLE = re.compile("[\x00-\x1f\x7f\ud800-\udfff]")
"""Characters that cannot be stored: control characters and halves of surrogate pairs. All others are allowed, because a
rare name may need characters that Unicode has not defined yet."""


_NO_NAME = frozenset(("Cc", "Cs", "Co"))
_UNSEEN = frozenset(("Cf", "Zs", "Zl", "Zp"))


def is_name(text: str) -> bool:
    """Return whether the text can be the name of a person.

    Characters that Python's table of Unicode does not know are allowed, because a rare name may have newer ones.
    Invisible characters are allowed together with visible ones, because some scripts join letters with them.
    """
    kinds = {unicodedata.category(character) for character in text}
    return kinds.isdisjoint(_NO_NAME) and not kinds <= _UNSEEN


def is_text(text: str) -> bool:
    """Return whether the text is not empty, and contains no characters that are invisible or cannot be stored."""
    return bool(text) and all(unicodedata.category(character)[0] != "C" for character in text)
