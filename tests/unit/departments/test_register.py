"""`onehall-register check` against the sample register, and the validators that it shares with the platform."""

import json
import runpy
from dataclasses import asdict, replace
from datetime import UTC, datetime

import pytest
from click.testing import CliRunner

from onehall.contracts.records import documents
from onehall.contracts.records.protocol import (
    Holder,
    InvalidResponse,
    Period,
    RecordRequest,
    WrongHolder,
    read_response,
)
from onehall.contracts.records.record_type import InvalidRecordType, parse_type, shipped_types
from onehall.departments.register.__main__ import main
from onehall.departments.register.sample import create_server, invent_document, invent_record
from services.cases.catalogue.document_kinds import shipped_types as document_types
from services.cases.catalogue.evidence_kinds import all_kinds
from services.cases.catalogue.registry_kinds import is_listed, list_holder_keys
from tests.support.fakes.record_register import SECRET, SampleRegister
from tests.support.repository import ROOT

FUND = shipped_types()["provident-fund"]
REQUEST = RecordRequest(FUND, Holder("passport", "DEU C01X00T47", "Ann"), Period("2020-01", "2020-03"), "check")


@pytest.fixture
def register():
    with SampleRegister() as register:
        yield register


def check(url, *options, secret=SECRET, command="check"):
    result = CliRunner().invoke(main, [command, url, *options], env={"ONEHALL_REGISTER_SECRET": secret})
    return result.exit_code, result.output


@pytest.mark.parametrize("record_type", shipped_types())
def test_the_sample_passes(register, record_type):
    code, output = check(register.url, "--type", record_type)
    assert code == 0, output


@pytest.mark.parametrize("folder", ["docs", "docs/zh-Hans"])
def test_the_function_in_the_guide_passes_and_the_guide_leads_to_the_fields(register, folder):
    guide = (ROOT / folder / "integrate/record-register.md").read_text()
    module = runpy.run_path(str(ROOT / "docs/integrate/my_records.py"))
    register.server.find_record = module["find_record"]
    code, output = check(register.url)
    assert code == 0, output
    assert "onehall/contracts/records/shipped.json)" in guide
    assert [code for code in shipped_types() if f"`{code}`" not in guide] == []


def test_each_faulty_field_is_named_once_without_its_value(register):
    def change(body):
        body.update(result="provided", as_of="yesterday", fields={"status": "private", "emploer": "private"})
        for row in body.get("rows", ()):
            row["base"] = 6000.0

    register.change = change
    register.server.is_valid_token = lambda token: True
    code, output = check(register.url)
    assert code == 1
    for part in ("as_of:", "fields.status:", "fields.emploer:", "rows[0].base:", "expected 401", "send 404"):
        assert part in output
    assert "rows[1]" not in output
    assert "private" not in output


def test_bad_arguments_get_advice(register):
    assert "check the URL, the client id and the secret" in check(register.url, secret="wrong")[1]
    assert "ONEHALL_REGISTER_SECRET" in check(register.url, secret="")[1]
    assert "provident-fund" in check(register.url, "--type", "fund")[1]
    assert "https://" in check("register")[1]
    assert "got not-found" in check(register.url, "--number", "0000001")[1]


@pytest.mark.parametrize(
    ("change", "path"),
    [
        ({"result": []}, "result"),
        ({"result": "not-found"}, "status"),
        ({"holder": None}, "holder"),
        ({"period": None}, "period"),
        ({"as_of": "2020-01-01T00:00:00"}, "as_of"),
        ({"as_of": "2199-01-01T00:00:00Z"}, "as_of"),
        ({"area": " "}, "area"),
        ({"area": "\u202e001"}, "area"),
        ({"area": "\ud800"}, "area"),
        ({"fields": {}}, "fields.account"),
        ({"rows": None}, "rows"),
        ({"rows": [None]}, "rows[0]"),
        ({"rows": [{"date": "2020-02-30"}]}, "rows[0].date"),
        ({"rows": [{"date": "2020-04-01"}]}, "rows[0].date"),
        ({"rows": [{"date": "2020-01-01", "amount": "1,440"}]}, "rows[0].amount"),
    ],
)
def test_an_invalid_response_names_the_field(change, path):
    body = json.dumps(invent_record(REQUEST.to_body()) | change).encode()
    with pytest.raises(InvalidResponse) as raised:
        read_response(REQUEST, 200, body, datetime.now(UTC))
    assert raised.value.args[0].startswith(f"{path}: ")


def test_the_sample_refuses_an_async_function():
    async def find_record(request):
        return invent_record(request)

    with pytest.raises(TypeError, match="find_record"):
        create_server("127.0.0.1", 0, "onehall", SECRET, find_record).server_close()


def test_the_404_of_a_wrong_url_is_not_a_missing_record():
    with pytest.raises(InvalidResponse):
        read_response(REQUEST, 404, b"<h1>Not Found</h1>", datetime.now(UTC))


def test_a_wrong_value_anywhere_in_a_type_names_its_key():
    described = json.loads(json.dumps(asdict(FUND)))
    assert parse_type(described) == FUND
    for wrong in (-1, [[]], {"a": 1}, "\n"):
        for key in (*described, "unknown"):
            with pytest.raises(InvalidRecordType, match=key):
                parse_type(described | {key: wrong})
        for key in described["fields"][1]:
            with pytest.raises(InvalidRecordType, match=key):
                parse_type(described | {"fields": [described["fields"][1] | {key: wrong}]})


