"""The documents of a case: where each came from, or why it is lacking."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import Any, Final

from sqlalchemy import text

from chassis.domain.case_record import Declaration, Document, Evidence, Field, FileOrigin, Origin
from chassis.domain.responses.records import Record
from chassis.util.timestamps import time_view
from onehall.contracts.questions import conditional_documents
from services.cases.archive.inventory import Inventory
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.transaction import Transaction
from services.cases.documents.absences import store as absences
from services.cases.documents.attachments import step_files
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.confirmations import store as confirmations
from services.cases.documents.declarations import store as declarations
from services.cases.documents.declarations.domain import DECLARATION_TEXTS
from services.cases.documents.evidence import domain, form_comparison, listed_documents, reading
from services.cases.documents.evidence import store as evidence_store
from services.cases.documents.evidence.domain import USED
from services.cases.documents.requirements import loaders, ways
from services.cases.documents.requirements.checklist import Line
from services.cases.documents.requirements.store import CASES
from services.cases.documents.requirements.ways import Category, Facts, always
from services.cases.rules.workflow.case import Case
from services.cases.rules.workflow.correction_history import documents_seen, requests_in

_ORIGINS: Final[dict[Category, Origin]] = {
    Category.UPLOADED: "file",
    Category.SEEN: "original-seen",
    Category.FETCHED: "evidence",
    Category.DECLARED: "declaration",
    Category.WAIVED: "waived",
    Category.ABSENT: "stated-absent",
}
_AS_OF: Final = {"zh-Hans": "数据截至", "zh-Hant": "資料截至", "en": "As of"}
_AREA: Final = {"zh-Hans": "覆盖范围", "zh-Hant": "涵蓋範圍", "en": "Covers"}
_OBJECTION: Final = {"zh-Hans": "申请人异议", "zh-Hant": "申請人異議", "en": "The applicant's objection"}
_CODES_IN_PART: Final = text("SELECT code, code_in_part(:number, code) AS own FROM unnest(:codes) AS code")


def collect_documents(
    tx: Transaction,
    case: Case,
    inventory: Inventory,
    *,
    forms: Sequence[Mapping[str, Any]],
    history: Sequence[Any],
    attached: Sequence[Attachment],
) -> list[Document]:
    """`forms` are all versions of the answers, the last one first."""
    item = tx.item(case.item, case.item_version)
    stored = evidence_store.list_of_case(tx.session, tx.ciphers.evidence, case.number)
    used = {found.document for found, _ in stored if found.status == USED}
    evidence = _describe_evidence(tx, case, stored, inventory)
    declared = _load_declarations(tx, case)
    absent = absences.load_of_cases(tx, [case.number])[case.number]
    seen = documents_seen(history)
    named = {*evidence, *declared, *seen, *(file.document for file in attached if file.joint is None)}
    named.update(code for request in requests_in(history) for code in request.documents)
    asked = _list_asked(item, forms, named)
    _add_files(tx, case, inventory, attached, asked)
    uploaded = (file["belongs_to"] for file in inventory.files if file["origin"] != "step")
    records = {ways.UPLOADED: always(uploaded), ways.FETCHED: always(used), ways.DECLARED: always(declared)}
    facts = Facts(
        is_identified=case.is_identified,
        is_by_representative=case.is_by_representative,
        seen=seen,
        absent=absent,
        records=records,
    )
    description = {"documents": list(asked.values())}
    checklist = loaders.complete(tx, CASES, loaders.Application(case.number, case.applicant, description, {}, facts))
    documents: list[Document] = [
        {
            "code": line.code,
            "name": line.document.name,
            "is_required": line.document.is_required,
            "origins": _list_origins(line),
            "absence_reason": absent.get(line.code),
            "declaration": declared.get(line.code),
            "evidence": evidence.get(line.code),
        }
        for line in checklist.lines
    ]
    _add_confirmations(tx, case, documents)
    return documents


def _add_confirmations(tx: Transaction, case: Case, documents: Sequence[Document]) -> None:
    """They are no `origins`, because archives validate those against a released list."""
    given = confirmations.list_for_case(tx, case)
    for document in documents:
        if own := [confirmation for confirmation in given if confirmation.document == document["code"]]:
            document["confirmations"] = [
                {
                    "sequence": confirmation.sequence,
                    "at": time_view(confirmation.at),
                    "name": confirmation.name,
                    "capacity": confirmation.capacity,
                    "assurance": confirmation.assurance,
                    "statement": confirmation.statement,
                    "digest": confirmation.digest,
                    "is_current": confirmation.is_current,
                }
                for confirmation in own
            ]


def _list_origins(line: Line) -> list[Origin]:
    """The case file also names what staff have overruled."""
    categories = {way.category for way in line.recorded}
    return [origin for category, origin in _ORIGINS.items() if category in categories]


def _list_asked(
    item: ServiceItem, forms: Sequence[Mapping[str, Any]], named: Collection[str]
) -> dict[str, dict[str, Any]]:
    asked: dict[str, dict[str, Any]] = {}
    for form in forms:
        outdated = {} if form is forms[0] else {"required": False}
        for described in conditional_documents.resolve(item.description, form, named).get("documents", ()):
            asked.setdefault(described["code"], described | outdated)
    return asked


def _add_files(
    tx: Transaction, case: Case, inventory: Inventory, attached: Sequence[Attachment], asked: Collection[str]
) -> None:
    steps = tx.item(case.item, case.item_version).procedure.steps
    removed = _find_removed_codes(tx, case, attached)
    for file in attached:
        code = removed.get(file.id, file.document)
        if file.is_of_step:
            step = steps[step_files.key_of(file)[1]]
            if not step.is_staffs:
                inventory.add_attachment("documents", file, "step", step.code)
        elif file.is_answer_photo:
            inventory.add_attachment("documents", file, "answer", code.rpartition(".")[2])
        # the parts of a joint case share their files, and each gets only what it has asked for
        elif not file.is_result and (file.joint is None or code in asked):
            inventory.add_attachment("documents", file, _find_origin(file), code)


def _find_removed_codes(tx: Transaction, case: Case, attached: Sequence[Attachment]) -> dict[str, str]:
    """Map the ids of files whose rows were removed to the codes that their documents had in this case."""
    codes = {file.id: file.document.split(".", 2)[2] for file in attached if file.is_set_aside}
    shared = [file.id for file in attached if file.is_set_aside and file.joint]
    if not shared:
        return codes
    rows = tx.session.execute(_CODES_IN_PART, {"number": case.number, "codes": list(codes.values())})
    own = {row.code: row.own for row in rows}
    return codes | {file_id: own[codes[file_id]] for file_id in shared}


def _find_origin(file: Attachment) -> FileOrigin:
    if file.added_by:
        return "department"
    return "reused" if file.is_reused else "uploaded"


def _load_declarations(tx: Transaction, case: Case) -> dict[str, Declaration]:
    return {
        declaration.document: {
            "text": dict(DECLARATION_TEXTS[declaration.words]),
            "at": time_view(declaration.declared_at),
            "role": declaration.role,
            "is_demanded": declaration.demanded_at is not None,
        }
        for declaration in declarations.list_of_case(tx.session, case.number)
    }


def _describe_evidence(
    tx: Transaction, case: Case, stored: Sequence[tuple[domain.Evidence, domain.Content]], inventory: Inventory
) -> dict[str, Evidence]:
    """Of evidence that was not used, only an objection is part of the case file."""
    used = []
    for evidence, content in stored:
        if evidence.status == USED:
            used.append((evidence, content))
        elif content.objection:
            used.append((evidence, domain.Content(objection=content.objection)))
    explanations = form_comparison.reasons_of(tx.session, tx.ciphers.evidence, [evidence for evidence, _ in used])
    by_document: dict[str, Evidence] = {}
    for evidence, kept in used:
        content = listed_documents.open_content(tx, evidence, kept, case)
        view = listed_documents.describe_opened(tx, evidence, content, case)
        if content.is_lost:
            inventory.add_gap("key-lost", evidence.document)
        by_document[evidence.document] = {
            "type": evidence.paper,
            "source": evidence.source,
            "source_name": view["source_name"],
            "origin": evidence.origin,
            "consented_at": view["consented_at"],
            "answered_at": view["answered_at"],
            "valid_until": view["valid_until"],
            "fields": [_field(name, value, view["labels"].get(name, {})) for name, value in content.fields.items()],
            "explanation": explanations.get(evidence.id),
        }
        if content.record and reading.can_read_as_department(tx.actor, case):
            by_document[evidence.document]["fields"] = _list_record_fields(content.record)
        objection = content.objection
        if objection and (not objection.is_restricted or reading.can_read_as_department(tx.actor, case)):
            by_document[evidence.document]["fields"].append(_describe_objection(objection))
    return by_document


def _describe_objection(objection: domain.Objection) -> Field:
    """It is one more field, because archives validate a package against the released schema."""
    titles = "、".join(field["title"].get("zh-Hans", field["name"]) for field in objection.fields)
    return _field("objection", "：".join(filter(None, (titles, objection.note))), {"title": _OBJECTION})


def _list_record_fields(record: Record) -> list[Field]:
    """Each row is one more field, because archives validate a package against the released schema."""
    fields = [_field("as_of", record["as_of"], {"title": _AS_OF}), _field("area", record["area"], {"title": _AREA})]
    for entry in record["fields"]:
        labels = {"title": entry["title"], "values": entry["labels"]}
        if entry["value"] is not None:
            fields.append(_field(entry["name"], entry["value"], labels))
    for number, row in enumerate(record["rows"], 1):
        cells = []
        for column, value in zip(record["columns"], row, strict=True):
            if value is not None:
                cells.append(f"{column['title']['zh-Hans']} {column['labels'].get(value, {}).get('zh-Hans', value)}")
        fields.append(_field(f"row_{number}", "，".join(cells), {"title": record["rows_title"]}))
    return fields


def _field(name: str, value: Any, labels: Mapping[str, Any]) -> Field:
    title = labels.get("title", {"zh-Hans": name})
    return Field(name=name, title=title, value=value, format=None, labels=labels.get("values", {}), unit=None)
