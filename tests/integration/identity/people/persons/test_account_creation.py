"""People register, raise the level of their identity check, and close their accounts."""

from __future__ import annotations

import secrets
import uuid
from dataclasses import replace

import pytest
from sqlalchemy import select, text

from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    InvalidInput,
    NotFound,
    NotPermitted,
    SignInRefused,
    TooManyAttempts,
    UsernameTaken,
)
from services.identity.authentication.counter_presence.commands import make_proof
from services.identity.authentication.counter_presence.domain import CODE
from services.identity.authentication.otp.domain import RESEND_AFTER
from services.identity.authentication.otp.queries import get_codes
from services.identity.core import store as identity_store
from services.identity.core.audit_log.domain import DataAccess, Entry
from services.identity.core.audit_log.queries import list_entries
from services.identity.core.audit_log.store import append
from services.identity.core.identifiers import lookup, store
from services.identity.core.identifiers.domain import EMAIL, ID_NUMBER, PHONE, Particulars
from services.identity.login import by_password
from services.identity.login.browser_session import Browser
from services.identity.people.access_disputes import store as reports
from services.identity.people.access_disputes.domain import PURPOSE
from services.identity.people.access_disputes.queries import list_own
from services.identity.people.account_recovery import assisted, password_reset
from services.identity.people.persons import (
    account_closure,
    assurance_levels,
    contact_in_use_notices,
    contacts,
    personal_data_export,
    registration,
)
from services.identity.people.persons.account_merge import merge
from services.identity.people.persons.registration import LIFETIME
from services.identity.people.persons.registry_client import Outcome
from services.identity.people.persons.tables import registrations
from tests.support.checks.sql_counter import counting
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.counter import give_code
from tests.support.identity.oauth_driver import PASSWORD, race
from tests.support.identity.registry_check import check_registry
from tests.support.servers.old_schemas import migrate_again

SENDER = Actor("notify", "notify", scopes=("codes",))
CLERK = Actor("carol", "hall", "hall", roles=("clerk",))


class Registrant:
    """A person who is just registering. They have an email address and a phone."""

    def __init__(self, driver):
        self.driver = driver
        self.email = f"{secrets.token_hex(6)}@example.org"
        self.phone = f"+86137{secrets.randbelow(10**8):08}"
        self.details = {
            "username": f"new-{secrets.token_hex(5)}",
            "password": PASSWORD + " " + secrets.token_hex(4),
            "name": "陈晓明",
            "id_number": new_id_number(),
        }
        self.secret = None

    def begin(self, **changes):
        params = {"email": self.email, "phone": self.phone, "locale": "zh-Hant"} | changes
        with self.driver.database.transaction() as session:
            self.secret = registration.begin_registration(self.driver.tx(session), **params)
        return self

    def received(self):
        """Return the codes that wait to be sent to the person, by the kind of address."""
        with self.driver.database.transaction() as session:
            challenges = self.row(session).challenges
            codes = get_codes(self.driver.tx(session, SENDER), list(challenges.values()))
        return {kind: codes[each] for kind, each in challenges.items() if each in codes}

    def taken_notices(self):
        """Return the addresses that already belong to another account, by their kinds. They get a message that says so
        in place of a code."""
        with self.driver.database.transaction() as session:
            challenges = self.row(session).challenges
            found = contact_in_use_notices.answer_claims(self.driver.tx(session, SENDER), list(challenges.values()))
        return {kind: found[each] for kind, each in challenges.items() if each in found}

    def row(self, session):
        from services.identity.core.encryption import hash_secret

        return session.execute(
            select(registrations).where(registrations.c.secret_hash == hash_secret(self.secret))
        ).one()

    def prove(self, **codes):
        codes = codes or {kind: sent["code"] for kind, sent in self.received().items()}
        with self.driver.database.transaction() as session:
            return registration.prove_addresses(self.driver.tx(session), self.secret, codes)

    def finish(self, **changes):
        return registration.finish_registration(self.driver.as_call(), self.secret, self.details | changes)

    def register(self):
        self.begin().prove()
        return self.finish()


@pytest.fixture
def registrant(driver):
    return Registrant(driver)


def actor_of(account):
    return Actor(account.subject, "web", scopes=("cases",))


def events_of(driver, subject):
    with driver.database.transaction() as session:
        rows = session.execute(
            text("SELECT body::json->>'type' FROM outbox WHERE subject = :s ORDER BY sequence"), {"s": subject}
        )
        return list(rows.scalars())


# Registering


