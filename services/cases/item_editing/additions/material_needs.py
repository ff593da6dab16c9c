"""Which of a guide's materials a supervisor has made optional, or grouped as alternatives. This uses no database."""

from __future__ import annotations

from dataclasses import replace
from typing import Final

from chassis.domain.responses import LanguageText
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.additions.model import Additions
from services.cases.catalogue.source.alternatives_compiler import count_most_together, list_demanded
from services.cases.catalogue.source.document_compiler import in_long_form
from services.cases.catalogue.source.translations import in_all_languages
from services.cases.item_editing.additions.scope import Guide
from services.cases.rules.validation import field_error

_MANY_DOCUMENTS: Final = 8


def list_adjustable(guide: Guide) -> dict[str, LanguageText]:
    """Return the materials that can become optional or join a group. Nobody can skip the questions of a blank."""
    checked = guide.links.forms.get(guide.code, {})
    adjustable = {}
    for code in list_demanded(guide.source):
        if code not in checked:
            adjustable[code] = in_all_languages(in_long_form(guide.source["documents"][code])["name"])
    return adjustable


def demands_many(guide: Guide) -> bool:
    """Return whether one situation demands so much that some of it is probably meant as alternatives."""
    if guide.additions.optional or guide.additions.alternatives or guide.item.automatic:
        return False
    return count_most_together(guide.source, list_demanded(guide.source)) >= _MANY_DOCUMENTS


def require_consistent(guide: Guide, additions: Additions) -> None:
    """Raise `InvalidInput` for a material with two uses, and for a group that would offer nobody a choice."""
    adjusted = additions.list_adjusted()
    is_taken = not {*additions.replaced, additions.photo}.isdisjoint(adjusted)
    if is_taken or len(adjusted) != len(set(adjusted)):
        raise InvalidInput([field_error("/alternatives", "uniqueItems", True)])
    for group in additions.alternatives:
        if count_most_together(guide.source, group) < 2:
            raise InvalidInput([field_error("/alternatives", "minItems", 2)])


def fit_needs_to_district(fitted: Additions, shown: Guide, guide: Guide) -> Additions:
    """A district takes over the choices about the materials that it lists too, and keeps those about its others."""
    free = list_adjustable(guide).keys() - {*fitted.replaced, fitted.photo}
    unseen = free - list_adjustable(shown).keys()
    optional = free.intersection(fitted.optional) | unseen.intersection(guide.additions.optional)
    groups = []
    for group in fitted.alternatives:
        members = [code for code in group if code in free]
        if count_most_together(guide.source, members) > 1:
            groups.append(members)
    free -= optional.union(*groups)
    for group in guide.additions.alternatives:
        is_its_own = not unseen.isdisjoint(group)
        if is_its_own and free.issuperset(group):
            groups.append(group)
    return replace(fitted, optional=sorted(optional), alternatives=groups)
