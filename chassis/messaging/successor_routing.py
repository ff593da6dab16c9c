"""Routes the events of a closed department to the departments that have inherited its work, too."""

from __future__ import annotations

from collections.abc import Sequence

from chassis.db.database import Session
from onehall.contracts.successors import NO_SUCCESSORS, Successors

_SUCCESSORS = "successors"

_NO_REGION = "-"
"""Stands in the routing key of a request for evidence. Only the department that is asked can decrypt it."""


def route_to_successors(session: Session, successors: Successors) -> None:
    """Send the events that this connection adds from now on also under the codes of their departments' successors."""
    session.info[_SUCCESSORS] = successors


def get_successors(session: Session) -> Successors:
    successors: Successors = session.info.get(_SUCCESSORS, NO_SUCCESSORS)
    return successors


def list_other_keys(session: Session, routing_key: str, other_keys: Sequence[str]) -> list[str]:
    """Return an event's `other_keys`, and those of the successors of each department that its keys name."""
    successors = get_successors(session)
    if not successors:
        return list(other_keys)
    keys = list(other_keys)
    for key in (routing_key, *other_keys):
        event_type, department, region, kind, item = key.rsplit(".", 4)
        if region == _NO_REGION:
            continue
        competent = successors.list_competent(department, region, item)
        keys += [f"{event_type}.{code}.{region}.{kind}.{item}" for code in competent]
    return [key for key in dict.fromkeys(keys) if key != routing_key]
