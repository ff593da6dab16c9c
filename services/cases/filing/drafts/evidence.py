"""Queries registries for documents while a draft is filled in, so that their responses prefill the form.

The tables and rules are those of a case's evidence. Only registries are queried, because they respond while the
applicant waits. Nobody else learns of a draft. When the draft is filed, the evidence moves to the case.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from typing import Any, Final

from chassis.domain.responses.evidence import DraftEvidence, EvidenceState, FetchableDocument
from chassis.domain.responses.items import NamedItem
from chassis.domain.working_days import day_of
from onehall.contracts import access
from onehall.contracts.errors import ActionNotAllowed, Fault, InvalidInput, NotFound
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.evidence_kinds import holders_of, issuer_in
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core import access_log
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import consent as evidence_consent
from services.cases.documents.evidence import (
    domain,
    fetchable_documents,
    form_comparison,
    joint_sharing,
    reading,
    store,
    views,
)
from services.cases.documents.evidence.domain import Content, Evidence, Source
from services.cases.documents.evidence.form_comparison import save_check
from services.cases.documents.evidence.invalidation_on_form_change import fits, is_outdated
from services.cases.documents.evidence.source_lookup import list_keyed_sources
from services.cases.documents.evidence.source_requests_and_history import (
    ask_register,
    ask_source,
    due_at,
    emit_request,
    enter_fetched,
    new_from,
    not_one_of,
)
from services.cases.documents.evidence_sources import commands as source_commands
from services.cases.documents.evidence_sources import store as source_store
from services.cases.filing.drafts import commands as drafts
from services.cases.filing.drafts.domain import Draft
from services.cases.rules import answer_validation, validation
from services.cases.rules.evidence_comparison import FieldComparison
from services.cases.rules.workflow.case import Case

REGISTER: Final = "register"
"""The source of answers in a draft that a registry has given."""

MAX_REQUESTS_PER_DAY: Final = 20
"""The daily rate limit for requests to registries, for all drafts of one person that are not filed.

The limit is for the person, because a limit for each draft could be avoided by deleting drafts and beginning new ones.
"""


@dataclass(frozen=True, slots=True)
class RegistryLookup:
    """A document that a registry can give for a draft.

    `item` describes the item that needs it, which is a part if the draft is for a joint item. `fields` map the fields
    of that item's form to those of the draft.
    """

    item: Mapping[str, Any]
    source: Source
    fields: Mapping[str, str]

    @property
    def keys(self) -> list[str]:
        """The fields of the draft that the registry needs to find the document."""
        return [self.fields[field] for field in self.source.keys.values()]

    @property
    def answers(self) -> dict[str, str]:
        """Map fields of the draft to the fields of the evidence that can fill them in.

        These are the fields that the item compares with the evidence.
        """
        pairs = next(each for each in self.item["documents"] if each["code"] == self.source.document).get("compare", {})
        return {self.fields[field]: other for field, other in pairs.items() if field in self.fields}

    def form_of(self, draft: Draft) -> dict[str, Any]:
        """Return the draft's answers under the field names of the item that needs the document."""
        return {field: draft.form[name] for field, name in self.fields.items() if name in draft.form}

    def is_met_by(self, draft: Draft, content: Content) -> bool:
        """Return whether the registry found the document with the same answers that the draft has now."""
        return fits(self.source, self.form_of(draft), content)


def list_of_draft(
    tx: Transaction, draft: Draft, item: ServiceItem, offered: Sequence[FetchableDocument]
) -> list[DraftEvidence]:
    """Return every document that a registry can give or has given for the draft. Items without such documents need no
    query.

    `offered` are the documents that can be fetched now (`fetchable_documents.described`). If somebody acts for the
    applicant, their access to the registries' responses is logged.
    """
    sources = sources_for(tx, item)
    if not sources:
        return []
    existing = evidence_of(tx, draft.id)
    items = {each["document"]: each["items"] for each in offered}
    shown = [
        _view(tx, draft, item, lookup, existing.get(document), items.get(document, []))
        for document, lookup in sources.items()
        if document in existing or (document in items and _has_registry(tx, lookup.source))
    ]
    if any(each["fields"] for each in shown):
        access_log.log_personal_data_access(tx, draft.applicant, access.EVIDENCE)
    return shown


