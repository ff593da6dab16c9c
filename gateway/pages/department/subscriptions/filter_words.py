"""A subscription's filter in words."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Any

from gateway import city
from gateway.web.event_words import list_event_groups
from gateway.web.page import Page
from onehall.contracts.event_catalogue import EVENT_TYPES, Audience
from onehall.contracts.filters import ANY


def describe_filter(
    page: Page, parts: Mapping[str, Sequence[str]], item_names: Mapping[str, Any]
) -> dict[str, list[str]]:
    """Return the parts of a filter in words, in the order in which pages show them. A part that is `*` is empty."""
    word: dict[str, Callable[[str], str]] = {
        "types": partial(page.word, "event"),
        "departments": partial(_describe_department, page),
        "items": lambda code: page.translate.pick(item_names.get(code, code)),
        "kinds": partial(page.translate.word, "kind"),
        # a filter compares whole codes, so a county is without its townships
        "regions": lambda code: page.translate("public-figures.own", region=page.translate.word("region", code)),
    }
    return {part: [word[part](value) for value in parts[part] if value != ANY] for part in word}


def _describe_department(page: Page, code: str) -> str:
    name = partial(page.translate.word, "department")
    entry = city.current().department(code)
    if entry and entry.get("closed") and entry.get("successor"):
        return page.translate("subscription.handed-over", department=name(code), successor=name(entry["successor"]))
    return name(code)


def describe_wildcard(page: Page, parts: Mapping[str, Sequence[str]], owner: str) -> str:
    """Say which events the type `*` stands for in this filter, by naming those that it leaves out."""
    translate = page.translate
    has_own_requests = owner in parts["departments"] or ANY in parts["departments"]
    left_out = []
    for group in list_event_groups(translate):
        for event_type in group.types:
            is_request = EVENT_TYPES[event_type.name].audience is Audience.SOURCE
            if not event_type.is_in_wildcard or (is_request and not has_own_requests):
                left_out.append(event_type.title)
    return translate("subscription.all-except", types=translate("list.separator").join(left_out))
