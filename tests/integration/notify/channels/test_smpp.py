"""Text messages and their receipts over SMPP, with a real server on this machine."""

from __future__ import annotations

import asyncio
import socket
import ssl
import struct
import uuid
from collections.abc import Callable, Coroutine, Iterator
from dataclasses import replace
from datetime import UTC, datetime
from typing import Any

import pytest
import smpp34
import trustme
from sqlalchemy import select

from chassis.db.database import Database
from onehall.contracts.errors import ServiceUnavailable
from services.notify import store
from services.notify.channels import smpp
from services.notify.channels.base import Interrupted, Message, QueueFull, Receipt, Refused, Unanswered, Unavailable
from services.notify.channels.smpp import Smpp
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import DEFAULT_CHANNELS
from services.notify.rendering import Text
from services.notify.sender.content_lookup import Notifications
from services.notify.sender.receipt_listener import ReceiptListener
from tests.support.fakes.mail_delivery import Directory, Office, choose_sms
from tests.support.fakes.smsc import PARTS, Smsc
from tests.support.servers.asyncio_servers import serving
from tests.support.servers.processes import SLOW

WANG = "+8613800000001"


@pytest.fixture
def smsc() -> Iterator[Smsc]:
    smsc = Smsc()
    yield smsc
    smsc.stop()


def message(text: str, number: str = WANG) -> Message:
    return Message(str(uuid.uuid4()), number, "en", Text("", text), datetime.now(UTC), "case.accepted")


async def until(holds: Callable[[], object]) -> None:
    """Wait until the function `holds` returns true. Meanwhile the event loop continues to run."""
    async with asyncio.timeout(SLOW):
        while not holds():
            await asyncio.sleep(0.01)  # look again soon, and do not guess how long it takes


def run(provider: Smpp, scenario: Coroutine[Any, Any, Any]) -> Any:
    async def run_and_close() -> Any:
        try:
            return await scenario
        finally:
            await provider.close()

    return asyncio.run(run_and_close())


def test_text_is_sent_unchanged_and_requests_a_receipt(smsc):
    provider = smsc.provider()
    assert run(provider, provider.send(message("Price: 5€ [new]"))) == "m-1"
    [part] = smsc.received
    assert part.content == b"Price: 5\x1be \x1b<new\x1b>"
    assert (part.recipient, part.sender, part.coding, part.esm_class) == ("8613800000001", "10690000", 0, 0)
    assert part.wants_receipt
    assert smsc.accounts == ["onehall"]


@pytest.mark.parametrize("takes_replies", [True, False])
def test_an_invitation_says_how_to_reply_only_where_replies_arrive(smsc, takes_replies):
    replies = []
    provider = smsc.provider(hear=lambda *reply: replies.append(reply), smpp_takes_replies=takes_replies)

    async def scenario():
        await provider.send(replace(message("Rate it"), how_to_reply="Reply with a digit"))
        await asyncio.to_thread(smsc.report, "5", esm_class=0)
        await asyncio.to_thread(smsc.report, "id:m-1 stat:DELIVRD err:000")
        # the next message arrives after this one, so this one was handled
        await asyncio.to_thread(smsc.report, "4", esm_class=0)
        if takes_replies:
            await until(lambda: len(replies) == 2)

    run(provider, scenario())
    assert smsc.received[0].content == (b"Rate it\nReply with a digit" if takes_replies else b"Rate it")
    assert replies == ([("8613800000001", "5"), ("8613800000001", "4")] if takes_replies else [])


@pytest.mark.parametrize(("sender", "kind"), [("+8610690000", 1), ("10690000", 0), ("OneHall", 5), ("", 0)])
def test_a_sender_is_a_number_or_a_name(smsc, sender, kind):
    provider = smsc.provider(smpp_sender=sender)
    run(provider, provider.send(message("Hello")))
    assert (smsc.received[0].sender, smsc.received[0].kind) == (sender.removeprefix("+"), kind)


def test_long_text_is_sent_as_concatenated_sms(smsc):
    provider, text = smsc.provider(smpp_signature="【一网通办】"), "您的申请已受理😀" * 20
    assert run(provider, provider.send(message(text))) == "m-3", "the result is the id of the last part"
    headers = [part.content[:6] for part in smsc.received]
    assert [(header[:3], header[4], header[5]) for header in headers] == [(b"\5\0\3", 3, n) for n in (1, 2, 3)]
    assert len({header[3] for header in headers}) == 1
    assert "".join(part.content[6:].decode("utf-16-be") for part in smsc.received) == "【一网通办】" + text
    assert [(part.esm_class, part.coding, part.wants_receipt) for part in smsc.received] == [
        (PARTS, 8, False),
        (PARTS, 8, False),
        (PARTS, 8, True),
    ]


