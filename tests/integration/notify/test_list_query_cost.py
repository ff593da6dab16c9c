"""Lists of messages, texts, bulletins and endpoints take as many queries for many rows as for one."""

import uuid
from datetime import UTC, datetime

import pytest
from sqlalchemy import text

from onehall.contracts.actors import Actor
from services.cases.casework.progress import standing as case_standing
from services.cases.catalogue.yaml_loader import shipped
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.identity.authentication.push_endpoints import commands as endpoints
from services.notify import delivery_tracking
from services.notify.bulletins import queries as bulletins
from services.notify.bulletins.public_search import Filters
from services.notify.custom_templates import commands as texts
from services.notify.rendering import LOCALES
from tests.support.cases.staff_actions import act_as_staff
from tests.support.cases.transactions import opened
from tests.support.checks.query_cost import require_same_cost
from tests.support.notify import custom_texts
from tests.support.notify.bulletins import Office

OPERATOR = Actor("olga", "web", roles=("operator",))
NOTIFY = Actor("notify", "notify", scopes=("contacts",))
CATALOGUE = shipped()


def test_bulletins(notify_database):
    office = Office(notify_database)
    require_same_cost(
        notify_database,
        lambda: office.publish(office.write()),
        lambda: bulletins.list_bulletins(
            notify_database, Filters(department=office.name), None, 20, lambda _: {}, facets=False
        )["items"],
    )


def test_bulletins_of_a_department(notify_database):
    office = Office(notify_database)
    require_same_cost(
        notify_database,
        office.write,
        lambda: bulletins.list_of_department(notify_database, office.author, None, 20, lambda _: {})["items"],
    )


def test_failed_deliveries(notify_database):
    recipient = str(uuid.uuid4())

    def add():
        row = {"id": str(uuid.uuid4()), "recipient": recipient}
        with notify_database.transaction() as session:
            session.execute(
                text(
                    "INSERT INTO deliveries (id, event_id, event, recipient, channel, status, last_error)"
                    " VALUES (:id, :id, 'case.accepted', :recipient, 'mail', 'failed', 'refused 550')"
                ),
                row,
            )

    def read():
        with notify_database.transaction() as session:
            return delivery_tracking.list_failed(session, OPERATOR)["items"]

    require_same_cost(notify_database, add, read)


def test_texts(notify_database):
    content = {locale: {"subject": "x", "body": "x"} for locale in LOCALES}
    events = iter(("case.accepted", "case.approved", "case.refused", "case.submitted", "case.corrected"))

    def add():
        event = next(events)
        with notify_database.transaction() as session:
            version = custom_texts.save_text(session, OPERATOR, event, "", content, {})["version"]
            custom_texts.publish_text(session, OPERATOR, event, "", version)

    def read():
        with notify_database.transaction() as session:
            return [each for each in texts.list_texts(session, OPERATOR) if each["own"]]

    try:
        require_same_cost(notify_database, add, read)
    finally:
        with notify_database.transaction() as session:
            session.execute(text("TRUNCATE message_texts"))


def test_endpoints(driver):
    account = driver.register().subject

    def add():
        with driver.database.transaction() as session:
            session.execute(
                text(
                    "INSERT INTO endpoints (id, subject, channel, sealed, address_hash, sid, added_at)"
                    " VALUES (:id, :subject, 'push', '', :id, '-', now())"
                ),
                {"id": uuid.uuid4().hex, "subject": account},
            )

    def read():
        with driver.database.transaction() as session:
            return endpoints.list_endpoints(driver.tx(session, Actor(account, "web")))

    require_same_cost(driver.database, add, read)


@pytest.mark.parametrize(("is_asked", "is_late"), [(False, False), (True, False), (False, True)])
def test_case_statuses(cases_database, is_asked, is_late):
    citizen, numbers = Actor(str(uuid.uuid4()), "web", acr=3), []
    item = "residence-permit"
    clerk = Actor("carol", "hall", channel="hall", roles=("clerk",))

    def add():
        filing = application_checks.prepare_filing(
            CATALOGUE, citizen, Application(item, CATALOGUE.get(item).description["example"])
        )
        with opened(cases_database, now=datetime.now(UTC)) as tx:
            numbers.append(submission.submit_case(tx, filing)["number"])
        if is_asked:
            with opened(cases_database, actor=clerk) as tx:
                act_as_staff(tx, numbers[-1], "request_correction", note="because")
        if is_late:
            # each case is assigned to another officer
            late = text("UPDATE cases SET due_stage = 2, assignee = number WHERE number = :number")
            with cases_database.transaction() as session:
                session.execute(late, {"number": numbers[-1]})

    def read():
        with opened(cases_database, actor=NOTIFY) as tx:
            return case_standing.list_standing(tx, numbers)

    require_same_cost(cases_database, add, read)
