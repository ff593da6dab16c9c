"""Internationalisation (i18n) for the three languages of the pages: language negotiation, gettext message catalogues
(`locales/<language>.po`, here and in each feature of `pages`), and localised dates and names."""

from __future__ import annotations

import hashlib
import unicodedata
from collections.abc import Iterable, Mapping
from contextvars import ContextVar
from datetime import date, datetime, time
from functools import cache, cached_property, lru_cache
from pathlib import Path
from typing import Any, Literal
from zoneinfo import ZoneInfo

from babel import Locale
from babel.core import get_global
from babel.dates import format_date, format_skeleton, format_time, get_timezone_location

from chassis.util.po_files import read_catalogue
from gateway import city
from gateway.city import CurrentCity
from onehall.contracts.collection import ANSWER, RECEIPT

DEFAULT = "zh-Hans"
LANGUAGES = {"zh-Hans": "简体中文", "zh-Hant": "繁體中文", "en": "English"}
SITE_NAME = "site.name"
"""The key of the platform's name. It is the only text that operators can change."""
MAX_HEADER_LENGTH = 200
"""How many characters of the header `Accept-Language` are read. No browser lists so many languages that it needs
more."""

REWORDING_PREFIXES = ("as-answer.", "as-receipt.", "as-either.", "as-proposal.")
"""A text with such a prefix replaces the text without it: for an enquiry, a report, or both (`Catalogue.reworded`), or
for a decision that an officer only proposes (`Catalogue.for_proposal`)."""

UNTRANSLATED: ContextVar[set[str]] = ContextVar("untranslated")
"""The texts that the current page shows in `DEFAULT` for lack of a translation (`gateway.web.lang_attributes`)."""

_GATEWAY = Path(__file__).parent
_LOCALES = {"zh-Hans": "zh_Hans_CN", "zh-Hant": "zh_Hant_HK", "en": "en_GB"}
_TRADITIONAL = ("zh-hant", "zh-tw", "zh-hk", "zh-mo")
_IN_DIRECTORY = {
    "department": CurrentCity.department_name,
    "hall": CurrentCity.hall_name,
    "region": CurrentCity.region_name,
}


def is_language(tag: object) -> bool:
    return tag in LANGUAGES


def preferred(accept_language: str, default: str = DEFAULT) -> str:
    """Return the best of our languages for an `Accept-Language` header (RFC 9110, section 12.5.4). Only its beginning
    counts."""
    return _best(accept_language[:MAX_HEADER_LENGTH]) or default


def first_supported(ui_locales: str) -> str | None:
    """Return the first of our languages in `ui_locales`, a list in order of preference (OpenID Connect Core, section
    3.1.2.1).

    Some clients write tags as their own platform does: `zh_TW`.
    """
    languages = (_language_of(tag.lower().replace("_", "-")) for tag in ui_locales.split())
    return next((language for language in languages if language), None)


@lru_cache(maxsize=512)
def _best(accept_language: str) -> str | None:
    # imported here, because commands use the catalogues, too, and would wait for it
    from werkzeug.http import parse_accept_header

    for tag, quality in parse_accept_header(accept_language):
        language = _language_of(tag.lower())
        if language and quality > 0:
            return language
    return None


def _language_of(tag: str) -> str | None:
    if tag.startswith(_TRADITIONAL):
        return "zh-Hant"
    if tag == "zh" or tag.startswith("zh-"):
        return "zh-Hans"
    if tag == "en" or tag.startswith("en-"):
        return "en"
    return None


@lru_cache(maxsize=10_000)
def _format_day(day: date, length: Literal["medium", "long", "full"], locale: Locale) -> str:
    """Return a formatted date. Lists have the same few days again and again, and Babel parses its pattern at each
    call."""
    return format_date(day, length, locale=locale)


@lru_cache(maxsize=10_000)
def _format_minute(hour: int, minute: int, locale: Locale) -> str:
    return format_time(time(hour, minute), "short", locale=locale)


def list_catalogue_folders() -> list[Path]:
    """Return the folder of the shared texts, and that of each feature. Keys are global, whichever folder has them."""
    return [_GATEWAY / "locales", *sorted(_GATEWAY.glob("pages/*/locales"))]


