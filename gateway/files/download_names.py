"""The names under which browsers save files (`Content-Disposition`), so that people find them again."""

from __future__ import annotations

import re
from datetime import tzinfo
from typing import Final
from urllib.parse import quote

from chassis.util import clock

_FORBIDDEN: Final = re.compile(r'[\\/:*?"<>|\x00-\x1f\x7f\s]+')
"""Matches what Windows allows in no name, and blanks."""
_MAX_PART_LENGTH: Final = 80


def attachment(name: str, plain: str = "") -> str:
    """Return the header `Content-Disposition` of a file that a browser saves under this name. `plain` is a name in
    ASCII for clients that do not read `filename*`."""
    plain = plain or "".join(letter if letter.isascii() and letter not in '"\\%' else "_" for letter in name)
    # RFC 6266, section 4.3; RFC 8187 says how letters beyond ASCII are written
    return f"attachment; filename=\"{plain}\"; filename*=UTF-8''{quote(name, safe='')}"


def build_file_name(*parts: str, extension: str) -> str:
    """Return a name made of these parts, such as the name of a certificate and of its holder."""
    cleaned = [_FORBIDDEN.sub(" ", part).strip(" .")[:_MAX_PART_LENGTH] for part in parts]
    return "-".join(filter(None, cleaned)) + f".{extension}"


def dated_attachment(stem: str, zone: tzinfo, extension: str) -> str:
    """Return the header `Content-Disposition` of a list that changes. Its name has today's date in the region."""
    return f'attachment; filename="{stem}-{clock.now().astimezone(zone).date().isoformat()}.{extension}"'
