"""Evidence as plain JSON, with times in UTC: for the applicant, for staff of the case, and for the source."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, Final

from chassis.domain.responses.evidence import (
    CaseEvidence,
    EvidenceCheck,
    EvidenceSource,
    EvidenceState,
    EvidenceView,
    FetchableDocument,
    FieldLabel,
    FieldLabels,
    ListedRequest,
    OpenedRequest,
    OwnEvidence,
)
from chassis.domain.responses.items import NamedItem
from chassis.domain.responses.objections import ObjectionView
from chassis.util.timestamps import time_view
from services.cases.catalogue.evidence_kinds import all_kinds
from services.cases.catalogue.in_memory import Catalogue
from services.cases.catalogue.registry_kinds import list_general_fields
from services.cases.catalogue.result_fields import stated_in
from services.cases.documents.evidence import domain
from services.cases.documents.evidence.domain import Content, Evidence, Objection, Source
from services.cases.documents.evidence.source_lookup import form_of
from services.cases.documents.evidence_sources.agreements import Allowed

_RESULT_NUMBER: Final = {"zh-Hans": "文书编号", "zh-Hant": "文書編號", "en": "Document number"}
_LIBRARY: Final = {"zh-Hans": "电子证照库", "zh-Hant": "電子證照庫", "en": "The certificate library"}


def state_view(evidence: Evidence) -> EvidenceState:
    return EvidenceState(id=evidence.id, status=evidence.status)


def fetchable_view(
    source: Source, catalogue: Catalogue, name: Mapping[str, str], keys: Sequence[str], served: list[NamedItem]
) -> FetchableDocument:
    return {**_source_view(source, catalogue), "name": dict(name), "keys": list(keys), "items": served}


def _source_view(source: Source, catalogue: Catalogue) -> EvidenceSource:
    return EvidenceSource(
        document=source.document,
        paper=source.paper,
        source_kind=source.kind,
        source=source.code,
        source_name=source_name(source.paper, catalogue),
    )


def offered_view(source: Source, catalogue: Catalogue, may: list[str]) -> EvidenceView:
    """Describe a document that can be fetched but has not been requested yet."""
    return {
        **_source_view(source, catalogue),
        "id": None,
        "status": domain.WANTED,
        "may": may,
        "consented_at": None,
        "asked_at": None,
        "due_at": None,
        "answered_at": None,
        "valid_until": None,
        "origin": None,
        "reason": None,
        "fields": {},
        "labels": {},
        "is_lost": False,
    }


def as_unchecked(view: EvidenceView, also_for: list[NamedItem]) -> CaseEvidence:
    """Describe a document of a case that is not compared with the form."""
    check = EvidenceCheck(fields=[], differs=False, reason=None)
    return {**view, "is_taken_back": False, "also_for": also_for, "check": check}


def evidence_view(
    evidence: Evidence, content: Content, catalogue: Catalogue, may: list[str], *, is_shown: bool
) -> EvidenceView:
    """Describe one piece of evidence. `may` is what the reader may do; `is_shown` includes the content.

    An objection is meant for the officer, so it is shown without the content, too. One to a record is left to
    `record_documents`, and one to an entry of a list to `listed_documents`.
    """
    view: EvidenceView = {
        "id": evidence.id,
        "document": evidence.document,
        "paper": evidence.paper,
        "source_kind": evidence.source_kind,
        "source": evidence.source,
        "source_name": _name_issuer(evidence, catalogue),
        "status": evidence.status,
        "may": may,
        "consented_at": time_view(evidence.consented_at),
        "asked_at": time_view(evidence.asked_at),
        "due_at": time_view(evidence.due_at) if evidence.status in domain.WAITING else None,
        "answered_at": time_view(evidence.answered_at),
        "valid_until": evidence.valid_until.isoformat() if evidence.valid_until else None,
        "origin": evidence.origin,
        "reason": content.reason if is_shown else None,
        "fields": dict(content.fields) if is_shown else {},
        "labels": _labels(evidence.paper, catalogue) | list_labels(evidence.paper, catalogue, content.fields)
        if is_shown
        else {},
        "is_lost": bool(content.is_lost) and is_shown,
    }
    if content.objection and not content.objection.is_restricted:
        view["objection"] = objection_view(content.objection)
    return view


def objection_view(objection: Objection) -> ObjectionView:
    return ObjectionView(fields=objection.fields, note=objection.note, at=objection.at)


def request_view(evidence: Evidence, catalogue: Catalogue) -> ListedRequest:
    """Describe a request in the source's list."""
    return {
        "id": evidence.id,
        "number": evidence.number,
        "item": evidence.item,
        "item_name": catalogue.name_of(evidence.item),
        "paper": evidence.paper,
        "paper_name": document_kind_name(evidence.paper, catalogue),
        "status": evidence.status,
        "asked_at": time_view(evidence.asked_at),
        "due_at": time_view(evidence.due_at),
    }


