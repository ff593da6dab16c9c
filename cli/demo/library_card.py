"""The demo's service that another site handles: the library's reader's card (`cli/local/fakes/library.py`)."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Final

from chassis.config import demo_mode
from services.cases.catalogue.source.file_reader import ItemFile
from services.identity import demo

ITEM: Final = "reader-card"


def list_item_files() -> list[ItemFile]:
    """A demo that runs no library has no such service."""
    url = demo_mode.get_library_url()
    if url is None:
        return []
    site = {"url": f"{url}/", "name": {"zh-Hans": "市图书馆", "en": "City library"}, "client": demo.LIBRARY}
    source: dict[str, Any] = {
        "code": ITEM,
        "name": {"zh-Hans": "图书馆读者证办理", "en": "Library reader's card"},
        "department": demo.LIBRARY_DEPARTMENT,
        "region": "511602",
        "kind": "public-service",
        "themes": ["leisure"],
        "audience": "individual",
        "fee": 0,
        "legal_basis": {"zh-Hans": "演示用的虚构事项", "en": "A service made up for the demo"},
        "external": site,
    }
    return [ItemFile(Path(__file__), source, {}, {ITEM: source})]
