"""Electronic seals on results: what the worker that requests them does with each response of a seal service. The
database is a real one, and the seal service is that of a local platform."""

import asyncio
import hashlib
import io
from concurrent.futures import ThreadPoolExecutor, wait
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from threading import Thread
from uuid import uuid4

import pytest
from pypdf import PdfReader
from sqlalchemy import text

from chassis.observability import dependency_health
from cli.local.fakes import certificate_authority, pdf_signing, seal_service
from gateway.files.store import FileStore
from gateway.files.upload_streaming import part_with
from gateway.official_seals import http_service, unsealed_pdf, worker
from gateway.official_seals.documents import OFD, UNSEALED_PART
from gateway.official_seals.service import NoAnswer, Sealed
from gateway.official_seals.worker import Sealer
from gateway.rpc.calls import Calls
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import ActionNotAllowed, NotFound, NotPermitted, ServiceUnavailable
from services.cases.core.second_officer.domain import UNDO_WINDOW
from services.cases.core.store import load_form
from services.cases.documents import refused_seals, seal_tasks
from services.cases.documents.attachments.domain import printed_in
from services.cases.documents.results import (
    abandoned_seals,
    official_seal_metrics,
    official_seal_store,
    official_seals,
    queries,
    withdrawn_seals,
)
from services.cases.documents.results import commands as result_commands
from services.cases.documents.results.domain import ERROR
from tests.support.cases.archive import Archive
from tests.support.cases.driver import CLERK, OFFICER, SUPERVISOR, Driver
from tests.support.cases.erasures import erase, find_key
from tests.support.cases.results import KEYS, ResultDriver
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import transaction
from tests.support.checks.pdf_signatures import checked
from tests.support.factories.encryption_keys import FILE_KEYS
from tests.support.factories.sample_files import picture
from tests.support.gateway.city import make_city, named
from tests.support.servers.processes import SLOW

pytestmark = pytest.mark.slow

SOON = UNDO_WINDOW + timedelta(seconds=1)
PDF = "application/pdf"


@pytest.fixture(scope="module")
def authority(tmp_path_factory):
    folder = tmp_path_factory.mktemp("seals")
    certificate_authority.create(folder)
    return folder


@pytest.fixture(autouse=True)
def stub_signatures():
    """A signature takes half a second, and the worker does not read it. Like a real one, this stub is appended to the
    document, and differs each time."""
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(pdf_signing, "seal", lambda document, *_: document + f"\n% seal {uuid4()}\n".encode())
        yield patch


@pytest.fixture
def real_signatures(stub_signatures):
    stub_signatures.undo()


@pytest.fixture
def service(authority):
    """The seal service of a local platform, as a server."""
    service = seal_service.SealService(authority)
    server = seal_service.make_server("127.0.0.1", 0, service)
    Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
    service.url = f"http://127.0.0.1:{server.server_port}"
    yield service
    server.shutdown()
    server.server_close()


