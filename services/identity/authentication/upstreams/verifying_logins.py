"""Finds the external logins with which citizens can have their identity verified."""

from __future__ import annotations

from contextlib import suppress

from services.identity.authentication.upstreams import store
from services.identity.authentication.upstreams.commands import decrypt_options
from services.identity.authentication.upstreams.domain import PURPOSE
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.core.encryption import DecryptionError
from services.identity.core.transaction import Transaction


def list_labels(tx: Transaction) -> list[dict[str, str]]:
    labels = []
    for row in store.list_all(tx.session):
        if not row.is_open or row.kind not in KINDS:
            continue
        # nobody can sign in with a login whose key is lost
        with suppress(DecryptionError):
            if decrypt_options(tx.keys.cipher(PURPOSE), KINDS[row.kind], row).verifies_identity:
                labels.append(row.label)
    return labels
