"""Finds the services that every city has by what people say, even if it shares no word with the official name:
上班受伤 asks for 工伤认定. Official lists have no keywords. The rules are in `common_services.yaml`."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from itertools import chain, zip_longest
from pathlib import Path
from typing import Final

from chassis.util import yaml_files
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.search.intents import acts_asked_for, acts_in
from services.cases.catalogue.search.query_coverage import content_of
from services.cases.catalogue.search.searchable_texts import Entry

_MAX_RESULTS: Final = 3
_ONLY_RELATED: Final = re.compile(
    "公证|查询|咨询|公[示布]|处罚|指南|证明|作废|解除收养|外国人|涉外|香港|华侨|外商|军人|拖拉机|注册.{2,6}师"
)
"""Words of services that mention a common one, but are something else, or only for a few."""
_OTHER_INTENT: Final = re.compile("公证|进度|办好|批了|投诉|举报|外国人|拖拉机")
_REISSUE: Final = re.compile("补(?![贴助缴])|换|迁|转|辅助器具")


@dataclass(frozen=True, slots=True)
class _Rule:
    name: re.Pattern[str]
    parts: tuple[re.Pattern[str], ...]

    def match(self, query: str) -> frozenset[int]:
        """Return the indexes of the characters that the rule explains, or none if a part is missing."""
        covered: set[int] = set()
        for part in self.parts:
            indexes = {index for found in part.finditer(query) for index in range(*found.span())}
            if not indexes:
                return frozenset()
            covered |= indexes
        return frozenset(covered)


class CommonServices:
    def __init__(self, entries: Sequence[Entry]) -> None:
        self._entries = entries
        self._positions: dict[re.Pattern[str], list[int]] = {}

    def find(self, folded: str) -> dict[int, bool]:
        """Return the positions of the best services, each with whether its rule explains most of the query."""
        query = folded.replace(" ", "")
        matches = {rule: covered for rule in _load_rules() if (covered := rule.match(query))}
        results = []
        for rule, covered in sorted(matches.items(), key=lambda match: -len(match[1])):
            rest = "".join(" " if index in covered else character for index, character in enumerate(query))
            # 公司改名字 is no person's change of name, even in a city that lacks the service for companies
            if acts_asked_for(rest) or _OTHER_INTENT.search(rest) or any(covered < other for other in matches.values()):
                continue
            is_sure = len(content_of(rest)) < len(covered)
            positions = sorted(self._list_named(rule.name), key=lambda position: self._rank(position, query))
            results.append([(position, is_sure) for position in positions])
        best: dict[int, bool] = {}
        for result in chain.from_iterable(zip_longest(*results)):
            if result and len(best) < _MAX_RESULTS:
                best.setdefault(*result)
        return best

    def _rank(self, position: int, query: str) -> tuple[int, tuple[bool, int, int]]:
        entry = self._entries[position]
        shared_pairs = sum(query[index : index + 2] in entry.texts[0].folded for index in range(len(query) - 1))
        return -shared_pairs, entry.precedence

    def _list_named(self, pattern: re.Pattern[str]) -> list[int]:
        if pattern not in self._positions:
            entries = sliced(enumerate(self._entries))
            self._positions[pattern] = [position for position, entry in entries if _is_named(entry, pattern)]
        return self._positions[pattern]


def _is_named(entry: Entry, pattern: re.Pattern[str]) -> bool:
    name = entry.texts[0].folded
    if entry.is_curated or not pattern.search(name):
        return False
    if any(word not in pattern.pattern for word in _ONLY_RELATED.findall(name)):
        return False
    # a rule for getting something does not name the service that changes or ends it
    return not acts_in(name) or bool(acts_in(pattern.pattern) or _REISSUE.search(pattern.pattern))


@cache
def _load_rules() -> list[_Rule]:
    content = yaml_files.read_shipped(Path(__file__).with_name("common_services.yaml"))
    rules = []
    for name, wordings in content["services"].items():
        for wording in wordings:
            parts = (re.compile(part.format_map(content["words"])) for part in wording.split())
            rules.append(_Rule(re.compile(name), tuple(parts)))
    return rules
