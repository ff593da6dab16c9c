"""Data import of running cases from a legacy system: how its files are parsed, however they were saved, and what cases
they become."""

import json
from datetime import UTC, date, datetime, timedelta

import openpyxl
import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from chassis.domain.working_days import WEEKDAYS, day_of
from chassis.formats.spreadsheets.sheet_reader import TooManyRows
from chassis.formats.spreadsheets.table_reader import tables
from services.cases.catalogue.in_memory import Catalogue, ServiceItem
from services.cases.integrations.legacy_import import attachment_folders, column_mapping, export_reader
from services.cases.integrations.legacy_import.column_mapping import BrokenColumns, Columns
from services.cases.integrations.legacy_import.conversion import convert
from services.cases.integrations.legacy_import.export_layouts import TABLES as COLUMNS
from services.cases.integrations.legacy_import.export_reader import read
from services.cases.integrations.legacy_import.form_answers import answers_of
from services.cases.integrations.legacy_import.item_matching import ItemMatcher
from services.cases.integrations.legacy_import.open_case_selection import find_running
from services.cases.integrations.legacy_import.status_mapping import NEGATED, state
from services.cases.integrations.legacy_import.value_parsers import moment
from services.cases.rules.workflow.deadlines import OVERDUE, RULES
from tests.support.cases.transactions import SHIPPED
from tests.support.factories.legacy_exports import NOW, TABLES, LegacySystem, as_csv, when
from tests.support.factories.official_lists import as_workbook, saved, with_marks
from tests.support.repository import ROOT

ACCEPT, STEPS, PAUSES, DOCUMENTS, RESULTS = TABLES
FOOTER = "a total, a signature or a remark"


@pytest.fixture
def system():
    return LegacySystem()


def found(files, columns=None):
    columns = columns or Columns()
    export = read(files.items(), columns)
    return find_running(export, ItemMatcher(SHIPPED, columns), NOW)


def case_of(system, columns=None):
    """Return the only case of a system, as it is imported."""
    result = found(system.files(), columns)
    assert result.errors == []
    (legacy_case,) = result.running
    errors = []
    form = answers_of(legacy_case, errors)
    assert errors == []
    return convert(legacy_case, form, legacy_case.item.list_unanswered(form), WEEKDAYS, RULES, NOW)


def reasons(files, columns=None):
    result = found(files, columns)
    return [str(error) for error in (*result.orphan_errors, *result.errors)]


def summary(files, columns=None):
    result = found(files, columns)
    assert result.errors == []
    return [
        (each.number, each.item.code, each.name, each.document, each.submitted_at, each.accepted_at, len(each.steps))
        for each in result.running
    ]


# How files are saved


@pytest.fixture
def one(system):
    """A system with one running case and its steps."""
    row = system.add("511602202600000017", applyer_name="张晓兰")
    step = {"project_no": row["project_no"], "process_name": "现场核查", "event_end_time": when(NOW)}
    system.put(STEPS, step)
    return system


def renamed(rows, names):
    return [{names.get(name, name): value for name, value in row.items()} for row in rows]


TITLES = {
    "project_no": "办件编号",
    "task_name": "事项名称",
    "applyer_name": "申请人名称",
    "applyer_type": "申请人类型",
    "applyer_page_code": "申请人证件号码",
    "apply_date": "申请时间",
    "accept_date": "受理时间",
}


@pytest.mark.parametrize("encoding", ["gb18030", "utf-8-sig", "utf-16", "big5hkscs"])
def test_every_encoding_is_read(one, encoding):
    if encoding == "big5hkscs":
        one.tables[ACCEPT][0] |= {"task_name": "居住證申領", "address": "思源大道", "handle_user_name": "王建國"}
        one.tables[ACCEPT][0]["applyer_name"] = "張曉蘭"
        one.tables[STEPS][0]["process_name"] = "現場核查"
    (case,) = summary(one.files(encoding))
    assert case[:3] == ("511602202600000017", "residence-permit", one.tables[ACCEPT][0]["applyer_name"])


@pytest.mark.parametrize("separator", [";", "\t", "|"])
def test_every_separator_is_read(one, separator):
    table = as_csv(TABLES[ACCEPT], one.tables[ACCEPT], separator).encode()
    assert summary(one.files() | {f"{ACCEPT}.csv": table}) == summary(one.files())


def test_chinese_titles_a_title_above_them_and_empty_columns_are_read(one):
    rows = renamed(one.tables[ACCEPT], TITLES)
    header = ["序号", *TITLES.values(), "", "备注"]
    table = as_csv(header, rows).replace("\r\n", "\r\n,,,,,,,,,\r\n")
    content = ("民政局办件清单,,,,,,,,,\r\n导出时间：2026-12-24,,,,,,,,,\r\n" + table).encode("gb18030")
    assert summary(one.files() | {f"{ACCEPT}.csv": content}) == summary(one.files())


