"""Somebody who has only a phone learns that their application needs a correction: from the event to the provider of a
local run."""

from __future__ import annotations

import asyncio
import json
import uuid
from collections.abc import Iterator
from datetime import UTC, date, datetime
from pathlib import Path

import pytest

from chassis.db.database import Database
from cli.local.fakes import sms_provider
from onehall.contracts.envelope import Envelope
from services.notify import store
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import NOTIFICATION_CHANNELS
from services.notify.handlers.citizens import notify_of_record
from services.notify.rendering import CaseState, Topic
from services.notify.sender.content_lookup import Notifications
from services.notify.sender.delivery_attempt_types import Claim
from tests.support.fakes.mail_delivery import Directory, MailServer, Office
from tests.support.fakes.sms_provider import Sms
from tests.support.repository import ROOT

TEMPLATES = [
    f"sms_{where}{kind}_templates"
    for where in ("", "abroad_")
    for kind in ("news", "answer", "offer", "company", "record", "guardian", "reply")
]
LOCAL = {name: sms_provider.SETTINGS[f"ONEHALL_{name.upper()}"] for name in TEMPLATES}
"""The providers' templates for text messages that a local run uses if nothing is set."""


class SmsHarness(Office):
    def __init__(self, database: Database, sms: Sms, mail: MailServer) -> None:
        super().__init__(database)
        self.sms = sms
        self.directory = Directory()
        self.replica = self.sender(
            {"mail": [mail.provider()], "sms": [sms.client(**LOCAL)]},
            {NOTIFICATION: Notifications(self.directory, "https://hall.example")},
            fallbacks=("mail", "sms"),
        )

    def notify(self, phone: str, event: str, case_status: CaseState) -> list[str]:
        """Send a message about a case to somebody who has no email address. Return the text messages that have
        arrived."""
        self.directory.phone, self.directory.cases = phone, {"N-1": case_status}
        notice = store.Notice(str(uuid.uuid4()), event, "nobody", datetime.now(UTC), "N-1", "elderly-card")
        with self.database.transaction() as session:
            store.add_notification(session, notice, NOTIFICATION_CHANNELS)
        self.send(self.replica)
        return [message["text"] for message in self.sms.messages()]


@pytest.fixture
def post(notify_database: Database, tmp_path: Path) -> Iterator[SmsHarness]:
    mail, sms = MailServer(), Sms(tmp_path / "sms")
    mail.start()
    harness = SmsHarness(notify_database, sms, mail)
    yield harness
    harness.close()
    mail.stop()
    sms.server.shutdown()
    sms.server.server_close()


@pytest.mark.parametrize("phone", ["+8613800000001", "+85261234567"])
def test_correction_sms_has_the_deadline_but_no_case_details(post: SmsHarness, phone: str) -> None:
    asked = CaseState("correction_requested", answer_by=date(2027, 1, 6))
    [sms_text] = post.notify(phone, "case.correction-requested", asked)
    assert "您的申請需要補充材料，請在1月6日前補交" in sms_text
    assert "優待證" not in sms_text
    assert "N-1" not in sms_text


def test_other_sms_notifications_ask_to_sign_in(post: SmsHarness) -> None:
    [sms_text] = post.notify("+8613800000001", "case.approved", CaseState("closed"))
    assert sms_text == "【一网通办】您辦理的事項有新的進展，請登入本站查看，或帶身份證到大廳窗口查詢。"


@pytest.mark.parametrize(
    ("event", "words"),
    [
        ("offer.made", "不用申請"),
        ("company.stated", "填寫了您的企業"),
        ("record.read-at-counter", "查詢了您的個人記錄"),
        ("account.guardianship-waiting", "監護人登記有變動"),
        ("account.guardianship-countersigned", "監護人登記有變動"),
        ("account.guardian-added", "監護人登記有變動"),
        ("account.co-guardian-added", "監護人登記有變動"),
        ("account.guardianship-ended", "監護人登記有變動"),
        ("rating.reply-not-counted", "未計入評價"),
    ],
)
def test_offers_and_warnings_have_their_own_sms(post: SmsHarness, event: str, words: str) -> None:
    [sms_text] = post.notify("+8613800000001", event, CaseState(""))
    assert words in sms_text


@pytest.mark.parametrize("event", ["account.details-claimed", "company.member-removed", "reminder.apply-now"])
def test_people_without_a_case_do_not_get_the_case_sms_template(post: SmsHarness, event: str) -> None:
    assert post.notify("+8613800000001", event, CaseState("")) == []
    assert {row.last_error for row in post.rows().values()} == {"no-address"}, "this is no failure"


def test_a_text_to_the_phone_of_a_case_links_to_a_page_that_needs_no_sign_in() -> None:
    directory = Directory()
    directory.cases = {"N-1": CaseState("accepted", phone="+8613800000123", progress_link="secret")}
    now = datetime.now(UTC)
    claim = Claim("id", "case.accepted", "nobody", "sms", "N-1", "elderly-card", 1, now, now, None)
    message = asyncio.run(Notifications(directory, "https://hall.example").find(claim))
    assert message.address == "+8613800000123"
    assert message.text.body.endswith("https://hall.example/progress#secret")


def test_a_clerks_reading_of_a_record_is_announced_with_a_link_to_the_access_log(post: SmsHarness) -> None:
    event = json.loads((ROOT / "tests/contract/golden/record.read-at-counter.json").read_text())
    event["time"] = datetime.now(UTC).isoformat()
    event["data"]["account"] = "nobody"
    post.directory.phone = "+8613800000001"
    with post.database.transaction() as session:
        notify_of_record(session, Envelope.from_json(json.dumps(event)))
    post.send(post.replica)
    [message] = post.sms.messages()
    assert "查詢了您的個人記錄" in message["text"]
    assert Topic(event["type"], None, None).link("") == "/account/access-log"
