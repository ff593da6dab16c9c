"""Searches curated entries and imported ones apart, and merges the results.

Curated entries (items with their own form, and referrals) have keywords that somebody chose. In one index with
thousands of official names, these would change how rare each word is, and match any query by chance before its pinyin
or a correction is tried. With an index of their own, no import changes their order.

Synonyms are a list (`meanings.yaml`). A language model might find more, but each installation would have to run one.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from itertools import takewhile
from typing import Final

from chassis.util.search_tokenizer import fold
from services.cases.catalogue.search.common_services import CommonServices
from services.cases.catalogue.search.index import Found, Index
from services.cases.catalogue.search.intents import acts_asked_for
from services.cases.catalogue.search.name_match import NAMED, OfficialNames
from services.cases.catalogue.search.query_synonyms import mentions_child, without_child
from services.cases.catalogue.search.searchable_texts import Entry

_CLOSE: Final = 0.4
"""The closeness from which an imported entry comes before those that only contain the query."""
_FEW: Final = 5
"""An entry with exactly the name that was typed is among this many best ones."""
_GOOD_GUESS: Final = 0.5
"""A curated entry that covers this much of a query as typed comes before an imported one that needs a correction."""
_CLEARLY_MORE: Final = 0.3
"""How much more of a query an imported entry must cover than a curated one, to come first without being named."""


class Ranking:
    """The search in all services. Positions count the `services` first, and then the `referrals`."""

    def __init__(self, services: Sequence[Entry], referrals: Sequence[Entry]) -> None:
        self._services = services
        self._entries = entries = [*services, *referrals]
        self._curated = Index({at: entry for at, entry in enumerate(entries) if entry.is_curated})
        self._imported = Index({at: entry for at, entry in enumerate(entries) if not entry.is_curated})
        self._names = OfficialNames(services)
        self._common = CommonServices(services)

    def search(self, query: str) -> Found:
        found = self._rank(query)
        folded = fold(query)
        acts = acts_asked_for(folded)
        if not acts:
            return found
        if not found.is_answered and mentions_child(folded):
            # a child's lost card is replaced like anybody's, and not by the service that issues its first one
            general = self._rank(without_child(folded))
            if general.is_answered:
                found = general
        return self._without_other_acts(found, acts) if found.is_answered else found

    def _without_other_acts(self, found: Found, acts: frozenset[str]) -> Found:
        """Leave out the services that do not do what was asked, such as issuing a card to somebody who has lost theirs.
        The referrals behind the first service go too, because they would move to the top."""
        referrals = list(takewhile(lambda at: at >= len(self._services), found.positions))
        services = [at for at in found.positions if at < len(self._services)]
        fitting = [at for at in services if at in found.answering or acts <= self._services[at].acts]
        return replace(found, positions=[*referrals, *fitting])

    def _rank(self, query: str) -> Found:
        """Return first a service with exactly this name, then a curated item or page that answers the query, then the
        services that it names or describes, and only then referrals and services that merely contain it."""
        folded = fold(query)
        close = self._names.closeness(folded)
        near = [at for at in close if close[at] >= (NAMED if self._services[at].is_curated else _CLOSE)]
        near.sort(key=lambda at: (-round(close[at], 2), self._services[at].precedence, at))
        named = [at for at in near if close[at] >= NAMED]
        first, second = self._search_both(query, named)

        exact = [at for each in (first, second) for at in each.positions[:_FEW] if self._is_called(at, folded)]
        own = [at for at in first.positions[:1] if self._entries[at].is_done_here]
        answers = [at for at in own if at in first.answering]
        referrals = takewhile(lambda at: at >= len(self._services), first.positions)
        rest = [*first.positions, *second.positions]
        if first.is_literal and second.is_literal:
            rest.sort(key={**first.scores, **second.scores}.__getitem__, reverse=True)
        common = self._common.find(folded)
        sure = [at for at, is_sure in common.items() if is_sure]
        # a result that has all words of the query is better than a rule that explains only some
        complete = first.positions[:1] if first.is_literal and first.coverage == 1 and common and not sure else []
        best = (*exact, *answers, *named[:1], *sure, *named, *complete, *common)
        leading = (*best, *own, *referrals, *(() if first.meant else near), *first.positions[:1])
        positions = list(dict.fromkeys((*leading, *rest)))
        meant = first.meant if positions[:1] == first.positions[:1] else None
        return Found(positions, meant, {*exact, *sure, *named, *first.answering, *second.answering})

    def _search_both(self, query: str, named: Sequence[int]) -> tuple[Found, Found]:
        """Return the results of both indexes, the better ones first. Guesses are left out if the other index has an
        answer."""
        curated = self._curated.search(query)
        is_understood = bool(named) or curated.is_literal
        imported = self._imported.search(query, only_literal=is_understood)
        is_spelt_right = bool(named) or (imported.is_literal and imported.coverage == 1)
        if curated.meant and is_spelt_right and curated.positions[0] not in named:
            return imported, Found([])
        first, second = (imported, curated) if _is_better(imported, curated) else (curated, imported)
        return first, second if second.answering or second.is_literal or not first.answering else Found([])

    def _is_called(self, position: int, folded: str) -> bool:
        return position < len(self._services) and self._services[position].texts[0].folded == folded


def _is_better(imported: Found, curated: Found) -> bool:
    if not (imported.positions and curated.positions):
        return not curated.positions
    if imported.meant and not curated.meant and curated.coverage >= _GOOD_GUESS:
        return False
    if bool(curated.answering) != bool(imported.answering):
        return bool(imported.answering)
    return imported.coverage > curated.coverage + _CLEARLY_MORE
