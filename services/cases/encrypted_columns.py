"""The encrypted columns of `cases`, which `onehall key reseal` re-encrypts during a key rotation."""

from __future__ import annotations

from functools import partial
from typing import Any, Final

from sqlalchemy import LargeBinary, Text, column, table
from sqlalchemy.dialects.postgresql import UUID

from chassis.db.key_rotation import EncryptedColumn
from chassis.webhooks.signing_secrets import PURPOSE
from services.cases.core import encryption
from services.cases.core.forms import loader as form_loader
from services.cases.core.grounds import store as grounds
from services.cases.documents.evidence.form_comparison import evidence_checks
from services.cases.documents.evidence_sources.tables import registry_questions


def _by_id(key: Any) -> bytes:
    return str(key).encode()


_WEBHOOKS = table(
    "webhooks",
    column("subscription", UUID(as_uuid=False)),
    column("secret", LargeBinary),
    column("former_secret", LargeBinary),
)
_TICKETS = table("tickets", column("id", UUID(as_uuid=False)), column("caller", LargeBinary))
_DRAFTS = table("drafts", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_FILES = table(
    "attachments", column("id", UUID(as_uuid=False)), column("name", LargeBinary), column("metadata", LargeBinary)
)
_ABSENT = table("absent_documents", column("id", UUID(as_uuid=False)), column("reason", LargeBinary))
_CASES = table("cases", column("number", Text), column("for_whom", LargeBinary))
_FORMS = table(
    "case_forms", column("id", UUID(as_uuid=False)), column("content", LargeBinary), column("request", LargeBinary)
)
_TEXTS = table("case_texts", column("key", Text), column("content", LargeBinary))
_FILERS = table("case_filers", column("number", Text), column("content", LargeBinary))
_CONFIRMATIONS = table("form_confirmations", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_EVIDENCE = table(
    "evidence", column("id", UUID(as_uuid=False)), column("content", LargeBinary), column("objection", LargeBinary)
)
_RESULTS = table("results", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_GROUNDS = table("decision_grounds", column("result", UUID(as_uuid=False)), column("content", LargeBinary))
_RESULT_ENTRIES = table("result_entries", column("number", Text), column("content", LargeBinary))
_PROPOSALS = table("proposals", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_NOTICES = table("case_notices", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_STEPS = table("step_records", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_FORM_VERSIONS = table("case_form_versions", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_OFFERS = table("offers", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_UNREAD_CELLS = table("offer_unread_cells", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_ENQUIRIES = table("record_enquiries", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_PROOFS = table("record_proofs", column("id", UUID(as_uuid=False)), column("content", LargeBinary))
_EXTERNAL_CASES = table("external_cases", column("number", Text), column("content", LargeBinary))
_ADDRESSES = table("case_addresses", column("number", Text), column("content", LargeBinary))

OF_WEBHOOK_KEY: Final = (
    EncryptedColumn(_WEBHOOKS, "secret", "subscription", PURPOSE),
    # valid for only one day after a rotation; if it cannot be decrypted, the owner still has the newer secret
    EncryptedColumn(_WEBHOOKS, "former_secret", "subscription", PURPOSE, is_long_lived=False),
)
"""The columns that are encrypted with ONEHALL_WEBHOOK_KEY."""

OF_CASES_KEY: Final = (
    EncryptedColumn(_DRAFTS, "content", "id", encryption.DRAFTS, associated_data=_by_id),
    EncryptedColumn(_TICKETS, "caller", "id", encryption.CALLERS, associated_data=_by_id),
    EncryptedColumn(_FILES, "name", "id", encryption.FILES, associated_data=_by_id),
    # needed only until the upload is complete
    EncryptedColumn(_FILES, "metadata", "id", encryption.FILES, associated_data=_by_id, is_long_lived=False),
    EncryptedColumn(_ABSENT, "reason", "id", encryption.FILES, associated_data=_by_id),
    EncryptedColumn(_CASES, "for_whom", "number", encryption.FOR_WHOM, associated_data=_by_id),
    EncryptedColumn(_FORMS, "content", "id", encryption.FORMS, associated_data=partial(form_loader.bind_to, "content")),
    EncryptedColumn(_FORMS, "request", "id", encryption.FORMS, associated_data=partial(form_loader.bind_to, "request")),
    EncryptedColumn(_TEXTS, "content", "key", encryption.TEXTS, associated_data=_by_id),
    EncryptedColumn(_FILERS, "content", "number", encryption.FILERS, associated_data=_by_id),
    EncryptedColumn(_CONFIRMATIONS, "content", "id", encryption.FILERS, associated_data=_by_id),
    EncryptedColumn(_EVIDENCE, "content", "id", encryption.EVIDENCE, associated_data=_by_id),
    EncryptedColumn(_EVIDENCE, "objection", "id", encryption.EVIDENCE, associated_data=_by_id),
    EncryptedColumn(_RESULTS, "content", "id", encryption.RESULTS, associated_data=_by_id),
    EncryptedColumn(_GROUNDS, "content", "result", encryption.RESULTS, associated_data=grounds.bind_to),
    EncryptedColumn(_RESULT_ENTRIES, "content", "number", encryption.RESULT_ENTRIES, associated_data=_by_id),
    EncryptedColumn(_PROPOSALS, "content", "id", encryption.PROPOSALS, associated_data=_by_id),
    EncryptedColumn(_NOTICES, "content", "id", encryption.NOTICES, associated_data=_by_id),
    EncryptedColumn(_STEPS, "content", "id", encryption.STEPS, associated_data=_by_id),
    EncryptedColumn(_FORM_VERSIONS, "content", "id", encryption.FORM_VERSIONS, associated_data=_by_id),
    EncryptedColumn(_OFFERS, "content", "id", encryption.OFFERS, associated_data=_by_id),
    EncryptedColumn(_UNREAD_CELLS, "content", "id", encryption.OFFERS, associated_data=_by_id),
    EncryptedColumn(_EXTERNAL_CASES, "content", "number", encryption.EXTERNAL_CASES, associated_data=_by_id),
    EncryptedColumn(_ADDRESSES, "content", "number", encryption.ADDRESSES, associated_data=_by_id),
    EncryptedColumn(evidence_checks, "reason", "id", encryption.EVIDENCE, associated_data=_by_id),
    EncryptedColumn(_PROOFS, "content", "id", encryption.PROOFS, associated_data=_by_id),
    EncryptedColumn(_ENQUIRIES, "content", "id", encryption.ENQUIRIES, associated_data=_by_id, is_long_lived=False),
    # needed only until the registry has responded
    EncryptedColumn(
        registry_questions, "keys", "id", encryption.QUESTIONS, associated_data=_by_id, is_long_lived=False
    ),
)
"""The columns that are encrypted with ONEHALL_CASES_KEY."""
