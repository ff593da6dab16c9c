"""Managing staff: roles are given and taken away, accounts are disabled, and the log says who did it."""

from __future__ import annotations

from datetime import timedelta

import pyotp
import pytest
from sqlalchemy import text

from onehall.contracts.actors import ARCHIVE_SCOPE, Actor
from onehall.contracts.errors import InvalidInput, NotFound, NotPermitted, SessionEnded, SignInRefused
from services.identity.core.accounts.roles import Post, require_operator
from services.identity.core.audit_log import search
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.login import by_password, required_two_factor, two_factor
from services.identity.login.browser_session import Browser, open_session
from services.identity.oauth.web_sessions import counter_visits
from services.identity.oauth.web_sessions.commands import save_web_session, use_web_session
from services.identity.people.staff import commands as staff
from services.identity.people.staff import queries as staff_queries
from tests.support.factories.id_numbers import new_id_number
from tests.support.identity.oauth_driver import PASSWORD, claims_of

OPERATOR = Actor("os:root", "onehall", "command-line")
CIVIL, MARKET = "civil-affairs", "market-regulation"


@pytest.fixture
def manage(driver):
    """A function that runs a command of the operators for an account, such as giving it a role."""

    def manage(command, account, *arguments, by=OPERATOR, **more):
        with driver.database.transaction() as transaction:
            return command(driver.tx(transaction, by), account.username, *arguments, **more)

    return manage


@pytest.fixture
def log(driver):
    """A function that returns the entries of the access log about changes of a staff account."""

    def log(account):
        statement = text(
            "SELECT viewer, role, channel, detail FROM access_log WHERE account = :a AND what = 'staff' ORDER BY at"
        )
        with driver.database.transaction() as transaction:
            return [tuple(row) for row in transaction.execute(statement, {"a": account.subject})]

    return log


@pytest.fixture
def officer(driver):
    account = driver.register(roles=("officer",), department=CIVIL)
    driver.sign_in(account)
    return account


@pytest.fixture
def clerk(driver):
    account = driver.register(roles=("clerk",), hall="civic-centre")
    driver.sign_in(account, "hall")
    return account


def is_active(driver, client, token):
    return driver.as_client(client, "introspect", token=token).json["active"]


def as_stranger(driver, account, password=PASSWORD):
    """Try to sign in, which must be refused. Return the reason, and the hashes of passwords that were computed for
    it."""
    hashed = []

    def offload(function, *arguments):
        hashed.append(function.__name__)
        return function(*arguments)

    with pytest.raises(SignInRefused) as refused:
        by_password.sign_in(driver.as_call(offload=offload), account.username, password, Browser("web"))
    return refused.value.args, hashed


# Roles


def test_a_role_is_in_the_next_token_and_in_the_log(driver, signed_in, manage, log):
    tokens = driver.tokens("app")
    assert manage(staff.grant, driver.account, ["officer"], department=CIVIL) == Post(("officer",), CIVIL)
    claims = claims_of(driver.refresh("app", tokens["refresh_token"]).json["access_token"])
    assert (claims["roles"], claims["department"]) == (["officer"], CIVIL)
    assert log(driver.account) == [("os:root", "operator", "command-line", f"granted officer {CIVIL} -")]


def test_a_leaders_region_is_in_the_token_and_ends_with_the_role(driver, signed_in, manage, log):
    tokens = driver.tokens("app")
    manage(staff.grant, driver.account, ["leader"], region="511600")
    driver.after(seconds=1)
    assert manage(staff.grant, driver.account, [], region="511602") == Post(("leader",), region="511602")
    claims = claims_of(driver.refresh("app", tokens["refresh_token"]).json["access_token"])
    assert (claims["roles"], claims["region"], claims["department"]) == (["leader"], "511602", None)
    assert log(driver.account)[-1][-1] == "granted leader - - 511602"
    assert manage(staff.revoke, driver.account, ["leader"]) == Post()


@pytest.mark.parametrize(
    ("roles", "post", "fault"),
    [
        (["leader"], {}, ("/region", "required")),
        (["leader"], {"region": "511602001"}, ("/region", "format")),
        (["leader"], {"region": "511602", "hall": "civic-centre"}, ("/hall", "needsRole")),
        (["leader", "clerk"], {"region": "511602"}, ("/roles", "alone")),
        (["clerk"], {"region": "511602"}, ("/region", "needsRole")),
    ],
)
def test_only_a_leader_has_a_region_and_has_nothing_else(driver, manage, roles, post, fault):
    with pytest.raises(InvalidInput) as refused:
        manage(staff.grant, driver.register(), roles, **post)
    assert [(found["pointer"], found["rule"]) for found in refused.value.faults] == [fault]


