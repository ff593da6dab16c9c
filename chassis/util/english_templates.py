"""Translates messages whose English text is their key in a gettext file of simplified Chinese."""

from __future__ import annotations

from functools import cache, cached_property
from pathlib import Path

from chassis.util.po_files import read_messages
from chassis.util.traditional_texts import derive_traditional

_derive_traditional = cache(derive_traditional)


class TemplateCatalogue:
    def __init__(self, path: Path) -> None:
        self._path = path

    @cached_property
    def chinese(self) -> dict[str, str]:
        return read_messages(self._path)

    def translate(self, template: str, language: str) -> str:
        if language == "en":
            return template
        if language == "zh-Hans":
            return self.chinese[template]
        return _derive_traditional(self.chinese[template])
