"""Whatever one officer could decide, a signer can issue on the next day."""

import copy
from dataclasses import replace
from datetime import timedelta

import pytest

from onehall.contracts.errors import NotPermitted
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.core.signing.rule import Level
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.driver import OFFICER, Driver
from tests.support.cases.proposals import colleague, propose, read_signing, sign
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401
from tests.support.cases.transactions import SHIPPED


@pytest.mark.parametrize("item", [item.code for item in SHIPPED.all() if not item.is_joint])
def test_each_shipped_service_is_issued_as_it_was_shown(cases_database, item):
    department = SHIPPED.get(item).department
    officer = replace(OFFICER, department=department)
    signer = colleague(officer, "qian")
    set_rule(cases_database, signers=[signer], department=department, services={item: Level.SIGNED})
    driver = Driver(cases_database).given(officer=officer, supplies=EVERYTHING)
    number = driver.file(item)
    proposal = propose(driver, number)
    driver.now += timedelta(days=1)
    shown = read_signing(driver, number, signer)["proposal"]["decision"]
    assert sign(driver, number, proposal, signer)["cause"] is None
    issued = driver.call("download_result", number, "zh-Hans")
    if shown["numbered"]:
        issued["fields"] = [row for row in issued["fields"] if row["title"] not in shown["numbered"]]
    assert {name: issued[name] for name in shown["result"]} == shown["result"]
    assert (issued["photo"] or {}).get("id") == shown["photo"]


def test_the_competent_office_signs_what_another_department_has_proposed(cases_database):
    description = copy.deepcopy(SHIPPED.get(Driver.item).description)
    for step in description["steps"]:
        if step["role"] == "officer":
            step["delegates"] = ["human-resources"]
            step.pop("actions", None)
    helper = replace(OFFICER, subject="fay", department="human-resources")
    signer = colleague(OFFICER, "qian")
    set_rule(cases_database, signers=[signer], services={Driver.item: Level.SIGNED})
    driver = Driver(cases_database).given(catalogue=Catalogue([ServiceItem(description)]), supplies=EVERYTHING)
    number = driver.file()
    driver.act(number, "accept")
    driver.act(number, "delegate", to="human-resources", versions="*")
    with pytest.raises(NotPermitted, match="signature"):
        driver.act(number, "approve", helper)
    assert sign(driver, number, propose(driver, number, "approve", helper), signer)["outcome"] == "signed"
