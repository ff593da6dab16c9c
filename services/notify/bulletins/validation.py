"""Validates and cleans the content of a bulletin, which an editor has filled in."""

from __future__ import annotations

import re
from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any, Final
from urllib.parse import urlsplit

from onehall.contracts import region_code, typed
from onehall.contracts.errors import Fault, InvalidInput
from services.notify.locales import LOCALES

KINDS: Final = ("policy", "procedure", "news", "notice")
"""The kinds of bulletin that an editor can choose."""
CHANGE: Final = "change"
"""The kind of the bulletins that the platform itself publishes when a service item changes."""
SITES: Final = ("wechat", "weibo")
"""The other sites where a department may also post its bulletins."""
LINK_KINDS: Final = ("picture", "video", "attachment")

MAX_TITLE: Final = 200
MAX_TEXT: Final = 20_000
MAX_TOPIC: Final = 30
MAX_URL: Final = 2_000
MAX_TOPICS: Final = 10
MAX_ITEMS: Final = 10
MAX_LINKS: Final = 20

_ITEM = re.compile("[A-Za-z0-9][A-Za-z0-9-]{0,63}")
# neither a database nor an XML feed can hold these
_UNSTORABLE = re.compile("[\0\ud800-\udfff\ufffe\uffff]")
_FORBIDDEN_IN_URLS = re.compile(r"[\s\x00-\x20\x7f<>\"\\^`{|}]")


def read(fields: Mapping[str, Any], now: datetime) -> dict[str, Any]:
    """Validate the fields of a form and return the content of the bulletin. Raise `InvalidInput`, which names every
    error."""
    validator = _Validator()
    content = {
        "kind": validator.choice("/kind", fields.get("kind"), KINDS),
        "region": validator.coded("/region", fields.get("region") or None, region_code.PATTERN),
        "texts": validator.texts(fields.get("texts")),
        "items": [
            validator.coded(f"/items/{index}", item, _ITEM)
            for index, item in enumerate(validator.several("/items", fields.get("items"), MAX_ITEMS))
        ],
        "topics": [
            validator.text(f"/topics/{index}", topic, MAX_TOPIC)
            for index, topic in enumerate(validator.several("/topics", fields.get("topics"), MAX_TOPICS))
        ],
        "links": [
            validator.link(f"/links/{index}", link)
            for index, link in enumerate(validator.several("/links", fields.get("links"), MAX_LINKS))
        ],
        "post_to": [
            validator.choice(f"/post_to/{index}", site, SITES)
            for index, site in enumerate(validator.several("/post_to", fields.get("post_to"), len(SITES)))
        ],
        "publish_at": validator.future_time("/publish_at", fields.get("publish_at") or None, now),
    }
    if validator.errors:
        raise InvalidInput(validator.errors)
    return content


def read_file_name(value: str) -> str:
    """Return the name of an uploaded file, without characters that cannot be stored. They are removed so that no file
    is refused because of its name."""
    return _UNSTORABLE.sub("", value)[:MAX_TITLE]


def read_description(value: Any, *, is_needed: bool) -> str:
    """Check and return the description of an uploaded file. Raise `InvalidInput` for one that is not allowed."""
    validator = _Validator()
    description = " ".join(validator.text("/description", value or "", MAX_TITLE).split())
    if is_needed and not description and not validator.errors:
        validator.require("/description")
    if validator.errors:
        raise InvalidInput(validator.errors)
    return description


