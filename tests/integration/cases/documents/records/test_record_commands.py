"""`onehall registry` for registers of records, record types and proofs."""

import json
import re
from functools import partial

import pytest

from cli.common import city_context
from onehall.contracts.city import empty_directory
from tests.support.cases.records import FUND, SOCIAL
from tests.support.factories.encryption_keys import KEY
from tests.support.fakes.record_register import SECRET
from tests.support.repository import ROOT
from tests.support.servers.command_line import call_command


@pytest.fixture
def run(cases_database):
    environment = {
        "ONEHALL_ENVIRONMENT": "local",
        "ONEHALL_BASE_URL": "http://127.0.0.1:1",
        "ONEHALL_CASES_KEY": KEY,
        "ONEHALL_CASES_DATABASE_URL": cases_database.url,
        "ONEHALL_EVIDENCE_SECRETS": f"fund={SECRET}",
    }
    return partial(call_command, environment, "registry")


def test_a_city_connects_the_type_from_the_manual(person, register, run, tmp_path):
    manual = (ROOT / "docs/operate/connect/records.md").read_text()
    file = tmp_path / "type.yaml"
    file.write_text(re.search("```yaml\n(.*?)```", manual, re.DOTALL)[1])
    assert [run("record-type", str(file))[1] for _ in range(2)] == ["pension-payments is stored as version 1\n"] * 2
    assert run("add", "fund", "--owner", "civil-affairs", "--url", register.url, "--record", "pension-payments")[0] == 0
    assert run("check", "fund")[0] == 0
    assert '"register": "fund"' in run("record-types")[1]

    def provide(body):
        request = register.requests[-1]
        body.update(result="provided", holder=request["keys"], period=request["period"], area="示例市")
        body.update(
            as_of=person.now.isoformat(), fields={"status": "paid"}, rows=[{"month": request["period"]["last"]}]
        )

    register.change = provide
    proof = person.call("issue_proof", person.look_up("pension-payments")["id"], True)
    changed = json.loads(run("record-types", "pension-payments")[1])
    changed["columns"].pop()
    file.write_text(json.dumps(changed))
    assert "version 2" in run("record-type", str(file))[1]
    assert len(person.look_up("pension-payments")["record"]["columns"]) == 1
    assert person.call("get_proof", proof["id"]) == proof

    assert run("revoke-proof", proof["number"])[0] == 0
    assert person.call("get_verification", proof["code"])["status"] == "revoked"
    assert "no such proof" in run("revoke-proof", "ZM1")[2]
    file.write_text("code: Wrong")
    assert "code: write small letters" in run("record-type", str(file))[2]


def test_the_owner_may_be_given_by_name(person, register, run, monkeypatch):
    department = {"code": "fund-6fb3a7", "name": {"zh-Hans": "公积金中心"}}
    city = {"directory": empty_directory() | {"departments": [department]}}
    monkeypatch.setattr(city_context, "current_city", lambda: city)
    _, output, errors = run("add", "fund", "--owner", "公积金中心", "--url", register.url, "--record", FUND)
    assert '"owner": "fund-6fb3a7"' in output, errors


def test_a_wrong_connection_changes_nothing(person, register, run):
    add = partial(run, "add", "--owner", "civil-affairs", "--url", register.url)
    before = run("list")[1]
    assert "has this type already" in add("fund", "--record", SOCIAL)[2]
    assert FUND in add("fund", "--record", "fund")[2]
    assert "civil-affairs" in add("fund", "--record", FUND, "--owner", "nobody")[2]
    assert "six digits" in add("fund", "--record", FUND, "--region", "east")[2]
    assert "separate entries" in add("social", "--kind", "birth-medical-certificate")[2]
    assert "'--kind' or '--record'" in add("fund")[2]
    assert run("list")[1] == before
