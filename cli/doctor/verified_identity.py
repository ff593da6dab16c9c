"""Recommends demanding a verified identity, once people can get one without going to a counter."""

from __future__ import annotations

import os

from chassis.config.demo_mode import is_demo
from chassis.diagnostics.findings import Finding, State
from cli.common.identity_context import identity_call, keys_of
from cli.common.settings_and_databases import cases_database
from services.cases.city import store as city
from services.identity.authentication.upstreams import verifying_logins
from services.identity.core.identifiers import store as identifiers


def find() -> list[Finding]:
    if is_demo():
        return []
    with cases_database().transaction() as session:
        choice = city.load_newest(session).verified_identity
    if choice == "required" or not _can_verify_online():
        return []
    return [Finding(State.NOTE, "identity-optional")]


def _can_verify_online() -> bool:
    if os.environ.get("ONEHALL_REGISTRY_URL"):
        return True
    with identity_call().transaction() as tx:
        # this command may run without the settings of `identity`, so a register also shows by its work
        if identifiers.has_verified_by_registry(tx.session):
            return True
        return keys_of("cookie") is not None and bool(verifying_logins.list_labels(tx))