class SealDriver(ResultDriver):
    """An office in a city with a seal service. `seal` does what the process `seals-cases` does in a moment. `later` is
    the time that has passed since the test began."""

    def __init__(self, database, service, folder):
        super().__init__(database)
        self.service = service
        self.store = FileStore(folder.as_uri(), keys=FILE_KEYS)
        self.later = timedelta()
        self.unreachable = ()

    def within(self, do, *args, actor=None, **more):
        with self.database.transaction() as session:
            by = {"actor": actor} if actor else {}
            tx = transaction(session, now=datetime.now(UTC) + self.later, has_seals=True, **by)
            return do(tx, *args, **more)

    def approve(self, item="residence-permit", **answers):
        number = self.file(item, **answers)
        # accepted before the city had a seal service, so that the only seal is the result's
        self.act(number, "accept", CLERK)
        self.hand_in_photo(number)
        self.within(act_as_staff, number, "approve", actor=OFFICER, note="because", versions="*")
        return number

    def hand_in_photo(self, number):
        """The worker prints the photo, so its bytes are in the store."""
        if not printed_in(self.call("get_case_file", number)["item"]):
            return
        content = picture("JPEG")
        digest = hashlib.sha256(content).hexdigest()
        file = self.call("begin_attachment", {"number": number}, "photo", "me.jpg", len(content))["id"]
        part = f"{0:012}-{0:016}"
        self.store.write(file, part, content)
        checked = {"media_type": "image/jpeg", "sha256": digest}
        self.call("receive_part", file, 0, part, len(content), True, checked)

    def decide(self, at):
        """Approve a case before the city had a seal service."""
        number = self.file()
        self.hand_in_photo(number)
        self.approve_anyway(number, at=at, action="accept_and_approve")
        return number

    async def handle_call(self, call):
        """Handle an RPC of the process, which makes it over HTTP."""
        if call.name in self.unreachable:
            raise ServiceUnavailable("cases")
        if call.method == "get_city":
            return make_city({"name": named("云川政务服务网")})
        return self.within(getattr(seal_tasks, call.method), *call.args, actor=call.actor)

    def seal(self, adapter=None):
        async def work():
            connected = adapter or http_service.connect(self.service.url, seal_service.SECRET)
            working = Sealer(Calls(self.handle_call), self.store, connected, "https://hall.example")
            working._planned_at = float("inf")
            await working.begin_due()
            await working.finish()
            await connected.close()

        asyncio.run(work())

    def download(self, number, language="zh-Hans", actor=None):
        return self.within(result_commands.download_result, KEYS, number, language, None, actor=actor or self.citizen)

    def sealed(self, number):
        """Return the sealed file of a result, or None."""
        sealed = self.download(number)["sealed"]
        return self.store.read(sealed["id"], part_with(sealed["sha256"])) if sealed else None

    def state(self, number, actor=None):
        return self.within(queries.get_result, number, None, actor=actor or self.citizen)["seal"]

    def row(self, number):
        return self.within(lambda tx: official_seal_store.find(tx.session, self.newest(number)[0].id))


@pytest.fixture
def city(cases_database, service, tmp_path):
    with cases_database.transaction() as session:
        session.execute(text("DELETE FROM result_seals"))
        session.execute(text("DELETE FROM abandoned_seals"))
        session.execute(text("DELETE FROM proof_seals"))
    return SealDriver(cases_database, service, tmp_path / "files")


@pytest.mark.usefixtures("real_signatures")
def test_a_result_is_sealed_when_its_approval_can_no_longer_be_undone_alone(city):
    number = city.approve()
    city.seal()
    assert city.state(number)["state"] == "awaited"
    assert not city.service.sealed

    city.later = SOON
    city.seal()
    assert city.state(number) == {"state": "sealed", "media_type": PDF, "fault": None}
    (made,) = city.service.sealed.values()
    assert city.sealed(number) == made
    # the document that was sent is not stored beside the sealed one
    assert city.store.read(city.row(number).id, UNSEALED_PART) is None


def test_the_first_download_lets_the_document_be_sealed_at_once(city):
    number = city.approve()
    for _ in range(40):
        # whoever waits may poll often
        found = city.within(official_seals.download_sealed, KEYS, number, None, actor=city.citizen)
        assert found is None
    city.seal()
    assert city.sealed(number)
    # other languages say that they are translations
    english = city.download(number, "en")
    assert (english["sealed"], english["has_seal"]) == (None, True)


def test_the_sealed_document_bears_the_name_of_the_platform(city):
    number = city.approve()
    city.later = SOON
    city.seal()
    assert "云川政务服务网" in PdfReader(io.BytesIO(city.sealed(number))).pages[0].extract_text()


def test_everybody_can_compare_the_sealed_document(city):
    number = city.approve()
    city.later = SOON
    city.seal()
    verified = city.verify(city.newest(number)[1].code, datetime.now(UTC))
    assert verified["documents"] == [{"language": "zh-Hans", "sha256": city.row(number).sha256}]


