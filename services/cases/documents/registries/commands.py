"""The use cases of querying registries: claim the questions that are due with a lease, and pass on the answers."""

from __future__ import annotations

import logging
import random
from collections import Counter
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Final

from chassis.crypto.encryption import DataCipher
from chassis.db.database import Session
from chassis.observability import counters
from chassis.webhooks import retry_policy
from chassis.webhooks.retry_policy import Result as Attempted
from services.cases.catalogue.evidence_kinds import Kind, holders_in
from services.cases.documents.evidence_sources import agreement_commands, store
from services.cases.documents.evidence_sources.agreements import Allowed
from services.cases.documents.evidence_sources.commands import WITHDRAWN
from services.cases.documents.evidence_sources.domain import ClaimedQuestion
from services.cases.documents.registries import metrics
from services.cases.documents.registries.adapter import Answer, NoAnswer, Question, QuestionFailed, Result
from services.cases.rules.case_number import is_case_number

log = logging.getLogger(__name__)

MAX_EACH: Final = 4
"""The limit for open questions to one register, for all processes together."""

LEASE: Final = timedelta(minutes=2)
"""The lease: how long a question is reserved for the process that sends it. This is longer than an attempt takes.

If the process dies, the question is asked again later.
"""

RETENTION: Final = timedelta(days=30)
"""How long finished questions and their results are kept."""

NOT_ALLOWED: Final = "not-allowed"
INVALID: Final = "invalid"
UNEXPECTED: Final = "unexpected"

_ANSWERS: Final = frozenset(map(str, Result))

counters.show(metrics.registry_answers, lambda labels: counters.DELIVERED if labels["outcome"] in _ANSWERS else None)

Attempt = tuple[ClaimedQuestion, Answer | NoAnswer]
Deliver = Callable[[Session, ClaimedQuestion, Answer], bool]
"""A function that passes on a register's answer, in the transaction that finishes the question.

It returns False if nobody waits for the answer any more.
"""


def take_due(
    session: Session, cipher: DataCipher, usable: Collection[str], busy: Mapping[str, int], limit: int, now: datetime
) -> list[ClaimedQuestion]:
    """Claim the questions that are due. `usable` are the registers whose secrets this process has."""
    store.finish_late(session, now)
    return store.claim(session, cipher, usable, busy, MAX_EACH, limit, now, now + LEASE)


def question_of(claimed: ClaimedQuestion, kind: Kind | None) -> Question:
    """Return the question. Raise `NoAnswer` if the catalogue no longer describes what was asked for."""
    if kind is None:
        raise QuestionFailed("unknown-kind")
    return Question(
        claimed.id,
        kind,
        claimed.keys,
        claimed.item,
        claimed.national_code,
        accepts_list=claimed.accepts_list,
        needs_facts=claimed.registry.gives_lists,
    )


def settle(session: Session, attempts: Sequence[Attempt], deliver: Deliver, now: datetime) -> list[str]:
    """Save the results of attempts to ask registers.

    Return one word for each attempt, in the same order. The caller counts these words after the commit.

    Whether the source may answer is decided now, not when it was asked. Cases are locked first and always in the same
    order, because a withdrawal also locks the case first and then the question.
    """
    words: dict[str, str] = {}
    attempts = [(claimed, _stop_waiting(claimed, answer)) for claimed, answer in attempts]
    answers = [(claimed, answer) for claimed, answer in attempts if isinstance(answer, Answer)]
    for claimed, answer in sorted(answers, key=lambda attempt: (attempt[0].number, attempt[0].id)):
        words[claimed.id] = _hand_on(session, claimed, answer, deliver, now)
    # schedule the next attempt for questions without an answer, and for answers that could not be saved; this locks the
    # questions, so it comes after the locks of all cases
    for claimed, none in attempts:
        if isinstance(none, NoAnswer):
            words[claimed.id] = none.word
            _postpone(session, claimed, now, none.retry_after)
        elif words[claimed.id] == UNEXPECTED:
            _postpone(session, claimed, now, 0)
    save_breakers(session, [(claimed.registry.name, answer) for claimed, answer in attempts], now)
    return [words[claimed.id] for claimed, _ in attempts]