def test_a_role_that_was_taken_away_is_gone_at_the_next_refresh(driver, manage, log):
    account = driver.register(roles=("clerk", "officer"), department=CIVIL, hall="civic-centre")
    driver.sign_in(account)
    tokens = driver.tokens("app")
    manage(staff.revoke, account, ["officer"])
    reply = driver.refresh("app", tokens["refresh_token"])
    assert (reply.status, claims_of(reply.json["access_token"])["roles"]) == (200, ["clerk"])
    assert log(account)[-1][-1] == f"revoked clerk {CIVIL} civic-centre"


@pytest.mark.parametrize("how", ["another department", "the last role"])
def test_leaving_a_department_or_the_last_role_revokes_sessions_and_tokens(driver, officer, manage, how):
    tokens = driver.tokens("app")
    if how == "another department":
        post = manage(staff.grant, officer, ["officer"], department=MARKET)
    else:
        post = manage(staff.revoke, officer, [])
    assert post in (Post(("officer",), MARKET), Post())
    assert driver.refresh("app", tokens["refresh_token"]).status == 400
    assert not is_active(driver, "web", tokens["access_token"])
    assert driver.authorize("web")["page"] == "login"


@pytest.mark.parametrize(
    ("roles", "more"),
    [(["auditor"], {}), (["operator"], {}), ([], {"hall": "a hall"}), (["king"], {})],
    ids=["auditor", "operator", "no-hall", "unknown"],
)
def test_an_invalid_role_grant_changes_nothing(officer, manage, log, roles, more):
    with pytest.raises(InvalidInput):
        manage(staff.grant, officer, roles, **more)
    assert log(officer) == []


def test_a_department_is_no_organisation(driver, officer, manage):
    client = driver.add_client(organisation="water-works", grants=("client_credentials",), scopes=("events",))
    with pytest.raises(InvalidInput):
        manage(staff.grant, officer, ["officer"], department=client.organisation)


@pytest.mark.parametrize("command", [staff.disable, staff.enable])
def test_nobody_manages_their_own_account(driver, manage, command):
    account = driver.register(roles=("operator",))
    own = Actor(account.subject, "web", "web")
    with pytest.raises(NotPermitted):
        manage(command, account, by=own)
    with pytest.raises(NotPermitted):
        manage(staff.grant, account, ["operator"], by=own)


def test_an_unknown_account_is_not_found(driver):
    with driver.database.transaction() as transaction, pytest.raises(NotFound):
        staff.disable(driver.tx(transaction, OPERATOR), "nobody at all")


# Disabled


def test_a_disabled_account_is_indistinguishable_from_a_wrong_password(driver, officer, manage):
    wrong = as_stranger(driver, officer, "wrong")
    manage(staff.disable, officer)
    assert as_stranger(driver, officer) == as_stranger(driver, officer, "wrong") == wrong


def test_disabling_ends_everything_at_once(driver, officer, manage, log):
    app, web = driver.tokens("app"), driver.tokens("web")
    with driver.database.transaction() as transaction:
        secret = save_web_session(driver.provider(transaction), "web", web)
    browser = driver.session
    code = driver.code("web")
    device = driver.start_device()
    driver.answer_device(device["user_code"], "allow")
    manage(staff.disable, officer)
    assert not is_active(driver, "web", web["access_token"])
    assert driver.refresh("app", app["refresh_token"]).status == 400
    assert driver.userinfo(app["access_token"]).status == 401
    assert driver.exchange("web", code).status == 400
    driver.after(seconds=10)
    assert driver.poll(device["device_code"]).json["error"] == "invalid_grant"
    with driver.database.transaction() as transaction:
        assert use_web_session(driver.provider(transaction), secret) is None
        assert driver.use_session(transaction, browser) is None
    assert log(officer) == [("os:root", "operator", "command-line", "disabled")]


def test_tokens_and_sessions_issued_during_disabling_are_invalid_too(driver, officer):
    """A request has just made a session and tokens when the account was disabled, so disabling did not end them."""
    tokens, session = driver.tokens("web"), driver.session
    with driver.database.transaction() as transaction:
        disabled = text("UPDATE accounts SET disabled_at = now() WHERE subject = :s")
        transaction.execute(disabled, {"s": officer.subject})
    assert not is_active(driver, "web", tokens["access_token"])
    with driver.database.transaction() as transaction:
        assert driver.use_session(transaction, session) is None


