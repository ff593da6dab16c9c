"""A mypy plugin that reports an unknown key in `TypedDict.get`.

mypy rejects `case["typo"]`, but accepts `case.get("typo")`, which is always None. Optional fields are read with `get`,
so a misspelt one would silently be missing from a page.
"""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from mypy.errorcodes import TYPEDDICT_ITEM
from mypy.nodes import StrExpr
from mypy.plugin import MethodContext, Plugin
from mypy.plugins.default import DefaultPlugin
from mypy.types import Type, TypedDictType, get_proper_type

Hook = Callable[[MethodContext], Type]


class TypedDictGetPlugin(Plugin):
    def get_method_hook(self, fullname: str) -> Hook | None:
        if fullname != "typing.Mapping.get":
            return None
        # only the first plugin with a hook is asked, and mypy's own infers the type of the value
        return partial(_check_key, DefaultPlugin(self.options).get_method_hook(fullname))


def _check_key(default: Hook | None, context: MethodContext) -> Type:
    owner = get_proper_type(context.type)
    key = context.args[0][0] if context.args and context.args[0] else None
    if isinstance(owner, TypedDictType) and isinstance(key, StrExpr) and key.value not in owner.items:
        context.api.fail(f'TypedDict has no key "{key.value}"', key, code=TYPEDDICT_ITEM)
    return default(context) if default else context.default_return_type


def plugin(_version: str) -> type[Plugin]:
    return TypedDictGetPlugin
