"""Makes up a case and a result for a draft, with the code that shows real ones. Nothing is stored.

The search for duplicate answers is left out, because an editor could find real cases with it.
"""

from __future__ import annotations

from dataclasses import replace
from typing import Any, Final, NotRequired, TypedDict

from chassis.domain.responses.case_file import CaseFile
from chassis.domain.responses.item_editing import Problem, Source
from chassis.domain.responses.printed_results import PrintedResult
from onehall.contracts.errors import Fault, InvalidInput
from services.cases.casework import case_file
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.links import store as link_store
from services.cases.catalogue.links.model import Links
from services.cases.catalogue.result_fields import NUMBER, find_granted_days, granted_in, select_amounts
from services.cases.catalogue.source.additions_compiler import merge_additions
from services.cases.catalogue.source.compiler import missing_to_open, split_by_region
from services.cases.catalogue.source.paper_form_compiler import MergedForms
from services.cases.catalogue.source.question_compiler import compile_questions
from services.cases.catalogue.source.result_links import with_family
from services.cases.catalogue.validation import item_rules
from services.cases.city.cross_region.issuing_authority import Issuer, name_on_results
from services.cases.core import case_creation
from services.cases.core.store import LoadedCase
from services.cases.core.transaction import Transaction
from services.cases.documents.results import domain, numbering, views
from services.cases.documents.results.collection import find_collection
from services.cases.documents.results.composition import Entries, compose, load_basis
from services.cases.documents.results.edits import Edits
from services.cases.documents.results.licences.approval import Approval
from services.cases.documents.results.particulars import Payment
from services.cases.documents.results.plan import ResultPlan
from services.cases.item_editing import access, queries, validation_errors
from services.cases.rules import validation
from services.cases.rules.case_number import filing_day
from services.cases.rules.workflow.case import Case

_NUMBER: Final = "000000000000"
"""No case has this number, and no result this code."""
_PAYMENT: Final = Payment("100.00")
_HARMLESS: Final = ("over-promised", "known", "example", "follow-closed", "declared-closed")
"""The errors with which an item can still be shown."""


class ItemPreview(TypedDict):
    """There is no `item` while `problems` prevent a preview. `faults` are those of the answers that were tried out."""

    problems: list[Problem]
    regions: dict[str, dict[str, str]]
    item: NotRequired[dict[str, Any]]
    faults: NotRequired[list[Fault]]
    file: NotRequired[CaseFile]
    printed: NotRequired[PrintedResult]


def get_preview(tx: Transaction, code: str, view: str, region: str, answers: dict[str, Any] | None) -> ItemPreview:
    """Return one region's item as if it were open, with what the `view` needs besides."""
    source = queries.require_readable(tx, code).source
    regions = access.own_regions(tx.actor, source)
    region = region if region in regions else regions[0]
    preview = make_preview(tx, source, link_store.load(tx.session, split_by_region(source)), region, view, answers)
    return preview | {"regions": {own: tx.places.name_of(own) for own in regions}}


def make_preview(
    tx: Transaction, source: Source, links: Links, region: str, view: str, answers: dict[str, Any] | None
) -> ItemPreview:
    report = validation_errors.check(source, links)
    preview: ItemPreview = {"problems": [], "regions": {}}
    description = next((each for each in report.descriptions if each["region"] == region), None)
    errors = item_rules.errors_of(description) if report.errors else []
    if description is None or any(getattr(each.translations, "key", "") not in _HARMLESS for each in errors):
        return preview | {"problems": validation_errors.problems_of(source)}
    description = tx.catalogue.handovers.apply(description).description
    # otherwise the made-up answers would find real cases that have the same
    item = ServiceItem({key: value for key, value in description.items() if key != "counts_once"})
    own = merge_additions(with_family(report.files[0].items[item.code], links), links, MergedForms())
    preview["item"] = {key: value for key, value in description.items() if key not in missing_to_open(own)}
    validator = validation.validator(description["form"])
    example = validation.as_filed(description["example"], validator)
    if answers is not None:
        try:
            validation.require_valid(validation.as_filed(answers, validator), validator)
        except InvalidInput as error:
            preview["faults"] = error.faults
    if view == "officer" and not item.is_joint:
        preview["file"] = _case_file(tx, item, example)
    if view == "result" and not item.is_joint:
        preview["printed"] = _printed(tx, item, own, example)
    return preview


def _make_case(tx: Transaction, item: ServiceItem, answers: dict[str, Any]) -> LoadedCase:
    case = Case(
        number=_NUMBER,
        item=item.code,
        item_version=item.version,
        department=item.department,
        region=item.region,
        kind=item.kind,
        applicant="",
        channel="web",
        submitted_at=tx.now,
        updated_at=tx.now,
    )
    return LoadedCase(case=case_creation.begin(tx, case, item), form=answers)


def _case_file(tx: Transaction, item: ServiceItem, answers: dict[str, Any]) -> CaseFile:
    catalogue = tx.catalogue.with_item(item)
    # reading a case records that the officer is looking at it
    with tx.session.begin_nested() as savepoint:
        file = case_file.file_of(replace(tx, read_catalogue=lambda: catalogue), _make_case(tx, item, answers), [])
        savepoint.rollback()
    return file


def _printed(tx: Transaction, item: ServiceItem, source: Source, answers: dict[str, Any]) -> PrintedResult:
    declared, today, fields = item.description["result"], filing_day(tx.now), granted_in(item.description)
    asks = source["result"].get("asks", {}) if fields else {}
    granted = compile_questions(asks, *source.get("asks", {}).values())[1]
    granted |= {name: each["examples"][0] for name, each in fields.items() if each.get("examples")}
    granted |= {name: numbering.spell(each[NUMBER], today, 1) for name, each in fields.items() if NUMBER in each}
    if last_day := find_granted_days(item.description).get("until"):
        granted[last_day] = str(domain.last_day(today, declared.get("valid_months", 12)))
    entries = Entries(granted)
    if declared.get("effect") == "pays" and not select_amounts(fields):
        entries = Entries(granted, Edits(payment=_PAYMENT))
    draft = compose(tx, load_basis(tx, _make_case(tx, item, answers), Approval(ResultPlan.of(item))), entries)
    # nobody knows whether a person or a company will apply
    content = replace(draft.content, code=_NUMBER, person=None, collection=find_collection(item, answers))
    issuer = Issuer(item.authority, name_on_results(tx.places, tx.catalogue, item, item.region, item.department))
    return views.printed_view(draft.result, content, item, issuer)
