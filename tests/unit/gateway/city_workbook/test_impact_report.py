"""The words for what a change of the directory strands."""

from gateway.city_workbook.impact_report import describe_impact
from gateway.i18n import CATALOGUES


def test_a_region_without_an_entry_has_its_national_name():
    result = {"unstaffed": [{"department": "parks", "region": "220122", "items": ["tree"], "cases": 0}]}
    [(name, _)] = describe_impact(result, CATALOGUES["zh-Hans"])
    assert name == "parks · 农安县"