def one_request_view(
    evidence: Evidence, catalogue: Catalogue, keys: Mapping[str, str], allowed: Allowed
) -> OpenedRequest:
    """Describe one request for its source. `keys` are for the search; `form` says what an answer may contain."""
    return {
        **request_view(evidence, catalogue),
        "keys": dict(keys),
        "labels": _labels(evidence.paper, catalogue),
        "form": form_of(evidence.paper, catalogue, allowed.fields),
    }


def own_view(evidence: Evidence, catalogue: Catalogue, named: str | None) -> OwnEvidence:
    """Describe evidence for the page "my evidence and consents"."""
    # this list is shown outside the case; other actions are possible on the page of the case
    may = [domain.WITHDRAW] if evidence.may(domain.WITHDRAW) else []
    view: OwnEvidence = {
        **evidence_view(evidence, Content(), catalogue, may, is_shown=False),
        "number": evidence.number,
        "item": evidence.item,
        "item_name": catalogue.name_of(evidence.item),
        "paper_name": document_kind_name(evidence.paper, catalogue),
        "named": named,
        "consented_until": time_view(evidence.consented_until),
    }
    if evidence.draft:
        view["draft"] = evidence.draft
    return view


def source_name(document_kind: str, catalogue: Catalogue) -> dict[str, str] | None:
    """Return the name of the source, or None for a department that is known only by its code."""
    issuer = catalogue.issuer_of(document_kind)
    if issuer is not None:
        return catalogue.authority_name(issuer)
    return find_type_issuer(document_kind, catalogue)


def _name_issuer(evidence: Evidence, catalogue: Catalogue) -> dict[str, str] | None:
    if not evidence.is_instant:
        return source_name(evidence.paper, catalogue)
    # several offices may issue a linked type, here and elsewhere
    return None if evidence.origin == domain.CERTIFICATE else name_register(evidence.paper, catalogue)


def name_register(document_kind: str, catalogue: Catalogue) -> dict[str, str]:
    """Nothing says who issues a city's own type."""
    return find_type_issuer(document_kind, catalogue) or _LIBRARY


def find_type_issuer(document_kind: str, catalogue: Catalogue) -> dict[str, str] | None:
    issued_by: dict[str, str] | None = catalogue.document_kinds.get(document_kind, {}).get("issuer")
    return issued_by


def document_kind_name(document_kind: str, catalogue: Catalogue) -> dict[str, str]:
    issuer = catalogue.issuer_of(document_kind)
    if issuer is not None:
        return dict(issuer.description["result"]["name"])
    return dict(catalogue.document_kinds.get(document_kind, {}).get("name", {"zh-Hans": document_kind}))


def list_labels(document_kind: str, catalogue: Catalogue, names: Iterable[str]) -> FieldLabels:
    """Return the labels of these fields. The document may be from a library, or from any service of its family."""
    fields = list_general_fields(document_kind) | {domain.RESULT_NUMBER: {"x-title": _RESULT_NUMBER}}
    for item in catalogue.family_of(document_kind):
        fields |= stated_in(item.description)
    labels = _label_fields(fields)
    labels |= _labels(document_kind, catalogue)
    return {name: labels[name] for name in names if name in labels}


def _labels(document_kind: str, catalogue: Catalogue) -> FieldLabels:
    issuer, kind = catalogue.issuer_of(document_kind), all_kinds().get(document_kind)
    fields = stated_in(issuer.description) if issuer else kind.fields if kind else {}
    return _label_fields(fields)


def _label_fields(fields: Mapping[str, Mapping[str, Any]]) -> FieldLabels:
    return {
        name: FieldLabel(title=field["x-title"], values=field.get("x-labels", {})) for name, field in fields.items()
    }