def test_a_workbook_with_a_sheet_for_each_table_and_a_merged_header_is_read(one):
    book = openpyxl.Workbook()
    book.active.title = "说明"
    book.active.append(["请勿修改"])
    cases = book.create_sheet("办件")
    row = one.tables[ACCEPT][0]
    cases.append(["办件", None, "申请人", None, None, "时间", None])
    cases.append(list(TITLES.values()))
    # a spreadsheet keeps times as numbers of days
    times = [datetime.fromisoformat(row[name]) for name in ("apply_date", "accept_date")]
    cases.append([row[name] for name in list(TITLES)[:5]] + times)
    cases.merge_cells("C1:E1")
    for name in (STEPS, RESULTS):
        sheet = book.create_sheet(name)
        sheet.append(TABLES[name])
        for each in one.tables[name]:
            sheet.append([each.get(column) for column in TABLES[name]])
    read_from_book = found({"办件.xlsx": saved(book)})
    assert read_from_book.errors == []
    assert summary({"办件.xlsx": saved(book)}) == summary(one.files())


@pytest.mark.parametrize("is_list", [False, True])
def test_json_is_read_line_by_line_and_as_a_list(one, is_list):
    rows = [{"ProjectNo": row.pop("project_no")} | row for row in (dict(each) for each in one.tables[ACCEPT])]
    rows += [row | {"event_start_time": None} for row in one.tables[STEPS]]
    lines = [json.dumps(row, ensure_ascii=False, indent=1 if is_list else None) for row in rows]
    content = '{"RECORDS": [' + ",\n".join(lines) + "]}\n" if is_list else "\n".join(lines) + "\n"
    files = {"all.json": content.encode(), f"{RESULTS}.csv": one.files()[f"{RESULTS}.csv"]}
    assert summary(files) == summary(one.files())


@pytest.mark.parametrize(
    "text",
    [
        *("2026-3-5 8:05", "2026/03/05 08:05:00", "2026.3.5 08:05", "20260305080500", "20260305T080500"),
        *("2026年3月5日8时05分", "2026-03-05T08:05:00+08:00", "2026-03-05T00:05:00Z", "2026-03-05 08:05:00.123456+08"),
        *(
            "2026/3/5 上午 8:05:00",
            "2026-03-05-08.05.00.000000",
            "5-3月 -26 08.05.00.000000000 上午".replace(" -", "-"),
        ),
        *("46086.3368055556", "1772669100000", "1772669100"),
    ],
)
def test_timestamps_are_parsed_in_every_export_format(text):
    assert moment(text) == datetime(2026, 3, 5, 0, 5, tzinfo=UTC)


@pytest.mark.parametrize("text", ["05/03/2026", "2026-02-30", "3月5日", "2026-13-01 00:00", "soon"])
def test_ambiguous_or_invalid_date_is_not_parsed(text):
    assert moment(text) is None


# Invalid input


@pytest.mark.bad_input("cases of another system with an ambiguous date, a rounded number or an unknown service")
def test_each_error_is_reported_by_file_and_line_without_personal_data(system):
    system.add("A1", apply_date="05/03/2026")
    system.add("")
    system.add("A3", applyer_name="")
    system.add("A4", task_name="养犬登记")
    system.add("5.11602E+17")
    system.add("A6", apply_date=when(NOW + timedelta(days=9)), accept_date="")
    system.add("A7")
    system.put(PAUSES, {"project_no": "A7", "special_name": "听证", "special_time": "next week"})
    messages = reasons(system.files())
    assert [each.partition(": ")[0] for each in messages] == [
        *(f"{ACCEPT}.csv:{line}" for line in (3, 6, 2, 4, 5, 7)),
        f"{PAUSES}.csv:2",
        f"{ACCEPT}.csv:8",
    ]
    assert "write it like 2026-12-24" in messages[2]
    assert "rounded" in messages[1]
    assert "养犬登记" in messages[4]
    assert not any(row["applyer_page_code"] in " ".join(messages) for row in system.tables[ACCEPT])


def test_ambiguous_item_name_is_an_error_that_lists_the_candidates(one):
    permit = SHIPPED.get("residence-permit")
    twins = Catalogue([*SHIPPED.all(), ServiceItem(permit.description | {"code": "short-permit", "version": 1})])
    message = ItemMatcher(twins, Columns()).find({"task_name": "居住证申领"})
    assert "'居住证申领' may be any of residence-permit, short-permit; name one in `items`" in message
    assert ItemMatcher(twins, Columns()).find({"task_name": "居住证申领", "task_code": "residence-permit"}) == permit


def test_line_with_a_missing_separator_is_an_error(one):
    content = one.files()[f"{ACCEPT}.csv"].replace(b",1,111,", b",1 111,") + b"x,y\r\n"
    assert "the line has 2 cells" in reasons(one.files() | {f"{ACCEPT}.csv": content})[0]


def test_missing_required_column_is_reported_by_name(one):
    columns = [name for name in TABLES[ACCEPT] if name != "applyer_page_code"]
    (message, *_) = reasons(one.files() | {f"{ACCEPT}.csv": as_csv(columns, one.tables[ACCEPT]).encode()})
    assert message.startswith(f"{ACCEPT}.csv:1: ")
    assert "applyer_page_code (申请人证件号码)" in message


@pytest.mark.parametrize("content", [b"", b"a,b\r\n1,2\r\n", b"<table><tr>", b"PK\x03\x04 no zip", b"[1", b"\x00\xff"])
def test_file_that_is_no_table_of_cases_is_reported(content):
    (message,) = reasons({"list.csv": content})
    assert message.startswith("list.csv")


