"""Drives the service `cases` through its entrypoints, in the process of a test.

    driver = Driver(cases_database)
    number = driver.file("residence-permit", current_address="新街1号")
    driver.act(number, "request_correction", CLERK, missing=[{"document": "photo"}])
    driver.upload({"number": number}, "photo")
    driver.pass_time(NOW + timedelta(days=30))
    driver.read_case(number)

Tests of one feature add its steps in a subclass.
"""

import copy
import uuid
from datetime import UTC, datetime
from functools import cache, partial

from sqlalchemy import text

from chassis.db import job_scheduler
from chassis.domain.calendars import WEEKDAYS_EVERYWHERE
from chassis.util import clock
from onehall.contracts.actors import Actor
from onehall.contracts.approval_warnings import NO_SUBJECT
from services.cases.catalogue.cache import load as load_catalogue
from services.cases.catalogue.source import publishing
from services.cases.city.cross_region.city_directory import EVERYWHERE_ONE_REGION
from services.cases.core.handling import deadline_timers
from services.cases.service import CasesService
from tests.support.cases.asked_approval import EVERYTHING, ROUTINE, AskedApproval, tick_no_subject
from tests.support.cases.city import Replica, make_settings
from tests.support.cases.staff_actions import send_as_staff
from tests.support.cases.transactions import ID_NUMBER, SHIPPED, opened, transaction

NOW = datetime(2026, 3, 2, 2, 0, tzinfo=UTC)
CLERK = Actor("carol", "hall", "hall", roles=("clerk",))
OFFICER = Actor("dan", "web", roles=("officer",), department="civil-affairs")
SUPERVISOR = Actor("mei", "web", roles=("officer", "supervisor"), department="civil-affairs")
DECISIONS = ("approve", "refuse", "not_accept", "accept_and_approve", "accept_and_refuse")


class Driver:
    """A new citizen, and the staff who work on their cases. Each call is a transaction of its own.

    The attributes are what holds unless a call says otherwise. A subclass, a test or `given` changes them.
    """

    catalogue = SHIPPED
    places = EVERYWHERE_ONE_REGION
    calendars = WEEKDAYS_EVERYWHERE
    verified_identity = None
    now = NOW
    """None is the real time."""
    timers = ((deadline_timers.CLOCK, "on_clock"),)
    """The scheduled events that `pass_time` runs, with their entrypoints. Other tests may have left further ones."""

    item = "residence-permit"
    assurance = 3
    account = None
    """What `identity` knows of the citizen. As in the service, only entrypoints that take an account see it."""
    id_number = ID_NUMBER

    officer = OFFICER
    note = "because"
    versions = None
    supplies = ROUTINE
    """The refusals of an approval that `act` answers by itself, unless the test sends its own `result`."""

    def __init__(self, database, citizen=None):
        self.database = database
        self.citizen = citizen or Actor(str(uuid.uuid4()), "web", acr=self.assurance)

    def given(self, **attributes):
        """Return a copy of this driver with other attributes."""
        changed = copy.copy(self)
        for name, value in attributes.items():
            assert hasattr(self, name), name
            setattr(changed, name, value)
        return changed

    def example(self, item=None, **answers):
        """Return the example form of a service with these answers. None leaves an answer out."""
        form = self.describe(item or self.item)["example"] | answers
        return {name: value for name, value in form.items() if value is not None}

    def describe(self, item):
        return self.catalogue.get(item).description

    def begin(self, item=None, actor=None, *, at=None, **answers):
        """Save a draft with only these answers, and return its id."""
        return self.call("save_draft", str(uuid.uuid4()), item or self.item, answers, 0, actor=actor, at=at)["id"]

    def upload(self, target, document, actor=None, *, name="scan.pdf", length=1000, media_type="application/pdf"):
        """Hand in a file that passes its checks, and return its id. `target` names a `draft`, `number` or `joint`."""
        file = self.call("begin_attachment", target, document, name, length, actor=actor)["id"]
        checked = {"media_type": media_type, "sha256": uuid.uuid4().hex * 2}
        self.call("receive_part", file, 0, f"{0:012}-{0:016}", length, True, checked, actor=actor)
        return file

    def file(self, item=None, actor=None, **application):
        """File an application as `submit_form` does, and return the number of its case."""
        return self.submit_form(item, actor, **application)["number"]

    def submit_form(self, item=None, actor=None, *, at=None, form=None, key=None, **answers):
        """File the example of a service or bundle with these answers, or the whole `form`. Return the response.

        `account`, `documents`, `consents`, `declarations` and `seen` are no answers, but go to the entrypoint.
        """
        item = item or self.item
        options = _pop(answers, "documents", "consents", "declarations", "seen")
        account = answers.pop("account", None)
        if form is None:
            form = self.example(item, **answers)
        entrypoint = "submit_joint_application" if self.describe(item).get("parts") else "submit_application"
        return self.call(entrypoint, item, form, key, options=options, account=account, actor=actor, at=at)

    def act(self, number, action, actor=None, at=None, **details):
        """Do an action, by default as the officer, and return the case.

        `note`, `form`, `versions`, `account` and a whole `details` go to the entrypoint.
        """
        options = _pop(details, "note", "form", "versions", "account", "details")
        versions = "*" if action in DECISIONS else self.versions
        options = {"note": self.note, "versions": versions, "details": details or None} | options
        sent = options.pop("details")
        call = partial(self.call, "act_on_case", number, action, **options, actor=actor or self.officer, at=at)

        def send_once(details):
            if action.endswith("approve") and NO_SUBJECT in self.supplies:
                details = tick_no_subject(details)
            return call(details=details)

        def send(details):
            return send_as_staff(send_once, details)

        has_own_result = "result" in (sent or {}) and self.supplies != EVERYTHING
        if not action.endswith("approve") or has_own_result:
            return send(sent)
        return AskedApproval(self, number, actor or self.officer, at, sent or {}).send(send)

    def approve_anyway(self, number, *arguments, action="approve", **details):
        """Call `act` as an officer who supplies whatever a refusal asks for, and confirms every warning.

        This is for approvals that only prepare a test. A test of a warning uses `act`, and names its code.
        """
        return self.given(supplies=EVERYTHING).act(number, action, *arguments, **details)

    def read_case(self, number, actor=None, at=None):
        """Return all that the page of a case shows, by default to the officer."""
        return self.call("get_case_file", number, actor=actor or self.officer, at=at)

    def history(self, number, actor=None):
        return self.call("get_history", number, actor=actor)["items"]

    def pass_time(self, until=None):
        """Run the `timers` for everything that is due until then. Return how many events were run."""
        until = until or self.now or clock.now()
        service = _Service(self, None, until)
        total = 0
        for name, entrypoint in self.timers:
            handler = partial(getattr(CasesService, entrypoint).__wrapped__, service)
            count = job_scheduler.BATCH
            while count == job_scheduler.BATCH:
                count = job_scheduler.run_due(self.database, "cases", name, handler, until)
                total += count
        return total

    def call(self, entrypoint, /, *arguments, actor=None, at=None, **options):
        """Call an entrypoint by its name, by default as the citizen."""
        return getattr(_Service(self, actor or self.citizen, at), entrypoint)(*arguments, **options)

    def do(self, command, /, *arguments, actor=None, at=None, **options):
        """Call a function that takes a `Transaction`, for what no entrypoint shows."""
        with self.transaction(actor, at) as tx:
            return command(tx, *arguments, **options)

    def transaction(self, actor=None, at=None, **fields):
        return opened(self.database, actor=actor or self.citizen, **self.context(at) | fields)

    def context(self, at):
        """Return the fields of a `Transaction` that this driver decides."""
        names = ("catalogue", "places", "calendars", "verified_identity", "account", "id_number")
        return {name: getattr(self, name) for name in names} | {"now": at or self.now}

    def sql(self, statement, **values):
        """Run a statement, and return the first column of its rows if it has any."""
        with self.database.transaction() as session:
            result = session.execute(text(statement), values)
            return result.scalars().all() if result.returns_rows else None


