"""Concurrent sign-ins with an external login (double submit, two tabs) end like a single one."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from typing import Any

import pytest

from onehall.contracts.errors import SessionEnded, SignInRefused
from services.identity.authentication.upstreams import store
from services.identity.core.identifiers import store as persons
from services.identity.people.persons import counter_registration
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.external_login import NAME, changes_of, clerk, upstream, with_number
from tests.support.identity.oauth_driver import race

__all__ = ("clerk", "upstream")

TOO_LATE = "too late"


def run_concurrently(*acts: Callable[[], dict[str, Any]]) -> Counter[str]:
    """Do all of this at the same time. Count whose accounts were opened, and other outcomes."""

    def outcome(act: Callable[[], dict[str, Any]]) -> str:
        try:
            response = act()
        except SessionEnded, SignInRefused:
            return TOO_LATE
        return str(response.get("subject") or response.get("refused") or response.get("next") or "asked")

    return Counter(race(*(lambda act=act: outcome(act) for act in acts)))


def count_links(upstream: Any, subject: str) -> int:
    with upstream.driver.database.transaction() as session:
        return len(store.list_links(session, subject))


def test_linked_user_is_signed_in_in_both_tabs(upstream):
    person = upstream.person()
    upstream.sign_in(person)
    subject, again = upstream.driver.account.subject, upstream.answer(person)
    come_back = lambda: upstream.come_back(person)  # noqa: E731
    assert run_concurrently(come_back, come_back) == {subject: 2}
    assert run_concurrently(*[lambda: upstream.bring(again)] * 2) == {subject: 1, TOO_LATE: 1}, (
        "a browser repeats a request"
    )


def test_the_owner_of_a_known_number_connects_it_once(upstream):
    d = upstream.driver
    d.account, number = with_number(d)
    person = upstream.person(document=("id_number", number))
    first, second = (upstream.come_back(person)["arrival"] for _ in range(2))
    d.sign_in(d.account)
    acts = [lambda each=each: upstream.connect(each) for each in (first, first, second)]
    assert run_concurrently(*acts) == {"/cases": 2, TOO_LATE: 1}
    assert upstream.account_of(person) == d.account.subject
    assert changes_of(d, d.account).count("upstream-added") == 1


@pytest.mark.parametrize("has_shown_face", [True, False])
def test_the_account_from_a_counter_opens_once_or_stays_closed(upstream, clerk, has_shown_face):
    d, number = upstream.driver, new_id_number()
    counter_registration.register_at_counter(d.as_call(clerk), number, NAME)
    with d.database.transaction() as session:
        opened = persons.find(session, d.vault, "id_number", number)
    person = upstream.person(document=("id_number", number), has_shown_face=has_shown_face)
    come_back = lambda: upstream.come_back(person)  # noqa: E731
    if has_shown_face:
        assert run_concurrently(come_back, come_back) == {opened: 2}
    else:
        assert run_concurrently(come_back, come_back) == {"asked": 2}
        arrivals = [upstream.come_back(person)["arrival"] for _ in range(2)]
        acts = [lambda each=each: upstream.go_on(each) for each in (*arrivals, arrivals[0])]
        made = run_concurrently(*acts)
        assert made == {upstream.account_of(person): 2, TOO_LATE: 1}
        assert opened not in made
    assert count_links(upstream, upstream.account_of(person)) == 1


def test_id_number_mismatch_signs_nobody_in_and_sends_one_notice(upstream):
    person = upstream.person()
    upstream.sign_in(person)
    other = upstream.person(subject=person.subject)
    come_back = lambda: upstream.come_back(other)  # noqa: E731
    assert run_concurrently(come_back, come_back) == {"other-number": 2}
    assert changes_of(upstream.driver, upstream.driver.account).count("upstream-refused") == 1


def test_unsolicited_sign_in_succeeds_once_per_confirmation_page(upstream):
    person = upstream.person()
    upstream.sign_in(person)
    first, second = (upstream.come_back(person, is_expected=False)["arrival"] for _ in range(2))
    acts = [lambda each=each: upstream.go_on(each) for each in (first, first, second)]
    assert run_concurrently(*acts) == {upstream.driver.account.subject: 2, TOO_LATE: 1}
