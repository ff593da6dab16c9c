"""Collects what a filing or a consent needs besides the typed answers, such as the applicant's confirmed data."""

from __future__ import annotations

import uuid
from collections.abc import Mapping
from typing import Any

from gateway.i18n import CATALOGUES, Catalogue
from gateway.rpc.client import Rpc
from gateway.rpc.methods import identity
from onehall.contracts.actors import Actor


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


def why_unused(reason: str, translate: Catalogue) -> str:
    """Return a text for the applicant that explains why the platform cannot use a consent, and what they can do
    instead. A reason without a text of its own gets a general one."""
    return translate(key if (key := f"unused-consent.{reason}") in translate else "unused-consent.other")


def with_consent_explanations[Filed: Mapping[str, Any]](filed: Filed) -> Filed:
    """Return the response of `cases` to a filing. For each consent that cannot be used, add a text in all languages
    that explains why."""
    if unused := filed.get("unused_consents"):
        for each in unused:
            each["detail"] = {
                language: why_unused(each["reason"], translate) for language, translate in CATALOGUES.items()
            }
    return filed
