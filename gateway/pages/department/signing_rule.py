"""The office's rule for review and signature. Its officers read it here, and its supervisors change it."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Annotated, Final

from fastapi import HTTPException, Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.signing_rules import RuleChoice, SigningRuleView
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases, identity
from gateway.web.edit_conflicts import revision_read
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import Fault, InvalidInput, TextChanged

HERE: Final = "/department/signing"
_LEVELS: Final = {"1": 1, "2": 2, "3": 3}
_ALONE: Final = 1
_NOBODY_NAMED: Final = {"signers": "signing-rule.error-signers", "reviewers": "signing-rule.error-reviewers"}
_OWN_LEVEL: Final = "service."
"""The beginning of the name of a field that holds a service's own level."""

router = Router(prefix=HERE)


@router.get("")
async def show_signing_rule(page: ThisPage, done: Annotated[str, Query(max_length=10)] = "") -> Response:
    return await _show(page, done="saved" if done == "saved" else "")


@router.post("")
async def save_signing_rule(page: ThisPage) -> Response:
    posted = await page.form()
    choice = _read_choice(posted)
    added = _list_values(posted, "added")
    if added and text_in(posted, "added_level") not in _LEVELS:
        return await _show(page, posted, {"added_level": page.translate("signing-rule.error-level")})
    for code in added:
        choice["services"][code] = _LEVELS[text_in(posted, "added_level")]
    for code in text_in(posted, "immediate").split():
        choice["services"].setdefault(code, _ALONE)
    try:
        await page.call_as_oneself(cases.save_signing_rule, revision_read(posted), choice)
    except InvalidInput as invalid:
        return await _show(page, posted, _describe_faults(page, invalid.faults))
    except TextChanged:
        return await _show(page, done="changed")
    return RedirectResponse(f"{HERE}?done=saved", 303)


def _read_choice(posted: FormData) -> RuleChoice:
    if text_in(posted, "level") not in _LEVELS:
        raise HTTPException(400)
    services = {}
    for name in posted:
        if name.startswith(_OWN_LEVEL) and text_in(posted, name) in _LEVELS:
            services[name.removeprefix(_OWN_LEVEL)] = _LEVELS[text_in(posted, name)]
    return RuleChoice(
        level=_LEVELS[text_in(posted, "level")],
        reviewers=_list_values(posted, "reviewers"),
        signers=_list_values(posted, "signers"),
        services=services,
    )


def _list_values(posted: FormData, name: str) -> list[str]:
    return [value for value in posted.getlist(name) if isinstance(value, str)]


def _describe_faults(page: Page, faults: list[Fault]) -> dict[str, str]:
    messages = {}
    for fault in faults:
        field = fault["pointer"].removeprefix("/")
        if fault["rule"] == "required":
            messages[field] = page.translate(_NOBODY_NAMED[field])
        elif fault["rule"] == "other":
            messages[field] = page.translate("signing-rule.error-same-person")
        else:
            messages[field] = page.translate("signing-rule.error-outdated")
    return messages


async def _show(
    page: Page, posted: FormData | None = None, errors: dict[str, str] | None = None, done: str = ""
) -> Response:
    """A form that comes back with errors keeps its revision, so that it cannot overwrite a colleague's change."""
    rule = await page.call_as_oneself(cases.get_signing_rule, page.signed_in.name)
    if rule["unnamed"]:
        _add_names(rule, await page.call_as_oneself(identity.get_staff_names, rule["unnamed"]))
    choice, revision, status = rule["choice"], rule["revision"], 200
    if posted:
        choice, revision, status = _read_choice(posted), revision_read(posted), 422
    if done == "changed":
        status = 412
    sent = posted or FormData()
    return page.render(
        "department/signing_rule.html",
        status,
        rule=rule,
        choice=choice,
        revision=revision,
        added=_list_values(sent, "added"),
        added_level=text_in(sent, "added_level"),
        leaves_immediate=bool(text_in(sent, "immediate")),
        errors=errors or {},
        done=done,
    )


def _add_names(rule: SigningRuleView, names: Mapping[str, str]) -> None:
    """Replace the accounts of colleagues who have never opened a worklist."""

    def name_all(people: list[str]) -> list[str]:
        return [names.get(person) or person for person in people]

    for officer in rule["officers"]:
        officer["name"] = names.get(officer["name"]) or officer["name"]
    for entry in rule["log"]:
        entry["reviewers"] = name_all(entry["reviewers"])
        entry["signers"] = name_all(entry["signers"])
    rule["gone"] = name_all(rule["gone"])
