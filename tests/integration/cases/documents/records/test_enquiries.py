"""A register's record reaches its person, and nothing else that a register does looks like a record."""

import asyncio
from contextlib import asynccontextmanager
from dataclasses import replace

import pytest

from chassis.domain.working_days import day_of
from onehall.contracts.actors import Actor
from onehall.contracts.errors import ActionNotAllowed, InvalidInput, NotFound, NotPermitted, TooManyAttempts
from onehall.contracts.records import protocol
from services.cases.documents.records import enquiries, enquiry_store
from tests.support.cases.driver import OFFICER, LiveDriver
from tests.support.cases.records import FUND, MEDICAL, OPERATOR, SOCIAL
from tests.support.checks.sql_counter import counting
from tests.support.fakes.record_register import SampleRegister
from tests.support.servers.processes import SLOW

LONG_NAME = "某" * 200


@pytest.mark.parametrize("record_type", [SOCIAL, FUND, MEDICAL])
def test_a_person_sees_their_record_for_ten_minutes(person, register, record_type):
    person.connect("social", register.url, record_type)
    enquiry = person.look_up(record_type)
    record = enquiry["record"]
    assert (enquiry["status"], enquiry["can_issue_proof"], record["is_invented"]) == ("provided", True, True)
    assert record["document_number"] == "*" * 14 + person.number[-4:]
    [request] = register.requests
    assert request["keys"] == {"document_kind": "id_number", "document_number": person.number, "name": "陈大山"}
    assert request["period"] == record["period"]
    assert person.sql("SELECT 1 FROM outbox WHERE body ~ :who", who=person.citizen.subject) == []
    [stored] = person.sql("SELECT content FROM record_enquiries")
    assert person.number.encode() not in bytes(stored)
    assert person.sql("SELECT relpersistence FROM pg_class WHERE oid = 'record_enquiries'::regclass") == ["u"]

    person.later(minutes=10)
    with pytest.raises(NotFound):
        person.read(enquiry)
    person.call("expire_enquiries")
    assert person.sql("SELECT id FROM record_enquiries") == []


def test_a_city_pays_for_tiles_only_once_it_has_a_register(person, register):
    person.sql("UPDATE registries SET ended_at = now() WHERE name = 'social'")
    live = LiveDriver(person.database)
    live.call("get_guide")
    with counting(person.database) as statements:
        live.call("get_guide")
        live.call("get_offered_at", "kiosk")
    assert list(statements) == []
    person.connect("fund", register.url, FUND)
    live.refresh()
    assert [tile["type"] for tile in live.call("get_guide")["records"]] == [FUND]


def test_a_search_finds_only_connected_records(person, register):
    def search(words):
        found = person.call("list_items", words, cards={"district": ""})
        return [tile["type"] for each in found["elsewhere"] for tile in each["records"]]

    assert search("公积金余额") == []
    person.connect("fund", register.url, FUND)
    assert search("公积金余额") == [FUND]
    assert search("社保证明") == [SOCIAL]


def test_tiles_exist_only_for_connected_registers(person):
    assert [tile["type"] for tile in person.call("get_guide")["records"]] == [SOCIAL]
    assert "records" not in person.call("get_offered_at", "hall")
    person.switch_counter(True)
    assert "records" in person.call("get_offered_at", "hall")
    enquiry = person.look_up()
    person.sql("UPDATE registries SET ended_at = now() WHERE name = 'social'")
    assert "records" not in person.call("get_guide")
    for call in (person.ask, lambda: person.read(enquiry)):
        with pytest.raises(NotFound):
            call()


RESPONSES = {
    "another number": (lambda body: body["holder"].update(document_number="110101199003070011"), "failed"),
    "another name": (lambda body: body["holder"].update(name="李小河"), "failed"),
    "another period": (lambda body: body.update(period={"first": "2020-01", "last": "2020-02"}), "failed"),
    "a broken amount": (lambda body: body["rows"][0].update(base="李小河"), "failed"),
    "an error": (lambda body: 1 / 0, "failed"),
    "not found": (lambda body: body.update(result="not-found"), "not-found"),
    "needs the person": (lambda body: body.update(result="needs-citizen"), "needs-citizen"),
    "601 rows": (lambda body: body.update(rows=body["rows"][:1] * 601), "too-many-rows"),
    "400 KB": (lambda body: body.update(rows=[body["rows"][0] | {"employer": LONG_NAME}] * 600), "too-many-rows"),
}


@pytest.mark.parametrize("name", RESPONSES)
def test_an_unusable_response_gives_no_record_or_proof_and_does_not_trip_the_breaker(person, register, caplog, name):
    register.change, status = RESPONSES[name]
    enquiry = person.look_up()
    assert (enquiry["status"], enquiry["record"], enquiry["can_issue_proof"]) == (status, None, False)
    with pytest.raises(ActionNotAllowed):
        person.call("issue_proof", enquiry["id"], True)
    assert person.sql("SELECT content FROM record_enquiries") == [None]
    assert person.sql("SELECT failures FROM registries WHERE name = 'social'") == [0]
    assert not any(private in caplog.text for private in (person.number, "陈大山", "李小河", "110101199003070011"))
    assert "error in this program" not in caplog.text


