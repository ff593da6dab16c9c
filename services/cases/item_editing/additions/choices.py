"""Turns the ticks of the page into additions, and proposes the first ones. This module uses no database."""

from __future__ import annotations

import re
from collections.abc import Collection
from dataclasses import replace
from typing import Final

from chassis.domain.for_whom import ITEM_RELATIONS
from chassis.domain.responses import LanguageText
from chassis.domain.responses.service_additions import KEPT_FORM, MAX_HINT, Choices
from onehall.contracts.errors import InvalidInput
from services.cases.catalogue.additions.model import ADDED_PHOTO, Additions, ReadyForm
from services.cases.catalogue.form_library import LibraryEntry, load_library, propose_form
from services.cases.catalogue.links.model import WHOLE_SERVICE, ResultLink
from services.cases.catalogue.no_situation import lacks_no_situation
from services.cases.catalogue.source.additions_compiler import list_differing_effects
from services.cases.catalogue.source.result_links import takes_family, with_family
from services.cases.item_editing.additions.material_needs import (
    fit_needs_to_district,
    list_adjustable,
)
from services.cases.item_editing.additions.scope import Guide
from services.cases.item_editing.linking.family_rows import list_family_rows, read_service
from services.cases.rules.validation import field_error, require_text

_PORTRAIT: Final = re.compile("(?:照片|相片|证件照)(?!.*回执)")
_REISSUE: Final = re.compile("[补换][领发办换证卡]")


def find_proposal(guide: Guide) -> LibraryEntry | None:
    if "asks" in guide.source or guide.additions.form:
        return None
    return propose_form(guide.name)


def begin_choices(guide: Guide, form_code: str | None) -> Choices:
    """Return what is saved, with the usual choices of a newly chosen or proposed form."""
    saved = guide.additions
    lapsed = guide.list_lapsed()
    if form_code is None:
        proposal = find_proposal(guide)
        form_code = proposal.form.code if proposal else KEPT_FORM
    if form_code == KEPT_FORM and saved.form is None:
        form_code = ""
    choices = Choices(
        form=form_code,
        asked=[],
        confirms_effect=False,
        replaced=[code for code in guide.list_replaceable() if code in saved.replaced],
        signed=saved.signed,
        photo="" if saved.photo in lapsed else saved.photo,
        by_post=saved.by_post,
        relations=saved.relations,
        other_effect=saved.other_effect if saved.other_effect in list_other_effects(guide) else "",
        subject_hint=saved.subject_hint,
        is_about_applicant_only=saved.is_about_applicant_only,
        optional=[code for code in list_adjustable(guide) if code in saved.optional],
        alternatives=[group for group in saved.alternatives if set(group).isdisjoint(lapsed)],
    )
    if form := require_form(guide, form_code):
        omitted = saved.omitted
        if saved.form is None or saved.form.code != form.code:
            entry = load_library()[form.code]
            omitted = entry.list_implied(guide.name)
            _prefill(choices, guide, entry)
        choices["asked"] = [name for name in (*form.questions, *form.rows) if name not in omitted]
    return choices


def _prefill(choices: Choices, guide: Guide, entry: LibraryEntry) -> None:
    choices["confirms_effect"] = True
    choices["relations"] = choices["relations"] or list(entry.relations)
    if entry.is_card:
        portraits = (code for code, name in list_photos(guide).items() if _PORTRAIT.search(name["zh-Hans"]))
        free = (code for code in portraits if code not in guide.additions.list_adjusted())
        choices["photo"] = choices["photo"] or next(free, ADDED_PHOTO)
        choices["by_post"] = True


def require_form(guide: Guide, code: str) -> ReadyForm | None:
    if not code:
        return None
    if code == KEPT_FORM:
        return guide.additions.form
    _require_known("/form", [code], load_library())
    return load_library()[code].form


