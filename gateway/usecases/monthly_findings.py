"""Monthly findings: chooses what a head of department reads on the first day of a month: the problems (findings) that
affect most people. Each finding has a count, the values for its texts, a link to its evidence, and a link to what can
be changed.

`cases` finds slow steps, documents that cause trouble, needless visits to the counter, and searches without a result.
`rating` finds common topics in what people write.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Final, NamedTuple
from urllib.parse import urlencode

from chassis.domain.responses.hall_board import LongWaits
from gateway import city
from gateway.i18n import Catalogue
from gateway.web.dates import days_in_words

MAX_SHOWN: Final = 3
MIN_PEOPLE: Final = 10
"""A problem that affects fewer people than this is no finding."""

DESCRIPTION: Final = "mend.change-item"
"""The text of the link to what applicants read about a service, so that somebody can write it more clearly."""

Found = Mapping[str, Any]


class Change(NamedTuple):
    """A link to a page that helps to fix a finding: the key of the link's text, and its URL."""

    text: str
    address: str


@dataclass(frozen=True, slots=True)
class Finding:
    """A finding as the page shows it. `kind` names its texts. The texts about it may use everything in `facts`.

    `evidence` is the URL of the cases or texts behind it. It may be empty. `filed` counts all filings of the service
    in the month. `outcomes` says what became of the cases, the most frequent outcome first.
    """

    kind: str
    people: int
    month_before: int | None
    year_before: int | None
    facts: Mapping[str, str]
    evidence: str = ""
    change: Change | None = None
    changed: Mapping[str, Any] | None = None
    sentences: Sequence[str] = ()
    filed: int | None = None
    outcomes: Sequence[tuple[str, int]] = ()

    @property
    def subject(self) -> str:
        """What the finding is about. The page shows one finding for each subject. All visits to the counter are one
        subject: they occur for every service, and would otherwise hide worse problems. A topic that people raise both
        in ratings and in messages is one subject, too."""
        return self.facts.get("said") or (self.kind if self.kind in ("counter", "long-wait") else self.evidence)

    @property
    def unit(self) -> str:
        """What is counted: `cases`, `people` or `searches`."""
        return (
            "people"
            if self.kind.startswith(("said-", "long-wait"))
            else "searches"
            if self.kind == "search"
            else "cases"
        )


def list_findings(found: Found, topics: Found | None, translate: Catalogue, *, may_read: bool) -> list[Finding]:
    """Return all findings, those that affect most people first. `topics` is the response of `rating`, or None.
    `may_read` says whether the reader may open what people have written."""
    owner_filters = {name: found[name] for name in ("department", "region") if found.get(name)}
    every = [_of_cases(each, owner_filters, translate, is_own=may_read) for each in found["findings"]]
    every += [_of_search(each) for each in found["searches"]]
    every += [_of_waits(each, translate) for each in found.get("waits", ())]
    every += _of_texts(topics, translate, may_read=may_read) if topics else ()
    frequent = (each for each in every if each.people >= MIN_PEOPLE)
    return sorted(frequent, key=lambda each: -each.people)


def top_findings(findings: Sequence[Finding]) -> list[Finding]:
    """Return the first findings, one for each subject."""
    subjects: dict[str, Finding] = {}
    for each in findings:
        subjects.setdefault(each.subject, each)
    return list(subjects.values())[:MAX_SHOWN]


def name_kind(found: Found) -> str:
    """Return the kind that names the texts of something that `cases` has found."""
    kinds = {"slow": f"slow-{found.get('awaited')}", "document": found.get("why")}
    return str(kinds.get(found["kind"], found["kind"]))


def list_facts(found: Found, translate: Catalogue) -> dict[str, str]:
    """Return the values for the texts of something that `cases` has found."""
    facts = {name: translate.pick(found.get(f"{name}_name")) for name in ("item", "step", "document")}
    if found["kind"] == "slow":
        unit = found["day_unit"]
        facts["days"] = days_in_words(found["days"], unit, translate)
        facts["allowed"] = days_in_words(found["allowed_days"], unit, translate)
    return facts | {"whom": translate.word("department", found.get("whom"))}


def _of_cases(found: Found, owner_filters: Mapping[str, str], translate: Catalogue, *, is_own: bool) -> Finding:
    """Return a `Finding` for something that `cases` has found. `owner_filters` are filters for a list of cases: the
    department and the region whose cases were counted."""
    # operators only download lists of cases, and these have all departments
    listed, of = ("/cases", {}) if is_own else ("/cases/export", owner_filters)
    kind = name_kind(found)
    return Finding(
        kind=kind,
        people=found["count"],
        month_before=found["month_before"],
        year_before=found["year_before"],
        facts=list_facts(found, translate),
        evidence=f"{listed}?{urlencode({'found': found['found'], **of})}",
        change=_change(kind, found, owner_filters if is_own else None),
        changed=found.get("changed"),
        filed=found.get("filed"),
        outcomes=Counter(found.get("outcomes")).most_common(),
    )


def _of_waits(found: LongWaits, translate: Catalogue) -> Finding:
    hall = city.current().hall(found["hall"])
    facts = {
        "hall": translate.pick(hall["name"]) if hall else found["hall"],
        "line": translate.pick(found["line_name"]),
        "minutes": str(found["minutes"]),
    }
    change = Change("board.see-hours", f"/halls/{found['hall']}#waits")
    return Finding("long-wait", found["count"], None, None, facts, change=change)


def _change(kind: str, found: Found, owner_filters: Mapping[str, str] | None) -> Change | None:
    """Return a link that helps to fix a finding about cases, or None. `owner_filters` is None for operators, who
    do not edit items, assign work or call other departments."""
    if kind == "only-seen":
        # the applicants did as they should, so no other description helps
        return None
    if kind not in ("slow-staff", "slow-department", "slow-register"):
        is_document = found["kind"] == "document"
        if owner_filters is None:
            return Change(DESCRIPTION, f"/items/{found['item']}{'#documents' if is_document else ''}")
        return Change("review.edit", f"/department/items/{found['item']}/{'documents' if is_document else 'service'}")
    if owner_filters is None:
        return None
    if kind == "slow-staff":
        return Change("mend.change-work", "/work#colleagues")
    # a register has no cases: those that wait for it are still in the department
    handler = found["whom"] if kind == "slow-department" else owner_filters["department"]
    # a head who also works at a counter would see the cases of all departments
    waiting = {"handler": handler, "item": found["item"], "status": "open", "sort": "limit", **owner_filters}
    return Change("mend.change-waiting", f"/cases?{urlencode(waiting)}")


def _of_search(found: Found) -> Finding:
    url = f"/?{urlencode({'q': found['words']})}"
    return Finding(
        "search", found["count"], found["month_before"], found["year_before"], {"words": found["words"]}, url
    )


def _of_texts(topics: Found, translate: Catalogue, *, may_read: bool) -> Iterator[Finding]:
    for group in topics["groups"]:
        reason = group.get("reason")
        yield Finding(
            kind=f"said-{group['about']}",
            # too small a number is hidden from operators
            people=group["people"] or 0,
            month_before=group["month_before"],
            year_before=group["year_before"],
            facts={"said": translate.word("reason", reason) if reason else translate.pick(group["word"])},
            evidence=f"/work/said?{urlencode({'group': group['group'], 'month': topics['month']})}" if may_read else "",
            sentences=tuple(group.get("sentences") or ()) if may_read else (),
        )
