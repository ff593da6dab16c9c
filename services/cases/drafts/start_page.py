"""The data of the start page before a form: the person's drafts, their open applications and valid results for the
item, questions about the conditions, and conditions that are not met."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any

from contracts.errors import InvalidInput
from services.cases import validation
from services.cases.case_number import filing_day
from services.cases.catalogue import applicant_facts
from services.cases.catalogue.model import ServiceItem
from services.cases.conditions import domain
from services.cases.conditions.views import hindrance_view
from services.cases.drafts.existing_applications import list_existing
from services.cases.drafts.queries import list_drafts
from services.cases.prefilling.queries import known_answers
from services.cases.results.domain import Result
from services.cases.results.queries import certificates_of
from services.cases.transaction import Transaction


def get_start(
    tx: Transaction, item: str, account: Mapping[str, Any] | None, answers: Mapping[str, Any]
) -> dict[str, Any]:
    """Return `{"drafts", "existing", "questions", "hindrances"}` for the page before a form.

    `answers` are dates that the person has typed on that page. `questions` are the dates that decide a condition, each
    with the known answer and its source. Dates that the platform knows and that meet the condition are left out. Nobody
    is refused here, because the department decides. Raise `InvalidInput` for an answer that is not a date, or
    `ItemNotOnline`.
    """
    offered = tx.catalogue.get_online(item)
    drafts, existing = list_drafts(tx, item)["items"], list_existing(tx, offered)
    conditions: Sequence[Mapping[str, Any]] = offered.description.get("conditions", ())
    if not conditions:
        return {"drafts": drafts, "existing": existing, "questions": [], "hindrances": []}
    given = _require_days(offered, domain.asked_fields(conditions), answers)
    known = known_answers(tx, item, account, given) | {name: (value, None) for name, value in given.items()}
    days = {
        name: date.fromisoformat(known[name][0])
        for name in domain.asked_fields(conditions)
        if name in known and validation.is_day(known[name][0])
    }
    held = {paper: _held(tx, paper, account or {}) for paper in domain.papers_of(conditions)}
    is_held = {paper: bool(each) for paper, each in held.items()}
    found = list(domain.hindrances(conditions, days, is_held, filing_day(tx.now)))
    hindering = {each.field for each in found}
    hindrances = [hindrance_view(tx, each, held.get(each.paper or "", [])) for each in found]
    told = {each["certificate"]["case"] for each in hindrances if each["certificate"]}
    return {
        "drafts": drafts,
        "existing": [each for each in existing if each["number"] not in told],
        "questions": [
            {"field": name, "value": known.get(name, (None, None))[0], "source": known.get(name, (None, None))[1]}
            for name in domain.asked_fields(conditions)
            if name not in days or name in hindering or name in given
        ],
        "hindrances": hindrances,
    }


def _require_days(item: ServiceItem, names: Sequence[str], answers: Mapping[str, Any]) -> dict[str, str]:
    """Return the answers to these fields in the spelling of the form. Raise `InvalidInput` for values that the form
    refuses.

    Some conditions begin a while after a day, such as the day of moving in. Then a day that is still to come is no
    mistake: the person can apply later, and the page offers to remind them.
    """
    form: dict[str, Any] = item.description["form"]
    alone = validation.validator({"type": "object", "properties": {name: form["properties"][name] for name in names}})
    days: dict[str, str] = validation.as_meant({name: answers[name] for name in names if answers.get(name)}, alone)
    validation.require_storable(days, "/form")
    to_come = {f"/form/{each['field']}" for each in item.description["conditions"] if "months_ago" in each}
    faults = validation.faults_in(days, alone)
    if wrong := [each for each in faults if each["rule"] != validation.NOT_AFTER or each["pointer"] not in to_come]:
        raise InvalidInput(wrong)
    return days


def _held(tx: Transaction, paper: str, account: Mapping[str, Any]) -> list[Result]:
    """Return the valid certificates of this kind that are about the person, the newest first.

    Certificates that the person holds for parents or children do not count. An agent learns only of items that their
    mandate covers.
    """
    own = list(applicant_facts.of_account(account))
    mandate = tx.actor.mandate
    found = []
    for result, content in certificates_of(tx, tx.actor.subject or "", paper, tx.now):
        # use the marks of today's form, because older versions of the form do not say which fields are about the
        # applicant
        form = tx.catalogue.get(result.item).description["form"]
        is_about = applicant_facts.is_about(
            applicant_facts.of_answers(applicant_facts.CERTIFICATE, form, content.fields), own
        )
        if is_about and (mandate is None or mandate.covers(result.item)):
            found.append(result)
    return found