@pytest.mark.parametrize(
    ("status", "error"),
    [
        (smpp34.ESME_RINVDSTADR, Refused),
        (smpp34.ESME_RTHROTTLED, Unavailable),
        (smpp34.ESME_RMSGQFUL, QueueFull),
        (smpp34.ESME_RSYSERR, Interrupted),
        (smpp34.ESME_RUNKNOWNERR, Interrupted),
    ],
)
def test_smsc_errors_are_classified_by_cause(smsc, status, error):
    smsc.answers["8613800000001"] = status
    provider = smsc.provider()
    with pytest.raises(error, match=f"0x{status:02X}"):
        run(provider, provider.send(message("Hello")))


def test_a_refusal_after_the_first_part_counts_as_a_copy(smsc):
    smsc.filtered["ending"] = smpp34.ESME_RTHROTTLED
    provider = smsc.provider()
    with pytest.raises(Unanswered, match="0x58"):
        run(provider, provider.send(message("a" * 200 + " ending")))


def test_window_limits_unacknowledged_messages(smsc, monkeypatch):
    waiting, peak = 0, 0

    class Counted:
        def __init__(self, session: Any) -> None:
            self._session = session

        async def submit_sm(self, *args: Any, **named: Any) -> Any:
            nonlocal waiting, peak
            waiting += 1
            peak = max(peak, waiting)
            response = await self._session.submit_sm(*args, **named)
            waiting -= 1
            return response

    provider = smsc.provider(smpp_window=3)
    connected = provider._open

    async def counted() -> Any:
        return Counted(await connected())

    async def send_many() -> None:
        await asyncio.gather(*(provider.send(message("Hello")) for _ in range(40)))

    async def scenario() -> None:
        await connected()
        monkeypatch.setattr(provider, "_open", counted)
        await send_many()

    run(provider, scenario())
    assert (len(smsc.received), peak) == (40, 3)


def test_idle_connection_reconnects(smsc, monkeypatch):
    monkeypatch.setattr(smpp, "_PAUSES", (0.01,))
    reports: list[Receipt] = []
    provider = smsc.provider(reports.append)

    async def scenario() -> None:
        provider.start()
        await until(lambda: len(smsc.accounts) == 1)
        await asyncio.to_thread(smsc.cut)
        await until(lambda: len(smsc.accounts) == 2)
        await asyncio.to_thread(smsc.report, "id:m-9 stat:DELIVRD err:000")
        await until(lambda: reports)
        await provider.send(message("Hello"))

    run(provider, scenario())
    assert reports == [Receipt(None, "smpp", None, "m-9")]
    assert len(smsc.received) == 1


TLVS = {smpp34.TLV_RECEIPTED_MESSAGE_ID: b"m-1\0", smpp34.TLV_MESSAGE_STATE: b"\2"}


@pytest.mark.parametrize(
    ("text", "tlvs", "reason"),
    [
        (
            "id:m-1 sub:001 dlvrd:001 submit date:2612202030 done date:2612202031 stat:DELIVRD err:000 text:Hel",
            {},
            None,
        ),
        (
            "id:m-1 sub:001 dlvrd:000 submit date:2612202030 done date:2612202031 stat:UNDELIV err:045 text:",
            {},
            "UNDELIV 045",
        ),
        ("ID: m-1 Stat: expired", {}, "EXPIRED"),
        ("id:m-1 stat:REJECTD err:0x1f text:stat:DELIVRD", {}, "REJECTD 0x1f"),
        ("id:m-1 stat:MK:0012 err:000 text:", {}, "MK:0012"),
        ("id:m-1 stat:ID:0076 err:076", {}, "ID:0076 076"),
        ("id:m-1 stat:DB:0141", {smpp34.TLV_MESSAGE_STATE: b"\7"}, "DB:0141"),
        ("id:m-1 stat:REJECT err:000", {}, "REJECT"),
        ("id:m-1 stat:NOROUTE", {smpp34.TLV_MESSAGE_STATE: b"\7"}, "NOROUTE"),
        ("id:m-1 stat:12", {}, "12"),
        ("id:m-1 stat:2:10", {}, "2:10"),
        ("id:m-1 stat:DELIVERED", {}, None),
        ("", TLVS, None),
        ("", TLVS | {smpp34.TLV_MESSAGE_STATE: b"\5"}, "UNDELIV"),
        ("", {smpp34.TLV_MESSAGE_PAYLOAD: b"id:m-1 stat:DELETED"}, "DELETED"),
        ("id:0001 stat:DELIVRD", {smpp34.TLV_RECEIPTED_MESSAGE_ID: b"m-1"}, None),
    ],
)
def test_a_receipt_is_understood_in_each_of_its_forms(smsc, text, tlvs, reason):
    reports: list[Receipt] = []
    provider = smsc.provider(reports.append)

    async def scenario() -> None:
        provider.start()
        await until(lambda: smsc.accounts)
        for nothing in (
            "id:m-1 stat:ACCEPTD",
            "id:m-1 stat:ENROUTE",
            "stat:DELIVRD",
            "id:m-1",
            "id:m-1 stat:BUFFRED",
            "id:m-1 stat:000",
            "id:m-1 stat:UNKNOWN",
            "id:m-1 stat: err:000",
            "",
        ):
            await asyncio.to_thread(smsc.report, nothing)
        await asyncio.to_thread(smsc.report, "id:m-1 stat:DELIVRD", None, 0)
        await asyncio.to_thread(smsc.report, text, tlvs)
        await until(lambda: reports)

    run(provider, scenario())
    assert reports == [Receipt(None, "smpp", reason, "m-1")]


