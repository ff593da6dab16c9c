"""Moves a draft, or the answers of a case, to another version of the form. An answer stays only if it says the same
there."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from datetime import datetime
from typing import Any

from chassis.domain import for_whom as for_whom_fields
from chassis.domain.text_placeholders import ERASED
from onehall.contracts.questions import Form, Question
from services.cases.catalogue import applicant_facts
from services.cases.catalogue.question_meaning import asks_the_same, carry_answer, has_new_meaning, keeps_rows
from services.cases.filing.drafts.domain import TTL, Draft, Entry


def carry_over(draft: Draft, version: int, form: Form, before: Form, *, channel: str, at: datetime) -> Draft:
    """Move the draft from the form `before` to `form`. What does not hold there as a whole goes to `left_over`."""
    revision = draft.revision + 1
    groups = {group.name for group in form.groups if keeps_rows(group.name, before, form)}
    entries = {}
    for key in dict.fromkeys([*draft.entries, *(answer.key for answer in before.walk(draft.form))]):
        if "-" in key and key.partition("-")[0] not in groups:
            continue
        if key.count("-") == 1 or key in for_whom_fields.FIELDS:
            entries[key] = draft.entries[key]
            continue
        old = before.question(key)
        new = form.question(key)
        if old is None or new is None or new.columns or new.computed:
            continue
        entry = draft.entries.get(key, Entry(None, 0, channel))
        value = carry_answer(entry.value, old, new)
        if value != entry.value or has_new_meaning(old, new):
            # this counts as a change even without an answer, so that a page with the old words cannot save over it
            source = None if value is None else entry.source
            entries[key] = Entry(value, revision, channel, before=entry.value, source=source)
        elif key in draft.entries:
            entries[key] = entry
    carried = {key: entry.value for key, entry in entries.items()}
    left = {key: value for key, value in draft.answers.items() if not is_whole(value, carried.get(key))}
    # an answer that the new form has dropped was not emptied by the applicant
    dropped = {key.partition("-")[0] for key in left}
    prefills = {
        name: prefill
        for name, prefill in draft.prefills.items()
        if name not in dropped and (name in groups or (name in entries and entries[name].revision < revision))
    }
    members = draft.members
    if members is not None:
        # colleagues have answered the previous questions, so their facts are filled in again
        prefilled = tuple(member for member in members.prefilled if member == members.current)
        members = replace(members, prefilled=prefilled, set_aside={})
    return replace(
        draft,
        item_version=version,
        revision=revision,
        channel=channel,
        updated_at=at,
        expires_at=at + TTL,
        entries=entries,
        members=members,
        prefills=prefills,
        own_facts={},
        left_over={**draft.left_over, **left},
        left_over_versions={**draft.left_over_versions, **dict.fromkeys(left, draft.item_version)},
    )


def is_whole(given: Any, carried: Any) -> bool:
    if carried is None:
        return False
    return not (isinstance(given, list) and isinstance(carried, list) and len(carried) < len(given))


def find_dropped(before: Form, answered: Mapping[str, Any], form: Form, kept: Mapping[str, Any]) -> dict[str, Any]:
    """Return the earlier answers to the questions that are asked again, by their keys. Facts about the applicant are
    left out, because for a company they may be those of another handler."""
    asked = {answer.key: answer for answer in form.walk(kept) if not answer.question.computed}
    dropped = {}
    for earlier in before.walk(answered):
        old = earlier.question
        is_own_fact = old.schema.get(applicant_facts.MARK) not in (None, applicant_facts.SOMEBODY_ELSE)
        if earlier.key not in asked or earlier.value in (None, "", [], ERASED):
            continue
        if old.computed or old.columns or is_own_fact:
            continue
        carried = carry_answer(earlier.value, old, asked[earlier.key].question)
        if not is_whole(earlier.value, carried):
            dropped[earlier.key] = earlier.value
    return dropped


def keep_fitting(
    answers: Mapping[str, Any], questions: Mapping[str, Question], before: Mapping[str, Question]
) -> dict[str, Any]:
    """Return the answers that fit today's questions. Rows keep their ids, and so their files. If there are too many for
    today's form, none is copied, because nobody might notice that the last ones are missing."""
    kept = {}
    for name, value in answers.items():
        if value == ERASED:
            continue
        new, old = questions.get(name), before.get(name)
        if (carried := carry_answer(value, old, new)) is not None:
            kept[name] = carried
        elif new and old and new.columns and old.columns and asks_the_same(old, new) and len(value) <= new.max_rows:
            kept[name] = [{"id": row["id"]} | keep_fitting(row, new.columns, old.columns) for row in value]
    return kept
