"""Tells the reviewer which answers a new version asks for again, and which it keeps under other words."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from chassis.domain.responses.item_editing import Source
from chassis.domain.responses.item_review import ChangedAnswers, ChangedQuestion
from onehall.contracts.questions import Question
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.question_meaning import REWORDED, leads_to_current_text, list_changed
from services.cases.core.transaction import Transaction


def describe_changed_answers(
    tx: Transaction, source: Source, before: Mapping[str, ServiceItem], after: Mapping[str, ServiceItem]
) -> ChangedAnswers:
    paths = {name: ["asks", title, name] for title, section in source.get("asks", {}).items() for name in section}
    asked_again = {}
    reworded: list[tuple[str, str]] = []
    for code in sorted(before.keys() & after.keys()):
        old = before[code].form.questions
        new = after[code].form.questions
        for name in list_changed(old, new):
            asked_again[name] = ChangedQuestion(title=dict(new[name].title), keys=paths.get(name, []))
        reworded += _new_declarations(old, new)
    bundles = (item for item in tx.catalogue.all() if item.is_joint and item.is_online)
    return {
        "asked_again": list(asked_again.values()),
        "reworded": [list(pair) for pair in dict.fromkeys(reworded)],
        "bundles": [bundle.name for bundle in bundles if any(part.item in after for part in bundle.parts)],
    }


def _new_declarations(old: Mapping[str, Question], new: Mapping[str, Question]) -> Iterator[tuple[str, str]]:
    for name, question in new.items():
        if name in old:
            known = old[name].schema.get(REWORDED, {}).items()
            for earlier, later in question.schema.get(REWORDED, {}).items():
                # an editor may have typed on after declaring it
                if (earlier, later) not in known and leads_to_current_text(earlier, question):
                    yield earlier, later
            yield from _new_declarations(old[name].columns, question.columns)
