"""A register and a question to it. This module uses no clock and no database."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Final
from urllib.parse import urlsplit

from onehall.contracts.errors import Fault, InvalidInput
from services.cases.documents.evidence_sources.agreements import Known, is_name

MAX_URL: Final = 500


@dataclass(frozen=True, slots=True)
class Registry:
    """A register of evidence.

    `owner` is the department or organisation for which it answers; `kinds` are the kinds of evidence that it has.
    With `gives_lists`, it responds with all of a holder's documents of a type, and states the facts of each type.
    """

    name: str
    owner: str
    is_department: bool
    url: str
    client_id: str
    kinds: tuple[str, ...]
    gives_lists: bool = False


@dataclass(frozen=True, slots=True)
class ClaimedQuestion:
    """A question that this process has claimed. It is about `evidence` of the case `number`, or of the draft.

    `asks` counts how often the evidence was requested, `attempts` how often this question was sent, including this
    time. `keys` are the search keys.
    """

    id: str
    evidence: str
    number: str
    asks: int
    registry: Registry
    kind: str
    item: str
    attempts: int
    keys: Mapping[str, str] = field(repr=False)
    national_code: str | None = None
    accepts_list: bool = False


def require_registry(registry: Registry, known: Known, *, plain: bool) -> None:
    """Validate a register. Raise `InvalidInput` with all errors. `plain` allows http, for local runs."""
    errors = list_connection_errors(registry, plain=plain)
    kinds = {*known.documents, *(known.results if registry.is_department else ())}
    if not registry.kinds or not set(registry.kinds) <= kinds:
        errors.append(Fault(pointer="/kind", rule="known", value=sorted(kinds)))
    if errors:
        raise InvalidInput(errors)


def list_connection_errors(registry: Registry, *, plain: bool) -> list[Fault]:
    errors = [
        Fault(pointer=f"/{pointer}", rule="owner", value=value)
        for pointer, value in (("name", registry.name), ("owner", registry.owner))
        if not is_name(value)
    ]
    if not _is_valid_url(registry.url, plain=plain):
        errors.append(Fault(pointer="/url", rule="address", value=registry.url[:MAX_URL]))
    if not 0 < len(registry.client_id) <= MAX_URL:
        errors.append(Fault(pointer="/client_id", rule="maxLength", value=MAX_URL))
    return errors


def _is_valid_url(url: str, *, plain: bool) -> bool:
    """Return whether this is the URL of a host, with an optional path.

    A user name or a password is not allowed in it, because it would appear in logs.
    """
    try:
        parts = urlsplit(url)
        port_is_one = parts.port != 0
    except ValueError:
        return False
    schemes = ("https", "http") if plain else ("https",)
    is_bare = not (parts.username or parts.password or parts.query or parts.fragment)
    return len(url) <= MAX_URL and parts.scheme in schemes and bool(parts.hostname) and is_bare and port_is_one
