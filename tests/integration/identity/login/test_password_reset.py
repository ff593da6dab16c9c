"""Password reset and account recovery: people get back into their accounts, and nobody else gets in."""

from __future__ import annotations

import base64
import secrets
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import event, select, text

from chassis.util import request_context
from onehall.contracts.actors import Actor
from onehall.contracts.errors import (
    InvalidInput,
    NotFound,
    NotPermitted,
    SignInRefused,
    SignInTooOld,
    TooManyAttempts,
)
from services.identity.authentication.auth_factors import store as factor_store
from services.identity.authentication.otp import queries as code_queries
from services.identity.authentication.otp.tables import one_time_codes
from services.identity.authentication.security_notices import disputes
from services.identity.authentication.security_notices.queries import get_security_notices
from services.identity.authentication.security_notices.tables import security_notices
from services.identity.authentication.sessions import push_subscriptions
from services.identity.core import store
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.tables import identifiers
from services.identity.core.key_derivation import Keys
from services.identity.core.rate_limits.device_cookies import remember
from services.identity.core.rate_limits.domain import RECOVERY_IP
from services.identity.delegation.mandate_requests import commands as mandate_requests
from services.identity.delegation.mandates import commands as mandates
from services.identity.delegation.mandates.queries import list_mandates
from services.identity.delegation.postal_addresses import commands as postal
from services.identity.login import by_password
from services.identity.login.browser_session import Browser
from services.identity.login.rate_limits import limit_sign_in
from services.identity.people.account_recovery import (
    assisted,
    dispute_change,
    ownership_proof,
    password_reset,
    waiting_period,
)
from services.identity.people.account_recovery.leftover_access import list_leftovers
from services.identity.people.account_recovery.tables import recoveries
from services.identity.people.persons import account_closure, contact_change, contact_in_use_notices, password_change
from services.identity.people.staff import commands as staff
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.oauth_driver import COOKIE_KEY, PASSWORD, race
from tests.support.identity.password_reset import NEW, NOTIFY, Owner
from tests.support.servers.processes import wait_until

OPERATOR = Actor("os:root", "onehall", "command-line")
CLERK = Actor("carol", "hall", channel="hall", roles=("clerk",), scopes=("cases",))


@pytest.fixture
def owner(driver: Any) -> Owner:
    return Owner(driver)


def factors(owner: Owner) -> Any:
    with owner.driver.database.transaction() as session:
        return factor_store.get_factors(session, owner.subject)


# Getting back in


def test_proving_email_and_phone_resets_the_password_at_once(owner):
    secret = owner.begun()
    assert owner.prove_phone(secret)["wait_seconds"] == 0
    assert owner.wait(secret)["ready_at"] is None
    cookie = owner.finish_at_once(secret)
    assert owner.signs_in(NEW)
    assert not owner.signs_in(PASSWORD)
    assert cookie, "the browser is known, so that strangers' guesses do not keep it out"
    assert owner.changes() == ["password-recovered"]


@pytest.mark.attack("an account is recovered with one stolen mailbox or phone")
def test_proving_one_address_waits_a_day_and_notifies_all_addresses(owner):
    waits = owner.wait(owner.begun())
    assert waits == {"ready_at": (owner.driver.now + timedelta(hours=24)).isoformat(), "way": "mail"}
    assert [(each["change"], each["addresses"]) for each in owner.security_notices()] == [
        ("recovery-begun", {"mail": owner.mail, "sms": owner.phone})
    ]
    owner.driver.after(hours=23, minutes=59)
    owner.run_due()
    assert owner.changes() == ["recovery-begun"]
    owner.driver.after(minutes=1)
    assert owner.run_due() >= 1
    ready, link = owner.security_notices()[1:]
    assert (ready["change"], ready["ways"]) == ("recovery-ready", "sms"), "no address gets two look-alike codes"
    assert (link["change"], link["addresses"]) == ("recovery-link", {"mail": owner.mail}), (
        "the link goes to that address alone"
    )
    owner.finish(link["code"])
    assert owner.signs_in(NEW)


def remove_address(owner: Owner, kind: str) -> None:
    with owner.driver.database.transaction() as session:
        session.execute(identifiers.delete().filter_by(subject=owner.subject, kind=kind))


def test_the_only_phone_gets_one_code_when_the_wait_ends(owner):
    remove_address(owner, "email")
    owner.wait(owner.begun("sms"))
    owner.driver.after(hours=24)
    owner.run_due()
    sent = [(each["change"], each["ways"]) for each in owner.security_notices()[1:]]
    assert sent == [("recovery-ready", "-"), ("recovery-link", "sms")]


@pytest.mark.parametrize(
    ("has_email", "app_age", "hours"),
    [(False, None, 24), (True, None, 0), (False, 0, 72), (True, 0, 0), (True, 8, 24)],
)
def test_not_me_names_the_wait_that_follows_before_the_press(owner, has_email, app_age, hours):
    if not has_email:
        remove_address(owner, "email")
    if app_age is not None:
        owner.add_totp()
        owner.driver.after(days=app_age)
    owner.notify_change("new-device")
    before = dispute_change.get_notice(owner.driver.as_call(), owner.code_of("new-device"))
    assert (before["wait_seconds"], before["way_back"]) == (hours * 3600, "codes")
    assert owner.refuse("new-device") == before
    secret = owner.begun("sms")
    shown = owner.further(secret, "mail", sent_to_mail(owner, secret)) if has_email else attempts_shown(owner, secret)
    assert shown["wait_seconds"] == hours * 3600


def test_not_me_sends_staff_to_an_operator(owner):
    with owner.driver.database.transaction() as session:
        session.execute(text("UPDATE accounts SET roles = '{auditor}' WHERE subject = :it"), {"it": owner.subject})
    owner.notify_change("new-device")
    assert owner.refuse("new-device")["way_back"] == "operator"


def test_not_me_sends_people_without_an_address_to_a_counter(owner):
    remove_address(owner, "email")
    remove_address(owner, "phone")
    owner.notify_change("new-device")
    assert owner.refuse("new-device")["way_back"] == "counter"


