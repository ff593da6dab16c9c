"""Renders any template without its values, with all its branches at once, for tests that cover every page."""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache
from typing import Any, Final

from jinja2 import Environment, Undefined, nodes
from jinja2.runtime import Context
from jinja2.utils import missing
from jinja2.visitor import NodeTransformer

from gateway.web.templates import TEMPLATES

SOURCE: Final = "data-source"
"""An attribute that says of each form in which template and line it is."""


class Anything:
    """Stands for each value that a template may get. As a text it is a path of the gateway."""

    def __str__(self) -> str:
        return "/x"

    __repr__ = __html__ = __str__

    def __format__(self, _: str) -> str:
        return str(self)

    def __getattr__(self, name: str) -> Any:
        if name.startswith("__"):
            raise AttributeError(name)
        return self

    def __iter__(self) -> Iterator[Any]:
        return iter([self])

    def __hash__(self) -> int:
        return 1

    def __int__(self) -> int:
        return 1

    def _same(self, *_: Any, **__: Any) -> Any:
        return self

    def _yes(self, _: Any) -> bool:
        return True

    __call__ = __getitem__ = __neg__ = _same
    __add__ = __radd__ = __sub__ = __rsub__ = __mul__ = __rmul__ = __truediv__ = __floordiv__ = __mod__ = _same
    __lt__ = __le__ = __gt__ = __ge__ = __contains__ = _yes
    __index__ = __len__ = __int__


ANYTHING: Final = Anything()


class AllBranches(NodeTransformer):
    """Lets a template show everything that it can show: each branch of a condition, and lists with one row."""

    def visit_If(self, node: nodes.If) -> list[nodes.Node]:  # noqa: N802 Jinja's name
        self.generic_visit(node)
        # the layout for kiosks is a template of its own, and would take the place of the usual one
        return [each for each in (*node.body, *node.elif_, *node.else_) if not isinstance(each, nodes.Extends)]

    def visit_Name(self, node: nodes.Name) -> nodes.Node:  # noqa: N802 Jinja's name
        # the branch that needs a call block is also taken when the macro has none
        return nodes.Or(node, nodes.Name("anything", "load")) if node.name == "caller" else node

    def visit_For(self, node: nodes.For) -> list[nodes.Node]:  # noqa: N802 Jinja's name
        self.generic_visit(node)
        others, node.else_, node.test = node.else_, [], None
        if isinstance(node.target, nodes.Tuple):
            node.iter = nodes.List([_row(node.target)])
        return [node, *others]

    def visit_Assign(self, node: nodes.Assign) -> nodes.Node:  # noqa: N802 Jinja's name
        self.generic_visit(node)
        if isinstance(node.target, nodes.Tuple) and not isinstance(node.node, nodes.Tuple):
            node.node = _row(node.target)
        return node


def _row(target: nodes.Tuple) -> nodes.Tuple:
    """Return a value for each name in a tuple, since nobody can tell how many `Anything` has."""
    return nodes.Tuple([nodes.Name("anything", "load") for _ in target.items], "load")


class AnyName(Context):
    def resolve_or_missing(self, key: str) -> Any:
        found = super().resolve_or_missing(key)
        return ANYTHING if found is missing else found


class Everything(Environment):
    """Renders templates with `Anything` as every value."""

    context_class = AnyName

    def __init__(self) -> None:
        usual = TEMPLATES["en"]
        super().__init__(loader=usual.loader, autoescape=True, trim_blocks=True, lstrip_blocks=True, optimized=False)
        assert self.loader is not None
        self.sources = {name: self.loader.get_source(self, name)[0] for name in self.loader.list_templates()}
        # the components have no forms, and their branches exclude each other
        self.globals["ui"] = usual.globals["ui"]
        self.globals["range"] = lambda *_: [1]
        of_lists = {"selectattr", "rejectattr", "tojson", "urlencode", "round"}
        self.filters |= dict.fromkeys(of_lists, lambda *_, **__: ANYTHING)

    def getattr(self, obj: Any, attribute: str) -> Any:
        return _or_anything(super().getattr(obj, attribute))

    def getitem(self, obj: Any, argument: Any) -> Any:
        return _or_anything(super().getitem(obj, argument))

    def _parse(self, source: str, name: str | None, filename: str | None) -> nodes.Template:
        lines = enumerate(source.split("\n"), 1)
        named = "\n".join(line.replace("<form", f'<form {SOURCE}="{name}:{at}"') for at, line in lines)
        tree: nodes.Template = AllBranches().visit(super()._parse(named, name, filename))
        return tree


def _or_anything(found: Any) -> Any:
    return ANYTHING if isinstance(found, Undefined) else found


everything = cache(Everything)
