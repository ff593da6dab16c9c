"""Idempotent filing: recognises repeated requests by the idempotency key that the applicant has sent, and by a digest
of the request.

When a draft is filed, its id is the key. So this module also finds the case that was filed from a draft.

When a client retries a filing or an action, the first attempt may be committed but not yet replicated. So the retry
locks a row, which makes its own commit wait for the standby.

The digest is encrypted, because an attacker could use a plain digest to confirm guessed answers. An HMAC could not be
recomputed with a new key, since the request is gone by then. The digests of actions are kept for only 30 days, so they
can be HMACs.
"""

from __future__ import annotations

import hashlib
from collections.abc import Sequence

from chassis.domain.responses.cases import CaseView
from onehall.contracts.errors import IdempotencyKeyReused, InvalidInput
from services.cases.core import store as cases
from services.cases.core.for_whom.domain import ForWhom
from services.cases.core.joint_parts import domain as joint_rules
from services.cases.core.joint_parts import store as joint_cases
from services.cases.core.joint_parts.domain import JointCase
from services.cases.core.store import Filing
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view, with_unused_consents
from services.cases.documents.attachments import domain as attachment_rules
from services.cases.documents.declarations.domain import require_codes
from services.cases.documents.for_whom import answer as for_whom_answer
from services.cases.filing.application_payload import Application
from services.cases.rules import validation
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.case import Case

_MAX_KEY = 255


def require_key(idempotency_key: object) -> str | None:
    """Return the idempotency key.

    Raise `InvalidInput` for a blank one, because its sender relies on it when they repeat the request.
    """
    key = validation.require_text(idempotency_key, "/idempotency_key", _MAX_KEY)
    if key is None and idempotency_key is not None:
        raise InvalidInput([validation.field_error("/idempotency_key", "minLength", 1)])
    return key


def digest_of(
    item: str,
    canonical: str,
    documents: Sequence[str] | None,
    consents: Sequence[str] | None,
    declarations: Sequence[str],
    *,
    wants_officer: bool = False,
    confirmations: Sequence[str] | None = None,
    for_whom: ForWhom | None = None,
) -> bytes:
    """Return a digest that is equal for equal requests. The version of the item does not count."""
    request = f"{item}\n{canonical}" + ("" if documents is None else f"\n{sorted(documents)}")
    request += f"\nconsents {sorted(consents)}" if consents else ""
    request += f"\ndeclarations {sorted(declarations)}" if declarations else ""
    if wants_officer:
        request += "\nofficer"
    if confirmations:
        request += f"\nconfirmations {sorted(confirmations)}"
    if for_whom and (given := for_whom_answer.describe(for_whom)):
        request += f"\nfor {given}"
    return hashlib.sha256(request.encode()).digest()


def case_filed_with(tx: Transaction, key: str | None) -> tuple[Case, bytes] | None:
    """Return the case that the applicant filed with this key, and the digest of that request.

    Return None if there is no such case, or if the actor may not see it.
    """
    found = cases.load_filed(tx, roles.applicant_of(tx.actor).subject, key) if key else None
    return found if found and roles.roles_of(tx.actor, found[0]) else None


def joint_case_filed_with(tx: Transaction, key: str | None) -> tuple[JointCase, bytes] | None:
    """Return the joint case that the applicant filed with this key, and the digest of that request.

    Return None if there is no such joint case, or if the actor may not see it.
    """
    found = joint_cases.load_filed(tx, roles.applicant_of(tx.actor).subject, key) if key else None
    return found if found and joint_rules.roles_of(tx.actor, found[0], ()) else None


def is_repeat(tx: Transaction, application: Application, filed: Case | JointCase, digest: bytes) -> bool:
    """Return whether `filed` was filed with this same application.

    The application may be invalid by now because its item has changed. Raise `InvalidInput` if it could never have been
    valid.
    """
    item = tx.item(filed.item, filed.item_version)
    validator = item.validator
    normalized = validation.as_filed(application.form, validator)
    named, declared = attachment_rules.require_named(application.documents), require_codes(application.declarations)
    return digest == digest_of(
        application.item,
        validation.require_storable(normalized, "/form", validator.max_bytes),
        named,
        application.consents,
        declared,
        wants_officer=application.wants_officer,
        confirmations=application.confirmations,
        for_whom=for_whom_answer.parse(application.for_whom),
    )


def await_replication(tx: Transaction, filed: Case | JointCase) -> None:
    """Make this transaction's commit wait until the synchronous standby has the earlier filing.

    If a session ends while its commit waits for the standby, the filing becomes visible without a copy. A repeat that
    only reads would confirm it. A row lock is written to the WAL, so its commit waits for everything before it.
    """
    if isinstance(filed, JointCase):
        joint_cases.lock_key(tx.session, filed.number)
    else:
        cases.lock_key(tx.session, filed.number)


def require_repeat[AnyCase: (Case, JointCase)](filing: Filing, found: tuple[AnyCase, bytes] | None) -> AnyCase:
    """Return the case or joint case that was filed before with the idempotency key of this filing.

    Raise `IdempotencyKeyReused` if it was filed with another application.
    """
    assert found is not None  # noqa: S101 - it has prevented the insert
    filed, digest = found
    if digest != filing.request_digest:
        raise IdempotencyKeyReused(filing.idempotency_key)
    return filed


def replay(tx: Transaction, filing: Filing) -> CaseView:
    """Return the case that has this filing's key. Raise `IdempotencyKeyReused` if it is another application."""
    case = require_repeat(filing, cases.load_filed(tx, filing.applicant, filing.idempotency_key))
    return confirm_filed(tx, case)


def find_filed(tx: Transaction, application: Application) -> CaseView | None:
    """Return the case that the same application filed before.

    This also works if the application would be refused today because its item has changed.
    """
    found = case_filed_with(tx, require_key(application.idempotency_key))
    if found is None:
        return None
    case, digest = found
    if not is_repeat(tx, application, case, digest):
        return None
    return confirm_filed(tx, case)


def confirm_filed(tx: Transaction, case: Case) -> CaseView:
    """Return the response to a repeated filing of this case."""
    await_replication(tx, case)
    unused = cases.load_unused_consents(tx.session, case.number)
    return with_unused_consents(case_view(tx, case), unused)