def test_a_recovery_code_does_not_hold_back_one_to_the_other_address(owner):
    owner.begin(channel="mail")
    secret = owner.begin(channel="sms")
    assert owner.prove(secret, owner.code("sms"))["way"] == "sms"


@pytest.mark.parametrize("identifier_kind", ["username", "mail", "phone", "number"])
def test_the_account_is_found_by_any_identifier(owner, identifier_kind):
    names = {"username": owner.account.username.upper(), "mail": owner.mail, "phone": owner.phone[3:]}
    secret = owner.begin((names | {"number": owner.number})[identifier_kind])
    assert owner.prove(secret, owner.code("mail"))["way"] == "mail"


@pytest.mark.parametrize(
    ("typed", "lacking", "way"),
    [("phone", "", "sms"), ("mail", "", "mail"), ("number", "phone", "mail"), ("number", "email", "sms")],
)
def test_the_code_goes_by_a_way_that_the_account_has(owner, typed, lacking, way):
    with owner.driver.database.transaction() as session:
        session.execute(identifiers.delete().filter_by(subject=owner.subject, kind=lacking))
    secret = owner.begin(getattr(owner, typed), None)
    assert owner.prove(secret, owner.code(way))["way"] == way


def test_a_second_factor_that_is_shown_stays_and_nobody_waits(owner):
    owner.add_totp()
    secret = owner.begun()
    assert owner.further(secret, "recovery", owner.recovery_codes[0].upper())["wait_seconds"] == 0
    owner.finish_at_once(secret)
    assert factors(owner).has_totp


@pytest.mark.attack("an account is recovered with one stolen mailbox or phone")
def test_lost_factors_go_after_the_wait_and_not_before(owner):
    owner.add_totp()
    secret = owner.begun()
    shown = owner.prove_phone(secret)
    assert (shown["wait_seconds"], shown["loses_factors"]) == (24 * 3600, True)
    owner.wait(secret)
    assert factors(owner).has_totp
    owner.driver.after(hours=24)
    owner.run_due()
    assert factors(owner).has_totp
    owner.finish(owner.code_of("recovery-link"))
    assert factors(owner).is_empty
    assert owner.signs_in(NEW)


@pytest.mark.attack("an account is recovered with one stolen mailbox or phone")
def test_one_address_against_a_second_factor_waits_longest(owner):
    owner.add_totp()
    owner.driver.after(minutes=1)
    secret = owner.begin()
    assert owner.prove(secret, owner.code("mail"))["wait_seconds"] == 72 * 3600


@pytest.mark.attack("an intruder stays signed in, or signs in during the recovery")
def test_the_level_stays_and_every_session_and_token_ends(owner):
    driver = owner.driver
    with driver.database.transaction() as session:
        persons.raise_level(session, owner.subject, 3, "counter", "carol", driver.now)
    driver.account = owner.account
    driver.sign_in(owner.account)
    tokens = driver.tokens("web")
    secret = owner.begun()
    owner.prove_phone(secret)
    owner.finish_at_once(secret)
    assert driver.userinfo(tokens["access_token"]).status == 401
    assert driver.refresh("web", tokens["refresh_token"]).status == 400
    with driver.database.transaction() as session:
        assert store.get_account(session, owner.subject).assurance == 3
        assert driver.use_session(session, driver.session) is None


def test_a_password_that_is_refused_uses_nothing_up(owner):
    secret = owner.begun()
    owner.prove_phone(secret)
    with pytest.raises(InvalidInput):
        owner.finish_at_once(secret, owner.account.username)
    owner.finish_at_once(secret)


# Keeping others out


@pytest.mark.attack("an account is recovered with one stolen mailbox or phone")
def test_an_attempt_that_has_to_wait_sets_no_password(owner):
    secret = owner.begun()
    with pytest.raises(NotFound):
        owner.finish_at_once(secret)
    with pytest.raises(NotFound):
        owner.finish_at_once(owner.begin("nobody-at-all"))


@pytest.mark.attack("a recovery link is used twice, or while the owner cancels the recovery")
def test_a_link_is_good_once_also_for_two_at_once(owner):
    owner.wait(owner.begun())
    owner.driver.after(hours=24)
    owner.run_due()
    code = owner.code_of("recovery-link")

    def finish(password: str) -> str:
        try:
            owner.finish(code, password)
        except NotFound:
            return "late"
        return password

    first, second = NEW, f"{NEW} nochmal"
    done = race(lambda: finish(first), lambda: finish(second))
    assert done.count("late") == 1
    assert owner.signs_in(next(each for each in done if each != "late"))
    with pytest.raises(NotFound):
        owner.finish(code)


@pytest.mark.attack("a recovery link is used twice, or while the owner cancels the recovery")
def test_of_a_finish_and_a_stop_at_once_one_wins(owner):
    owner.wait(owner.begun())
    owner.driver.after(hours=24)
    owner.run_due()
    code, stop = owner.code_of("recovery-link"), owner.code_of("recovery-begun")

    def finish() -> str | None:
        try:
            owner.finish(code)
        except NotFound:
            return None
        return "finished"

    finished = "finished" in race(finish, lambda: owner.refuse_code(stop))
    assert owner.changes()[-1] == ("refused" if finished else "recovery-cancelled"), "an answer is never too late"
    assert not owner.signs_in(NEW)
    assert owner.signs_in(PASSWORD) != finished


def test_finishing_and_cancelling_a_recovery_do_not_deadlock(owner):
    """Somebody finishes a recovery while somebody else stops it. If each waited for a row that the other has locked,
    the database would end one of them."""
    owner.wait(owner.begun())
    owner.driver.after(hours=24)
    owner.run_due()
    code = owner.code_of("recovery-link")
    waits_for_me = text("SELECT count(*) FROM pg_locks WHERE pg_backend_pid() = ANY(pg_blocking_pids(pid))")
    with ThreadPoolExecutor(1) as pool:
        with owner.driver.database.transaction() as session:
            waiting_period.lock(session, owner.subject)
            finishing = pool.submit(owner.finish, code)
            wait_until("it waits", lambda: session.execute(waits_for_me).scalar_one())
            assert waiting_period.cancel(session, owner.subject)
        with pytest.raises(NotFound):
            finishing.result()
    assert owner.signs_in(PASSWORD)


