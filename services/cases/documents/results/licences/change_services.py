"""Chooses among the services of a family that replace a licence. Only their names say what they change."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable
from typing import Final

from chassis.domain.responses.items import FamilyService
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem

_WORDS: Final = {
    facts.NAME: "姓名|更名(?!称)",
    facts.COMPANY_NAME: "名称|更名",
    "company-address": "住所|(?<![产营库P器])地址",
    "representative": "法定代表人|法人代表|法人变更|变更法人|主要负责人",
}
_CHANGES: Final = re.compile("变更|更正|换[领发证]")
_OTHER_SUBJECT: Final = re.compile("类别|等级|范围|许可事项|转让|负责人|章程|地址|" + "|".join(_WORDS.values()))
_NO_CHANGE: Final = re.compile("遗失|挂失|损[毁坏]|补[办发领证]|迁入|增[加项]|提高")


def rank(services: Iterable[FamilyService], changed: Collection[str]) -> list[FamilyService]:
    """Return the open services that may change these facts, the most fitting first. Reissuing a lost card does not."""
    scored = []
    for service in services:
        name = service["name"]["zh-Hans"]
        is_change = "变更" in name or not _NO_CHANGE.search(name)
        if service["effect"] == "replaces" and service["is_online"] and is_change:
            score = (_count_named(name, changed), not _OTHER_SUBJECT.search(name), bool(_CHANGES.search(name)))
            scored.append((score, service))
    return [service for _, service in sorted(scored, key=lambda pair: pair[0], reverse=True)]


def find_situation(item: ServiceItem, changed: Collection[str]) -> str | None:
    """Return the situation that names what has changed. If several do, the applicant chooses."""
    question = item.form.questions.get(SITUATION)
    labels = question.schema.get("x-labels", {}) if question else {}
    fitting: list[str] = [code for code, label in labels.items() if _count_named(label["zh-Hans"], changed)]
    return fitting[0] if len(fitting) == 1 else None


def _count_named(name: str, changed: Collection[str]) -> int:
    return sum(re.search(_WORDS[fact], name) is not None for fact in changed)
