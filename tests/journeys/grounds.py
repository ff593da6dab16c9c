"""What the case file of a decided case says about the grounds of its decision."""

from __future__ import annotations

import json
from typing import Any

from tests.journeys.browser import translate
from tests.journeys.catalogue import STALL
from tests.journeys.model import Journey
from tests.journeys.offer_lists import AMOUNT
from tests.support.checks.case_packages import Package


def check_grounds(journey: Journey, package: Package) -> None:
    results = package.record["results"]
    is_printed = translate("grounds.title") in package.text and translate("grounds.not-recorded") not in package.text
    is_recorded = results and all(result["grounds"] for result in results)
    journey.record("grounds.recorded", is_recorded and is_printed, package.text)
    _check_other_cases(journey, package)
    for result in results:
        if result["grounds"] and result["grounds"]["is_automatic"]:
            _check_values(journey, package, result)


def _check_other_cases(journey: Journey, package: Package) -> None:
    """Applicants may read all but the internal part, so only that tells of somebody else's case."""
    public = package.text + json.dumps(package.record)
    own = {*journey.numbers, *journey.line, journey.renewal}
    numbers = journey.city.ledger.query("cases", "SELECT number FROM cases")
    foreign = [number for (number,) in numbers if number in public and number not in own]
    journey.record("grounds.other-case", not foreign, foreign)
    if journey.foreign_case:
        (kinds,) = package.internal["confirmed_warnings"].values()
        journey.record("grounds.internal", "same-licence" in kinds and "same-licence" not in public, kinds)


def _check_values(journey: Journey, package: Package, result: dict[str, Any]) -> None:
    """Each value has a ground or a mark. The journey knows which it must be for those that it has brought."""
    applicant = journey.applicant
    number = journey.company.code if journey.company else applicant.id_number
    expected = {applicant.name: "account", number: "account", AMOUNT: "list", STALL: "statement"}
    sources = {value["title"]["zh-Hans"]: value["source"] for value in result["grounds"]["values"]}
    # the result's name is the service's own text, and says nothing about the applicant
    for field in (field for field in result["fields"] if field["name"] != "result_name"):
        source = sources.get(field["title"]["zh-Hans"])
        journey.record("grounds.value", source and source == expected.get(field["value"], source), (field, sources))
        journey.record("grounds.mark", field.get("is_statement", False) == (source == "statement"), field)
    if journey.combination.service.is_listed:
        journey.record("grounds.list", "list" in sources.values() and result["grounds"]["list_row"], result)
    else:
        marked = "".join(translate("statement.marked", value=STALL).split())
        journey.record("grounds.mark", marked in package.text, package.text)
