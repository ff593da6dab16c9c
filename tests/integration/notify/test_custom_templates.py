"""Custom message templates. What operators publish is sent, and template injection is impossible."""

import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TextChanged
from services.notify import delivery_tracking
from services.notify import store as messages
from services.notify.contact_and_case_client import Contact
from services.notify.custom_templates import commands
from services.notify.custom_templates.cache import TemplateCache
from services.notify.deliveries import NOTIFICATION
from services.notify.domain import INBOX, MAIL
from services.notify.kinds.table import kind_of
from services.notify.preferences.store import offer
from services.notify.rendering import LOCALES, shipped
from services.notify.sender.content_lookup import Notifications, TemplateTests
from tests.support.checks.sql_counter import counting
from tests.support.fakes.mail_delivery import Directory, MailServer, Office
from tests.support.notify import custom_texts

OLGA = Actor("olga", "web", roles=("operator",))
EVENT = "case.accepted"


def texts(subject="Hello {{ number }}", body="Until {{ until or 'some day' }}"):
    return {locale: {"subject": subject, "body": body} for locale in LOCALES}


class Desk:
    """An operator who changes texts of messages, and a sender that uses them."""

    def __init__(self, database, server):
        self.office = Office(database)
        self.office.run("TRUNCATE message_texts")
        self.server = server
        live, directory = TemplateCache(database, lambda: 0.0), Directory()
        live.is_fresh = lambda: False
        contents = {
            NOTIFICATION: Notifications(directory, "https://hall.example", live),
            commands.TEST: TemplateTests(directory, "https://hall.example", live),
        }
        self.sender = self.office.sender({"mail": [server.provider()]}, contents)

    def do(self, command, *arguments, actor=OLGA):
        with self.office.database.transaction() as session:
            return command(session, actor, *arguments)

    def save(self, content=None, channel="", event=EVENT):
        return self.do(custom_texts.save_text, event, channel, content or texts(), {})["version"]

    def subjects(self):
        """Send somebody the message whose text was changed. Return the subjects of all mails that have arrived since.
        Mails with which operators test a text are included."""
        self.server.received.clear()
        notice = messages.Notice(str(uuid.uuid4()), EVENT, "wang", datetime.now(UTC), "N-1", "elderly-card")
        with self.office.database.transaction() as session:
            messages.add_notification(session, notice, [MAIL])
        self.office.send(self.sender)
        return [str(mail["Subject"]) for mail in self.server.received]


@pytest.fixture
def desk(notify_database):
    server = MailServer()
    server.start()
    desk = Desk(notify_database, server)
    yield desk
    desk.office.run("TRUNCATE message_texts")
    desk.office.close()
    server.stop()


def test_a_text_is_used_when_it_is_published_and_a_delivery_names_its_version(desk):
    first = desk.save()
    assert desk.subjects()[0].startswith("您的申請材料齊全，已開始辦理")
    desk.do(custom_texts.publish_text, EVENT, "", first)
    assert desk.subjects() == ["Hello N-1"]
    with desk.office.database.transaction() as session:
        versions = session.execute(text("SELECT text_version FROM deliveries ORDER BY created_at")).scalars().all()
    assert versions == [None, first]
    by_mail = desk.save(texts("By mail"), "mail")
    desk.do(custom_texts.publish_text, EVENT, "mail", by_mail)
    assert desk.subjects() == ["By mail"]
    desk.do(custom_texts.publish_text, EVENT, "mail", None)
    desk.do(custom_texts.publish_text, EVENT, "", None)
    assert desk.subjects()[0].startswith("您的申請材料齊全，已開始辦理")


def test_a_channel_without_its_own_text_shows_the_one_for_all_channels(desk):
    version = desk.save()
    desk.do(custom_texts.publish_text, EVENT, "", version)
    by_mail = desk.do(commands.get_text, EVENT, "mail")
    assert (by_mail["texts"], by_mail["in_use"], by_mail["shared"]) == (texts(), None, version)
    assert desk.do(commands.get_text, EVENT, "sms")["texts"]["en"]["body"] == "Hello {{ number }} {{ link }}"
    desk.do(custom_texts.publish_text, EVENT, "mail", desk.save(texts("By mail"), "mail"))
    assert desk.do(commands.get_text, EVENT, "")["overriding"] == ["mail"]