class Catalogue:
    """The message catalogue of one language. Call it with a key to get the translation. A missing key raises an error,
    and a test finds it."""

    _prefixes: tuple[str, ...] = ()

    def __init__(self, language: str) -> None:
        self.language = language
        self._locale = Locale.parse(_LOCALES[language])

    @cached_property
    def _messages(self) -> dict[str, str]:
        """The messages by their keys. They are loaded lazily: the command line needs none, and would wait for them on
        every run."""
        messages: dict[str, str] = {}
        for folder in list_catalogue_folders():
            added = read_catalogue(folder, self.language)
            if duplicates := messages.keys() & added.keys():
                keys = ", ".join(sorted(duplicates))
                raise ValueError(f"{folder}/{self.language}.po has texts that another file has, too: {keys}")
            messages |= added
        return messages

    @cached_property
    def digest(self) -> str:
        return hashlib.sha256(repr(self._messages).encode()).hexdigest()

    def __call__(self, key: str, **values: Any) -> str:
        if key == SITE_NAME and self.own_site_name:
            return self.own_site_name
        message = self._messages[key]
        return message.format(**values) if values else message

    def __contains__(self, key: str) -> bool:
        return key in self._messages

    def reworded(self, collection: str | None) -> Catalogue:
        """Return the catalogue for a page or document about one case. Enquiries and reports have texts of their own."""
        if collection in (ANSWER, RECEIPT):
            return _load_reworded(self.language, ("as-either.", f"as-{collection}."))
        return CATALOGUES[self.language]

    def for_proposal(self) -> Catalogue:
        """Return this catalogue for the pages on which an officer proposes a decision, and so issues nothing yet."""
        return _load_reworded(self.language, (*self._prefixes, "as-proposal."))

    def can_be_reworded(self, key: str) -> bool:
        return any(prefix + key in self for prefix in REWORDING_PREFIXES)

    @property
    def own_site_name(self) -> str:
        """The name that operators have given the platform. It is empty if they have not."""
        return self.pick(city.current().site.get("name"))

    @property
    def keys(self) -> frozenset[str]:
        return frozenset(self._messages)

    def pick(self, text: Mapping[str, str] | str | None) -> str:
        """Return a text of a service in this language. Without a translation, its key is missing, or `en` has the
        Chinese text."""
        if text is None or isinstance(text, str):
            return text or ""
        own, chinese = text.get(self.language), text.get(DEFAULT)
        if chinese and (not own or (self.language == "en" and own == chinese)):
            UNTRANSLATED.get(set()).add(chinese)
        return own or chinese or next(iter(text.values()), "")

    def word(self, family: str, value: Any) -> str:
        """Return the word for a code, such as a status. If the code is newer than this catalogue, return the code
        itself. The names of departments, halls and regions come from the city's directory."""
        if name_of := _IN_DIRECTORY.get(family):
            return self.pick(name_of(city.current(), value)) or str(value)
        key = f"{family}.{value}"
        return self._messages.get(key, str(value))

    def office_word(self, family: str, value: Any) -> str:
        """Return the word that staff use for a code, such as a status. For most codes, it is the same word that
        citizens see."""
        return self._messages.get(f"office.{family}.{value}") or self.word(family, value)

    def moment(self, iso: str, zone: ZoneInfo) -> str:
        return f"{self.date_of(iso, zone)} {self.time_of(iso, zone)}"

    def date_of(self, iso: str, zone: ZoneInfo) -> str:
        """Return the day of a moment in few characters, for lists."""
        return _format_day(datetime.fromisoformat(iso).astimezone(zone).date(), "medium", self._locale)

    def time_of(self, iso: str, zone: ZoneInfo) -> str:
        """Return the time of day of a moment."""
        local = datetime.fromisoformat(iso).astimezone(zone)
        return _format_minute(local.hour, local.minute, self._locale)

    def city_name(self, zone: str) -> str:
        """Return the name of the city after which a time zone is named. CLDR has some of these cities only under an
        earlier name of their zone."""
        cities = self._locale.time_zones
        names = [zone, *(old for old, new in get_global("zone_aliases").items() if new == zone)]
        if city := next((cities[name]["city"] for name in names if "city" in cities.get(name, {})), None):
            return str(city)
        return get_timezone_location(zone, locale=self._locale, return_city=True)

    def country(self, code: str) -> str:
        """Return the name of a country or region by its code of ISO 3166-1."""
        return str(self._locale.territories.get(code, code))

    def countries(self, codes: Iterable[str], first: str) -> list[tuple[str, str]]:
        """Return the code and the name of each country, sorted as readers of this language look for a name. Only the
        country `first`, which most people need, is at the top."""
        named = sorted(((code, self.country(code)) for code in codes), key=lambda each: self._sort_key(each[1]))
        return sorted(named, key=lambda each: each[0] != first)

    def _sort_key(self, name: str) -> bytes:
        """Return a key for sorting names. Chinese names are sorted as in dictionaries, simplified ones by sound and
        traditional ones by strokes. For this, the key is the name in GB 18030 or Big5, whose characters have this
        order."""
        if self.language == "en":
            return unicodedata.normalize("NFKD", name).encode("ascii", "ignore")
        return name.encode("gb18030" if self.language == "zh-Hans" else "big5hkscs", "replace")

    def day(self, iso: str) -> str:
        """Return a localised date. A date is the same in every time zone."""
        return _format_day(date.fromisoformat(iso), "long", self._locale)

    def typed_day(self, text: str) -> str:
        """Return an answer that is a month, a date, or a date with a time. A draft may have any text, which stays."""
        day, _, time_of_day = text.partition("T")
        try:
            if text.count("-") == 1:
                return self.month(text)
            return f"{self.day(day)} {time_of_day}".rstrip()
        except ValueError:
            return text

    def last_day(self, iso: str) -> str:
        """Return a date with its day of the week, for a deadline by which somebody may have to come to a counter."""
        return _format_day(date.fromisoformat(iso), "full", self._locale)

    def short_day(self, day: date) -> str:
        """Return a near day with its day of the week, and without its year."""
        return format_date(day, "EEE d MMM" if self.language == "en" else "M月d日 EEE", locale=self._locale)

    def weekday(self, day: date) -> str:
        return format_date(day, "EEE", locale=self._locale)

    def day_of_month(self, day: date) -> str:
        return format_date(day, "d MMM" if self.language == "en" else "M/d", locale=self._locale)

    def month(self, iso: str) -> str:
        """Return a month such as `2026-11`, localised."""
        return format_skeleton("yMMMM", date.fromisoformat(f"{iso}-01"), locale=self._locale)

    def short_month(self, iso: str) -> str:
        return format_skeleton("yMMM", date.fromisoformat(f"{iso}-01"), locale=self._locale)


