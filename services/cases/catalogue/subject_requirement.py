"""Which results must state their subject, such as a site, a product or a flat. This module uses no database.

An imported guide asks nothing about it, so its result would name a holder and grant nothing in particular.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import cache
from typing import Any, Final

from chassis.domain.document_name_detection import material_name
from chassis.domain.responses.result_drafts import LICENCE_PARTICULARS
from onehall.contracts.questions.company import COMPANY_ANSWERS
from onehall.contracts.questions.conditional_documents import QUESTION as SITUATION
from services.cases.catalogue.document_kinds import shipped_types
from services.cases.catalogue.family_proposals import is_named_as_payment, seems_to_take_information_requests
from services.cases.catalogue.item_result import Effect
from services.cases.catalogue.result_fields import LICENCE_NUMBER, VALID_UNTIL, granted_in

_EXEMPT_EFFECTS: Final = frozenset({"pays", "answers", "ends"})
_PERSON: Final = ("full_name", "id_document", "id_number")


def needs_subject(
    description: Mapping[str, Any], effect: Effect | None, answered: Collection[str] | None = None
) -> bool:
    """Return whether the officer must state the subject of an approval that has this effect.

    The description needs no form yet. A case names its `answered` questions, because API clients may omit added ones.
    """
    result = description.get("result", {})
    if "generated" not in description or "automatic" in description or "parts" in description:
        return False
    if result.get("is_about_applicant_only") or effect in _EXEMPT_EFFECTS:
        return False
    if effect == "acknowledges" and not description.get("documents"):
        # such a receipt quotes what the applicant reports
        return False
    if effect is None and _seems_to_pay(description):
        return False
    if effect in (None, "decides") and not result.get("electronic") and seems_to_take_information_requests(description):
        return False
    stated = [*result.get("fields", ()), *result.get("annex", ())]
    if answered is not None:
        stated = [name for name in stated if name.partition(".")[0] in answered]
    granted = granted_in(description).keys() - {LICENCE_PARTICULARS}
    return not names_subject([*stated, *granted])


def names_subject(fields: Collection[str]) -> bool:
    """Return whether these fields of a result say more than who holds it, in which situation, and until when."""
    return not _list_usual_fields().issuperset(fields)


@cache
def _list_usual_fields() -> frozenset[str]:
    fields = {*_PERSON, *COMPANY_ANSWERS, SITUATION, "postal_address", LICENCE_NUMBER, "valid_from", VALID_UNTIL}
    for known in shipped_types().values():
        fields.update(known.states)
    return frozenset(fields)


def _seems_to_pay(description: Mapping[str, Any]) -> bool:
    """The draft of such a service asks for an amount instead."""
    form = description.get("result", {}).get("form")
    if form == "certificate" or description.get("kind") == "licence":
        return False
    if form == "payment" or description.get("kind") == "benefit":
        return True
    if description.get("kind") == "award":
        # its draft also asks for an amount, but most awards are a title without one
        return False
    return is_named_as_payment(material_name(dict(description)))
