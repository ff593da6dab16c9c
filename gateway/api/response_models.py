"""Gives a model of the API the fields of the `TypedDict` that a service returns, so that they are declared once.

The types are not handed to pydantic itself: the API leaves some fields out, and describes times and absent fields
in another way.
"""

from __future__ import annotations

import ast
import inspect
import sys
from collections.abc import Callable, Collection
from functools import cache
from itertools import pairwise
from types import UnionType
from typing import Annotated, Any, NotRequired, Union, get_args, get_origin, get_type_hints, is_typeddict

from pydantic import BaseModel, Field, create_model

from chassis.domain.responses.open_data import OPEN_TYPES

_MODELS: dict[type, type[BaseModel]] = {}


def describes[Model: BaseModel](
    *responses: type, without: Collection[str] = (), optional: Collection[str] = ()
) -> Callable[[type[Model]], type[Model]]:
    """Add the fields of `responses` to the decorated model, whose name and docstring OpenAPI shows.

    A field's docstring becomes its description, and `Annotated[str, datetime]` is described as a `datetime`. A field
    that a response may lack may also be null. So may those in `optional`, whose published type must stay that way. The
    fields in `without` are not published. The model's own body has only what the gateway adds or describes differently,
    and what it inherits from another model stays as it is there.
    """

    def add_fields(declared: type[Model]) -> type[Model]:
        hints = [get_type_hints(response, include_extras=True) for response in responses]
        types = {name: hint for fields in hints for name, hint in fields.items()}
        if unknown := {*without, *optional} - types.keys():
            raise TypeError(f"{declared.__name__} names fields that its responses lack: {sorted(unknown)}")
        descriptions = {name: text for response in responses for name, text in _read_descriptions(response).items()}
        own = {name: declared.model_fields[name] for name in inspect.get_annotations(declared)}
        members: dict[str, Any] = {}
        for name, hint in (types | own).items():
            if name in without or (name in declared.model_fields and name not in own):
                continue
            description = Field(description=descriptions[name]) if name in descriptions else Field()
            if name in own:
                members[name] = Annotated[own[name].annotation, own[name], description]
            elif name in optional or get_origin(hint) is NotRequired or any(name not in fields for fields in hints):
                members[name] = (Annotated[_to_api_type(hint) | None, description], None)
            else:
                members[name] = Annotated[_to_api_type(hint), description]
        model: type[Model] = create_model(
            declared.__name__,
            __base__=declared.__bases__,
            __doc__=declared.__doc__,
            __module__=declared.__module__,
            **members,
        )
        _MODELS.update(dict.fromkeys(responses, model))
        return model

    return add_fields


def _to_api_type(hint: Any) -> Any:
    if hint in OPEN_TYPES:
        # an alias would get a name of its own in OpenAPI
        return hint.__value__
    origin = get_origin(hint)
    arguments = get_args(hint)
    if origin in (NotRequired, Annotated):
        return _to_api_type(arguments[-1])
    if origin in (Union, UnionType):
        return Union[tuple(map(_to_api_type, arguments))]  # noqa: UP007
    if origin in (list, dict):
        return origin[tuple(map(_to_api_type, arguments))]
    if not is_typeddict(hint):
        return hint
    if hint not in _MODELS:
        raise TypeError(f"{hint.__name__} is not published: describe it first, or name its field in `without`")
    return _MODELS[hint]


def _read_descriptions(response: type) -> dict[str, str]:
    """Return the docstrings of a type's fields, including inherited ones. Python keeps them only in the source."""
    definition = _parse_classes(response.__module__)[response.__name__]
    descriptions: dict[str, str] = {}
    for base in definition.bases:
        parent = getattr(sys.modules[response.__module__], ast.unparse(base))
        if is_typeddict(parent):
            descriptions |= _read_descriptions(parent)
    for statements in pairwise(definition.body):
        match statements:
            case ast.AnnAssign(target=ast.Name(name)), ast.Expr(ast.Constant(str(text))):
                descriptions[name] = " ".join(text.split())
    return descriptions


@cache
def _parse_classes(module: str) -> dict[str, ast.ClassDef]:
    source = ast.parse(inspect.getsource(sys.modules[module]))
    return {node.name: node for node in source.body if isinstance(node, ast.ClassDef)}
