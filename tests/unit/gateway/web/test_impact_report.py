"""The words for what a change of the directory strands."""

import pytest

from gateway.i18n import CATALOGUES
from gateway.web.impact_report import describe_impact


def test_a_region_without_an_entry_has_its_national_name():
    result = {"unstaffed": [{"department": "parks", "region": "220122", "items": ["tree"], "cases": 0}]}
    [(name, _)] = describe_impact(result, CATALOGUES["zh-Hans"])
    assert name == "parks · 农安县"


@pytest.mark.parametrize(
    ("name", "names"), [({}, ("园林局", "水务局")), ({"en": "Parks Bureau"}, ("Parks Bureau", "Water Bureau"))]
)
def test_a_department_and_its_successor_are_named_in_one_language(name, names):
    usage = dict.fromkeys(("services", "cases", "staff", "clients", "bookings"), 0) | {
        "kind": "departments",
        "code": "parks",
        "name": {"zh-Hans": "园林局"} | name,
        "successor_name": {"zh-Hans": "水务局", "en": "Water Bureau"},
    }
    [(closed, text)] = describe_impact({"usage": [usage]}, CATALOGUES["en"])
    assert (closed, names[1] in text) == (names[0], True)
