"""The Jinja templates, compiled for each language, and the versioned URLs of the static files that they link."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Callable, Mapping, MutableMapping
from functools import cache, partial
from pathlib import Path
from typing import Any, Final

from jinja2 import Environment, FileSystemLoader, StrictUndefined, nodes
from jinja2.ext import Extension
from jinja2.runtime import Context
from jinja2.visitor import NodeTransformer
from markupsafe import Markup, escape

from chassis.util.linkify import linkify
from contracts.telephones import telephone
from gateway.auth.channels import KIOSK_CHANNEL
from gateway.fee_text import fee_in_words
from gateway.i18n import CATALOGUES, Catalogue
from gateway.input_limits import MAX_ANSWER, MAX_COMMENT, MAX_MESSAGE, MAX_NOTE, MAX_PICTURES, MAX_REASON, MAX_WINDOW
from gateway.masking import mask, mask_within_family
from gateway.web.appointment_text import event_of, in_one_line
from gateway.web.dates import expected_on
from gateway.web.form_recovery import SECRET_NAMES
from gateway.web.kiosk_idle_timeout import ANSWER_SECONDS, FORM_SECONDS

_FOLDER = Path(__file__).parents[1]
STATIC = _FOLDER / "static"
STYLE_SHEET = STATIC / "build" / "onehall.css"


@cache
def version_of(file: str) -> str:
    """Return a content hash for the file's URL (cache busting). All scripts have the same one, because they import each
    other."""
    files = sorted(STATIC.rglob("*.js")) if file.endswith(".js") else [STATIC / file]
    content = b"".join(each.read_bytes() for each in files if each.exists())
    return hashlib.sha256(content).hexdigest()[:12] if content else "unbuilt"


def static_url(file: str) -> str:
    """Return the URL of a file in `static` under which browsers may cache it forever.

    The version is part of the path, so it also applies to what a script imports. During an upgrade, two versions of the
    gateway respond, and each lets browsers cache only its own files (`gateway/web/static_files.py`).
    """
    return f"/static/v-{version_of(file)}/{file}"


def built(file: str) -> str:
    """Return the URL of a style sheet or script that `gateway/styles/build.py` creates."""
    return static_url(f"build/{file}")


def style(name: str) -> str:
    """Return the URL of a style sheet by its name. The styles that only some pages need are in sheets of their own."""
    return built(f"{name}.css")


STYLE_SHEET_URL: Final = style("onehall")

_SCRIPT: Final = re.compile(r'(?<=src=")/static/([\w/.-]+\.js)(?=")')
"""Matches the URL of a script in a template."""

_SPECIAL: Final = re.compile("[&<>'\"]")
"""Matches each character that `escape` replaces."""

_OF_DICTIONARIES: Final = frozenset(dir(dict))
"""The names of a dictionary's own attributes, such as `items` and `get`."""


@cache
def icon(name: str) -> Markup:
    """Return an icon for an action. `gateway/styles/drawings.py` lists those that exist. It is hidden from screen
    readers, since the words beside it say the same."""
    drawn = Markup('<svg class="oh-icon" aria-hidden="true" focusable="false"><use href="{}#{}"/></svg>')
    return drawn.format(built("icons.svg"), name)


@cache
def picture(name: str, size: int = 56) -> Markup:
    """Return a picture for a subject. `gateway/styles/drawings.py` lists those that exist."""
    drawn = Markup('<img class="oh-picture" src="{}" width="{}" height="{}" alt="">')
    return drawn.format(built(f"pictures/{name}.svg"), size, size)


def pressable(text: object, channel: str = "") -> Markup:
    """Return what a department has written, with links for the URLs and telephone numbers in it. At a kiosk they stay
    text, since a link would lead out of it."""
    if channel == KIOSK_CHANNEL.name:
        return escape(text)
    link = Markup('<a class="govuk-link" href="{}" rel="noopener noreferrer">{}</a>')
    return Markup().join(link.format(url, shown) if url else shown for shown, url in linkify(str(text)))


@cache
def dial(phone: str) -> str:
    """Return the `tel:` URL that lets a phone call this number. It dials an extension after somebody has answered."""
    found = telephone(phone)
    if found is None or not found.extension:
        return f"tel:{phone.replace(' ', '')}"
    return f"tel:{found.number},{found.extension}"


def whose(case: Mapping[str, Any], is_masked: bool = False) -> str:
    """Return the name of the person whom an application, draft or certificate is about. Lists show it after the name of
    the service. At a kiosk others may see the screen, so the name is masked there."""
    name = case.get("named") or ""
    return f" · {mask_within_family(name) if is_masked else name}" if name else ""


def receipt_of(entry: Mapping[str, Any]) -> str:
    """Return which receipt belongs to an entry in the history of a case: `handed-in` for documents on paper,
    `handed-over` for a result, or an empty string."""
    details = entry.get("details") or {}
    if entry.get("is_undone"):
        return ""
    if entry["event"] == "case.delivered":
        return "handed-over" if details.get("way") != "download" else ""
    return "handed-in" if entry["event"] in ("case.corrected", "case.supplied") and details.get("seen") else ""