def test_somebody_registers(driver, registrant):
    account = registrant.register()
    with driver.database.transaction() as session:
        particulars = store.decrypt_particulars(session, driver.vault, account.subject)
        assert particulars == Particulars(registrant.details["id_number"], registrant.phone, registrant.email)
        assert set(store.list_confirmed(session, account.subject)) == {EMAIL, PHONE}
        assert store.find(session, driver.vault, "id_number", particulars.id_number) is None, (
            "nobody has checked the number yet"
        )
        assert identity_store.get_account(session, account.subject).assurance == 1
    assert (account.locale, account.name) == ("zh-Hant", "陈晓明")
    assert events_of(driver, account.subject) == ["account.registered"]
    by_password.sign_in(
        driver.as_call(), registrant.details["username"], registrant.details["password"], Browser("web")
    )
    with pytest.raises(NotFound):
        registrant.finish(username="again")


@pytest.mark.parametrize(("left_out", "kind"), [("email", PHONE), ("phone", EMAIL)])
def test_one_address_is_enough_and_nobody_needs_a_user_name(driver, registrant, left_out, kind):
    del registrant.details["username"]
    assert registrant.begin(**{left_out: ""}).prove() == [kind]
    account = registrant.finish()
    with driver.database.transaction() as session:
        assert set(store.list_confirmed(session, account.subject)) == {kind}
        assert lookup.find(session, driver.vault, getattr(registrant, kind)) == account.subject
    assert account.shown == "陈晓明"
    assert registrant.phone[3:] not in account.username
    by_password.sign_in(driver.as_call(), account.username, registrant.details["password"], Browser("web"))


@pytest.mark.parametrize("name", ["ශ්\u200dරීමාලි", "李\U0002ebf0"])
def test_whoever_has_a_rare_name_registers_with_it(registrant, name):
    registrant.begin().prove()
    assert registrant.finish(name=name).name == name


def test_every_given_address_must_be_verified(registrant):
    phone = registrant.begin().received()[PHONE]["code"]
    assert registrant.prove(phone=phone) == [PHONE]
    with pytest.raises(NotFound):
        registrant.finish()


def test_both_addresses_are_sent_a_code_in_the_language(registrant):
    received = registrant.begin().received()
    assert (received[EMAIL]["kind"], received[EMAIL]["address"]) == ("mail", registrant.email)
    assert (received[PHONE]["kind"], received[PHONE]["address"]) == ("sms", registrant.phone)
    assert {sent["locale"] for sent in received.values()} == {"zh-Hant"}


@pytest.mark.attack("registration reveals an account")
def test_a_taken_address_gets_a_notice_instead_of_a_code(driver, registrant):
    registrant.register()
    other = Registrant(driver)
    other.email, other.phone = registrant.email.upper(), registrant.phone
    driver.after(minutes=1)
    other.begin()
    assert other.received() == {}
    assert other.taken_notices() == {
        EMAIL: {"kind": "mail", "address": other.email, "locale": "zh-Hant"},
        PHONE: {"kind": "sms", "address": registrant.phone, "locale": "zh-Hant"},
    }
    assert other.prove(email="123456", phone="123456") == []


def test_a_free_address_gets_no_notice_and_only_the_sender_reads_notices(driver, registrant):
    assert registrant.begin().taken_notices() == {}
    with driver.database.transaction() as session, pytest.raises(NotPermitted):
        contact_in_use_notices.answer_claims(driver.tx(session, actor_of(driver.register())), ["a"])


@pytest.mark.attack("registration reveals an account")
def test_asking_for_codes_is_the_same_work_whoever_has_the_address(driver, registrant):
    registrant.register()
    driver.after(minutes=1)

    def begin(**addresses):
        with counting(driver.database) as statements:
            Registrant(driver).begin(**addresses)
        return list(statements)

    assert begin(email=registrant.email, phone=registrant.phone) == begin()


def test_query_count_of_reading_codes_is_constant(driver):
    def ask(people):
        with driver.database.transaction() as session:
            challenges = [each for one in people for each in one.row(session).challenges.values()]
        with counting(driver.database) as statements, driver.database.transaction() as session:
            codes = get_codes(driver.tx(session, SENDER), challenges)
        with counting(driver.database) as more, driver.database.transaction() as session:
            taken = contact_in_use_notices.list_taken(driver.tx(session, SENDER), challenges)
        return len(codes), len(taken), len(statements), len(more)

    holders = [Registrant(driver) for _ in range(4)]
    for each in holders:
        each.register()
    driver.after(minutes=1)
    people = [Registrant(driver).begin(phone=each.phone) for each in holders]
    one, four = ask(people[:1]), ask(people)
    assert one[:2] == (1, 1)
    assert four == (4, 4, *one[2:])


