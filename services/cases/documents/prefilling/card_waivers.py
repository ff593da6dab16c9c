"""Decides which ID cards an application need not bring, be it for one service or for a bundle."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from services.cases.core.holdings.subject import Subject
from services.cases.core.joint_parts.domain import Part
from services.cases.core.transaction import Transaction
from services.cases.documents.for_whom.question import narrow_to_part
from services.cases.documents.prefilling.id_card_waiver import is_by_representative, is_identified


@dataclass(frozen=True, slots=True)
class CardWaivers:
    is_identified: bool = False
    is_by_representative: bool = False

    @classmethod
    def of_parts(cls, parts: Sequence[Part]) -> CardWaivers:
        """Each part of a joint case has the bundle's waivers, until a correction names somebody else."""
        begun = [part.case for part in parts if part.case]
        if not begun:
            return cls()
        return cls(all(case.is_identified for case in begun), all(case.is_by_representative for case in begun))


def find_waivers(
    tx: Transaction, subject: Subject, sources: Mapping[str, str] | None = None, representative: str | None = None
) -> CardWaivers:
    if subject.item.is_joint:
        return _find_bundle_waivers(tx, subject, sources, representative)
    return CardWaivers(is_identified(tx, subject, sources), is_by_representative(tx, subject, sources, representative))


def _find_bundle_waivers(
    tx: Transaction, bundle: Subject, sources: Mapping[str, str] | None, representative: str | None
) -> CardWaivers:
    """A bundle waives a card only if every part that asks for it would, because parts may be about different people."""
    own_cards = []
    representatives_cards = []
    for part in bundle.item.parts:
        if part.item not in tx.catalogue or not part.is_asked(bundle.answers):
            continue
        item = tx.catalogue.get(part.item)
        asks_own = any(document.is_own_id for document in item.documents)
        asks_representatives = any(document.is_representative_id for document in item.documents)
        if "form" not in item.description or not (asks_own or asks_representatives):
            continue
        answers = part.form_of(bundle.answers, item.description["form"])
        subject = Subject(item, answers, narrow_to_part(tx.catalogue, item, bundle.for_whom))
        part_sources = _narrow_sources(sources, part.fields)
        if asks_own:
            own_cards.append(not bundle.is_somebody_else and is_identified(tx, subject, part_sources))
        if asks_representatives:
            representatives_cards.append(is_by_representative(tx, subject, part_sources, representative))
    return CardWaivers(_is_waived_by_all(own_cards), _is_waived_by_all(representatives_cards))


def _narrow_sources(sources: Mapping[str, str] | None, fields: Mapping[str, str]) -> dict[str, str] | None:
    """Return the sources of a bundle's answers under the names that a part gives to its `fields`."""
    if sources is None:
        return None
    return {name: sources.get(name_in_bundle, "") for name, name_in_bundle in fields.items()}


def _is_waived_by_all(waivers: Sequence[bool]) -> bool:
    """A card for which no part asks is not waived."""
    return bool(waivers) and all(waivers)