class Scripts(Extension):
    """A Jinja extension that adds the version to the URLs of scripts."""

    def preprocess(self, source: str, name: str | None, filename: str | None = None) -> str:
        return _SCRIPT.sub(lambda found: static_url(found[1]), source)


class _ConstantFolder(NodeTransformer):
    """Replaces calls with fixed arguments, such as `t("site.name")`, by what they return.

    Most of a page consists of such texts. Looking each of them up for every request took as long as everything else in
    a template.
    """

    def __init__(self, functions: Mapping[str, Callable[..., str]]) -> None:
        self._functions = functions

    def visit_Call(self, node: nodes.Call) -> nodes.Node:  # noqa: N802 Jinja's name
        self.generic_visit(node)
        function = self._functions.get(node.node.name) if isinstance(node.node, nodes.Name) else None
        fixed = [each.value for each in node.args if isinstance(each, nodes.Const)]
        is_fixed = fixed and len(fixed) == len(node.args) and not (node.kwargs or node.dyn_args or node.dyn_kwargs)
        return nodes.Const(function(*fixed), lineno=node.lineno) if function and is_fixed else node

    def visit_Output(self, node: nodes.Output) -> nodes.Node:  # noqa: N802 Jinja's name
        """Give `{{ "checked" if chosen }}` an `else` with an empty string. Without it, Jinja would create an
        `Undefined` object each time the condition is false."""
        self.generic_visit(node)
        for each in node.nodes:
            if isinstance(each, nodes.CondExpr) and each.expr2 is None:
                each.expr2 = nodes.Const("", lineno=each.lineno)
        return node


class _Context(Context):
    """The names that a template sees."""

    def call(self, function: Callable[..., Any], /, *arguments: Any, **named: Any) -> Any:
        """Call a function from a template.

        Jinja would first check whether the function wants to know the context, which takes longer than most of our
        functions. None of them does.
        """
        named.pop("_block_vars", None)
        named.pop("_loop_vars", None)
        return function(*arguments, **named)


class _Environment(Environment):
    """Jinja's environment, made for pages that are rendered all the time."""

    context_class = _Context

    def make_globals(self, d: MutableMapping[str, Any] | None) -> MutableMapping[str, Any]:
        """Return the global names of a template as a plain dictionary.

        Jinja's own layered mapping would be searched again for every page and every import in it. That took an eighth
        of the time for a page. No names are added after a template was loaded.
        """
        return {**self.globals, **(d or {})}

    def getattr(self, obj: Any, attribute: str) -> Any:
        """Return `obj.attribute`, or `obj["attribute"]` for a dictionary.

        Services respond with dictionaries. Jinja would look for an attribute first, and its exception takes longer than
        everything else here.
        """
        if type(obj) is dict and attribute not in _OF_DICTIONARIES:
            return obj[attribute] if attribute in obj else self.undefined(obj=obj, name=attribute)
        return super().getattr(obj, attribute)

    def _generate(self, source: nodes.Template, *arguments: Any, **named: Any) -> str:
        constant_functions: Any = {name: self.globals[name] for name in ("t", "built", "style", "icon", "picture")}
        code = super()._generate(_ConstantFolder(constant_functions).visit(source), *arguments, **named)
        return f"{code}\nescape = environment.as_html\n"

    @staticmethod
    def as_html(value: object) -> str:
        """Return a value as it is written into a page.

        Jinja would make a new `Markup` of each value, only to join them all. Most values are HTML already, or have no
        character that must be escaped.
        """
        if type(value) is Markup or (type(value) is str and not _SPECIAL.search(value)):
            return value
        return escape(value)


def _environment(translate: Catalogue) -> Environment:
    environment = _Environment(
        loader=FileSystemLoader(_FOLDER / "templates"),
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        auto_reload=False,
        extensions=[Scripts],
    )
    known: dict[str, Any] = {
        "t": translate,
        "pick": translate.pick,
        "day": translate.day,
        "built": built,
        "style": style,
        "icon": icon,
        "picture": picture,
        "style_sheet": STYLE_SHEET_URL,
        "mask": mask,
        "pressable": pressable,
        "whose": whose,
        "event_of": event_of,
        "in_one_line": partial(in_one_line, translate=translate),
        "fee_in_words": partial(fee_in_words, translate=translate),
        "receipt_of": receipt_of,
        "dial": dial,
        "expected_on": expected_on,
        "kiosk_answer_seconds": ANSWER_SECONDS,
        "kiosk_form_seconds": FORM_SECONDS,
        "secret_names": SECRET_NAMES.pattern,
        "max_note": MAX_NOTE,
        "max_comment": MAX_COMMENT,
        "max_message": MAX_MESSAGE,
        "max_pictures": MAX_PICTURES,
        "max_reason": MAX_REASON,
        "max_answer": MAX_ANSWER,
        "max_window": MAX_WINDOW,
    }
    environment.globals |= known
    return environment


TEMPLATES: Final = {language: _environment(translate) for language, translate in CATALOGUES.items()}
"""The compiled templates of each language."""