def available_lookups(tx: Transaction, item: ServiceItem) -> dict[str, RegistryLookup]:
    """Map the documents that registries can give now to what each registry needs for that."""
    offered = {each["document"] for each in fetchable_documents.described(tx, item.description)}
    lookups = sources_for(tx, item).items() if offered else ()
    return {
        document: lookup for document, lookup in lookups if document in offered and _has_registry(tx, lookup.source)
    }


def list_statuses(tx: Transaction, draft_id: str) -> dict[str, str]:
    """Map the documents that registries were asked for to the status of each request."""
    draft, item = _lock(tx, draft_id)
    lookups = sources_for(tx, item)
    return {code: evidence.status for code, (evidence, _) in evidence_of(tx, draft.id).items() if code in lookups}


def consent(tx: Transaction, draft_id: str, document: object, answers: Mapping[str, Any]) -> EvidenceState:
    """Record the applicant's consent and query the registry.

    The registry finds the document by some of the `answers`. These are saved in the draft; all others are ignored. A
    repeated consent changes nothing, unless nothing was found or these answers have changed.
    """
    draft, item = _lock(tx, draft_id)
    lookup = _require_lookup(tx, item, document)
    typed = {name: answers[name] for name in _fields_of_keys(lookup, item) if name in answers}
    if typed:
        drafts.save_draft(tx, draft.id, None, typed, None)
        draft, _ = _lock(tx, draft_id)
    evidence, content = evidence_of(tx, draft.id).get(lookup.source.document) or (_new_of(draft, lookup), Content())
    is_fetched = evidence.status in domain.FETCHED
    if is_fetched and lookup.is_met_by(draft, content):
        return views.state_view(evidence)
    if is_fetched or is_outdated(lookup.source, lookup.form_of(draft), content):
        evidence = domain.restarted(_withdraw(tx, draft, lookup, evidence) if is_fetched else evidence)
    _require_keys(lookup, draft, item)
    if store.count_asks_for_drafts(tx.session, draft.applicant, tx.now - timedelta(days=1)) >= MAX_REQUESTS_PER_DAY:
        raise InvalidInput([Fault(pointer="/consent", rule="evidence.asks", value=MAX_REQUESTS_PER_DAY)])
    ask = partial(_query_registry, tx, lookup)
    form = lookup.form_of(draft)
    evidence, content = evidence_consent.fetch(tx, evidence, lookup.source, form, ask, is_for_all=item.is_joint)
    if evidence.status == domain.USED:
        # a certificate of the applicant's own is used at once, without asking them to check it
        _fill_in(tx, draft, item, lookup, content)
    return views.state_view(evidence)


def decide(tx: Transaction, draft_id: str, document: object, act: object) -> EvidenceState:
    """Record the applicant's decision about a registry's response.

    They can `use` it to fill in the form, `decline` it, or `withdraw` the consent.
    """
    if act not in (domain.USE, domain.DECLINE, domain.WITHDRAW):
        raise not_one_of("/action", [domain.USE, domain.DECLINE, domain.WITHDRAW])
    draft, item = _lock(tx, draft_id)
    evidence, content = evidence_of(tx, draft.id).get(str(document)) or (None, Content())
    lookup = sources_for(tx, item).get(str(document))
    if evidence is None or lookup is None:
        raise NotFound("evidence", str(document)[:64])
    if act == domain.WITHDRAW:
        return views.state_view(_withdraw(tx, draft, lookup, evidence))
    if act == domain.USE and (content.is_lost or not lookup.is_met_by(draft, content)):
        raise ActionNotAllowed(domain.USE, "lost" if content.is_lost else "changed")
    evidence = domain.decided(evidence, str(act), day_of(tx.now))
    if act == domain.USE:
        _fill_in(tx, draft, item, lookup, content)
    else:
        store.save_content(tx.session, tx.ciphers.evidence, evidence.id, None)
    store.save(tx.session, evidence)
    return views.state_view(evidence)


def list_requested(
    tx: Transaction, draft: str | None, applicant: str, item: ServiceItem
) -> list[tuple[Evidence, Content]]:
    """Return the evidence that was requested for a draft that is about to be filed. Most items need no query."""
    if draft is None or not fetchable_documents.documents_of(tx.catalogue, item.description):
        return []
    return store.list_of_filed_draft(tx.session, tx.ciphers.evidence, draft, applicant, item.code)


