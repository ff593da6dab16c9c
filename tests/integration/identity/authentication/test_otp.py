"""One-time codes (OTP): how they are issued, checked and counted. Only the client that sends them can read them."""

from __future__ import annotations

import secrets
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import timedelta
from typing import Any

import pytest
from sqlalchemy import select

from chassis.util import request_context
from onehall.contracts.actors import Actor
from onehall.contracts.errors import InvalidInput, NotPermitted, TooManyAttempts
from services.identity.authentication.otp import commands, domain, queries
from services.identity.authentication.otp import store as code_store
from services.identity.authentication.otp.domain import Proved, Recipient
from services.identity.authentication.otp.tables import one_time_codes
from services.identity.core.key_derivation import Keys
from tests.support.identity.oauth_driver import COOKIE_KEY, race

NOTIFY = Actor("notify", "notify", scopes=("codes",))


class Codes:
    """Issues and checks one-time codes for a phone. The time is that of the driver."""

    def __init__(self, driver: Any) -> None:
        self.driver = driver
        self.phone = f"+86138{secrets.randbelow(10**8):08}"

    def issue(self, recipient: Recipient | None = None, purpose: str = "sign-in") -> str:
        to = recipient or Recipient(self.phone, "sms")
        with self.driver.database.transaction() as session:
            return commands.issue_code(self.driver.tx(session), to, purpose)

    def begin(self, kind: str | None = "sms") -> str:
        with self.driver.database.transaction() as session:
            return commands.begin_with_code(self.driver.tx(session), Recipient(self.phone, kind), "sign-in")

    def check(self, challenge: str, code: str, purpose: str = "sign-in", keys: Keys | None = None) -> Proved | None:
        with self.driver.database.transaction() as session:
            return commands.check_code(self.driver.tx(session, keys=keys), challenge, purpose, code)

    def fetch(self, *challenges: str, actor: Actor = NOTIFY) -> dict[str, dict[str, Any]]:
        with self.driver.database.transaction() as session:
            return queries.get_codes(self.driver.tx(session, actor), list(challenges))

    def sent(self, challenge: str) -> str:
        return str(self.fetch(challenge)[challenge]["code"])

    def wrong(self, challenge: str) -> str:
        return f"{(int(self.sent(challenge)) + 1) % 1_000_000:06}"

    def row(self, challenge: str) -> Any:
        with self.driver.database.transaction() as session:
            return session.execute(select(one_time_codes).where(one_time_codes.c.challenge == challenge)).one()


@pytest.fixture
def codes(driver: Any) -> Codes:
    return Codes(driver)


def test_a_code_proves_control_of_the_address(codes):
    challenge = codes.issue(Recipient(codes.phone, "sms", subject="an-account", locale="en"))
    assert codes.fetch(challenge)[challenge] | {"code": ""} == {
        "kind": "sms",
        "address": codes.phone,
        "code": "",
        "locale": "en",
        "seconds": 300,
    }
    code = codes.sent(challenge)
    assert codes.check(challenge, f" {code[:3]} {code[3:]}") == Proved("an-account", "sms", codes.phone)


def test_a_code_is_good_once(codes):
    challenge = codes.issue()
    code = codes.sent(challenge)
    assert codes.check(challenge, code)
    assert codes.check(challenge, code) is None


@pytest.mark.attack("a one-time code is guessed, replayed, or used for something else")
def test_a_code_given_many_times_at_once_is_good_once(codes):
    challenge = codes.issue()
    code = codes.sent(challenge)
    results = race(*[lambda: codes.check(challenge, code)] * 4)
    assert len(results) == 4
    assert len([result for result in results if result]) == 1


def test_five_wrong_guesses_end_a_code(codes):
    challenge = codes.issue()
    code, wrong = codes.sent(challenge), codes.wrong(challenge)
    assert [codes.check(challenge, wrong) for _ in range(4)] == [None] * 4
    assert codes.row(challenge).attempts == 4
    assert codes.check(challenge, "no code") is None
    assert codes.check(challenge, code) is None


