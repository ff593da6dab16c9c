"""Checks each member of staff with their refresh token, at an upstream (an external login) that has no list of staff.

The result for one person never affects the others.
"""

from __future__ import annotations

import asyncio
import random
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field

from services.identity.authentication.upstreams.base import (
    CodeRefused,
    NotSignedIn,
    Renews,
    Slow,
    Unavailable,
    Unreadable,
)
from services.identity.authentication.upstreams.http_client import TIMEOUT_SECONDS
from services.identity.core.transaction import Call, Transaction
from services.identity.people.staff import role_mapping_store, role_sync
from services.identity.people.staff.role_mapping_rules import Person

MAX_CONCURRENCY = 20
"""How many requests about single people may be sent to an upstream at the same time."""

DOWN_AFTER = 2 * MAX_CONCURRENCY
"""Circuit breaker: after so many requests in a row that have found the upstream unavailable, the rest waits for the
next sync."""

_PERSON_SECONDS = 3 * TIMEOUT_SECONDS
"""A check has up to three requests. Their own timeouts should come first, because they preserve a new token."""

Calls = Callable[[], Call]
"""A factory of the `Call` context for functions of `identity`, with the current time."""


@dataclass(slots=True)
class Checked:
    """The results of checking the staff of one office.

    - `groups`: the groups of those whom the upstream still knows, by their id there.
    - `errors`: why there is no result, by account.
    - `answered`: about how many people the upstream has responded, with groups or with a refusal.
    """

    groups: dict[str, tuple[str, ...]] = field(default_factory=dict)
    errors: dict[str, NotSignedIn] = field(default_factory=dict)
    answered: int = 0

    @property
    def outage(self) -> NotSignedIn | None:
        """An error if the upstream has responded about nobody."""
        return None if self.answered else next(iter(self.errors.values()), None)


async def in_transaction[ResultT](calls: Calls, work: Callable[[Transaction], ResultT]) -> ResultT:
    def run() -> ResultT:
        with calls().transaction() as tx:
            return work(tx)

    return await asyncio.to_thread(run)


async def check_all(calls: Calls, name: str, upstream: Renews, people: Iterable[Person]) -> Checked:
    """Ask the upstream about everybody who has roles from there. Save new tokens, refusals and errors."""
    staff = [
        person for person in people if person.given.roles and person.ids and person.has_token and not person.is_refused
    ]
    # otherwise the same few people whose requests always time out could keep the rest from being checked
    random.shuffle(staff)
    tokens = await in_transaction(calls, lambda tx: role_sync.decrypt_renewals(tx, name))
    checked, semaphore, down_in_a_row = Checked(), asyncio.Semaphore(MAX_CONCURRENCY), 0

    async def check(person: Person) -> None:
        nonlocal down_in_a_row
        async with semaphore:
            if down_in_a_row >= DOWN_AFTER:
                checked.errors[person.subject] = Unavailable("not-asked")
                return
            try:
                groups = await _check(calls, upstream, person, *tokens[person.subject])
            except NotSignedIn as error:
                checked.errors[person.subject] = error
                down_in_a_row += isinstance(error, Unavailable | Slow)
            else:
                checked.groups.update(groups)
                checked.answered, down_in_a_row = checked.answered + 1, 0

    await asyncio.gather(*(check(person) for person in staff if person.subject in tokens))
    if checked.errors and not checked.outage:
        errors = {subject: f"{error.word} {error.reason}" for subject, error in checked.errors.items()}
        await in_transaction(calls, lambda tx: role_mapping_store.record_errors(tx.session, errors))
    return checked


async def _check(
    calls: Calls, upstream: Renews, person: Person, encrypted: bytes, token: str | None
) -> dict[str, tuple[str, ...]]:
    """Return the person's groups by their id at the upstream, or nothing if their groups are not known. Raise
    `NotSignedIn` if the upstream has neither confirmed nor refused the token."""
    if token is None:
        raise Unreadable("lost-key")
    try:
        async with asyncio.timeout(_PERSON_SECONDS):
            renewed = await upstream.renew(token)
    except CodeRefused:
        await in_transaction(
            calls, lambda tx: role_mapping_store.record_refusal(tx.session, person.subject, encrypted, tx.now)
        )
        return {}
    except TimeoutError:
        raise Slow(f"{_PERSON_SECONDS:.0f}s") from None
    except NotSignedIn as error:
        if (newer := error.renewal) and newer != token:
            await in_transaction(calls, lambda tx: role_sync.replace_token(tx, person.subject, encrypted, newer))
        raise
    except Exception as error:
        # a response that no kind has foreseen must not end the checks of the others
        raise Unreadable(type(error).__name__) from None
    if renewed.subject not in person.ids:
        # the token belongs to a link that is gone, so nothing confirms the roles
        return dict.fromkeys(person.ids, ())
    # the previous token may no longer work, so the new one is saved before anything else happens
    await in_transaction(calls, lambda tx: role_sync.record_check(tx, person.subject, encrypted, renewed))
    return {renewed.subject: renewed.groups} if renewed.has_all_groups else {}
