"""What the page of one service's additions shows, and its preview."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import Any

from chassis.domain.responses import LanguageText
from chassis.domain.responses.service_additions import Choices, EffectView, FormChange, FormEntry, ServiceAdditions
from services.cases.catalogue.additions.model import NO_ADDITIONS, ReadyForm
from services.cases.catalogue.document_kinds import shipped_types
from services.cases.catalogue.form_library import load_library
from services.cases.catalogue.record_rules import TYPE_PREFIX
from services.cases.catalogue.service_item import ServiceItem
from services.cases.catalogue.source.additions_compiler import list_differing_effects
from services.cases.catalogue.source.compiler import compile_item
from services.cases.catalogue.source.document_compiler import in_long_form, short_hash
from services.cases.catalogue.source.file_validation import STAND_IN_LIMITS
from services.cases.catalogue.source.result_links import with_family
from services.cases.catalogue.source.shorthands import expand
from services.cases.catalogue.source.translations import in_all_languages
from services.cases.catalogue.subject_question import SUBJECT
from services.cases.catalogue.subject_requirement import needs_subject
from services.cases.core.transaction import Transaction
from services.cases.item_editing import preview
from services.cases.item_editing.additions import scope
from services.cases.item_editing.additions.choices import (
    begin_choices,
    list_other_effects,
    list_photos,
    propose_effect,
    read_choices,
    require_form,
)
from services.cases.item_editing.additions.material_needs import list_adjustable
from services.cases.item_editing.additions.scope import Guide


def get_additions(tx: Transaction, code: str, form_code: str | None = None) -> ServiceAdditions:
    """Without a `form_code`, this has the confirmed form, or else the proposed one."""
    guides = scope.require_guides(tx, code)
    guide = guides[0]
    choices = begin_choices(guide, form_code)
    form = require_form(guide, choices["form"])
    kept = guide.additions.form
    replaceable = guide.list_replaceable()
    with_subject = _compile_with_subject(guide, form, choices)
    return ServiceAdditions(
        name=guide.item.name,
        regions=[sibling.item.region for sibling in guides],
        revision=make_revision(guides, form),
        may_confirm=scope.may_confirm(tx.actor),
        is_open=guide.item.is_online,
        is_saved=guide.additions != NO_ADDITIONS,
        has_lapsed=bool(guide.list_lapsed()),
        choices=choices,
        library={name: in_all_languages(entry.form.name) for name, entry in load_library().items()},
        kept_form=kept.code if kept else "",
        changes=list_changes(kept),
        questions=_describe_entries(form, form.questions) if form else [],
        rows=_describe_entries(form, form.rows) if form else [],
        record=_name_record(form),
        effect=_describe_effect(guide, form),
        replaceable={document.code: document.name for document in guide.item.documents if document.code in replaceable},
        photos=list_photos(guide),
        other_effects=list_other_effects(guide),
        has_own_relations="relations" in guide.source,
        needs_subject=_needs_subject(with_subject),
        usual_hint=with_subject.description["form"]["properties"].get(SUBJECT, {}).get("x-hint"),
        adjustable=list_adjustable(guide),
    )


def _compile_with_subject(guide: Guide, form: ReadyForm | None, choices: Choices) -> ServiceItem:
    """Return the open service as it would be without the department's choices about the subject."""
    omitted = []
    if form:
        omitted = [name for name in (*form.questions, *form.rows) if name not in choices["asked"]]
    additions = replace(guide.additions, form=form, omitted=omitted, subject_hint="", is_about_applicant_only=False)
    links = replace(guide.links, additions={guide.code: additions})
    return ServiceItem(compile_item(STAND_IN_LIMITS | guide.source, guide.code, online=True, links=links))


def _needs_subject(item: ServiceItem) -> bool:
    if item.result is None or not item.result.effects:
        return needs_subject(item.description, None)
    return any(needs_subject(item.description, effect) for effect in item.result.effects)


def get_preview(
    tx: Transaction, code: str, view: str, choices: Choices, answers: dict[str, Any] | None = None
) -> preview.ItemPreview:
    guide = scope.require_guides(tx, code)[0]
    additions = read_choices(guide, choices)
    links = replace(guide.links, additions={code: additions})
    if choices["confirms_effect"] and (link := propose_effect(guide, additions.form)):
        links = replace(links, results={**links.results, code: link})
    return preview.make_preview(tx, guide.source, links, guide.item.region, view, answers)


def make_revision(guides: Sequence[Guide], form: ReadyForm | None) -> str:
    """It changes if a colleague saves, or a release changes the form, while somebody has the page open."""
    return short_hash(repr(form), *(f"{guide.code} {guide.additions}" for guide in guides))


def list_changes(kept: ReadyForm | None) -> list[FormChange]:
    """Return how the library's form differs from a service's copy."""
    if kept is None or kept.code not in load_library():
        return []
    newest = load_library()[kept.code].form
    before = kept.questions | kept.rows
    after = newest.questions | newest.rows
    changes = []
    for name, question in (before | after).items():
        title = in_all_languages(question["title"])
        if name not in before:
            changes.append(FormChange(kind="added", title=title))
        elif name not in after:
            changes.append(FormChange(kind="removed", title=title))
        elif before[name] != after[name]:
            changes.append(FormChange(kind="changed", title=title))
    if kept.result | {"asks": None} != newest.result | {"asks": None}:
        changes.append(FormChange(kind="changed", title=in_all_languages(newest.result["name"])))
    if kept.record != newest.record and (record_name := _name_record(newest)):
        changes.append(FormChange(kind="changed" if kept.record else "added", title=record_name))
    return changes


def _name_record(form: ReadyForm | None) -> LanguageText | None:
    return shipped_types()[TYPE_PREFIX + form.record["type"]].name if form and form.record else None


def _describe_entries(form: ReadyForm, questions: Mapping[str, dict[str, Any]]) -> list[FormEntry]:
    return [
        FormEntry(
            name=name,
            title=in_all_languages(question["title"]),
            is_optional=question.get("optional", False),
            is_stated=not expand({name: question}).keys().isdisjoint(form.result["fields"]),
            depends_on=[in_all_languages(form.asks[other]["title"]) for other in question.get("if", ())],
        )
        for name, question in questions.items()
    ]


def _describe_effect(guide: Guide, form: ReadyForm | None) -> EffectView | None:
    entry = load_library().get(form.code) if form else None
    links = guide.links
    if proposed := propose_effect(guide, form):
        links = replace(links, results={guide.code: proposed})
    source = with_family(guide.source, links)
    result = in_long_form(source.get("result", {}))
    if entry is None or "effect" not in result:
        return None
    effects = list_differing_effects(source) or [result["effect"]]
    known = links.types.get(result.get("code", ""))
    fits = known is not None if entry.document_type else entry.effect in effects
    once_per = ""
    if form and "pays" in effects:
        link = links.results.get(guide.code)
        once_per = result.get("once_per") or (link and link.once_per) or form.result.get("once_per", "")
    return EffectView(
        effects=effects,
        document=known.name if known else None,
        is_confirmed=proposed is None,
        differs=not fits,
        once_per=once_per,
    )
