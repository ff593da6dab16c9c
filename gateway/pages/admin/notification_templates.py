"""The pages on which operators change the notification templates, for each event, channel and language."""

from __future__ import annotations

from typing import Annotated, Any, Final
from urllib.parse import urlencode

from fastapi import Query
from starlette.datastructures import FormData
from starlette.responses import RedirectResponse, Response

from gateway.http.lazy_routes import Router
from gateway.i18n import LANGUAGES
from gateway.rpc.methods import notify
from gateway.web.edit_conflicts import CHECKSUMS_FIELD, MergeResult, checksums_of, merge
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts import typed
from onehall.contracts.errors import InvalidInput, NotFound, TextChanged

router = Router(prefix="/operator/texts")

HERE: Final = "/operator/texts"
CHANNELS: Final = ("", "inbox", "mail", "sms")
"""The channels for which a message can have a text of its own. The empty name stands for all channels that have
none."""

MAX_NUMBER_LENGTH: Final = 40
MAX_DIGITS: Final = 9

SHIPPED: Final = 0
"""The version number of the original text, which comes with the release. Texts that operators have saved have higher
numbers."""

FIELDS: Final = tuple(
    name
    for language in LANGUAGES
    for name in (f"texts-{language}-subject", f"texts-{language}-body", f"approved-{language}")
)

Channel = Annotated[str, Query(max_length=20)]


@router.get("")
async def list_texts(page: ThisPage) -> Response:
    return page.render("admin/notification_templates.html", template_list=await page.call(notify.list_texts))


@router.get("/{event}")
async def show_text(page: ThisPage, event: str, channel: Channel = "") -> Response:
    return await _page(page, event, channel if channel in CHANNELS else "")


async def _page(
    page: Page,
    event: str,
    channel: str,
    status: int = 200,
    posted: FormData | None = None,
    errors: dict[str, str] | None = None,
    preview: dict[str, Any] | None = None,
    *,
    is_newer: bool = False,
) -> Response:
    """Respond with the page for editing the text of a message. `is_newer` says that somebody else has saved a version
    since the `posted` form was opened."""
    known = await page.call(notify.get_text, event, channel)
    channels = known["channels"]
    if channel not in channels and posted is None:
        channel = channels[0]
        known = await page.call(notify.get_text, event, channel)
    now, newest = _fields_of(known), max((each["version"] for each in known["versions"]), default=SHIPPED)
    merged = MergeResult(_typed(posted) if posted else now)
    if posted and is_newer:
        merged = merge(merged.typed, now, posted)
    version, checksums = str(newest), checksums_of(now)
    if posted and not is_newer:
        version, checksums = text_in(posted, "version"), text_in(posted, CHECKSUMS_FIELD)
    return page.render(
        "admin/notification_template.html",
        status,
        event=event,
        channel=channel,
        channels=channels,
        typed=merged.typed,
        changed=merged if is_newer else None,
        labels={name: _label_of(name, page) for name in merged.changed},
        version=version,
        marks=checksums,
        fields=known["fields"],
        versions=known["versions"],
        in_use=known["in_use"],
        shared=known["shared"],
        overriding=known["overriding"],
        is_converted="converted" in page.request.query_params,
        unchanged=page.request.query_params.getlist("unchanged"),
        faults=errors or {},
        preview=preview,
        number=text_in(posted, "number")[:MAX_NUMBER_LENGTH] if posted else "",
        done=page.request.query_params.get("done", ""),
    )


@router.post("/{event}")
async def change_text(page: ThisPage, event: str, channel: Channel = "") -> Response:
    form = await page.form()
    url = f"{HERE}/{event}?channel={channel}"
    action = text_in(form, "do")
    if action == "publish":
        seen = _version_in(form, "instead_of") or SHIPPED
        try:
            await page.call(notify.publish_text, event, channel, _version_in(form, "version"), seen)
        except TextChanged:
            return await _page(page, event, channel, 412, errors={"versions": page.translate("meanwhile.published")})
        return RedirectResponse(f"{url}&done=published", 303)
    posted = _posted(form)
    try:
        if action == "preview":
            number = posted["number"] or None
            preview = await page.call(notify.preview_text, event, channel, posted["texts"], number)
            return await _page(page, event, channel, posted=form, preview=preview)
        read = _version_in(form, "version") or SHIPPED
        saved = await page.call(notify.save_text, event, channel, posted["texts"], posted["approved"], read)
    except TextChanged:
        return await _page(page, event, channel, 412, form, is_newer=True)
    except InvalidInput as error:
        errors = {
            field_error["pointer"].strip("/").replace("/", "-"): describe_error(field_error, page.translate)
            for field_error in error.faults
        }
        return await _page(page, event, channel, 422, form, errors)
    result = [("unchanged", language) for language in saved["unchanged"]]
    if saved["is_converted"]:
        result.append(("converted", "1"))
    done = "saved"
    if action == "test":
        obstacle = await page.call(notify.send_test_text, event, channel, saved["version"], posted["number"] or None)
        done = obstacle or "sent"
    return RedirectResponse(f"{url}&{urlencode([*result, ('done', done)])}", 303)


def _version_in(form: FormData, name: str) -> int | None:
    """Return the version number in a posted field. An empty field stands for the original text of the release: then
    return `None`."""
    version = text_in(form, name)
    if version and not (version.isdecimal() and len(version) <= MAX_DIGITS):
        raise NotFound("text", "")
    return int(version) if version else None


def _typed(form: FormData) -> dict[str, str]:
    return {name: text_in(form, name) for name in FIELDS}


def _label_of(name: str, page: Page) -> str:
    kind, *rest = name.split("-")
    language = "-".join(rest if kind == "approved" else rest[:-1])
    return f"{page.translate('texts.approved' if kind == 'approved' else f'texts.{rest[-1]}')} ({LANGUAGES[language]})"


def _fields_of(template: dict[str, Any]) -> dict[str, str]:
    """Return a saved text as values for the fields of the form."""
    texts = {
        f"texts-{language}-{part}": text
        for language, parts in template["texts"].items()
        for part, text in parts.items()
    }
    approved = {
        f"approved-{language}": ", ".join(f"{provider}={template}" for provider, template in pairs.items())
        for language, pairs in template["approved"].items()
    }
    return dict.fromkeys(FIELDS, "") | texts | approved


def _posted(form: FormData) -> dict[str, Any]:
    texts = {
        language: {part: text_in(form, f"texts-{language}-{part}") for part in ("subject", "body")}
        for language in LANGUAGES
    }
    approved = {language: _pairs(text_in(form, f"approved-{language}")) for language in LANGUAGES}
    return {
        "texts": texts,
        "approved": approved,
        "number": typed.case_number(text_in(form, "number"))[:MAX_NUMBER_LENGTH],
    }


def _pairs(text: str) -> dict[str, str]:
    """Read the templates that somebody has typed for the providers of text messages, such as `tencent=1110,
    aliyun=SMS_1`. A part without a provider's name is kept, so that the service says what is wrong."""
    parts = (part.partition("=") for part in text.replace("，", ",").split(",") if part.strip())
    return {name.strip(): value.strip() for name, _, value in parts}
