"""The templates that are short sources. They name no city, so a copy only adds its code, department and region."""

from __future__ import annotations

from pathlib import Path
from typing import Any, Final

import yaml

from chassis.util import yaml_files
from services.cases.catalogue.source.file_reader import ItemFile

_FOLDER: Final = Path(__file__).parents[1] / "short_templates"


def names() -> dict[str, dict[str, str]]:
    """Return the name of each template by its code."""
    return {path.stem: yaml_files.read_shipped(path)["name"] for path in sorted(_FOLDER.glob("*.yaml"))}


def text_of_copy(template: str, own: dict[str, Any]) -> str:
    return yaml.safe_dump(own, allow_unicode=True, sort_keys=False) + (_FOLDER / f"{template}.yaml").read_text("utf-8")


def copy(template: str, own: dict[str, Any]) -> ItemFile:
    path = _FOLDER / f"{template}.yaml"
    source = own | yaml_files.read_shipped(path)
    return ItemFile(path, source, {}, {source["code"]: source})