def test_an_enabled_account_has_its_roles_again_after_a_new_sign_in(driver, officer, manage, log):
    tokens = driver.tokens("app")
    manage(staff.disable, officer)
    manage(staff.disable, officer)
    driver.after(seconds=1)
    manage(staff.enable, officer)
    assert driver.refresh("app", tokens["refresh_token"]).status == 400
    driver.sign_in(officer)
    assert claims_of(driver.tokens("web")["access_token"])["roles"] == ["officer"]
    assert [entry[-1] for entry in log(officer)] == ["disabled", "enabled"]


def test_a_clerks_visit_ends_with_the_clerk(driver, clerk, manage):
    token = driver.tokens("hall")["access_token"]
    person, number = known_person(driver)
    proof = driver.read_card(clerk, number)["presence_token"]
    with driver.database.transaction() as transaction:
        secret = counter_visits.open_visit(provider(driver, transaction), token, proof)
    with driver.database.transaction() as transaction:
        opened = claims_of(counter_visits.get_visit(provider(driver, transaction), secret)["access_token"])
    assert (opened["sub"], opened["hall"]) == (person.subject, "civic-centre")
    manage(staff.disable, clerk)
    assert not is_active(driver, "hall", token)
    with driver.database.transaction() as transaction, pytest.raises(SessionEnded):
        counter_visits.get_visit(provider(driver, transaction), secret)


def known_person(driver):
    """Return a new account, and its confirmed ID number."""
    person, number = driver.register(), new_id_number()
    with driver.database.transaction() as transaction:
        persons.save(transaction, driver.vault, person.subject, Particulars(id_number=number), driver.now)
    return person, number


def provider(driver, transaction):
    return driver.provider(transaction)


# Where they work


def test_the_hall_is_in_a_clerks_tokens_and_in_the_citizens_log(driver, clerk):
    token = driver.tokens("hall")["access_token"]
    assert claims_of(token)["hall"] == "civic-centre"
    person, number = known_person(driver)
    proof = driver.read_card(clerk, number, hall="civic-centre")["presence_token"]
    exchanged = claims_of(driver.exchange_token(token, proof).json["access_token"])
    assert (exchanged["hall"], exchanged["roles"]) == ("civic-centre", [])
    with driver.database.transaction() as transaction:
        halls = text("SELECT hall FROM access_log WHERE account = :a")
        assert set(transaction.execute(halls, {"a": person.subject}).scalars()) == {"civic-centre"}


def test_a_citizens_token_has_no_hall_claim(signed_in):
    assert "hall" not in claims_of(signed_in.tokens("web")["access_token"])


# Two factors, outside local runs


POSTS = {
    "clerk": {"hall": "civic-centre"},
    "officer": {"department": CIVIL},
    "operator": {},
    "auditor": {},
}


def by_two_factors(driver, account, channel="web"):
    """Sign in to an account on a production platform, where staff need a second factor. This first sign-in sets it
    up."""
    pending = driver.begin_sign_in(account, "production", channel)
    with driver.database.transaction() as transaction:
        offer = required_two_factor.begin_required_totp(driver.tx(transaction), pending)
    code = pyotp.TOTP(offer["secret"]).at(driver.now)
    opened = required_two_factor.finish_required_totp(driver.as_call(), pending, offer["sealed"], code)
    driver.session = opened["session"]


@pytest.mark.parametrize("role", POSTS)
def test_a_role_needs_two_factors_in_code_and_refresh_grants(driver, role):
    driver.two_factors_for_staff = True
    account = driver.register(roles=(role,), **POSTS[role])
    client = "hall" if role == "clerk" else "app"
    driver.sign_in(account)
    one = driver.tokens(client)
    again = driver.refresh(client, one["refresh_token"]).json
    by_two_factors(driver, account, "hall" if role == "clerk" else "web")
    two = driver.tokens(client)
    refreshed = driver.refresh(client, two["refresh_token"]).json
    roles = [claims_of(tokens["access_token"])["roles"] for tokens in (one, again, two, refreshed)]
    assert roles == [[], [], [role], [role]]


