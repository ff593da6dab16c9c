"""URL routing: finds the handler for a path, with an index of the routes by prefix."""

from __future__ import annotations

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from functools import cache
from urllib.parse import quote

from fastapi import APIRouter
from fastapi.routing import APIRoute
from starlette.routing import BaseRoute, Match
from starlette.types import ASGIApp, Receive, Scope, Send

from gateway.http.lazy_routes import LazyRoute

_INDEXED_SEGMENTS = 3
"""How many segments at the beginning of a path are used to find its routes. `/api/v1/cases` has as many."""
_API_PREFIXES = ("/api/", "/oauth/")
_SLASHES = re.compile("//+")
_PUNCTUATION = ".,;:!?)]>\"' 。，、；：！？）】》」』”’．"
"""What is copied or typed with a URL that stands in a sentence."""


class RouteIndex(BaseRoute):
    """A route that contains all others and finds the right one quickly. It compares a request only with the routes that
    begin with the same path segments.

    FastAPI would compare each request with one route after the other. With as many routes as there are here, that took
    longer than everything else that the gateway does for a request.
    """

    def __init__(self, routes: Iterable[APIRoute]) -> None:
        self.routes = list(routes)
        positions: dict[tuple[str, ...], list[int]] = defaultdict(list)
        for position, route in enumerate(self.routes):
            positions[_static_prefix(route.path)].append(position)
        self._by_prefix: dict[tuple[str, ...], list[APIRoute]] = {(): []}
        """The routes of each prefix, with those of its shorter prefixes."""
        for prefix in positions:
            near = [position for count in range(len(prefix) + 1) for position in positions.get(prefix[:count], ())]
            self._by_prefix[prefix] = [self.routes[position] for position in sorted(near)]
        opened = {route.path for route in self.routes if "GET" in (route.methods or ())}
        self._form_paths = {route.path for route in self.routes if not route.path.startswith(_API_PREFIXES)} - opened
        """The paths to which forms are only posted. A page with a parameter must not take such a path for a value."""

    def matches(self, scope: Scope) -> tuple[Match, Scope]:
        """Find the route for a request. A client may add a slash to the path that it posts to, because many do not
        follow a redirect with their data. A GET is redirected (`spelled`)."""
        found, path = self._matches(scope), scope["path"]
        if (
            found[0] is Match.NONE
            and scope["method"] != "GET"
            and path.endswith("/")
            and path.startswith(_API_PREFIXES)
        ):
            return self._matches({**scope, "path": path.rstrip("/")})
        return found

    def _matches(self, scope: Scope) -> tuple[Match, Scope]:
        other_method: tuple[Match, Scope] | None = None
        candidates = self._candidates(scope["path"])
        if scope["method"] == "GET" and scope["path"] in self._form_paths:
            candidates = [route for route in candidates if route.path == scope["path"]]
        for route in candidates:
            match, found = route.matches(scope)
            if match is Match.FULL:
                return match, found
            if match is Match.PARTIAL and other_method is None:
                other_method = match, found
        return other_method or (Match.NONE, {})

    async def handle(self, scope: Scope, receive: Receive, send: Send) -> None:
        await scope["route"].handle(scope, receive, send)

    def methods_at(self, path: str) -> set[str]:
        """Return the HTTP methods that the routes at this path accept."""
        return {method for route in self._at(path) or self._at(path.rstrip("/")) for method in route.methods or ()}

    def page_above(self, path: str) -> str:
        """Return the path of the nearest page above this path. For the URL of a form, that is the form's page."""
        while path := path.rpartition("/")[0]:
            for page in (path, f"{path}/"):
                if page not in self._form_paths and any("GET" in (route.methods or ()) for route in self._at(page)):
                    return quote(page)
        return "/"

    def spelled(self, path: str) -> str | None:
        """Return the right path of a page that somebody has typed in capitals, with a slash too many or too few, or
        with the punctuation of a sentence. Return `None` if there is no such page.

        Parameters, such as a code, stay as they were typed. The result begins with a segment of ours, so it never leads
        to another site.
        """
        bare = path if path.startswith(_API_PREFIXES) else _SLASHES.sub("/", path).rstrip(f"{_PUNCTUATION}/")
        for typed in (path, path.rstrip("/"), f"{path}/", bare, f"{bare}/"):
            for route in self._candidates(typed.lower()):
                if "GET" in (route.methods or ()) and (found := _in_any_case(route.path_regex.pattern).match(typed)):
                    corrected = route.path_format.format(**found.groupdict())
                    return quote(corrected) if corrected != path else None
        return None

    def _at(self, path: str) -> list[APIRoute]:
        return [route for route in self._candidates(path) if route.path_regex.match(path)]

    def _candidates(self, path: str) -> list[APIRoute]:
        """Return the routes that may match a path, because they begin with the same segments. They are in the order of
        their declaration, and the first one that matches handles the request."""
        prefix = _segments(path)
        while prefix not in self._by_prefix:
            prefix = prefix[:-1]
        return self._by_prefix[prefix]


class MergeSlashesMiddleware:
    """Middleware that merges repeated slashes in the paths for API clients. A client that joins a base URL and a path
    often sends two, and many do not follow a redirect with their data.

    It must come before all middleware that looks at the path.
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http" and "//" in scope["path"]:
            path = _SLASHES.sub("/", scope["path"])
            if path.startswith((*_API_PREFIXES, "/.well-known/")):
                scope.update(path=path, raw_path=quote(path).encode())
        await self._app(scope, receive, send)


def with_prefix(path: str, routers: Iterable[APIRouter]) -> Iterator[APIRoute]:
    """Yield all routes of these routers, with `path` put before their own paths."""
    for router in routers:
        for route in router.routes:
            assert isinstance(route, LazyRoute)  # noqa: S101 for the type checker; our routers have no others
            yield route.with_prefix(path) if path else route


@cache
def _in_any_case(pattern: str) -> re.Pattern[str]:
    return re.compile(pattern, re.IGNORECASE)


def _segments(path: str) -> tuple[str, ...]:
    return tuple(path.split("/", _INDEXED_SEGMENTS + 1)[1 : _INDEXED_SEGMENTS + 1])


def _static_prefix(path: str) -> tuple[str, ...]:
    """Return the segments of a route's path that come before its first parameter."""
    segments = _segments(path)
    return next((segments[:index] for index, segment in enumerate(segments) if "{" in segment), segments)