@pytest.mark.bad_input("an import that does not show which of its cases have ended")
def test_import_is_blocked_without_data_on_which_cases_have_ended(one):
    files = one.files()
    del files[f"{RESULTS}.csv"]
    assert "up_pro_result" in str(found(files).orphan_errors[0])
    assert found(files, Columns(always={"state": "accepted"})).orphan_errors == []


@pytest.mark.bad_input("an import that does not show which of its cases have ended")
@pytest.mark.parametrize("number", ["", "5.11602E+17"])
def test_result_without_a_usable_case_number_blocks_the_import(one, number):
    one.put(RESULTS, {"project_no": number, "result_date": when(NOW)})
    (blocker,) = found(one.files()).orphan_errors
    assert str(blocker).startswith(f"{RESULTS}.csv:2: project_no")


def test_codes_and_dates_exported_as_floats_are_parsed(system):
    system.add("A1", apply_date="20261220.0", accept_date="", applyer_type="1.0")
    system.add("A2", applyer_type="2.0")
    result = found(system.files())
    assert [(each.number, day_of(each.submitted_at)) for each in result.running] == [("A1", date(2026, 12, 20))]
    assert (result.left_out, result.errors) == ({"of firms": 1}, [])


def test_answers_from_json_may_be_lists(one):
    row = one.tables[ACCEPT][0] | {"form": {"ground": ["employment"]}}
    (legacy_case,) = found(one.files() | {f"{ACCEPT}.csv": json.dumps(row).encode()}).running
    assert legacy_case.answers == {"ground": ["employment"]}


@pytest.mark.parametrize("empty", ["", "\\N", "0000-00-00 00:00:00", "1900-01-01 00:00:00.000", "1900/1/1 0:00"])
def test_case_with_an_empty_or_zero_end_date_is_running(one, empty):
    row = one.tables[ACCEPT][0] | {"result_date": empty}
    content = as_csv((*TABLES[ACCEPT], "result_date"), [row]).encode()
    assert len(found(one.files() | {f"{ACCEPT}.csv": content}).running) == 1


def test_ended_cases_and_those_of_firms_are_counted(system):
    for number in ("ended", "firm", "company", "deleted", "running"):
        system.add(number)
    system.put(RESULTS, {"project_no": "ended", "result_date": when(NOW)})
    _, firm, company, deleted, _ = system.tables[ACCEPT]
    firm["applyer_type"] = "企业法人"
    company |= {"applyer_type": "10", "applyer_page_code": "911101085923662400"}
    deleted["cd_operation"] = "D"
    result = found(system.files())
    assert [each.number for each in result.running] == ["running"]
    assert result.left_out == {"ended": 1, "of firms": 2, "deleted there": 1}


def test_the_last_of_several_reports_of_a_case_counts(system):
    system.add("A1", applyer_name="张一", cd_time=when(NOW), cd_operation="U")
    system.add("A1", applyer_name="张二", cd_time=when(NOW - timedelta(days=1)), cd_operation="I")
    assert [each.name for each in found(system.files()).running] == ["张一"]


# What becomes of a case


def test_an_accepted_case_keeps_its_dates(system):
    system.add("A1", days=3, promise_date="2027-01-05")
    taken = case_of(system)
    case = taken.case
    assert (case.status, case.step, case.submitted_at) == ("accepted", "decide", NOW - timedelta(days=3, hours=2))
    assert (case.clock_from, case.due_on, case.due_stage) == (date(2026, 12, 21), date(2027, 1, 5), 0)
    assert [entry.event for entry in taken.history] == ["case.submitted", "case.accepted", "work.taken-over"]
    assert taken.history[-1].details == {"former_number": "A1"}


def test_passed_deadline_stages_are_stored_and_appear_in_the_history(system):
    system.add("A1", days=60)
    taken = case_of(system)
    assert taken.case.due_stage == OVERDUE + len(RULES.escalations)
    assert taken.case.is_beyond_statute
    late = [(entry.details["limit"], entry.at) for entry in taken.history if entry.event == "case.overdue"]
    assert [limit for limit, _ in late] == ["promised", "statutory"]
    assert all(at < NOW - timedelta(days=30) for _, at in late)


def test_the_clock_stood_still_during_a_special_procedure(system):
    system.add("A1", days=30)
    pause = {"project_no": "A1", "special_type": "2", "special_name": "专家评审", "result": "通过"}
    system.put(
        PAUSES, pause | {"special_time": when(NOW - timedelta(days=28)), "end_time": when(NOW - timedelta(days=2))}
    )
    case = case_of(system).case
    assert (case.status, case.due_stage) == ("accepted", 0)
    assert case.due_on == date(2026, 12, 22) + timedelta(days=8), "ten days, of which two had passed"


def test_extension_moves_the_deadlines_without_suspending_the_case(system):
    system.add("A1", days=12)
    pause = {"project_no": "A1", "special_type": "1", "special_name": "延长审批"}
    system.put(
        PAUSES, pause | {"special_time": when(NOW - timedelta(days=3)), "end_time": when(NOW + timedelta(days=7))}
    )
    taken = case_of(system)
    case = taken.case
    assert (case.status, case.due_stage) == ("accepted", 0)
    assert case.due_on == date(2026, 12, 12) + timedelta(days=20)
    assert taken.history[-2].at == NOW - timedelta(days=3), "the history tells nothing about the future"