class CaseDriver(Driver):
    """A driver for one case, whose `number` a subclass sets."""

    number = None

    def act(self, action, actor=None, at=None, **details):
        return super().act(self.number, action, actor, at, **details)

    def approve_anyway(self, *arguments, action="approve", **details):
        return self.given(supplies=EVERYTHING).act(action, *arguments, **details)

    def read_case(self, actor=None, at=None):
        return super().read_case(self.number, actor, at)


class LiveDriver(Driver):
    """A driver for tests that publish services. Its calls go to a replica, which reads the catalogue and the city from
    the database, at the real time."""

    now = None

    def __init__(self, database, citizen=None, replica=None):
        super().__init__(database, citizen)
        self.replica = replica or Replica(database, base_url="http://localhost:8000")

    @property
    def catalogue(self):
        with self.database.transaction() as session:
            return load_catalogue(session)

    def publish(self, *guides):
        """Import these service guides, and open them for filing."""
        self._save(publishing.plan_import(self.database, guides))
        self.apply(publishing.plan_opening(self.database, [guide["code"] for guide in guides], online=True))

    def apply(self, plan):
        """Change the catalogue by a plan of `publishing`, and return the codes of the changed items."""
        codes = self._save(plan)
        self.refresh()
        return codes

    def _save(self, plan):
        with self.database.transaction() as session:
            return publishing.apply(session, plan, clock.now()).codes

    def refresh(self):
        self.replica.call("refresh_catalogue")

    def describe(self, item):
        return self.call("get_item", item)

    def call(self, entrypoint, /, *arguments, actor=None, at=None, **options):
        assert at is None, "a replica runs at the real time"
        return self.replica.call(entrypoint, *arguments, actor=actor or self.citizen, **options)


class _Service(CasesService):
    """The service for one call, with the catalogue, the city and the time of a driver."""

    catalogue = places = verified_identity = None
    has_records = True

    def __init__(self, driver, actor, at):
        self.driver = driver
        self.at = at
        self.caller = actor
        self.database = driver.database
        self.settings = _settings()
        self.catalogue = driver.catalogue
        self.places = driver.places
        self.verified_identity = driver.verified_identity

    def transaction(self, id_number=None, account=None):
        driver = self.driver
        return driver.transaction(
            self.actor, self.at, id_number=id_number or driver.id_number, account=account or driver.account
        )

    def _transaction(self, session, actor, *_):
        return transaction(session, actor, **self.driver.context(self.at))


_settings = cache(make_settings)


def _pop(arguments, *names):
    return {name: arguments.pop(name) for name in names if name in arguments}
