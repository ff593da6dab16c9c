"""The saved answers of a draft that the app keeps on the phone, to show them in the form that works without a network
(`gateway.pages.app.offline`)."""

from __future__ import annotations

from typing import Any, TypedDict

from chassis.domain.responses.drafts import DraftView, SavedDraft
from gateway.auth.channels import APP_CHANNEL
from gateway.pages.forms.field_names import html_name
from gateway.pages.forms.fields import posted_values
from gateway.web.page import Page
from onehall.contracts.questions import Form

ALWAYS_KNOWN = ("name", "identity-document", "id-number", "phone", "mail", "birth-date")
"""The facts (`x-known`) about a person that their account supplies. The form that the app shows without a network does
not ask for them, because they are filled in as soon as there is a network."""


class OfflineCopy(TypedDict):
    """`gateway/static/app/device.js` stores it. `base` is the draft's revision."""

    id: str
    item: str
    version: int
    base: int
    fields: dict[str, list[str]]


def without_known(item: dict[str, Any]) -> dict[str, Any]:
    fields = item["form"]["properties"]
    layout = [
        part | {"fields": [name for name in part["fields"] if fields[name].get("x-known") not in ALWAYS_KNOWN]}
        for part in item["layout"]
    ]
    return item | {"layout": [part for part in layout if part["fields"]]}


def make_offline_copy(page: Page, item: dict[str, Any], draft: DraftView | SavedDraft) -> OfflineCopy | None:
    """Return the answers that the offline form asks for, and no others. Only the app keeps a copy, and only of the
    visitor's own draft."""
    if page.channel is not APP_CHANNEL or page.acting is not None:
        return None
    groups = {group.name for group in Form.of(item).groups}
    fields = {}
    for name, answer in draft["form"].items():
        question = item["form"]["properties"].get(name)
        if question is None or name in groups or question.get("x-known") in ALWAYS_KNOWN:
            continue
        fields[html_name(name)] = posted_values(answer if isinstance(answer, list) else [answer])
    return OfflineCopy(
        id=draft["id"], item=item["code"], version=item.get("version", 0), base=draft["revision"], fields=fields
    )