@pytest.mark.attack("registration reveals an account")
def test_rate_limits_are_the_same_whoever_has_the_address(driver, registrant):
    stranger = Registrant(driver).begin()
    registrant.register()
    refusals = {registrant.phone: [], stranger.phone: []}
    for minutes in [0] + [1] * 12:
        driver.after(minutes=minutes)
        for phone, refused in refusals.items():
            try:
                Registrant(driver).begin(email="", phone=phone)
                refused.append(None)
            except TooManyAttempts as error:
                refused.append(error.args[0])
    assert refusals[registrant.phone] == refusals[stranger.phone]
    assert None not in refusals[registrant.phone][-2:]


@pytest.mark.attack("text messages are requested to flood a phone, or to cost money")
def test_a_taken_phone_is_notified_a_few_times_a_day_and_the_owner_once(driver, registrant):
    holder, notified = registrant.register(), []
    driver.after(days=1)
    for _ in range(contact_in_use_notices.MAX_MESSAGES + 2):
        driver.after(minutes=1)
        notified.append(PHONE in Registrant(driver).begin(phone=registrant.phone).taken_notices())
    assert notified == [True] * contact_in_use_notices.MAX_MESSAGES + [False, False]
    assert events_of(driver, holder.subject).count("account.details-claimed") == 1
    driver.after(days=1)
    assert PHONE in Registrant(driver).begin(phone=registrant.phone).taken_notices()
    assert events_of(driver, holder.subject).count("account.details-claimed") == 2


def test_registration_attempts_do_not_use_up_the_owners_codes(driver, registrant):
    holder = registrant.register()
    for _ in range(12):
        driver.after(minutes=1)
        try:
            Registrant(driver).begin(email=registrant.email)
        except TooManyAttempts:
            break
    else:
        pytest.fail("there is no limit")
    from services.identity.authentication.otp.commands import issue_code
    from services.identity.authentication.otp.domain import Recipient

    with driver.database.transaction() as session:
        recipient = Recipient(registrant.email, "mail", holder.subject)
        assert issue_code(driver.tx(session), recipient, "recovery")


def test_without_both_codes_there_is_no_account(driver, registrant):
    registrant.begin()
    with pytest.raises(NotFound):
        registrant.finish()
    codes = {kind: sent["code"] for kind, sent in registrant.received().items()}
    assert registrant.prove(email=codes[EMAIL], phone="0") == [EMAIL]
    with pytest.raises(NotFound):
        registrant.finish()
    assert registrant.prove(email="000000", phone=codes[PHONE]) == [EMAIL, PHONE]
    driver.after(seconds=LIFETIME.total_seconds())
    with pytest.raises(NotFound):
        registrant.finish()


def test_a_code_of_one_registration_proves_nothing_in_another(driver, registrant):
    other = Registrant(driver).begin()
    codes = {kind: sent["code"] for kind, sent in registrant.begin().received().items()}
    assert other.prove(**codes) == []


def test_codes_are_sent_again_to_what_is_not_proved(driver, registrant):
    first = registrant.begin().received()
    registrant.prove(email=first[EMAIL]["code"])
    driver.now += RESEND_AFTER
    with driver.database.transaction() as session:
        registration.send_codes_again(driver.tx(session), registrant.secret)
    again = registrant.received()
    assert set(again) == {PHONE}
    assert registrant.prove(phone=again[PHONE]["code"]) == [EMAIL, PHONE]


@pytest.mark.parametrize(
    ("changes", "pointer"),
    [
        ({"email": "", "phone": ""}, "/phone"),
        ({"email": "nowhere"}, "/email"),
        ({"phone": "123"}, "/phone"),
        ({"locale": "fr"}, "/locale"),
    ],
)
def test_invalid_contact_details_are_refused_with_their_pointer(registrant, changes, pointer):
    with pytest.raises(InvalidInput) as refused:
        registrant.begin(**changes)
    assert [error["pointer"] for error in refused.value.faults] == [pointer]


@pytest.mark.parametrize(
    ("changes", "pointer"),
    [
        ({"id_number": ""}, "/id_number"),
        ({"id_number": "110101199003070012"}, "/id_number"),
        ({"name": " "}, "/name"),
        ({"name": "a\ue000"}, "/name"),
        ({"name": "x" * 101}, "/name"),
        ({"username": "13800001111"}, "/username"),
        ({"password": ""}, "/password"),
    ],
)
def test_errors_at_the_last_step_can_be_corrected(registrant, changes, pointer):
    registrant.begin().prove()
    with pytest.raises(InvalidInput) as refused:
        registrant.finish(**changes)
    assert pointer in [error["pointer"] for error in refused.value.faults]
    assert registrant.finish()


