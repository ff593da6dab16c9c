"""Results as plain JSON: for readers of the case, for the printed document, and for anybody with the code."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping
from dataclasses import replace
from datetime import date
from typing import Any, Final

from chassis.domain.responses import LanguageText
from chassis.domain.responses.printed_results import IssuerView, PrintedContent, PrintedResult, ResultTitle
from chassis.domain.responses.renewals import RenewalState
from chassis.domain.responses.result_drafts import GRANTED_ROWS
from chassis.domain.responses.results import (
    AnnexColumn,
    AnnexView,
    AutomaticChecks,
    DownloadView,
    ResultDays,
    ResultHead,
    ResultView,
    StatedField,
    VerifiedResult,
)
from chassis.util.timestamps import time_view
from onehall.contracts.actors import is_company
from onehall.contracts.collection import ANSWER, OUTCOMES, PAYMENT, RECEIPT
from onehall.contracts.id_numbers import as_typed, id_number
from onehall.contracts.questions import Question, decimals
from onehall.contracts.questions.question import questions_of
from services.cases.catalogue import applicant_facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.result_fields import (
    LICENCE_NUMBER,
    PUBLIC,
    find_granted_days,
    granted_in,
    known_in,
    label_of,
)
from services.cases.catalogue.result_titles import ANSWER_TITLE, INFORMATION_REPLY_TITLE, choose_receipt_title
from services.cases.city.cross_region.issuing_authority import Issuer
from services.cases.core.grounds.domain import DocumentProof, Outcome
from services.cases.documents.results import (
    domain,
    holder,
    identity_document_labels,
    money_format,
    particular_rows,
    stated_details,
    value_grounds,
)
from services.cases.documents.results.answer_access import may_concern_another
from services.cases.documents.results.domain import Content, Result
from services.cases.rules.workflow.event_details import iso

_COMMAS: Final = {"en": ", "}
_REFUSAL: Final = {"zh-Hans": "不予办理决定书", "zh-Hant": "不予辦理決定書", "en": "Decision: refused"}
_GRANT: Final = {"zh-Hans": "准予办理决定书", "zh-Hant": "准予辦理決定書", "en": "Decision: granted"}
_RESULT_NAME: Final = {"zh-Hans": "办理结果", "zh-Hant": "辦理結果", "en": "Result"}
_COMPANY_NAME: Final = {"zh-Hans": "企业名称", "zh-Hant": "企業名稱", "en": "Name of the company"}
_FILED_BY: Final = {"zh-Hans": "申请单位", "zh-Hant": "申請單位", "en": "Applied for by"}
_CREDIT_CODE: Final = {"zh-Hans": "统一社会信用代码", "zh-Hant": "統一社會信用代碼", "en": "Unified social credit code"}


def result_view(
    result: Result, content: Content, item: ServiceItem, day: date, issuer: Issuer, renewal: RenewalState
) -> ResultView:
    """Return the result for readers of the case, as one that cannot be renewed. `day` is today's date in the region."""
    granted = granted_in(item.description)
    view: ResultView = {
        **_head(result, content, item, day, issuer),
        **_days(result),
        **renewal,
        "is_not_yet_valid": result.is_not_yet_valid(day),
        "fields": fields_with_holder(result, content, item),
        "particulars": particular_rows.list_rows(content, is_company=is_company(result.holder)),
        "granted": {name: value for name, value in content.fields.items() if name in granted},
        "end_reason": result.end_reason,
        "is_automatic": content.is_automatic,
        "checked": _describe_checked(content),
        "result": result.id,
        "case": result.number,
        "item": result.item,
        "item_version": result.item_version,
        "paper": result.paper,
        "named": _named(result, content, item),
        "code": content.code,
        "reason": _reason(result, content),
        "renewable_from": None,
        "may_renew": False,
    }
    if company_name := holder.find_company_name(result, content, item):
        view["company_name"] = company_name
    if content.collection == ANSWER:
        view["collection"] = ANSWER
        view["may_concern_another"] = may_concern_another(content)
    elif content.collection == RECEIPT:
        view["collection"] = RECEIPT
    return view


def printed_view(result: Result, content: Content, item: ServiceItem, issuer: Issuer) -> PrintedResult:
    """Return the printed document in every language, of which the gateway chooses one."""
    printed = describe_printed_content(result, content, item, issuer)
    return {**printed, **_days(result), "result": result.id, "code": content.code}


