"""Translates messages whose English text is their key in a gettext file of simplified Chinese."""

from __future__ import annotations

from functools import cache, cached_property
from pathlib import Path

from chassis.util.chinese_scripts import to_traditional
from chassis.util.po_files import read_messages

_to_traditional = cache(to_traditional)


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
        return _to_traditional(self.chinese[template])