def test_all_validation_errors_are_reported_at_once(driver, registrant):
    registrant.begin().prove()
    wrong = {"name": "", "id_number": "123", "password": "short"}
    for finish in (
        registrant.finish,
        lambda **changes: registration.check_details(driver.as_call(), registrant.secret, registrant.details | changes),
    ):
        with pytest.raises(InvalidInput) as refused:
            finish(**wrong)
        assert {error["pointer"] for error in refused.value.faults} == {"/name", "/id_number", "/password"}
    registration.check_details(driver.as_call(), registrant.secret, registrant.details)
    assert registrant.finish(), "a check makes no account"


def test_a_taken_name_can_be_put_right(driver, registrant):
    taken = driver.register().username
    registrant.begin().prove()
    with pytest.raises(UsernameTaken):
        registrant.finish(username=taken)
    assert registrant.finish()


def test_of_two_that_finish_at_once_one_makes_an_account(driver, registrant):
    registrant.begin().prove()

    def finish(username):
        try:
            return registrant.finish(username=username)
        except NotFound:
            return None

    names = [f"race-{secrets.token_hex(4)}" for _ in range(4)]
    made = [account for account in race(*(lambda n=n: finish(n) for n in names)) if account]
    assert len(made) == 1


def test_a_pending_registration_is_not_stored_in_plaintext(driver, registrant):
    registrant.begin()
    with driver.database.transaction() as session:
        dump = "\n".join(session.execute(text("SELECT r::text FROM registrations r")).scalars())
    for value in (registrant.email, registrant.phone, registrant.secret):
        assert value not in dump
        assert value.encode().hex() not in dump


def test_somebody_elses_number_registers_like_any_other(driver, registrant):
    account = registrant.register()
    at_counter(driver, account, registrant.details["id_number"])
    other = Registrant(driver)
    other.details["id_number"] = registrant.details["id_number"]
    assert other.register()
    with driver.database.transaction() as session:
        assert store.find(session, driver.vault, "id_number", registrant.details["id_number"]) == account.subject


# The registry


class Register:
    def __init__(self, *outcomes):
        self.outcomes, self.asked = list(outcomes), []

    def check(self, name, id_number, kind):
        self.asked.append((name, id_number))
        return self.outcomes.pop(0) if len(self.outcomes) > 1 else self.outcomes[0]


def check(driver, account, register, id_number=None):
    return check_registry(driver.as_call(actor_of(account)), register, id_number)


def level_of(driver, account):
    with driver.database.transaction() as session:
        shown = assurance_levels.get_assurance(driver.tx(session, actor_of(account)))
    return shown["level"], [change["method"] for change in shown["changes"]]


def test_a_match_raises_the_level(driver, registrant):
    account, register = registrant.register(), Register(Outcome.MATCH)
    assert check(driver, account, register) == {"outcome": "match", "level": 2}
    assert register.asked == [("陈晓明", registrant.details["id_number"])]
    assert level_of(driver, account) == (2, ["registry"])
    with driver.database.transaction() as session:
        assert store.find(session, driver.vault, "id_number", registrant.details["id_number"]) == account.subject
        shown = assurance_levels.get_assurance(driver.tx(session, actor_of(account)))
    assert registrant.details["id_number"][6:14] not in str(shown)


@pytest.mark.parametrize("outcome", [Outcome.NO_MATCH, Outcome.UNAVAILABLE, Outcome.LIMITED])
def test_anything_else_raises_nothing(driver, registrant, outcome):
    account = registrant.register()
    assert check(driver, account, Register(outcome)) == {"outcome": str(outcome), "level": 1}
    assert level_of(driver, account) == (1, [])


def test_a_wrong_number_may_be_corrected_until_it_is_confirmed(driver, registrant):
    account, right = registrant.register(), new_id_number()
    check(driver, account, Register(Outcome.NO_MATCH))
    register = Register(Outcome.MATCH)
    assert check(driver, account, register, right)["outcome"] == "match"
    check(driver, account, register, new_id_number())
    assert [number for _, number in register.asked] == [right, right]


def begin_check(driver, account, id_number=None, name=None):
    with driver.database.transaction() as session:
        return assurance_levels.begin_check(driver.tx(session, actor_of(account)), id_number, name)


