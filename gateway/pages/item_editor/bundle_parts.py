"""The page on which an editor picks the parts of a bundle, and corrects what its form asks only once."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from typing import Final

from chassis.domain.responses.item_bundles import MAX_PARTS, Bundle, BundleEntry, BundlePart
from gateway.pages.item_editor import router_factory
from gateway.pages.item_editor.fields import Action, Card, Editing, Field, Path, Refused, chinese

_MAX_SUGGESTIONS: Final = 5
_FIELDS_PER_CARD: Final = 100


def cards(e: Editing) -> list[Card]:
    bundle = e.draft.get("bundle") or Bundle(parts=[], candidates={})
    known = {each["item"]: each for each in bundle["parts"]}
    names = {code: e.t.pick(known[code]["name"]) if code in known else code for code in _codes(e)}
    free = {
        code: " · ".join(
            (e.t.pick(each["name"]), e.t.word("department", each["department"]), e.t.word("region", each["region"]))
        )
        for code, each in bundle["candidates"].items()
        if code not in names
    }
    options = {"": e.t("bundle.choose"), **dict(sorted(free.items(), key=lambda each: each[1]))}
    actions = [Action("find", e.t("bundle.find"), partial(_add_by_name, e, bundle), asks=e.t("bundle.find-label"))]
    # `cases` replaces all of `proposed` whenever a changed source is saved
    actions += (
        [Action("renew", e.t("bundle.renew"), lambda _: e.put(("proposed", "outdated"), {}))]
        if "proposed" in e.source
        else []
    )
    parts = [_part(e, index, code, known.get(code), names) for index, code in enumerate(_codes(e))]
    add = Field((), e.t("bundle.service"), "select", options=options, value="", write=partial(_add, e), name="item")
    return [
        Card("parts", e.t("bundle.parts"), ("parts",), cards=parts, hint=_summary(e, bundle["parts"])),
        Card("add", e.t("bundle.add"), fields=[add], actions=actions, hint=e.t("bundle.add-hint")),
    ]


def _codes(e: Editing) -> list[str]:
    parts = e.get(("parts",))
    return [str(e.get(("parts", index, "item"), "")) for index in range(len(parts) if isinstance(parts, list) else 0)]


def _summary(e: Editing, parts: list[BundlePart]) -> str:
    if not parts[1:]:
        return e.t("bundle.parts-hint", most=MAX_PARTS)
    questions = [each["joint"] for part in parts for each in part["questions"]]
    documents = [each["joint"] for part in parts for each in part["documents"]]
    return e.t(
        "bundle.saved",
        questions=len(questions),
        asked=len(set(questions) - {""}),
        documents=len(documents),
        handed_in=len(set(documents)),
    )


def _part(e: Editing, index: int, code: str, part: BundlePart | None, names: dict[str, str]) -> Card:
    path, card = ("parts", index), f"part-{code}"
    others = {other: name for other, name in names.items() if other != code}
    fields = [Field((*path, "optional"), e.t("bundle.optional"), "flag")]
    fields += (
        [Field((*path, "needs"), e.t("bundle.needs"), "checks", e.t("bundle.needs-hint"), others)] if others else []
    )
    tags = [e.t.word("department", part["department"])] if part else [e.t("bundle.unknown")]
    tags += [e.t("bundle.by-choice")] if part and part["only_if"] else []
    tags += [e.t("bundle.after", name=names.get(each, each)) for each in (part["needs"] if part else ())]
    return e.entry(
        card,
        names[code],
        path,
        fields=fields,
        cards=list(_matches(e, card, path, part)) if part else [],
        tags=tags,
        kept=e.rest(
            path, ("item", "needs", "optional", "fields", "documents", *(() if "asks" in e.source else ("only_if",)))
        ),
        remove=partial(_remove, e, index),
    )


def _matches(e: Editing, card: str, path: Path, part: BundlePart) -> Iterator[Card]:
    for key, entries, title, hint in (
        ("fields", part["questions"], e.t("bundle.same-fields"), e.t("bundle.same-fields-hint")),
        ("documents", part["documents"], e.t("bundle.same-documents"), e.t("bundle.same-documents-hint")),
    ):
        fields = [_match(e, (*path, key, each["code"]), each) for each in entries if each["options"]]
        for start in range(0, len(fields), _FIELDS_PER_CARD):
            some = fields[start : start + _FIELDS_PER_CARD]
            yield Card(
                f"{card}-{key}-{start}", title, (*path, key), some, hint=hint, is_folded=len(fields) > _FIELDS_PER_CARD
            )


def _match(e: Editing, path: Path, entry: BundleEntry) -> Field:
    options = {code: e.t("bundle.same-as", name=e.t.pick(title)) for code, title in entry["options"].items()}
    return Field(
        path,
        e.t.pick(entry["title"]),
        "select",
        options={"": e.t("bundle.apart" if entry["joint"] else "bundle.not-asked"), **options},
        value=entry["joint"] if entry["joint"] in options else "",
        write=lambda joint: e.put(path, joint or e.new_code("j")),
    )


def _add(e: Editing, code: str) -> None:
    if len(codes := _codes(e)) >= MAX_PARTS:
        raise Refused(e.t("bundle.too-many", most=MAX_PARTS))
    e.put(("parts",), [*(e.get(("parts",)) if codes else ()), {"item": code}])


def _add_by_name(e: Editing, bundle: Bundle, text: str) -> None:
    """Add all of the lines, or none."""
    names, chosen = {code: chinese(each["name"]) for code, each in bundle["candidates"].items()}, []
    for line in filter(None, map(str.strip, text.splitlines())):
        found = [code for code in names if line in (code, names[code])] or [
            code for code in names if line in names[code]
        ]
        if len(found) != 1:
            similar = "、".join(names[code] for code in found[:_MAX_SUGGESTIONS])
            raise Refused(e.t("bundle.several-found" if found else "bundle.none-found", name=line[:100], names=similar))
        chosen += found
    if len({*_codes(e), *chosen}) > MAX_PARTS:
        raise Refused(e.t("bundle.too-many", most=MAX_PARTS))
    for code in chosen:
        if code not in _codes(e):
            _add(e, code)


def _remove(e: Editing, index: int) -> None:
    code = _codes(e)[index]
    del e.source["parts"][index]
    for path in (("parts", other, "needs") for other in range(len(e.source["parts"]))):
        if isinstance(needs := e.get(path), list):
            e.put(path, [each for each in needs if each != code] or None)


router = router_factory.router_of("parts", cards)