def _stop_waiting(claimed: ClaimedQuestion, answer: Answer | NoAnswer) -> Answer | NoAnswer:
    """Somebody who fills in a form uploads the document at once. A filed case can wait for a retry."""
    if isinstance(answer, QuestionFailed) and not is_case_number(claimed.number):
        return Answer(Result.NEEDS_CITIZEN, errors=[answer.word])
    return answer


def _hand_on(session: Session, claimed: ClaimedQuestion, answer: Answer, deliver: Deliver, now: datetime) -> str:
    allowed = _allowed(session, claimed, now)
    if allowed is None:
        # drop the answer, and let the applicant hand in the document as if the source had not been asked
        given, word = Answer(Result.NEEDS_CITIZEN), NOT_ALLOWED
    else:
        holders = holders_in(claimed.kind, answer.fields)
        given = Answer(answer.result, allowed.narrow(answer.fields), answer.valid_until, holders, answer.listed)
        word = INVALID if answer.errors else str(answer.result)
    try:
        with session.begin_nested():
            is_awaited = deliver(session, claimed, given)
            store.finish(session, claimed.id, word if is_awaited else WITHDRAWN, now)
    except Exception as error:
        if session.invalidated:
            # the connection to the database is lost, so the answer is not the cause, and nothing can be saved now
            raise
        # an error in our code for one answer must not stop the others; its text may contain the answer
        log.error("a register's answer to question %s could not be saved: %s", claimed.id, type(error).__name__)  # noqa: TRY400
        return UNEXPECTED
    return word if is_awaited else WITHDRAWN


def _postpone(session: Session, claimed: ClaimedQuestion, now: datetime, at_least: float) -> None:
    pause = retry_policy.delay(min(claimed.attempts, len(retry_policy.DELAYS)), random.random())  # noqa: S311 jitter
    store.postpone(session, claimed.id, now + max(pause, timedelta(seconds=at_least)))


def _allowed(session: Session, claimed: ClaimedQuestion, now: datetime) -> Allowed | None:
    if claimed.registry.is_department:
        return Allowed()
    return agreement_commands.allowed_for(session, claimed.registry.owner, claimed.kind, claimed.item, now)


def save_breakers(session: Session, attempts: Sequence[tuple[str, Answer | NoAnswer | None]], now: datetime) -> None:
    """Each attempt has the name of its register. Only an outage of the whole register counts as a failure."""
    for name in sorted({register for register, _ in attempts}):
        before = breaker = store.get_breaker(session, name)
        for register, answer in attempts:
            if register == name:
                breaker = breaker.after(_attempted(answer, now), now)
        if breaker != before:
            store.save_breaker(session, name, breaker)


def _attempted(answer: Answer | NoAnswer | None, now: datetime) -> Attempted:
    if isinstance(answer, NoAnswer) and not isinstance(answer, QuestionFailed):
        return Attempted(now, 0, error=answer.word, retry_after=answer.retry_after)
    return Attempted(now, 0, status_code=200)


def count(attempts: Sequence[Attempt], words: Iterable[str]) -> None:
    counted = Counter((claimed.registry.name, word) for (claimed, _), word in zip(attempts, words, strict=True))
    for (name, word), times in counted.items():
        metrics.registry_answers.labels(name, word).inc(times)
        if word not in _ANSWERS:
            log.warning("the register %s gave no answer that can be used: %s (%d times)", name, word, times)


def measure(session: Session, now: datetime) -> None:
    waiting, oldest = store.measure(session)
    metrics.registry_questions_waiting.set(waiting)
    metrics.registry_question_oldest_seconds.set((now - oldest).total_seconds() if oldest else 0)
    store.delete_over(session, now - RETENTION)
