"""Reads gettext files. Parsing all of them would be a quarter of the gateway's start, so the result is cached."""

from __future__ import annotations

import hashlib
import json
from contextlib import suppress
from io import BytesIO
from pathlib import Path


def read_messages(path: Path) -> dict[str, str]:
    """Return the texts of a file by their keys. Like bytecode, the cache is in `__pycache__`, if that is writable."""
    source = path.read_bytes()
    digest = hashlib.sha256(source).hexdigest()
    cache = path.parent / "__pycache__" / f"{path.name}.json"
    messages: dict[str, str]
    try:
        messages = json.loads(cache.read_bytes())[digest]
    except (OSError, ValueError, KeyError):
        # the cache is missing, half written, or of another content
        messages = _parse(source)
        with suppress(OSError):
            cache.parent.mkdir(exist_ok=True)
            cache.write_text(json.dumps({digest: messages}))
    return messages


def _parse(source: bytes) -> dict[str, str]:
    # imported here, because most processes parse nothing, and would wait for it
    from babel.messages.pofile import read_po

    return {str(message.id): str(message.string) for message in read_po(BytesIO(source)) if message.id}
