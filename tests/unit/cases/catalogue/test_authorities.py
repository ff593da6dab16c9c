"""The authority of a service item: who by law is competent, and in whose name results are issued."""

from __future__ import annotations

from pathlib import Path

import pytest

from chassis.domain.places_file import InvalidPlacesFile
from services.cases.catalogue.yaml_loader import shipped
from services.cases.city.cross_region.issuing_authority import issuer_of
from tests.support.cases.places import read_places

HERE, THERE = "511602", "511603"


def test_the_police_issue_permits_on_which_another_department_works() -> None:
    item = shipped().get("residence-permit")
    issuer = issuer_of(read_places(), shipped(), item, HERE)
    assert (item.department, issuer.authority) == ("civil-affairs", "public-security")
    assert issuer.name == {
        "zh-Hans": "四川省广安市公安局广安区分局",
        "zh-Hant": "四川省廣安市公安局廣安區分局",
        "en": "Guang'an Public Security Bureau, Guang'an District Branch",
    }
    assert issuer.seal == "public-security-511602"


def test_issuer_without_a_directory_entry_has_the_default_name() -> None:
    item = shipped().get("residence-permit")
    issuer = issuer_of(read_places(), shipped(), item, THERE)
    assert (issuer.name or {})["zh-Hans"] == "公安局"
    assert (issuer.official_code, issuer.seal) == (None, None)


def test_another_department_decides_in_its_own_name() -> None:
    item = shipped().get("residence-permit")
    issuer = issuer_of(read_places(), shipped(), item, HERE, "market-regulation")
    assert (issuer.name or {})["zh-Hans"] == "广安市广安区市场监督管理局"
    assert issuer_of(read_places(), shipped(), item, THERE, "parks").name is None


def test_issuing_only_authority_is_no_transfer_target() -> None:
    known = read_places()
    assert "public-security" not in {office.department for office in known.offices}
    assert known.regions_of("public-security") == []


@pytest.mark.parametrize("wrong", ["name: 公安局", "code: 12", 'seal: "a b"'])
def test_a_wrong_entry_is_refused(tmp_path: Path, wrong: str) -> None:
    file = tmp_path / "places.yaml"
    file.write_text(f'halls: {{}}\noffices: [{{department: police, region: "511602", {wrong}}}]\n', encoding="utf-8")
    with pytest.raises(InvalidPlacesFile):
        read_places(file)
