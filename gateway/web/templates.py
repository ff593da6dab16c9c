"""The Jinja templates, compiled for each language, and the versioned URLs of the static files that they link."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Hashable, Mapping, MutableMapping
from functools import cache, lru_cache, partial
from pathlib import Path
from typing import Any, Final, cast

from jinja2 import Environment, StrictUndefined, nodes
from jinja2.ext import Extension
from jinja2.lexer import Token, TokenStream
from jinja2.runtime import Macro
from markupsafe import Markup, escape

from chassis.config import demo_mode
from chassis.domain.responses.cases import HistoryEntry
from chassis.util.linkify import linkify
from gateway import city
from gateway.auth.channels import KIOSK_CHANNEL
from gateway.branding.colours import with_colour
from gateway.i18n import CATALOGUES, SITE_NAME, UNTRANSLATED, Catalogue
from gateway.questions.answer_text import in_words
from gateway.questions.condition_text import describe_condition, label_choice
from gateway.styles.icons_and_pictures import THEME_ICONS
from gateway.web.appointment_text import event_of, in_one_line
from gateway.web.components import Components, describe_control, html_attributes
from gateway.web.contributor_text import describe_contributors
from gateway.web.dates import days_in_words, days_left_in_words, expected_on, find_extended_day
from gateway.web.erasure_text import name_place
from gateway.web.fee_text import fee_in_words
from gateway.web.form_recovery import SECRET_NAMES
from gateway.web.input_limits import (
    MAX_ANSWER,
    MAX_COMMENT,
    MAX_MESSAGE,
    MAX_NOTE,
    MAX_PICTURES,
    MAX_REASON,
    MAX_WINDOW,
)
from gateway.web.kiosk_idle_timeout import ANSWER_SECONDS, FORM_SECONDS
from gateway.web.lang_attributes import with_lang
from gateway.web.masking import mask, mask_within_family
from gateway.web.outcome_words import find_item_wording, name_outcome
from gateway.web.tab_bar import is_form, tab_of
from gateway.web.template_cache import TemplateCache
from gateway.web.template_loader import LOADER
from gateway.web.template_optimizer import ConditionalOutput, DirectCodeGenerator
from onehall.contracts.telephones import telephone

STATIC = Path(__file__).parents[1] / "static"


@cache
def version_of(file: str) -> str:
    """Return a content hash for the file's URL (cache busting). All scripts have the same one, because they import each
    other."""
    files = sorted(STATIC.rglob("*.js")) if file.endswith(".js") else [STATIC / file]
    content = b"".join(each.read_bytes() for each in files if each.exists())
    return hashlib.sha256(content).hexdigest()[:12] if content else "unbuilt"


def static_url(file: str) -> str:
    """Return the URL of a file in `static` under which browsers may cache it forever.

    The version is part of the path, so it also applies to what a script imports. The gateway lets browsers cache only
    the files of its own version (`gateway/web/static_files.py`).
    """
    return f"/static/v-{version_of(file)}/{file}"


def built(file: str) -> str:
    """Return the URL of a style sheet or script that `gateway/styles/build.py` creates."""
    return static_url(f"build/{file}")


def style(name: str) -> str:
    """Return the URL of a style sheet by its name. The styles that only some pages need are in sheets of their own."""
    return with_colour(built(f"{name}.css"))


def phone_style(name: str) -> str:
    """Return the URL of the app's variant of a style sheet (`gateway/styles/phone_variant.py`)."""
    return style(f"{name}-phone")


_SCRIPT: Final = re.compile(r'(?<=src=")/static/([\w/.-]+\.js)(?=")')
"""Matches the URL of a script in a template."""


@cache
def icon(name: str) -> Markup:
    """Return an icon for an action. `gateway/styles/icons_and_pictures.py` lists those that exist. It is hidden from
    screen readers, since the words beside it say the same."""
    drawn = Markup('<svg class="oh-icon" aria-hidden="true" focusable="false"><use href="{}#{}"/></svg>')
    return drawn.format(built("icons.svg"), name)


@cache
def badge(name: str) -> Markup:
    """Return an icon on a coloured square, which stands for a subject."""
    return Markup('<span class="oh-badge">{}</span>').format(icon(name))


def theme_badge(theme: str) -> Markup:
    return badge(THEME_ICONS.get(theme, THEME_ICONS["others"]))


@lru_cache(maxsize=2048, typed=True)
def fragment(language: str, macro: str | Macro, /, *args: Hashable, **kwargs: Hashable) -> Markup:
    """Return what a macro renders, from a cache. It is a name in `shared/frames/fragments.html`, or was imported
    without context. So it sees only its arguments, and these must not be personal data."""
    if isinstance(macro, str):
        module = TEMPLATES[language].get_template("shared/frames/fragments.html").module
        macro = cast(Macro, getattr(module, macro))
    # the result must not depend on the other texts of the page that asks first
    of_page = UNTRANSLATED.set(set())
    try:
        return Markup(with_lang(str(macro(*args, **kwargs))))  # noqa: S704 - escaped by Jinja
    finally:
        UNTRANSLATED.reset(of_page)


