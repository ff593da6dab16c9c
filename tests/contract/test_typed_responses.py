"""The RPCs of filing, the case, the worklist and the decision say in their types what they return."""

import inspect
from collections.abc import Iterator
from typing import Any, Literal, TypeAliasType, TypedDict, get_args, get_origin, get_type_hints, is_typeddict

from chassis.domain.responses.open_data import OPEN_TYPES, Answers
from chassis.runtime.rpc import Rpc
from onehall.contracts.errors import Fault
from services.cases.service import CasesService

TYPED_PACKAGES = tuple(f"services.cases.{name}." for name in ("filing", "casework", "documents", "core", "lists"))
WORKBOOK_ROWS = "services.cases.lists.export"


def find_untyped(hint: Any, where: str) -> Iterator[str]:
    """Yield the places in a type at which mypy checks nothing. The `value` of a `Fault` depends on its rule."""
    if hint in (*OPEN_TYPES, Fault) or get_origin(hint) is Literal:
        return
    if hint in (Any, object, dict, list):
        yield where
    elif isinstance(hint, TypeAliasType):
        yield from find_untyped(hint.__value__, where)
    elif is_typeddict(hint):
        for name, field in get_type_hints(hint).items():
            yield from find_untyped(field, f"{where}.{name}")
    else:
        for argument in get_args(hint):
            yield from find_untyped(argument, where)


def list_responses() -> dict[str, Any]:
    """Map the RPCs of the typed packages to their return types."""
    responses = {}
    for name, method in inspect.getmembers(CasesService):
        is_rpc = any(isinstance(entrypoint, Rpc) for entrypoint in getattr(method, "nameko_entrypoints", ()))
        if is_rpc and method.__module__.startswith(TYPED_PACKAGES) and method.__module__ != WORKBOOK_ROWS:
            responses[name] = get_type_hints(inspect.unwrap(method)).get("return", Any)
    return responses


def test_no_response_has_an_untyped_part() -> None:
    responses = list_responses()
    assert {"submit_application", "get_case_file", "list_work", "sign_proposal"} <= responses.keys()
    untyped = [place for name, response in responses.items() for place in find_untyped(response, name)]
    assert untyped == [], "declare a TypedDict in chassis/domain/responses, or use a type of its `open_data`"


def test_an_untyped_dictionary_is_found_at_any_depth() -> None:
    class Row(TypedDict):
        form: Answers
        extra: dict[str, Any] | None

    class Rows(TypedDict):
        items: list[Row]

    assert list(find_untyped(Rows | None, "list_rows")) == ["list_rows.items.extra"]
