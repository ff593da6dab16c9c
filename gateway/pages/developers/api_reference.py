"""The API's reference, which Scalar draws in the browser from our OpenAPI document.

This is the only page that allows inline styles.

Scalar's bundle is self-contained, so its entry in `gateway/styles/package-lock.json` has no `dependencies`. To update
it, change `version` and `integrity` there by hand (`npm view @scalar/api-reference@VERSION dist.integrity`). An update
through npm would add 300 unused packages.
"""

from __future__ import annotations

import gzip
import json
from functools import lru_cache

from fastapi import FastAPI
from starlette.concurrency import run_in_threadpool
from starlette.responses import Response

from gateway.http.content_security_policy import API_REFERENCE_POLICY
from gateway.http.lazy_routes import Router
from gateway.i18n import LANGUAGES, Catalogue
from gateway.pages.auth.demo_accounts import list_demo_accounts
from gateway.pages.developers.api_tasks import group_by_task
from gateway.pages.developers.demo_tokens import PROGRAMS
from gateway.web.page import ThisPage

router = Router(prefix="/developers/api")


@router.get("")
async def show_api_reference(page: ThisPage) -> Response:
    return page.render(
        "developers/api.html",
        headers={"Content-Security-Policy": API_REFERENCE_POLICY},
        demo_accounts=list_demo_accounts(page, ""),
        demo_programs=PROGRAMS,
    )


@router.get("/by-task.json")
async def show_document(page: ThisPage) -> Response:
    body = await run_in_threadpool(_compress_document, page.request.app, page.translate)
    headers = {"Vary": "Accept-Encoding"}
    if "gzip" not in page.request.headers.get("accept-encoding", ""):
        return Response(gzip.decompress(body), media_type="application/json", headers=headers)
    return Response(body, media_type="application/json", headers=headers | {"Content-Encoding": "gzip"})


@lru_cache(maxsize=len(LANGUAGES))
def _compress_document(app: FastAPI, translate: Catalogue) -> bytes:
    return gzip.compress(json.dumps(group_by_task(app.openapi(), translate), ensure_ascii=False).encode())
