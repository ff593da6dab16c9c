"""The mapping file of an import decides which services other sites handle."""

from pathlib import Path

import pytest

from services.cases.catalogue.data_import.columns import read_mapping
from services.cases.catalogue.data_import.importer import ListReader
from services.cases.catalogue.data_import.report import BrokenList, Report
from services.cases.catalogue.data_import.site_mapping import MAX_SITES
from tests.support.factories.official_lists import as_csv

HEADINGS = ("事项名称", "实施主体", "区划", "在线办理跳转地址", "是否网办")
ROWS = [
    ("开具完税证明", "税务局", "511602", "https://tax.example/proof?a=1&para=2", "是"),
    ("发票领用", "税务局", "511602", "", "是"),
    ("养犬登记", "公安局", "511602", "http://portal.example/dog", "否"),
]
TAX = "{name: 电子税务局, url: 'https://tax.example/', departments: [税务局]"


def read(*sites, language="en"):
    report = Report(language)
    content = f"external: [{', '.join(sites)}]".encode()
    mapping = read_mapping(Path("columns.yaml"), {}, report, content)
    rows = [dict(zip(HEADINGS, row, strict=True)) for row in ROWS]
    return ListReader(mapping, report).read([("list", as_csv(rows, HEADINGS))])


def urls(*sites):
    return [source.get("external", {}).get("url") for source in read(*sites).sources]


def errors(*sites, language="en"):
    with pytest.raises(BrokenList) as broken:
        read(*sites, language=language)
    return [f"{line}: {message}" for line, message in broken.value.errors]


def test_the_column_alone_leads_nowhere():
    assert urls() == [None, None, None]
    [warning] = read().report.directory_warnings
    assert "在线办理跳转地址) are not used" in warning


def test_a_department_gets_its_site():
    proof, invoice, dog = read(TAX + ", client: etax}").sources
    site = {"url": "https://tax.example/", "name": "电子税务局", "client": "etax"}
    assert (proof["external"], invoice["external"], "external" in dog) == (site, site, False)


def test_the_link_of_a_row_comes_before_that_of_the_site():
    assert urls(TAX + ", use_column: true}") == [ROWS[0][3], "https://tax.example/", None]


def test_a_named_service_wins_over_its_department_and_an_exception_stays_here():
    invoices = "{name: 发票平台, url: 'https://invoice.example/', services: [发票领用]}"
    assert urls(TAX + "}", invoices) == ["https://tax.example/", "https://invoice.example/", None]
    code = read().sources[0]["code"]
    assert urls(TAX + f", except: [{code}]}}") == [None, "https://tax.example/", None]


def test_a_link_that_is_missing_or_not_https_is_refused_with_its_row():
    empty, plain = errors("{name: 省网, use_column: true, departments: [税务局, 公安局]}")
    assert empty.startswith("list:3: external_url (在线办理跳转地址) is empty")
    assert plain == "list:4: external_url (在线办理跳转地址): the URL must begin with https://"
    [chinese] = errors("{name: 省网, use_column: true, departments: [公安局]}", language="zh-Hans")
    assert chinese.endswith("网址须以 https:// 开头")


def test_a_service_of_two_sites_is_refused():
    [error] = errors(TAX + "}", "{name: 省网, url: 'https://a.example', departments: [税务局], except: [发票领用]}")
    assert error.startswith("list:2: several sites under external have this service: 电子税务局, 省网")


def test_a_misspelled_name_and_a_counter_service_are_pointed_out():
    found = read("{name: 交管, url: 'https://a.example', departments: [公安局, 气象局], services: [养猫登记]}")
    assert "external, 交管: the list has no 气象局, 养猫登记; check the spelling" in found.report.directory_warnings
    assert "handling" not in found.sources[2]
    assert any("counter only" in warning for warning in found.report.warnings)


@pytest.mark.parametrize(
    ("site", "advice"),
    [
        ("税务局", "it can have the texts"),
        (TAX + ", service: [a]}", "it can have the texts"),
        (TAX + ", services: a}", "it can have the texts"),
        (TAX + ", use_column: perhaps}", "it can have the texts"),
        (TAX + f", client: {'c' * 65}}}", "longer than 64"),
        ("{url: 'https://a.example', departments: [税务局]}", "give it a name"),
        ("{name: 省网, url: 'https://a.example'}", "name its departments"),
        ("{name: 省网, departments: [税务局]}", "give it a url"),
        ("{name: 省网, url: 'http://a.example', departments: [税务局]}", "https://"),
    ],
)
def test_a_malformed_site_is_refused_with_advice(site, advice):
    [error] = errors(site)
    assert error.startswith("columns.yaml:0: external, site 1: ")
    assert advice in error


def test_the_number_of_sites_is_limited():
    [error] = errors(*[TAX + "}"] * (MAX_SITES + 1))
    assert f"at most {MAX_SITES} sites" in error
