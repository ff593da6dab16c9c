"""Kinds of documents ("papers" in the descriptions of items) that are not the result of an item: their issuers, and
which of them the platform holds itself."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from functools import cache
from pathlib import Path
from typing import Any

from chassis.util import yaml_files

_FILE = Path(__file__).parent / "papers.yaml"

DocumentKinds = Mapping[str, Mapping[str, Any]]


@cache
def shipped() -> DocumentKinds:
    kinds: DocumentKinds = yaml_files.read_shipped(_FILE)
    return kinds


def document_kinds_of(descriptions: Iterable[Mapping[str, Any]]) -> dict[str, Mapping[str, Any]]:
    """Return the shipped kinds of documents and those that items define themselves."""
    kinds = dict(shipped())
    for description in descriptions:
        for code, kind in description.get("papers", {}).items():
            kinds.setdefault(code, kind)
    return kinds
