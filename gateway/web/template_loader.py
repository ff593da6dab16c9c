"""Finds the Jinja templates. The first part of a template's name is its feature, `shared` or `components`:
`kiosk/case.html` is the file `gateway/pages/kiosk/templates/case.html`."""

from __future__ import annotations

from pathlib import Path
from typing import Final

from jinja2 import BaseLoader, FileSystemLoader, PrefixLoader

_GATEWAY: Final = Path(__file__).parents[1]
_FOLDERS: Final = {
    "components": _GATEWAY / "templates/components",
    "shared": _GATEWAY / "templates/shared",
    **{folder.parent.name: folder for folder in sorted(_GATEWAY.glob("pages/*/templates"))},
}


class _FeatureLoader(PrefixLoader):
    # Jinja's own method compiles a template under its name without the prefix, which several features may have
    load = BaseLoader.load


LOADER: Final = _FeatureLoader({prefix: FileSystemLoader(folder) for prefix, folder in _FOLDERS.items()})


def list_template_files() -> dict[str, Path]:
    """Return the file of each template by its name. Checks use this, so that they see all that a page can load."""
    files = {}
    for name in LOADER.list_templates():
        prefix, _, path = name.partition("/")
        files[name] = _FOLDERS[prefix] / path
    return files
