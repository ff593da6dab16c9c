"""The access log (audit log) as a person reads it: who has read their data, which data, and why."""

from __future__ import annotations

from typing import Annotated, Any
from uuid import UUID

from fastapi import Query
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.my_cases import CaseName
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.rpc.methods import cases, identity
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput, ServiceError, TooManyAttempts

router = Router(prefix="/account/access-log")

PAGE_SIZE = 20


@router.get("")
async def show_access_log(
    page: ThisPage,
    number: Annotated[str, Query(max_length=64)] = "",
    cursor: Annotated[str | None, Query(max_length=200)] = None,
) -> Response:
    case = number.replace("\x00", "").strip() or None
    entries = await page.call(identity.list_access_log, None, case, cursor, PAGE_SIZE)
    entries["items"] = merge_entries(entries["items"])
    case_names = await _case_names(page, entries["items"])
    for entry in entries["items"]:
        entry["case"] = case_names.get(entry["number"])
        entry["change"] = describe_change(page.translate, entry["detail"])
        entry["client"] = client_name(page.translate, entry["client_id"], entry["client"])
    reported = "reported" in page.request.query_params
    return page.render("account/access_log.html", entries=entries, number=case, reported=reported)


def merge_entries(entries: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """Merge the entries that belong to the same access into one. Its `looks` lists everything that was viewed. An entry
    that the person has reported is never merged into another one, so that it is shown with the answer to the report."""
    shown: list[dict[str, Any]] = []
    for entry in entries:
        newer = entry.get("same_look") if not entry.get("report") else None
        front = next((each for each in shown if newer and each["id"] == newer), None)
        if front is None:
            shown.append(entry | {"looks": [entry["what"]]})
        elif entry["what"] not in front["looks"]:
            front["looks"].append(entry["what"])
    return shown


async def _case_names(page: Page, entries: list[dict[str, Any]]) -> dict[str, CaseName]:
    """Return the names of the cases in these entries, by their numbers."""
    numbers = list({entry["number"] for entry in entries if entry["number"] and entry["what"] != "message"})
    try:
        return await page.call_as_oneself(cases.get_called, numbers) if numbers else {}
    except ServiceError:
        # the page still has the numbers
        return {}


@router.get("/{entry:uuid}/report")
async def show_report(page: ThisPage, entry: UUID) -> Response:
    _ = page.signed_in
    return _report_page(page, entry)


@router.post("/{entry:uuid}/report")
async def report(page: ThisPage, entry: UUID) -> Response:
    reason = text_in(await page.form(), "reason")
    try:
        await page.call_as_oneself(identity.report_look, str(entry), reason)
    except InvalidInput as invalid:
        return _report_page(page, entry, reason, describe_error(invalid.faults[0], page.translate), 422)
    except TooManyAttempts as error:
        return _report_page(page, entry, reason, page.translate("second.wait", seconds=error.args[0]), 429)
    return RedirectResponse("/account/access-log?reported=1", 303)


def _report_page(page: Page, entry: UUID, reason: str = "", error: str = "", status: int = 200) -> Response:
    return page.render("account/access_log_report.html", status, entry=entry, reason=reason, fault=error)


def describe_change(translate: Catalogue, detail: str | None) -> str:
    """Describe a change of a staff account in words. `detail` has its codes: `granted clerk,officer civil-affairs
    civic-centre`."""
    if detail is None:
        return ""
    done, *post = detail.split(" ")
    families = ("actor", "department", "hall", "region")
    words = [
        translate.word(family, code)
        for family, codes in zip(families, post, strict=False)
        for code in codes.split(",")
        if code != "-"
    ]
    if done == "revoked" and not words:
        return translate("staff-change.revoked-all")
    colon, comma = (": ", ", ") if translate.language == "en" else ("：", "、")
    return translate.word("staff-change", done) + (colon + comma.join(words) if words else "")


def client_name(translate: Catalogue, client_id: str | None, registered: str) -> str:
    """Return the name of a client: the platform's own in the reader's language, others as they are registered."""
    word = translate.word("client-name", client_id)
    return registered if client_id is None or word == client_id else word