def read_choices(guide: Guide, choices: Choices) -> Additions:
    """Raise `InvalidInput`."""
    form = require_form(guide, choices["form"])
    names = [*form.questions, *form.rows] if form else []
    _require_known("/asked", choices["asked"], names)
    _require_known("/replaced", choices["replaced"], guide.list_replaceable())
    _require_known("/photo", [choices["photo"]], ["", ADDED_PHOTO, *list_photos(guide)])
    _require_known("/relations", choices["relations"], ITEM_RELATIONS)
    _require_known("/other_effect", [choices["other_effect"]], ["", *list_other_effects(guide)])
    adjustable = list_adjustable(guide)
    _require_known("/optional", choices["optional"], adjustable)
    for group in choices["alternatives"]:
        _require_known("/alternatives", group, adjustable)
    return Additions(
        form=form,
        omitted=[name for name in names if name not in choices["asked"]],
        replaced=sorted(set(choices["replaced"])),
        signed=sorted(set(choices["signed"]).intersection(choices["replaced"])),
        photo=choices["photo"],
        by_post=bool(choices["by_post"]),
        relations=[relation for relation in ITEM_RELATIONS if relation in choices["relations"]],
        other_effect=choices["other_effect"],
        subject_hint=require_text(choices["subject_hint"], "/subject_hint", MAX_HINT) or "",
        is_about_applicant_only=bool(choices["is_about_applicant_only"]),
        optional=sorted(set(choices["optional"])),
        alternatives=[[code for code in adjustable if code in group] for group in choices["alternatives"]],
    )


def fit_to_district(chosen: Additions, shown: Guide, guide: Guide) -> Additions:
    """Another district may list other materials. It keeps its choices about those that the page did not show."""
    replaced = []
    signed = []
    for code in sorted(guide.list_replaceable()):
        deciding = chosen if code in shown.list_replaceable() else guide.additions
        if code in deciding.replaced:
            replaced.append(code)
        if code in deciding.signed:
            signed.append(code)
    fitted = replace(chosen, replaced=replaced, signed=signed)
    if chosen.photo and chosen.photo not in list_photos(guide):
        is_unseen = guide.additions.photo in list_photos(guide).keys() - list_photos(shown).keys()
        fitted = replace(fitted, photo=guide.additions.photo if is_unseen else ADDED_PHOTO)
    if list_other_effects(guide) != list_other_effects(shown):
        fitted = replace(fitted, other_effect=guide.additions.other_effect)
    return fit_needs_to_district(fitted, shown, guide)


def list_photos(guide: Guide) -> dict[str, LanguageText]:
    """Return the guide's materials that could be a photo."""
    photos = {}
    for document in guide.item.documents:
        if document.is_split or document.part_of:
            continue
        is_upload = document.source == "applicant" and not (document.is_form or document.is_own_id or document.for_each)
        if is_upload and document.code in guide.source.get("documents", ()):
            photos[document.code] = document.name
    return photos


def list_other_effects(guide: Guide) -> list[str]:
    """Return what an approval could do under "none of these", if a supervisor has to say it."""
    if not lacks_no_situation(guide.source):
        return []
    return list_differing_effects(with_family(guide.source, guide.links))


def propose_effect(guide: Guide, form: ReadyForm | None) -> ResultLink | None:
    """Return the family that goes with a form, unless the service has an effect already."""
    entry = load_library().get(form.code) if form else None
    if entry is None or guide.code in guide.links.results or not takes_family(guide.source):
        return None
    link = ResultLink(((WHOLE_SERVICE, entry.effect),), entry.document_type)
    if not link.type:
        return link
    (row,) = list_family_rows([read_service(guide.source, {})], guide.links)
    if row.link.type == link.type:
        return row.link
    if _REISSUE.search(guide.name):
        link = replace(link, effects=((WHOLE_SERVICE, "replaces"),))
    return replace(link, is_printed=guide.links.propose_printing(guide.links.types[link.type]))


def _require_known(pointer: str, values: Collection[str], known: Collection[str]) -> None:
    if any(value not in known for value in values):
        raise InvalidInput([field_error(pointer, "enum", list(known))])
