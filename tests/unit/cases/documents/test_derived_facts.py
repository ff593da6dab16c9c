"""Sex and age are filled in from the ID number, and from nothing else."""

from datetime import UTC, date, datetime
from types import SimpleNamespace

import pytest

from services.cases.catalogue.applicant_facts import ACCOUNT, CASE, FOR_EVERY_CLIENT, OF_FILER, Known, of_answers
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.file_validation import check_files
from services.cases.documents.prefilling.form_fill import fill
from services.cases.filing.drafts import renewal

NUMBER = "11010519491231002X"
SOURCE = """
code: meal-allowance
name: 助餐补贴
department: civil-affairs
region: "511602"
promised_days: 3
statutory_days: 10
fee: 0
documents: {identity: 申请人身份证}
asks:
  情况:
    sex: {title: 性别, choices: {m: 男, f: 女}, known: sex}
    age: {title: 年龄, kind: number, known: age}
"""


@pytest.fixture(scope="module")
def item(tmp_path_factory):
    path = tmp_path_factory.mktemp("items") / "meal-allowance.yaml"
    path.write_text(SOURCE, encoding="utf-8")
    report = check_files([path], [])
    assert list(map(str, report.errors)) == []
    return ServiceItem(report.descriptions[0])


def derive(item, known, today=date(2026, 12, 31), allowed=None):
    filled = fill(item, [known], {}, allowed, today=today)
    return [filled[name][0] for name in ("sex", "age") if name in filled]


def test_the_sex_has_the_code_of_the_form_and_the_age_grows_on_the_birthday(item):
    known = Known(ACCOUNT, {"id-number": NUMBER})
    assert derive(item, known, date(2026, 12, 30)) == ["f", 76]
    assert derive(item, known, date(2026, 12, 31)) == ["f", 77]


@pytest.mark.parametrize(("number", "expected"), [(NUMBER, ["f", 77]), ("H12345678", [])])
def test_the_answers_of_an_earlier_case_are_not_reused(item, number, expected):
    earlier = of_answers(CASE, item.description["form"], {"id_number": number, "sex": "m", "age": 70})
    assert derive(item, earlier) == expected


@pytest.mark.parametrize("allowed", [OF_FILER, FOR_EVERY_CLIENT])
def test_a_form_about_a_relative_and_a_foreign_client_get_neither(item, allowed):
    assert derive(item, Known(ACCOUNT, {"id-number": NUMBER}), allowed=allowed) == []


@pytest.mark.parametrize(("holder", "age"), [(NUMBER, (77, ACCOUNT)), ("H12345678", None)])
def test_a_renewal_has_the_age_of_today_and_none_for_a_relative(item, holder, age):
    tx = SimpleNamespace(actor=SimpleNamespace(is_company=False), now=datetime(2027, 1, 5, tzinfo=UTC))
    certificate = SimpleNamespace(fields={"id_number": holder})
    account = {"documents": [["id_number", NUMBER]]}
    assert renewal._answers(tx, item, item.form, {"age": 70}, None, certificate, account).get("age") == age