def move_to_cases(tx: Transaction, draft: str | None, applicant: str, item: str, filed: Mapping[str, Case]) -> bool:
    """Move the evidence of a draft to the cases that were filed from it. Return whether there was any.

    `filed` maps items to their cases. The draft must still exist and be locked. If the case has other answers than
    those by which a document was found, its evidence stays with the draft and is deleted with it.
    """
    existing = store.list_of_filed_draft(tx.session, tx.ciphers.evidence, draft, applicant, item) if draft else []
    for evidence, content in existing:
        case = filed.get(evidence.item)
        found = cases.load_case_with_form(tx, case.number) if case else None
        if found is None:
            continue
        described = tx.item(found[0].item, found[0].item_version).description
        source = list_keyed_sources(conditional_documents.resolve(described, found[1]), tx.catalogue).get(
            evidence.document
        )
        if source and fits(source, found[1], content):
            _move_to_case(tx, *found, described, source, evidence, content)
    return bool(existing)


def _move_to_case(
    tx: Transaction,
    case: Case,
    form: Mapping[str, Any],
    item: Mapping[str, Any],
    source: Source,
    evidence: Evidence,
    content: Content,
) -> None:
    own = replace(evidence, number=case.number, draft=None)
    store.hand_over(tx.session, own)
    if own.status == domain.ASKED and own.due_at and own.due_at <= tx.now and not own.is_asked_too_often:
        own = ask_source(tx, case, own, source, content.keys, tx.actor)
    elif own.status == domain.ASKED:
        # the registry request is still pending, and its response will count for the case
        due = due_at(tx, source, case.region, own.asked_at)
        own = replace(own, sequence=own.sequence + 1, due_at=max(own.due_at or due, due))
        emit_request(tx, case, own, source, tx.actor)
    store.save(tx.session, own)
    enter_fetched(tx, case, own, tx.actor)
    if own.status == domain.USED:
        save_check(tx, item, form, own, content, None)
    if case.joint and own.status in domain.FETCHED:
        joint_sharing.share(tx, case.joint, tx.actor, own.id)


def _query_registry(tx: Transaction, lookup: RegistryLookup, evidence: Evidence, keys: Mapping[str, str]) -> Evidence:
    requested = domain.asked(evidence, tx.now, due_at(tx, lookup.source, lookup.item["region"]))
    # the sequence counts events, and there are no events about a draft
    requested = replace(requested, sequence=evidence.sequence)
    if not ask_register(tx, requested, keys):
        raise ActionNotAllowed(domain.CONSENT, "no-register")
    return requested


def end_consent(tx: Transaction, evidence: Evidence) -> Evidence:
    """End the consent, and delete the registry's response."""
    withdrawn = domain.withdrawn(evidence)
    store.end_consent(tx.session, evidence.id, store.WITHDRAWN, tx.now)
    store.save_content(tx.session, tx.ciphers.evidence, evidence.id, None)
    store.save(tx.session, withdrawn)
    source_commands.withdraw(tx.session, evidence.id, tx.now)
    return withdrawn


def _withdraw(tx: Transaction, draft: Draft, lookup: RegistryLookup, evidence: Evidence) -> Evidence:
    """End the consent, and delete the values that the registry has filled in."""
    withdrawn = end_consent(tx, evidence)
    filled = [name for name in lookup.answers if draft.sources.get(name) == REGISTER]
    if filled:
        drafts.save_draft(tx, draft.id, None, dict.fromkeys(filled), None)
    return withdrawn


def _fill_in(tx: Transaction, draft: Draft, item: ServiceItem, lookup: RegistryLookup, content: Content) -> None:
    """Fill in the form from the evidence. If a field does not accept its value, it stays for the applicant to fill
    in."""
    found = {name: content.fields[other] for name, other in lookup.answers.items() if other in content.fields}
    invalid = errors_by_field(draft.form | found, item)
    taken = {name: value for name, value in found.items() if name not in invalid}
    drafts.save_draft(tx, draft.id, None, taken, None, sources=dict.fromkeys(taken, REGISTER))


def _require_keys(lookup: RegistryLookup, draft: Draft, item: ServiceItem) -> None:
    """Raise `InvalidInput` if answers that the registry needs are missing or wrong, because it would find nothing."""
    errors = errors_by_field(draft.form, item)
    missing = {
        name: validation.field_error(f"/form/{validation.escaped(name)}", "required", True) for name in lookup.keys
    }
    key_errors = [errors.get(name) or missing[name] for name in lookup.keys if name in errors or name not in draft.form]
    if key_errors:
        raise InvalidInput(key_errors)


