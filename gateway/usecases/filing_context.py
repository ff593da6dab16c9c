"""Collects what a filing or a consent needs besides the typed answers, such as the applicant's confirmed data."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from typing import Any, TypeVar

from chassis.domain.responses.cases import CaseView
from gateway.i18n import CATALOGUES, Catalogue
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases, identity
from onehall.contracts import identity_documents
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput


def new_idempotency_key() -> str:
    """Return an idempotency key for a request without one, so that the gateway can retry its own RPC if the broker
    fails. The key is not a UUID, because `cases` would look for a draft with that id."""
    return f"own-{uuid.uuid4().hex}"


async def id_number_of(rpc: Rpc, actor: Actor) -> str | None:
    """Return the confirmed ID number of the person for whom the call is made. Registers search by this number, so that
    they only find the person's own documents."""
    number: str | None = await rpc.by(actor).call(identity.get_id_number)
    return number


async def account_of(rpc: Rpc, actor: Actor) -> dict[str, Any] | None:
    """Return what `identity` has confirmed about the person for whom the call is made. Return `None` for an API client,
    which has no account.

    This is sent to `cases` with every form that is filed or corrected, and `cases` notes which answers differ from it.
    It is only for `cases`: no page shows it like this.
    """
    account: dict[str, Any] | None = await rpc.by(actor).call(identity.get_known_facts)
    return account


async def filing_options(rpc: Rpc, actor: Actor, **options: Any) -> dict[str, Any]:
    """Return the options for filing a case: those in `options`, and the applicant's account. Registers find documents
    by the confirmed ID number in the account."""
    return options | {"account": await account_of(rpc, actor)}


async def file_for(
    rpc: Rpc, actor: Actor, person: tuple[str, str], item: str, form: dict[str, Any], options: dict[str, Any]
) -> CaseView:
    """File a case as a partner. `person` are the number of the applicant's identity document and their name, and
    `options` has the partner's `reference` and the other parts of the filing.

    `cases` checks the agreement and the application first. Only then is the person looked up, or an account opened.
    """
    document = identity_documents.recognized(person[0])
    number = document[1] if document else None
    before = await rpc.by(actor).call(cases.get_partner_filing, item, form, document_number=number, **options)
    if before is not None:
        if not await rpc.by(actor).call(identity.get_applicant_match, *person, before["applicant"]):
            raise InvalidInput([Fault(pointer="/reference", rule="unique", value="reference")])
        return before
    identified = await rpc.by(actor).call(identity.identify_for_partner, *person)
    known = {"applicant": identified["subject"], "account": identified["account"]}
    return await rpc.by(actor).call(cases.submit_for_applicant, item, form, **options, **known)


def why_unused(reason: str, translate: Catalogue) -> str:
    """Return a text for the applicant that explains why the platform cannot use a consent, and what they can do
    instead. For a reason that this release does not know, the text is a general one."""
    return translate(key if (key := f"unused-consent.{reason}") in translate else "unused-consent.other")


Filed = TypeVar("Filed", bound=Mapping[str, Any])
"""A case or a joint case."""


def with_consent_explanations(filed: Filed) -> Filed:
    """Return the response of `cases` to a filing. For each consent that cannot be used, add a text in all languages
    that explains why."""
    if unused := filed.get("unused_consents"):
        for each in unused:
            each["detail"] = {
                language: why_unused(each["reason"], translate) for language, translate in CATALOGUES.items()
            }
    return filed