class _Validator:
    """Validates the fields of a form one after the other, and collects all errors instead of stopping at the first
    one."""

    def __init__(self) -> None:
        self.errors: list[Fault] = []

    def require(self, pointer: str) -> None:
        """Add the error that a required field is missing."""
        self._add(pointer, "required", None)

    def choice(self, pointer: str, value: Any, choices: tuple[str, ...]) -> Any:
        if value not in choices:
            self._add(pointer, "enum", list(choices))
        return value

    def coded(self, pointer: str, value: Any, pattern: re.Pattern[str]) -> Any:
        if value is not None and not (isinstance(value, str) and pattern.fullmatch(value)):
            self._add(pointer, "pattern", pattern.pattern)
        return value

    def text(self, pointer: str, value: Any, max_length: int) -> str:
        if not isinstance(value, str):
            self._add(pointer, "type", "string")
        elif len(value) > max_length:
            self._add(pointer, "maxLength", max_length)
        elif _UNSTORABLE.search(value):
            self._add(pointer, "characters", None)
        else:
            return typed.text(value)
        return ""

    def several(self, pointer: str, value: Any, max_items: int) -> list[Any]:
        """Return the values of a field that is a list, without duplicates."""
        if not isinstance(value or [], list):
            self._add(pointer, "type", "array")
            return []
        values = [each for index, each in enumerate(value or []) if each not in value[:index]] if value else []
        if len(values) > max_items:
            self._add(pointer, "maxItems", max_items)
            return []
        return values

    def texts(self, value: Any) -> dict[str, dict[str, str]]:
        """Return the title and the text of the bulletin in each language that the editor has filled in. At least one
        language must have both."""
        if not isinstance(value, dict) or not all(isinstance(each, dict) for each in value.values()):
            self._add("/texts", "type", "object")
            return {}
        read = {}
        for language, given in value.items():
            if language not in LOCALES:
                self._add("/texts", "enum", list(LOCALES))
                return {}
            before = len(self.errors)
            title = " ".join(self.text(f"/texts/{language}/title", given.get("title") or "", MAX_TITLE).split())
            text = self.text(f"/texts/{language}/text", given.get("text") or "", MAX_TEXT)
            if title or text or len(self.errors) > before:
                read[language] = {"title": title, "text": text}
            if len(self.errors) == before and bool(title) != bool(text):
                self._add(f"/texts/{language}/{'text' if title else 'title'}", "required", None)
        if not read:
            self._add(f"/texts/{LOCALES[0]}/title", "required", None)
        return read

    def link(self, pointer: str, value: Any) -> dict[str, str]:
        given = value if isinstance(value, dict) else {}
        self.choice(f"{pointer}/kind", given.get("kind"), LINK_KINDS)
        if not _is_web_url(given.get("url")):
            self._add(f"{pointer}/url", "webAddress", None)
        name = self.text(f"{pointer}/name", given.get("name") or "", MAX_TITLE)
        return {"kind": str(given.get("kind")), "url": str(given.get("url")), "name": name}

    def future_time(self, pointer: str, value: Any, now: datetime) -> str | None:
        if value is None:
            return None
        try:
            moment = _moment(value)
        except ValueError, TypeError, OverflowError:
            self._add(pointer, "time", None)
            return None
        if moment < now:
            self._add(pointer, "timeToCome", None)
        return moment.isoformat()

    def _add(self, pointer: str, rule: str, value: Any) -> None:
        self.errors.append({"pointer": pointer, "rule": rule, "value": value})


def _moment(value: str) -> datetime:
    moment = datetime.fromisoformat(value)
    if moment.tzinfo is None:
        raise ValueError("the time needs a time zone")
    return moment.astimezone(UTC)


def _is_web_url(value: Any) -> bool:
    """Whether a value can be the URL of a link for browsers. The platform itself never opens these URLs."""
    if not isinstance(value, str) or len(value) > MAX_URL or _FORBIDDEN_IN_URLS.search(value):
        return False
    if _UNSTORABLE.search(value):
        return False
    try:
        parts = urlsplit(value)
        return parts.scheme in ("http", "https") and bool(parts.hostname) and "@" not in parts.netloc
    except ValueError:
        return False


def search_text_of(content: Mapping[str, Any]) -> str:
    """Return everything in a bulletin that a search looks through: titles, texts and topics, in lower case."""
    texts = (text for translation in content["texts"].values() for text in translation.values())
    return "\n".join((*texts, *content["topics"])).casefold()