def test_a_result_from_before_the_seal_service_is_sealed_when_it_is_asked_for(city):
    number = city.decide(at=datetime.now(UTC) - timedelta(days=40))
    city.seal()
    assert city.state(number)["state"] == "on-request"
    city.download(number, "en")
    city.seal()
    assert city.sealed(number)


def test_newer_results_from_before_the_seal_service_are_sealed_by_themselves(city):
    at = datetime.now(UTC) - timedelta(days=29)
    number = city.decide(at=at)
    with city.database.transaction() as session:
        # not those of other tests
        official_seal_store.plan_others(session, at, at, datetime.now(UTC))
    city.seal()
    assert city.state(number)["state"] == "sealed"


def test_without_a_seal_service_no_seal_is_scheduled_or_shown(city):
    number = city.decide(at=datetime.now(UTC))
    assert city.row(number) is None
    assert city.read(number)["seal"] is None
    with pytest.raises(NotFound):
        city.do(official_seals.download_sealed, KEYS, number, None)


# What the seal service may do


def test_a_busy_service_is_retried_with_backoff_capped_at_an_hour(city):
    number = city.approve()
    city.service.mood = "busy"
    pauses = []
    city.later = SOON
    for _ in range(12):
        city.seal()
        with city.database.transaction() as session:
            next_at = session.execute(text("SELECT next_at FROM result_seals")).scalar_one()
        pauses.append(round((next_at - datetime.now(UTC) - city.later).total_seconds()))
        city.seal()  # too early
        city.later += timedelta(seconds=pauses[-1] + 1)
    # each is shorter by the time until it was read, so those of an hour have no order among them
    growing = [pause for pause in pauses if pause <= 3_200]
    assert pauses[: len(growing)] == sorted(growing)
    assert pauses[0] < 6
    assert 3_200 < pauses[-1] <= max(pauses) < 3_700
    assert dependency_health.statuses()[dependency_health.SEALS].fault == "status-503"

    city.service.mood = ""
    city.seal()
    assert city.sealed(number)


def test_a_timeout_of_the_service_is_retried(city, monkeypatch):
    monkeypatch.setattr(worker, "TIMEOUT_SECONDS", 0.05)

    class Late:
        async def seal(self, _):
            await asyncio.sleep(60)

        async def close(self): ...

    number = city.approve()
    city.later = SOON
    city.seal(Late())
    assert dependency_health.statuses()[dependency_health.SEALS].fault == "timeout"
    monkeypatch.undo()
    city.later += timedelta(seconds=10)
    city.seal()
    assert city.sealed(number)


def test_officers_and_operators_read_why_the_service_refuses(city):
    number = city.approve()
    city.service.mood = "refuses"
    city.later = SOON
    city.seal()
    assert city.state(number, OFFICER)["fault"] == seal_service.REFUSAL
    assert city.state(number) == {"state": "awaited", "media_type": None, "fault": None}
    measured = city.within(lambda tx: official_seal_store.measure(tx.session, tx.now))
    assert measured[1:] == (1, seal_service.REFUSAL)
    city.within(lambda tx: official_seal_metrics.measure(tx.session, tx.now + timedelta(hours=2)))
    assert official_seal_metrics.seal_oldest_seconds._value.get() > 7_000
    assert official_seal_metrics.seals_configured._value.get() == 1

    city.service.mood = ""
    city.later += timedelta(seconds=10)
    city.seal()
    assert city.state(number, OFFICER) == {"state": "sealed", "media_type": PDF, "fault": None}


def count_events(city, event_type):
    with city.database.transaction() as session:
        bodies = session.execute(text("SELECT CAST(body AS text) FROM outbox")).scalars().all()
    return sum(f'"{event_type}"' in body for body in bodies)