def test_the_owner_stops_a_recovery_by_one_click_and_keeps_the_password(owner):
    owner.wait(owner.begun())
    assert owner.refuse("recovery-begun")["stops_only"]
    owner.driver.after(hours=24)
    owner.run_due()
    assert owner.changes() == ["recovery-begun", "recovery-cancelled"]
    assert owner.signs_in(PASSWORD)


def test_signing_in_cancels_a_recovery(owner):
    owner.wait(owner.begun())
    owner.driver.after(hours=24)
    owner.run_due()
    code = owner.code_of("recovery-link")
    assert owner.signs_in(PASSWORD)
    assert owner.changes()[-1] == "recovery-cancelled"
    with pytest.raises(NotFound):
        owner.finish(code)


@pytest.mark.attack("an account is recovered with one stolen mailbox or phone")
def test_beginning_again_neither_shortens_nor_lengthens_the_wait(owner):
    first = owner.wait(owner.begun())
    owner.driver.after(hours=5)
    assert owner.wait(owner.begun()) == first
    assert owner.changes() == ["recovery-begun"]


@pytest.mark.attack("recovery reveals an account")
def test_recovery_does_not_reveal_whether_an_account_exists(owner):
    clerk = owner.driver.register(roles=("clerk",))
    gone = Owner(owner.driver)
    account_closure.close_account(owner.driver.as_call(Actor(gone.subject, "web")), PASSWORD)
    disabled = Owner(owner.driver)
    with owner.driver.database.transaction() as session:
        staff.disable(owner.driver.tx(session, OPERATOR), disabled.account.username)
    identifiers_tried = (
        "nobody-at-all",
        clerk.username,
        disabled.account.username,
        gone.account.username,
        gone.mail,
        owner.account.username,
        new_id_number(),
    )
    for name in identifiers_tried:
        secret = owner.begin(name)
        with pytest.raises(InvalidInput) as wrong:
            owner.prove(secret, "000000")
        assert wrong.value.faults == [{"pointer": "/code", "rule": "code", "value": None}]
        with owner.driver.database.transaction() as session, pytest.raises(NotFound):
            ownership_proof.show(owner.driver.tx(session), secret)
    assert owner.code("mail") is not None
    assert gone.code("mail") is None
    assert disabled.code("mail") is None


@pytest.mark.attack("recovery reveals an account")
def test_the_rate_limit_of_an_address_does_not_reveal_the_account(owner):
    """All names in this test, except the last one, lead to the same person's address. This address gets no second code
    within half a minute."""
    for identifier in (owner.account.username, owner.mail, owner.phone, owner.number, "nobody-at-all"):
        assert owner.begin(identifier)


@pytest.mark.attack("recoveries are started again and again")
def test_recoveries_are_rate_limited_per_name_except_for_a_known_browser(owner):
    for _ in range(5):
        owner.begin()
    with pytest.raises(TooManyAttempts):
        owner.begin(f" {owner.account.username.upper()} ")
    owner.driver.after(minutes=1)
    known = remember(owner.devices, None, owner.account.username, owner.driver.now)
    assert owner.prove(owner.begin(device=known), owner.code("mail"))


@pytest.mark.attack("recoveries are started again and again")
def test_recoveries_leave_some_codes_for_signing_in(owner):
    for _ in range(5):
        owner.driver.after(minutes=1)
        owner.begin()
    with owner.driver.database.transaction() as session:
        sent = select(one_time_codes.c.challenge).where(one_time_codes.c.subject == owner.subject)
        assert len(session.execute(sent).all()) == 4


@pytest.mark.attack("recovery reveals an account")
def test_beginning_runs_the_same_statements_for_citizens_staff_and_unknown_names(owner):
    clerk, tx = owner.driver.register(roles=("clerk",)), []

    def note(connection, cursor, statement, *rest):
        tx.append(statement)

    def ask(identifier):
        tx.clear()
        with owner.driver.database.transaction() as session:
            event.listen(session, "before_cursor_execute", note)
            ownership_proof.begin(owner.driver.tx(session), identifier, "mail", "en", None)
            event.remove(session, "before_cursor_execute", note)
        return list(tx)

    assert ask(owner.account.username) == ask("nobody-at-all") == ask(clerk.username)


@pytest.mark.attack("a one-time code is guessed, replayed, or used for something else")
def test_a_code_allows_five_guesses(owner):
    secret = owner.begin()
    right = owner.code("mail")
    for wrong in range(5):
        with pytest.raises(InvalidInput):
            owner.prove(secret, f"{(int(right) + 1 + wrong) % 1_000_000:06}")
    with pytest.raises(InvalidInput):
        owner.prove(secret, right)


@pytest.mark.attack("the code of a security notice is guessed, replayed, or read in the database")
def test_notice_code_guesses_are_rate_limited_per_ip(owner):
    token = request_context.client_ip.set("203.0.113.77")
    try:
        for _ in range(RECOVERY_IP.burst):
            with pytest.raises(NotFound):
                dispute_change.refuse(owner.driver.as_call(), "2345-6789-abcd")
        with pytest.raises(TooManyAttempts):
            dispute_change.refuse(owner.driver.as_call(), "2345-6789-abcd")
    finally:
        request_context.client_ip.reset(token)


@pytest.mark.attack("a staff account is recovered with a stolen mailbox")
def test_staff_do_not_recover_by_themselves(owner):
    with owner.driver.database.transaction() as session:
        session.execute(text("UPDATE accounts SET roles = '{clerk}' WHERE subject = :s"), {"s": owner.subject})
    owner.begin()
    assert owner.code("mail") is None


# At the counter, and by an operator


def at_counter(owner: Owner, number: str, actor: Actor | None = None) -> dict[str, str]:
    clerk = actor or replace(CLERK, subject=f"clerk-{secrets.token_hex(4)}")
    return assisted.begin_at_counter(owner.driver.as_call(clerk), number, str(uuid.uuid4()))


