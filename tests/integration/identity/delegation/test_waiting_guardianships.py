"""The guardianship of an adult opens nothing until a second clerk has confirmed it."""

from dataclasses import replace
from datetime import timedelta
from secrets import randbelow

import pytest
from sqlalchemy import text, update

from chassis.migrate import migrate
from cli.upgrade.guardianships import JOB, review
from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, TooManyAttempts
from services.identity.authentication.counter_presence.commands import make_proof, prove_by_id_number
from services.identity.authentication.counter_presence.domain import MAX_UNKNOWN
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.delegation.mandate_requests.store import list_first
from services.identity.delegation.mandates import commands, domain, store, waiting_guardianships
from services.identity.delegation.mandates.counter_guardianships import (
    end_guardianship,
    end_guardianship_without_visit,
    list_guardianships,
    record_guardianship_by_card,
)
from services.identity.delegation.mandates.queries import list_mandates
from services.identity.delegation.mandates.tables import mandates
from services.identity.oauth.web_sessions.counter_visits import open_ward_visit
from services.identity.people.person_search.commands import find_applicants_and_wards
from services.identity.people.persons.contacts import get_contacts
from tests.support.identity.counter import record_guardian
from tests.support.identity.guardianships import NAME, Counter
from tests.support.identity.token_exchange import citizen, clerk  # noqa: F401 (fixtures)
from tests.support.servers.old_schemas import stored_before

GUARDIAN = "孙丽华"


class Hall(Counter):
    """`adult` is the ID number of an adult with an account, and `adults_visit` the secret of their visit."""

    def __init__(self, driver, account):
        super().__init__(driver, account)
        self.colleague = replace(self.clerk, subject=driver.register(roles=("clerk",)).subject)
        self.adult = self.number(70)
        self.adults_visit = self.register(self.adult, NAME)
        self.until = f"{driver.now + timedelta(days=300):%Y-%m-%d}"
        self.guardian = Actor(self.account(self.mothers_number), "web")

    def record_adult(self, visit=None, **changes):
        entry = {"ward_id_number": self.adult, "proof": "court-decision", "until": self.until}
        return self.record(visit, **entry | changes)

    def countersign(self, guardianship, actor=None, **changes):
        read = {"ward_id_number": self.adult, "guardian_name": GUARDIAN, "proof": "court-decision"} | changes
        waiting_guardianships.countersign_guardianship(self.driver.as_call(actor or self.colleague), guardianship, read)

    def status(self, guardianship):
        return self.do(lambda tx: store.load(tx.session, guardianship).status(tx.now))

    def listed(self, actor):
        found, cursor = {}, None
        while True:
            page = self.do(waiting_guardianships.list_waiting_guardianships, cursor, actor=actor)
            found |= {waiting["id"]: waiting for waiting in page["items"]}
            if (cursor := page["next"]) is None:
                return found

    def let_rest(self, guardianship):
        """Do what the migration and its conversion do."""
        resting = update(mandates).values(accepted_at=None, proof=None, rests_since=self.driver.now)
        self.do(lambda tx: tx.session.execute(resting.where(mandates.c.id == guardianship)))
        self.do(review, guardianship, actor=SYSTEM)

    def holds(self, number):
        statement = text(
            "SELECT body::json->'data'->>'until' FROM outbox WHERE routing_key LIKE 'ward.cases-held%'"
            " AND body::json->'data'->>'account' = :ward ORDER BY id"
        )
        ward = self.account(number)
        return self.do(lambda tx: tx.session.execute(statement, {"ward": ward}).scalars().all())


@pytest.fixture
def hall(driver, clerk):  # noqa: F811
    return Hall(driver, clerk)


@pytest.mark.attack("one clerk makes a stranger the guardian of an adult")
def test_it_opens_nothing_before_the_second_clerk(hall):
    guardian, ward, phone = hall.guardian.subject, hall.account(hall.adult), f"+86139{randbelow(10**8):08}"
    particulars = Particulars(phone=phone)
    hall.do(lambda tx: persons.save(tx.session, tx.keys.vault, guardian, particulars, tx.now))
    guardianship = hall.record_adult()

    def opened():
        contact = hall.do(get_contacts, [ward], actor=Actor("notify", "notify", scopes=("contacts",)))[ward]
        family = hall.do(lambda tx: list_first(tx.session, guardian, tx.now))["family"]
        found = find_applicants_and_wards(hall.driver.as_call(hall.clerk), phone)
        return [bool(contact["phone"]), ward in str(found), bool(family)]

    assert opened() == [False, False, False]
    with pytest.raises(NotFound):
        hall.do(open_ward_visit, hall.mother, guardianship)
    with pytest.raises(NotFound):
        hall.do(commands.accept, guardianship, actor=hall.guardian)
    [given] = hall.do(list_mandates, actor=Actor(ward, "web"))["given"]
    assert (given["name"], given["status"]) == (GUARDIAN, "waiting")

    hall.countersign(guardianship)
    assert opened() == [True, True, True]
    assert hall.actor(hall.do(open_ward_visit, hall.mother, guardianship)).subject == ward
    assert hall.notices(hall.adult) == ["guardianship-waiting", "guardian-added"]
    assert hall.notices(hall.mothers_number) == ["guardianship-waiting", "guardianship-countersigned"]
    assert guardianship not in hall.listed(hall.colleague)


