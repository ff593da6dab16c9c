"""Short sources: what they compile to, and what editors read about their errors. The examples are the manual's."""

import re
import subprocess
import sys

import pytest
import yaml

from chassis.domain.question_kinds import KINDS
from services.cases.catalogue import yaml_loader
from services.cases.catalogue.item_defaults import defaults
from services.cases.catalogue.source.compiler import compile_source
from services.cases.catalogue.source.file_validation import check_files
from services.cases.core.duplicate_claims.domain import counted_in
from services.cases.rules import validation
from tests.support.repository import ROOT
from tests.support.servers.command_line import call_command

MANUAL = (ROOT / "docs/editors/service-items.md").read_text()
DOG, SENIOR, REGIONS = re.findall(r"```yaml\n(.*?)```", MANUAL, re.DOTALL)[:3]


@pytest.fixture
def check(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def check(text, code="dog-licence", published=()):
        path = tmp_path / f"{code}.yaml"
        path.write_text(text)
        return check_files([path.relative_to(tmp_path)], published)

    return check


def test_a_minimal_source_is_a_whole_service(check):
    report = check(DOG)
    (item,) = report.descriptions
    assert (report.errors, report.warnings, DOG.count("\n")) == ([], [], 10)
    assert item["name"] == {"zh-Hans": "养犬登记", "zh-Hant": "養犬登記", "en": "养犬登记"}
    assert list(item["form"]["properties"]) == ["full_name", "id_document", "id_number", "telephone", "remark"]
    assert [each.get("is_own_id") for each in item["documents"]] == [True, None]
    assert "fee" not in check(DOG.replace("fee: 0\n", "")).descriptions[0]


def test_the_short_elderly_card_asks_what_the_long_one_does(check):
    report = check(SENIOR, "senior-card")
    assert (report.errors, SENIOR.count("\n") < 40) == ([], True)
    form = validation.validator(report.descriptions[0]["form"])
    answers = dict(yaml_loader.shipped().get("elderly-card").description["example"])
    assert validation.errors_in(answers, form) == []
    del answers["postal_code"]
    assert [each["pointer"] for each in validation.errors_in(answers, form)] == ["/form/postal_code"]
    assert validation.errors_in(answers | {"delivery": "hall"}, form) == []


def test_every_kind_of_question_has_a_valid_example(check):
    written = [name for name, kind in KINDS.items() if not kind.is_implied]
    asks = {kind.replace("-", "") + "_x": {"title": "问题", "kind": kind} for kind in written}
    asks["choice_x"]["choices"] = ["大型犬", "小型犬"]
    asks["code_x"] |= {"length": 15, "letters": True}
    asks["number_x"] |= {"min": 5, "unit": "只"}
    more = {"asks": {"犬只": asks}, "applicant": list(defaults()["more_of_applicant"]), "steps": ["现场核查", "审批"]}
    report = check(DOG + yaml.safe_dump(more))
    assert report.errors == []
    assert report.descriptions[0]["form"]["properties"]["number_x"]["x-title"]["zh-Hans"] == "问题（只）"


def test_the_long_form_compiles_to_itself():
    for item in yaml_loader.shipped().all():
        assert compile_source(item.description, online=True) == [item.description]


def test_districts_differ_by_their_overrides_and_share_result_and_duplicates(check):
    report = check(DOG + REGIONS + "official_code: X1\ncounts_once: [{answers: [id_number]}]\n")
    items = report.descriptions
    assert (report.errors, report.warnings) == ([], [])
    assert [(each["code"], each["region"], each["promised_days"], len(each["documents"])) for each in items] == [
        ("dog-licence", "511602", 3, 2),
        ("dog-licence-511603", "511603", 5, 2),
        ("dog-licence-511621", "511621", 3, 1),
    ]
    assert len({(each["service"], each["result"]["code"], *counted_in(each, each["example"])) for each in items}) == 1
    moved = check(DOG.replace("region: 511602\n", "") + REGIONS + "  511602:\n", published=items)
    assert ["write region: 511602" in each.reason for each in moved.errors] == [True]
    assert ["stays published" in each.reason for each in check(DOG, published=items).warnings] == [True, True]


def test_all_errors_come_at_once_at_their_lines_with_proposals(check):
    more = """\
  photo: {name: 照片, proofs: [fotograph]}
asks:
  犬只:
    born: {title: 生日, kind: dat}
    size: {title: 体型, choices: [大, 小]}
    cage: {title: 犬笼, if: {sise: 大}}
    card: {title: 卡号, schema: {format: iban}}
    total: {title: 合计, schema: {x-formula: a+b}}
    full_name: 犬名
conditions: [{field: born, months_ago: 3, otherwise: 满三个月再来}]
regions:
  511603: {statutory_days: 十天}
"""
    report = check(DOG.replace("promised", "promissed") + more)
    lines = report.describe(report.errors, "en")
    expected = {5: "promised_days?", 11: "photograph?", 14: "date?", 16: "size?", 17: "iban", 18: "no effect"}
    expected |= {19: "rename", 22: "whole number"}
    assert [int(line.split(":")[1]) for line in lines] == list(expected), lines
    assert [line for line, words in zip(lines, expected.values(), strict=True) if words not in line] == []
    assert lines[0] in MANUAL
    assert "是不是想写 date？" in report.describe(report.errors, "zh-Hans")[2]


@pytest.mark.parametrize(
    ("text", "words"),
    [
        ("", "key: value"),
        (DOG + "name: 又一个\n", "dog-licence.yaml:11: "),
        (DOG.replace("statutory_days: 10\n", ""), "statutory_days is missing"),
        (DOG.replace("code: dog-licence", "code: cat"), "name of the file"),
        (DOG.replace("fee: 0", "fee: .nan"), "cannot be stored"),
        (DOG + "guide: &loop [*loop]\n", "too deeply"),
        (DOG + "regions: {511603: {code: dog-licence}}\n", "more than once"),
        (DOG + "regions: {511603: {result: 犬证}}\n", "not allowed"),
        (DOG + "asks: {犬只: {chip: {title: 芯片, schema: {pattern: ^X$}}}}\n", "chip: the sample answer"),
    ],
    ids=lambda value: value[-20:],
)
def test_a_broken_source_is_explained(check, text, words):
    report = check(text)
    assert [words in line for line in report.describe(report.errors, "en")] == [True], report.errors


def test_a_copy_is_told_what_it_has_kept_of_its_original(check):
    original = DOG + "official_code: X1\nresult: {code: dog-tag, electronic: true}\n"
    published, copy = check(original).descriptions, original.replace("dog-licence", "cat")
    report = check(copy, "cat", published)
    assert [each.json_path for each in report.errors] == ["$.result.code"]
    assert [each.json_path for each in report.warnings] == ["$.official_code"]
    assert check(copy.replace("true", "true, shared: true"), "cat", published).errors == []


def test_a_long_file_only_gets_warnings_for_what_has_no_effect(check):
    (item,) = check(DOG).descriptions
    item["form"]["properties"]["remark"] |= {"x-formula": "a+b", "format": "iban"}
    report = check(yaml.safe_dump(item))
    assert (report.errors, [each.json_path.split(".")[-1] for each in report.warnings]) == ([], ["format", "x-formula"])


@pytest.mark.slow
def test_files_are_checked_without_a_platform_in_the_operators_language(check, tmp_path, monkeypatch):
    monkeypatch.delenv("ONEHALL_ENVIRONMENT", raising=False)
    environment = {"ONEHALL_STATE": str(tmp_path), "LC_ALL": "zh_CN.UTF-8"}
    check(DOG)
    code, output, errors = call_command(environment, "catalogue", "check", "dog-licence.yaml")
    assert (code, output, "连接不到平台" in errors) == (0, "9 items, no faults\n", True)
    report = check_files(sorted(yaml_loader.SHIPPED.glob("*.yaml")), [])
    assert (report.errors, report.warnings) == ([], [])


def test_a_list_with_chinese_commas_gets_a_warning(check):
    report = check(DOG + "keywords: [狗证、犬证]\nasks: {犬只: {size: {title: 体型, choices: [大，小]}}}\n")
    assert [each.reason.partition(" is read as one")[0] for each in report.warnings] == ["狗证、犬证", "大，小"]


def test_a_list_of_document_names_is_told_to_have_codes(check):
    (error,) = check(DOG.partition("documents:")[0] + "documents: [身份证]\n").errors
    assert "`code: name`" in error.reason


@pytest.mark.slow
def test_the_command_prints_no_warnings_of_libraries():
    done = subprocess.run([sys.executable, "-m", "cli", "catalogue", "--help"], capture_output=True, check=True)
    assert done.stderr == b""
