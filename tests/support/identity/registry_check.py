"""Checks an identity document with a fake population register, without the round trip through the gateway."""

from typing import Any

from services.cases.documents.registries.adapter import Registry
from services.identity.core.transaction import Call
from services.identity.people.persons.assurance_levels import begin_check, finish_check


def check_registry(call: Call, registry: Registry, entered: str | None) -> dict[str, Any]:
    with call.transaction() as tx:
        request = begin_check(tx, entered)
    outcome = registry.check(request.name, request.number, request.kind)
    with call.transaction() as tx:
        return finish_check(tx, request, outcome)
