"""Writes type stubs (PEP 561) for `contracts` and `departments`, because type checkers cannot follow an import alias
(`onehall.import_aliases`). Both of our wheels have them."""

from __future__ import annotations

from pathlib import Path


def write_alias_stubs(folder: Path) -> None:
    """Add the stubs to `folder`, into which a build has copied the package `onehall`."""
    for alias in ("contracts", "departments"):
        package = folder / "onehall" / alias
        for source in package.rglob("*.py"):
            module = ".".join(source.relative_to(folder).with_suffix("").parts).removesuffix(".__init__")
            stub = folder / f"{alias}-stubs" / source.relative_to(package).with_suffix(".pyi")
            stub.parent.mkdir(parents=True, exist_ok=True)
            stub.write_text(f"from {module} import *\n")