def test_a_refused_seal_is_reported_once_and_retried_daily_after_the_first_day(city):
    kinds = ("work.seal-refused", "work.seals-refused")
    before = [count_events(city, kind) for kind in kinds]
    numbers = [city.approve(), city.approve("elderly-card")]
    city.service.mood = "refuses"
    for hours in (1, 23, 26):
        city.later = timedelta(hours=hours)
        city.seal()
    assert [count_events(city, kind) for kind in kinds] == [before[0] + 2, before[1] + 1]

    city.service.mood = ""
    city.later = timedelta(hours=49)
    city.seal()
    assert {city.state(number)["state"] for number in numbers} == {"awaited"}
    city.later = timedelta(hours=51)
    city.seal()
    assert {city.state(number)["state"] for number in numbers} == {"sealed"}


def test_officers_and_operators_can_try_a_refused_seal_at_once(city):
    first, second = city.approve(), city.approve("elderly-card")
    city.service.mood = "refuses"
    for hours in (1, 26):
        city.later = timedelta(hours=hours)
        city.seal()
    city.service.mood = ""
    with pytest.raises(NotPermitted):
        city.within(refused_seals.retry_seal, first, actor=city.citizen)
    with pytest.raises(NotPermitted):
        city.within(refused_seals.retry_refused_seals, actor=OFFICER)

    city.within(refused_seals.retry_seal, first, actor=OFFICER)
    city.seal()
    assert (city.state(first)["state"], city.state(second)["state"]) == ("sealed", "awaited")
    city.within(refused_seals.retry_refused_seals, actor=Actor("otto", "web", roles=("operator",)))
    city.seal()
    assert city.state(second)["state"] == "sealed"


def test_a_refused_seal_counts_as_refused_until_its_retry_has_succeeded(city):
    def measure():
        return city.within(lambda tx: official_seal_store.measure(tx.session, tx.now))[1:]

    city.approve()
    city.service.mood = "refuses"
    city.later = SOON
    city.seal()
    city.within(refused_seals.retry_refused_seals, actor=Actor("otto", "web", roles=("operator",)))
    assert measure() == (1, None)
    city.service.mood = ""
    city.seal()
    assert measure() == (0, None)


def test_a_response_with_another_document_is_not_stored(city):
    number = city.approve()
    city.service.mood = "mixes-up"
    city.later = SOON
    city.seal()
    assert city.sealed(number) is None
    assert city.state(number, OFFICER)["fault"] == "another-document"


def test_an_asynchronous_service_gets_the_same_document_on_retry(city, monkeypatch):
    number = city.approve()
    city.service.mood = "needs-time"
    city.later = SOON
    city.seal()
    seal = city.row(number)
    assert seal.identifier == f"seal-{seal.id}"
    unsealed = city.store.read(seal.id, UNSEALED_PART)
    # a later release would make another document
    monkeypatch.setattr(unsealed_pdf, "render_result", None)
    city.later += timedelta(seconds=10)
    city.seal()
    assert city.sealed(number).startswith(unsealed)


def test_a_sealed_file_in_another_format_is_stored_unchanged(city):
    number = city.approve()
    city.service.mood = "makes-ofd"
    city.later = SOON
    city.seal()
    assert city.state(number)["media_type"] == OFD
    found = city.within(official_seals.download_sealed, KEYS, number, None, actor=city.citizen)["sealed"]
    assert city.store.read(found["id"], part_with(found["sha256"])).startswith(b"PK")


def test_the_first_stored_document_stays_if_the_service_responds_twice(city):
    number = city.approve()
    city.later = SOON
    city.service.mood = "forgets"
    first = []

    class Slow(http_service.HttpSealService):
        """While this response is in flight, another process gets one, too."""

        async def seal(self, document):
            response = await super().seal(document)
            if not first:
                first.append(response)
                city.later += seal_tasks.LEASE
                await asyncio.to_thread(city.seal)
                first.append(city.sealed(number))
            return response

    city.seal(Slow(http_service.connect(city.service.url, seal_service.SECRET)._http))
    assert first[0].file != first[1]
    assert city.sealed(number) == first[1]