def finish_check(driver, account, question, outcome=Outcome.MATCH):
    with driver.database.transaction() as session:
        return assurance_levels.finish_check(driver.tx(session, actor_of(account)), question, outcome)["outcome"]


def name_of(driver, account):
    with driver.database.transaction() as session:
        return identity_store.get_account(session, account.subject).name


def test_a_mistyped_name_may_be_corrected_until_it_is_confirmed(driver, registrant):
    account = registrant.register()
    assert begin_check(driver, account, name=" 陈小明 ").name == "陈小明"
    assert name_of(driver, account) == "陈小明"
    for name, number, pointers in (("", None, ["/name"]), ("\ue000", "123", ["/name", "/id_number"])):
        with pytest.raises(InvalidInput) as refused:
            begin_check(driver, account, number, name)
        assert [error["pointer"] for error in refused.value.faults] == pointers
    assert finish_check(driver, account, begin_check(driver, account)) == "match"
    with pytest.raises(NotPermitted):
        begin_check(driver, account, name="李四")
    assert begin_check(driver, account, name="陈小明"), "the same name is no change"
    assert name_of(driver, account) == "陈小明"


def test_a_result_for_a_previous_name_confirms_no_other_name(driver, registrant):
    account = registrant.register()
    question = begin_check(driver, account)
    begin_check(driver, account, name="李四")
    assert finish_check(driver, account, question) == "no-match"
    assert level_of(driver, account) == (1, [])


def test_registry_checks_are_rate_limited(driver, registrant):
    account, register = registrant.register(), Register(Outcome.NO_MATCH)
    for _ in range(5):
        check(driver, account, register)
    with pytest.raises(TooManyAttempts):
        check(driver, account, register)
    assert len(register.asked) == 5
    driver.after(days=1)
    assert check(driver, account, register)


def test_an_unavailable_registry_does_not_count_against_the_rate_limit(driver, registrant):
    account, register = registrant.register(), Register(Outcome.UNAVAILABLE)
    for _ in range(8):
        check(driver, account, register)
    assert check(driver, account, Register(Outcome.MATCH))["level"] == 2


def test_another_persons_number_is_no_match_and_they_are_notified(driver, registrant):
    holder = registrant.register()
    check(driver, holder, Register(Outcome.MATCH))
    other = Registrant(driver)
    other.details["id_number"] = registrant.details["id_number"]
    account = other.register()
    assert check(driver, account, Register(Outcome.MATCH)) == {"outcome": "no-match", "level": 1}
    assert events_of(driver, holder.subject)[-1] == "account.details-claimed"


def test_of_two_accounts_that_confirm_one_number_at_once_one_gets_it(driver, registrant):
    first, other = registrant.register(), Registrant(driver)
    other.details["id_number"] = registrant.details["id_number"]
    second = other.register()
    outcomes = race(*(lambda a=a: check(driver, a, Register(Outcome.MATCH))["outcome"] for a in (first, second)))
    assert sorted(outcomes) == ["match", "no-match"]


@pytest.mark.parametrize(
    "actor", [Actor("", ""), Actor("dept", "dept"), Actor("s", "hall", act="carol"), Actor("unknown", "web")]
)
def test_only_a_person_for_themselves_has_an_account(driver, actor):
    with driver.database.transaction() as session:
        for ask in (assurance_levels.get_assurance, personal_data_export.get_personal_data):
            with pytest.raises(NotPermitted):
                ask(driver.tx(session, actor))
    with pytest.raises(NotPermitted):
        check_registry(driver.as_call(actor), Register(Outcome.MATCH), None)
    with pytest.raises(NotPermitted):
        account_closure.close_account(driver.as_call(actor), PASSWORD)


# The counter


def at_counter(driver, account, number, actor=CLERK, name=None, **options):
    named = account.name if name is None else name
    return assurance_levels.raise_at_counter(driver.as_call(actor), account.username, number, None, named, **options)


def test_a_clerk_who_has_seen_the_card_raises_to_the_third_level(driver):
    account, number = driver.register(), new_id_number()
    clerk = replace(CLERK, subject=driver.register(roles=("clerk",)).subject)
    give_code(driver, clerk, account)
    assert at_counter(driver, account, number, clerk) == {
        "name": "T***n",
        "level": 3,
        "joined": False,
        "renamed": False,
    }
    with driver.database.transaction() as session:
        assert store.find(session, driver.vault, "id_number", number) == account.subject
        rise = store.list_levels(session, account.subject)[-1]
    assert (rise.level, rise.method, rise.by) == (3, "counter", clerk.subject)
    assert at_counter(driver, account, number)["level"] == 3
    assert level_of(driver, account) == (3, ["counter"]), "the same check is listed only once"