def describe_printed_content(result: Result, content: Content, item: ServiceItem, issuer: Issuer) -> PrintedContent:
    declared = item.description.get("result", {})
    days = declared.get("validity") or find_granted_days(item.description)
    is_payment = declared.get("form") == "payment" and content.collection not in OUTCOMES
    is_on_paper = not (result.file_sha256 and "download" in item.procedure.delivery)
    return {
        **_head(result, content, item, result.issued_on, issuer),
        "issuer": IssuerView(
            authority=issuer.authority, name=issuer.name, official_code=issuer.official_code, seal=issuer.seal
        ),
        "case": result.number,
        "reason": _reason(result, content),
        "remedy": content.remedy,
        "legal_basis": item.description.get("legal_basis", {}),
        "result_name": item.description.get("result", {}).get("name", {}) if is_on_paper else {},
        "fields": list_printed_fields(result, content, item),
        "annex": annex_view(content),
        "person": content.person,
        "ended_licence": dict(content.ended_licence),
        "is_automatic": content.is_automatic,
        "checked": _describe_checked(content),
        "collection": PAYMENT if is_payment else content.collection,
        # staff may always post a paper, but only the item can promise it
        "delivery": declared.get("delivery", ["counter"]),
        "validity_fields": [name for bound, name in days.items() if getattr(result, f"valid_{bound}")],
    }


def list_printed_fields(result: Result, content: Content, item: ServiceItem) -> list[StatedField]:
    fields = fields_with_holder(result, content, item)
    particulars = particular_rows.list_rows(content, is_company=is_company(result.holder))
    return [*fields, *_list_result_name(result, content, item), *particulars]


def _describe_checked(content: Content) -> AutomaticChecks | None:
    """Return what an automatic approval says about itself, if it has recorded that."""
    if not content.is_automatic or content.grounds is None:
        return None
    return {
        "passed": [check.value for check, outcome in content.grounds.checks.items() if outcome is Outcome.PASSED],
        "has_unread_uploads": DocumentProof.UNREAD in content.grounds.documents.values(),
    }


def title_view(result: Result, content: Content, item: ServiceItem) -> ResultTitle:
    """Return the data for the title of a result: its form, its name, the name of its item, and whom it is about."""
    return {
        "form": result.form,
        "name": name_result(result, content, item),
        "item_name": _name_service(content, item),
        "fields": fields_with_holder(result, content, item)[:1],
    }


def granted_fields(content: Content, item: ServiceItem) -> list[StatedField]:
    """Return what the office has granted."""
    names = {*granted_in(item.description), *GRANTED_ROWS}
    return [
        each for each in (*stated_fields(content, item), *particular_rows.list_rows(content)) if each["name"] in names
    ]


def _named(result: Result, content: Content, item: ServiceItem) -> str | None:
    """A company may have a licence for each shop, and tells them apart by the item's own name field."""
    if result.company is None:
        return content.named
    if holder.is_for_person(result.company):
        return holder.find_beneficiary(content, item)
    return str(content.fields.get(item.named_by or "") or result.company["name"])


def fields_with_holder(result: Result, content: Content, item: ServiceItem) -> list[StatedField]:
    """Return `stated_fields`. A company's result begins with its name and code, whether or not the form asks for them.
    They come last if a person is the holder."""
    fields = stated_fields(content, item)
    if result.company is None:
        return fields
    known = {**known_in(item.description), **content.schemas}
    first: list[StatedField] = []
    for fact, name, title, value in (
        (applicant_facts.COMPANY_NAME, "holder_name", _COMPANY_NAME, result.company["name"]),
        (applicant_facts.CREDIT_CODE, "holder_code", _CREDIT_CODE, result.company["credit_code"]),
    ):
        stated = [field for field in fields if known[field["name"]].get(applicant_facts.MARK) == fact]
        first += stated or [{"name": name, "title": title, "value": value, "format": None, "labels": {}}]
    # a stored result may have the company's name in place of the member's, too
    personal = holder.list_agent_fields(item, result.company)
    others = [field for field in fields if field not in first and field["name"] not in personal]
    if holder.is_for_person(result.company):
        return [*others, first[0] | {"title": _FILED_BY}, *first[1:]]
    return first + others