def test_recovery_at_the_counter_needs_no_wait(owner):
    owner.add_totp()
    handed = at_counter(owner, owner.number)
    assert handed["name"] == "T***n"
    assert owner.changes()[-1] == "recovery-ready"
    owner.finish(handed["code"])
    assert owner.signs_in(NEW)
    assert factors(owner).is_empty
    with pytest.raises(NotFound):
        owner.finish(handed["code"])


@pytest.mark.attack("recovery at a counter is abused")
@pytest.mark.parametrize("actor", [replace(CLERK, roles=()), replace(CLERK, channel="web"), replace(CLERK, act="x")])
def test_only_a_clerk_at_the_hall_recovers_without_a_wait(owner, actor):
    with pytest.raises(NotPermitted):
        at_counter(owner, owner.number, actor)


@pytest.mark.attack("recovery at a counter is abused")
def test_a_clerk_does_not_recover_their_own_account_nor_one_that_is_not_confirmed(owner):
    with pytest.raises(NotFound):
        at_counter(owner, owner.number, replace(CLERK, subject=owner.subject))
    with pytest.raises(NotFound):
        at_counter(owner, new_id_number())


@pytest.mark.attack("a clerk tries out ID numbers")
def test_id_number_guesses_of_a_clerk_are_rate_limited(owner):
    clerk = replace(CLERK, subject=f"clerk-{secrets.token_hex(4)}")
    for _ in range(20):
        with pytest.raises(NotFound):
            at_counter(owner, new_id_number(), clerk)
    with pytest.raises(TooManyAttempts):
        at_counter(owner, owner.number, clerk)


@pytest.mark.attack("recovery at a counter is abused")
def test_recoveries_by_one_clerk_are_rate_limited(owner):
    clerk = replace(CLERK, subject=f"clerk-{secrets.token_hex(4)}")
    for _ in range(10):
        at_counter(owner, owner.number, clerk)
    for number in (owner.number, new_id_number()):
        with pytest.raises(TooManyAttempts):
            at_counter(owner, number, clerk)
    at_counter(owner, owner.number)
    owner.driver.after(minutes=20)
    at_counter(owner, owner.number, clerk)


def test_an_operators_reset_link_for_staff_expires_after_an_hour(owner):
    clerk = owner.driver.register(roles=("clerk",))

    def hand_over() -> str:
        with owner.driver.database.transaction() as session:
            return staff.begin_by_operator(owner.driver.tx(session, OPERATOR), clerk.username, loses_factors=True)

    before, code = hand_over(), hand_over()
    with pytest.raises(NotFound):
        owner.finish(before)
    owner.driver.after(minutes=59)
    owner.finish(code)
    late = hand_over()
    owner.driver.after(hours=1)
    with pytest.raises(NotFound):
        owner.finish(late)


# Signing in with a browser that was not seen before


def test_a_sign_in_notifies_only_from_a_new_browser(owner):
    driver = owner.driver

    def sign_in(device: str | None) -> str:
        def let(found: str) -> dict[str, Any]:
            return by_password.sign_in(driver.as_call(), found, PASSWORD, Browser("web"))

        return str(limit_sign_in(driver.as_call(), owner.account.username, PASSWORD, device, let)["device"])

    known = sign_in(None)
    assert owner.changes() == [], "the first browser is the one that registered the account"
    sign_in(known)
    assert owner.changes() == []
    sign_in(None)
    assert owner.changes() == ["new-device"]
    assert owner.security_notices()[0]["ways"] == "mail", "the day's text messages are kept for codes"


# "This was not me": refusing a change


@pytest.mark.attack("an intruder stays signed in, or signs in during the recovery")
def test_a_refusal_ends_all_undoes_and_locks_the_password_until_a_recovery(owner):
    driver = owner.driver
    driver.account = owner.account
    driver.sign_in(owner.account)
    tokens = driver.tokens("web")
    owner.add_totp()
    driver.after(minutes=5)
    assert owner.refuse("totp-added")["change"] == "totp-added"
    introspected = driver.as_client("rp-test", "introspect", token=tokens["access_token"])
    assert driver.userinfo(tokens["access_token"]).status == 401
    assert not introspected.json.get("active")
    assert driver.refresh("web", tokens["refresh_token"]).status == 400
    assert factors(owner).is_empty
    assert not owner.signs_in(PASSWORD)
    assert owner.changes()[-1] == "refused"
    secret = owner.begun()
    owner.prove_phone(secret)
    owner.finish_at_once(secret)
    assert owner.signs_in(NEW)


def test_a_refusal_stops_a_recovery_that_waits_and_a_sign_in_that_is_under_way(owner):
    owner.wait(owner.begun())
    owner.notify_change("new-device")
    owner.refuse("new-device")
    with owner.driver.database.transaction() as session:
        assert not session.execute(select(recoveries).where(recoveries.c.subject == owner.subject)).first()


@pytest.mark.attack("an intruder stays signed in, or signs in during the recovery")
def test_a_sign_in_that_was_under_way_opens_no_session_after_a_refusal(owner):
    owner.notify_change("password-changed")
    code = owner.code_of("password-changed")

    def offload(function: Any, *arguments: Any) -> Any:
        """Run the check of the password, which succeeds. Before the sign-in ends, let the owner refuse the change."""
        found = function(*arguments)
        owner.refuse_code(code)
        return found

    with pytest.raises(SignInRefused):
        by_password.sign_in(owner.driver.as_call(offload=offload), owner.account.username, PASSWORD, Browser("web"))


class Addresses:
    """The pages on which a person who is signed in changes their own phone number or email address."""

    def __init__(self, owner: Owner) -> None:
        self.owner, self.driver = owner, owner.driver
        self.driver.account = owner.account
        self.driver.sign_in(owner.account)

    def begin(self, kind: str, value: str) -> str:
        with self.driver.database.transaction() as session:
            return contact_change.begin(self.driver.tx(session), self.driver.session, kind, value)

    def finish(self, challenge: str, code: str) -> None:
        contact_change.finish(self.driver.as_call(), self.driver.session, challenge, code)

    def change(self, kind: str, value: str) -> None:
        self.finish(self.begin(kind, value), self.owner.code("mail" if kind == "email" else "sms") or "")

    def known(self, kind: str) -> str | None:
        with self.driver.database.transaction() as session:
            found = persons.get_address(session, self.driver.vault, self.owner.subject, kind)
        return found.value if found else None


