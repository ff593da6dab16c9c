"""An editor's changes to a layout. Each returns a new one."""

from __future__ import annotations

from collections.abc import Mapping
from itertools import takewhile

from chassis.domain.paper_forms.layout import Layout, Signature, Slot, Span
from gateway.pages.item_editor.changed_texts import is_retyped
from gateway.pages.online_forms.places import Places
from gateway.pages.online_forms.targets import NamedTarget, Target


def clear(layout: Layout, span: Span) -> Layout:
    """Free a place. A column is freed from there downwards, as it is assigned."""
    spans = {span}
    for slot in layout.slots:
        if slot.span == span and slot.column is not None:
            below = (place.slot for place in Places(layout).iter_below(span) if place.slot)
            spans.update(other.span for other in below if Target.from_slot(other) == Target.from_slot(slot))
    slots = tuple(slot for slot in layout.slots if slot.span not in spans)
    signatures = tuple(
        signature.model_copy(update={"date": None}) if signature.date == span else signature
        for signature in layout.signatures
        if signature.span != span
    )
    return layout.model_copy(update={"slots": slots, "signatures": signatures})


def assign(layout: Layout, span: Span, target: Target) -> Layout:
    """Print an answer at a place. A column also takes the free cells below, one for each further row."""
    layout = clear(layout, span)
    added = [Slot(span=span, **target._asdict())]
    if target.column is not None:
        places = Places(layout)
        beside = (slot.row for slot in places.list_slots_beside(span) if slot.question == target.question)
        above = sum(Target.from_slot(slot) == target and slot.span.paragraph < span.paragraph for slot in layout.slots)
        spans = [span, *(place.span for place in takewhile(lambda place: place.is_free, places.iter_below(span)))]
        added = [
            Slot(span=cell, row=row, **target._asdict()) for row, cell in enumerate(spans, next(beside, above) or 0)
        ]
    return layout.model_copy(update={"slots": (*layout.slots, *added)})


def add_signature(layout: Layout, span: Span) -> Layout:
    layout = clear(layout, span)
    signatures = [*layout.signatures, Signature(span=span, label=Places(layout).find_label(span))]
    signatures.sort(key=lambda signature: (signature.span.paragraph, signature.span.start))
    return layout.model_copy(update={"signatures": tuple(signatures)})


def change_signature(layout: Layout, span: Span, **changes: object) -> Layout:
    signatures = tuple(
        signature.model_copy(update=changes) if signature.span == span else signature for signature in layout.signatures
    )
    return layout.model_copy(update={"signatures": signatures})


def follow_questions(
    layout: Layout, before: Mapping[Target, NamedTarget], after: Mapping[Target, NamedTarget]
) -> Layout:
    """Free the places of answers that no longer exist. A choice that was retyped in its line keeps its box, unless
    it now says something else than the blank."""
    retyped = {}
    if len(before) == len(after):
        for old, new in zip(before, after, strict=True):
            is_same_question = old._replace(choice=new.choice) == new
            if is_same_question and isinstance(old.choice, str) and isinstance(new.choice, str) and new not in before:
                retyped[old] = new
    slots = []
    for slot in layout.slots:
        target = Target.from_slot(slot)
        if target in after or target not in before:
            slots.append(slot)
        elif target in retyped:
            label = after[retyped[target]].choice_label
            if is_retyped(before[target].choice_label, label) or label == Places(layout).find_label(slot.span):
                slots.append(slot.model_copy(update={"choice": retyped[target].choice}))
    return layout.model_copy(update={"slots": tuple(slots)})
