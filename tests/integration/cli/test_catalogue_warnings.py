"""The commands and `doctor` warn of published items that may break a client, miscalculate or refuse companies."""

import json
import uuid
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from services.cases.catalogue.source import joint_proposal
from services.cases.catalogue.validation import formula_checks
from services.cases.core.partners import store as partners
from services.cases.core.partners.domain import FilingAgreement
from services.cases.diagnostics import doubtful_formulas, unchosen_audiences
from tests.support.diagnostics import find_in_catalogue
from tests.support.factories.encryption_keys import KEY
from tests.support.servers.command_line import call_command

ROWS = "asks: {家庭: {members: {title: 成员, rows: {name: 成员姓名}}}}"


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
    return lambda *arguments: call_command({}, *map(str, arguments))


def write_source(folder, more, code=None):
    path = folder / f"{code or 's' + uuid.uuid4().hex[:8]}.yaml"
    head = (
        f"code: {path.stem}\nname: 认养绿地\ndepartment: parks\nregion: 511602\npromised_days: 9\nstatutory_days: 20\n"
    )
    path.write_text(head + more, encoding="utf-8")
    return path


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
