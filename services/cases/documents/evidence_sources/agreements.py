"""The rules of agreements: which organisation outside government may provide which evidence for which service items.

A department needs no agreement, because a law makes it competent. This module uses no clock and no database.
"""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, Final

from onehall.contracts.errors import Fault, InvalidInput

ANY: Final = "*"

MAX_REFERENCE: Final = 200
_NAME = re.compile("[a-z0-9]([a-z0-9-]{0,62}[a-z0-9])?")


@dataclass(frozen=True, slots=True)
class Terms:
    """The terms of an agreement. `documents` maps each kind of evidence to its allowed fields, or to None for all.

    `items` are codes of service items, or `*` for all.
    """

    documents: Mapping[str, tuple[str, ...] | None]
    items: tuple[str, ...]
    starts_at: datetime
    ends_at: datetime


@dataclass(frozen=True, slots=True)
class Agreement:
    """An agreement. `reference` is the reference on the signed paper."""

    id: str
    source: str
    reference: str
    terms: Terms
    ended_at: datetime | None = None

    def is_in_force(self, now: datetime) -> bool:
        return self.ended_at is None and self.terms.starts_at <= now < self.terms.ends_at

    def covers(self, kind: str, item: str) -> bool:
        return kind in self.terms.documents and (ANY in self.terms.items or item in self.terms.items)


@dataclass(frozen=True, slots=True)
class Allowed:
    """What a source may say. A department may say everything, an organisation what its agreement allows."""

    agreement: str | None = None
    fields: tuple[str, ...] | None = None

    def narrow(self, evidence: Mapping[str, Any]) -> dict[str, Any]:
        """Return only the allowed fields. The others are dropped and never stored."""
        return {name: value for name, value in evidence.items() if self.fields is None or name in self.fields}


@dataclass(frozen=True, slots=True)
class Known:
    """The names that agreements and registers may use: kinds of evidence with their fields, and service items.

    Registers of departments may also have `results` of items, such as a permit from another city.
    """

    documents: Mapping[str, Collection[str]]
    items: Collection[str]
    departments: Collection[str] = field(default_factory=frozenset)
    results: Collection[str] = ()


def allowing(agreements: Iterable[Agreement], kind: str, item: str, now: datetime) -> Allowed | None:
    """Return what a source may say about this kind of evidence for this item now, or None if no agreement covers this.

    If several agreements do, the one with the latest end counts.
    """
    found = [each for each in agreements if each.is_in_force(now) and each.covers(kind, item)]
    if not found:
        return None
    longest = max(found, key=lambda each: each.terms.ends_at)
    return Allowed(longest.id, longest.terms.documents[kind])


def require_terms(source: str, reference: str, terms: Terms, known: Known, now: datetime) -> None:
    """Validate the terms. Raise `InvalidInput` with all errors."""
    errors = [*_errors_of_names(source, reference, known), *_errors_of_scope(terms, known)]
    if terms.ends_at <= max(now, terms.starts_at):
        errors.append(Fault(pointer="/until", rule="future", value=terms.ends_at.isoformat()))
    if errors:
        raise InvalidInput(errors)


def require_future(ends_at: datetime, now: datetime) -> None:
    if ends_at <= now:
        raise InvalidInput([Fault(pointer="/until", rule="future", value=ends_at.isoformat())])


def is_name(name: str) -> bool:
    """Return whether this can be the name of a source. The same rule applies to owners of clients."""
    return _NAME.fullmatch(name) is not None


def _errors_of_names(source: str, reference: str, known: Known) -> Iterable[Fault]:
    # with a department's name, an organisation could answer requests that are for the department only
    if not is_name(source) or source in known.departments:
        yield Fault(pointer="/source", rule="owner", value=source)
    if not 0 < len(reference) <= MAX_REFERENCE:
        yield Fault(pointer="/reference", rule="maxLength", value=MAX_REFERENCE)


def _errors_of_scope(terms: Terms, known: Known) -> Iterable[Fault]:
    if not terms.documents:
        yield Fault(pointer="/document", rule="required", value=None)
    if not terms.items:
        yield Fault(pointer="/item", rule="required", value=None)
    for kind, fields in terms.documents.items():
        if kind not in known.documents:
            yield Fault(pointer="/document", rule="known", value=sorted(known.documents))
        elif fields is not None and (not fields or not set(fields) <= set(known.documents[kind])):
            yield Fault(pointer=f"/document/{kind}", rule="known", value=sorted(known.documents[kind]))
    unknown = [item for item in terms.items if item != ANY and item not in known.items]
    yield from (Fault(pointer="/item", rule="no-such-item", value=item) for item in unknown)