def stated_fields(content: Content, item: ServiceItem, *, is_public: bool = False) -> list[StatedField]:
    """Return what a result says, each field with its title, its value, and the labels of its choices. `is_public`
    returns only what everybody may know."""
    known = {**known_in(item.description), **content.schemas}
    questions = questions_of({"properties": known}) if content.schemas else item.form.questions
    shown = {name: value for name, value in content.fields.items() if name in known}
    if is_public:
        shown = {name: value for name, value in shown.items() if _is_public(known[name])}
    own_rows = item.description.get("result", {}).get("fields", ())
    fields = []
    in_labels = set()
    for name, value in shown.items():
        labels = identity_document_labels.labels_of(name, known, content.fields)
        if f"{name}_other" not in own_rows and (other := stated_details.label_other(questions, name, shown)):
            labels = {**labels, **other}
            in_labels.add(f"{name}_other")
        stated = describe_field(name, known[name], value, labels)
        if name not in content.schemas:
            stated["title"] = label_of(item.description, name)
        if value_grounds.is_marked(content, name):
            stated["is_statement"] = True
        fields.append(stated)
    return [field for field in fields if field["name"] not in in_labels]


def describe_values(schemas: dict[str, Any], values: Mapping[str, Any]) -> list[StatedField]:
    """Describe the values that have a schema as a result would state them."""
    return [describe_value(schemas, values, name) for name in schemas if name in values]


def describe_value(schemas: dict[str, Any], values: Mapping[str, Any], name: str) -> StatedField:
    return describe_field(name, schemas[name], values[name], identity_document_labels.labels_of(name, schemas, values))


def describe_field(name: str, schema: Mapping[str, Any], value: Any, labels: dict[str, LanguageText]) -> StatedField:
    """Several choices become one value with one label, since clients expect no array."""
    field = StatedField(
        name=name,
        title=schema["x-title"],
        value=money_format.normalized(schema, value),
        format=schema.get("format", schema.get("x-kind")),
        labels=labels,
    )
    if isinstance(value, list):
        chosen = [str(code) for code in value]
        field["value"] = ",".join(chosen)
        field["labels"] = {**labels, field["value"]: _join_labels(chosen, labels, schema["x-title"])}
    elif unit := decimals.units_of(schema):
        field["unit"] = unit
    return field


def _join_labels(chosen: list[str], labels: Mapping[str, LanguageText], languages: Iterable[str]) -> LanguageText:
    joined = {}
    for language in languages:
        names = [labels.get(code, {}).get(language, code) for code in chosen]
        joined[language] = _COMMAS.get(language, "、").join(names)
    return joined


def annex_view(content: Content) -> list[AnnexView]:
    """Return a table for each group. A row has its cells without the empty ones."""
    tables = []
    for table in content.annex:
        group = questions_of({"properties": {table["name"]: table["schema"]}})[table["name"]]
        columns = [group.columns[name] for name in table["columns"]]
        rows = [[_cell(group, column, row) for column in columns if column.name in row] for row in table["rows"]]
        heads = [AnnexColumn(name=column.name, title=dict(column.title)) for column in columns]
        view = AnnexView(name=group.name, title=dict(group.title), columns=heads, rows=rows)
        if value_grounds.is_marked(content, value_grounds.name_table(group.name)):
            view["is_statement"] = True
        tables.append(view)
    return tables


def _cell(group: Question, column: Question, row: Mapping[str, Any]) -> StatedField:
    value = row[column.name]
    chosen = value if isinstance(value, list) else [value]
    labels = column.schema.get("x-labels", {}) | stated_details.label_other(group.columns, column.name, row)
    # 200 rows would otherwise repeat every choice
    return describe_field(column.name, column.schema, value, {code: labels[code] for code in chosen if code in labels})


def _is_public(field: Mapping[str, Any]) -> bool:
    return bool(field.get(PUBLIC)) and not field.get("x-identifies")


def _reason(result: Result, content: Content) -> str | None:
    return content.reason if result.form == domain.DECISION else None


def verified_view(
    result: Result, content: Content, item: ServiceItem, day: date, issuer: Issuer, documents: Iterable[Any]
) -> VerifiedResult:
    """Return the result for anybody with the code, without the holder and the reason, and only with fields that are
    public.

    A revocation reason such as "false statement" would harm the holder with everybody who has ever seen the
    certificate.
    """
    public = stated_fields(_with_family_number(result, content, item), item, is_public=True)
    if content.collection == ANSWER:
        public = []
    return {
        **_head(result, content, item, day, issuer),
        **_days(result),
        "is_not_yet_valid": result.is_not_yet_valid(day),
        "fields": [*_list_result_name(result, content, item), *public],
        "documents": [{"language": row.language, "sha256": row.sha256} for row in documents],
        # the API promises this member, but the reason is not public
        "end_reason": None,
    }