def test_the_traditional_text_follows_the_simplified_one_unless_it_is_written_too(desk):
    written = {locale: dict(shipped(EVENT, locale)) for locale in LOCALES}
    written["zh-Hans"]["subject"] = "请带证件 {{ number }}"
    for _ in range(2):
        saved = desk.do(commands.save_text, EVENT, "", written, {}, commands.SHIPPED)
        assert saved == {"version": 1, "is_converted": True, "unchanged": ["en"]}
    desk.do(custom_texts.publish_text, EVENT, "", 1)
    assert desk.subjects() == ["請帶證件 N-1"]

    written["zh-Hans"]["subject"], written["zh-Hant"]["subject"] = "请登录", "請登入"
    assert not desk.do(commands.save_text, EVENT, "", written, {}, 1)["is_converted"]
    assert desk.do(commands.get_text, EVENT, "")["texts"]["zh-Hant"]["subject"] == "請登入"


def test_a_test_message_needs_an_address_and_a_provider(desk):
    by_mail, by_phone = Contact("olga@example.org", "en", "Olga"), Contact("", "en", "Olga", "+8613800000000")
    with desk.office.database.transaction() as session:
        offer(session, ("mail",))
        assert commands.find_test_obstacle(session, "", by_mail) is None
        assert commands.find_test_obstacle(session, "inbox", by_phone) == "no-mail"
        assert commands.find_test_obstacle(session, "sms", by_phone) == "no-provider"
        offer(session, ("mail", "sms"))
        assert commands.find_test_obstacle(session, "sms", by_mail) == "no-sms"
        assert commands.find_test_obstacle(session, "sms", by_phone) is None


def test_a_test_message_that_finds_no_address_is_listed_as_failed(desk):
    desk.do(commands.send_test, EVENT, "mail", desk.save(), None, actor=Actor("nobody", "web", roles=("operator",)))
    desk.office.send(desk.sender)
    (failed,) = desk.do(delivery_tracking.list_failed)["items"]
    assert (failed["channel"], failed["reason"]) == ("test-mail", "no-address")


def test_test_send_uses_the_unpublished_template(desk):
    version = desk.save()
    desk.do(commands.send_test, EVENT, "mail", version, None)
    content = dict(zip(["test", "told"], sorted(desk.subjects(), key=lambda each: "Hello" not in each), strict=True))
    assert content["test"] == "Hello 202701010000018"
    assert content["told"].startswith("您的申請材料齊全，已開始辦理")


def test_test_send_uses_only_the_operators_own_cases(desk):
    version = desk.save(texts("Try {{ number }}: {{ item }}"))
    for subject, number in ((OLGA.subject, "N-7"), ("wang", "N-8")):
        notice = messages.Notice(
            str(uuid.uuid4()), "case.submitted", subject, datetime.now(UTC), number, "elderly-card"
        )
        with desk.office.database.transaction() as session:
            messages.add_notification(session, notice, [INBOX])
        desk.do(commands.send_test, EVENT, "mail", version, number)
    tried = sorted(each for each in desk.subjects() if each.startswith("Try"))
    assert tried == ["Try 202701010000018: 居住證申領", "Try N-7: 敬老優待證"]


@pytest.mark.parametrize("event", commands.offered())
def test_every_shipped_text_could_be_saved(desk, event):
    own = {locale: dict(shipped(event, locale)) for locale in LOCALES}
    assert desk.save(own, event=event) == 1


@pytest.mark.parametrize(
    ("body", "rule"),
    [
        ("", "required"),
        ("x" * 5_001, "maxLength"),
        ("{{ number", "template"),
        ("{% if until %}never closed", "template"),
        ("{{ name }}", "field"),
        ("{{ number.__class__.__mro__ }}", "template"),
        ("{{ number['x'] }}", "template"),
        ("{{ ''.join(missing) }}", "template"),
        ("{{ number|upper }}", "template"),
        ("{{ 'x' * 1000000000 }}", "template"),
        ("{% for a in missing %}{% for b in missing %}x{% endfor %}{% endfor %}", "template"),
        ("{% set a = 1 %}x", "template"),
        ("{% include 'en.yaml' %}", "template"),
        ("{% macro a() %}{% endmacro %}", "template"),
    ],
)
def test_template_allows_only_known_fields_and_conditions(desk, body, rule):
    with pytest.raises(InvalidInput) as refused:
        desk.save(texts(body=body) if body else texts() | {"en": {"subject": "x", "body": ""}})
    assert {fault["rule"] for fault in refused.value.faults} == {rule}
    assert desk.do(commands.get_text, EVENT, "")["versions"] == []


