"""Decides who may answer a request for evidence, and reads the answer."""

from __future__ import annotations

from collections.abc import Mapping
from datetime import date, datetime, timedelta
from typing import Any

from onehall.contracts import typed
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.evidence import may_answer_evidence
from onehall.contracts.regions import is_competent, is_of_other_township
from services.cases.catalogue.evidence_kinds import holders_in
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core import store as cases
from services.cases.core.transaction import Transaction
from services.cases.documents.evidence import domain
from services.cases.documents.evidence.domain import Answer, Content, Evidence
from services.cases.documents.evidence.invalidation_on_form_change import is_one
from services.cases.documents.evidence.source_lookup import schema_of
from services.cases.documents.evidence_sources import agreement_commands
from services.cases.documents.evidence_sources.agreements import Allowed
from services.cases.rules import validation
from services.cases.rules.workflow import roles, states


def source_of(actor: Actor) -> tuple[str, str] | None:
    """Return the source for which the actor may answer, as (kind, code), or None."""
    if actor.act is not None:
        return None
    if roles.is_api_client(actor):
        if not may_answer_evidence(actor.scopes, is_department=not actor.organisation):
            return None
        if actor.organisation:
            return domain.ORGANISATION, actor.organisation
    elif not actor.has_role(states.OFFICER):
        return None
    return (domain.DEPARTMENT, actor.department) if actor.department else None


def is_source(tx: Transaction, evidence: Evidence) -> bool:
    """Return whether the actor may answer this request for its source.

    Nobody answers about themselves, or with a conflict of interest. An officer of a region's hall answers only for
    cases of that region.
    """
    source = source_of(tx.actor)
    is_asked = source == (evidence.source_kind, evidence.source)
    may_inherit = bool(source and tx.actor.successors) and evidence.source_kind == domain.DEPARTMENT
    if not (is_asked or may_inherit):
        return False
    if domain.is_shared(evidence) or not evidence.number or evidence.is_instant:
        # the request was made for another part of the joint case, or only to a register, as for every draft
        return False
    if is_asked and roles.is_api_client(tx.actor) and tx.actor.region is None:
        return True
    case = cases.load_case(tx.session, evidence.number)
    if case is None or not roles.is_unrelated(tx.actor, case):
        return False
    if is_of_other_township(tx.actor, case.township):
        return False
    return (is_asked and tx.actor.region is None) or is_competent(tx.actor, evidence.source, case.region)


def allowed_to(tx: Transaction, evidence: Evidence) -> Allowed | None:
    """Return what the source is allowed to say now, or None if it may not answer.

    A department may say everything, an organisation only what its agreement allows.
    """
    if evidence.source_kind == domain.DEPARTMENT:
        return Allowed()
    return agreement_commands.allowed_for(tx.session, evidence.source, evidence.paper, evidence.item, tx.now)


def read(payload: Mapping[str, Any], evidence: Evidence, catalogue: Catalogue, today: date, allowed: Allowed) -> Answer:
    """Read and check a source's answer to a request for evidence. Raise `InvalidInput` for a wrong answer.

    The answer is `{"number", "result"}`. With the result `provided` it also has `fields` and `valid_until`, with
    `needs-citizen` a `reason`.

    `number` is the case of the request, so a source that mixes up two requests gets an error. `asked_at`, if given, is
    the time of the request. It is checked because a request that was withdrawn and repeated may have other search keys.
    """
    if payload.get("number") != evidence.number:
        raise InvalidInput([Fault(pointer="/number", rule="evidence.other-case", value=True)])
    if payload.get("asked_at") is not None and not _is_asked_at(payload["asked_at"], evidence):
        raise InvalidInput([Fault(pointer="/asked_at", rule="evidence.asked-anew", value=True)])
    result = payload.get("result")
    if result not in domain.RESULTS:
        raise InvalidInput([Fault(pointer="/result", rule="enum", value=list(domain.RESULTS))])
    fields, valid_until, reason = payload.get("fields"), payload.get("valid_until"), payload.get("reason")
    if result != domain.PROVIDED and (fields or valid_until):
        raise InvalidInput([Fault(pointer="/fields", rule="evidence.not-provided", value=True)])
    if result == domain.PROVIDED:
        allowed_fields = _fields(fields, evidence, catalogue, allowed)
        holders = holders_in(evidence.paper, payload["fields"])
        return Answer(result, allowed_fields, _valid_until(valid_until, today), holders=holders)
    text = validation.require_text(reason, "/reason", domain.MAX_REASON)
    if result == domain.NEEDS_CITIZEN and text is None:
        raise InvalidInput([Fault(pointer="/reason", rule="required", value=True)])
    return Answer(str(result), reason=text)


def require_of_today(payload: Mapping[str, Any], evidence: Evidence, content: Content) -> None:
    """Raise `InvalidInput` for a document that answers an outdated request: the applicant has corrected the search keys
    since that request.

    If the source gives `asked_at`, that identifies the request. Otherwise the document's fields are compared with the
    current search keys.
    """
    if payload.get("asked_at") is not None or not evidence.asks_before or payload.get("result") != domain.PROVIDED:
        return
    fields = payload["fields"]
    if any(key in fields and not is_one(str(fields[key]), searched) for key, searched in content.keys.items()):
        raise InvalidInput([Fault(pointer="/asked_at", rule="evidence.asked-anew", value=True)])


def _is_asked_at(value: object, evidence: Evidence) -> bool:
    """Return whether this is the time of the last request.

    Clients may write the time in another format, and clients in JavaScript lose the microseconds.
    """
    try:
        at = datetime.fromisoformat(str(value))
    except ValueError:
        return False
    asked = evidence.asked_at
    return asked is not None and at.tzinfo is not None and timedelta(0) <= asked - at < timedelta(milliseconds=1)


def _fields(fields: object, evidence: Evidence, catalogue: Catalogue, allowed: Allowed) -> Mapping[str, Any]:
    """Return the fields of an answer that the source is allowed to send. Other fields are dropped here and never
    stored."""
    if not isinstance(fields, dict):
        raise InvalidInput([Fault(pointer="/fields", rule="type", value="object")])
    validator = validation.compile_schema(schema_of(evidence.paper, catalogue, allowed.fields))
    meant: dict[str, Any] = validation.as_filed(allowed.narrow(fields), validator)
    try:
        validation.require_valid(meant, validator)
    except InvalidInput as error:
        errors = [
            Fault(
                pointer=f"/fields{detail['pointer'].removeprefix('/form')}", rule=detail["rule"], value=detail["value"]
            )
            for detail in error.faults
        ]
        raise InvalidInput(errors) from None
    return meant


def _valid_until(value: object, today: date) -> date | None:
    """Check the last day on which the document is valid, and return it. Return None if the source gives no such day.

    Raise `InvalidInput` unless it is a date (ISO 8601) from today on, and not too far in the future.
    """
    if value is None:
        return None
    normalized = typed.day(value) if isinstance(value, str) else None
    if normalized is None:
        raise InvalidInput([Fault(pointer="/valid_until", rule="format", value="date")])
    day = date.fromisoformat(normalized)
    if day < today:
        raise InvalidInput([Fault(pointer="/valid_until", rule="future", value=True)])
    if (day - today).days > domain.MAX_VALID_DAYS:
        raise InvalidInput([Fault(pointer="/valid_until", rule="withinDays", value=domain.MAX_VALID_DAYS)])
    return day