_TIME_RANGE: Final = re.compile(r"(?:[上下]午 ?)?\d\d?[:：]\d\d ?[-–—~～至]+ ?\d\d?[:：]\d\d")


def opening_hours(text: str) -> Markup:
    """Return opening hours with markup that keeps each range of times on one line."""
    return Markup(_TIME_RANGE.sub(r'<span class="oh-unit">\g<0></span>', str(escape(text))))  # noqa: S704 - escaped here


@cache
def picture(name: str, size: int) -> Markup:
    """Return an illustration. `gateway/styles/icons_and_pictures.py` lists those that exist."""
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


def receipt_of(entry: HistoryEntry) -> str:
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


class InlineTranslations(Extension):
    """A Jinja extension that replaces a call such as `t("site.skip")` by its text when a template is compiled. Jinja
    escapes the text like any other string literal."""

    def filter_stream(self, stream: TokenStream) -> list[Token]:
        translate = cast(Catalogue, self.environment.globals["t"])
        tokens: list[Token] = []
        for token in stream:
            tokens.append(token)
            match tokens[-5:]:
                case [before, (_, "name", "t"), (_, "lparen", _), (_, "string", _) as key, (_, "rparen", _)]:
                    if before.type != "dot" and key.value != SITE_NAME and not translate.can_be_reworded(key.value):
                        tokens[-4:] = [key._replace(value=translate(key.value))]
        return tokens


_DICT_ATTRIBUTES: Final = frozenset(dir(dict))


class _Environment(Environment):
    """Jinja's environment with cheaper globals, calls and output."""

    code_generator_class = DirectCodeGenerator

    def _parse(self, source: str, name: str | None, filename: str | None) -> nodes.Template:
        tree: nodes.Template = ConditionalOutput().visit(super()._parse(source, name, filename))
        tree.set_environment(self)
        return tree

    def getattr(self, obj: Any, attribute: str) -> Any:
        """Look into a dictionary first. Jinja would raise and catch an `AttributeError` for each key."""
        if type(obj) is dict and attribute in obj and attribute not in _DICT_ATTRIBUTES:
            return obj[attribute]
        return super().getattr(obj, attribute)

    def make_globals(self, d: MutableMapping[str, Any] | None) -> MutableMapping[str, Any]:
        """Return a template's globals as a `dict`. Jinja copies them for every page and every import in it, which is
        slow with its own `ChainMap`. No globals are added after a template was loaded."""
        return {**self.globals, **(d or {})}


def _environment(translate: Catalogue) -> Environment:
    environment = _Environment(
        loader=LOADER,
        autoescape=True,
        undefined=StrictUndefined,
        trim_blocks=True,
        lstrip_blocks=True,
        auto_reload=False,
        # a `dict` of all templates, since the default LRU cache takes a lock for every import and include
        cache_size=-1,
        bytecode_cache=TemplateCache(translate),
        extensions=[Scripts, InlineTranslations],
    )
    known: dict[str, Any] = {
        "t": translate,
        "pick": translate.pick,
        "day": translate.day,
        "built": built,
        "get_library_url": demo_mode.get_library_url,
        "style": style,
        "ui": Components(environment),
        "html_attributes": html_attributes,
        "describe_control": describe_control,
        "icon": icon,
        # for the macros that have an argument `icon`
        "draw_icon": icon,
        "picture": picture,
        "badge": badge,
        "theme_badge": theme_badge,
        "fragment": partial(fragment, translate.language),
        "opening_hours": lambda hours: opening_hours(translate.pick(hours)),
        "tab_of": tab_of,
        "is_form": is_form,
        "mask": mask,
        "pressable": pressable,
        "whose": whose,
        "find_item_wording": find_item_wording,
        "name_outcome": name_outcome,
        "describe_contributors": describe_contributors,
        "event_of": event_of,
        "in_one_line": partial(in_one_line, translate=translate),
        "name_place": partial(name_place, translate=translate),
        "fee_in_words": partial(fee_in_words, translate=translate),
        "describe_condition": partial(describe_condition, translate=translate),
        "label_choice": partial(label_choice, translate=translate),
        "fields_in_words": partial(in_words, translate=translate),
        "receipt_of": receipt_of,
        "dial": dial,
        "has_records": lambda: city.current().has_records,
        "has_halls": lambda: bool(city.current().open_halls),
        "can_book": lambda *about: city.current().can_book(*about),
        "has_lines": lambda: city.current().has_lines,
        "listed_hall": lambda code: city.current().hall(code),
        "expected_on": expected_on,
        "days_in_words": days_in_words,
        "days_left_in_words": days_left_in_words,
        "find_extended_day": find_extended_day,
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
