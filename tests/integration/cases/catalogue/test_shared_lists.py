"""A city's own lists: how they are imported, and what a change does to forms that choose from them."""

from functools import partial

import pytest
import xlsxwriter
from sqlalchemy import text

from chassis.domain import shared_option_lists
from gateway import city
from onehall.contracts.errors import NotFound
from services.cases.rules import validation
from tests.support.cases.city import Replica
from tests.support.factories.official_lists import as_workbook, with_marks
from tests.support.gateway.fakes import FakeRpc, make_gateway_client
from tests.support.servers.command_line import call_command

SOURCE = """{code: transfer, name: 转学, department: civil-affairs, region: 511602, promised_days: 3, statutory_days: 5,
  asks: {学校: {school: {title: 转入学校, list: schools}}}}"""


@pytest.fixture
def run(servers, cases_database, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    before = city.current().city
    yield partial(call_command, {**servers.environment, "LC_ALL": "C"}, "catalogue")
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM shared_lists"))
    city.use(before)


@pytest.fixture
def load(run, tmp_path):
    def load(content, *options, code="schools"):
        (tmp_path / "list.csv").write_text(content)
        return run("import-list", code, "list.csv", *options)

    return load


def test_a_new_item_is_found_before_the_replica_has_polled(run, load, tmp_path, cases_database):
    replica = Replica(cases_database)
    with pytest.raises(NotFound):
        replica.call("get_item", "transfer")
    (tmp_path / "transfer.yaml").write_text(SOURCE)
    assert load("代码,名称\n01,第一小学\n")[0] == run("publish", "transfer.yaml")[0] == 0
    assert replica.call("get_item", "transfer")["version"] == 1


def test_a_list_changes_without_republishing_and_old_answers_stay_valid(run, load, tmp_path, cases_database):
    (tmp_path / "transfer.yaml").write_text(SOURCE)
    assert "transfer.yaml:2: asks.学校.school.list: there is no list schools" in run("publish", "transfer.yaml")[2]
    assert load("代码,名称\n01,第一小学\n02,实验小学\n")[0] == run("publish", "transfer.yaml")[0] == 0
    replica = Replica(cases_database)
    tag = replica.call("get_city")["tag"]
    assert "1 new, 1 no longer offered\n  第一小学" in load("代码,名称\n01,东城小学（北区）\n02,实验小学\n")[1]
    shared_option_lists.use({})
    replica.call("refresh_catalogue")
    item = replica.call("get_item", "transfer")
    form = validation.validator(item["form"])
    answers = (item["example"] | {"school": each} for each in ("第一小学", "东城小学（北区）", "别的小学"))
    assert [len(validation.errors_in(validation.as_filed(each, form), form)) for each in answers] == [0, 0, 1]
    assert item["version"] == 1

    shared_option_lists.use({})
    client = make_gateway_client(FakeRpc())
    city.use(replica.call("get_city", tag))
    assert [(each["value"], each["is_closed"]) for each in client.get("/api/v1/lists/schools").json()["items"]] == [
        ("东城小学（北区）", False),
        ("实验小学", False),
        ("第一小学", True),
    ]
    assert client.get("/api/v1/lists/colleges").status_code == 404


def test_a_printed_list_imports_unchanged_and_a_city_can_add_to_a_shipped_one(run, load):
    assert "not changed" in load(run("lists", "countries")[1], code="countries")[1]
    banks = run("lists", "banks")[1] + "临江银行\n"
    assert "1 new, 0 no longer offered\nthe list was not changed" in load(banks, "--dry-run", code="banks")[1]
    assert "临江银行" not in run("lists", "banks")[1]
    load(banks, code="banks")
    assert "临江银行" in run("lists", "banks")[1]


def test_a_printed_list_escapes_formulas_and_imports_unchanged(run, load):
    load("名称\n=1+1\n-20℃冷库\n")
    printed = run("lists", "schools")[1]
    assert [line.split(",")[0][:3] for line in printed.splitlines()[1:]] == ["'=1", "'-2"]
    assert "not changed" in load(printed)[1]


def test_a_workbook_may_have_a_title_and_other_columns(run):
    with xlsxwriter.Workbook("schools.xlsx") as book:
        sheet = book.add_worksheet()
        for index, row in enumerate(
            [["全区学校名称"], ["序号", "学校名 称", "英文名称"], [1, "实验小学", "Lab School"]]
        ):
            sheet.write_row(index, 0, row)
    assert run("import-list", "schools", "schools.xlsx")[0] == 0
    assert run("lists", "schools")[1].splitlines()[1:] == ["实验小学,,Lab School,"]


def test_hidden_rows_are_named_and_totals_are_no_entries(run, tmp_path):
    table = [["岗位名称", "代码"], ["负责人"], ["会计", "2"], ["出纳", "3"], ["合计", "3"], ["制表人：蒋丽"]]
    (tmp_path / "posts.xlsx").write_bytes(with_marks(as_workbook(table), hidden=[3], struck=[4]))
    code, output, review = run("import-list", "posts", "posts.xlsx")
    assert (code, output) == (0, "posts: 3 entries, 3 new, 0 no longer offered\n")
    expected = ("“岗位名称” is read as “名称”", "hidden or filtered out: row 3", "row 5: a total", "--skip-hidden")
    assert [words for words in expected if words not in review] == []
    assert "2 no longer offered" in run("import-list", "posts", "posts.xlsx", "--skip-hidden")[1]


def test_a_broken_list_names_its_lines_and_saves_nothing(run, load):
    broken = {
        f"名称,代码\n甲,1\n甲,2\n乙,1\n,3\n#N/A,4\n{'长' * 101},5\n": [3, 4, 5, 6, 7],
        "名称\n甲,乙\n": [2],
        "名称,代码\n甲,5.11602E+17\n": [2],
        "学校名称,乡镇名称\n甲,乙\n": [1],
        "学校\n甲\n": [1],
        "名称\n": [1],
        "名称\n" + "\n".join(map(str, range(5_001))): [1],
    }
    for content, lines in broken.items():
        code, _, errors = load(content)
        named = [int(each.split(":")[1]) for each in errors.splitlines() if each.startswith("list.csv:")]
        assert (code, named) == (2, lines)
    assert "schools" not in run("lists")[1]


def test_an_answer_that_is_not_in_the_list_needs_its_text(run, tmp_path, cases_database):
    (tmp_path / "transfer.yaml").write_text(SOURCE.replace("list: schools", "list: banks, other: true"))
    assert run("publish", "transfer.yaml")[0] == 0
    item = Replica(cases_database).call("get_item", "transfer")
    form = validation.validator(item["form"])

    def errors(**answers):
        return validation.errors_in(validation.as_filed(item["example"] | answers, form), form)

    assert not errors(school="其他", school_other="临江银行")
    assert errors(school="其他")
    assert errors(school="临江银行")