def test_unreachable_smsc_or_refused_bind_counts_as_an_outage(smsc, monkeypatch):
    monkeypatch.setattr(smpp, "_CONNECT_MILLISECONDS", 300)

    async def refuse(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Refuse the login as the standard says for a wrong password: with `ESME_RINVPASWD`."""
        length, _, _, sequence = struct.unpack(">4I", await reader.readexactly(16))
        await reader.readexactly(length - 16)
        writer.write(struct.pack(">4I", 17, 0x80000009, 0x0E, sequence) + b"\0")
        await reader.read()
        writer.close()

    async def scenario(port: int) -> None:
        provider = smsc.provider(smpp_port=port)
        try:
            await provider.send(message("Hello"))
        finally:
            await provider.close()

    async def refused() -> None:
        async with serving(refuse) as port:
            await scenario(port)

    with pytest.raises(Unavailable, match="NoAnswer"):
        asyncio.run(refused())
    with socket.socket() as silent:
        # a port that belongs to the test, at which nothing listens
        silent.bind(("127.0.0.1", 0))
        with pytest.raises(Unavailable, match="NoConnection"):
            asyncio.run(scenario(silent.getsockname()[1]))


def test_messages_share_one_connection_attempt_to_a_silent_smsc(smsc, monkeypatch):
    monkeypatch.setattr(smpp, "_CONNECT_MILLISECONDS", 300)
    connections = []

    async def ignore(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        connections.append(writer)
        await reader.read()
        writer.close()

    async def scenario() -> list[Any]:
        async with serving(ignore) as port:
            provider = smsc.provider(smpp_port=port)
            try:
                sends = (provider.send(message("Hello")) for _ in range(10))
                return await asyncio.gather(*sends, return_exceptions=True)
            finally:
                await provider.close()

    assert {type(outcome) for outcome in asyncio.run(scenario())} == {Unavailable}
    assert len(connections) == 1


def test_unacknowledged_message_counts_as_interrupted(smsc, monkeypatch):
    monkeypatch.setattr(smpp, "_SECONDS", 0.3)
    monkeypatch.setattr(Smsc, "_take", lambda smsc, event: smsc.received.append(event))
    provider = smsc.provider()
    with pytest.raises(Interrupted):
        run(provider, provider.send(message("Hello")))


def test_over_tls_the_certificate_is_checked(tmp_path, monkeypatch):
    ours, other = trustme.CA(), trustme.CA()
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    ours.issue_cert("127.0.0.1").configure_cert(context)
    smsc = Smsc(context)
    try:
        for ca, error in ((other, Unavailable), (ours, None)):
            file = tmp_path / "ca.pem"
            ca.cert_pem.write_to_path(str(file))
            monkeypatch.setenv("SSL_CERT_FILE", str(file))
            provider = smsc.provider(smpp_tls=True)
            if error:
                with pytest.raises(error):
                    run(provider, provider.send(message("Hello")))
            else:
                assert run(provider, provider.send(message("Hello"))) == "m-1"
    finally:
        smsc.stop()


# With the sender and its database


class SmppHarness(Office):
    """Sends messages about cases by SMPP in these tests, and saves the receipts."""

    def __init__(self, database: Database, smsc: Smsc) -> None:
        super().__init__(database)
        self.receiving = ReceiptListener(database)
        self.provider = smsc.provider(self.receiving.take)
        directory = Directory()
        directory.phone = WANG
        self.replica = self.sender(
            {"sms": [self.provider]}, {NOTIFICATION: Notifications(directory, "https://hall.example")}
        )

    def notify(self, recipient: str) -> None:
        notice = store.Notice(str(uuid.uuid4()), "case.accepted", recipient, datetime.now(UTC), "N-1", "elderly-card")
        with self.database.transaction() as session:
            choose_sms(session, recipient)
            store.add_notification(session, notice, DEFAULT_CHANNELS)

    def status_by_channel(self, recipient: str) -> dict[str, str]:
        with self.database.transaction() as session:
            found = session.execute(select(store.deliveries).where(store.deliveries.c.recipient == recipient))
            return {row.channel: row.status for row in found}

    def receive(self, ends: Callable[[], bool]) -> None:
        """Receive and save receipts until the function `ends` returns true."""

        async def receive() -> None:
            saving = asyncio.create_task(self.receiving.run())
            try:
                await until(ends)
            finally:
                saving.cancel()

        self._runner.run(receive())


@pytest.fixture
def post(notify_database: Database, smsc: Smsc) -> Iterator[SmppHarness]:
    harness = SmppHarness(notify_database, smsc)
    yield harness
    harness.close()


def test_notification_has_its_link_and_falls_back_to_mail_if_undelivered(post, smsc):
    post.notify("wang")
    post.send(post.replica)
    text = smsc.received[0].content
    assert text == b"Work on your application has begun\nhttps://hall.example/cases/N-1"
    assert (post.row("wang").status, post.row("wang").reference) == ("sent", "m-1")
    smsc.report("id:m-1 stat:UNDELIV err:001")
    post.receive(lambda: len(post.status_by_channel("wang")) == 2)
    assert post.status_by_channel("wang") == {"sms": "failed", "mail": "pending"}


def test_receipts_with_decimal_ids_find_their_messages_and_no_others(post, smsc):
    """Vonage writes the ids in receipts as decimal numbers. The id in the receipt of the first message looks like the
    one that the last message was given."""
    numbers = {1: 0x1F, 2: 0xA2B3C4, 3: 0x31}
    smsc.id_of = lambda number: f"{numbers[number]:X}"
    for person in ("wang", "li", "zhao"):
        post.notify(person)
        post.send(post.replica)
    assert {name: row.reference for name, row in post.rows().items()} == {"wang": "1F", "li": "A2B3C4", "zhao": "31"}
    smsc.report("id:0000000031 stat:UNDELIV err:001")
    smsc.report(f"id:{0xA2B3C4:010} stat:DELIVRD err:000")
    post.receive(
        lambda: post.status_by_channel("li")["sms"] == "delivered" and len(post.status_by_channel("wang")) == 2
    )
    assert post.status_by_channel("wang") == {"sms": "failed", "mail": "pending"}
    assert post.status_by_channel("zhao") == {"sms": "sent"}


def test_early_receipt_is_saved_on_retry(post, smsc, monkeypatch):
    monkeypatch.setattr("services.notify.sender.receipt_listener._EARLY_SECONDS", (0.01,) * 500)
    post.notify("wang")
    post.run("UPDATE deliveries SET locked_until = now() + interval '1 minute'")
    post.receiving.take(Receipt(None, "smpp", None, "m-1"))

    def is_saved() -> bool:
        post.run("UPDATE deliveries SET status = 'sent', provider = 'smpp', reference = 'm-1' WHERE status = 'pending'")
        return post.row("wang").status == "delivered"

    post.receive(is_saved)


class Restarting:
    """A database that is unavailable for its first two transactions, as if it were just being restarted."""

    def __init__(self, database: Database) -> None:
        self._database = database
        self._failures = 2

    def transaction(self) -> Any:
        if self._failures:
            self._failures -= 1
            raise ServiceUnavailable("database")
        return self._database.transaction()


def test_receipt_is_retried_after_a_database_outage(post, smsc, monkeypatch):
    monkeypatch.setattr("services.notify.sender.receipt_listener._DATABASE_SECONDS", 0)
    monkeypatch.setattr(post.receiving, "_database", Restarting(post.database))
    post.notify("wang")
    post.send(post.replica)
    smsc.report("id:m-1 stat:DELIVRD")
    post.receive(lambda: post.row("wang").status == "delivered")


def test_invalid_receipt_does_not_block_others(post):
    post.notify("wang")
    post.send(post.replica)
    post.receiving.take(Receipt(None, "smpp", None, "m\0-1"))
    post.receiving.take(Receipt(None, "smpp", None, "m-1"))
    post.receive(lambda: post.row("wang").status == "delivered")


def test_number_refused_by_the_smsc_fails(post, smsc):
    smsc.answers["8613800000001"] = smpp34.ESME_RINVDSTADR
    post.notify("wang")
    post.send(post.replica)
    assert (post.row("wang").status, post.row("wang").last_error) == ("failed", "refused 0x0B")
