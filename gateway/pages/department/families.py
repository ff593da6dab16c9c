"""The pages on which operators and supervisors say what the results of their services do."""

from __future__ import annotations

from typing import Annotated, Any, Final

from fastapi import Depends
from starlette.datastructures import FormData
from starlette.responses import Response

from chassis.domain.responses.document_links import MAX_TYPE_NAME
from chassis.domain.responses.families import (
    EFFECTS,
    FAMILY_STATES,
    HOLDERS,
    ONCE_PER,
    FamilyChanges,
    FamilyMember,
    FamilyState,
)
from gateway.http.lazy_routes import Router
from gateway.pages.department import document_links
from gateway.pages.department.document_links import Position, describe_saved, publish
from gateway.pages.department.item_opening import Count, PageNumber
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.search_params import SearchText
from onehall.contracts.errors import SIGNER, ActionNotAllowed, Fault, InvalidInput, NotFound

HERE: Final = f"{document_links.HERE}/families"
router = Router(prefix=HERE)

_RULE: Final = "once_per-"
_FAULT_TEXTS: Final = {
    "/type": "links.choose-type",
    "/new_type": "links.bad-name",
    "/once_per": "families.choose-once-per",
    "/held_by": "families.choose-holder",
    "/benefit": "families.bad-benefit",
}


async def _read_position(tab: FamilyState = "proposed", q: SearchText = "", number: PageNumber = 1) -> Position:
    return Position(tab, q, number, HERE)


At = Annotated[Position, Depends(_read_position)]


@router.get("")
async def list_families(page: ThisPage, at: At, saved: bool = False, count: Count | None = None) -> Response:
    return await _show_list(page, at, notice=describe_saved(page, count) if saved else "")


@router.post("")
async def confirm_family(page: ThisPage, at: At) -> Response:
    posted = await page.form()
    _ = page.signed_in
    rows = [str(row) for row in posted.getlist("row")]
    try:
        if rows and "take_back" in posted:
            await page.call(cases.take_back_family, rows)
        elif rows:
            await page.call(cases.confirm_family, rows, _read_changes(posted))
        elif "publish" not in posted:
            return await _show_list(page, at, 422, page.translate("families.choose-row"))
    except InvalidInput as invalid:
        fault = _describe_fault(page, invalid.faults[0], "links.bad-name")
        return await _show_list(page, at, 422, fault, posted=posted)
    except (NotFound, ActionNotAllowed) as error:
        return await _show_conflict(page, at, error)
    return await publish(page, at, posted, _show_list)


@router.get("/edit")
async def edit_family_member(page: ThisPage, at: At, row: SearchText = "") -> Response:
    return await _show_member(page, at, row, {}, {})


@router.post("/edit")
async def save_family_member(page: ThisPage, at: At, row: SearchText = "") -> Response:
    posted = await page.form()
    _ = page.signed_in
    changes = _read_changes(posted)
    changes["type"] = text_in(posted, "type")
    changes["record_type"] = text_in(posted, "record_type")
    changes["once_per"] = {row: text_in(posted, "once_per")}
    changes["benefit"] = text_in(posted, "benefit").strip().lower()
    changes["effects"] = {
        key.removeprefix("effect-"): text_in(posted, key) for key in posted if key.startswith("effect-")
    }
    if changes["type"] and changes["new_type"]:
        return await _show_member(page, at, row, changes, {"type": page.translate("families.one-type")})
    try:
        await page.call(cases.confirm_family, [row], changes)
    except InvalidInput as invalid:
        name = invalid.faults[0]["pointer"].removeprefix("/")
        fault = _describe_fault(page, invalid.faults[0], "links.changed")
        return await _show_member(page, at, row, changes, {name: fault})
    except (NotFound, ActionNotAllowed) as error:
        return await _show_conflict(page, at, error)
    return await publish(page, at, posted, _show_list)


def _read_changes(posted: FormData) -> FamilyChanges:
    changes: FamilyChanges = {
        "new_type": text_in(posted, "new_type"),
        "is_unlimited": "unlimited" in posted,
        "is_handed_back": "hand_back" in posted,
        "once_per": _read_rules(posted),
        "held_by": text_in(posted, "held_by"),
    }
    if (printed := text_in(posted, "printed")) in ("yes", "no"):
        changes["is_printed"] = printed == "yes"
    return changes


def _read_rules(posted: FormData) -> dict[str, str]:
    return {key.removeprefix(_RULE): text_in(posted, key) for key in posted if key.startswith(_RULE)}


def _describe_fault(page: Page, fault: Fault, usual_key: str) -> str:
    key = _FAULT_TEXTS.get(fault["pointer"], usual_key)
    if fault["rule"] == "dependentRequired":
        key = "families.invoice-uncounted"
    return page.translate(key, limit=MAX_TYPE_NAME)


def _list_rules(page: Page) -> list[tuple[str, str]]:
    return [(rule, page.translate.word("once-per", rule)) for rule in ONCE_PER]


def _list_holders(page: Page) -> list[tuple[str, str]]:
    return [(holder, page.translate.word("held-by", holder)) for holder in HOLDERS]


def _translate_member(page: Page, member: FamilyMember) -> FamilyMember:
    def translate(name: str) -> str:
        return page.translate.pick(member["translations"].get(name, name))

    situations = {code: translate(name) for code, name in member["situations"].items()}
    return {**member, "name": translate(member["name"]), "situations": situations}


async def _show_conflict(page: Page, at: Position, error: NotFound | ActionNotAllowed) -> Response:
    if isinstance(error, NotFound):
        return await _show_list(page, at, 409, page.translate("links.changed"))
    reason = "families.signer" if SIGNER in error.args else "families.foreign"
    return await _show_list(page, at, 409, page.translate(reason))


async def _show_list(
    page: Page, at: Position, status: int = 200, fault: str = "", notice: str = "", posted: FormData | None = None
) -> Response:
    found = await page.call(cases.list_families, at.tab, at.q, at.number)
    for family in found["families"]:
        family["members"] = [_translate_member(page, member) for member in family["members"]]
    return page.render(
        "department/families.html",
        status,
        found=found,
        at=at,
        tabs=FAMILY_STATES,
        fault=fault,
        saved=notice,
        rules=_list_rules(page),
        holders=_list_holders(page),
        typed=posted or FormData(),
    )


async def _show_member(page: Page, at: Position, row: str, typed: FamilyChanges, faults: dict[str, str]) -> Response:
    try:
        found = await page.call(cases.get_family_member, row)
    except NotFound as error:
        return await _show_conflict(page, at, error)
    member: dict[str, Any] = {**found["family"], **_translate_member(page, found["family"]["members"][0]), **typed}
    if "once_per" in typed:
        member["once_per"] = typed["once_per"][row]
    return page.render(
        "department/family_member.html",
        422 if faults else 200,
        member=member,
        printed={True: "yes", False: "no", None: ""}[typed.get("is_printed")],
        confirmed_holder=found["family"]["held_by"],
        holder=typed.get("held_by", ""),
        holders=_list_holders(page),
        at=at,
        faults=faults,
        rules=_list_rules(page),
        types=[(code, page.translate.pick(name)) for code, name in found["types"].items()],
        record_types=[(code, page.translate.pick(name)) for code, name in found["record_types"].items()],
        effects=[(effect, page.translate.word("result-effect", effect)) for effect in EFFECTS],
    )
