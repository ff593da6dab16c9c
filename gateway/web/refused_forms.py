"""Keeps what somebody has entered in a form that comes back with an error.

A page that shows the stored values again would silently undo the entries, and the next press would save nothing. So the
entries are put into the finished page, whatever its route has passed to the template. Passwords, codes and secrets are
left out.

Only the very form that was sent is filled in. If its hidden fields have changed, it is about something else, or about a
newer revision, whose fields the page has merged with the entries (`gateway.web.edit_conflicts`).
"""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass
from html import unescape
from typing import Final
from urllib.parse import unquote, urlsplit

from fastapi import Request
from starlette.datastructures import FormData

from gateway.web.form_parser import CHOSEN, ParsedPage, Tag, apply_changes, is_skipped, show
from gateway.web.form_recovery import SECRET_NAMES
from gateway.web.form_refill import BASE, VERSION

_CONFLICTS: Final = (409, 412)
_REVISIONS: Final = BASE | {VERSION, "_version", "_revision", "item_version", "sealed_table"}
"""Hidden fields that say which state of a text, a case or an imported table the other fields show."""
_IDEMPOTENCY_KEYS: Final = ("key", "idempotency_key")
_ERROR_SUMMARY: Final = 'class="govuk-error-summary"'


@dataclass(frozen=True, slots=True)
class Submission:
    """A form as the browser has sent it."""

    method: str
    path: str
    query: str
    entries: FormData

    def has(self, control: Tag) -> bool:
        values = self.entries.getlist(control.field_name) or [""]
        return _normalise(control.value) in map(_normalise, values)


def with_entries(html: str, request: Request, status: int) -> str:
    """Return the response to a refused form with the entries in it. Any other page is returned as it is."""
    if request.method == "POST" and (status >= 400 or _ERROR_SUMMARY in html):
        sent = getattr(request.state, "posted", None)
    elif status == 422 and request.query_params:
        sent = FormData([*request.query_params.multi_items()])
    else:
        return html
    if sent is None:
        return html
    submission = Submission(request.method.lower(), request.url.path, request.url.query, sent)
    return _fill_form(html, submission, is_conflict=status in _CONFLICTS)


def _fill_form(html: str, submission: Submission, *, is_conflict: bool) -> str:
    controls = _find_form(ParsedPage(html), submission)
    if is_conflict and any(control.field_name in _REVISIONS for control in controls):
        return html
    groups: dict[str, list[Tag]] = defaultdict(list)
    for control in controls:
        # a tick may confirm what has changed since, so after a conflict only the page can keep it
        if _is_entered(control) and not (is_conflict and control.kind == "checkbox"):
            groups[control.field_name].append(control)
    changed: list[Tag] = []
    for name, group in groups.items():
        values = [_normalise(value) for value in submission.entries.getlist(name)]
        _remove_hidden_values(values, name, controls)
        changed += _fill_group(html, group, values)
    for control in changed:
        show(control)
    return apply_changes(html, [], changed)


def _find_form(page: ParsedPage, submission: Submission) -> list[Tag]:
    """Return the fields and buttons of the form that was sent, or none if the page does not have it."""
    by_form: dict[str, list[Tag]] = defaultdict(list)
    for control in page.controls:
        by_form[control.form].append(control)
    best: list[Tag] = []
    best_score = 0
    for key, form in page.forms.items():
        controls = by_form[key]
        score = _score_target(form, controls, submission)
        if not score or _is_another_form(controls, submission) or _lacks_texts(controls, submission):
            continue
        for control in controls:
            score += _score_control(control, submission)
        # the later one wins a tie, because the frame's search box comes before the content
        if score >= best_score:
            best, best_score = controls, score
    return best


def _score_target(form: Tag, controls: list[Tag], submission: Submission) -> int:
    """Return 0 if the form is sent elsewhere, 1 if it is sent to the same path, and 2 if the query is the same, too."""
    if (form.attributes.get("method") or "get").lower() != submission.method:
        return 0
    urls = [form.attributes.get("action") or submission.path]
    urls += filter(None, (control.attributes.get("formaction") for control in controls))
    score = 0
    for target in map(urlsplit, urls):
        if not target.netloc and unquote(target.path) in ("", submission.path):
            score = max(score, 1 + (target.query == submission.query))
    return score