def _fields_of_keys(lookup: RegistryLookup, item: ServiceItem) -> list[str]:
    """Return the fields of the draft whose answers the registry gets.

    If one of them is the number of a document, the field that says which kind of document it is follows.
    """
    properties = item.description["form"]["properties"]
    kinds = [
        properties[name][answer_validation.DOCUMENT]
        for name in lookup.keys
        if answer_validation.DOCUMENT in properties[name]
    ]
    return [*lookup.keys, *kinds]


def errors_by_field(form: Mapping[str, Any], item: ServiceItem) -> dict[str, Fault]:
    try:
        validation.require_valid(validation.normalize(dict(form), item.validator), item.validator)
    except InvalidInput as error:
        return {each["pointer"].removeprefix("/form/").partition("/")[0]: each for each in error.faults}
    return {}


def sources_for(tx: Transaction, item: ServiceItem) -> dict[str, RegistryLookup]:
    """Map each document that a registry could give for the draft to what is needed to ask for it.

    If several parts of a joint item need a document, it is requested for the first one.
    """
    found: dict[str, RegistryLookup] = {}
    for described, fields, is_later in fetchable_documents.items_of_form(tx.catalogue, item.description):
        own = fields or {name: name for name in described["form"]["properties"]}
        sources = [] if is_later else list_keyed_sources(described, tx.catalogue).values()
        for source in sources:
            if source.document not in found and own.keys() >= set(source.keys.values()):
                found[source.document] = RegistryLookup(described, source, own)
    return found


def _has_registry(tx: Transaction, source: Source) -> bool:
    return source_store.find_registry(tx.session, source.code, source.paper) is not None


def _require_lookup(tx: Transaction, item: ServiceItem, document: object) -> RegistryLookup:
    lookups = sources_for(tx, item)
    lookup = lookups.get(document) if isinstance(document, str) else None
    if lookup is None:
        raise not_one_of("/document", sorted(lookups))
    return lookup


def _lock(tx: Transaction, draft_id: str) -> tuple[Draft, ServiceItem]:
    draft = drafts.require_draft(tx, draft_id)
    return draft, tx.item(draft.item, draft.item_version)


def evidence_of(tx: Transaction, draft_id: str) -> dict[str, tuple[Evidence, Content]]:
    found = store.list_of_draft(tx.session, tx.ciphers.evidence, draft_id)
    return {evidence.document: (evidence, content) for evidence, content in found}


def _new_of(draft: Draft, lookup: RegistryLookup) -> Evidence:
    return new_from(lookup.source, draft.applicant, lookup.item["code"], draft=draft.id)


def _view(
    tx: Transaction,
    draft: Draft,
    item: ServiceItem,
    lookup: RegistryLookup,
    existing: tuple[Evidence, Content] | None,
    served: list[NamedItem],
) -> DraftEvidence:
    """Describe one document for the applicant, and what they can do about it now."""
    document, source = lookup.source.document, lookup.source
    name = next(each["name"] for each in lookup.item["documents"] if each["code"] == document)
    evidence, content = existing or (None, Content())
    is_changed = evidence is not None and evidence.status in domain.FETCHED and not lookup.is_met_by(draft, content)
    if evidence is None:
        seen = views.offered_view(source, tx.catalogue, [domain.CONSENT])
    else:
        may = _allowed_actions(evidence, content, is_changed=is_changed)
        content = reading.withhold_from_silent(tx, content)
        seen = views.evidence_view(evidence, content, tx.catalogue, may, is_shown=True)
    compared: tuple[FieldComparison, ...] = ()
    if evidence is not None:
        comparison = form_comparison.compare_document(
            lookup.item, lookup.form_of(draft), evidence, content, tx.catalogue
        )
        # the page says that the registry's answers replace these
        compared = tuple(field for field in comparison.fields if lookup.fields.get(field.field) in lookup.answers)
    return {
        **seen,
        **views.fetchable_view(source, tx.catalogue, name, lookup.keys, served),
        "filled": [name for name in lookup.answers if draft.sources.get(name) == REGISTER],
        "asked": _fields_of_keys(lookup, item),
        "own": [lookup.fields[field] for key, field in source.keys.items() if key in holders_of(source.paper)],
        "is_changed": is_changed,
        "issued_by": issuer_in(source.paper, content.fields),
        "check": form_comparison.view(compared, lookup.item, None),
    }


def _allowed_actions(evidence: Evidence, content: Content, *, is_changed: bool) -> list[str]:
    if is_changed:
        return [domain.CONSENT, domain.WITHDRAW]
    return [act for act in domain.APPLICANTS if evidence.may(act) and (act != domain.USE or not content.is_lost)]