def test_a_late_case_that_was_extended_is_in_time_and_will_be_reported_again(system):
    system.add("A1", days=25)
    pause = {"project_no": "A1", "special_type": "1", "special_name": "延长审批"}
    system.put(
        PAUSES, pause | {"special_time": when(NOW - timedelta(days=8)), "end_time": when(NOW + timedelta(days=20))}
    )
    case = case_of(system).case
    assert case.due_on > day_of(NOW)
    assert (case.due_stage, case.is_beyond_statute) == (0, False)


def test_a_case_that_waits_for_its_applicant_gives_them_time_and_names_everything(system):
    system.add("A1", days=9)
    asked = {"project_no": "A1", "special_type": "2", "special_name": "补正告知", "special_reason": "缺少租房合同"}
    at = when(NOW - timedelta(days=8))
    system.put(PAUSES, asked | {"special_time": at, "end_time": at})
    taken = case_of(system)
    case = taken.case
    assert (case.status, case.status_before_correction, case.clock_from) == ("correction_requested", "accepted", None)
    assert case.answer_by == date(2027, 1, 7), "the usual ten working days from today"
    (request,) = [entry for entry in taken.history if entry.event == "case.correction-requested"]
    assert request.details["missing"][0] == {"text": "缺少租房合同"}
    assert {"field": "current_address"} in request.details["missing"]


def test_suspended_case_keeps_its_reason(system):
    system.add("A1", days=9)
    pause = {
        "project_no": "A1",
        "special_type": "2",
        "special_name": "听证",
        "special_time": when(NOW - timedelta(days=5)),
    }
    system.put(PAUSES, pause)
    taken = case_of(system)
    assert (taken.case.status, taken.case.promised_left) == ("suspended", 6)
    assert taken.history[-2].details == {"reason": "hearing"}


def test_officials_comments_become_internal_notes(system):
    system.add("A1")
    step = {"project_no": "A1", "process_name": "初审", "handle_user_name": "李四", "handle_explain": "收入存疑，同意"}
    system.put(STEPS, step | {"event_end_time": when(NOW - timedelta(days=1))})
    system.put(DOCUMENTS, {"project_no": "A1", "material_name": "户口簿", "get_num": "2"})
    taken = case_of(system)
    assert [note.text for note in taken.notes] == ["初审（李四）：收入存疑，同意", "材料名称：户口簿（2）"]
    history_json = json.dumps([entry._asdict() for entry in taken.history], default=str, ensure_ascii=False)
    assert "初审" in history_json
    assert not {"收入存疑", "李四"} & {word for word in ("收入存疑", "李四") if word in history_json}


def test_the_day_of_birth_is_known_by_the_id_number(system):
    system.add("A1", item="老年人优待证申领", applyer_page_code="11010519491231002X")
    assert case_of(system).form["birth_date"] == "1949-12-31"


def test_mapping_file_maps_custom_columns_values_and_items(tmp_path):
    file = tmp_path / "columns.yaml"
    file.write_text(
        """
        columns: {流水: project_no, 谁: applyer_name, 证: applyer_page_code, 哪天: apply_date, 家: form.current_address,
                  情况: form.ground, 进度: state}
        items: {办证: residence-permit}
        values: {state: {走流程: accepted}, form.ground: {打工: employment}}
        always: {task_name: 办证}
        """,
        encoding="gb18030",
    )
    columns = column_mapping.read(file)
    table = "流水,谁,证,哪天,家,情况,进度\r\nA1,张晓兰,11010519491231002X,2026-12-20,思源大道2号,打工,走流程\r\n"
    (legacy_case,) = found({"list.csv": table.encode()}, columns).running
    errors = []
    form = answers_of(legacy_case, errors)
    assert (legacy_case.item.code, errors) == ("residence-permit", [])
    assert (form["current_address"], form["ground"], form["id_number"]) == (
        "思源大道2号",
        "employment",
        "11010519491231002X",
    )


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("", "must have"),
        ("columns: [a]", "`columns`"),
        ("fields: {a: b}", "`fields`"),
        ("columns: {a: project_number}", "project_number"),
        ("values: {state: ended}", "`values: state`"),
        ("values: {state: {归档: finished}}", "`finished` is no state"),
        ("columns: {a: b", "line"),
    ],
)
def test_invalid_mapping_file_is_rejected_with_the_reason(tmp_path, text, message):
    file = tmp_path / "columns.yaml"
    file.write_text(text)
    with pytest.raises(BrokenColumns) as refused:
        column_mapping.read(file)
    assert message in " ".join(refused.value.args)


def test_an_answer_that_the_form_refuses_names_the_field(system):
    system.add("A1")
    content = as_csv(
        (*TABLES[ACCEPT], "form.ground", "form.colour"),
        [system.tables[ACCEPT][0] | {"form.ground": "别的", "form.colour": "x"}],
    )
    (legacy_case,) = found(system.files() | {f"{ACCEPT}.csv": content.encode()}).running
    errors = []
    answers_of(legacy_case, errors)
    assert "employment, home, study" in errors[0]
    assert "no such field" in errors[1]


