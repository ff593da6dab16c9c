"""Which members read a company's ratings and messages."""

import uuid
from dataclasses import replace

import pytest

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import NotFound
from services.rating.feedback_tickets import store
from services.rating.feedback_tickets.queries import count_work
from services.rating.messages.queries import get_message, get_message_owner, list_department_messages
from services.rating.queries import get_rating, list_own_ratings
from services.rating.rectifications.queries import get_rectification_of_case
from tests.support.rating.encounters import Case
from tests.support.rating.messages import Hall


@pytest.fixture
def member():
    return Actor(f"company:{uuid.uuid4()}", "web", act="a")


def test_the_handler_of_a_bundle_reads_the_rating_of_a_part_and_what_follows(rating_database, member):
    call = Hall(rating_database).call
    part = Case(rating_database, applicant=member.subject, joint_item="shop")
    alone = Case(rating_database, applicant=member.subject)
    for case in (part, alone):
        case.rate(None, 1, member)
    handler = replace(member, mandate=Mandate(items=("shop",)))
    officer = Hall.officer_of("civil-affairs")
    assert list(call(handler, list_own_ratings, [part.number, alone.number])) == [part.number]
    for read in (get_rating, get_rectification_of_case):
        assert call(handler, read, part.number)["score"] == call(officer, read, alone.number)["score"] == 1
        for reader in (handler, replace(officer, represents=(member.subject,))):
            with pytest.raises(NotFound):
                call(reader, read, alone.number)


def test_the_writer_of_a_message_is_named_only_to_whom_it_opens(rating_database, member):
    hall = Hall(rating_database)
    _, message = hall.write(member)
    sessions = ({member.subject: []}, {member.subject: ["shop"]}, {"company:other": []})
    owners = [hall.call(hall.officer, get_message_owner, message["id"], companies) for companies in sessions]
    assert owners == [member.subject, None, None]


def test_an_officer_neither_lists_nor_counts_the_messages_of_their_company(rating_database, member):
    hall = Hall(rating_database)
    hall.write(member)
    for officer, count in ((hall.officer, 1), (replace(hall.officer, represents=(member.subject,)), 0)):
        assert len(hall.call(officer, list_department_messages, None, None, None)["items"]) == count
        assert hall.call(officer, count_work)["message"] == count


def test_no_conflict_of_interest_reveals_an_anonymous_author(rating_database, member):
    hall = Hall(rating_database)
    _, message = hall.write(member)

    def make_anonymous(tx):
        store.save(tx.session, replace(store.load(tx.session, message["id"]), is_anonymous=True))

    hall.call(member, make_anonymous)
    officer = replace(hall.officer, represents=(member.subject,))
    assert hall.call(officer, count_work)["message"] == 1
    assert hall.call(officer, get_message, message["id"])["id"] == message["id"]
