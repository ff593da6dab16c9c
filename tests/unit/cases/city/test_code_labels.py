"""`cases` has names for the codes that other services count, such as those of items and halls."""

import pytest

from chassis.domain.places import Office
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.catalogue.listing import Filter, list_items
from services.cases.catalogue.yaml_loader import shipped
from services.cases.city.code_labels import get_names
from services.cases.city.cross_region.city_directory import Places
from services.cases.city.cross_region.issuing_authority import name_on_results
from services.cases.diagnostics import derived_issuers
from tests.support.cases.places import read_places


def test_codes_have_names_and_unknown_ones_are_left_out() -> None:
    names = get_names(
        shipped(), read_places(), ["nobody"], ["511602"], ["residence-permit", "nothing"], ["civic-centre", "x"]
    )
    assert names["departments"] == {}
    assert names["regions"]["511602"]["en"] == "Guang'an District, Sichuan"
    assert list(names["items"]) == ["residence-permit"]
    assert names["halls"]["civic-centre"]["en"] == "Civic Centre hall"
    assert list(names["halls"]) == ["civic-centre"]


def test_services_of_one_name_are_told_apart_by_their_regions() -> None:
    card = shipped().get("elderly-card")
    townships = {"511602201": "东岳乡", "511602202": "龙安乡"}
    items = [ServiceItem(card.description | {"code": f"card-{code}", "region": code}) for code in townships]
    places = Places(names={code: dict.fromkeys(card.name, name) for code, name in townships.items()})
    names = get_names(Catalogue(items), places, items=[item.code for item in items])["items"]
    assert [name["zh-Hans"] for name in names.values()] == [
        f"{card.name['zh-Hans']} · {township}" for township in townships.values()
    ]


def catalogue_with(name: dict[str, str]) -> Catalogue:
    catalogue = Catalogue(shipped().all())
    catalogue.declared_names = {"civil-affairs": name}
    return catalogue


def test_the_name_in_the_directory_wins_over_that_in_items() -> None:
    name = {"zh-Hans": "社会事务局"}
    catalogue = catalogue_with(name)
    listed = list_items(catalogue, None, Filter(department="civil-affairs"), None, None, True)
    assert {item["code"]: item["department_name"] for item in listed["items"]}["elderly-card"] == name
    assert {each["code"]: each["name"] for each in listed["facets"]["department"]}["civil-affairs"] == name
    assert get_names(catalogue, Places(), ["civil-affairs"])["departments"] == {"civil-affairs": name}


@pytest.mark.parametrize(
    ("department", "english", "issuer"),
    [
        ("民政局", "Civil Affairs Bureau", ("江东区民政局", "Civil Affairs Bureau, Jiangdong")),
        ("市场监督管理局", None, ("江东区市场监督管理局",) * 2),
        ("区民政局", None, ("江东区民政局",) * 2),
        ("市公安局", None, ("市公安局",) * 2),
        ("临江市公安局", None, ("临江市公安局",) * 2),
    ],
)
def test_an_office_without_a_full_name_issues_in_its_departments_name_with_its_region(
    department: str, english: str | None, issuer: tuple[str, str]
) -> None:
    name = {"zh-Hans": department, "zh-Hant": department, "en": english or department}
    region = {"zh-Hans": "江东区", "zh-Hant": "江東區", "en": "Jiangdong"}
    places, catalogue = Places(names={"330102": region}, departments={"civil-affairs": name}), catalogue_with(name)
    found = name_on_results(places, catalogue, catalogue.get("elderly-card"), "330102", "civil-affairs")
    assert (found["zh-Hans"], found["en"]) == issuer


def test_doctor_lists_a_derived_issuer_until_its_office_has_a_full_name(monkeypatch: pytest.MonkeyPatch) -> None:
    name = dict.fromkeys(("zh-Hans", "zh-Hant", "en"), "广州海关")
    item = ServiceItem(shipped().get("elderly-card").description | {"region": "440000"})
    catalogue = Catalogue([item])
    places = Places(departments={item.authority: name})
    monkeypatch.setenv("ONEHALL_DEMO", "on")
    assert derived_issuers.find(catalogue, places) == []

    monkeypatch.setenv("ONEHALL_DEMO", "off")
    (finding,) = derived_issuers.find(catalogue, places)
    printed = name_on_results(places, catalogue, item, item.region, item.department)
    assert all(finding.to_line(language).says.endswith(printed["zh-Hans"]) for language in name)

    places.issuers[item.authority, item.region] = Office(item.authority, item.region, name=name)
    assert derived_issuers.find(catalogue, places) == []
