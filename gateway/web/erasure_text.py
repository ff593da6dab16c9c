"""Says in words where an erased file or text stood."""

from __future__ import annotations

from chassis.domain.responses.erasures import ErasurePlace
from gateway.i18n import Catalogue


def name_place(place: ErasurePlace, translate: Catalogue) -> str:
    if place.get("title"):
        title = translate.pick(place["title"])
        return translate("erasure.field-of" if "result" in place else "erasure.answer-to", name=title)
    if "name" in place:
        return translate("erasure.file-of", name=translate.pick(place["name"]))
    if "event" in place:
        return translate("erasure.text-of", name=translate.word("event", place["event"]))
    return translate(f"erasure.kind-{place['kind']}")
