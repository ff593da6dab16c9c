"""Queries the population and company registers on behalf of `identity`, which must not block on them."""

from __future__ import annotations

from dataclasses import asdict
from functools import lru_cache
from threading import BoundedSemaphore
from typing import Any

from services.identity.core.transaction import Call
from services.identity.people.persons.company_registry_client import company_registry
from services.identity.people.persons.encrypted_registry_requests import (
    RegistryAccess,
    decrypt_request,
    encrypt_response,
)
from services.identity.people.persons.registry_client import Outcome, Registry, open_registry

MAX_CONCURRENCY = 50
"""How many requests may wait for the register at the same time. If there are more, the register is slow, and further
requests get the outcome `limited` at once."""

_semaphore = BoundedSemaphore(MAX_CONCURRENCY)


@lru_cache(maxsize=2)
def _registry(access: RegistryAccess) -> Registry:
    """Return one client for each register, with its token and connections."""
    return open_registry(access.url, access.client_id, access.secret)


def check_person(call: Call, question: str) -> dict[str, Any]:
    """Ask the register, and return the encrypted `answer`. It is None unless `identity` has encrypted the request
    (`question`) a moment ago."""
    decrypted = decrypt_request(call.keys, question, call.now)
    if decrypted is None:
        return {"answer": None}
    access, request = decrypted
    outcome, company = Outcome.LIMITED, None
    if _semaphore.acquire(blocking=False):
        try:
            if code := request.about.get("credit_code"):
                outcome, company = company_registry(access).check_company(code, request)
            else:
                outcome = _registry(access).check(request.name, request.number, request.kind)
        finally:
            _semaphore.release()
    return {"answer": encrypt_response(call.keys, question, outcome, asdict(company) if company else None)}