@pytest.mark.parametrize("role", POSTS)
def test_a_kiosk_token_has_no_role_even_with_two_factors(driver, role):
    driver.two_factors_for_staff = True
    account = driver.register(roles=(role,), **POSTS[role])
    by_two_factors(driver, account)
    device = driver.start_device()
    driver.answer_device(device["user_code"], "allow")
    claims = claims_of(driver.poll(device["device_code"]).json["access_token"])
    assert (claims["roles"], claims["department"], claims.get("hall")) == ([], None, None)


def test_a_clerk_with_one_factor_exchanges_nothing_at_the_counter(driver, clerk):
    _, number = known_person(driver)
    driver.two_factors_for_staff = True
    token = driver.tokens("hall")["access_token"]
    # this holds even with a proof, which a clerk without the role would not get
    proof = driver.read_card(clerk, number)["presence_token"]
    assert driver.exchange_token(token, proof).json["error"] == "invalid_request"
    by_two_factors(driver, clerk, "hall")
    proof = driver.read_card(clerk, number)["presence_token"]
    assert driver.exchange_token(driver.tokens("hall")["access_token"], proof).status == 200


def test_a_one_factor_sign_in_does_not_get_a_role_granted_later(driver, signed_in, manage):
    driver.two_factors_for_staff = True
    tokens = driver.tokens("app")
    manage(staff.grant, driver.account, ["officer"], department=CIVIL)
    assert claims_of(driver.refresh("app", tokens["refresh_token"]).json["access_token"])["roles"] == []


def test_lost_factors_are_reset_and_enrolled_again(driver, officer, manage, log):
    by_two_factors(driver, officer)
    tokens = driver.tokens("app")
    assert "pending" in by_password.sign_in(driver.as_call(), officer.username, PASSWORD, Browser("web"))
    manage(staff.reset_factors, officer)
    assert driver.refresh("app", tokens["refresh_token"]).status == 400
    assert log(officer)[-1][-1] == "factors-reset"
    with driver.database.transaction() as transaction:
        statement = text("SELECT body::json->'data'->>'change' FROM outbox WHERE subject = :s ORDER BY sequence")
        changes = list(transaction.execute(statement, {"s": officer.subject}).scalars())
    assert [change for change in changes if change] == ["totp-added", "totp-removed"]
    by_two_factors(driver, officer)
    assert claims_of(driver.tokens("app")["access_token"])["roles"] == ["officer"]


def test_a_sign_in_that_waits_for_its_second_factor_gets_nowhere_once_the_account_is_disabled(driver, officer, manage):
    by_two_factors(driver, officer)
    pending = driver.begin_sign_in(officer, "production")
    manage(staff.disable, officer)
    with pytest.raises((SignInRefused, SessionEnded)):
        two_factor.verify(driver.as_call(), pending, "recovery", "0000-0000")
    with driver.database.transaction() as transaction, pytest.raises(SignInRefused):
        open_session(driver.tx(transaction), officer.subject, Browser("web"), None, ("pwd",))


# The log


def test_the_log_is_listed_a_batch_at_a_time_and_filtered(driver, officer, manage):
    for command in (staff.disable, staff.enable, staff.disable, staff.enable, staff.disable):
        driver.after(seconds=1)
        manage(command, officer)
    operator = Actor("os:somebody", "onehall", "command-line")

    def listed(**filters):
        return list(search.list_entries(driver.as_call(operator), search.Filters(**filters), batch=2))

    done = ["disabled", "enabled", "disabled", "enabled", "disabled"]
    assert [entry["detail"] for entry in listed(account=officer.username, what="staff")] == done
    assert [entry["detail"] for entry in listed(account=officer.subject, what="staff", since=driver.now)] == done[-1:]
    assert listed(account=officer.subject, what="staff", before=driver.now - timedelta(seconds=9)) == []
    assert {entry["viewer"] for entry in listed(viewer="os:root", what="staff", since=driver.now)} == {"os:root"}
    assert [entry["what"] for entry in listed(viewer=officer.username, account=officer.subject)] == ["sign-in"]
    with pytest.raises(NotFound):
        listed(account="nobody at all")


# What operators see