def test_600_rows_markup_and_missing_values_arrive_unchanged(person, register):
    markup = '<script>alert(1)</script> #read("x")'

    def change(body):
        body["holder"]["name"] = "陳大山"
        body["rows"] = [body["rows"][0] | {"employer": markup, "base": None, "paid_by_person": " "}] * 600

    register.change = change
    rows = person.prove()["record"]["rows"]
    assert [row[2:] for row in rows] == [[markup, None, None, "960.00"]] * 600


def test_a_period_without_rows_is_shown_but_gives_no_proof(person):
    enquiry = person.look_up(period={"first": "2001-01", "last": "2001-12"})
    assert (enquiry["record"]["rows"], enquiry["can_issue_proof"]) == ([], False)
    with pytest.raises(ActionNotAllowed, match="no-rows"):
        person.call("issue_proof", enquiry["id"], True)


def test_a_bad_period_or_an_account_without_a_document_asks_nobody(person):
    for first, last in (("2020-13", "2020-01"), ("2020-02", "2020-01"), ("2000-01", "2020-01"), ("2099-01", "2099-02")):
        with pytest.raises(InvalidInput):
            person.ask(period={"first": first, "last": last})
    person.account["documents"] = []
    with pytest.raises(NotPermitted, match="no-document"):
        person.ask()
    assert person.send() == 0


def test_five_outages_pause_a_register_until_one_request_succeeds(person):
    for _ in range(5):
        assert person.ask()["status"] == "waiting"
        person.send(secret="wrong")
    assert person.ask()["status"] == "failed"
    described = person.describe_register()
    assert (described["state"], described["recent"]["failed"]) == ("paused", 6)
    person.later(seconds=11)
    for _ in range(6):
        person.ask()
    assert [person.send() for _ in range(3)] == [1, 4, 1]


@asynccontextmanager
async def running(worker):
    task = asyncio.create_task(worker.run())
    try:
        yield
    finally:
        worker.stop()
        await task
        await worker.close()


async def wait_until(condition):
    async with asyncio.timeout(SLOW):
        while not condition():
            await asyncio.sleep(0.01)


def test_a_hanging_register_gets_four_requests_from_all_replicas_and_delays_no_other(person, register):
    async def run():
        async with running(person.make_worker()), running(person.make_worker()):
            await wait_until(lambda: len(register.requests) >= 4)
            # nothing wakes the workers, as behind a transaction pooler
            other = person.ask(FUND)
            await wait_until(lambda: person.read(other)["status"] == "provided")
            assert len(register.requests) == 4
            person.later(seconds=15)
            register.released.set()

    register.released.clear()
    hanging = [person.ask() for _ in range(6)]
    with SampleRegister() as fund:
        person.connect("fund", fund.url, FUND)
        asyncio.run(run())
    assert [person.read(enquiry)["status"] for enquiry in hanging] == ["failed"] * 6
    person.call("expire_enquiries")
    figures = person.describe_register()["recent"]
    assert (figures["enquiries"], figures["failed"]) == (6, 6)


def test_a_timeout_fails_the_enquiry_and_counts_for_the_breaker(person, register, monkeypatch):
    monkeypatch.setattr(protocol, "TIMEOUT_SECONDS", 0.05)
    register.released.clear()
    assert person.look_up()["status"] == "failed"
    assert person.sql("SELECT failures FROM registries WHERE name = 'social'") == [1]


def test_a_full_queue_refuses_and_a_dead_workers_slot_is_freed(person, register, monkeypatch):
    monkeypatch.setattr(enquiries, "QUEUE_PER_SLOT", 2)
    person.connect("social", register.url, SOCIAL, max_requests=1)
    assert [person.ask()["status"] for _ in range(3)] == ["waiting", "waiting", "failed"]
    assert len(person.do(lambda tx: enquiry_store.claim(tx.session, ["social"], 9, tx.now))) == 1
    assert person.send() == 0
    person.later(seconds=15)
    assert person.look_up()["status"] == "provided"
    assert len(register.requests) == 1


def test_an_account_is_rate_limited(person):
    for _ in range(enquiries.ACCOUNT_LIMIT.burst):
        person.ask()
    with pytest.raises(TooManyAttempts):
        person.ask()


def test_enquiries_and_proofs_are_counted_apart_from_cases(person):
    described = person.describe_register()
    assert (described["state"], described["recent"]["mean_milliseconds"]) == ("unknown", None)
    month = f"{day_of(person.now):%Y-%m}"
    before = person.call("get_case_report", month, actor=OPERATOR)
    person.prove()
    person.look_up()
    counted = {"enquiries": 2, "provided": 2, "failed": 0, "proofs": 1}
    [own] = person.call("list_record_registers", actor=OFFICER)
    assert own["last_30_days"].items() >= counted.items()
    assert (own["state"], own["can_switch"]) == ("working", False)
    assert person.call("list_record_registers", actor=replace(OFFICER, department="police")) == []
    leader = Actor("lea", "web", roles=("leader",), leader_region="511600")
    assert person.call("get_case_report", month, actor=leader)["records"]["current"] == counted
    assert "records" not in person.call("get_case_report", month, "511602", actor=leader)
    assert person.call("get_case_report", month, actor=OPERATOR)["total"] == before["total"]
