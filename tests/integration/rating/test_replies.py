"""Finds the person who has sent a reply, and the invitation that it answers, in the databases of `identity` and
`notify`."""

import uuid
from datetime import UTC, datetime, timedelta

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.people.persons.sender_lookup import find_sender
from services.notify.rating_invitation_lookup import answer_reply, find_invitation
from services.rating.messages.invitation_replies import write_reply
from services.rating.messages.queries import get_message
from tests.support.rating.encounters import MORNING, Case
from tests.support.rating.nightly_jobs import NIGHT, pass_night
from tests.support.rating.transactions import rating_transaction

API_CLIENT = Actor("onehall", "onehall", scopes=("contacts",))


def test_a_confirmed_phone_number_finds_its_account_however_a_provider_writes_it(driver):
    account, phone = driver.register(), f"138{uuid.uuid4().int % 10**8:08}"
    with driver.database.transaction() as session:
        persons.save(session, driver.vault, account.subject, Particulars(phone=f"+86{phone}"), driver.now)

    def find(sender, actor=API_CLIENT, channel="sms"):
        with driver.as_call(actor).transaction() as tx:
            return find_sender(tx, channel, sender)

    assert {find(sender) for sender in (phone, f"86{phone}", f"+86{phone}", f"0086{phone}")} == {account.subject}
    assert {find(sender) for sender in ("", "x", "10690000", "\0", phone[:-1])} == {None}
    assert find("nobodys-open-id", channel="wechat") is None
    with pytest.raises(InvalidInput):
        find(phone, channel="mail")
    for stranger in (Actor("wang", "web", scopes=("contacts",)), Actor("dept", "dept", scopes=("cases",))):
        with pytest.raises(NotPermitted):
            find(phone, stranger)


@pytest.fixture
def invite(notify_database):
    person, now = str(uuid.uuid4()), datetime.now(UTC)

    def add(number, sent, event="rating.invited", provider="smpp", status="sent", recipient=person):
        with notify_database.transaction() as session:
            session.execute(
                text(
                    "INSERT INTO deliveries"
                    " (id, event_id, event, recipient, channel, number, status, sent_at, provider)"
                    " VALUES (:id, :id, :event, :recipient, 'sms', :number, :status, :at, :provider)"
                ),
                {"id": str(uuid.uuid4()), "event": event, "recipient": recipient, "number": number}
                | {"status": status, "at": now - sent, "provider": provider},
            )

    def find(replied=timedelta(), provider="smpp", actor=API_CLIENT):
        with notify_database.transaction() as session:
            return find_invitation(session, actor, person, provider, (now - replied).isoformat(), days=7)

    def answer(is_digit=False, later=timedelta()):
        """Return the cases about which the person has been answered."""
        replied_at = (now + later).isoformat()
        with notify_database.transaction() as session:
            answer_reply(session, API_CLIENT, person, "smpp", replied_at, days=7, is_digit=is_digit)
            answers = "SELECT number FROM deliveries WHERE recipient = :person AND event LIKE '%not-counted'"
            return sorted(session.execute(text(answers), {"person": person}).scalars())

    return add, find, answer


def test_a_reply_answers_the_last_invitation_before_it(invite):
    add, find, _ = invite
    hour, day = timedelta(hours=1), timedelta(days=1)
    add("old", 8 * day)
    assert find() is None
    add("first", 2 * day)
    add("second", hour, "rating.reminded", status="delivered")
    add("lost", hour / 2, status="failed")
    add("news", hour / 2, "case.closed")
    add("foreign", hour / 2, recipient=str(uuid.uuid4()))
    assert find() == "second"
    # this reply was sent before the second invitation, and arrived late
    assert find(2 * hour) == "first"
    assert find(provider="tencent") is None
    with pytest.raises(NotPermitted):
        find(actor=Actor("wang", "web"))


def test_each_invitation_allows_one_answer(invite):
    add, _, answer = invite
    assert answer() == []
    add("first", timedelta(hours=2))
    add("second", timedelta(hours=1))
    later = timedelta(hours=1)
    assert [answer(), answer(later=later)] == [["second"], ["second"]]
    assert [answer(True, later), answer(True, 2 * later)] == [["first", "second"], ["first", "second"]]


def test_a_reply_that_the_provider_posts_again_is_answered_once(invite):
    add, _, answer = invite
    add("first", timedelta(hours=2))
    add("second", timedelta(hours=1))
    assert [answer(is_digit=True), answer(is_digit=True)] == [["second"], ["second"]]


def test_an_unclear_reply_is_a_message_to_the_department_until_the_case_is_rated(rating_database):
    case = Case(rating_database, department=f"department-{uuid.uuid4()}")
    officer = Actor("dan", "web", roles=("officer",), department=case.facts["department"])

    def reply(words, actor=API_CLIENT):
        with rating_database.transaction() as session:
            tx = rating_transaction(session, actor, MORNING)
            write_reply(tx, case.shown(is_by_code=True), case.citizen.subject, words, words)

    for words in ("3天了还没有消息", "3天了还没有消息", "有人吗"):
        reply(words)
    with pytest.raises(NotPermitted):
        reply("冒名", case.citizen)
    case.rate(None)
    reply("谢谢")
    with rating_database.transaction() as session:
        about = text("SELECT id FROM matters WHERE number = :number AND kind = 'message'")
        ids = session.execute(about, {"number": case.number}).scalars().all()
        read = [get_message(rating_transaction(session, officer, MORNING), message) for message in ids]
        confirmed = text("SELECT count(*) FROM outbox WHERE strpos(body, :id) > 0 AND body ~ 'received'")
        confirmations = sum(session.execute(confirmed, {"id": message}).scalar_one() for message in ids)
    assert (len(read), confirmations) == (2, 1)
    assert "3天了还没有消息" in str(read)


@pytest.mark.parametrize("is_detached", [False, True])
def test_the_reply_of_an_anonymous_rater_does_not_show_the_department_who_has_rated(rating_database, is_detached):
    case = Case(rating_database, department=f"department-{uuid.uuid4()}")
    case.rate(None, 1, is_anonymous=True, comment="态度太差")
    if is_detached:
        pass_night(rating_database, MORNING + NIGHT)
    with rating_database.transaction() as session:
        tx = rating_transaction(session, API_CLIENT, MORNING + NIGHT)
        write_reply(tx, case.shown(is_by_code=True), case.citizen.subject, "我已经评价过了，态度太差", "key")
        about = text("SELECT count(*) FROM matters WHERE number = :number")
        assert session.execute(about, {"number": case.number}).scalar_one() == 0