@pytest.mark.parametrize(
    ("changes", "error"),
    [
        ({"ward_name": "李四"}, "/ward_name same"),
        ({"proof": ""}, "/proof required"),
        ({"proof": "household-register"}, "/proof enum"),
        ({"until": ""}, "/until required"),
    ],
)
def test_page_and_api_refuse_the_same(hall, changes, error):
    entry = {"ward_name": NAME, "proof": "court-decision", "until": hall.until} | changes
    assert hall.refusal(ward_id_number=hall.adult, **entry) == error
    with pytest.raises(InvalidInput) as refused:
        record_guardian(hall.driver, hall.clerk, hall.mothers_number, hall.adult, **entry)
    assert [f"{fault['pointer']} {fault['rule']}" for fault in refused.value.faults] == [error]


def test_the_api_needs_the_guardians_own_card(hall):
    prove_by_id_number(hall.driver.as_call(hall.clerk), hall.mothers_number)
    hall.do(make_proof, hall.guardian.subject, GUARDIAN, "authority", actor=hall.colleague)
    for number in (hall.mothers_number, hall.number(40)):
        with pytest.raises(InvalidInput, match="presence"):
            record_guardianship_by_card(hall.driver.as_call(hall.colleague), number, {})


def test_the_second_clerk_is_another_person_who_is_not_concerned(hall):
    guardianship, brothers_number = hall.record_adult(), hall.number(50)
    hall.record_adult(hall.register(brothers_number, "孙大海"))
    assert not hall.listed(hall.clerk)[guardianship]["can_countersign"]
    for actor in (
        hall.clerk,
        replace(hall.clerk, client="own-software"),
        replace(hall.clerk, subject="own-software", client="own-software"),
        replace(hall.clerk, subject=hall.account(brothers_number)),
        replace(hall.colleague, roles=("officer",)),
    ):
        with pytest.raises(NotPermitted):
            hall.countersign(guardianship, actor)
    for number in (hall.mothers_number, hall.adult):
        concerned = replace(hall.clerk, subject=hall.account(number))
        assert guardianship not in hall.listed(concerned)
        with pytest.raises(NotFound):
            hall.countersign(guardianship, concerned)
    assert hall.status(guardianship) == "waiting"


def test_the_second_clerk_needs_the_proof_and_cannot_guess_it(hall):
    guardianship = hall.record_adult()
    listed = hall.listed(hall.colleague)[guardianship]
    assert (listed["guardian"], listed["ward"], listed["can_countersign"]) == ("孙*华", "孙*雨", True)
    mistakes = [{"guardian_name": "孙美华"}, {"ward_id_number": hall.mothers_number}, {"proof": "birth-certificate"}]
    for attempt in range(MAX_UNKNOWN):
        with pytest.raises(InvalidInput):
            hall.countersign(guardianship, **mistakes[attempt % len(mistakes)])
    with pytest.raises(TooManyAttempts):
        hall.countersign(guardianship)


def test_a_renewal_leaves_the_old_record_in_force_until_it_is_confirmed(hall):
    old = hall.record_adult()
    hall.countersign(old)
    new = hall.record_adult(until=f"{hall.driver.now + timedelta(days=360):%Y-%m-%d}")
    assert (hall.status(old), hall.status(new)) == ("live", "waiting")
    hall.countersign(new)
    assert (hall.status(old), hall.status(new)) == ("ended", "live")


def test_a_ward_who_comes_of_age_needs_a_new_record_and_two_clerks(hall, driver):
    ward = hall.number(17.99)
    of_child = hall.record_adult(ward_id_number=ward)
    assert hall.status(of_child) == "live"
    driver.after(days=6)
    assert hall.status(of_child) == "ended"
    assert record_guardian(driver, hall.clerk, hall.mothers_number, ward, NAME, until=hall.until)["status"] == "waiting"


@pytest.mark.parametrize("has_account", [True, False])
def test_a_typed_birth_date_does_not_open_the_account_of_a_passport(hall, has_account):
    passport = f"DEU E{randbelow(10**8):08}"
    if has_account:
        hall.register(passport, NAME)
    guardianship = hall.record(ward_id_number=passport, ward_birth_date=f"{hall.driver.now.year - 5}-01-01")
    assert hall.status(guardianship) == "waiting"