@pytest.mark.attack("the contact details are changed, so that the owner gets no notice")
def test_an_email_change_notifies_both_addresses_and_is_undone_by_a_dispute(owner):
    mine, thief = Addresses(owner), f"{secrets.token_hex(6)}@example.org"
    mine.change("email", thief)
    assert mine.known("email") == thief
    assert owner.security_notices()[-1]["addresses"] == {"mail": thief, "mail-former": owner.mail, "sms": owner.phone}
    owner.refuse("email-changed")
    assert mine.known("email") == owner.mail


def test_an_address_of_another_account_is_notified_and_not_added(owner):
    relative, mine = Owner(owner.driver), Addresses(owner)
    challenge = mine.begin("phone", relative.phone)
    with owner.driver.database.transaction() as session:
        tx = owner.driver.tx(session, NOTIFY)
        assert code_queries.get_codes(tx, [challenge]) == {}
        assert contact_in_use_notices.answer_claims(tx, [challenge])[challenge]["address"] == relative.phone
    with pytest.raises(InvalidInput):
        mine.finish(challenge, "123456")
    owner.driver.after(minutes=1)
    assert owner.code("sms") is None
    mine.begin("phone", owner.phone)
    assert owner.code("sms"), "the phone number belongs to the same account"


@pytest.mark.attack("an intruder keeps access after the owner has objected")
def test_what_came_after_a_refused_change_is_undone_with_it(owner):
    mine = Addresses(owner)
    mine.change("email", f"{secrets.token_hex(6)}@example.org")
    first = owner.code_of("email-changed")
    for step in ("phone", "email"):
        owner.driver.after(minutes=1)
        value = f"+86136{secrets.randbelow(10**8):08}" if step == "phone" else f"{secrets.token_hex(6)}@example.org"
        mine.change(step, value)
    owner.driver.after(minutes=1)
    owner.add_totp()
    assert owner.refuse_code(first)
    assert (mine.known("email"), mine.known("phone"), factors(owner).is_empty) == (owner.mail, owner.phone, True)
    assert owner.security_notices()[-1]["addresses"]["mail"], "the owner is told of the refusal"


@pytest.mark.attack("an intruder keeps access after the owner has objected")
def test_a_factor_that_was_added_before_a_refused_change_lets_nobody_back_in(owner):
    owner.add_totp()
    owner.driver.after(days=1)
    owner.notify_change("new-device")
    row = {"id": secrets.token_hex(8), "subject": owner.subject, "name": "", "public_key": b"", "sign_count": 0}
    with owner.driver.database.transaction() as session:
        added = {"is_backed_up": False, "transports": [], "added_at": owner.driver.now}
        assert factor_store.add_passkey(session, row | added)
    owner.notify_change("passkey-added")
    owner.driver.after(hours=1)
    owner.notify_change("password-changed")
    owner.refuse("password-changed")
    assert factors(owner).is_empty


@pytest.mark.attack("an intruder keeps access after the owner has objected")
def test_a_refusal_ends_recently_granted_mandates(owner):
    driver = owner.driver

    def give(item: str) -> None:
        until = f"{driver.now + timedelta(days=30):%Y-%m-%d}"
        actor, named = Actor(owner.subject, "web"), driver.register().username
        with driver.database.transaction() as session:
            mandates.grant(driver.tx(session, actor), named, item=item, number=None, until=until)

    give("long-ago")
    driver.after(days=8)
    give("before")
    driver.after(hours=1)
    owner.notify_change("password-changed")
    give("after")
    driver.after(hours=1)
    owner.refuse("password-changed")
    with driver.database.transaction() as session:
        given = list_mandates(driver.tx(session, Actor(owner.subject, "web")))["given"]
    assert {each["item"]: each["ended_by"] for each in given} == {
        "after": "not-me",
        "before": "not-me",
        "long-ago": None,
    }


@pytest.mark.attack("an intruder keeps access after the owner has objected")
def test_a_mandate_request_agreed_by_a_thief_cannot_be_confirmed_after_a_refusal(owner):
    driver, thief = owner.driver, owner.driver.register()

    def do(command, subject, *args, **how):
        with driver.database.transaction() as session:
            return command(driver.tx(session, Actor(subject, "web", **how)), *args)

    owner.notify_change("password-changed")
    request = do(mandate_requests.ask, thief.subject, owner.phone, None, "en")
    do(mandate_requests.agree, owner.subject, request)
    owner.refuse("password-changed")
    with pytest.raises(NotFound):
        do(mandate_requests.confirm, thief.subject, request, channel="hall", act="clerk-1")


@pytest.mark.attack("a thief objects to a new second factor, to shorten the wait of a recovery")
@pytest.mark.parametrize("days", [0, 6])
def test_a_stolen_mailbox_waits_no_shorter_for_having_refused_the_second_factor(owner, days):
    owner.add_totp()
    owner.driver.after(days=days)
    owner.refuse("totp-added")
    owner.driver.after(days=2 if days else 0, minutes=1)
    secret = owner.begun()
    assert attempts_shown(owner, secret)["wait_seconds"] == 72 * 3600
    assert owner.prove_phone(secret)["wait_seconds"] == 0
    owner.driver.after(days=7)
    assert attempts_shown(owner, owner.begun())["wait_seconds"] == 24 * 3600


def attempts_shown(owner: Owner, secret: str) -> dict[str, Any]:
    with owner.driver.database.transaction() as session:
        return ownership_proof.show(owner.driver.tx(session), secret)


