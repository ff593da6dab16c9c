"""Copies of the shipped items for another city, and how items and lists are compared with its directory."""

import json
import re

import pytest

from chassis.domain.department_codes import department_of
from onehall.contracts.city import empty_directory
from services.cases.catalogue import directory_checks
from services.cases.catalogue.errors import BrokenCatalogue
from services.cases.catalogue.in_memory import LANGUAGES, Catalogue, ServiceItem
from services.cases.catalogue.publishing import require_valid
from services.cases.catalogue.templates import Copier, Named
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.evidence.source_lookup import sources_of
from tests.harness.variants import long


def named(name):
    return dict.fromkeys(LANGUAGES, name)


POLICE = Named("police", named("公安局"))
LAKE, RIVER = Named("330106", named("西湖区")), Named("330102", named("上城区"))
CODES = [item.code for item in shipped().all()]
LOCAL = re.compile("广安|廣安|guang|四川|sichuan|南充|5116|0826|638000|Z51|512B|511A", re.IGNORECASE)


def copied(catalogue, *codes, region=LAKE, code=None, departments=()):
    """Return the catalogue with copies of these templates, made one after the other."""
    for template in map(shipped().get, codes):
        copier = Copier(catalogue, region, departments)
        copier.copy(template, POLICE, code, {part.item: POLICE for part in template.parts})
        catalogue = Catalogue([*catalogue.all(), *map(ServiceItem, copier.copies.values())])
    return catalogue


def descriptions(catalogue):
    return [item.description for item in catalogue.all()]


@pytest.mark.slow
def test_no_copy_has_anything_of_the_demos_city():
    catalogue = copied(Catalogue([]), *CODES)
    assert [item.code for item in catalogue.all()] == sorted(f"{code}-330106" for code in CODES)
    assert LOCAL.findall(json.dumps(descriptions(catalogue), ensure_ascii=False)) == []
    assert {(item.authority, item.authority_name["zh-Hans"]) for item in catalogue.all()} == {("police", "公安局")}
    require_valid(descriptions(catalogue), [])


@pytest.mark.parametrize("code", [code if code == "elderly-card" else long(code) for code in CODES])
def test_each_copy_is_valid_on_an_empty_platform(code):
    require_valid(descriptions(copied(Catalogue([]), code)), [])


def test_applicants_hand_in_what_the_city_cannot_fetch():
    alone = copied(Catalogue([]), "sole-trader", "birth-registration")
    permit = alone.get("sole-trader-330106").description["documents"][2]
    assert (permit["source"], "keys" in permit) == ("applicant", False)
    birth = alone.get("birth-registration-330106").description
    assert {each["source"] for each in birth["documents"]} == {"applicant"}
    assert list(sources_of(birth, alone)) == ["birth-certificate"]
    full = copied(Catalogue([]), "residence-permit", "sole-trader", "birth", departments=["public-security"])
    assert sources_of(full.get("sole-trader-330106").description, full)["residence-permit"].is_issued_here
    assert "household-register" in sources_of(full.get("birth-registration-330106").description, full)


def test_a_joint_item_uses_the_parts_that_the_region_has():
    catalogue = copied(copied(Catalogue([]), "newborn-social-card", code="card"), "birth")
    card = catalogue.get("birth-330106").parts[2]
    assert (card.item, list(card.needs)) == ("card", ["birth-registration-330106"])
    page = catalogue.get("card").description["documents"][0]
    assert (page["source"], page["proofs"]) == ("department", ["household-register-page-330106"])


def test_districts_share_a_certificate_and_take_nothing_from_the_demo():
    catalogue = copied(copied(shipped(), "residence-permit"), "residence-permit", region=RIVER)
    first, second = catalogue.get("residence-permit-330106"), catalogue.get("residence-permit-330102")
    assert catalogue.issuer_of("residence-permit-card").code == "residence-permit"
    assert catalogue.issuer_of(second.description["result"]["code"]) is first
    assert second.description["conditions"][1]["lacks"] == first.description["result"]["code"]
    assert second in catalogue.siblings(first)


@pytest.mark.parametrize("code", ["residence-permit", "sole-trader", "elderly-card-330106"])
def test_a_copy_takes_no_other_items_code(code):
    with pytest.raises(BrokenCatalogue, match="choose another --code"):
        copied(copied(shipped(), "elderly-card"), "residence-permit", code=code)


DIRECTORY = empty_directory() | {
    "regions": [{"code": "330106", "name": named("西湖区")}],
    "departments": [
        {"code": "mzj", "name": named("西湖区民政局")},
        {"code": "rsj", "name": named("人社局")},
        {"code": "housing", "name": named("建设局"), "aliases": ["住保房管局"]},
        {"code": department_of("市建设局")[0], "name": named("市建设局")},
        {"code": "gxq", "name": named("高新区管委会"), "closed": True},
    ],
}


def test_a_lists_names_for_departments_are_found_in_the_directory():
    names = [
        "区民政局",
        "杭州市西湖区民政局",
        "区人力资源和社会保障局",
        "市住保房管局",
        "市建设局",
        "开发区管委会",
        "区林业局",
    ]
    found = map(directory_checks.Departments(DIRECTORY).find, names)
    assert [each and each["code"] for each in found] == ["mzj", "mzj", "rsj", "housing", "housing", None, None]


def test_warnings_name_the_near_miss():
    item = {"code": "a", "department": "housng", "authority": "gxq", "region": "330106001"}
    assert list(map(str, directory_checks.warnings_of([item], DIRECTORY))) == [
        "a: $.department: the directory has no housng; did you mean housing (建设局)?",
        "a: $.authority: gxq is closed in the directory",
    ]
