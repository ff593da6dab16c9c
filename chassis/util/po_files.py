"""Reads gettext files. Parsing all of them would be a quarter of the gateway's start, so the result is cached."""

from __future__ import annotations

import hashlib
import json
from collections.abc import Callable
from contextlib import suppress
from io import BytesIO
from pathlib import Path


def read_catalogue(folder: Path, language: str) -> dict[str, str]:
    """Return the texts of `<language>.po` in a folder. Traditional Chinese is derived from Simplified, so its file has
    only exceptions, and may be missing."""
    path = folder / f"{language}.po"
    if language != "zh-Hant":
        return read_messages(path)
    messages = _derive_messages(folder / "zh-Hans.po")
    if path.exists():
        messages |= read_messages(path)
    return messages


def read_messages(path: Path) -> dict[str, str]:
    """Return the texts of a file by their keys."""
    source = path.read_bytes()
    return _read_cached(path.parent, path.name, source, lambda: _parse(source))


def _derive_messages(simplified: Path) -> dict[str, str]:
    # imported here, because most processes need no Traditional texts, and would wait for OpenCC
    from chassis.util.traditional_texts import derive_traditional, read_rules

    def derive() -> dict[str, str]:
        return {key: derive_traditional(text) for key, text in read_messages(simplified).items()}

    return _read_cached(simplified.parent, "zh-Hant.derived", simplified.read_bytes() + read_rules(), derive)


def _read_cached(folder: Path, name: str, inputs: bytes, compute: Callable[[], dict[str, str]]) -> dict[str, str]:
    """Like bytecode, the cache is in `__pycache__`, if that is writable."""
    digest = hashlib.sha256(inputs).hexdigest()
    cache = folder / "__pycache__" / f"{name}.json"
    messages: dict[str, str]
    try:
        messages = json.loads(cache.read_bytes())[digest]
    except OSError, ValueError, KeyError:
        # the cache is missing, half written, or of another content
        messages = compute()
        with suppress(OSError):
            cache.parent.mkdir(exist_ok=True)
            cache.write_text(json.dumps({digest: messages}))
    return messages


def _parse(source: bytes) -> dict[str, str]:
    # imported here, because most processes parse nothing, and would wait for it
    from babel.messages.pofile import read_po

    return {str(message.id): str(message.string) for message in read_po(BytesIO(source)) if message.id}