def test_staff_and_disabled_accounts_are_listed_a_batch_at_a_time(driver, officer, clerk, manage):
    citizen, other = driver.register(), driver.register()
    manage(staff.disable, other)
    with driver.database.transaction() as transaction:
        listed = {each["username"]: each for each in staff_queries.list_members(transaction, batch=2)}
        officers = [
            each["username"] for each in staff_queries.list_members(transaction, role="officer", department=CIVIL)
        ]
    assert citizen.username not in listed
    assert listed[other.username]["disabled_at"]
    assert listed[clerk.username]["hall"] == "civic-centre"
    assert officer.username in officers
    assert clerk.username not in officers
    assert sorted(listed) == list(listed)


def test_viewing_a_citizens_account_is_in_their_access_log(driver, signed_in):
    officer = driver.register(roles=("officer",), department=CIVIL)
    with driver.database.transaction() as transaction:
        shown = staff_queries.show(driver.tx(transaction, OPERATOR), driver.account.username)
        staff_queries.show(driver.tx(transaction, OPERATOR), officer.username)
        accesses = text("SELECT viewer, what, purpose FROM access_log WHERE account = :a")
        noted = {
            account.username: [tuple(row) for row in transaction.execute(accesses, {"a": account.subject})]
            for account in (driver.account, officer)
        }
    assert (shown["roles"], shown["sessions"], shown["disabled_at"]) == ([], 1, None)
    assert noted == {driver.account.username: [("os:root", "profile", "administration")], officer.username: []}


def test_an_operator_is_known_by_their_account():
    require_operator(Actor("an-operator", "web", roles=("operator",)))


def test_of_a_large_department_nobody_is_left_out(driver):
    member = driver.register(roles=("officer",), department="harbours", hall="east-hall")
    client = Actor(subject="notify", client="notify", scopes=("contacts",))
    more = text(
        "INSERT INTO accounts SELECT (jsonb_populate_record(a, jsonb_build_object("
        "'subject', gen_random_uuid(), 'username', 'harbour-' || n))).*"
        " FROM accounts AS a, generate_series(1, 150) AS n WHERE a.subject = :member"
    )
    with driver.database.transaction() as session:
        session.execute(more, {"member": member.subject})
        assert len(staff_queries.list_working(driver.tx(session, client), "officer", "harbours")) == 151
        session.rollback()


def test_only_platform_clients_list_the_staff_in_a_role_of_a_department(driver, manage):
    halls = (None, "east-hall")
    here = [driver.register(roles=("officer", "supervisor"), department="parks", hall=hall) for hall in halls]
    driver.register(roles=("officer",), department="parks")
    driver.register(roles=("officer", "supervisor"), department="ports")
    client = Actor(subject="notify", client="notify", scopes=("contacts",))

    def ask(actor, role="supervisor"):
        with driver.database.transaction() as session:
            return [
                (each["subject"], each["hall"])
                for each in staff_queries.list_working(driver.tx(session, actor), role, "parks")
            ]

    assert ask(client) == sorted(zip([account.subject for account in here], halls, strict=True))
    manage(staff.disable, here[0])
    assert ask(client) == [(here[1].subject, "east-hall")]
    person = Actor(subject="dan", client="web", roles=("operator",), scopes=("contacts",))
    for stranger in (person, Actor(subject="dept", client="dept", scopes=("events",))):
        with pytest.raises(NotPermitted):
            ask(stranger)
    with pytest.raises(InvalidInput):
        ask(client, "king")


def test_case_files_get_the_names_of_present_and_former_staff_only(driver, manage):
    clerk = driver.register(roles=("clerk",))
    leaver = driver.register(roles=("clerk",))
    citizen = driver.register()
    manage(staff.revoke, leaver, ["clerk"])
    manage(staff.disable, citizen)

    def get_names(actor):
        with driver.database.transaction() as session:
            subjects = [clerk.subject, leaver.subject, citizen.subject]
            return staff_queries.get_staff_names(driver.tx(session, actor), subjects)

    officer = Actor("dan", "web", roles=("officer",), department=CIVIL)
    archive = Actor("archive", "archive", department=CIVIL, scopes=(ARCHIVE_SCOPE,))
    assert get_names(officer) == get_names(archive) == {clerk.subject: clerk.name, leaver.subject: leaver.name}
    assert get_names(Actor("eve", "web", roles=("auditor",))) == get_names(officer)
    for stranger in (
        Actor(citizen.subject, "archive", scopes=(ARCHIVE_SCOPE,)),
        Actor(clerk.subject, "hall", roles=("clerk",)),
        Actor("system", "system", department=CIVIL, scopes=("cases", "cases:work")),
    ):
        with pytest.raises(NotPermitted):
            get_names(stranger)
