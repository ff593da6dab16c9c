"""What the previous release cannot handle is published only after `onehall upgrade finish`."""

import json
import uuid
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from chassis.diagnostics import process_status
from chassis.diagnostics.process_status import ProcessStatus
from chassis.diagnostics.table_checks import find_unfinished_upgrade
from cli.common import unfinished_upgrade
from onehall.contracts.release import PREVIOUS, VERSION
from services.cases.catalogue import backward_compatibility, publishing, yaml_loader
from services.cases.catalogue.source import joint_proposal
from services.cases.catalogue.source.file_validation import check_files
from services.cases.catalogue.validation import formula_checks
from services.cases.core.partners import store as partners
from services.cases.core.partners.domain import FilingAgreement
from services.cases.diagnostics import doubtful_formulas, unchosen_audiences
from tests.support.diagnostics import find_in, find_in_catalogue
from tests.support.factories.encryption_keys import KEY
from tests.support.servers.command_line import call_command

ROWS = "asks: {家庭: {members: {title: 成员, rows: {name: 成员姓名}}}}"
NEW_FEATURES = [
    ROWS,
    "asks: {用途: {since: {title: 起始月份, kind: month}}}",
    "asks: {用途: {card: {title: 卡号, kind: bank-card}}}",
    "steps: [初审, {name: 复审, another_officer: true}]",
]
NEW_KEYS = backward_compatibility.NewKeys(
    of_item=("steps.another_officer",), of_question=("items",), formats=("bank-card",), kinds=("month",)
)
"""The tests pretend that this release has brought them."""
SITUATION = (
    "asks: {情形: {why: {title: 情形, choices: [新办, 补办]}}}\ndocuments: {notice: {name: 声明, if: {why: 补办}}}"
)
CURRENT = ProcessStatus("cases", {"process": "cases", "version": VERSION})


@pytest.fixture
def onehall(cases_database, identity_database, rating_database, monkeypatch):
    environment = {
        "ONEHALL_ENVIRONMENT": "local",
        "ONEHALL_BASE_URL": "http://localhost:8000",
        "ONEHALL_COOKIE_KEY": KEY,
        "ONEHALL_CASES_DATABASE_URL": cases_database.url,
        "ONEHALL_IDENTITY_DATABASE_URL": identity_database.url,
        "ONEHALL_RATING_DATABASE_URL": rating_database.url,
    }
    for name, value in environment.items():
        monkeypatch.setenv(name, value)
    monkeypatch.setattr(process_status, "poll_all", lambda: [CURRENT])
    return lambda *arguments: call_command({}, *map(str, arguments))


@pytest.fixture
def unfinished(cases_database, monkeypatch):
    monkeypatch.setitem(backward_compatibility.NEW_KEYS, VERSION, NEW_KEYS)
    with cases_database.transaction() as session:
        session.execute(text("UPDATE finished_releases SET version = :version"), {"version": PREVIOUS})
    yield
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM finished_releases WHERE version <> :version"), {"version": PREVIOUS})
        session.execute(text("UPDATE finished_releases SET version = :version"), {"version": VERSION})


def write_source(folder, more, code=None):
    path = folder / f"{code or 's' + uuid.uuid4().hex[:8]}.yaml"
    head = (
        f"code: {path.stem}\nname: 认养绿地\ndepartment: parks\nregion: 511602\npromised_days: 9\nstatutory_days: 20\n"
    )
    path.write_text(head + more, encoding="utf-8")
    return path


def test_a_new_database_starts_finished(onehall, cases_database, tmp_path):
    assert find_in(cases_database, find_unfinished_upgrade) == []
    assert "finished already" in onehall("upgrade", "finish")[1]
    assert onehall("catalogue", "publish", write_source(tmp_path, ROWS))[0] == 0


def test_new_features_wait_for_the_end_of_the_upgrade(onehall, cases_database, unfinished, tmp_path):
    paths = [write_source(tmp_path, each) for each in NEW_FEATURES]
    for command in ("check", "publish"):
        status, _, errors = onehall("catalogue", command, *paths)
        assert (status, errors.count("onehall upgrade finish")) == (2, len(paths)), errors
    assert onehall("catalogue", "publish", write_source(tmp_path, SITUATION))[0] == 0
    assert [each.to_line().next for each in find_in(cases_database, find_unfinished_upgrade)] == [
        "onehall upgrade finish"
    ]

    assert "cannot roll back" in onehall("upgrade", "finish")[1]
    assert find_in(cases_database, find_unfinished_upgrade) == []
    assert onehall("catalogue", "publish", *paths)[1].startswith(f"{len(paths)} new")


def test_the_settings_of_0_8_finish_all_but_rating(onehall, cases_database, unfinished, monkeypatch):
    monkeypatch.delenv("ONEHALL_RATING_DATABASE_URL")
    for outcome in ("is finished.", "finished already"):
        status, output, errors = onehall("upgrade", "finish")
        assert (status, outcome in output, "ONEHALL_RATING_DATABASE_URL" in errors) == (0, True, True)
    assert find_in(cases_database, find_unfinished_upgrade) == []


def test_what_older_releases_have_brought_does_not_wait(onehall, unfinished, tmp_path):
    path = write_source(tmp_path, "audience: any\nasks: {证件: {passport: {title: 护照, identifies: true}}}")
    assert onehall("catalogue", "publish", path)[0] == 0


