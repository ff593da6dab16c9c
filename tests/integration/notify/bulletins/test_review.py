"""Colleagues learn of a bulletin that waits for them, and its authors learn why it was returned."""

import uuid
from datetime import UTC

import pytest
from sqlalchemy import text

from chassis.domain.calendars import published
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import InvalidInput
from onehall.contracts.events import MessageDissatisfied
from services.notify import queries
from services.notify.escalations import commands as escalations
from services.notify.escalations.digests import Mornings
from tests.support.notify.bulletins import NOW, office, officer

__all__ = ("office",)


@pytest.fixture(autouse=True)
def nothing_waits(notify_database):
    with notify_database.transaction() as session:
        session.execute(text("TRUNCATE escalations"))


def notify_staff(office, *staff):
    accounts = [actor.subject for actor in staff]
    escalations.notify_due(office.database, lambda *_: accounts, Mornings(published(None), UTC))


def read_inbox(office, actor):
    with office.database.transaction() as session:
        page = queries.list_inbox(session, actor.subject, None, 20)
    return [(entry["event"], entry["page"]) for entry in queries.present_inbox(page, lambda _: {}, "")["items"]]


def test_those_who_can_approve_are_notified_and_the_author_reads_why_it_was_returned(office):
    bulletin = office.write()
    link = f"/department/bulletins/{bulletin}"
    office.act(bulletin, "submit")
    notify_staff(office, office.author, office.colleague)
    assert read_inbox(office, office.colleague) == [("work.bulletin-submitted", link)]
    for reason in (None, " ", "x" * 1001):
        with pytest.raises(InvalidInput):
            office.act(bulletin, "return", office.colleague, reason=reason)
    assert read_inbox(office, office.author) == []
    office.act(bulletin, "return", office.colleague, reason="Which Monday?")
    assert read_inbox(office, office.author) == [("work.bulletin-returned", link)]
    assert office.seen(bulletin)["return_reason"] == "Which Monday?"
    office.publish(bulletin)
    assert "Which Monday?" not in str([office.seen(bulletin), office.read(bulletin)])


def test_a_withdrawn_bulletin_shows_staff_what_was_public(office):
    bulletin = office.write()
    office.publish(bulletin)
    office.act(bulletin, "correct")
    office.write(bulletin, office.seen(bulletin)["revision"], texts={"en": {"title": "Unapproved", "text": "No."}})
    office.act(bulletin, "withdraw", reason="Wrong")
    seen = office.seen(bulletin)
    assert (seen["status"], seen["title"]) == ("withdrawn", {"en": "Free buses"})
    assert "Unapproved" not in str(seen)


def test_a_bulletin_is_found_by_words_that_stand_apart_in_either_script(office):
    simplified = office.write(texts={"zh-Hans": {"title": "政务大厅周一关闭", "text": "请改日再来。"}})
    traditional = office.write(texts={"zh-Hant": {"title": "政務大廳星期一關閉", "text": "Café"}})
    for bulletin in (simplified, traditional):
        office.publish(bulletin)
    for query in ("大厅关闭", "大廳關閉", "请问 大厅关闭吗"):
        assert set(office.listed(q=query)) == {simplified, traditional}, query
    assert office.listed(q="the CAFÉ") == [traditional]
    for query in ("大厅搬迁", "怎么办", "the"):
        assert office.listed(q=query) == [], query


def test_an_answer_that_has_not_helped_reaches_its_author_and_the_supervisors_once(office):
    answerer = officer(office.name, "supervisor")
    event = MessageDissatisfied(str(uuid.uuid4()), "k7mq-4xhd-w2pn", office.name, "511602", answerer.subject)
    with office.database.transaction() as session:
        escalations.notify_of_dissatisfied_writer(session, Envelope(str(uuid.uuid4()), 1, NOW, "-", "citizen", event))
    notify_staff(office, answerer, office.colleague)
    for actor in (answerer, office.colleague):
        assert read_inbox(office, actor) == [("message.dissatisfied", "/work/messages/k7mq-4xhd-w2pn")]
