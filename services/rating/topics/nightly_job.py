"""The nightly job that groups the month's feedback by topic. If this fails, the groups of the night before stay, with
their date, and it is tried again.

Anonymous ratings are detached earlier in the night, so they count here when the department can read them.
"""

from __future__ import annotations

import logging
from collections.abc import Callable
from contextlib import AbstractContextManager
from dataclasses import replace
from datetime import date, timedelta
from typing import Any, Final

from chassis.db import cooldown_keys
from chassis.domain.masking import mask
from chassis.domain.working_days import day_of
from services.rating.statistics.validation import MONTHS, before
from services.rating.topics import store
from services.rating.topics.grouping import MIN_PEOPLE, group
from services.rating.transaction import Transaction

log = logging.getLogger(__name__)

_HOUR: Final = timedelta(hours=4)
"""The hour of the night at which the daily grouping begins."""
_LATE_DAYS: Final = 3
"""On how many days of the next month a month is grouped again. Ratings of its last day can be changed for a day, and
nightly work may be late."""
TEXTS_AT_ONCE: Final = 2_000
"""How many texts are masked by one process, which has a time limit. A large city has many more in a month."""
_RETRY_AFTER: Final = timedelta(minutes=30)

Open = Callable[[], AbstractContextManager[Transaction]]
Offload = Callable[..., Any]
"""Runs a function in a real thread, so that other work of this process continues (`Service.offload`)."""


def group_due(open_transaction: Open, offload: Offload) -> None:
    """Group the texts of the months that are due, the newest month first. The first time, these are the last thirteen.
    If several replicas do this at once, each takes other months."""
    while True:
        with open_transaction() as tx:
            day = day_of(tx.now - _HOUR)
            month = _claim(tx, day)
        if month is None:
            return
        group_month(open_transaction, offload, month, day)


def group_month(open_transaction: Open, offload: Offload, month: date, day: date) -> None:
    """Group what people have said in a month. `day` is the day for which this is done."""
    with open_transaction() as tx:
        feedback = store.list_feedback(tx, month)
        min_people = max(MIN_PEOPLE, tx.settings.figures_smallest_count)
    # outside of a transaction, because it starts a process and waits for it
    written = [index for index, each in enumerate(feedback) if each.text]
    for first in range(0, len(written), TEXTS_AT_ONCE):
        indexes = written[first : first + TEXTS_AT_ONCE]
        for index, masked in zip(indexes, mask([feedback[index].text or "" for index in indexes]), strict=True):
            feedback[index] = replace(feedback[index], masked=masked.text, nouns=masked.nouns)
    groups = offload(group, feedback, min_people)
    with open_transaction() as tx:
        store.save(tx, month, day, groups)
    log.info("grouped what people said in %s: %s texts, %s groups", f"{month:%Y-%m}", len(written), len(groups))


def _claim(tx: Transaction, day: date) -> date | None:
    """Return the newest month that is not grouped yet for this `day`, and that nobody else works on."""
    present = day.replace(day=1)
    done = store.list_months(tx.session, before(present, MONTHS))
    for back in range(MONTHS + 1):
        month = before(present, back)
        last = min(day, before(month, -1) + timedelta(days=_LATE_DAYS - 1))
        if month not in done or done[month] < last:
            key = cooldown_keys.key_of("said", month.isoformat(), day.isoformat())
            if cooldown_keys.claim(tx.session, [key], _RETRY_AFTER, tx.now):
                return month
    return None
