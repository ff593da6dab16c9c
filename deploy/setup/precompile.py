"""`python -m deploy.setup.precompile PACKAGE...` compiles packages to bytecode, without importing them.

Otherwise several of the platform's processes would compile the same module, because they start at the same time. What
is left out here is compiled by the first process that imports it.
"""

from __future__ import annotations

import compileall
import os
import sys
from collections.abc import Iterator
from importlib.util import find_spec
from pathlib import Path

OURS = ("chassis", "cli", "gateway", "onehall", "services")
LIBRARIES = (
    "click",
    "cryptography",
    "eventlet",
    "fastapi",
    "httpcore2",
    "httpx2",
    "jinja2",
    "pika",
    "pydantic",
    "pydantic_settings",
    "sqlalchemy",
    "werkzeug",
    "yaml",
)
"""The large libraries of which a start imports much."""
_UNUSED_FOLDERS = {"__pycache__", "node_modules", "testing", "mssql", "mysql", "oracle", "sqlite", "v1"}
"""No start imports from these, such as SQLAlchemy's other dialects and Pydantic's former version."""


def list_sources(package: str) -> Iterator[Path]:
    spec = find_spec(package)
    if spec is None or not spec.submodule_search_locations:
        raise ModuleNotFoundError(f"there is no package {package}")
    for location in spec.submodule_search_locations:
        for folder, subfolders, files in os.walk(location):
            subfolders[:] = set(subfolders) - _UNUSED_FOLDERS
            yield from (Path(folder, file) for file in files if file.endswith(".py"))


def main() -> None:
    for package in sys.argv[1:]:
        for source in list_sources(package):
            # a module that fails here reports its error when its process starts. This step only saves time
            compileall.compile_file(source, quiet=1)


if __name__ == "__main__":
    main()