def test_a_seal_that_could_not_be_recorded_is_retried_after_the_lease(city):
    number = city.approve()
    city.later = SOON
    city.service.mood = "forgets"
    city.unreachable = ("cases.save_sealed",)
    city.seal()
    assert city.sealed(number) is None

    city.unreachable = ()
    city.later += seal_tasks.LEASE
    city.seal()
    stored, seal = city.sealed(number), city.row(number)
    assert stored == city.service.sealed[seal.id]
    # nothing is left of the first attempt
    assert len(city.store._system.find(city.store._folder(seal.id))) == 1


# What ends a seal


def test_a_revocation_ends_downloads_at_once_and_is_retried_until_confirmed(city):
    number = city.approve()
    city.later = SOON
    city.seal()
    seal = city.row(number)
    city.service.mood = "busy"
    city.within(result_commands.revoke_result, number, "misused", "because", actor=SUPERVISOR)
    with pytest.raises(ActionNotAllowed):
        city.download(number)
    with pytest.raises(ActionNotAllowed):
        city.within(official_seals.download_sealed, KEYS, number, None, actor=city.citizen)
    city.seal()
    assert not city.service.withdrawn

    city.service.mood = ""
    city.later += timedelta(seconds=10)
    city.seal()
    assert city.service.withdrawn == {seal.id: "misused"}
    assert city.store.read(seal.id, part_with(seal.sha256)) == city.service.sealed[seal.id]
    city.service.withdrawn.clear()
    city.later += timedelta(days=2)
    city.seal()
    assert not city.service.withdrawn


def test_the_sealed_file_of_a_changed_result_is_kept(city):
    number = city.approve()
    city.later = SOON
    city.seal()
    seal = city.row(number)
    issued = city.sealed(number)
    extend = text("UPDATE results SET valid_until = '2040-01-31' WHERE number = :number")
    city.within(lambda tx: tx.session.execute(extend, {"number": number}))
    for _ in range(2):
        city.later += timedelta(seconds=10)
        city.seal()
    assert city.sealed(number) not in (None, issued)
    assert city.store.read(seal.id, part_with(seal.sha256)) == issued
    assert city.within(lambda tx: withdrawn_seals.load_digests(tx.session, [seal.id]))


@pytest.mark.parametrize("is_withdrawn", [True, False])
def test_an_erasure_removes_the_sealed_file_of_a_revoked_result(city, is_withdrawn):
    number = city.approve(current_address="王五家门口")
    city.later = SOON
    city.seal()
    seal = city.row(number)
    with Driver(city.database).transaction(OFFICER, datetime.now(UTC), asked_by=SUPERVISOR.subject) as tx:
        result_commands.revoke(tx, number, "error", "wrong address")
    city.later += timedelta(seconds=10)
    if is_withdrawn:
        city.seal()
    office = Driver(city.database).given(now=datetime.now(UTC))
    erase(office, number, find_key(office, number, "王五家门口"))
    city.seal()
    assert len(city.service.withdrawn) == 1
    assert not city.within(lambda tx: withdrawn_seals.load_digests(tx.session, [seal.id]))
    assert seal.id in office.call("take_unwanted", actor=SYSTEM)
    files = office.call("export_case", number, False, actor=OFFICER)["record"]["files"]
    assert [file["belongs_to"] for file in files] == ["photo"]


def test_a_worker_that_was_held_up_does_not_remove_the_kept_file(city):
    number = city.approve()
    city.later = SOON
    issued = []

    class Slow(http_service.HttpSealService):
        """While this response is in flight, another process stores the seal, and withdraws it."""

        async def seal(self, document):
            response = await super().seal(document)
            city.later += seal_tasks.LEASE
            await asyncio.to_thread(city.seal)
            issued.append((city.row(number), city.sealed(number)))
            city.within(result_commands.revoke_result, number, "misused", "because", actor=SUPERVISOR)
            await asyncio.to_thread(city.seal)
            city.service.withdrawn.clear()
            return response

    city.seal(Slow(http_service.connect(city.service.url, seal_service.SECRET)._http))
    city.seal()
    [(seal, file)] = issued
    assert city.service.withdrawn == {seal.id: "misused"}
    assert city.store.read(seal.id, part_with(seal.sha256)) == file


