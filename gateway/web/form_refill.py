"""Repopulates a form with what somebody had typed, by rewriting the page's HTML. This works on any page, without
scripts."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from urllib.parse import urlsplit

from gateway.web.form_parser import CHOSEN, ParsedPage, Tag, apply_changes, is_skipped, show

Typed = Sequence[tuple[str, str]]

BASE = frozenset({"base", "revision", "_read", "_last_read"})
"""The names of hidden fields in forms that several people can edit. They say which revision of the text was opened, and
contain checksums of its fields (see `gateway.web.edit_conflicts`).

With them, the page finds out what others have saved since, and asks about it.
"""

VERSION = "version"
"""The name of a hidden field with a revision. In a form with checksums, it is the revision that was opened for editing.
In any other form, it is the revision that the page shows now."""

OF_QUESTIONS = BASE | {
    "_for_whom",
    *("acting", "back", "begun_offline", "idempotency_key", "item", "item_version", "later", "leave", "wish"),
}
"""The names of hidden fields and buttons in forms with the questions of a service item. Departments choose the names of
their questions, so these forms have as few names of ours as possible."""

NOT_TYPED = OF_QUESTIONS | {
    VERSION,
    # on what somebody acts
    *("department", "encounter", "handler", "id", "instead_of", "key", "kind", "number", "place", "ratings"),
    *("rectification", "reference", "region", "request", "subscription", "topic", "user_code", "what", "which"),
    *("document", "edited", "event", "line", "queue", "service", "ticket", "unread_section"),
    # where somebody is, and from which page they come
    *("acted", "after", "asked_at", "assigned", "awaited", "cursor", "latitude", "left", "longitude", "next"),
    *("found", "older", "seen_at", "shown", "were_published"),
    # buttons
    *("act", "action", "begin", "change", "correct", "day", "decision", "delivery", "despite", "do", "does", "draft"),
    *("close", "demo", "newer", "outcome", "rate", "remove", "reply", "show", "sure", "use-colour"),
    *("confirm", "form", "situations", "state", "tick_all"),
    *("no_link", "publish", "resume", "revisit", "stop", "take_back"),
    *("asks_situations", "chat", "failed", "split"),
}
"""The names of hidden fields and buttons on our pages. Nobody has typed their values, so they are not shown to people
as something that they have typed."""


def fill_in(html: str, sent_to: str, typed: Typed, besides: str = "") -> tuple[str, list[str]]:
    """Fill in a form of the page again. `typed` has the values that somebody had typed, and `sent_to` is the path to
    which they had posted them. Return the new page, and the values for which it has no field any more.

    Hidden fields keep the values of the page. Passwords, codes and files are never filled in. `besides` is HTML to add
    to the form.
    """
    page = ParsedPage(html)
    form = _form_of(page, sent_to, typed)
    posted = {name for name, _ in typed}
    base = BASE | {VERSION} if "_read" in posted else BASE
    values = defaultdict(list)
    for name, value in typed:
        values[name].append(value)
    controls = [each for each in page.controls if each.form == form and each.attributes.get("name")]
    placed = set()
    left = dict(values)
    for control in controls:
        name = control.attributes["name"] or ""
        if name in base and base & posted:
            # a field that was not posted stays empty: the new text's checksums would hide a conflict
            control.attributes["value"] = values[name][0] if values[name] else ""
        if is_skipped(control):
            continue
        if _fill(control, values, left):
            placed.add(control)
        left[name] = left.get(name, [])[1:] if control.kind not in (*CHOSEN, "select") else []
    for control in placed:
        show(control)
    for control in filter(is_skipped, controls):
        # these values were not typed, or are not stored. For a file, some browsers send its name
        left.pop(control.attributes["name"] or "", None)
    added = [(page.forms[form].end, besides)] if form in page.forms else []
    return apply_changes(html, added, controls), _texts(
        [(name, value) for name, texts in left.items() for value in texts], typed
    )


def _fill(control: Tag, values: dict[str, list[str]], left: dict[str, list[str]]) -> bool:
    """Put the typed value into a field, checkbox or list. Return whether it now shows something that somebody has typed
    or chosen."""
    name = control.attributes["name"] or ""
    if control.kind in CHOSEN:
        is_on = (control.attributes.get("value") or "on") in values.get(name, ())
        control.tick("checked", is_on=is_on)
        return is_on
    if not left.get(name):
        return False
    if control.name == "select":
        for option in control.options:
            option.tick("selected", is_on=option.attributes.get("value") in values[name])
    elif control.name == "textarea":
        control.text = left[name][0]
    else:
        control.attributes["value"] = left[name][0]
    return bool(left[name][0])


def _form_of(page: ParsedPage, sent_to: str, typed: Typed) -> str | None:
    """Return the key of the form on the page that is posted to the path `sent_to`. If there are several, prefer the one
    with the button that was pressed, and then the one with most of the typed fields."""
    pressed, names = set(typed), {name for name, _ in typed}
    scores: dict[str, int] = defaultdict(int)
    for key, form in page.forms.items():
        if (form.attributes.get("method") or "").lower() == "post" and _is_like(form.attributes.get("action"), sent_to):
            scores[key] += 1
    for control in page.controls:
        if _is_like(control.attributes.get("formaction"), sent_to):
            scores[control.form] += 1
    for control in page.controls:
        name, value = control.attributes.get("name") or "", control.attributes.get("value") or ""
        if control.form in scores:
            scores[control.form] += 100 * (control.name == "button" and (name, value) in pressed) + (name in names)
    return max(scores, key=lambda key: scores[key], default=None)


def _is_like(url: str | None, sent_to: str) -> bool:
    return urlsplit(url or "").path == sent_to


def leftover(typed: Typed) -> list[str]:
    """Return the texts that somebody has typed. The values of hidden fields and buttons, which our pages put into their
    forms, are left out."""
    return _texts(typed, typed)


def _texts(some: Typed, form: Typed) -> list[str]:
    """Return the texts in `some` that a person has typed. `some` is a part of the posted `form`."""
    has_questions = any(name in ("base", "item_version") for name, _ in form)
    given = OF_QUESTIONS if has_questions else NOT_TYPED
    return [value for name, value in some if value.strip() and name not in given and not name.startswith("_")]
