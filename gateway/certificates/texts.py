"""The texts of a result's document, in one language."""

from __future__ import annotations

import io
from collections.abc import Iterable
from datetime import date
from typing import Any, Final

import segno

from gateway.i18n import Catalogue

_FONTS: Final = {"zh-Hans": ("SC", "TC"), "zh-Hant": ("TC", "SC"), "en": ("SC", "TC")}
_LOCALES: Final = {"zh-Hans": ("zh", "cn"), "zh-Hant": ("zh", "hk"), "en": ("en", "gb")}
_LONG_TITLE: Final = 24


def said(printed: dict[str, Any], say: Catalogue, base_url: str, photo: str | None = None) -> dict[str, Any]:
    """Return the texts and data that the template `document.typ` prints. `printed` is the response of
    `cases.download_result`, and `photo` is an SVG."""
    address = f"{base_url}/verify/{printed['code']}"
    title, department = say.pick(printed["name"]), _department(printed, say)
    issued = date.fromisoformat(printed["issued_on"])
    is_decision = printed["form"] == "decision"
    return {
        **script_of(say),
        "title": title,
        "title-size": 18 if len(title) > _LONG_TITLE else 26,
        "department": department,
        "day": {"year": issued.year, "month": issued.month, "day": issued.day},
        "number-label": say("result.number"),
        "number": printed["number"],
        "photo": photo,
        "photo-alt": say("result.photo"),
        "lines": [_opening(printed, say, department), *_translation(printed, say)],
        "columns": [say("result.column-field"), say("result.column-answer")],
        "rows": in_words(printed["fields"], say),
        "parts": _parts(printed, say) if is_decision else [],
        "issuer": say("result.issued-by", department=department),
        "issued": date_line(printed, say),
        "valid": None if is_decision else _validity(printed, say),
        "verify": say("result.verify-at"),
        "address": address,
        "shown-address": f"{base_url}/verify",
        "code-label": say("result.code"),
        "code": printed["code"],
        "qr": qr(address),
        "qr-alt": say("result.qr-alt", code=printed["code"]),
        "footer": say("result.footer", number=printed["number"]),
    }


def script_of(say: Catalogue) -> dict[str, Any]:
    """Return the options for typesetting a document in this language: language, region and fonts."""
    lang, region = _LOCALES[say.language]
    return {"lang": lang, "region": region, "fonts": [f"Noto Sans {script}" for script in _FONTS[say.language]]}


def date_line(printed: dict[str, Any], say: Catalogue) -> str:
    """Return the line with the date of issue. The seal is placed by searching the PDF for it."""
    return say("result.issued-on", day=say.day(printed["issued_on"]))


def _validity(printed: dict[str, Any], say: Catalogue) -> str | None:
    # during an upgrade, the previous release of `cases` does not send this key
    if not printed.get("has_validity", True):
        return None
    until = printed["valid_until"]
    return say("result.valid-until", day=say.day(until)) if until else say("result.valid-always")


def _department(printed: dict[str, Any], say: Catalogue) -> str:
    return say.pick(printed["department_name"]) or say.word("department", printed["department"])


def _opening(printed: dict[str, Any], say: Catalogue, department: str) -> str:
    kind = printed["form"] if printed["form"] == "certificate" else printed["decision"]
    return say(f"result.opening-{kind}", department=department, item=say.pick(printed["item_name"]))


def _translation(printed: dict[str, Any], say: Catalogue) -> list[str]:
    """Return a note that this document is only a translation of the sealed Chinese one. The list is empty if the
    document is in simplified Chinese, or if the result has no seal."""
    return [say("result.translation")] if printed.get("has_seal") and say.language != "zh-Hans" else []


def _parts(printed: dict[str, Any], say: Catalogue) -> list[dict[str, Any]]:
    is_refused = printed["decision"] == "refused"
    parts = []
    if printed["reason"]:
        parts.append(
            {
                "title": say("result.reason") if is_refused else say("result.remark"),
                "lines": printed["reason"].splitlines(),
            }
        )
    if basis := say.pick(printed["legal_basis"]):
        parts.append({"title": say("result.legal-basis"), "lines": [basis]})
    if is_refused:
        parts.append({"title": say("result.review"), "lines": [say("result.review-ways")]})
    elif name := say.pick(printed["result_name"]):
        parts.append({"title": say("result.on-paper"), "lines": [say("result.on-paper-hint", name=name)]})
    return parts


def answer_in_words(field: dict[str, Any], say: Catalogue) -> str:
    """Return an answer as people read it. `field` has its `value`, `format` and `labels`."""
    value = field["value"]
    if isinstance(value, bool):
        return say("form.yes" if value else "form.no")
    if str(value) in field["labels"]:
        return say.pick(field["labels"][str(value)])
    if field["format"] == "date":
        return say.day(str(value))
    return str(value)


def granted_in_words(result: dict[str, Any], say: Catalogue) -> list[tuple[str, str]]:
    """Return what the office has granted, in pairs of a title and a text. `result` is one that `cases` shows to readers
    of the case."""
    return in_words([each for each in result["fields"] if each["name"] in result["granted"]], say)


def in_words(fields: Iterable[dict[str, Any]], say: Catalogue) -> list[tuple[str, str]]:
    """Return fields of a result in pairs of a title and a text."""
    return [(say.pick(each["title"]), answer_in_words(each, say)) for each in fields]


def qr(address: str) -> str:
    """Return the QR code of a URL as an SVG. It has only a narrow margin, since the page has enough white around it."""
    drawn = io.BytesIO()
    segno.make(address, error="m", micro=False).save(drawn, kind="svg", xmldecl=False, svgns=True, border=1)
    return drawn.getvalue().decode()
