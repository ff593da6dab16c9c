"""The texts of a notice, for the template of results."""

from __future__ import annotations

from datetime import date
from typing import Any

from chassis.domain.remedies import describe_remedy
from chassis.domain.responses.notices import Notice, format_notice_number
from gateway.i18n import Catalogue
from gateway.printing.certificates.template_context import date_line, describe_code
from gateway.printing.typesetting import script_of


def name_notice(notice: Notice, translate: Catalogue) -> str:
    title = translate(f"case-notice.title.{notice['kind']}")
    if notice["withdrawn_on"]:
        return translate("case-notice.title-withdrawn", title=title)
    return title


def describe_copy(notice: Notice, translate: Catalogue, base_url: str) -> dict[str, Any]:
    """Return the texts of a document without a seal. It has room for a stamp, and says how to get a sealed one."""
    data = template_data(notice, translate, base_url)
    if notice["kind"] == "correction":
        return data
    remark = translate(f"case-notice.copy.{notice['seal']}")
    if "code" in notice:
        # the code has the place beside the date
        data["lines"].insert(0, remark)
    else:
        data["verify"] = remark
    return data


def template_data(notice: Notice, translate: Catalogue, base_url: str) -> dict[str, Any]:
    department = translate.pick(notice["issuer"]) or translate.word("department", notice["department"])
    issued = date.fromisoformat(notice["issued_on"])
    lines = [_describe_opening(notice, translate)]
    if notice["withdrawn_on"]:
        lines.insert(0, translate("case-notice.withdrawn", day=translate.day(notice["withdrawn_on"])))
    data = {
        **script_of(translate),
        "title": name_notice(notice, translate),
        "service": translate.pick(notice["item_name"]),
        "title-size": 22,
        "department": department,
        "day": {"year": issued.year, "month": issued.month, "day": issued.day},
        "number-label": translate("result.number"),
        "number": format_notice_number(notice),
        "photo": None,
        "lines": lines,
        "columns": [translate("result.column-field"), translate("result.column-answer")],
        "rows": _list_rows(notice, translate),
        "annex": [],
        "parts": _list_parts(notice, translate),
        "issuer": translate("result.issued-by", department=department),
        "issued": date_line(notice, translate),
        "valid": None,
        "qr": None,
        "verify": "",
        "footer": format_notice_number(notice),
    }
    if "code" in notice:
        data |= describe_code(notice["code"], translate, base_url)
    return data


def _describe_opening(notice: Notice, translate: Catalogue) -> str:
    if extension := notice.get("extension"):
        return translate("case-notice.extended-by", days=extension["days"], rule=translate.pick(extension["rule"]))
    return translate(f"case-notice.opening.{notice['kind']}")


def _list_rows(notice: Notice, translate: Catalogue) -> list[tuple[str, str]]:
    rows = []
    if notice["applicant"]:
        rows.append((translate("case-notice.row.applicant"), notice["applicant"]))
    if notice["named"] and notice["named"] != notice["applicant"]:
        rows.append((translate("case-notice.row.named"), notice["named"]))
    rows.append((translate("progress.number"), notice["case"]))
    days = {
        "submitted": notice["submitted_on"],
        "deemed": notice["deemed_on"],
        "promised": notice["due_on"],
        "statutory": notice["statutory_due_on"],
    }
    for label, day in days.items():
        if day:
            rows.append((translate(f"case-notice.row.{label}"), translate.day(day)))
    if notice["phone"]:
        rows.append((translate("case-notice.row.phone"), notice["phone"]))
    return rows


def _list_parts(notice: Notice, translate: Catalogue) -> list[dict[str, Any]]:
    missing = []
    for position, thing in enumerate(notice["missing"], 1):
        words = filter(None, (translate.pick(thing["name"]), thing["text"]))
        missing.append(f"{position}. {translate('messages.colon').join(words)}")
    parts = {translate("case-notice.missing"): missing}
    note = (notice["note"] or "").splitlines()
    if notice["kind"] == "non-acceptance":
        parts[translate("result.reason")] = note
        parts[translate("result.review")] = describe_remedy(notice["remedy"], translate.language).paragraphs
    elif notice["kind"] == "extension":
        parts[translate("result.reason")] = note
    else:
        parts[translate("case-notice.note")] = note
    if notice["awaited"]:
        key = "case-notice.awaited-late" if notice["deemed_on"] else "case-notice.awaited"
        condition = translate(key, step=translate.pick(notice["awaited"]))
        parts[translate("case-notice.time-limit")] = [condition]
    if notice["answer_by"]:
        last_day = translate("case-notice.answer-by", day=translate.day(notice["answer_by"]))
        parts[translate("case-notice.last-day")] = [last_day]
    return [{"title": title, "lines": lines} for title, lines in parts.items() if lines]
