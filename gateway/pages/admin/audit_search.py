"""The page on which auditors filter the access log. Its form is posted, because names and numbers must not be in
URLs."""

from __future__ import annotations

from dataclasses import asdict, dataclass, fields
from datetime import date, datetime, time, timedelta
from typing import Annotated, Final

from fastapi import Query
from starlette.responses import Response

from chassis.domain.responses.audit import LogEntry, LogFilters
from chassis.util import clock
from gateway import city
from gateway.http.lazy_routes import Router
from gateway.i18n import Catalogue
from gateway.pages.account.access_log import describe_change
from gateway.rpc.methods import identity
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts import access
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted

router = Router(prefix="/auditor/log")

PAGE_SIZE: Final = 50
_MAX_LENGTH: Final = 200
_DEFAULT_PERIOD: Final = timedelta(days=30)
_KINDS: Final = tuple(dict.fromkeys((*access.SIGN_INS, access.STAFF, *access.WHATS)))
_PURPOSES: Final = {
    access.HANDLING: "audit-search.handling",
    access.CONSENTED: "audit-search.consented",
    access.ON_BEHALF: "audit-search.on-behalf",
    access.OWN_REQUEST: "audit-search.own-request",
}
"""Texts for the purposes whose usual texts address the citizen."""
_ERRORS: Final = {
    "/number": ("number", "audit-search.bad-number"),
    "/account": ("account", "audit-search.unknown-name"),
    "/viewer": ("viewer", "audit-search.unknown-name"),
    "/since": ("since", "audit-search.bad-since"),
    "/before": ("until", "audit-search.bad-until"),
}
"""The form's field and its error message for each filter that people type."""


@dataclass(frozen=True, slots=True)
class _Form:
    what: str = ""
    department: str = ""
    number: str = ""
    account: str = ""
    viewer: str = ""
    since: str = ""
    until: str = ""


@router.get("")
async def show_log(page: ThisPage, what: Annotated[str, Query(max_length=_MAX_LENGTH)] = "") -> Response:
    since = clock.now().astimezone(page.state.zone).date() - _DEFAULT_PERIOD
    return await _show(page, _Form(what=what, since=since.isoformat()), None)


@router.post("")
async def filter_log(page: ThisPage) -> Response:
    posted = await page.form()
    form = _Form(*(text_in(posted, field.name).strip()[:_MAX_LENGTH] for field in fields(_Form)))
    return await _show(page, form, text_in(posted, "cursor")[:_MAX_LENGTH] or None)


async def _show(page: Page, form: _Form, cursor: str | None) -> Response:
    if not page.signed_in.actor.has_role("auditor"):
        raise NotPermitted("audit")
    found, errors = None, {}
    try:
        found = await page.call_as_oneself(identity.list_log_entries, _filters(page, form), cursor, PAGE_SIZE)
    except InvalidInput as invalid:
        pointer = invalid.faults[0]["pointer"]
        if pointer not in _ERRORS:
            raise
        field, message = _ERRORS[pointer]
        errors[field] = page.translate(message)
    departments = city.current().directory["departments"]
    return page.render(
        "admin/audit_search.html",
        422 if errors else 200,
        chosen=asdict(form),
        errors=errors,
        kinds=[(kind, page.word("audit-kind", kind)) for kind in _KINDS],
        departments=[(each["code"], page.translate.pick(each["name"])) for each in departments],
        entries=[(entry, _describe(page.translate, entry)) for entry in found["items"]] if found else [],
        cursor=found["next"] if found else None,
    )


def _filters(page: Page, form: _Form) -> LogFilters:
    filters = LogFilters(
        number=form.number, what=form.what, department=form.department, account=form.account, viewer=form.viewer
    )
    if form.since:
        filters["since"] = _midnight(page, form.since, "/since")
    if form.until:
        filters["before"] = _midnight(page, form.until, "/before", days_later=1)
    return filters


def _midnight(page: Page, typed: str, pointer: str, *, days_later: int = 0) -> str:
    try:
        day = date.fromisoformat(typed) + timedelta(days=days_later)
    except ValueError, OverflowError:
        raise InvalidInput([Fault(pointer=pointer, rule="format", value="date")]) from None
    return datetime.combine(day, time.min, page.state.zone).isoformat()


def _describe(translate: Catalogue, entry: LogEntry) -> str:
    """Put an entry's `detail` into words, or else its purpose."""
    if entry["detail"] is None:
        purpose = entry["purpose"]
        return translate(_PURPOSES[purpose]) if purpose in _PURPOSES else translate.word("purpose", purpose)
    if entry["what"] not in access.SIGN_INS:
        return describe_change(translate, entry["detail"])
    detail = dict(pair.split("=", 1) for pair in entry["detail"].split())
    parts = [" + ".join(translate.word("audit-method", method) for method in detail["method"].split(","))]
    if "attempts" in detail:
        parts.append(translate("audit-search.attempts", count=detail["attempts"]))
    parts.append(translate("audit-search.ip", ip=detail["ip"]) if "ip" in detail else translate("audit-search.no-ip"))
    return " · ".join(parts)