def read_about(kind, asked, answered):
    request = replace(REQUEST, holder=Holder(kind, asked, "Ann"))
    body = invent_record(REQUEST.to_body()) | {"holder": asdict(Holder(kind, answered, "Ann"))}
    return read_response(request, 200, json.dumps(body).encode(), datetime.now(UTC))


@pytest.mark.parametrize(
    ("kind", "asked", "answered"),
    [
        ("id_number", "11010519491231002X", " 11010519491231002x"),
        ("id_number", "11010519491231002X", "110105 19491231 002Ｘ"),
        ("id_number", "11010519491231002X", "11010519491231002×"),
        ("id_number", "11010519491231002X", "110105491231002"),
        ("home_return_permit", "H12345678", "h1234567801"),
        ("taiwan_permit", "12345678", "1234567801(B)"),
        ("passport", "DEU C01X00T47", "D/c01x00t47"),
    ],
)
def test_a_register_may_spell_the_holders_number_in_its_own_way(kind, asked, answered):
    assert read_about(kind, asked, answered).values == read_about(kind, asked, asked).values


@pytest.mark.parametrize(
    ("kind", "asked", "answered"),
    [
        ("id_number", "11010519491231002X", "110105491231003"),
        ("id_number", "110105204912310026", "110105491231002"),
        ("id_number", "999999199001010016", ""),
        ("passport", "DEU C01X00T47", "FRA C01X00T47"),
        ("passport", "DEU C01X00T47", "C01X00T47"),
    ],
)
def test_another_number_is_another_holder(kind, asked, answered):
    with pytest.raises(WrongHolder):
        read_about(kind, asked, answered)


def check_documents(register, document_type, *options):
    return check(register.url, "--type", document_type, *options, command="check-documents")


@pytest.mark.parametrize(
    "options",
    [
        ["cn-driving-licence"],
        ["household-register"],
        ["cn-property-certificate", "--list"],
        ["pond-licence", "--list", "--company", "--number=91511602MA0000000X"],
    ],
)
def test_the_samples_documents_and_lists_pass(register, options):
    code, output = check_documents(register, *options)
    assert code == 0, output


@pytest.mark.parametrize("folder", ["docs", "docs/zh-Hans"])
def test_the_library_in_the_guide_passes_and_the_guide_leads_to_the_facts(register, folder):
    guide = (ROOT / folder / "integrate/document-library.md").read_text()
    module = runpy.run_path(str(ROOT / "docs/integrate/my_documents.py"))
    register.server.find_document = module["find_document"]
    code, output = check_documents(register, "cn-property-certificate", "--list")
    assert code == 0, output
    assert "onehall/contracts/records/document_facts.json)" in guide
    (example,) = documents.list_facts("cn-driving-licence")
    assert f"`{example.name}`" in guide


def test_the_checker_knows_the_fields_of_every_type_that_a_library_gives():
    fetched = {code for code in document_types() if list_holder_keys(code)}
    assert set(filter(is_listed, fetched)) <= documents.shipped_facts().keys() <= fetched
    for code in fetched & all_kinds().keys():
        assert documents.OWN_FIELDS[code] == tuple(all_kinds()[code].fields) == all_kinds()[code].required


def test_what_would_be_dropped_from_a_list_is_named_without_its_value(register):
    def find(request):
        response = invent_document(request | {"keys": {"id_number": "999999199001010016"}})
        first, second = response["documents"]
        first["holder_number"] = "private"
        second["fields"]["locaton"] = second["fields"].pop("location")
        return response

    register.server.find_document = find
    code, output = check_documents(register, "cn-property-certificate", "--list")
    assert code == 1
    for part in ("documents[0].holder_number:", "the officer needs location", "fields.locaton:", "send 404"):
        assert part in output
    assert "private" not in output
    assert "思源路" not in output


@pytest.mark.parametrize(
    "change",
    [
        {"further": [{"label": "x", "value": "y"}] * 11},
        {"further": [{"label": "x" * 41, "value": "y"}]},
        {"further": ["x"]},
        {"further": False},
        {"valid_until": 0},
        {"valid_until": "soon"},
        {"fields": {"certificate_number": 7}},
        {"holder_number": 7},
    ],
)
def test_a_faulty_entry_spoils_its_list(change):
    number = "999999199001010016"
    entry, _ = invent_document({"kind": "own", "keys": {"id_number": number}, "accepts_list": True})["documents"]
    assert documents.read_list("own", number, [entry | {"holder_number": "999999900101001"}]).documents
    with pytest.raises(InvalidResponse, match=next(iter(change))):
        documents.read_list("own", number, [entry | change])


@pytest.mark.parametrize("value", ["false", 1, []])
def test_invented_is_true_or_false(value):
    payload = invent_record(REQUEST.to_body()) | {"invented": value}
    with pytest.raises(InvalidResponse, match="invented: send true or false"):
        read_response(REQUEST, 200, json.dumps(payload).encode(), datetime.now(UTC))


@pytest.mark.parametrize("change", [{"holder_number": 7}, {"holder_number": False}, {"valid_until": 0}])
def test_the_checker_refuses_a_documents_value_of_another_type(register, change):
    register.server.find_document = lambda request: invent_document(request) | change
    code, output = check_documents(register, "cn-driving-licence")
    assert code == 1
    assert f"{next(iter(change))}: send a string" in output
