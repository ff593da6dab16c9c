"""Which answers are about the wrong person after another choice of "for whom?"."""

from __future__ import annotations

from chassis.domain import for_whom as fields
from onehall.contracts.actors import Actor
from services.cases.catalogue import applicant_facts as facts
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.holdings.questions import list_account_questions
from services.cases.documents.results.holder import list_marked


def list_outdated(actor: Actor, item: ServiceItem, previous: str | None, chosen: str) -> list[str]:
    """Return the names of fields, in the form and beside it. A first choice outdates nothing."""
    if previous in (None, chosen):
        return []
    outdated = [fields.NAME, fields.ID_NUMBER]
    if previous in fields.OTHERS_IN_FORM or chosen in fields.OTHERS_IN_FORM:
        outdated += list_marked(item, facts.OF_PERSON)
    # what a company has entered for itself is no personal account
    if not (actor.is_company and previous == fields.SELF):
        outdated += fields.PARTS["account"].values()
        outdated += list_account_questions(item)
        outdated += list_marked(item, [facts.BANK])
    return outdated
