"""Groups the failed searches of a month that is over, by everyday words, and otherwise by the noun that most share.

This comes before rare searches are deleted. So a rare wording counts for its group, and only the group's word is
stored.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from datetime import date
from typing import Final

from chassis.domain.masking import HIDDEN, Masked
from chassis.domain.topic_keywords import keywords, topics_in
from services.cases.core.transaction import TransactionFactory
from services.cases.reports.failed_searches import store
from services.cases.reports.failed_searches.buffer import Search

_SHORTEST_USUAL: Final = 3


def group_searches(transaction: TransactionFactory, today: date, mask: Callable[[Sequence[str]], list[Masked]]) -> None:
    with transaction() as tx:
        months = store.read_ungrouped(tx.session, today)
    for month, counts in sorted(months.items()):
        # outside a transaction, because the nouns come from the process that masks
        names = _names_of(counts, mask)
        groups: Counter[Search] = Counter()
        with transaction() as tx:
            # another replica may have done the same in the meantime: then no row is left here
            for row in store.take_ungrouped(tx.session, month):
                groups[row.department, names.get(row.words, row.words)] += row.count
            store.add_masked(tx.session, month, store.Stage.GROUPED, groups)


def _names_of(counts: Mapping[str, int], mask: Callable[[Sequence[str]], list[Masked]]) -> dict[str, str]:
    """Return the word of its group for each search that has one."""
    everyday, searches = keywords(), list(counts)
    names: dict[str, str] = {}
    nouns: dict[str, set[str]] = {}
    wordings: Counter[str] = Counter()
    searched: Counter[str] = Counter()
    for first in range(0, len(searches), store.BATCH_SIZE):
        batch = searches[first : first + store.BATCH_SIZE]
        for words, masked in zip(batch, mask(batch), strict=True):
            # the reasons of ratings are complaints, and nothing that people look for
            if topic := next((each for each in topics_in(words) if each in everyday.names), None):
                names[words] = everyday.names[topic]["zh-Hans"]
            else:
                nouns[words] = {*masked.nouns, *_usual_in(words, counts)} - everyday.vague - everyday.vague_in_searches
                wordings.update(nouns[words])
                searched.update(dict.fromkeys(nouns[words], counts[words]))
    for words, its in nouns.items():
        if shared := [noun for noun in its if wordings[noun] > 1]:
            names[words] = min(shared, key=lambda noun: (-searched[noun], noun))
    return names


def _usual_in(words: str, counts: Mapping[str, int]) -> Iterator[str]:
    """Yield the parts of a search that people often search for alone. They count as nouns, because the dictionary
    lacks many, such as 充电桩."""
    for begin in range(len(words)):
        for end in range(begin + _SHORTEST_USUAL, len(words) + 1):
            if counts.get(part := words[begin:end], 0) >= store.MIN_COUNT and HIDDEN not in part:
                yield part