def _with_family_number(result: Result, content: Content, item: ServiceItem) -> Content:
    """Confirming a family declares the number of a company's licence public, because inspectors compare it. The field's
    own `x-public: false` wins."""
    if item.result is None or item.result.effect is None or LICENCE_NUMBER not in content.fields:
        return content
    if result.form != domain.CERTIFICATE and not (_is_new(content) and LICENCE_NUMBER in granted_in(item.description)):
        return content
    if _may_be_personal_number(result, content, item):
        return content
    schema = content.schemas.get(LICENCE_NUMBER)
    if schema is None:
        schema = known_in(item.description)[LICENCE_NUMBER] | {"x-title": label_of(item.description, LICENCE_NUMBER)}
    return replace(content, schemas={**content.schemas, LICENCE_NUMBER: {PUBLIC: True} | schema})


def _may_be_personal_number(result: Result, content: Content, item: ServiceItem) -> bool:
    """Nobody has said who holds a city's own type. A person's number may contain their ID number, or lead to their full
    name in a public register."""
    if result.company is None or holder.has_beneficiary(result.company):
        return True
    if result.form != domain.CERTIFICATE:
        known = {**known_in(item.description), **content.schemas}
        if any(holder.is_own_question(known[name], holder.NAME_OF_PERSON) for name in content.fields if name in known):
            return True
    number = as_typed(str(content.fields[LICENCE_NUMBER]))
    return any(map(id_number, re.findall("(?=([0-9]{17}[0-9Xx]))", number)))


def _list_result_name(result: Result, content: Content, item: ServiceItem) -> list[StatedField]:
    """Return the row by which a decision names a result that is not electronic. The name is not its title, because a
    decision must not pass for the licence."""
    declared = item.result
    if declared is None or declared.is_electronic or result.decision != "approved" or not _is_new(content):
        return []
    name = declared.name["zh-Hans"]
    if (
        content.withholding
        or name == _GRANT["zh-Hans"]
        or _is_name_title(item)
        or not (declared.effect is None or result.paper == declared.code)
    ):
        return []
    return [describe_field("result_name", {"x-title": _RESULT_NAME}, name, {name: declared.name})]


def _is_new(content: Content) -> bool:
    """Results without recorded grounds may be sealed, so they go on showing what they showed."""
    return content.grounds is not None


def download_view(row: Any) -> DownloadView:
    view = DownloadView(at=time_view(row.at), channel=row.channel, actor=row.actor, language=row.language)
    if row.hall:
        view["hall"] = row.hall
    return view


def _days(result: Result) -> ResultDays:
    return ResultDays(
        issued_on=result.issued_on.isoformat(), valid_until=iso(result.valid_until), valid_from=iso(result.valid_from)
    )


def _head(result: Result, content: Content, item: ServiceItem, day: date, issuer: Issuer) -> ResultHead:
    return {
        "number": result.document_number,
        "form": result.form,
        "decision": result.decision,
        "name": name_result(result, content, item),
        "item_name": _name_service(content, item),
        "department": result.department,
        # if only the code is known, the gateway finds the name
        "department_name": issuer.name or {},
        "has_validity": _has_validity(result, item),
        "is_period_statement": bool(result.valid_from or result.valid_until)
        and value_grounds.is_marked(content, value_grounds.PERIOD),
        "status": result.status_on(day),
        "was_revoked": result.was_revoked,
        "ended_at": time_view(result.ended_at),
        "file_sha256": result.file_sha256,
    }


def _has_validity(result: Result, item: ServiceItem) -> bool:
    """Return whether the result says how long it is valid. A statement of a payment or an entry in a register states
    what has happened, so it is not "valid indefinitely"."""
    if result.valid_from or result.valid_until:
        return True
    return result.form == domain.CERTIFICATE and item.description["result"]["form"] not in ("payment", "record")


def name_result(result: Result, content: Content, item: ServiceItem) -> dict[str, str]:
    if content.withholding:
        return INFORMATION_REPLY_TITLE
    if content.collection == ANSWER:
        return ANSWER_TITLE
    if content.collection == RECEIPT:
        return choose_receipt_title(_name_service(content, item)["zh-Hans"])
    if result.form == domain.CERTIFICATE or (result.decision == "approved" and _is_name_title(item)):
        name: dict[str, str] = item.description["result"]["name"]
        return name
    return _GRANT if result.decision == "approved" else _REFUSAL


def _is_name_title(item: ServiceItem) -> bool:
    return bool(item.description.get("result", {}).get("name_is_title"))


def _name_service(content: Content, item: ServiceItem) -> dict[str, str]:
    names = dict(item.name)
    for language in names.keys() & content.situation.keys():
        situation = content.situation[language]
        names[language] += f" ({situation})" if language == "en" else f"（{situation}）"
    return names
