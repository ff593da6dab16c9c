"""The encrypted columns of `cases`, which `onehall key reseal` re-encrypts during a key rotation."""

from __future__ import annotations

from typing import Any, Final

from sqlalchemy import LargeBinary, Text, column, table
from sqlalchemy.dialects.postgresql import UUID

from chassis.db.key_rotation import SealedColumn
from chassis.webhooks.signing_secrets import PURPOSE
from services.cases import encryption
from services.cases.evidence.form_comparison import evidence_checks
from services.cases.sources.tables import registry_questions


def _by_id(key: Any) -> bytes:
    return str(key).encode()


_WEBHOOKS = table(
    "webhooks",
    column("subscription", UUID(as_uuid=False)),
    column("secret", LargeBinary),
    column("former_secret", LargeBinary),
)
_DRAFTS = table("drafts", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_FILES = table(
    "attachments", column("id", UUID(as_uuid=False)), column("name", LargeBinary), column("metadata", LargeBinary)
)
_EVIDENCE = table("evidence", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_RESULTS = table("results", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_ADDRESSES = table("case_addresses", column("number", Text), column("content", LargeBinary))

OF_WEBHOOK_KEY: Final = (
    SealedColumn(_WEBHOOKS, "secret", "subscription", PURPOSE),
    # valid for only one day after a rotation; if it cannot be decrypted, the owner still has the newer secret
    SealedColumn(_WEBHOOKS, "former_secret", "subscription", PURPOSE, is_lasting=False),
)
"""The columns that are encrypted with ONEHALL_WEBHOOK_KEY."""

OF_CASES_KEY: Final = (
    SealedColumn(_DRAFTS, "content", "id", encryption.DRAFTS, place=_by_id),
    SealedColumn(_FILES, "name", "id", encryption.FILES, place=_by_id),
    # needed only until the upload is complete
    SealedColumn(_FILES, "metadata", "id", encryption.FILES, place=_by_id, is_lasting=False),
    SealedColumn(_EVIDENCE, "content", "id", encryption.EVIDENCE, place=_by_id),
    SealedColumn(_RESULTS, "content", "id", encryption.RESULTS, place=_by_id),
    SealedColumn(_ADDRESSES, "content", "number", encryption.ADDRESSES, place=_by_id),
    SealedColumn(evidence_checks, "reason", "id", encryption.EVIDENCE, place=_by_id),
    # needed only until the registry has responded
    SealedColumn(registry_questions, "keys", "id", encryption.QUESTIONS, place=_by_id, is_lasting=False),
)
"""The columns that are encrypted with ONEHALL_CASES_KEY."""
