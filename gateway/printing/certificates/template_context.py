"""The texts of a result's document, in one language."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date
from typing import Any, Final

from chassis.domain.remedies import describe_remedy
from chassis.domain.responses.printed_results import PrintedBody, PrintedResult
from chassis.domain.responses.records import PrintedProof
from chassis.domain.responses.result_drafts import ResultDraft
from chassis.domain.responses.results import AnnexView, ResultDetails, StatedField
from chassis.domain.withholding import find_withholding
from gateway.i18n import Catalogue
from gateway.printing.typesetting import qr, script_of
from gateway.questions.answer_text import answer_in_words, in_words, mark_statement
from onehall.contracts.collection import PAYMENT, TO_DISPATCH, UNANNOUNCED, WITHOUT_PAPER

_LONG_TITLE: Final = 24
_MAX_COLUMNS: Final = 5
_UNPRINTED_CHECKS: Final = ("service", "answers")
"""They only decide who handles a case, and a reader might think that the answers were verified."""


def template_data(
    printed: PrintedResult, translate: Catalogue, base_url: str, photo: str | None = None
) -> dict[str, Any]:
    """Return the texts and data that the template `result.typ` prints. `photo` is an SVG."""
    translate = translate.reworded(printed.get("collection"))
    return {
        **frame_data(printed, _department(printed, translate), translate, base_url),
        **describe_body(printed, translate),
        "photo": photo,
        "photo-alt": translate("result.photo"),
    }


def describe_body(printed: PrintedBody, translate: Catalogue) -> dict[str, Any]:
    """Return what the document states below its title. A signer reads the same texts before it is issued."""
    department = _department(printed, translate)
    is_decision = printed["form"] == "decision"
    return {
        "department": department,
        "service": translate.pick(printed["item_name"]) if is_decision else None,
        "lines": [*_translation(printed, translate), _opening(printed, translate, department)],
        "rows": _rows(printed, translate),
        "annex": describe_annex(printed, translate),
        "parts": _holder_part(printed, translate)
        + (_parts(printed, translate) if is_decision else [])
        + _automatic_part(printed, translate)
        + _file_part(printed, translate),
        "valid": _mark_period(describe_validity(printed, translate), printed, translate),
    }


def frame_data(
    printed: PrintedResult | PrintedProof, department: str, translate: Catalogue, base_url: str
) -> dict[str, Any]:
    """Return the heading and the closing of a document that can be verified: a result or a proof."""
    title = translate.pick(printed["name"])
    issued = date.fromisoformat(printed["issued_on"])
    return {
        **script_of(translate),
        "title": title,
        "title-size": 18 if len(title) > _LONG_TITLE else 26,
        "department": department,
        "day": {"year": issued.year, "month": issued.month, "day": issued.day},
        "number-label": translate("result.number"),
        "number": printed["number"],
        "columns": [translate("result.column-field"), translate("result.column-answer")],
        "issuer": translate("result.issued-by", department=department),
        "issued": date_line(printed, translate),
        **describe_code(printed["code"], translate, base_url),
        "footer": translate("result.footer", number=printed["number"]),
    }


def describe_code(code: str, translate: Catalogue, base_url: str) -> dict[str, Any]:
    url = f"{base_url}/verify/{code}"
    return {
        "verify": translate("result.verify-at"),
        "address": url,
        "shown-address": f"{base_url}/verify",
        "code-label": translate("result.code"),
        "code": code,
        "qr": qr(url),
        "qr-alt": translate("result.qr-alt", code=code),
    }


def date_line(printed: Mapping[str, Any], translate: Catalogue) -> str:
    """Return the line with the date of issue. The seal is placed by searching the PDF for it."""
    return translate("result.issued-on", day=translate.day(printed["issued_on"]))


def describe_validity(printed: PrintedBody | ResultDraft, translate: Catalogue) -> str | None:
    if not printed["has_validity"]:
        return None
    until = printed["valid_until"]
    if first := printed.get("valid_from"):
        last = translate.day(until) if until else translate("result.always")
        return translate("result.valid-between", first=translate.day(first), last=last)
    if printed["form"] == "decision" and not until:
        return None
    return translate("result.valid-until", day=translate.day(until)) if until else translate("result.valid-always")


def _mark_period(line: str | None, printed: PrintedBody, translate: Catalogue) -> str | None:
    return translate("statement.marked", value=line) if line and printed.get("is_period_statement") else line


def _rows(printed: PrintedBody, translate: Catalogue) -> list[tuple[str, str]]:
    """The line about validity has the first and the last day, so only a time of day needs a row too."""
    days = printed.get("validity_fields", ())
    fields = [field for field in printed["fields"] if field["name"] not in days or field["format"] == "day-time"]
    rows = in_words(fields, translate)
    if person := printed.get("person"):
        rows.insert(0, (translate("result.holder"), person))
    for table in printed.get("annex", ()):
        see_annex = translate("result.see-annex", number=len(table["rows"]))
        rows.append((translate.pick(table["title"]), mark_statement(see_annex, table, translate)))
    return rows


def describe_annex(printed: PrintedBody | ResultDraft, translate: Catalogue) -> list[dict[str, Any]]:
    """A wide table is split, and each part repeats the numbers of the rows."""
    tables = []
    for table in printed.get("annex", ()):
        title = mark_statement(translate("result.annex", title=translate.pick(table["title"])), table, translate)
        texts = [{cell["name"]: answer_in_words(cell, translate) for cell in row} for row in table["rows"]]
        for start in range(0, len(table["columns"]), _MAX_COLUMNS):
            columns = table["columns"][start : start + _MAX_COLUMNS]
            heads = [translate("result.row-number"), *(translate.pick(column["title"]) for column in columns)]
            rows = []
            for number, row in enumerate(texts, 1):
                rows.append([str(number), *(row.get(column["name"], "—") for column in columns)])
            tables.append({"title": title, "columns": heads, "rows": rows})
    return tables


def _holder_part(printed: PrintedBody, translate: Catalogue) -> list[dict[str, Any]]:
    if printed.get("person") is None:
        return []
    return [{"title": translate("result.holder"), "lines": [translate("result.held-by-person")]}]


def _department(printed: PrintedBody, translate: Catalogue) -> str:
    return translate.pick(printed["department_name"]) or translate.word("department", printed["department"])


def _opening(printed: PrintedBody, translate: Catalogue, department: str) -> str:
    if outcome := describe_withholding(printed, translate):
        return translate("withholding.opening", department=department, outcome=outcome)
    kind = printed["form"] if printed["form"] == "certificate" else printed["decision"]
    return translate(f"result.opening-{kind}", department=department, item=translate.pick(printed["item_name"]))


def describe_withholding(printed: PrintedBody | ResultDetails, translate: Catalogue) -> str:
    """Return what a reply to a request for government information decides. It is empty for other results."""
    withholding = find_withholding(printed.get("remedy"))
    return translate.word(f"withholding-{printed['decision']}", withholding) if withholding else ""


def _translation(printed: PrintedBody, translate: Catalogue) -> list[str]:
    """Return a note that this document is only a translation of the sealed Chinese one. The list is empty if the
    document is in simplified Chinese, or if the result has no seal."""
    return [translate("result.translation")] if printed.get("has_seal") and translate.language != "zh-Hans" else []


def _parts(printed: PrintedBody, translate: Catalogue) -> list[dict[str, Any]]:
    is_refused = printed["decision"] == "refused"
    parts = []
    if licence := printed.get("ended_licence"):
        line = translate("licence.ended-from", name=translate.pick(licence), day=translate.day(printed["issued_on"]))
        parts.append({"title": translate("licence.ended"), "lines": [line]})
    if reason := printed["reason"]:
        parts.append(
            {
                "title": translate("result.reason") if is_refused else translate("result.remark"),
                "lines": reason.splitlines(),
            }
        )
    if basis := translate.pick(printed["legal_basis"]):
        parts.append({"title": translate("result.legal-basis"), "lines": [basis]})
    if is_refused or printed.get("remedy"):
        remedy = describe_remedy(printed.get("remedy"), translate.language)
        parts.append({"title": translate("result.review"), "lines": remedy.paragraphs})
    elif printed.get("collection") == PAYMENT:
        parts.append({"title": translate("result.payment"), "lines": [translate("result.payment-hint")]})
    elif lines := _collection_lines(printed, translate):
        parts.append({"title": translate("result.on-paper"), "lines": lines})
    return parts


def _collection_lines(printed: PrintedBody, translate: Catalogue) -> list[str]:
    name = translate.pick(printed["result_name"])
    if not name or printed.get("collection") in WITHOUT_PAPER:
        return []
    if printed.get("collection") == UNANNOUNCED:
        return [translate("result.on-paper-unannounced")]
    if printed.get("collection") in TO_DISPATCH:
        return [translate(f"result.on-paper-{printed['collection']}", name=name)]
    ways = [way for way in ("counter", "post") if way in printed["delivery"]]
    return [translate(f"result.on-paper-{'-'.join(ways)}", name=name)] if ways else []


def _automatic_part(printed: PrintedBody, translate: Catalogue) -> list[dict[str, Any]]:
    if not printed.get("is_automatic"):
        return []
    # a result without recorded checks may be sealed with the general sentence, so it keeps that
    grounds = describe_checked(printed, translate) or [translate("automatic.grounds")]
    lines = [translate("automatic.decided"), *grounds, translate("automatic.contact")]
    return [{"title": translate("automatic.title"), "lines": [" ".join(lines).replace("。 ", "。")]}]


def describe_checked(result: PrintedBody | ResultDetails, translate: Catalogue) -> list[str]:
    """Return the sentences about what an automatic approval has checked, and what not."""
    checked = result.get("checked")
    if not checked:
        return []
    passed = [translate(f"grounds.check.{check}") for check in checked["passed"] if check not in _UNPRINTED_CHECKS]
    sentences = [translate("statement.checked", checks=translate("list.comma").join(passed))] if passed else []
    if checked["has_unread_uploads"]:
        sentences.append(translate("statement.unread"))
    marked: list[StatedField | AnnexView] = [*result["fields"], *result.get("annex", ())]
    if result.get("is_period_statement") or any(value.get("is_statement") for value in marked):
        sentences.append(translate("statement.explained"))
    return sentences or [translate("grounds.not-recorded")]


def _file_part(printed: PrintedBody, translate: Catalogue) -> list[dict[str, Any]]:
    digest = printed.get("file_sha256")
    return (
        [{"title": translate("result-file.title"), "lines": [translate("result-file.digest"), digest]}]
        if digest
        else []
    )
