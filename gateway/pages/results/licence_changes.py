"""The page on which a holder has every licence changed that states a former name, address or representative."""

from __future__ import annotations

from typing import Any

from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases, identity
from gateway.web.page import Page, ThisPage, text_in

router = Router(prefix="/certificates/changes")


@router.get("")
async def list_licence_changes(page: ThisPage) -> Response:
    return await _show(page, await page.rpc.by(page.holder).call(identity.get_known_facts), {})


@router.post("")
async def prepare_licence_changes(page: ThisPage) -> Response:
    posted = await page.form()
    chosen = {str(number): text_in(posted, f"service-{number}") for number in posted.getlist("number")}
    calls = page.rpc.by(page.holder)
    account = await calls.call(identity.get_known_facts)
    prepared = await calls.call(cases.prepare_licence_changes, account, chosen)
    if prepared["failed"]:
        return await _show(page, account, prepared["failed"])
    return RedirectResponse(f"{page.channel.base}/certificates/changes", 303)


async def _show(page: Page, account: dict[str, Any] | None, failed: dict[str, str]) -> Response:
    found = await page.rpc.by(page.holder).call(cases.list_licence_changes, account)
    services = {
        licence["number"]: [
            (f"{service['code']} {service['situation'] or ''}".strip(), page.translate.pick(service["name"]))
            for service in licence["services"]
        ]
        for licence in found["items"]
    }
    unprepared = [
        licence["number"]
        for licence in found["items"]
        if not licence["case"] and (licence["draft"]["is_stale"] if licence["draft"] else licence["services"])
    ]
    return page.render(
        "results/licence_changes.html",
        409 if failed else 200,
        headers={"Cache-Control": "no-store"},
        found=found,
        services=services,
        unprepared=unprepared,
        faults={f"licence-{number}": page.translate.word("change-failed", reason) for number, reason in failed.items()},
    )