@pytest.mark.attack("somebody registers another person's contact details as their own")
def test_an_address_is_proved_before_it_is_taken_and_never_anothers(owner):
    mine, other = Addresses(owner), Owner(owner.driver)
    challenge = mine.begin("phone", f"+86136{secrets.randbelow(10**8):08}")
    with pytest.raises(InvalidInput):
        mine.finish(challenge, "000000")
    owner.driver.after(minutes=1)
    challenge = mine.begin("email", other.mail)
    assert other.code("mail") is None
    with pytest.raises(InvalidInput):
        mine.finish(challenge, "000000")
    assert (mine.known("email"), mine.known("phone")) == (owner.mail, owner.phone)
    with pytest.raises(InvalidInput):
        mine.begin("email", "no address")
    owner.driver.after(minutes=16)
    with pytest.raises(SignInTooOld):
        mine.begin("phone", owner.phone)


@pytest.mark.attack("the contact details are changed, so that the owner gets no notice")
def test_a_notice_keeps_its_recipients_when_addresses_change_later(owner):
    owner.notify_change("totp-added")
    with owner.driver.database.transaction() as session:
        session.execute(identifiers.delete().where(identifiers.c.subject == owner.subject))
    assert owner.security_notices()[-1]["addresses"] == {"mail": owner.mail, "sms": owner.phone}


@pytest.mark.attack("the code of a security notice is guessed, replayed, or read in the database")
def test_a_notice_code_is_single_use_expires_in_a_week_and_is_not_stored_in_plaintext(owner):
    owner.notify_change("password-changed")
    code = owner.code_of("password-changed")
    with owner.driver.database.transaction() as session:
        stored = str(session.execute(select(security_notices).where(security_notices.c.subject == owner.subject)).all())
    assert code not in stored
    assert code.replace("-", "") not in stored
    done = race(*[lambda: owner.refuse_code(code)] * 3)
    assert sorted(done) == [False, False, True]
    owner.notify_change("totp-removed")
    late = owner.code_of("totp-removed")
    owner.driver.after(days=7)
    assert not owner.refuse_code(late)


@pytest.mark.attack("an email scanner opens a link to object or to rate")
def test_viewing_a_notice_changes_nothing(owner):
    owner.notify_change("password-changed")
    code = owner.code_of("password-changed")
    for _ in range(3):
        assert dispute_change.get_notice(owner.driver.as_call(), code)["change"] == "password-changed"
    assert owner.signs_in(PASSWORD)


def test_reset_codes_and_dispute_codes_are_not_interchangeable(owner):
    owner.wait(owner.begun())
    owner.driver.after(hours=24)
    owner.run_due()
    with pytest.raises(NotFound):
        owner.finish(owner.code_of("recovery-begun"))
    with pytest.raises(NotFound):
        owner.refuse("recovery-link")


def test_only_the_sending_client_reads_notices(owner):
    alert = owner.notify_change("totp-added")
    for actor in (Actor(owner.subject, "web", scopes=("codes",)), replace(NOTIFY, scopes=("contacts",))):
        with owner.driver.database.transaction() as session, pytest.raises(NotPermitted):
            get_security_notices(owner.driver.tx(session, actor), [alert])


def test_codes_survive_key_rotation(owner):
    owner.notify_change("totp-added")
    code = owner.code_of("totp-added")
    new = Keys(base64.urlsafe_b64encode(b"n" * 32).decode(), COOKIE_KEY)
    found = dispute_change.get_notice(owner.driver.as_call(keys=new), code)
    assert found["change"] == "totp-added"


# Disputes: an honest owner and somebody with an old phone both say that the account is theirs


class Disputed:
    """An account whose phone number was changed. Whoever has the old phone has then answered "this was not me"."""

    def __init__(self, owner: Owner) -> None:
        self.owner, self.old = owner, owner.phone
        self.new = f"+86136{secrets.randbelow(10**8):08}"
        self.addresses = Addresses(owner)
        self.addresses.change("phone", self.new)
        owner.driver.after(minutes=1)
        owner.refuse("phone-changed")

    def is_notified(self, change: str) -> bool:
        """Return whether the notice about this change went to the phone number that the account has lost."""
        notice = [each for each in self.owner.security_notices() if each["change"] == change][-1]
        return notice["addresses"].get("sms-displaced") == self.new and "sms-displaced" in notice["ways"].split()


@pytest.fixture
def disputed(owner: Owner) -> Disputed:
    return Disputed(owner)


@pytest.mark.attack("somebody finds an old phone, and objects to the change of number")
def test_recovery_by_the_old_phone_waits_longest_and_notifies_the_new_phone(owner, disputed):
    assert disputed.addresses.known("phone") == disputed.old
    assert disputed.is_notified("refused")
    secret = owner.begun("sms")
    shown = owner.further(secret, "mail", sent_to_mail(owner, secret))
    assert shown["wait_seconds"] == 72 * 3600, "a lost phone shows emails, too"
    owner.wait(secret)
    assert disputed.is_notified("recovery-begun")
    assert owner.refuse("recovery-begun")["stops_only"], "the code went to the new phone, too"
    assert disputed.is_notified("recovery-cancelled")
    owner.driver.after(hours=72)
    owner.run_due()
    assert "recovery-link" not in owner.changes()


def sent_to_mail(owner: Owner, secret: str) -> str:
    with owner.driver.database.transaction() as session:
        ownership_proof.send_other(owner.driver.tx(session), secret)
    return owner.code("mail") or ""


def test_the_new_phone_is_notified_for_as_long_as_the_account_is_locked(owner, disputed):
    owner.driver.after(days=60)
    assert owner.wait(owner.begun())["ready_at"] == (owner.driver.now + timedelta(hours=72)).isoformat()
    assert disputed.is_notified("recovery-begun")


@pytest.mark.attack("somebody finds an old phone, and objects to the change of number")
def test_after_both_have_objected_only_the_identity_card_helps(owner, disputed):
    assert owner.refuse("refused")["needs_card"]
    secret = owner.begun()
    assert attempts_shown(owner, secret)["needs_card"]
    with pytest.raises(NotFound):
        owner.wait(secret)
    handed = at_counter(owner, owner.number)
    assert owner.refuse("recovery-ready")["is_by_card"]
    owner.notify_change("new-device")
    old = owner.code_of("new-device")
    owner.finish(handed["code"])
    assert owner.signs_in(NEW)
    assert not owner.refuse_code(old), "nobody locks the account again with an old message"
    assert not attempts_shown(owner, owner.begun())["needs_card"]


