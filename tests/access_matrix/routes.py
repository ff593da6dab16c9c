"""Finds the routes of the gateway that name an object, and their names in the table."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterator, Mapping
from typing import Any

from fastapi import FastAPI
from fastapi.dependencies.models import Dependant
from fastapi.routing import APIRoute
from pydantic import TypeAdapter

from gateway.auth.channels import APP_CHANNEL, KIOSK_CHANNEL, VISIT_CHANNEL

MethodsByPath = Mapping[str, set[str]]
"""Maps each path of the gateway to its methods."""

NAMING = re.compile(r"(\w+_)?(id|number|case|subject|account|recipient|challenge|notice|endpoint)s?")
"""Matches the names of fields whose value names an object, in a query or a body. Other fields contain typed text or
filters, or name something public."""

CHANNEL_PREFIXES = (VISIT_CHANNEL.base, APP_CHANNEL.base, KIOSK_CHANNEL.base)


def paths_of(app: FastAPI) -> MethodsByPath:
    """Return the paths of the API, with the few that its OpenAPI document leaves out, and those of all pages."""
    paths: defaultdict[str, set[str]] = defaultdict(set)
    for route in app.state.gateway.route_index.routes:
        paths[route.path_format] |= route.methods - {"OPTIONS"}
    return paths


def paths_naming_objects(app: FastAPI) -> MethodsByPath:
    """Return those paths of the gateway that name an object in the path, in the query or in a JSON body. The fields of
    forms are not declared, so they cannot be found."""
    paths: defaultdict[str, set[str]] = defaultdict(set)
    for route in app.state.gateway.route_index.routes:
        if "{" in route.path or any(map(NAMING.fullmatch, _fields(route))):
            paths[route.path_format] |= route.methods - {"OPTIONS"}
    return paths


def _fields(route: APIRoute) -> Iterator[str]:
    yield from _queries(route.dependant)
    if route.body_field is not None:
        body: dict[str, Any] = TypeAdapter(route.body_field.field_info.annotation).json_schema()
        for schema in (body, *body.get("$defs", {}).values()):
            yield from schema.get("properties", ())


def _queries(dependant: Dependant) -> Iterator[str]:
    yield from (field.alias for field in dependant.query_params)
    for each in dependant.dependencies:
        yield from _queries(each)


def routes_in(paths: MethodsByPath) -> set[str]:
    """Return the name of each route among the paths, such as `GET /cases/{number}`. A page that exists in several
    channels has one name."""
    return {f"{method} {_without_channel(path, paths)}" for path, methods in paths.items() for method in methods}


def _without_channel(path: str, paths: MethodsByPath) -> str:
    of_web = (path.removeprefix(base) for base in CHANNEL_PREFIXES if path.startswith(f"{base}/"))
    return next((each for each in of_web if each in paths), path)
