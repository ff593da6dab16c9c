"""Loads service items from YAML files: those that are shipped, and an operator's own."""

from __future__ import annotations

from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from chassis.util import yaml_files
from services.cases.catalogue.errors import BrokenCatalogue, ItemError
from services.cases.catalogue.in_memory import Catalogue, ServiceItem

SHIPPED = Path(__file__).parent / "items"
MAX_BYTES = 1_000_000


def read_shipped() -> list[dict[str, Any]]:
    """Read the shipped items without the checks of `Loader`, because every process of `cases` reads them when it
    starts."""
    return [yaml_files.read_shipped(path, _QuickLoader) for path in sorted(SHIPPED.glob("*.yaml"))]


def read_folder(folder: Path = SHIPPED) -> list[dict[str, Any]]:
    return read_files(sorted(folder.glob("*.yaml")))


def read_files(paths: Iterable[Path]) -> list[dict[str, Any]]:
    """Read the descriptions. The only checks are that each file is YAML and has the name of its item."""
    descriptions, errors = [], []
    for path in paths:
        try:
            descriptions.append(_read(path))
        except BrokenCatalogue as broken:
            errors += broken.errors
    if errors:
        raise BrokenCatalogue(errors)
    return descriptions


class Loader(yaml_files.StrictLoader):
    """A YAML loader that reads dates as text, because JSON has no date type and forms send text."""


class _QuickLoader(yaml_files.QuickLoader):  # type: ignore[misc,valid-type]
    """A faster YAML loader without the checks of `Loader`, only for shipped items. It reads dates as text, too."""


Loader.yaml_implicit_resolvers = _QuickLoader.yaml_implicit_resolvers = {
    first: [(tag, pattern) for tag, pattern in resolvers if tag != "tag:yaml.org,2002:timestamp"]
    for first, resolvers in yaml.SafeLoader.yaml_implicit_resolvers.items()
}


def _read(path: Path) -> dict[str, Any]:
    if path.stat().st_size > MAX_BYTES:
        raise BrokenCatalogue([ItemError(path.name, "", f"larger than {MAX_BYTES:,} bytes")])
    try:
        description = yaml_files.read(path, Loader)
    except ValueError as error:
        raise BrokenCatalogue([ItemError(path.name, "", str(error).removeprefix(f"{path}").lstrip(":, "))]) from error
    if not isinstance(description, dict) or description.get("code") != path.stem:
        raise BrokenCatalogue([ItemError(path.name, "$.code", "the code must be the name of the file")])
    return description


@cache
def shipped() -> Catalogue:
    """Return the shipped items as a catalogue, for tests and for tools without a database."""
    return Catalogue(ServiceItem(description) for description in read_shipped())