def test_a_clerk_ends_a_waiting_one_from_the_list_and_a_live_one_with_a_card(hall):
    waiting = hall.record_adult()
    hall.do(end_guardianship_without_visit, waiting, actor=hall.colleague)
    with pytest.raises(NotFound):
        hall.countersign(waiting)
    assert hall.notices(hall.mothers_number)[-1] == hall.notices(hall.adult)[-1] == "guardianship-ended"

    live = hall.record_adult()
    hall.countersign(live)
    with pytest.raises(NotFound):
        hall.do(end_guardianship_without_visit, live)
    prove_by_id_number(hall.driver.as_call(hall.clerk), hall.adult)
    hall.do(end_guardianship_without_visit, live)
    assert hall.status(live) == "ended"


def test_who_waits_learns_nothing_of_other_guardians(hall):
    hall.record_adult()
    brothers = hall.record_adult(hall.register(hall.number(50), "孙大海"))
    hall.countersign(brothers, guardian_name="孙大海")
    hall.do(end_guardianship, hall.adults_visit, brothers)
    assert hall.notices(hall.mothers_number) == ["guardianship-waiting"]


def test_the_adult_has_it_ended_at_a_counter(hall):
    guardianship = hall.record_adult()
    hall.countersign(guardianship)
    assert [view["name"] for view in hall.do(list_guardianships, hall.adults_visit)["guardians"]] == [GUARDIAN]
    hall.do(end_guardianship, hall.adults_visit, guardianship)
    assert hall.status(guardianship) == "ended"


@pytest.fixture
def old_database(servers, monkeypatch, tmp_path):
    yield from stored_before("0064", servers, monkeypatch, tmp_path, "identity")


def test_the_migration_lets_guardianships_without_a_proof_rest(old_database):
    with old_database.transaction() as session:
        session.exec_driver_sql(
            """
            INSERT INTO accounts (subject, username, name, locale, roles, sequence, registered_at)
            SELECT name, name, name, 'en', '{}', 1, now() FROM unnest(ARRAY['ward', 'guardian']) AS name;
            INSERT INTO mandates
                (id, kind, principal, agent, named, created_at, accepted_at, ends_at, ended_at, confirmed_by, proof)
            SELECT gen_random_uuid(), kind, 'ward', 'guardian', named, now(), now(), now() + days * interval '1 day',
                ended_at, 'clerk', proof
            FROM (VALUES
                ('no proof', 'guardianship', 9, NULL, NULL),
                ('proof', 'guardianship', 9, NULL, 'birth-certificate'),
                ('expired', 'guardianship', -9, NULL, NULL),
                ('ended', 'guardianship', 9, now(), NULL),
                ('family', 'authorisation', 9, NULL, NULL)
            ) AS stored (named, kind, days, ended_at, proof)
            """
        )
    migrate("identity")
    with old_database.transaction() as session:
        [resting] = session.execute(mandates.select().where(mandates.c.accepted_at.is_(None))).all()
        jobs = session.execute(text("SELECT key FROM schedule WHERE name = :name"), {"name": JOB})
        assert (resting.named, jobs.scalars().all()) == ("no proof", [resting.id])
    assert resting.rests_since is not None


def test_that_of_a_child_is_resumed_silently(hall):
    passport = {"ward_id_number": f"DEU E{randbelow(10**8):08}", "ward_birth_date": f"{hall.driver.now.year - 5}-01-01"}
    recorded = (hall.record(), hall.record(**passport))
    notices = hall.notices(hall.mothers_number)
    for guardianship in recorded:
        hall.let_rest(guardianship)
        assert hall.status(guardianship) == "live"
    assert (hall.notices(hall.mothers_number), hall.holds(hall.child)) == (notices, [])


@pytest.mark.parametrize("outcome", ["confirmed", "ended by a clerk", "ended by the guardian"])
def test_that_of_an_adult_rests_and_holds_the_wards_cases(hall, outcome):
    guardianship = hall.record_adult()
    hall.let_rest(guardianship)
    assert guardianship in hall.listed(hall.colleague)
    assert hall.notices(hall.adult) == hall.notices(hall.mothers_number) == ["guardianship-waiting"] * 2
    if outcome == "confirmed":
        hall.countersign(guardianship)
    elif outcome == "ended by a clerk":
        hall.do(end_guardianship_without_visit, guardianship)
    else:
        hall.do(commands.end, guardianship, actor=hall.guardian)
    resting, settled = hall.holds(hall.adult)
    assert resting >= hall.until
    assert settled == str(domain.local_day(hall.driver.now))


def test_those_who_can_be_the_second_clerk_are_told(hall):
    statement = text(
        "DELETE FROM outbox WHERE routing_key LIKE 'work.guardianship-to-check%'"
        " RETURNING body::json->'data'->>'account'"
    )
    hall.do(lambda tx: tx.session.execute(statement))
    hall.record_adult()
    told = hall.do(lambda tx: tx.session.scalars(statement).all())
    assert (hall.colleague.subject in told, hall.clerk.subject in told) == (True, False)