@pytest.mark.parametrize(
    "actor",
    [
        replace(CLERK, roles=()),
        replace(CLERK, roles=("officer",)),
        replace(CLERK, channel="web"),
        replace(CLERK, act="somebody"),
    ],
)
def test_nobody_but_a_clerk_at_the_hall_raises(driver, actor):
    with pytest.raises(NotPermitted):
        at_counter(driver, driver.register(), new_id_number(), actor)


@pytest.mark.parametrize(("name", "rule"), [("", "required"), ("王小明", "same")])
def test_a_mistyped_phone_number_gives_a_stranger_nobodys_identity(driver, name, rule):
    stranger, number = driver.register(), new_id_number()
    with driver.database.transaction() as session:
        store.save(session, driver.vault, stranger.subject, Particulars(id_number=new_id_number()))
    with pytest.raises(InvalidInput) as refused:
        at_counter(driver, stranger, number, name=name)
    assert [(each["pointer"], each["rule"]) for each in refused.value.faults] == [("/name", rule)]
    with driver.database.transaction() as session:
        assert store.find(session, driver.vault, "id_number", number) is None
    assert level_of(driver, stranger) == (1, [])


def test_the_counter_accepts_the_entered_number_or_a_phone_code_as_proof_of_ownership(driver):
    account, number = driver.register(), new_id_number()
    with driver.database.transaction() as session:
        store.save(session, driver.vault, account.subject, Particulars(id_number=number))
    assert at_counter(driver, account, number, name="王小明", rename=True)["level"] == 2

    other, clerk = driver.register(), replace(CLERK, subject=driver.register(roles=("clerk",)).subject)
    with driver.database.transaction() as session:
        make_proof(driver.tx(session, clerk), other.subject, other.name, CODE)
    number = new_id_number()
    with pytest.raises(InvalidInput):
        at_counter(driver, other, number, name="王小明", rename=True)
    assert at_counter(driver, other, number, clerk, name="王小明", rename=True)["level"] == 3


@pytest.mark.attack("somebody registers with a victim's ID number, and waits for the victim to visit a counter")
def test_without_a_code_only_a_recovery_gives_the_third_level(driver):
    account, number = driver.register(), new_id_number()
    assert at_counter(driver, account, number)["level"] == 2
    code = assisted.begin_at_counter(driver.as_call(CLERK), number, str(uuid.uuid4()))["code"]
    assert level_of(driver, account)[0] == 2
    password_reset.finish_link(driver.as_call(), code, "seven geese cross the bridge", None)
    assert level_of(driver, account)[0] == 3


def rename(driver, account, number, name, clerk=CLERK):
    """Return whether the name was changed."""
    call = driver.as_call(clerk)
    return assurance_levels.raise_at_counter(call, account.username, number, None, name, rename=True)["renamed"]


def test_the_name_on_the_card_replaces_that_of_the_account_with_its_number(driver):
    account, number = driver.register(), new_id_number()
    with driver.database.transaction() as session:
        store.save(session, driver.vault, account.subject, Particulars(id_number=number))
    assert rename(driver, account, number, "王小明")
    assert not rename(driver, account, number, "王 小明")
    assert rename(driver, account, number, "王晓明"), "also once it is verified"
    with pytest.raises(InvalidInput):
        rename(driver, account, number, " ")
    assert name_of(driver, account) == "王晓明"
    assert events_of(driver, account.subject).count("account.renamed") == 2


@pytest.mark.parametrize("is_verified", [False, True])
@pytest.mark.parametrize(("name", "rule"), [("", "required"), ("王小明", "same")])
def test_the_name_is_compared_with_the_card_although_the_account_has_its_number(driver, name, rule, is_verified):
    account, number = driver.register(), new_id_number()
    clerk = replace(CLERK, subject=driver.register(roles=("clerk",)).subject)
    with driver.database.transaction() as session:
        confirmed_at = driver.now if is_verified else None
        store.save(session, driver.vault, account.subject, Particulars(id_number=number), confirmed_at)
    give_code(driver, clerk, account)
    with pytest.raises(InvalidInput) as refused:
        at_counter(driver, account, number, clerk, name=name)
    assert [(each["pointer"], each["rule"]) for each in refused.value.faults] == [("/name", rule)]
    assert level_of(driver, account)[0] == 1