def test_a_workbook_keeps_the_time_of_day():
    at = datetime.fromisoformat("2026-03-05 08:05:09")
    (table,) = tables(as_workbook([["办件编号", "申请时间"], ["1", at]]))
    _, (_, cells) = table.rows
    assert moment(cells[1]) == datetime(2026, 3, 5, 0, 5, 9, tzinfo=UTC)


@pytest.mark.parametrize("is_same_person", [True, False])
def test_two_cases_with_one_number_are_an_error(system, is_same_person):
    """Nobody can tell whose steps and corrections the other tables have."""
    first = system.add("A1")
    same = {"applyer_page_code": first["applyer_page_code"]} if is_same_person else {}
    system.add("A1", item="老年人优待证申领", **same)
    result = found(system.files())
    assert list(map(str, result.errors)) == [
        f"{ACCEPT}.csv:{line}: project_no A1 is also in line {other}, for another case. Both are left out"
        for line, other in ((2, 3), (3, 2))
    ]
    assert result.running == []


def test_a_case_that_a_list_repeats_is_one_case(system):
    row = system.add("A1")
    system.put(ACCEPT, row | {"address": "思源大道3号"})
    assert [each.number for each in found(system.files()).running] == ["A1"]


def test_a_name_that_was_padded_for_a_list_is_written_as_on_the_card(system):
    """A certificate would show the blank."""
    system.add("A1", applyer_name="张　三", contact_name="张  三")
    form = case_of(system).form
    assert (form["full_name"], form["telephone"]) == ("张三", "13800000000")


def test_the_phone_of_a_contact_in_the_other_script_is_the_applicants(system):
    system.add("A1", applyer_name="陈小梅", contact_name="陳小梅")
    assert case_of(system).form["telephone"] == "13800000000"


def test_masked_name_is_an_error(system):
    """Its owner would never get the case, because the name on their card is another one."""
    system.add("A1", applyer_name="张*兰")
    assert "asterisks" in reasons(system.files())[0]


@pytest.mark.parametrize("number", ["511,602,202,600,000,001", "511602202600000001.00", "'511602202600000001"])
def test_numbers_are_read_as_spreadsheets_show_them(system, number):
    system.add(number)
    system.add("511602202600000002")
    system.put(RESULTS, {"project_no": "511,602,202,600,000,002", "result_date": when(NOW)})
    assert [each.number for each in found(system.files()).running] == ["511602202600000001"]


@pytest.mark.parametrize("phone", ["13800000000.0", "13,800,000,000", "13,800,000,000.00", "+86 138-0000-0000"])
def test_phone_numbers_are_read_as_spreadsheets_show_them(system, phone):
    system.add("A1", contact_mobile=phone)
    assert case_of(system).form["telephone"] == "13800000000"


@pytest.mark.parametrize(
    ("word", "meant"),
    [
        *(("未办结", "accepted"), ("已受理未办结", "accepted"), ("受理完成", "accepted"), ("办理中", "accepted")),
        *(
            ("退回补正", "correcting"),
            ("待补正", "correcting"),
            ("预审完成", "submitted"),
            ("未完成补正", "correcting"),
        ),
        *(
            ("已办结", "ended"),
            ("办理完成", "ended"),
            ("流程结束", "ended"),
            ("已完成", "ended"),
            ("不予受理", "ended"),
        ),
        *(("已补正", None), ("补正完成", None), ("审批完成", None)),
        *(("尚未办理完成", None), ("申请撤回中", None), ("撤回待审核", None), ("已撤回", "ended")),
        *((word, None) for word in ("待撤回", "申请终止", "拟不予受理", "退件中", "撤回被驳回", "撤回审核不通过")),
        *((word, "ended") for word in ("申请人撤回", "撤回申请", "审核不通过退件", "已办结（申请撤回）", "待领取")),
    ],
)
def test_state_word_never_ends_a_running_case(word, meant):
    """A word that may mean several states is asked about."""
    assert state(word) == meant


def test_a_word_that_only_contains_an_end_is_no_end():
    unknown = (
        *("即将办结", "拟办结", "预办结", "申请办结", "办结中", "办结审核中", "办结待审批", "办结审批", "初审办结"),
        *("部分办结", "撤销办结", "即将终止", "作废审核", "发证中", "待领取任务", "承办人撤回", "撤回受理"),
        *("领导退回承办人", "退回上一步", "退回窗口", "审批退回", "领导退回修改", "退回经办人补正"),
    )
    assert [each for each in unknown if state(each)] == []
    ended = (
        *("正常办结", "超期办结", "许可办结", "办结（审批通过）", "办结待领取", "已办结待评价", "退回", "已退回"),
        *("退回申请人", "退回办结", "预审退件", "补正逾期终止", "撤回办结", "待发证"),
    )
    assert [each for each in ended if state(each) != "ended"] == []
    assert {state(each) for each in ("退回申请人补正", "退回申请人修改", "退回修改", "补正退回")} == {"correcting"}
    assert {state(each) for each in ("待办结", "等待办结")} == {"accepted"}


def test_a_correction_that_was_followed_by_work_is_over(system):
    """Otherwise the case would end when the applicant does not answer a second time."""
    system.add("A1", days=9)
    at = when(NOW - timedelta(days=8))
    system.put(PAUSES, {"project_no": "A1", "special_name": "补正", "special_time": at, "end_time": at})
    system.put(STEPS, {"project_no": "A1", "process_name": "审核", "event_end_time": when(NOW - timedelta(days=3))})
    case = case_of(system).case
    assert (case.status, case.asked_at, case.due_on) == ("accepted", None, date(2026, 12, 30))