def test_the_service_gets_no_request_for_an_approval_that_was_undone_in_time(city):
    number = city.approve()
    city.within(result_commands.revoke_result, number, ERROR, "because", actor=OFFICER)
    city.later = SOON
    city.seal()
    assert not city.service.sealed
    assert not city.service.withdrawn


def test_a_result_that_is_revoked_while_it_is_sealed_loses_that_seal(city):
    number = city.approve()
    city.download(number)

    class Slow(http_service.HttpSealService):
        """While this service makes the seal, the result is revoked, and another process polls for work."""

        async def seal(self, document):
            city.within(result_commands.revoke_result, number, "misused", "because", actor=SUPERVISOR)
            await asyncio.to_thread(city.seal)
            return await super().seal(document)

    city.seal(Slow(http_service.connect(city.service.url, seal_service.SECRET)._http))
    (made,) = city.service.sealed
    city.later += timedelta(seconds=1)
    city.seal()
    assert city.service.withdrawn == {made: "misused"}


@pytest.mark.parametrize(
    "late", [timedelta(), seal_tasks.LEASE, timedelta(days=2)], ids=["prompt", "late", "forgotten"]
)
@pytest.mark.parametrize("change", ["revoked", "extended"])
def test_a_document_that_comes_after_its_result_has_changed_never_counts(city, change, late):
    number = city.approve()
    city.download(number)
    previous, (result, content) = city.row(number), city.newest(number)

    class Slow(http_service.HttpSealService):
        """While this service makes the seal, the result changes. Then another process polls for work."""

        async def seal(self, document):
            if change == "revoked":
                city.within(result_commands.revoke_result, number, "misused", "because", actor=SUPERVISOR)
            else:
                extend = text("UPDATE results SET valid_until = '2040-01-31' WHERE id = :id")
                city.within(lambda tx: tx.session.execute(extend, {"id": result.id}))
            city.later += late
            await asyncio.to_thread(city.seal)
            return await super().seal(document)

    city.seal(Slow(http_service.connect(city.service.url, seal_service.SECRET)._http))
    assert previous.id in city.service.sealed
    assert city.verify(content.code, datetime.now(UTC))["documents"] == []
    if change == "revoked":
        assert city.state(number) is None
        with pytest.raises(ActionNotAllowed):
            city.within(official_seals.download_sealed, KEYS, number, None, actor=city.citizen)
    else:
        assert city.sealed(number) is None

    for _ in range(2):
        city.later += timedelta(seconds=1)
        city.seal()
    assert previous.id in city.service.withdrawn
    assert not city.store._system.find(city.store._folder(previous.id))
    if change == "extended":
        assert "2040" in PdfReader(io.BytesIO(city.sealed(number))).pages[0].extract_text()


def test_a_seal_whose_withdrawal_timed_out_is_not_used_again(city):
    number = city.approve()
    city.later = SOON
    city.seal()
    previous = city.row(number)

    def move_end(days):
        change = text("UPDATE results SET valid_until = valid_until + :days WHERE id = :id")
        with city.database.transaction() as session:
            session.execute(change, {"days": days, "id": previous.result})

    class Silent(http_service.HttpSealService):
        async def withdraw(self, identifier, reason):
            await super().withdraw(identifier, reason)
            raise NoAnswer("timeout")

    move_end(1)
    city.seal(Silent(http_service.connect(city.service.url, seal_service.SECRET)._http))
    assert previous.id in city.service.withdrawn
    # the result is again what the withdrawn document says
    move_end(-1)
    assert city.sealed(number) is None
    for _ in range(2):
        city.later += timedelta(seconds=10)
        city.seal()
    assert city.row(number).id not in city.service.withdrawn
    assert city.sealed(number)


