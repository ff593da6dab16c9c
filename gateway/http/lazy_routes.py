"""Routes that are built at their first request.

FastAPI analyses a route's function and its parameters when the route is declared. For all routes together, that would
take a third of the gateway's start. A wrong signature therefore does not stop the start, so a test builds all routes.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable
from functools import cache, partial
from typing import Any

from fastapi import APIRouter
from fastapi.routing import APIRoute
from starlette.routing import compile_path

from gateway.http import parameter_cache

parameter_cache.install()

_OF_PATH = ("path_regex", "path_format", "param_convertors")


def _cache_first(build: Callable[[], APIRoute]) -> Callable[[], APIRoute]:
    """`cache` alone gives each of two racing threads its own result. The OpenAPI document is made in a thread, and
    fails if a route's fields are replaced during that."""
    built: list[APIRoute] = []

    @cache
    def get() -> APIRoute:
        built.append(build())
        return built[0]

    return get


class LazyRoute(APIRoute):
    """A proxy that has only what is needed to match a request. All other attributes come from the real route."""

    def __init__(self, path: str, endpoint: Callable[..., Any], methods: Iterable[str] | None, **options: Any) -> None:
        self.path = path
        self.endpoint = endpoint
        self.methods = {method.upper() for method in methods or ["GET"]}
        self.build = _cache_first(partial(APIRoute, path, endpoint, methods=self.methods, **options))

    def with_prefix(self, prefix: str) -> LazyRoute:
        """Return a copy at a longer path. Both share the real route."""
        moved = LazyRoute(prefix + self.path, self.endpoint, self.methods)
        moved.build = self.build
        return moved

    def __getattr__(self, name: str) -> Any:
        # `copy` looks for special methods on an object that has no attributes yet
        if name.startswith("__"):
            raise AttributeError(name)
        if name in _OF_PATH:
            vars(self).update(zip(_OF_PATH, compile_path(self.path), strict=True))
            return vars(self)[name]
        return getattr(self.build(), name)


class Router(APIRouter):
    """FastAPI's router, with lazy routes."""

    def __init__(self, **options: Any) -> None:
        super().__init__(route_class=LazyRoute, **options)