def test_an_account_without_the_number_is_renamed_only_after_a_phone_code(driver):
    account, number = driver.register(), new_id_number()
    clerk = replace(CLERK, subject=driver.register(roles=("clerk",)).subject)
    with pytest.raises(InvalidInput):
        rename(driver, account, number, "王小明", clerk)
    assert name_of(driver, account) == account.name
    with driver.database.transaction() as session:
        make_proof(driver.tx(session, clerk), account.subject, account.name, CODE)
    assert rename(driver, account, number, "王小明", clerk)


def test_a_stated_previous_number_does_not_give_an_account_another_number_and_name(driver):
    account, previous = driver.register(), new_id_number()
    at_counter(driver, account, previous)
    replacement = (driver.as_call(CLERK), account.username, new_id_number(), previous)
    with pytest.raises(InvalidInput):
        assurance_levels.raise_at_counter(*replacement, "王小明", rename=True)
    assert name_of(driver, account) == account.name
    assert not assurance_levels.raise_at_counter(*replacement, account.name, rename=True)["renamed"]


def test_invalid_level_raises_at_the_counter_are_refused(driver):
    account, number, clerk = driver.register(), new_id_number(), driver.register(roles=("clerk",))
    with pytest.raises(InvalidInput):
        at_counter(driver, account, "110101199003070012")
    with pytest.raises(NotFound):
        at_counter(driver, replace(account, username="nobody-at-all"), number)
    with pytest.raises(NotFound):
        at_counter(driver, clerk, number, replace(CLERK, subject=clerk.subject))
    at_counter(driver, account, number)
    with pytest.raises(NotFound):
        at_counter(driver, account, new_id_number())
    with pytest.raises(InvalidInput):
        at_counter(driver, driver.register(), number)


@pytest.mark.attack("a clerk tries out ID numbers")
def test_a_clerk_does_not_find_out_whose_a_number_is(driver):
    account, other = driver.register(), driver.register()
    clerk = replace(CLERK, subject=f"clerk-{account.subject}")
    taken = new_id_number()
    at_counter(driver, account, taken)
    # by turns: another number for the same person, and a number that belongs to somebody else
    wrong = [(account, new_id_number(), NotFound), (other, taken, InvalidInput)] * 10
    for target, number, refusal in wrong:
        with pytest.raises(refusal):
            at_counter(driver, target, number, clerk)
    for target, number in ((account, new_id_number()), (other, taken), (account, taken)):
        with pytest.raises(TooManyAttempts):
            at_counter(driver, target, number, clerk)
    with driver.database.transaction() as session:
        accesses = text("SELECT count(*) FROM access_log WHERE account = :a AND viewer = :c")
        assert session.execute(accesses, {"a": account.subject, "c": clerk.subject}).scalar() >= 1, (
            "the refused attempts are in the access log, too"
        )
        claim_events = text(
            "SELECT count(*) FROM outbox WHERE subject = :s AND routing_key LIKE 'account.details-claimed%'"
        )
        assert session.execute(claim_events, {"s": account.subject}).scalar() == 1, "the owner of the number was told"


# My data, and closing the account


def test_evidence_is_fetched_only_by_a_confirmed_number(driver, registrant):
    account = registrant.register()
    with driver.database.transaction() as session:
        assert personal_data_export.get_id_number(driver.tx(session, actor_of(account))) is None, (
            "anybody can claim a number that was not checked"
        )
        particulars = Particulars(id_number=registrant.details["id_number"])
        store.save(session, driver.vault, account.subject, particulars, driver.now)
        assert personal_data_export.get_id_number(driver.tx(session, actor_of(account))) == particulars.id_number


def test_the_data_export_has_everything_but_secrets(driver, registrant):
    account = registrant.register()
    driver.account = account
    signed_in = by_password.sign_in(driver.as_call(), account.username, registrant.details["password"], Browser("app"))
    with driver.database.transaction() as session:
        data = personal_data_export.get_personal_data(driver.tx(session, actor_of(account)))
        mine = list_entries(driver.tx(session, actor_of(account)), None, number=None, cursor=None, limit=None)
    assert data["account"]["username"] == account.username
    assert {kind: each["value"] for kind, each in data["identifiers"].items()} == {
        ID_NUMBER: registrant.details["id_number"],
        PHONE: registrant.phone,
        EMAIL: registrant.email,
    }
    assert data["identifiers"][ID_NUMBER]["confirmed_at"] is None
    assert [each["channel"] for each in data["sessions"]] == ["app"]
    assert signed_in["session"] not in str(data)
    assert "argon2" not in str(data)
    assert [(entry["role"], entry["what"]) for entry in mine["items"]] == [("self", "export")]


