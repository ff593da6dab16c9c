"""Gives every template the macros of `templates/components/` as `ui`, and helps them to write HTML attributes."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Final

from jinja2 import Environment
from jinja2.runtime import Macro
from markupsafe import Markup

from gateway.web.template_optimizer import as_html

FILES: Final = ("fields", "buttons", "sections", "lists", "statuses")
_NONE: Final = Markup("")


class Components:
    """The macros of one language, compiled when the first one is used. As a global they cost a page no import."""

    def __init__(self, environment: Environment) -> None:
        self._environment = environment

    def __getattr__(self, name: str) -> Macro:
        if not name.startswith("_"):
            for file in FILES:
                exported = vars(self._environment.get_template(f"components/{file}.html").module)
                vars(self).update({key: macro for key, macro in exported.items() if isinstance(macro, Macro)})
        if name not in vars(self):
            raise AttributeError(name)
        macro: Macro = vars(self)[name]
        return macro


def html_attributes(values: Mapping[str, object]) -> Markup:
    """Return keyword arguments as attributes: `data_key="a"` is `data-key="a"`. `True` is an attribute without a value,
    and `False` and `None` are none."""
    if not values:
        return _NONE
    html = ""
    for keyword, value in values.items():
        if value is None or value is False:
            continue
        html += " " + keyword.replace("_", "-")
        if value is not True:
            # Markup such as the result of `tojson` is not escaped again, but its quotes would end the attribute.
            text = str(as_html(value)).replace('"', "&#34;")
            html += f'="{text}"'
    return Markup(html)  # noqa: S704 - escaped above


def describe_control(
    control_id: str, hint: object, error: object, others: str = "", *, is_control: bool = True
) -> Markup:
    """Return the attributes with which a screen reader finds a field's hint and error. `others` are further ids."""
    if not (hint or error or others):
        return _NONE
    ids = [str(others)] if others else []
    if hint:
        ids.append(f"{control_id}-hint")
    if error:
        ids.append(f"{control_id}-fault")
    is_invalid = is_control and bool(error)
    return html_attributes({"aria_describedby": " ".join(ids), "aria_invalid": "true" if is_invalid else None})