# Nothing is lost silently

LISTED = {
    "办件编号": "JZ0001",
    "事项名称": "居住证申领",
    "申请人": "邓秀兰",
    "身份证号": "11010519491231002X",
    "申请时间": "2026-12-20",
    "办件状态": "在办",
}
PLACEHOLDERS = (
    *(
        "/",
        "-",
        "——",
        "－",
        "\\",
        "无",
        "無",
        "暂无",
        "（空）",
        "未办结",
        "办理中",
        "N/A",
        "NaT",
        "0",
        "00:00:00",
    ),
    *("1970", "1970-01-01 08:00:00", "1969-12-31T16:00:00Z", "1/1/1970", "19700101", "25569", "1899-12-30", "1900/1/0"),
    *("1753-01-01", "0001-01-01 00:00:00", "9999", "9999-12-31 23:59:59", "99991231", "2099年12月31日", "  年 月 日"),
)


def listed(*rows, below=""):
    names = list(dict.fromkeys(name for row in rows for name in (*LISTED, *row)))
    return {"list.csv": (as_csv(names, [LISTED | row for row in rows]) + below).encode()}


@pytest.mark.parametrize("column", ["办件编号", "办结时间", "办件状态", "form.lived_here_since"])
def test_a_cell_without_a_value_leaves_out_only_its_case(column):
    result = found(listed({column: "#N/A"}, {"办件编号": "JZ0002"}))
    assert ([case.number for case in result.running], result.orphan_errors) == (["JZ0002"], [])
    assert ["2 has no readable value" in error.reason for error in result.errors] == [True]


def test_a_case_whose_result_has_no_readable_day_is_not_taken_for_running():
    results = as_csv(TABLES[RESULTS], [{"project_no": "JZ0001", "result_date": "#REF!"}]).encode()
    result = found(listed({}, {"办件编号": "JZ0002"}) | {RESULTS: results})
    assert ([case.number for case in result.running], result.orphan_errors) == (["JZ0002"], [])


def test_a_placeholder_is_empty_in_every_column_of_dates():
    for mark in PLACEHOLDERS:
        dates = dict.fromkeys(("办结时间", "受理时间", "承诺办结时间", "form.lived_here_since"), mark)
        pause = {"project_no": "JZ0001", "special_name": "听证", "special_time": "2026-12-21", "end_time": mark}
        result = {"project_no": "JZ0001", "result_date": mark, "result_type": "-"}
        others = {name: as_csv(TABLES[name], [row]).encode() for name, row in ((PAUSES, pause), (RESULTS, result))}
        result = found(listed(dates | {"办件状态": "挂起"}) | others)
        assert (result.errors, len(result.running)) == ([], 1), mark
        (case,), errors = result.running, []
        assert (day_of(case.submitted_at), case.promised) == (date(2026, 12, 20), None), mark
        assert [(each.end, each.until) for each in case.pauses] == [(None, None)], mark
        assert ("lived_here_since" in answers_of(case, errors), errors) == (False, []), mark
        assert "is empty" in reasons(listed({"申请时间": mark}))[0], mark


@pytest.mark.parametrize(("end", "reason"), [("2026-12-22", "is running, but"), ("见备注", "is no date")])
def test_end_date_with_a_running_state_is_an_error(end, reason):
    (error,) = reasons(listed({"办结时间": end}))
    assert error.startswith("list.csv:2: ")
    assert reason in error


def test_a_result_contradicts_a_running_state_but_not_an_acceptance_or_a_default():
    results = {"results.csv": "办件编号,办结时间\nJZ0001,2026-12-22\n".encode()}
    assert "results.csv:2 has its result" in reasons(listed({}) | results)[0]
    for word in ("已受理", ""):
        result = found(listed({"办件状态": word}) | results, Columns(always={"state": "accepted"}))
        assert [str(each) for each in result.remarks] == ["list.csv:2: left out, ended: result in results.csv:2"]


def test_a_negation_is_never_read_by_a_part_of_the_word():
    ended = ("不受理", "拒绝受理", "拒絕受理", "受理不通过", "审查不通过", "已办结（不予许可）")
    assert {state(each) for each in ended} == {"ended"}
    unknown = (
        "无需补正",
        "無需補正",
        "解除挂起",
        "恢复受理",
        "受理驳回",
        "未通过审查",
        "暂不受理",
        "不予撤回",
        "未发证",
    )
    unknown += ("撤销挂起", "取消暂停", "特别程序结束", "受理失败")
    assert [each for each in unknown if state(each)] == []


def test_words_for_states_are_counted_as_the_file_has_them():
    files = listed({}, {}, {"办件状态": "解除挂起"}, {"办件状态": "驳回"})
    export = read(files.items(), Columns(values={"state": {"解除挂起": "accepted"}}))
    assert export.count_states() == {("在办", "accepted"): 2, ("解除挂起", "accepted"): 1, ("驳回", None): 1}


