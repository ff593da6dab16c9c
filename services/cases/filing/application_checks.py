"""Validates an application for a single case."""

from __future__ import annotations

import json
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, ItemIsJoint, ItemNotOnline, ItemVersionOutdated, NotFound
from onehall.contracts.questions import conditional_documents
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.city.cross_region import counter_filing_check as cross_region
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION, Places
from services.cases.core.partners.domain import ASSURANCE
from services.cases.core.route_check import require_route
from services.cases.core.store import Filing
from services.cases.documents.attachments import domain as attachment_rules
from services.cases.documents.declarations.domain import require_declarable
from services.cases.documents.evidence.fetchable_documents import require_consents
from services.cases.documents.for_whom import answer as for_whom_answer
from services.cases.filing.application_payload import Application
from services.cases.filing.idempotency import digest_of, require_key
from services.cases.rules import online_forms, validation
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.states import COUNTER, PARTNER


def prepare_filing(
    catalogue: Catalogue,
    actor: Actor,
    application: Application,
    places: Places = EVERYWHERE_ONE_REGION,
    begun: ServiceItem | None = None,
) -> Filing:
    """Check an application, and return it as a filing that can be saved. For `begun`, see `require_offered`.

    This runs before the transaction that saves the case, because checking a form takes longer than saving. Only when a
    draft is filed is the transaction open already, with the draft locked.
    """
    return _prepared(catalogue, roles.applicant_of(actor), application, places, begun)


def prepare_for_applicant(
    catalogue: Catalogue,
    actor: Actor,
    application: Application,
    applicant: str,
    partner_name: Mapping[str, str],
    begun: ServiceItem | None = None,
) -> Filing:
    """Check an application that a partner files for somebody else, as `prepare_filing` does. `applicant` is the account
    of this person. The caller must have checked that the actor is a partner with an agreement."""
    # consent and declarations are the person's own, and what a partner has seen proves nothing
    own = (("/consents", application.consents), ("/declarations", application.declarations))
    errors = [validation.field_error(pointer, "not", "partner") for pointer, value in own if value]
    if catalogue.get(application.item).assurance > ASSURANCE:
        errors.append(validation.field_error("/item", "inPerson", True))
    if errors:
        raise InvalidInput(errors)
    by = replace(roles.filer_of(actor), roles=(PARTNER,), acr=ASSURANCE)
    filing = _prepared(catalogue, by, application, EVERYWHERE_ONE_REGION, begun)
    return replace(filing, applicant=applicant, partner=actor.organisation, partner_name=partner_name)


def _prepared(
    catalogue: Catalogue, applicant: Actor, application: Application, places: Places, begun: ServiceItem | None
) -> Filing:
    offered = require_offered(catalogue, applicant, application, begun, is_joint=False)
    is_foreign = cross_region.is_foreign(offered, applicant.counter, places)
    form = validation.as_filed(application.form, offered.validator)
    omissible = online_forms.list_unknown_additions(offered.form, form, applicant)
    if offered.online_forms and application.confirmations is None:
        omissible |= online_forms.list_omissible(offered.form, form) - offered.added_questions
    canonical = validation.require_valid(form, offered.validator, omissible=omissible)
    resolved = conditional_documents.resolve(offered.description, form)
    named = attachment_rules.require_named(application.documents)
    declared = require_declarable(attachment_rules.declarable(resolved), application.declarations)
    for_whom = for_whom_answer.parse(application.for_whom)
    return Filing(
        item=offered,
        applicant=applicant.subject,
        by=applicant,
        form=canonical,
        answers=json.loads(canonical),
        idempotency_key=require_key(application.idempotency_key),
        filed_hall=applicant.counter if is_foreign else None,
        request_digest=digest_of(
            offered.code,
            canonical,
            named,
            application.consents,
            declared,
            wants_officer=application.wants_officer,
            confirmations=application.confirmations,
            for_whom=for_whom,
        ),
        documents=named,
        declarations=declared,
        consents=require_consents(application.consents),
        draft=application.draft,
        contributors=application.contributors,
        seen=require_originals(applicant, resolved, application.seen),
        wants_officer=application.wants_officer,
        confirmations=application.confirmations,
        for_whom=for_whom,
    )


def require_offered(
    catalogue: Catalogue, actor: Actor, application: Application, begun: ServiceItem | None, *, is_joint: bool
) -> ServiceItem:
    """Return the item of an application if this actor may file it. Otherwise raise an error that says why not.

    `is_joint` says whether the caller files joint items or single ones. If the form was filled in for an older version
    of the item, the error says so. Otherwise the applicant would only see errors of single answers. `begun` is the item
    in the version that was filled in, if only wording have changed since. Then the application is filed under that
    version, because the applicant has answered its questions.
    """
    roles.require_mandate_for(actor, application.item)
    item = catalogue.get(application.item)
    if item.is_joint != is_joint:
        raise ItemIsJoint(item.code) if item.is_joint else NotFound("joint item", item.code)
    if not item.is_online:
        raise ItemNotOnline(item.code)
    require_route(catalogue, actor, item)
    roles.require_audience(actor, item.description["audience"])
    roles.require_assurance(actor, item.assurance)
    if application.item_version in (None, item.version):
        return item
    if begun is None:
        raise ItemVersionOutdated(item.code, item.version)
    return begun


def require_originals(applicant: Actor, item: Mapping[str, Any], seen: Sequence[str]) -> tuple[str, ...]:
    """Return the documents whose originals were seen. Only a clerk at a counter can see originals."""
    if not seen:
        return ()
    if applicant.channel != COUNTER:
        raise InvalidInput([validation.field_error("/seen", "atCounter", True)])
    known = {each["code"] for each in conditional_documents.all_documents(item) if each["source"] == "applicant"}
    errors = [
        validation.field_error(f"/seen/{n}", "enum", sorted(known)) for n, code in enumerate(seen) if code not in known
    ]
    if errors:
        raise InvalidInput(errors)
    return tuple(seen)