class Queueing:
    """An adapter whose requests wait in the service's queue until `catch_up`. With `acknowledges`, the service gives an
    identifier; otherwise the request times out."""

    def __init__(self, service, *, acknowledges=False):
        self.service, self.acknowledges = service, acknowledges

    async def seal(self, document):
        self.document = document
        if self.acknowledges:
            return Sealed(f"seal-{document.id}")
        raise NoAnswer("timeout")

    async def close(self): ...

    def catch_up(self):
        async def send():
            connected = http_service.connect(self.service.url, seal_service.SECRET)
            await connected.seal(self.document)
            await connected.close()

        asyncio.run(send())


@pytest.mark.parametrize(
    ("delay", "acknowledges"), [(timedelta(), False), (timedelta(hours=2), True), (timedelta(days=10), False)]
)
def test_a_seal_that_the_service_makes_after_its_withdrawal_is_withdrawn(city, delay, acknowledges):
    number = city.approve()
    city.later = SOON
    queue = Queueing(city.service, acknowledges=acknowledges)
    city.seal(queue)
    city.within(result_commands.revoke_result, number, "misused", "because", actor=SUPERVISOR)
    for pause in (timedelta(seconds=10), delay, delay / 2):
        city.later += pause
        city.seal()
    queue.catch_up()
    assert not city.service.withdrawn
    city.later += min(max(delay * 2, timedelta(minutes=30)), timedelta(days=1))
    city.seal()
    assert city.service.withdrawn == {queue.document.id: "misused"}
    assert city.row(number).asked_at is None


def test_withdrawals_are_repeated_for_a_month_and_do_not_delay_the_next_seal(city):
    number = city.approve()
    city.later = SOON
    queue = Queueing(city.service)
    city.seal(queue)
    extend = text("UPDATE results SET valid_until = '2040-01-31' WHERE number = :number")
    city.within(lambda tx: tx.session.execute(extend, {"number": number}))
    for _ in range(2):
        city.later += timedelta(seconds=10)
        city.seal()
    assert city.sealed(number)

    queue.catch_up()
    # the last repetition, too, needs a confirmation
    for mood, withdrawn in (("busy", {}), ("", {queue.document.id: "changed"}), ("", {})):
        city.service.mood, city.service.withdrawn = mood, {}
        city.later += abandoned_seals.REPEATED_FOR
        city.seal()
        assert city.service.withdrawn == withdrawn


def test_a_printout_of_a_kiosk_delivers_the_case_only_with_its_seal(city):
    number = city.approve()
    at_kiosk = replace(city.citizen, channel="kiosk")

    def delivered_by(sha256):
        result = city.download(number)["result"]
        city.within(result_commands.record_download, number, "zh-Hans", sha256, result, actor=at_kiosk)
        return city.within(queries.get_result, number, None, actor=city.citizen)["delivered_by"]

    assert delivered_by("d" * 64) is None
    city.seal()
    assert delivered_by("d" * 64) is None
    assert delivered_by(city.row(number).sha256) == "download"


def test_a_last_day_that_changes_while_a_seal_is_taken_is_noticed(city):
    number = city.approve()
    city.download(number)
    result = city.newest(number)[0]
    change = text("UPDATE results SET valid_until = '2040-01-31' WHERE id = :id")

    def extend():
        with city.database.transaction() as session:
            session.execute(change, {"id": result.id})

    with ThreadPoolExecutor(1) as other:
        with city.database.transaction() as session:
            now = datetime.now(UTC) + timedelta(seconds=1)
            (taken,) = official_seal_store.take_due(session, now, now + seal_tasks.LEASE, 1)
            extending = other.submit(extend)
            # it waits until it is known which last day the seal service gets
            assert not wait([extending], timeout=1).done
            official_seal_store.begin(session, [taken.result], now)
        extending.result(SLOW)
    assert city.row(number).valid_until == result.valid_until


