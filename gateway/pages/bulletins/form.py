"""The form of a bulletin: converts what was typed to the fields that `notify` takes, and back."""

from __future__ import annotations

import re
from datetime import datetime
from typing import Any
from zoneinfo import ZoneInfo

from starlette.datastructures import FormData

from gateway.i18n import LANGUAGES, Catalogue
from gateway.web.page import text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import Fault

LINKS = ("picture", "video", "attachment")
SITES = ("wechat", "weibo")
PLAIN = ("kind", "region", "items", "topics", "publish_at")
FIELDS = (
    *(f"{part}-{language}" for language in LANGUAGES for part in ("title", "text")),
    *PLAIN,
    *LINKS,
    *(f"post-{site}" for site in SITES),
)

_BETWEEN_CODES = re.compile(r"[\s,，、;；]+")
_BETWEEN_TOPICS = re.compile(r"\s*[\n,，、;；]\s*")


def typed_in(posted: FormData) -> dict[str, str]:
    typed = {name: text_in(posted, name) for name in FIELDS}
    typed["items"] = ", ".join(value for value in posted.getlist("items") if isinstance(value, str))
    return typed


def split_codes(text: str) -> list[str]:
    return [code for code in _BETWEEN_CODES.split(text) if code]


def empty() -> dict[str, str]:
    return dict.fromkeys(FIELDS, "")


def typed_of(bulletin: dict[str, Any], zone: ZoneInfo) -> dict[str, str]:
    """Return a saved bulletin as texts for the fields of the form."""
    typed = empty() | {"kind": bulletin["kind"], "region": bulletin["region"] or ""}
    for language, texts in bulletin["texts"].items():
        typed |= {f"{part}-{language}": text for part, text in texts.items()}
    for link in bulletin["links"]:
        typed[link["kind"]] += f"{link['url']} {link['name']}".strip() + "\n"
    typed |= {f"post-{site}": "1" for site in bulletin["post_to"]}
    typed["items"] = ", ".join(item["code"] for item in bulletin["items"])
    typed["topics"] = ", ".join(bulletin["topics"])
    if bulletin["publish_at"]:
        typed["publish_at"] = f"{datetime.fromisoformat(bulletin['publish_at']).astimezone(zone):%Y-%m-%dT%H:%M}"
    return typed


def label_of(name: str, translate: Catalogue) -> str:
    """Return the label that a field has in the form of a bulletin."""
    part, _, more = name.partition("-")
    if part in ("title", "text"):
        return f"{translate(f'bulletins-staff.field-{part}')} ({LANGUAGES[more]})"
    if part == "post":
        return f"{translate('bulletins-staff.post-to')} {translate.word('bulletin-site', more)}"
    labels = {"kind": "bulletins.kind", "items": "bulletin.services"} | {
        link: f"bulletin.links-{link}" for link in LINKS
    }
    return translate(labels.get(name, f"bulletins-staff.field-{name}"))


def fields_of(typed: dict[str, str], zone: ZoneInfo) -> dict[str, Any]:
    texts = {language: {part: typed[f"{part}-{language}"] for part in ("title", "text")} for language in LANGUAGES}
    return {
        "kind": typed["kind"],
        "region": typed["region"],
        "texts": texts,
        "items": split_codes(typed["items"]),
        "topics": [topic for topic in _BETWEEN_TOPICS.split(typed["topics"]) if topic],
        "links": [_link(kind, line) for kind in LINKS for line in typed[kind].splitlines() if line.strip()],
        "post_to": [site for site in SITES if typed[f"post-{site}"]],
        "publish_at": _moment(typed["publish_at"], zone),
    }


def errors_by_field(errors: list[Fault], fields: dict[str, Any], translate: Catalogue) -> dict[str, str]:
    """Return the bulletin's validation error messages, by the ids of the form's fields."""
    at: dict[str, str] = {}
    for field_error in errors:
        at.setdefault(_field_of(field_error["pointer"], fields), describe_error(field_error, translate))
    return at


def _field_of(pointer: str, fields: dict[str, Any]) -> str:
    _, name, *rest = pointer.split("/")
    if name == "texts":
        return f"{rest[1]}-{rest[0]}" if len(rest) > 1 else f"title-{next(iter(LANGUAGES))}"
    if name == "links":
        return str(fields["links"][int(rest[0])]["kind"]) if rest else LINKS[0]
    return name


def _link(kind: str, line: str) -> dict[str, str]:
    url, _, name = line.strip().partition(" ")
    return {"kind": kind, "url": url, "name": name.strip()}


def _moment(typed: str, zone: ZoneInfo) -> str:
    """Convert a time that was typed into the form. A browser sends it without a time zone, so add that of the region.
    Return a text that is not a time unchanged: `notify` says what is wrong with it."""
    try:
        moment = datetime.fromisoformat(typed)
        return (moment if moment.tzinfo else moment.replace(tzinfo=zone)).isoformat()
    except ValueError:
        return typed