def test_who_gets_in_after_the_long_wait_can_still_be_refused_for_a_week(owner, disputed):
    owner.wait(owner.begun())
    owner.driver.after(hours=72)
    owner.run_due()
    owner.finish(owner.code_of("recovery-link"))
    assert disputed.is_notified("password-recovered")
    owner.refuse("password-recovered")
    assert not owner.signs_in(NEW)
    assert disputed.is_notified("refused")


def test_an_address_added_by_a_thief_is_removed_by_a_dispute(owner):
    with owner.driver.database.transaction() as session:
        session.execute(
            identifiers.delete().where(identifiers.c.subject == owner.subject, identifiers.c.kind == "phone")
        )
    mine = Addresses(owner)
    mine.change("phone", f"+86136{secrets.randbelow(10**8):08}")
    owner.refuse("phone-changed")
    assert mine.known("phone") is None


@pytest.mark.attack("a thief sets a new password before the owner objects")
def test_disputing_an_old_notice_undoes_a_finished_recovery(owner):
    """The owner answers the first message, which says that a recovery has begun. By then a thief has finished it."""
    owner.wait(owner.begun())
    owner.driver.after(hours=24)
    owner.run_due()
    owner.finish(owner.code_of("recovery-link"))
    assert not owner.refuse("recovery-begun")["stops_only"]
    assert not owner.signs_in(NEW)


def recovers_by(owner: Owner, way: str) -> None:
    """Recover the account with the codes of one address, after the long wait."""
    owner.wait(owner.begun(way))
    owner.driver.after(hours=72)
    owner.run_due()
    owner.finish(owner.code_of("recovery-link"))


@pytest.mark.attack("a thief sets a new password before the owner objects")
def test_an_objection_is_not_too_late_for_a_thief_who_is_already_in(owner, disputed):
    """The owner first reads the oldest message, which says that somebody has locked the account."""
    recovers_by(owner, "sms")
    answered = owner.refuse("refused")
    assert (answered["stops_only"], answered["needs_card"]) == (False, True)
    assert not owner.signs_in(NEW)
    owner.driver.after(days=60)
    assert attempts_shown(owner, owner.begun())["needs_card"]


def test_who_can_prove_everything_is_also_sent_to_the_counter(owner):
    owner.wait(owner.begun())
    owner.refuse("recovery-begun")
    owner.refuse("recovery-cancelled")
    secret = owner.begun("sms")
    shown = owner.further(secret, "mail", sent_to_mail(owner, secret))
    assert shown["needs_card"]
    assert shown["wait_seconds"], "the page would otherwise ask for a new password, and refuse it"


@pytest.mark.attack("somebody finds an old phone, and objects to the change of number")
def test_a_lost_phone_that_the_owner_has_removed_comes_back_only_slowly(owner):
    owner.wait(owner.begun())
    owner.driver.after(hours=24)
    owner.run_due()
    password_reset.finish_link(owner.driver.as_call(), owner.code_of("recovery-link"), NEW, None, ["phone"])
    assert owner.refuse("phone-changed")["wait_seconds"] == 72 * 3600
    for days in (0, 30):
        owner.driver.after(days=days)
        secret = owner.begun("sms")
        shown = owner.further(secret, "mail", sent_to_mail(owner, secret))
        assert shown["wait_seconds"] == 72 * 3600, "whoever has the phone reads its emails, too"


def test_a_thief_who_changes_the_number_again_does_not_silence_the_owner(owner):
    mine, old = Addresses(owner), owner.phone
    new, thiefs = (f"+86136{secrets.randbelow(10**8):08}" for _ in range(2))
    mine.change("phone", new)
    refuse = owner.code_of("phone-changed")
    for number in (thiefs, old):
        owner.driver.after(minutes=1)
        mine.change("phone", number)
    assert owner.refuse_code(refuse)
    recipients = owner.security_notices()[-1]["addresses"]
    assert recipients == {"mail": owner.mail, "sms": old, "sms-displaced": thiefs, "sms-former": new}


def test_a_code_sent_to_a_previous_address_proves_nothing(owner):
    mine, before = Addresses(owner), request_context.browser.set("a browser")
    try:
        owner.begin()
        code = owner.code("mail")
        owner.driver.after(minutes=1)
        mine.change("email", f"{secrets.token_hex(6)}@example.org")
        secret = owner.begin()
        with pytest.raises(InvalidInput):
            owner.prove(secret, code)
    finally:
        request_context.browser.reset(before)


def test_an_objection_cannot_be_disputed_from_inside_the_account(owner):
    mine = Addresses(owner)
    notice = owner.notify_change("recovery-cancelled")
    with owner.driver.database.transaction() as session, pytest.raises(NotFound):
        dispute_change.refuse_own(owner.driver.tx(session), mine.driver.session, notice)


def test_disputing_and_settling_at_the_counter_do_not_deadlock(owner, disputed):
    code = owner.code_of("refused")
    waits_for_me = text("SELECT count(*) FROM pg_locks WHERE pg_backend_pid() = ANY(pg_blocking_pids(pid))")
    with ThreadPoolExecutor(1) as pool:
        with owner.driver.database.transaction() as session:
            waiting_period.lock(session, owner.subject)
            answering = pool.submit(owner.refuse_code, code)
            wait_until("it waits", lambda: session.execute(waits_for_me).scalar_one())
            disputes.settle(session, owner.subject, owner.driver.now, by_card=True)
        assert not answering.result()


def test_a_sign_in_or_second_dispute_does_not_block_recovery_at_the_counter(owner):
    handed = at_counter(owner, owner.number)
    assert owner.signs_in(PASSWORD)
    owner.refuse("recovery-ready")
    with pytest.raises(NotFound):
        owner.finish(handed["code"])
    handed = at_counter(owner, owner.number)
    assert owner.refuse("recovery-ready")["is_by_card"], "a second answer stops nothing"
    owner.finish(handed["code"])