def test_a_document_is_sealed_again_when_its_expiry_date_changes(city):
    number = city.approve()
    city.later = SOON
    city.seal()
    previous, result = city.row(number), city.newest(number)[0]
    until = date(2040, 1, 31)
    with city.database.transaction() as session:
        session.execute(text("UPDATE results SET valid_until = :day WHERE id = :id"), {"day": until, "id": result.id})
    assert city.sealed(number) is None
    for _ in range(2):
        city.seal()
        city.later += timedelta(seconds=1)
    assert city.service.withdrawn == {previous.id: "changed"}
    assert "2040" in PdfReader(io.BytesIO(city.sealed(number))).pages[0].extract_text()


# The documents themselves


@pytest.mark.usefixtures("real_signatures")
def test_pdf_readers_trust_the_seal_and_detect_a_changed_byte(city, authority, tmp_path):
    number = city.approve()
    city.later = SOON
    city.seal()
    document = city.sealed(number)
    report = checked(document, authority, tmp_path)
    assert "Total document signed" in report
    assert "Signature is Valid" in report
    assert "Certificate is Trusted" in report
    offset = document.index(b"stream") + 20
    changed = document[:offset] + bytes([document[offset] ^ 1]) + document[offset + 1 :]
    assert "Digest Mismatch" in checked(changed, authority, tmp_path)


@pytest.mark.usefixtures("real_signatures")
def test_a_seal_stays_valid_after_the_service_renews_its_certificate(city, authority, tmp_path):
    older, newer = city.approve(), city.approve("elderly-card")
    city.download(older)
    city.seal()
    before = city.sealed(older)
    # it has all that is needed to check it later: chain, revocation state and timestamp
    catalogue = PdfReader(io.BytesIO(before)).trailer["/Root"]
    assert {"/Certs", "/CRLs"} <= catalogue["/DSS"].keys()
    assert b"OneHall local time".hex().encode() in before.lower()

    certificate_authority.renew(authority)
    city.download(newer)
    city.seal()
    assert city.sealed(older) == before
    for document in (before, city.sealed(newer)):
        assert "Certificate is Trusted" in checked(document, authority, tmp_path)


def test_the_case_file_has_both_forms_and_the_sealed_file_of_a_renewed_result(city):
    archive = Archive(city.database)
    archive.files.store = city.store
    number = city.file(current_address="旧街1号")
    city.act(number, "request_correction", details={"missing": [{"field": "current_address"}]})
    filed = city.within(lambda tx: load_form(tx, number))
    corrected = filed | {"current_address": "新街2号"}
    city.act(number, "correct", city.citizen, form=corrected)
    city.act(number, "accept")
    city.hand_in_photo(number)
    city.within(act_as_staff, number, "approve", actor=OFFICER, versions="*")
    unsealed = archive.fetch(number)
    assert ("seal-awaited", f"{number}-1") in unsealed.gaps
    assert "案卷副本" in unsealed.read(f"results/{number}-1-copy.pdf")

    since = datetime.now(UTC)
    city.later = SOON
    city.seal()
    issued = city.sealed(number)
    assert number in archive.list_changed(since)

    since = datetime.now(UTC)
    assert number not in archive.list_changed(since)
    renewal = city.approve()
    city.seal()
    assert number in archive.list_changed(since)
    package = archive.fetch(number)
    (file,) = [file for file in package.record["files"] if file["path"].startswith("results/")]
    assert (file["origin"], package.files[file["path"]]) == ("withdrawn-seal", issued)
    (correction,) = package.record["corrections"]
    assert (correction["before"], correction["after"]) == (filed, corrected)
    assert "更正前：旧街1号更正后：新街2号" in package.text
    (result,) = package.record["results"]
    assert (result["status"], result["ended_by"], result["downloads"]) == ("superseded", f"{renewal}-1", [])