CATALOGUES = {language: Catalogue(language) for language in LANGUAGES}


class _RewordedCatalogue(Catalogue):
    def __init__(self, language: str, prefixes: tuple[str, ...]) -> None:
        super().__init__(language)
        self._prefixes = prefixes

    @cached_property
    def _messages(self) -> dict[str, str]:
        usual = CATALOGUES[self.language]._messages
        messages = dict(usual)
        for prefix in self._prefixes:
            for key, message in usual.items():
                if key.startswith(prefix):
                    messages[key.removeprefix(prefix)] = message
        return messages


@cache
def _load_reworded(language: str, prefixes: tuple[str, ...]) -> Catalogue:
    return _RewordedCatalogue(language, prefixes)


class ApiCatalogue(Catalogue):
    """The catalogue for API clients, whose programmers have no page to reload and no box to tick. A text whose key has
    the prefix "api." replaces the text without this prefix."""

    @cached_property
    def _messages(self) -> dict[str, str]:
        return CATALOGUES[self.language]._messages

    def __call__(self, key: str, **values: Any) -> str:
        if f"api.{key}" in self._messages:
            key = f"api.{key}"
        return super().__call__(key, **values)

    def __contains__(self, key: str) -> bool:
        return key in self._messages or f"api.{key}" in self._messages


API_CATALOGUES = {language: ApiCatalogue(language) for language in LANGUAGES}


def choose_language(texts: dict[str, Any], translate: Catalogue) -> str:
    """Return the reader's language if there is a text in it, or else the first of our languages that has one."""
    return next((language for language in (translate.language, *LANGUAGES) if language in texts), translate.language)


def load_catalogues() -> None:
    """Load the message catalogues of all languages now. The gateway does this when it starts, so that its first visitor
    does not wait, and an invalid file stops the start."""
    for catalogue in CATALOGUES.values():
        _ = catalogue.keys