def test_a_negation_in_another_table_is_respected(system):
    system.add("A1")
    system.put(
        PAUSES, {"project_no": "A1", "special_name": "听证", "special_reason": "无需补正", "special_time": when(NOW)}
    )
    documents = {f"{DOCUMENTS}.csv": "办件编号,材料名称,是否收取\nA1,户口簿,未收取\n".encode()}
    (case,) = found(system.files() | documents).running
    assert (case.pauses[0].kind, case.documents) == ("suspended", {})


@pytest.mark.parametrize(
    "line",
    [
        "合计,1 件",
        "共 1 条记录",
        "制表人：蒋丽,,,审核人：李四",
        "(1 行受影响)",
        ",,,,广安区民政局,2026年12月24日",
        "注：以系统为准",
    ],
)
def test_totals_and_signatures_below_a_table_are_no_rows(line):
    results = {"results.csv": f"办件编号,办结时间,a,b,c,d\n{line}\n".encode()}
    result = found(listed({}, below=line) | results)
    assert (result.rows, len(result.running), result.errors, result.orphan_errors) == (1, 1, [], [])
    assert {("list.csv", 3), ("results.csv", 2)} <= {each[:2] for each in result.remarks}


def test_a_signature_or_a_total_may_fill_any_column():
    for line in (
        "填表人：,蒋丽,审核人：,王强,2026-12-24",
        "填 表 人,蒋丽,审核人,王强,2026/12/24",
        "制表人（签字）：,蒋丽,联系电话：,0826-2345678,2026-12-24",
        "广安区民政局（盖章）,经办人：,蒋丽,王强,2026-12-24",
        "合计,,,12000",
        "合计,30,填表人：,蒋丽,2026-12-24",
    ):
        result = found(listed({}, below=line))
        assert (result.rows, result.errors, [each.line for each in result.remarks]) == (1, [], [3]), line


def test_a_case_whose_first_cell_reads_like_a_label_is_a_row():
    row = {"备注": "联系人：王强"} | LISTED
    rows = [row | {"身份证号": ""}, row | {"办件编号": ""}]
    result = found({"list.csv": as_csv(list(row), rows).encode()})
    assert (result.failed, result.remarks) == (2, [])


def test_two_exports_of_one_case_are_one_case_without_the_zeros_and_the_time():
    first = {"办件编号": "000106", "申请时间": "2026-12-20 10:00:00"}
    other = {"办件编号": "0106", "身份证号": "511602195007278013"}
    result = found(listed(first, {"办件编号": "106", "申请时间": "2026/12/20"}, other))
    assert ([each.number for each in result.running], result.left_out) == (["000106", "0106"], {"repeated": 1})
    assert {"106", "0106"} & set(result.running[0].aliases) == {"106"}


@pytest.mark.parametrize("since", [date(2024, 3, 15), datetime(2024, 3, 15, 9, 30), "2024-03-15 00:00:00"])  # noqa: DTZ001
def test_a_date_of_a_workbook_answers_a_question(since):
    row = LISTED | {"form.lived_here_since": since}
    (case,) = found({"list.xlsx": as_workbook([list(row), list(row.values())])}).running
    assert answers_of(case, [])["lived_here_since"] == "2024-03-15"


def test_a_result_finds_its_case_if_only_one_table_has_the_leading_zeros():
    files = listed({"办件编号": "000123", "办件状态": ""}, {"办件编号": "000124", "办件状态": ""})
    result = found(files | {"results.csv": "办件编号,办结时间\n123,2026-12-22\n7,2026-12-22\n".encode()})
    assert [each.number for each in result.running] == ["000124"]
    assert "results.csv:3: skipped: no case in the list has this project_no" in map(str, result.remarks)


def test_sheets_and_columns_that_are_not_imported_are_named():
    book = openpyxl.Workbook()
    for name, row in (("a", LISTED | {"科室": "一科"}), ("b", LISTED), ("c", dict(list(LISTED.items())[:3]))):
        sheet = book.create_sheet(name)
        sheet.append(list(row))
        sheet.append(list(row.values()))
    book["b"].sheet_state = "hidden"
    result = found({"x.xlsx": saved(book)})
    assert list(map(str, result.remarks)) == [
        "x.xlsx[a]: these columns are ignored: 科室",
        "x.xlsx[b]: skipped: this sheet is hidden",
    ]
    assert [each[:2] for each in result.errors] == [("x.xlsx[c]", 1)]


def test_hidden_cases_are_read_unless_skipped_and_a_hidden_result_still_ends_its_case():
    cases = [LISTED | {"办件编号": f"JZ000{number}", "办件状态": "已受理"} for number in range(1, 5)]
    files = {
        "list": with_marks(as_workbook([list(LISTED), *(list(row.values()) for row in cases)]), hidden=[2], struck=[3]),
        "results": with_marks(as_workbook([["办件编号", "办结时间"], ["JZ0003", "2026-12-22"]]), hidden=[2]),
    }
    marked = read(files.items(), Columns()).reviews["list"]["marked"]
    assert marked == [{"reason": "hidden", "lines": [2]}, {"reason": "struck", "lines": [3]}]
    assert [case.number for case in found(files).running] == ["JZ0001", "JZ0002", "JZ0004"]
    result = find_running(read(files.items(), Columns(), skips_marked=True), ItemMatcher(SHIPPED, Columns()), NOW)
    assert [case.number for case in result.running] == ["JZ0004"]
    assert {"list:2: skipped: hidden or filtered out", "list:3: skipped: struck through"} < set(
        map(str, result.remarks)
    )


