"""Validates a joint form as a whole, and the form of each part by its own item."""

from __future__ import annotations

import json
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Any

from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.joint_parts import Part as Described
from services.cases.catalogue.joint_parts import asked_of, joint_code
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION, Places
from services.cases.city.cross_region.counter_filing_check import is_foreign
from services.cases.core.joint_parts.store import PendingPart
from services.cases.core.store import Filing
from services.cases.documents.attachments import domain as attachment_rules
from services.cases.documents.attachments import joint_documents
from services.cases.documents.attachments.domain import declarable
from services.cases.documents.declarations.domain import require_codes, require_declarable
from services.cases.documents.evidence.fetchable_documents import require_consents
from services.cases.documents.for_whom import answer as for_whom_answer
from services.cases.filing.application_checks import require_offered, require_originals
from services.cases.filing.application_payload import Application
from services.cases.filing.idempotency import digest_of, require_key
from services.cases.rules import online_forms, validation
from services.cases.rules.workflow import roles


@dataclass(frozen=True, slots=True, kw_only=True)
class JointFiling(Filing):
    """A checked application for a joint item, with the forms of its parts.

    `consents` are documents that may be fetched, but only for parts that are filed at once. `declarations` also count
    for parts that have to wait for another part.
    """

    parts: tuple[PendingPart, ...]
    description: dict[str, Any]
    """The documents that the applicant hands in for all parts together."""
    foreign: frozenset[str]
    """The parts that are decided in another region than the one where the counter is."""


def prepare(
    catalogue: Catalogue,
    actor: Actor,
    application: Application,
    places: Places = EVERYWHERE_ONE_REGION,
    begun: ServiceItem | None = None,
) -> JointFiling:
    """Check an application for a joint item: the joint form as a whole, and the form of each part.

    Every error names the field of the joint form where it comes from.
    """
    applicant = roles.applicant_of(actor)
    offered = require_offered(catalogue, actor, application, begun, is_joint=True)
    form = validation.as_filed(application.form, offered.validator)
    omissible = online_forms.list_unknown_additions(offered.form, form, actor)
    canonical = validation.require_valid(form, offered.validator, omissible=omissible)
    assert isinstance(form, dict)  # noqa: S101 - its schema guarantees it
    selected_parts = asked_of(offered.parts, form)
    items = [_require_open(catalogue, actor, part.item) for part in selected_parts]
    named = attachment_rules.require_named(application.documents)
    description = joint_documents.described(catalogue, offered, form)
    declared = _require_declarable(catalogue, offered, description, application.declarations)
    foreign = frozenset(each.code for each in items if is_foreign(each, applicant.counter, places))
    held = _held(selected_parts, items, form)
    seen = require_originals(applicant, description, application.seen)
    for_whom = for_whom_answer.parse(application.for_whom)
    return JointFiling(
        item=offered,
        applicant=applicant.subject,
        by=applicant,
        form=canonical,
        answers=form,
        parts=tuple(_with_originals(part, item, seen) for part, item in zip(held, items, strict=True)),
        idempotency_key=require_key(application.idempotency_key),
        request_digest=digest_of(
            offered.code,
            canonical,
            named,
            application.consents,
            require_codes(application.declarations),
            for_whom=for_whom,
        ),
        description=description,
        documents=named,
        consents=require_consents(application.consents),
        declarations=declared,
        foreign=foreign,
        draft=application.draft,
        contributors=application.contributors,
        for_whom=for_whom,
    )


def _with_originals(part: PendingPart, item: ServiceItem, seen: Sequence[str]) -> PendingPart:
    """Add to a part the documents that it asks for and whose originals the clerk has at the counter."""
    documents = conditional_documents.resolve(item.description, json.loads(part.form))["documents"] if seen else ()
    return part._replace(seen=[each["code"] for each in documents if joint_code(part.documents, each["code"]) in seen])


def _require_declarable(
    catalogue: Catalogue, offered: ServiceItem, description: dict[str, Any], declarations: object
) -> tuple[str, ...]:
    """Return the declarations for the parts that are filed with these answers.

    The form also offers declarations for other parts. If they are ticked, they are ignored.
    """
    known, whole = declarable(description), declarable(joint_documents.described(catalogue, offered))
    codes = require_declarable(list(dict.fromkeys([*known, *whole])), declarations)
    return tuple(code for code in codes if code in known)


def _require_open(catalogue: Catalogue, actor: Actor, code: str) -> ServiceItem:
    item = catalogue.get_online(code)
    roles.require_assurance(actor, item.assurance)
    return item


def _held(parts: list[Described], items: list[ServiceItem], form: dict[str, Any]) -> list[PendingPart]:
    held, errors, codes = [], [], {part.item for part in parts}
    for part, item in zip(parts, items, strict=True):
        own = validation.normalize(part.form_of(form, item.description["form"]), item.validator)
        try:
            canonical = validation.require_valid(own, item.validator, omissible=online_forms.list_questions(item.form))
        except InvalidInput as error:
            errors += [_map_to_joint_field(part, each_error) for each_error in error.faults]
        else:
            needs = [need for need in part.needs if need in codes]
            held.append(PendingPart(item.code, item.version, needs, canonical, part.documents))
    if errors:
        raise InvalidInput(list(_deduplicate(errors))[: validation.MAX_ERRORS])
    return held


def _map_to_joint_field(part: Described, error: Fault) -> Fault:
    field, slash, cell = error["pointer"].removeprefix("/form/").partition("/")
    source = part.fields.get(field)
    pointer = f"/form/{source}{slash}{cell}" if source else f"/parts/{part.item}{error['pointer']}"
    return Fault(pointer=pointer, rule=error["rule"], value=error["value"])


def _deduplicate(errors: list[Fault]) -> Iterator[Fault]:
    """Return the errors without duplicates, because two parts with the same question report the same error."""
    yield from {(each["pointer"], each["rule"]): each for each in errors}.values()
