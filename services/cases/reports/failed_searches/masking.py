"""Masks personal data in the failed searches of previous days. People also search for somebody's name."""

from __future__ import annotations

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Sequence
from datetime import date
from typing import Final

from chassis.domain.masking import Masked, mask
from services.cases.core.transaction import TransactionFactory
from services.cases.reports.failed_searches import store
from services.cases.reports.failed_searches.buffer import Search
from services.cases.reports.failed_searches.grouping import group_searches

_A_WORD: Final = re.compile(r"\w")


def mask_searches(
    transaction: TransactionFactory, today: date, mask: Callable[[Sequence[str]], list[Masked]] = mask
) -> None:
    """Mask all searches before today, and group those of a month that is over. What has no words left, or is in
    another language, is deleted. Raise `ServiceUnavailable` if they cannot be masked now."""
    while True:
        with transaction() as tx:
            words = store.read_unmasked(tx.session, today)
        if not words:
            break
        masked = dict(zip(words, mask(words), strict=True))
        months: defaultdict[date, Counter[Search]] = defaultdict(Counter)
        with transaction() as tx:
            # another replica may have done the same in the meantime: then no row is left here
            for row in store.take_unmasked(tx.session, today, words):
                shown = masked[row.words].text
                if shown and _A_WORD.search(shown):
                    months[row.since.replace(day=1)][row.department, shown] += row.count
            for month, searches in sorted(months.items()):
                store.add_masked(tx.session, month, store.Stage.UNGROUPED, searches)
    group_searches(transaction, today, mask)
    with transaction() as tx:
        store.delete_rare(tx.session, today)