def test_a_key_waits_only_for_its_own_release(onehall, monkeypatch, tmp_path):
    future = backward_compatibility.NewKeys(of_item=("keywords", "result.valid_months"), of_question=("x-public",))
    monkeypatch.setitem(backward_compatibility.NEW_KEYS, "99.0.0", future)
    question = "{tree: {title: 树种, public: true}}"
    uses = (
        "keywords: [绿地]",
        "result: {name: 决定书, valid_months: 12}",
        f"asks: {{树木: {{trees: {{title: 树木, rows: {question}}}}}}}",
        f"steps: [{{name: 勘查, asks: {question}}}, 审核]",
        f"result: {{name: 决定书, asks: {question}}}",
    )
    status, _, errors = onehall("catalogue", "publish", *(write_source(tmp_path, use) for use in uses))
    assert (status, errors.count("onehall upgrade finish")) == (2, len(uses)), errors
    assert onehall("catalogue", "publish", write_source(tmp_path, ROWS))[0] == 0


@pytest.mark.parametrize("status", [{"process": "gateway", "commit": "761f833"}, None], ids=["older", "frozen"])
def test_one_process_that_may_be_older_prevents_it(onehall, unfinished, monkeypatch, status):
    monkeypatch.setattr(process_status, "poll_all", lambda: [CURRENT, ProcessStatus("gateway", status)])
    code, _, errors = onehall("upgrade", "finish")
    assert (code, ": gateway." in errors) == (2, True)
    assert unfinished_upgrade.list_unfinished_services() == ["cases"]


def test_a_waiting_shipped_item_does_not_hold_back_the_others(cases_database, unfinished, tmp_path):
    paths = [write_source(tmp_path, each) for each in (ROWS, SITUATION)]
    descriptions = check_files(paths, yaml_loader.read_shipped()).descriptions
    with cases_database.transaction() as session:
        assert publishing.seed(session, descriptions, datetime.now(UTC)).codes == [paths[1].stem]


def test_an_item_that_other_systems_use_gets_a_warning_before_it_gains_an_array(onehall, cases_database, tmp_path):
    onehall("catalogue", "publish", write_source(tmp_path, "", "adoption"))
    path, now = write_source(tmp_path, ROWS, "adoption"), datetime.now(UTC)
    assert "array" not in onehall("catalogue", "check", path)[2].replace(str(tmp_path), "")
    with cases_database.transaction() as session:
        partners.add(session, FilingAgreement("post", "1", {}, ("adoption",), now + timedelta(days=1)), now)
        session.execute(text("INSERT INTO system_choices VALUES ('adoption', 'parks-system')"))
    warned = ["parks-system, post" in onehall("catalogue", each, path)[2] for each in ("check", "publish", "check")]
    assert warned == [True, True, False]


def test_a_released_formula_that_mixes_units_is_named_and_gets_no_new_version(
    onehall, cases_database, monkeypatch, tmp_path
):
    asks = "asks:\n 金额:\n  spent: {title: 投入, kind: amount, unit: 万元}\n"
    asks += "  aid:\n   title: 补贴\n   kind: amount\n   product: [spent, 0.1]\n"
    path = write_source(tmp_path, asks, "mixed")
    assert "convert_units" in onehall("catalogue", "publish", path)[2]
    assert find_in_catalogue(cases_database, doubtful_formulas.find) == []
    with monkeypatch.context() as previous_release:
        previous_release.setattr(formula_checks, "list_errors", lambda _: [])
        assert onehall("catalogue", "publish", path)[0] == 0
    (finding,) = find_in_catalogue(cases_database, doubtful_formulas.find)
    assert (finding.code, finding.values["items"]) == ("formulas-mix-units", "mixed (补贴)")

    assert onehall("catalogue", "publish", path)[0] == 0
    assert onehall("catalogue", "close", "mixed")[0] == 0
    status, _, errors = onehall("catalogue", "publish", write_source(tmp_path, asks + "fee: 5", "mixed"))
    assert (status, "convert_units" in errors) == (2, True)
    assert onehall("catalogue", "publish", write_source(tmp_path, asks + "   convert_units: true", "mixed"))[0] == 0
    assert find_in_catalogue(cases_database, doubtful_formulas.find) == []


def test_doctor_names_what_refuses_companies_only_by_default(onehall, cases_database, monkeypatch, tmp_path):
    def publish(code, keys):
        status, _, errors = onehall("catalogue", "publish", write_source(tmp_path, keys, code))
        assert status == 0, errors

    publish("unchosen", "documents: {licence: 营业执照}")
    publish("chosen", "documents: {licence: 营业执照}\naudience: individual")
    publish("sign", "audience: any")
    publish("drain", "audience: any")
    publish("plain", "")
    bundle = {"name": "一件事", "summary": "一起办。", "department": "civil-affairs", "region": "511602"}
    bundle |= {"code": "both", "parts": [{"item": "sign"}, {"item": "drain"}]}
    path = tmp_path / "both.yaml"
    path.write_text(json.dumps(bundle))
    with monkeypatch.context() as previous_release:
        previous_release.setattr(joint_proposal, "_derive_audience", lambda *_: "individual")
        assert onehall("catalogue", "publish", path)[0] == 0
    assert [finding.values["items"] for finding in find_in_catalogue(cases_database, unchosen_audiences.find)] == [
        "both, unchosen"
    ]
    assert onehall("catalogue", "publish", path)[0] == 0
    assert [finding.values["items"] for finding in find_in_catalogue(cases_database, unchosen_audiences.find)] == [
        "unchosen"
    ]