def test_an_expected_end_ends_no_case_and_a_rounded_answer_is_refused():
    (case,) = found(listed({"办结时间（预计）": "2026-12-22", "form.current_address": "6.22202E+18"})).running
    errors = []
    answers_of(case, errors)
    assert errors == ["form.current_address: a spreadsheet has rounded this number; export it as text"]


def test_a_table_of_expected_ends_is_no_table_of_results():
    export = read([("plan.csv", "办件编号,办结时间（预计）\nJZ0001,2026-12-22".encode())], Columns())
    assert (export.rows, len(export.errors)) == ({}, 1)


def test_an_applicants_ditto_is_not_the_answer_of_the_applicant_above():
    (rows,) = read(listed({"通讯地址": "幸福路1号"}, {"通讯地址": "同上"}).items(), Columns()).rows.values()
    assert [row.values["address"] for row in rows] == ["幸福路1号", "同上"]


def test_too_many_rows_are_refused_before_any_is_interpreted(monkeypatch):
    monkeypatch.setattr(export_reader, "MAX_ROWS", 2)
    assert found(listed({}, {})).rows == 2
    monkeypatch.setattr(export_reader, "_cleaned", None)
    with pytest.raises(TooManyRows):
        found(listed({}, {}) | {"more.csv": listed({})["list.csv"]})


ANY_ROW = st.fixed_dictionaries(
    {"办件编号": st.sampled_from(["A1", "A2", "A3", "0004", "4", "A5", "", "5.1E+17", "合计"])},
    optional={
        "办件状态": st.sampled_from(["", "已办结", "不受理", "解除挂起", "待补正"]),
        "办结时间": st.sampled_from(["2026-12-22", "soon", *PLACEHOLDERS[:3]]),
        "申请时间": st.sampled_from(["2026-12-21", "/", "2030-01-01"]),
        "身份证号": st.sampled_from(["", "911101085923662400"]),
        "事项名称": st.just("养犬登记"),
        "同步类型": st.sampled_from(["U", "D"]),
        "同步时间": st.sampled_from(["2026-12-21", "2026-12-22"]),
    },
)


@pytest.mark.slow
@settings(max_examples=100, deadline=None)
@given(st.lists(ANY_ROW, min_size=1, max_size=8), st.sampled_from(["", "x,y"]), st.sampled_from(["2026-12-21", "soon"]))
@example([{"办件编号": "合计", "申请时间": "/", "身份证号": ""}], "x,y", "2026-12-21")
def test_every_row_is_imported_or_reported_and_the_counts_add_up(rows, broken, paused):
    others = {
        "results.csv": "办件编号,办结时间\nA2,2026-12-22\n".encode(),
        "pauses.csv": f"办件编号,特别程序开始时间\nA3,{paused}\n".encode(),
    }
    result = found(listed(*rows, below=broken) | others)
    running = [case.row.line for case in result.running]
    remarks = [each for each in result.remarks if each.file == "list.csv" and each.line]
    left_out = [each.line for each in remarks if FOOTER not in each.reason]
    failed = {each.line for each in result.errors if each.file == "list.csv"}
    # these are reported, but are no cases: totals, and broken lines of a file that has no case at all
    footers = [each.line for each in remarks if FOOTER in each.reason]
    orphans = [each.line for each in result.orphan_errors if each.file == "list.csv" and each.line]
    assert all(rows[line - 2]["办件编号"] == "合计" for line in footers)
    assert not orphans or len(footers) == len(rows)
    assert sorted([*running, *left_out, *failed, *footers, *orphans]) == list(range(2, 2 + len(rows) + bool(broken)))
    assert (result.left_out.total(), result.failed) == (len(left_out), len(failed))
    assert result.rows == len(running) + len(left_out) + len(failed)


def test_files_are_found_by_the_number_of_their_case_and_the_name_of_their_document(tmp_path):
    expected = {
        "A-1.jpg": "photo",
        "A-1_身份证照片.jpg": "identity-card",
        "A-1/一寸照片.png": "photo",
        "A-1/身份证/2.jpg": "identity-card",
        "A-1/ground-proof-2.pdf": "ground-proof",
        "A-1/材料3.pdf": "ground-proof",
        "A-1/其他.pdf": None,
    }
    for name in (*expected, "A-1-2.jpg", "A-1/Thumbs.db"):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).touch()
    folder, item = attachment_folders.read_folder(tmp_path, {"A/1"}), SHIPPED.get("residence-permit")
    documents = {
        each.path: attachment_folders.find_document(item, each.label, {"材料3": "ground-proof"})
        for each in folder.files["A/1"]
    }
    assert {
        str(path.relative_to(tmp_path)): getattr(each, "code", None) for path, each in documents.items()
    } == expected
    assert folder.others == [tmp_path / "A-1-2.jpg"]


def test_the_guide_has_every_known_column_and_word_with_a_negation():
    guide = (ROOT / "docs/operate/connect/case-import.md").read_text()
    columns = [name for table in COLUMNS.values() for column, names in table.items() for name in (column, *names)]
    assert [
        each for each in (*columns, *(word for words in NEGATED.values() for word in words)) if each not in guide
    ] == []
