"""Every page of the editor can be opened and sent back, and the item keeps its digest."""

import pytest

from services.cases.catalogue import yaml_loader
from services.cases.catalogue.publishing import digest
from services.cases.catalogue.source.compiler import compile_item
from tests.support.cases.city import Replica
from tests.support.cases.driver import LiveDriver
from tests.support.cases.online_forms import make_source
from tests.support.gateway.item_editing import draft_after_sending_back

pytestmark = pytest.mark.long


@pytest.mark.parametrize("item", yaml_loader.read_shipped(), ids=lambda item: item["code"])
def test_a_shipped_item_is_unchanged(cases_database, item):
    draft = draft_after_sending_back(Replica(cases_database, base_url="http://localhost:8000"), item)
    # this premium is paid after the decision, so no step asks for it
    warnings = [["fee"]] if item["code"] == "newborn-insurance" else []
    assert (draft["status"], [problem["keys"] for problem in draft["problems"]]) == ("unchanged", warnings)
    assert digest(compile_item(draft["source"], item["code"], online=True)) == digest(item)


def test_a_form_that_is_filled_in_online_is_unchanged(cases_database):
    city = LiveDriver(cases_database)
    source = make_source("signed", {"signed_on_paper": True})
    city.publish(source)
    assert draft_after_sending_back(city.replica, source)["status"] == "unchanged"
