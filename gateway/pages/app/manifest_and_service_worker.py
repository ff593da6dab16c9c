"""The files that a browser needs to install the progressive web app (PWA): its manifest and its service worker."""

from __future__ import annotations

import hashlib
import json
from functools import cache

from fastapi import APIRouter, HTTPException
from starlette.responses import JSONResponse, Response

from gateway.auth.channels import APP_CHANNEL
from gateway.i18n import CATALOGUES, Catalogue
from gateway.pages.app.offline import OFFLINE
from gateway.web.static_files import CACHE_FOR_A_DAY
from gateway.web.templates import STATIC, STYLE_SHEET_URL, static_url, style

router = APIRouter(prefix=APP_CHANNEL.base)

COLOUR = "#0b5d63"
WORKER = STATIC / "app" / "worker.js"
_SCRIPTS = ("print.js", "older-browsers.js", "keyboard.js", "conditions.js", "lengths.js")


@router.get("/manifest/{language}")
async def show_manifest(language: str) -> Response:
    """Return the app's manifest in one language. A manifest can only have one language, so each has a manifest of its
    own, and its URL names the language. Browsers request it without cookies."""
    if language not in CATALOGUES:
        raise HTTPException(404)
    return JSONResponse(
        manifest(CATALOGUES[language]),
        headers={"Cache-Control": CACHE_FOR_A_DAY},
        media_type="application/manifest+json",
    )


def manifest(translate: Catalogue) -> dict[str, object]:
    home = f"{APP_CHANNEL.base}/"
    return {
        "id": home,
        "name": translate("site.name"),
        "short_name": translate("app.short-name"),
        "description": translate("app.about"),
        "lang": translate.language,
        "start_url": home,
        "scope": home,
        "display": "standalone",
        "background_color": "#ffffff",
        "theme_color": COLOUR,
        "icons": [
            {"src": f"/static/icons/app-{size}.png", "sizes": f"{size}x{size}", "type": "image/png", "purpose": purpose}
            for size in (192, 512)
            for purpose in ("any", "maskable")
        ],
        "shortcuts": [
            {"name": translate("app.cases"), "url": f"{home}cases"},
            {"name": translate("app.scan"), "url": f"{home}scan"},
        ],
    }


@router.get("/worker.js")
async def show_worker() -> Response:
    """Return the script of the app's service worker. It contains a hash of the files that the worker caches, so it
    changes with each of them, and browsers install it again."""
    return Response(_worker(), media_type="text/javascript", headers={"Cache-Control": "no-cache"})


@cache
def _worker() -> str:
    scripts = sorted(each for each in (STATIC / "app").glob("*.js") if each != WORKER)
    names = (*_SCRIPTS, *(script.relative_to(STATIC).as_posix() for script in scripts))
    # a file that has changed has another URL
    files = [STYLE_SHEET_URL, style("certificates"), "/static/favicon.svg", *map(static_url, names)]
    version = hashlib.sha256("".join(files).encode()).hexdigest()[:12]
    precache = {"version": version, "files": files, "offline": OFFLINE}
    return f"const KEPT = {json.dumps(precache)};\n{WORKER.read_text()}"