def test_escalation_template_is_customizable_only_for_the_inbox(desk):
    event = "case.escalated"
    assert desk.do(commands.get_text, event, "mail")["channels"] == ["inbox"]
    desk.do(custom_texts.publish_text, event, "", desk.save(event=event))
    assert desk.do(commands.get_text, event, "inbox")["channels"] == ["inbox", ""]
    with pytest.raises(InvalidInput):
        desk.save(channel="mail", event=event)
    # this event has no message in an inbox
    assert "work.escalating-department" not in [each["event"] for each in desk.do(commands.list_texts)]


def test_only_operators_edit_templates_and_only_of_known_events(desk):
    officer = Actor("dan", "web", roles=("officer",))
    with pytest.raises(NotPermitted):
        desk.do(custom_texts.save_text, EVENT, "", texts(), {}, actor=officer)
    with pytest.raises(NotFound):
        desk.save(event="case.unheard-of")
    with pytest.raises(NotFound):
        desk.do(custom_texts.publish_text, EVENT, "", 7)
    with pytest.raises(InvalidInput):
        desk.save(channel="pigeon")


def test_sms_preview_renders_the_template_and_counts_segments():
    shown = commands.preview(EVENT, "sms", texts(body="Accepted: {{ number }}"), None, {}, "https://hall.example", "7")
    assert shown["en"]["body"] == "Accepted: 7"
    assert shown["en"]["parts"] == 1
    long = commands.preview(EVENT, "sms", texts(body="长" * 71), None, {}, "https://hall.example", "7")
    assert long["zh-Hans"]["parts"] == 2


def test_the_preview_of_an_invented_case_names_a_department():
    written = texts(body="Ask the {{ department }}")
    shown = commands.preview("case.escalated-further", "", written, None, {}, "https://hall.example", "7")
    assert "Ask the Civil Affairs Bureau" in shown["en"]["body"]


@pytest.mark.parametrize("event", [event for event in commands.offered() if not kind_of(event).is_in_work_digest])
def test_every_shipped_text_can_become_a_text_message(desk, event):
    beginning = desk.do(commands.get_text, event, "sms")["texts"]
    assert desk.save(beginning, "sms", event) == 1


def test_concurrent_cache_refreshes_load_templates_once(notify_database):
    live = TemplateCache(notify_database)
    start = threading.Barrier(8)

    def refresh(_):
        start.wait()
        live.refresh()

    with counting(notify_database) as statements, ThreadPoolExecutor(8) as pool:
        list(pool.map(refresh, range(8)))
    assert len(statements) == 1


@pytest.mark.bad_input("two people edit the same notification template, bulletin or answer at once")
def test_optimistic_locking_prevents_lost_template_edits(desk):
    def save(content, read):
        return desk.do(commands.save_text, EVENT, "", content, {}, read)["version"]

    first = save(texts(body="Bring your card."), commands.SHIPPED)
    with pytest.raises(TextChanged) as refused:
        save(texts(body="We are open on Saturdays."), commands.SHIPPED)
    assert refused.value.args == ("text", EVENT, first)
    # the same form was sent twice, with no other change in between
    assert save(texts(body="Bring your card."), commands.SHIPPED) == first
    # a text for another channel is not a newer version of this one
    desk.save(channel="mail")
    second = save(texts(body="Bring your card. We are open on Saturdays."), first)
    assert len(desk.do(commands.get_text, EVENT, "")["versions"]) == 2
    # an operator who saw the shipped text in use has not seen that the second version replaced it
    desk.do(commands.publish_text, EVENT, "", second, commands.SHIPPED)
    for version in (first, None):
        with pytest.raises(TextChanged):
            desk.do(commands.publish_text, EVENT, "", version, commands.SHIPPED)
    desk.do(commands.publish_text, EVENT, "", second, commands.SHIPPED)
    desk.do(commands.publish_text, EVENT, "", None, second)


def test_only_one_of_concurrent_saves_wins(desk):
    def save(number):
        try:
            return desk.do(commands.save_text, EVENT, "", texts(body=f"Text {number}"), {}, commands.SHIPPED)["version"]
        except TextChanged:
            return None

    with ThreadPoolExecutor(4) as pool:
        saved = list(pool.map(save, range(4)))
    assert [version for version in saved if version] == [1]


def test_the_first_of_many_versions_is_still_listed(desk):
    saved = [desk.save(texts(body=f"Text {number}")) for number in range(51)]
    listed = desk.do(commands.get_text, EVENT, "")["versions"]
    assert [row["version"] for row in listed] == saved[::-1]