# Recoveries that were begun before something else happened


def change_password(owner: Owner) -> None:
    driver = owner.driver
    driver.account = owner.account
    password_change.change_password(driver.as_call(), driver.session, PASSWORD, f"{NEW} am Abend")


def test_a_new_password_stops_a_recovery_and_an_attempt(owner):
    Addresses(owner)
    owner.wait(owner.begun())
    secret = owner.begun("sms")
    owner.further(secret, "mail", sent_to_mail(owner, secret))
    change_password(owner)
    assert "recovery-cancelled" in owner.changes()
    with pytest.raises(NotFound):
        owner.finish_at_once(secret)
    owner.driver.after(hours=24)
    owner.run_due()
    assert "recovery-link" not in owner.changes()


def test_a_new_address_gets_no_link_of_a_recovery_by_the_old_one(owner):
    mine = Addresses(owner)
    owner.wait(owner.begun())
    owner.driver.after(minutes=1)
    mine.change("email", f"{secrets.token_hex(6)}@example.org")
    owner.driver.after(hours=24)
    owner.run_due()
    assert "recovery-link" not in owner.changes()


@pytest.mark.parametrize("when", ["before the link", "after the link", "at the counter", "at once"])
def test_a_recovery_of_a_citizen_opens_no_account_of_staff(owner, when):
    finish, proof = owner.finish, ""
    if when == "at once":
        finish, proof = owner.finish_at_once, owner.begun()
        owner.prove_phone(proof)
    elif when == "at the counter":
        proof = at_counter(owner, owner.number)["code"]
    else:
        owner.wait(owner.begun())
        owner.driver.after(hours=24)
        if when == "after the link":
            owner.run_due()
            proof = owner.code_of("recovery-link")
    with owner.driver.database.transaction() as session:
        staff.grant(owner.driver.tx(session, OPERATOR), owner.account.username, ["clerk"])
    if when == "before the link":
        owner.run_due()
        assert "recovery-link" not in owner.changes()
        return
    with pytest.raises(NotFound):
        finish(proof)
    assert owner.signs_in(PASSWORD)


# What somebody else may have set up stays only if the owner knows it


def set_up_by_a_thief(owner: Owner) -> None:
    """Add to the account what would let a thief act for the owner, read their messages, or come back."""
    driver, subject = owner.driver, owner.subject
    Addresses(owner).change("email", f"{secrets.token_hex(6)}@example.org")
    until = f"{driver.now + timedelta(days=300):%Y-%m-%d}"
    with driver.database.transaction() as session:
        tx = driver.tx(session, Actor(subject, "web"))
        chat = {"endpoint": f"openid-{secrets.token_hex(8)}"}
        push_subscriptions.add_endpoint(tx, driver.session, "wechat", chat, "WeChat")
        mandates.grant(tx, driver.register().username, item="elderly-card", number=None, until=until)
        home = {"addressee": "王五", "postal_code": "638500", "region": "四川省广安市", "street": "思源大道1号"}
        postal.set_address(tx, home)
        row = {"id": secrets.token_hex(8), "subject": subject, "name": "mine", "public_key": b"", "sign_count": 0}
        factor_store.add_passkey(session, row | {"is_backed_up": False, "transports": [], "added_at": driver.now})
        session.execute(
            text(
                "INSERT INTO consents (subject, client_id, scopes, given_at) VALUES (:s, 'rp-test', '{openid}', now())"
            ),
            {"s": subject},
        )
    driver.after(days=30)


def left_in(owner: Owner) -> set[str]:
    with owner.driver.database.transaction() as session:
        found = list_leftovers(owner.driver.tx(session), owner.subject, (), keeps_factors=True)
    return {each["kind"] for each in found}


@pytest.mark.parametrize("knows_it", [True, False])
def test_the_owner_chooses_what_to_remove_when_recovering(owner, knows_it):
    set_up_by_a_thief(owner)
    owner.add_totp()
    secret = owner.begun("sms")
    known = owner.further(secret, "recovery", owner.recovery_codes[0])
    kinds = {"email", "passkey", "totp", "mandate", "chat", "letters"}
    assert {each["kind"] for each in known["remains"]} == kinds, "the phone and the recovery codes are proved"
    ended = [] if knows_it else [each["id"] for each in known["remains"] if each["kind"] != "totp"]
    password_reset.finish_attempt(owner.driver.as_call(), secret, NEW, None, ended)
    assert left_in(owner) - {"phone", "recovery"} == (kinds if knows_it else {"totp"})
    with owner.driver.database.transaction() as session:
        consents = session.execute(text("SELECT 1 FROM consents WHERE subject = :s"), {"s": owner.subject}).all()
    assert consents == [], "no program gets in again without asking"


def test_a_removed_address_can_object_unless_a_clerk_has_seen_the_card(owner):
    driver = owner.driver
    owner.wait(owner.begun("sms"))
    driver.after(hours=24)
    owner.run_due()
    code = owner.code_of("recovery-link")
    assert {each["id"] for each in password_reset.open_link(driver.as_call(), code)["remains"]} == {"email"}
    password_reset.finish_link(driver.as_call(), code, NEW, None, ["email", "phone", "mandate x"])
    assert owner.security_notices()[-2]["addresses"] == {"mail-former": owner.mail, "sms": owner.phone}
    assert "phone" in left_in(owner), "nobody removes what they have proved"

    handed = at_counter(owner, owner.number)
    password_reset.finish_link(driver.as_call(), handed["code"], f"{NEW} am Abend", None, ["phone"])
    assert owner.security_notices()[-1]["addresses"] == {}
    assert owner.signs_in(f"{NEW} am Abend")


def test_a_disputed_address_is_flagged_at_the_counter(owner, disputed):
    code = at_counter(owner, owner.number)["code"]
    remains = password_reset.open_link(owner.driver.as_call(), code)["remains"]
    assert {each["kind"]: each["is_doubtful"] for each in remains} == {"phone": True, "email": False}