def _score_control(control: Tag, submission: Submission) -> int:
    if control.field_name not in submission.entries:
        return 0
    if control.kind in ("hidden", "button"):
        return 100 * submission.has(control)
    return 1


def _is_another_form(controls: list[Tag], submission: Submission) -> bool:
    """Whether a hidden field or the pressed button shows that this form was not sent."""
    buttons: list[Tag] = []
    entered = {control.field_name for control in controls if control.kind != "button"}
    for control in controls:
        if control.kind == "hidden" and _is_identifying(control) and not submission.has(control):
            return True
        if control.kind == "button" and control.field_name in submission.entries.keys() - entered:
            buttons.append(control)
    return bool(buttons) and not any(map(submission.has, buttons))


def _lacks_texts(controls: list[Tag], submission: Submission) -> bool:
    """Whether the form has text fields, of which none was sent. Browsers also send empty ones."""
    names = set()
    for control in controls:
        if _is_entered(control) and control.kind not in (*CHOSEN, "select"):
            names.add(control.field_name)
    return bool(names) and names.isdisjoint(submission.entries)


def _is_identifying(hidden: Tag) -> bool:
    """Whether a hidden field says what its form is about. Other hidden fields can be new on each page."""
    name = hidden.field_name
    if name in _REVISIONS:
        return True
    if not name or name.startswith("_") or name in _IDEMPOTENCY_KEYS:
        return False
    return not (hidden.is_disabled or SECRET_NAMES.search(name))


def _is_entered(control: Tag) -> bool:
    if not control.field_name or is_skipped(control) or SECRET_NAMES.search(control.field_name):
        return False
    # this tick signs the answers above it, which may have changed
    if "data-for-answers" in control.attributes:
        return False
    # the file may have come with this very request, so the form that was sent had no tick for it
    if "data-uploaded" in control.attributes:
        return False
    # at the counter, the next person sees the screen, and a card reader would add their ID number to the wrong one
    return not (control.is_disabled or "data-confidential" in control.attributes)


def _remove_hidden_values(values: list[str], name: str, controls: list[Tag]) -> None:
    for control in controls:
        if control.kind == "hidden" and control.field_name == name and control.value in values:
            values.remove(control.value)


def _fill_group(html: str, group: list[Tag], values: list[str]) -> list[Tag]:
    """Put the values into the fields that share a name, and return the fields that have changed."""
    changed = []
    remaining = list(values)
    for control in group:
        if control.kind in CHOSEN:
            is_changed = _tick(control, group, values)
        elif control.kind == "select" and "multiple" in control.attributes:
            is_changed = _select(control, values)
        elif not remaining:
            continue
        elif control.kind == "select":
            is_changed = _select(control, [remaining.pop(0)])
        else:
            is_changed = _type(html, control, remaining.pop(0))
        if is_changed:
            changed.append(control)
    return changed


def _tick(control: Tag, group: list[Tag], values: list[str]) -> bool:
    if control.kind == "radio" and not any(radio.value in values for radio in group):
        return False
    is_on = control.value in values
    was_on = "checked" in control.attributes
    control.tick("checked", is_on=is_on)
    return is_on != was_on


def _select(control: Tag, values: list[str]) -> bool:
    if not any(option.value in values for option in control.options):
        return False
    shown = [option for option in control.options if "selected" in option.attributes]
    if "multiple" not in control.attributes:
        shown = shown[-1:] or control.options[:1]
    if [option.value for option in shown] == values:
        return False
    for option in control.options:
        option.tick("selected", is_on=option.value in values)
    return True


def _type(html: str, control: Tag, value: str) -> bool:
    if control.kind == "textarea":
        shown = unescape(html[control.end : control.inner_end])
        control.text = value
    else:
        shown = control.value
        control.attributes["value"] = value
    return _normalise(shown).strip() != value.strip()


def _normalise(value: object) -> str:
    return str(value).replace("\r\n", "\n").replace("\x00", "")
