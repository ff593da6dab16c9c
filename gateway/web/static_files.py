"""Static files (style sheets, scripts and drawings), with versioned URLs for cache busting and `Cache-Control`
headers."""

from __future__ import annotations

import os
from functools import lru_cache
from pathlib import Path
from typing import Any

from starlette.middleware.gzip import GZipMiddleware
from starlette.responses import Response
from starlette.staticfiles import StaticFiles
from starlette.types import ASGIApp, Scope

from gateway.branding.colours import colour_in, recoloured
from gateway.web.templates import STATIC, version_of

CACHE_FOR_A_YEAR = "public, max-age=31536000, immutable"
"""For a file whose URL contains its version (`static_url` in `gateway/web/templates.py`). A changed file gets a new
URL, so browsers may cache these files forever."""
CACHE_FOR_A_DAY = "public, max-age=86400"
NO_CACHE = "no-cache"
"""For a file that was requested with another version: its page was opened before an upgrade. If browsers cached
the response, it would break the pages of that version after a restore."""

_COMPRESSED_SCRIPT = ".js.gz"
_VERSIONED = (".css", ".js", _COMPRESSED_SCRIPT)
_COLOURED = {".css": "text/css", ".svg": "image/svg+xml"}


class _Files(StaticFiles):
    def get_path(self, scope: Scope) -> str:
        path = super().get_path(scope)
        version, _, file = path.partition(os.sep)
        if not version.startswith("v-"):
            return path
        scope["asked_version"] = version.removeprefix("v-")
        return file

    def file_response(
        self, full_path: Any, stat_result: os.stat_result, scope: Scope, status_code: int = 200
    ) -> Response:
        file, colour = self.get_path(scope), colour_in(scope["query_string"])
        if colour and (media_type := _COLOURED.get(Path(file).suffix)):
            response = Response(_in_colour(file, colour), media_type=media_type)
        else:
            response = super().file_response(full_path, stat_result, scope, status_code)
        if file.endswith(_COMPRESSED_SCRIPT):
            response.headers.update({"Content-Type": "text/javascript; charset=utf-8", "Content-Encoding": "gzip"})
        if scope.get("asked_version") == version_of(file):
            response.headers["Cache-Control"] = CACHE_FOR_A_YEAR
        else:
            is_other_version = "asked_version" in scope or file.endswith(_VERSIONED)
            response.headers["Cache-Control"] = NO_CACHE if is_other_version else CACHE_FOR_A_DAY
        return response


@lru_cache(maxsize=16)
def _in_colour(file: str, colour: str) -> str:
    return recoloured((STATIC / file).read_text("utf-8"), colour)


def files() -> ASGIApp:
    """Return an application that serves the static files, compressed, since they are most of what a first visit loads.

    Pages are not compressed: somebody who can add words to a page and measure its length could guess what else is on it
    (BREACH).
    """
    return GZipMiddleware(_Files(directory=STATIC))
