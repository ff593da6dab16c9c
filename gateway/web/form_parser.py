"""Finds the forms and fields in a rendered page, and writes changed fields back into it."""

from __future__ import annotations

import re
from dataclasses import dataclass, field
from html import escape
from html.parser import HTMLParser

CHOSEN = ("radio", "checkbox")
_SKIPPED_TYPES = ("submit", "button", "image", "reset", "file", "password", "hidden")
_CODE = "one-time-code"


@dataclass(eq=False)
class Tag:
    """An HTML tag and its position in the page. Its `attributes` can be changed before the page is written again. For a
    text area, `inner_end` is the end of its text."""

    name: str
    attributes: dict[str, str | None]
    start: int
    end: int
    form: str = ""
    ancestors: tuple[Tag, ...] = ()
    options: list[Tag] = field(default_factory=list)
    inner_end: int = 0
    text: str | None = None

    @property
    def kind(self) -> str:
        return self.attributes.get("type") or "text" if self.name == "input" else self.name

    @property
    def field_name(self) -> str:
        return self.attributes.get("name") or ""

    @property
    def value(self) -> str:
        if self.kind in CHOSEN and "value" not in self.attributes:
            return "on"
        return self.attributes.get("value") or ""

    @property
    def is_disabled(self) -> bool:
        return any("disabled" in tag.attributes for tag in (self, *self.ancestors))

    def __str__(self) -> str:
        attributes = (name if value is None else f'{name}="{escape(value)}"' for name, value in self.attributes.items())
        return f"<{' '.join((self.name, *attributes))}>"

    def tick(self, attribute: str, *, is_on: bool) -> None:
        self.attributes.pop(attribute, None)
        if is_on:
            self.attributes[attribute] = None


class ParsedPage(HTMLParser):
    def __init__(self, html: str) -> None:
        super().__init__()
        self.forms: dict[str, Tag] = {}
        self.controls: list[Tag] = []
        self._lines = [0, *(found.end() for found in re.finditer("\n", html))]
        self._ancestors: list[Tag] = []
        self._open = ""
        self.feed(html)
        self.close()

    def _offset(self) -> int:
        line, column = self.getpos()
        return self._lines[line - 1] + column

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        start = self._offset()
        made = Tag(tag, dict(attrs), start, start + len(self.get_starttag_text() or ""))
        if tag == "form":
            self._open = made.attributes.get("id") or f"#{start}"
            self.forms[self._open] = made
        elif tag in ("details", "fieldset"):
            self._ancestors.append(made)
        elif tag == "option" and self.controls:
            self.controls[-1].options.append(made)
        elif tag in ("input", "textarea", "select", "button"):
            made.form, made.ancestors = made.attributes.get("form") or self._open, tuple(self._ancestors)
            self.controls.append(made)

    def handle_endtag(self, tag: str) -> None:
        if tag == "form":
            self._open = ""
        elif tag in ("details", "fieldset") and self._ancestors:
            self._ancestors.pop()
        elif tag == "textarea" and self.controls:
            self.controls[-1].inner_end = self._offset()


def is_skipped(control: Tag) -> bool:
    return control.kind in _SKIPPED_TYPES or control.attributes.get("autocomplete") == _CODE


def show(control: Tag) -> None:
    """Make a field visible: open the collapsed parts of the page around it, and show the question that it belongs
    to."""
    for each in control.ancestors:
        if each.name == "details":
            each.tick("open", is_on=True)
        elif "data-show-if" in each.attributes:
            each.tick("hidden", is_on=False)
            each.tick("disabled", is_on=False)


def apply_changes(html: str, added: list[tuple[int, str]], controls: list[Tag]) -> str:
    ancestors = {each for control in controls for each in control.ancestors}
    changes = [(offset, offset, text) for offset, text in added]
    for tag in (*controls, *ancestors, *(option for control in controls for option in control.options)):
        changes.append((tag.start, tag.end, str(tag)))
        if tag.text is not None:
            # HTML parsers drop a line break right after the tag, so write another one
            changes.append((tag.end, tag.inner_end, "\n" + escape(tag.text)))
    for start, end, text in sorted(changes, reverse=True):
        html = html[:start] + text + html[end:]
    return html