def test_an_account_is_closed_and_what_identifies_it_is_gone(driver, registrant):
    account, password = registrant.register(), registrant.details["password"]
    at_counter(driver, account, registrant.details["id_number"])
    driver.session = by_password.sign_in(driver.as_call(), account.username, password, Browser("web"))["session"]
    tokens = driver.tokens("web")
    with pytest.raises(SignInRefused):
        account_closure.close_account(driver.as_call(actor_of(account)), "wrong")
    account_closure.close_account(driver.as_call(actor_of(account)), password)
    assert events_of(driver, account.subject)[-1] == "account.closed"
    with pytest.raises(SignInRefused):
        by_password.sign_in(driver.as_call(), account.username, password, Browser("web"))
    assert driver.refresh("web", tokens["refresh_token"]).status == 400
    assert driver.userinfo(tokens["access_token"]).status == 401
    with driver.database.transaction() as session:
        assert driver.use_session(session, driver.session) is None
        assert store.decrypt_particulars(session, driver.vault, account.subject) == Particulars()
        notify = Actor("notify", "notify", scopes=("contacts",))
        assert contacts.get_contacts(driver.tx(session, notify), [account.subject]) == {}
        row = session.execute(
            text("SELECT a::text FROM accounts a WHERE subject = :s"), {"s": account.subject}
        ).scalar_one()
    for erased in (account.username, account.name, registrant.email):
        assert erased not in row
    with pytest.raises(NotPermitted):
        account_closure.close_account(driver.as_call(actor_of(account)), password)
    # the person may register again later
    again = Registrant(driver)
    again.email, again.phone, again.details = registrant.email, registrant.phone, registrant.details
    driver.after(minutes=1)
    at_counter(driver, again.register(), registrant.details["id_number"])


def test_staff_do_not_close_their_accounts(driver):
    clerk = driver.register(roles=("clerk",))
    with pytest.raises(NotPermitted):
        account_closure.close_account(driver.as_call(actor_of(clerk)), PASSWORD)


def count_erasures(driver, account):
    found = text("SELECT count(*) FROM outbox WHERE routing_key LIKE 'account.erased.%' AND strpos(body, :account) > 0")
    with driver.database.transaction() as session:
        while account_closure.finish_erasures(driver.tx(session)):
            pass
        return session.execute(found, {"account": account.subject}).scalar_one()


def test_an_erasure_is_published_at_once_and_again_after_the_last_token(driver):
    account = driver.register()
    account_closure.close_account(driver.as_call(actor_of(account)), PASSWORD)
    assert count_erasures(driver, account) == 1
    driver.after(minutes=61)
    assert [count_erasures(driver, account) for _ in range(2)] == [2, 2]


def test_the_upgrade_announces_closed_accounts_again_so_that_clerks_can_hand_out_their_answers(driver):
    account = driver.register()
    account_closure.close_account(driver.as_call(actor_of(account)), PASSWORD)
    driver.after(minutes=61)
    before = count_erasures(driver, account)
    with driver.database.transaction() as session:
        migrate_again(session, "identity", "announce_closed_accounts")
    assert [count_erasures(driver, account) for _ in range(2)] == [before + 1] * 2


def test_an_account_that_release_0_5_has_closed_is_erased_afterwards(driver, monkeypatch):
    account = driver.register()
    with monkeypatch.context() as patch:
        patch.setattr(account_closure, "_publish_erasure", lambda *_: None)
        account_closure.close_account(driver.as_call(actor_of(account)), PASSWORD)
    driver.after(days=2)
    assert count_erasures(driver, account) == 1


def test_a_merge_keeps_the_reports_about_data_accesses(driver):
    former = driver.register()
    account = driver.register()
    entry = Entry(
        str(uuid.uuid4()),
        driver.now,
        DataAccess(former.subject, "o", "web", "officer", None, "web", "case", None, "handling"),
    )
    report = {
        "id": str(uuid.uuid4()),
        "entry": entry.id,
        "account": former.subject,
        "reported_at": driver.now,
        "due_at": driver.now,
    }
    reason = driver.keys.cipher(PURPOSE).encrypt(b"why", report["id"].encode())
    with driver.database.transaction() as session:
        append(session, [entry])
        reports.add(session, report | {"reason": reason})
        tx = driver.tx(session, actor_of(account))
        merge(tx, former.subject, account)
        assert [row["reason"] for row in list_own(tx, account.subject)] == ["why"]
        session.rollback()