@pytest.mark.attack("a one-time code is guessed, replayed, or used for something else")
def test_concurrent_guesses_count_no_more_than_five(codes):
    challenge = codes.issue()
    wrong = codes.wrong(challenge)
    race(*[lambda: codes.check(challenge, wrong)] * 8)
    assert codes.row(challenge).attempts == domain.MAX_ATTEMPTS


def test_a_code_expires(codes):
    challenge = codes.issue()
    code = codes.sent(challenge)
    codes.driver.after(minutes=5)
    assert codes.check(challenge, code) is None
    assert codes.fetch(challenge) == {}


@pytest.mark.attack("a one-time code is guessed, replayed, or used for something else")
def test_a_code_is_for_one_purpose_and_one_challenge(codes):
    first, second = codes.issue(purpose="sign-in"), codes.issue(Recipient(f"{codes.phone}1", "sms"))
    code = codes.sent(first)
    assert codes.check(first, code, purpose="recovery") is None
    if codes.sent(second) != code:
        assert codes.check(second, code) is None
    assert codes.check("unknown", code) is None


@contextmanager
def asking_in(browser: str) -> Iterator[None]:
    """Ask for codes in this browser."""
    before = request_context.browser.set(browser)
    try:
        yield
    finally:
        request_context.browser.reset(before)


@pytest.mark.parametrize("which", [0, 1])
@pytest.mark.parametrize("held", [0, 1])
def test_every_code_that_was_sent_works_until_one_was_used(codes, which, held):
    """`held` is the id that the browser has. It has the older one if somebody went back."""
    with asking_in("a browser"):
        first = codes.issue()
        codes.driver.after(seconds=36)
        second = codes.issue()
    sent = [codes.sent(first), codes.sent(second)]
    assert codes.check((first, second)[held], sent[which]).address == codes.phone
    assert [codes.check(each, code) for each in (first, second) for code in sent] == [None] * 4
    assert codes.fetch(first, second) == {}, "what was used is not sent any more"


def test_a_code_works_only_in_the_browser_that_asked(codes):
    with asking_in("a browser"):
        first = codes.issue()
    codes.driver.after(seconds=36)
    with asking_in("another one"):
        second = codes.issue()
    sent = codes.sent(first)
    if codes.sent(second) != sent:
        assert codes.check(second, sent) is None
    assert codes.check(first, sent), "the other browser has not ended it"


def test_several_codes_allow_no_more_guesses_than_one(codes):
    with asking_in("a browser"):
        first = codes.issue()
        codes.driver.after(seconds=36)
        second = codes.issue()
    sent = [codes.sent(first), codes.sent(second)]
    wrong = next(code for code in ("000000", "000001", "000002") if code not in sent)
    race(*[lambda: codes.check(first, wrong), lambda: codes.check(second, wrong)] * 3)
    assert [codes.check(each, code) for each in (first, second) for code in sent] == [None] * 4


@pytest.mark.parametrize("kind", ["sms", None])
def test_an_immediate_restart_reuses_the_pending_challenge(codes, kind):
    """The same happens for a number that nobody has. Otherwise a clerk could find out which numbers have an account."""
    with asking_in("a browser"):
        first = codes.begin(kind)
        assert codes.begin(kind) == first
        with pytest.raises(TooManyAttempts):
            codes.issue()
    with asking_in("another one"), pytest.raises(TooManyAttempts):
        codes.begin()


def test_a_code_for_another_purpose_stays(codes):
    first = codes.issue(purpose="sign-in")
    codes.driver.after(seconds=36)
    codes.issue(purpose="recovery")
    assert codes.check(first, codes.sent(first))


