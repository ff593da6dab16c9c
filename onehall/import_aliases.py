"""Import aliases: `contracts.events` is the very module `onehall.contracts.events`, and so for all of `departments`.

Programs written for releases up to 0.5 import these top-level names. Our own code never does, because a department's
project may have packages with the same names. Each alias is a single file, so that such a package wins even in the same
folder, and installing us overwrites none of its files.
"""

from __future__ import annotations

import sys
from collections.abc import Sequence
from importlib import import_module
from importlib.abc import InspectLoader, Loader, MetaPathFinder
from importlib.machinery import ModuleSpec
from importlib.util import find_spec
from types import CodeType, ModuleType
from typing import cast


def install_alias(name: str) -> None:
    """Make the top-level `name` an alias of our package of this name, with all its modules."""
    package = import_module(f"onehall.{name}")
    # first in the list, because the default finder would load each file a second time, with classes of its own
    sys.meta_path.insert(0, _AliasFinder(name, package))
    sys.modules[name] = package


class _AliasFinder(MetaPathFinder):
    def __init__(self, alias: str, package: ModuleType) -> None:
        self._alias = alias
        self._package = package

    def find_spec(self, name: str, path: Sequence[str] | None, target: ModuleType | None = None) -> ModuleSpec | None:
        if not name.startswith(f"{self._alias}.") or sys.modules.get(self._alias) is not self._package:
            return None
        original = find_spec(f"onehall.{name}")
        if original is None:
            return None
        spec = ModuleSpec(name, _AliasLoader(original), origin=original.origin)
        spec.submodule_search_locations = original.submodule_search_locations
        return spec


class _AliasLoader(Loader):
    def __init__(self, original: ModuleSpec) -> None:
        self._original = original

    def exec_module(self, module: ModuleType) -> None:
        # an import returns what is in `sys.modules` afterwards
        sys.modules[module.__name__] = import_module(self._original.name)

    def get_code(self, name: str) -> CodeType | None:
        """Return the code that `python -m` runs."""
        return cast(InspectLoader, self._original.loader).get_code(self._original.name)
