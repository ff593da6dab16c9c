"""One service's ready-made form and other additions, beside a preview of its form and its result."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Final
from urllib.parse import urlencode

from starlette.datastructures import FormData, QueryParams
from starlette.responses import RedirectResponse, Response

from chassis.domain.for_whom import ITEM_RELATIONS
from chassis.domain.responses.service_additions import KEPT_FORM, MAX_HINT, Choices
from gateway.http.content_security_policy import EDITOR_POLICY
from gateway.http.lazy_routes import Router
from gateway.pages.additions.refusals import describe_conflict, describe_mistake, describe_refusals
from gateway.pages.department.item_opening import Count
from gateway.pages.item_editor.preview import render_preview
from gateway.rpc.methods import cases
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import ActionNotAllowed, InvalidInput

HERE: Final = "/department/additions"
router = Router(prefix=HERE)

_VIEWS: Final = ("form", "result")
_MATERIAL: Final = "material-"
_NEED: Final = "need-"
"""Such a field is empty, `_OPTIONAL`, or the number of the material's group."""
_OPTIONAL: Final = "optional"
_LISTS_OF_MATERIALS: Final = ("replaced", "signed", "optional", "alternatives")


@router.get("/{code:code}")
async def show_additions(page: ThisPage, code: str, form: str | None = None, saved: Count = 0) -> Response:
    return await _show(page, code, form, saved=saved)


@router.post("/{code:code}")
async def save_additions(page: ThisPage, code: str) -> Response:
    posted = await page.form()
    _ = page.signed_in
    choices = _read_choices(posted)
    try:
        if "take_back" in posted:
            saved = await page.call(cases.take_back_service_additions, code)
        elif "confirm" in posted:
            saved = await page.call(cases.confirm_service_additions, code, choices, text_in(posted, "revision"))
        else:
            return await _show(page, code, choices["form"], posted)
    except ActionNotAllowed as error:
        return await _show(page, code, None, faults=[describe_conflict(error, page.translate)])
    except InvalidInput as error:
        if mistake := describe_mistake(error, page.translate):
            return await _show(page, code, choices["form"], posted, faults=[mistake])
        return await _show(page, code, None, faults=[page.translate("additions.changed")])
    if faults := describe_refusals(saved["refusals"], page.translate):
        kept = None if saved["count"] else posted
        return await _show(page, code, choices["form"], kept, faults=faults, saved=saved["count"])
    return RedirectResponse(f"{HERE}/{code}?form={KEPT_FORM}&saved={saved['count']}", 303)


@router.get("/{code:code}/preview/{view}")
@router.post("/{code:code}/preview/{view}")
async def preview_additions(page: ThisPage, code: str, view: str) -> Response:
    choices = _read_choices(page.request.query_params)

    async def load(answers: dict[str, Any] | None) -> Any:
        return await page.call_as_oneself(cases.get_additions_preview, code, view, choices, answers)

    return await render_preview(page, view, load, _VIEWS, _write_choices(choices))


async def _show(
    page: Page, code: str, form: str | None, posted: FormData | None = None, faults: Sequence[str] = (), saved: int = 0
) -> Response:
    found = await page.call(cases.get_service_additions, code, form)
    if posted is not None:
        found["choices"] = _read_choices(posted)
        found["revision"] = text_in(posted, "revision")
    translate = page.translate
    forms = [(value, translate.pick(name)) for value, name in found["library"].items()]
    if kept := found["kept_form"]:
        forms.insert(0, (KEPT_FORM, translate("additions.kept", name=dict(forms).get(kept, kept))))
    response = page.render(
        "additions/service.html",
        409 if faults else 200,
        code=code,
        found=found,
        forms=forms,
        photos=[(value, translate.pick(name)) for value, name in found["photos"].items()],
        relations=[(relation, translate.word("item-relation", relation)) for relation in ITEM_RELATIONS],
        other_effects=[(effect, translate.word("result-effect", effect)) for effect in found["other_effects"]],
        needs=_write_needs(found["choices"]),
        need_options=_list_need_options(page, len(found["adjustable"])),
        max_hint=MAX_HINT,
        preview_url=f"{HERE}/{code}/preview/form?{_write_choices(found['choices'])}",
        errors=[("#additions", fault) for fault in faults],
        saved=saved,
    )
    response.headers["Content-Security-Policy"] = EDITOR_POLICY
    return response


def _read_choices(fields: FormData | QueryParams) -> Choices:
    materials = {name.removeprefix(_MATERIAL): fields[name] for name in fields if name.startswith(_MATERIAL)}
    needs = {name.removeprefix(_NEED): str(fields[name]) for name in fields if name.startswith(_NEED)}
    groups: dict[str, list[str]] = {}
    for code, need in needs.items():
        if need not in ("", _OPTIONAL):
            groups.setdefault(need, []).append(code)
    return Choices(
        form=str(fields.get("form", "")),
        asked=[str(name) for name in fields.getlist("asked")],
        confirms_effect="confirms_effect" in fields,
        replaced=[code for code, way in materials.items() if way in ("online", "signed")],
        signed=[code for code, way in materials.items() if way == "signed"],
        photo=str(fields.get("photo", "")),
        by_post="by_post" in fields,
        relations=[str(relation) for relation in fields.getlist("relations")],
        other_effect=str(fields.get("other_effect", "")),
        subject_hint=str(fields.get("subject_hint", "")),
        is_about_applicant_only="is_about_applicant_only" in fields,
        optional=[code for code, need in needs.items() if need == _OPTIONAL],
        alternatives=[groups[number] for number in sorted(groups, key=lambda number: number.zfill(3))],
    )


def _write_choices(choices: Choices) -> str:
    fields = {name: value for name, value in choices.items() if value and name not in _LISTS_OF_MATERIALS}
    for code in choices["replaced"]:
        fields[_MATERIAL + code] = "signed" if code in choices["signed"] else "online"
    for code, need in _write_needs(choices).items():
        fields[_NEED + code] = need
    return urlencode(fields, doseq=True)


def _write_needs(choices: Choices) -> dict[str, str]:
    needs = dict.fromkeys(choices["optional"], _OPTIONAL)
    for number, group in enumerate(choices["alternatives"], 1):
        needs |= dict.fromkeys(group, str(number))
    return needs


def _list_need_options(page: Page, materials: int) -> list[tuple[str, str]]:
    numbers = range(1, materials // 2 + 1)
    groups = [(str(number), page.translate("additions.need-group", number=number)) for number in numbers]
    return [(_OPTIONAL, page.translate("additions.need-optional")), *groups]