@pytest.mark.attack("text messages are requested to flood a phone, or to cost money")
@pytest.mark.parametrize("kind", ["sms", None])
def test_codes_are_rate_limited_alike_for_known_and_unknown_recipients(codes, kind):
    to = Recipient(codes.phone, kind)
    for _ in range(domain.MAX_A_DAY_TO_ADDRESS):
        codes.issue(to)
        with pytest.raises(TooManyAttempts) as soon:
            codes.issue(to)
        assert 34 <= soon.value.args[0] <= 36
        codes.driver.after(seconds=36)
    with pytest.raises(TooManyAttempts) as refused:
        codes.issue(to)
    assert 23 * 3600 < refused.value.args[0] <= 24 * 3600
    codes.driver.after(hours=24)
    assert codes.issue(to)


def test_an_account_has_one_rate_limit_across_its_addresses(codes):
    subject = secrets.token_hex(8)
    for number in range(domain.MAX_A_DAY_TO_ACCOUNT):
        codes.issue(Recipient(f"{number}-{subject}@example.org", "mail", subject))
    with pytest.raises(TooManyAttempts):
        codes.issue(Recipient(f"last-{subject}@example.org", "mail", subject))


def test_concurrent_requests_issue_one_code(codes):
    def ask() -> str | None:
        try:
            return codes.issue()
        except TooManyAttempts:
            return None

    assert len([challenge for challenge in race(ask, ask, ask) if challenge]) == 1


def test_an_unknown_recipient_gets_a_decoy_challenge(codes):
    challenge = codes.issue(Recipient(codes.phone))
    assert codes.fetch(challenge) == {}
    assert codes.check(challenge, "000000") is None
    assert codes.row(challenge).attempts == 1


def test_codes_are_encrypted_at_rest_and_wiped_after_use(codes):
    challenge = codes.issue()
    code = codes.sent(challenge)
    row = codes.row(challenge)
    assert code.encode() not in row.code
    assert codes.phone.encode() not in row.address
    assert code != row.code_hash
    assert codes.phone not in row.address_hash
    with codes.driver.database.transaction() as session:
        commands.confirm_sent(codes.driver.tx(session, NOTIFY), [challenge])
    assert codes.row(challenge).code is None
    assert codes.check(challenge, code)
    row = codes.row(challenge)
    assert (row.address, row.code_hash) == (None, None)


def test_expired_codes_are_wiped_and_a_day_later_gone(codes):
    challenge = codes.issue()
    later = codes.driver.now + timedelta(minutes=5)
    with codes.driver.database.transaction() as session:
        code_store.remove_expired(session, later)
    row = codes.row(challenge)
    assert (row.address, row.code, row.code_hash) == (None, None, None)
    with codes.driver.database.transaction() as session:
        code_store.remove_expired(session, later + timedelta(hours=24))
        assert session.execute(select(one_time_codes).where(one_time_codes.c.challenge == challenge)).first() is None


def test_a_code_is_valid_during_key_rotation(codes):
    other = "a2trMmtra2tra2tra2tra2tra2tra2tra2tra2tra2s="
    challenge = codes.issue()
    code = codes.sent(challenge)
    assert codes.check(challenge, code, keys=Keys(other)) is None
    assert codes.check(challenge, code, keys=Keys(other, COOKIE_KEY))


@pytest.mark.parametrize(
    "actor",
    [
        Actor("notify", "notify", scopes=("contacts",)),
        Actor("somebody", "web", scopes=("codes",)),
        Actor("", ""),
    ],
)
def test_only_the_sending_client_reads_codes(codes, actor):
    challenge = codes.issue()
    with pytest.raises(NotPermitted):
        codes.fetch(challenge, actor=actor)
    with pytest.raises(NotPermitted), codes.driver.database.transaction() as session:
        commands.confirm_sent(codes.driver.tx(session, actor), [challenge])
    assert codes.sent(challenge)


def test_fetching_more_than_100_codes_is_refused(codes):
    with pytest.raises(InvalidInput):
        codes.fetch(*(str(number) for number in range(101)))
