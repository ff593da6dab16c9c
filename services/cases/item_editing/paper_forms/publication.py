"""Checks a form in each of its services, and publishes these. One that cannot take it holds back no other."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from dataclasses import replace

from chassis.domain.responses import LanguageText
from chassis.domain.responses.item_editing import Source
from services.cases.catalogue import store as catalogue_store
from services.cases.catalogue.cooperative_yield import sliced
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.links.model import Links
from services.cases.catalogue.paper_forms.model import CheckedForm
from services.cases.catalogue.paper_forms.store import Place
from services.cases.catalogue.service_item import ServiceItem
from services.cases.catalogue.source import publishing
from services.cases.catalogue.source.compiler import compile_item, split_by_region
from services.cases.catalogue.source.file_validation import STAND_IN_LIMITS
from services.cases.catalogue.source.paper_form_compiler import merge_forms
from services.cases.catalogue.validation import item_rules
from services.cases.catalogue.validation.automatic_rules import list_obstacles
from services.cases.core.transaction import Transaction
from services.cases.item_editing.paper_forms.blanks import Use, find_unfitness
from services.cases.item_editing.paper_forms.proposals import describe_refusal
from services.cases.item_editing.validation_errors import describe_plainly

Refusals = dict[str, LanguageText]
"""Why items cannot take a form, by their codes."""


def list_unfit(tx: Transaction, uses: Sequence[Use]) -> dict[Place, LanguageText]:
    """Return why documents can take no form, whatever it asks. This compiles nothing, so every page can show it."""
    sources = catalogue_store.load_sources(tx.session, {use.item.code for use in uses})
    unfit = {}
    for use in sliced(uses):
        if refusal := find_unfitness(sources, use.place):
            unfit[use.place] = describe_refusal(refusal)
    return unfit


def group_by_item(uses: Sequence[Use]) -> dict[str, list[str]]:
    documents: dict[str, list[str]] = {}
    for use in uses:
        documents.setdefault(use.item.code, []).append(use.document)
    return documents


def check(tx: Transaction, uses: Sequence[Use], form: CheckedForm) -> tuple[list[Use], Refusals]:
    """Return the uses that can take the form, and why others cannot, unless `list_unfit` says it."""
    unfit = list_unfit(tx, uses)
    fit = [use for use in uses if use.place not in unfit]
    documents = group_by_item(fit)
    sources = catalogue_store.load_sources(tx.session, documents)
    links = link_store.load(tx.session, documents)
    valid_parts: set[bytes] = set()
    refusals = {}
    for code in sliced(documents):
        forms = {**links.forms.get(code, {}), **dict.fromkeys(documents[code], form)}
        if refusal := check_item(sources[code], code, replace(links, forms={code: forms}), valid_parts):
            refusals[code] = refusal
    return [use for use in fit if use.item.code not in refusals], refusals


def check_item(source: Source, code: str, links: Links, valid_parts: set[bytes]) -> LanguageText | None:
    """A closed guide is checked as if it were open, so that the form cannot keep it from being opened."""
    if "form-too-large" in merge_forms(split_by_region(source)[code], links.forms.get(code, {})).refusals.values():
        return describe_refusal("form-too-large")
    source = STAND_IN_LIMITS | source
    after = ServiceItem(compile_item(source, code, online=True, links=links))
    if errors := item_rules.errors_of(after.description, valid_parts):
        return describe_plainly(errors[0])
    if rule := after.automatic:
        before = ServiceItem(compile_item(source, code, online=True, links=replace(links, forms={})))
        if list_obstacles(before, rule) != list_obstacles(after, rule):
            return describe_refusal("form-automatic")
    return None


def publish(tx: Transaction, uses: Sequence[Use], change: Callable[[list[Place]], None]) -> Refusals:
    """Make a `change` of links, and publish the items with it. The caller has locked the catalogue."""
    return publish_items(
        tx, list(group_by_item(uses)), lambda codes: change([use.place for use in uses if use.item.code in codes])
    )


def publish_items(tx: Transaction, items: list[str], change: Callable[[list[str]], None]) -> Refusals:
    """The `change` is rolled back for an item that cannot be published with it."""
    refusals = {}
    waiting = [items] if items else []
    while waiting:
        codes = waiting.pop()
        try:
            with tx.session.begin_nested():
                change(codes)
                publishing.apply(tx.session, publishing.plan_forms(tx.session, codes), tx.now)
        except BrokenCatalogue as broken:
            if half := len(codes) // 2:
                waiting += [codes[:half], codes[half:]]
            else:
                refusals[codes[0]] = describe_plainly(broken.errors[0])
    return refusals
