"""Whoever may act for an applicant gets the messages that demand action, and only while they may."""

import uuid
from datetime import UTC, date, datetime

import pytest
from sqlalchemy import select

from services.notify import agent_notices, applicant_reached_reports, queries, store
from services.notify.domain import NOTIFICATION_CHANNELS
from tests.support.notify.recipients import ASKED, HAPPENED, Town


@pytest.fixture
def town(notify_database):
    town = Town(notify_database)
    town.open("mail", "sms", "letter")
    town.mother = town.settle_in("mother")
    town.daughter = town.settle_in("daughter")
    town.register.mandates[town.mother] = [town.daughter]
    yield town
    town.run("TRUNCATE deliveries, preferences, news_channels")
    town.close()


def inbox(town, person):
    with town.database.transaction() as session:
        page = queries.list_inbox(session, person, None, 10)
    return queries.present_inbox(page, lambda _: {}, "")["items"]


def ask(town, **more):
    return town.notify(town.mother, ASKED, state="correction_requested", **more)


def test_both_hear_of_a_request_but_only_the_applicant_gets_the_progress_link(town):
    mails = {}
    send = town.carriers["mail"].send

    async def keep(message):
        mails[message.address.partition("-")[0]] = message.text.body
        return await send(message)

    town.carriers["mail"].send = keep
    number = ask(town, progress_link="a-secret")
    assert town.received_by(town.mother) == town.received_by(town.daughter) == [("mail", ASKED)]
    assert ("a-secret" in mails["mother"], "a-secret" in mails["daughter"]) == (True, False)
    (message,) = inbox(town, town.daughter)
    assert (message["page"], message["subject"]["zh-Hans"][:2]) == (f"/cases/{number}", "代办")


@pytest.mark.parametrize("event", ["rating.invited", "rectification.settled", "offer.made"])
def test_an_agent_learns_nothing_of_ratings_or_offers(town, event):
    town.notify(town.mother, event, state="closed", decision="approved")
    assert len(inbox(town, town.mother)) == 1
    assert (inbox(town, town.daughter), town.received_by(town.daughter)) == ([], [])


def test_progress_is_only_in_the_agents_inbox(town):
    town.notify(town.mother, HAPPENED)
    assert (len(inbox(town, town.daughter)), town.received_by(town.daughter)) == (1, [])


def test_a_waiting_message_is_not_sent_after_the_mandate_has_ended(town):
    notice = store.Notice(str(uuid.uuid4()), ASKED, town.mother, datetime.now(UTC), "1", "elderly-card")
    with town.database.transaction() as session:
        store.add_notification(session, notice, NOTIFICATION_CHANNELS)
    agent_notices.copy_to_agents(town.database, town.register)
    assert len(inbox(town, town.daughter)) == 1
    town.register.mandates.clear()
    town.deliver()
    assert (town.received_by(town.mother), town.received_by(town.daughter)) == ([("mail", ASKED)], [])


def test_a_guardian_who_gets_the_childs_mail_gets_it_once(town):
    town.register.people[town.mother] = town.register.people[town.daughter]
    ask(town)
    assert (len(inbox(town, town.daughter)), town.received_by(town.daughter)) == (1, [("mail", ASKED)])


def test_a_request_that_only_the_agent_gets_has_arrived(town):
    town.mother = town.settle_in("offline", email="", phone="", letter="")
    town.register.mandates[town.mother] = [town.daughter]
    number = ask(town, answer_by=date(2999, 1, 1))
    reported = {}
    while applicant_reached_reports.report_changes(town.database, reported.update):
        pass
    assert reported[number] == "reached"


def test_an_unreachable_agent_causes_no_letter_to_the_applicant(town):
    daughter = town.register.people[town.daughter]
    town.carriers["mail"].dead.add(daughter.email)
    town.carriers["sms"].dead.add(daughter.phone)
    number = ask(town)
    with town.database.transaction() as session:
        channels = session.scalars(select(store.deliveries.c.channel).where(store.deliveries.c.number == number))
        assert sorted(channels) == ["mail", "mail", "sms"]


def test_the_link_to_a_draft_names_whose_it_is_and_goes_with_their_account(town):
    town.notify(town.mother, "draft.expiring")
    (message,) = inbox(town, town.daughter)
    assert message["page"] == f"/cases?for-person={town.mother}&for-item=elderly-card"
    with town.database.transaction() as session:
        store.forget(session, town.mother)
    assert inbox(town, town.daughter) == []
