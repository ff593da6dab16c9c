"""An entry of the history in words: what happened, who did it, and why."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from typing import Any, Final, cast

from chassis.domain.case_record import Entry
from chassis.domain.for_whom import find_request_name
from chassis.domain.responses.cases import HistoryEntry
from gateway.pages.archive.wording import Wording, join_lines
from gateway.pages.cases.action_forms import checks_in_words
from gateway.web.appointment_text import event_of, in_one_line
from gateway.web.contributor_text import describe_contributors
from gateway.web.erasure_text import name_place
from onehall.contracts.correction_reasons import WORDS

_FLAGS: Final = {
    "unverified": "filed-by.confirmed",
    "other_person": "filed-by.confirmed-other-person",
    "company": "approval-warning.company-confirmed",
    "unknown_limit": "approval-warning.limit-confirmed",
    "on_paper": "step.on-paper",
    "with_papers": "transfer.with-papers",
    "taken_back": "step.taken-back",
}
_REASONS: Final = {"case.suspended": "pause", "case.result-revoked": "revocation"}


def describe_entry(words: Wording, entry: Entry) -> str:
    t = words.translate
    who = [words.actor(entry)]
    if entry["sequence"] < 1:
        who.append(t("archive.imported-entry"))
    elif entry["hall"]:
        who.append(t.word("hall", entry["hall"]))
    if entry["asked_by"]:
        who.append(t("second-officer.asked-by", name=words.person(entry["asked_by"])))
    return join_lines(
        " · ".join([_describe_event(words, entry), *who]),
        entry["note"] and words.pair(t("archive.note"), entry["note"]),
        *describe_contributors(entry["details"], t),
        *_describe_documents(words, entry),
        *_describe_details(words, entry),
        *(t(key) for name, key in _FLAGS.items() if entry["details"].get(name)),
        t("undo.undone") if entry["is_undone"] else None,
    )


def _describe_event(words: Wording, entry: Entry) -> str:
    t = words.translate
    details = entry["details"]
    if entry["is_visit"]:
        return t("archive.visit")
    if entry["event"] == "case.step-finished":
        return t("step.finished", step=words.step(details.get("step") or details.get("former_step")))
    if entry["event"] == "step.returned":
        return t("answer-changes.returned-to", step=words.step(details["next_step"]))
    return t.office_word("event", event_of(cast(HistoryEntry, entry)))


def _describe_documents(words: Wording, entry: Entry) -> Iterator[str]:
    t = words.translate
    details = entry["details"]
    for missing in details.get("missing", ()):
        yield words.pair(t("archive.requested"), _describe_missing(words, missing, details))
    if details.get("seen"):
        names = t("list.comma").join(map(words.document, details["seen"]))
        yield t("originals.in-history" if entry["sequence"] > 0 else "taken-over.papers", names=names)
    for paper in details.get("papers", ()):
        yield f"{words.document(paper['document'])} · {t.word('paper-form', paper['form'])} · {paper['copies']}"
    if entry["event"] == "work.document-moved":
        yield t("move.moved", former=words.document(details["former"]), document=words.document(details["document"]))
    elif details.get("document"):
        yield words.document(details["document"])


def _describe_missing(words: Wording, missing: Mapping[str, str], details: Mapping[str, Any]) -> str:
    pick = words.translate.pick
    if name := find_request_name(missing):
        return pick(name)
    # a row has the label that it had at the request
    labels = details.get("labels", {})
    parts = []
    if code := missing.get("document"):
        parts.append(pick(labels.get(code)) or words.document(code))
        parts.append(pick(WORDS.get(details.get("reasons", {}).get(code))))
    if key := missing.get("field"):
        parts.append(pick(labels.get(key)) or words.question(key))
    return " · ".join(filter(None, [*parts, missing.get("text")]))


def _describe_details(words: Wording, entry: Entry) -> Iterator[str]:
    t = words.translate
    details = entry["details"]
    if entry["event"] in _REASONS and details.get("reason"):
        yield t.word(_REASONS[entry["event"]], details["reason"])
    if "giver_name" in details:
        yield f"{t.pick(details['giver_name'])} → {t.pick(details['taker_name'])}"
    if day := details.get("until") or details.get("due_on"):
        yield words.pair(t("archive.deadline"), t.day(day))
    if details.get("statutory_due_on"):
        yield words.pair(t("case-notice.row.statutory"), t.day(details["statutory_due_on"]))
    if details.get("appointment"):
        yield in_one_line(details["appointment"], t)
    if details.get("erased"):
        yield name_place(details["erased"], t)
    if details.get("checks"):
        yield checks_in_words(details["checks"], t)
    if details.get("way"):
        yield t.word("delivered-by", details["way"])
    if details.get("tracking"):
        yield words.pair(t("result.tracking"), details["tracking"])
    for code in details.get("skipped", ()):
        yield t("step.skipped", step=words.step(code))
