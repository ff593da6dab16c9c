"""A company's representative says who may act for it, and whoever leaves is out."""

from contextlib import suppress
from dataclasses import replace

import pytest
from sqlalchemy import event, text
from sqlalchemy.exc import IntegrityError

from gateway.rpc.calls import fields_of
from onehall.contracts.actors import MANDATE, Actor, Mandate
from onehall.contracts.errors import (
    ActionNotAllowed,
    InvalidInput,
    NotFound,
    NotPermitted,
    SessionEnded,
    StepUpRequired,
    TooManyAttempts,
)
from services.identity.core.store import set_name
from services.identity.delegation.companies import members, postal_address, queries
from services.identity.delegation.companies.domain import TOKEN_TYPE
from services.identity.delegation.postal_addresses import commands as addresses
from services.identity.oauth.web_sessions import counter_visits
from services.identity.oauth.web_sessions.commands import save_web_session, use_web_session
from services.identity.oauth.web_sessions.delegation import act_for
from services.identity.oauth.web_sessions.store import is_verified
from services.identity.people.person_search.commands import find_companies
from services.identity.people.persons import account_closure, account_merge, prefill_facts
from services.identity.people.persons.contacts import get_contacts
from tests.support.checks.openapi_conformance import Description
from tests.support.factories.id_numbers import new_id_number
from tests.support.gateway.fakes import FakeRpc, make_gateway_client
from tests.support.gateway.openapi_calls import Person, api_document
from tests.support.identity.companies import (
    ADDRESS,
    NAME,
    changes_of,
    confirm,
    new_credit_code,
    new_owner,
    new_person,
    run,
)
from tests.support.identity.oauth_driver import PASSWORD, claims_of, race

pytestmark = pytest.mark.no_retry


@pytest.fixture
def owner(driver):
    return new_owner(driver)


@pytest.fixture
def company(owner):
    return owner.company()["own"]["company"]


def signed_in(driver, channel="web", **fields):
    person = new_person(driver, account=driver.register(**fields))
    driver.sign_in(person.account, channel)
    return person


def exchange(driver, membership):
    token = driver.tokens()["access_token"]
    return driver.exchange_token(token, membership, subject_token_type=TOKEN_TYPE, client="web")


def provide(driver, function, *args):
    with driver.database.transaction() as session:
        return function(driver.provider(session), *args)


def test_a_handler_gets_tokens_from_accepting_until_the_removal(driver, owner, company):
    handler = signed_in(driver)
    subject, invitation = handler.account.subject, owner.invite(handler.number, items=["sign", "food"])
    assert exchange(driver, invitation).status == 400
    handler.do(members.accept, invitation)
    claims = claims_of(exchange(driver, invitation).json["access_token"])
    assert (claims["sub"], claims["act"], claims["acr"]) == (company, {"sub": subject}, "2")
    assert claims["authorization_details"] == [{"type": MANDATE, "items": ["food", "sign"]}]
    assert exchange(driver, owner.id).status == 400
    owner.do(members.end, invitation)
    assert exchange(driver, invitation).status == 400
    assert changes_of(driver, company)[1:] == [(change, subject) for change in ("invited", "joined", "left")]


def test_pages_act_for_a_company_which_is_not_listed_as_family(driver, owner):
    handler = owner.add(person=signed_in(driver))
    secret = provide(driver, save_web_session, "web", driver.tokens())
    session = provide(driver, use_web_session, secret)
    assert (session["family"], [each["id"] for each in session["companies"]]) == ([], [handler.id])
    acting = provide(driver, act_for, secret, handler.id)
    assert (acting["name"], acting["helpers"][owner.account.subject]) == (NAME, "唐老板")
    handler.do(members.end, handler.id)
    for membership in (handler.id, owner.id):
        with pytest.raises(NotFound):
            provide(driver, act_for, secret, membership)


def test_a_session_has_all_companies_of_an_accountant_with_the_role(driver):
    person = signed_in(driver)
    roles = {confirm(person, new_credit_code()): "representative" for _ in range(21)}
    session = provide(driver, use_web_session, provide(driver, save_web_session, "web", driver.tokens()))
    assert {company["id"]: company["role"] for company in session["companies"]} == roles


def test_a_session_knows_what_a_filing_learns_about_the_verification(driver):
    unverified = driver.register()
    for account, expected in ((unverified, False), (signed_in(driver).account, True)):
        driver.sign_in(account, "web")
        secret = provide(driver, save_web_session, "web", driver.tokens())
        facts = run(driver, Actor(account.subject, "web"), prefill_facts.get_known_facts)
        assert provide(driver, use_web_session, secret)["is_verified"] is expected
        assert (facts["verification"] is not None) is expected
        with driver.database.transaction() as session:
            assert is_verified(session, account.subject) is expected


def test_an_unknown_person_looks_like_a_known_one_and_can_register_later(driver, owner):
    numbers = [new_person(driver).number, new_id_number()]
    invitations = [owner.invite(number) for number in numbers]
    assert [owner.invite(number) for number in numbers] == invitations
    assert ["*" in each["name"] for each in owner.company()["members"]] == [False, True, True]
    late = new_person(driver, number=numbers[1])
    with pytest.raises(NotFound):
        late.do(members.accept, invitations[0])
    late.do(members.accept, invitations[1])
    assert [each["is_invitation"] for each in late.memberships()] == [False]


def test_an_invitation_needs_level_2_and_lapses(driver, owner):
    person = new_person(driver)
    invitation = owner.invite(person.number)
    with pytest.raises(StepUpRequired):
        run(driver, replace(person.actor, acr=1), members.accept, invitation)
    driver.after(days=14)
    with pytest.raises(NotFound):
        person.do(members.accept, invitation)


def test_a_second_invitation_changes_a_members_rights(owner):
    handler = owner.add("manager", person=owner.add(items=["food"]))
    assert [(each["role"], each["items"]) for each in handler.memberships()] == [("manager", [])]


def test_rights_are_narrowed_without_the_members_consent(owner):
    by_list, by_number = owner.add("manager"), owner.add()
    invited = new_person(owner.driver)
    by_list.invite(invited.number)
    owner.do(members.change_rights, by_list.id, "handler", ["food"])
    owner.invite(by_number.number, items=["food"])
    for member in (by_list, by_number):
        (membership,) = member.memberships()
        assert (membership["role"], membership["items"], membership["is_invitation"]) == ("handler", ["food"], False)
        with pytest.raises(NotFound):
            member.company()
    assert invited.memberships() == [], "a former manager brings nobody in"


def test_nobody_changes_their_own_rights_or_those_of_an_equal(driver, owner):
    manager, colleague, handler = owner.add("manager"), owner.add("manager"), owner.add(items=["food"])
    for error, person, member, role in (
        (NotPermitted, handler, handler.id, "handler"),
        (NotPermitted, manager, manager.id, "handler"),
        (NotPermitted, manager, colleague.id, "handler"),
        (NotPermitted, manager, owner.id, "handler"),
        (InvalidInput, manager, handler.id, "manager"),
        (InvalidInput, owner, handler.id, "representative"),
        (NotFound, owner, owner.invite(new_id_number()), "manager"),
        (NotFound, new_owner(driver), handler.id, "handler"),
    ):
        with pytest.raises(error):
            person.do(members.change_rights, member, role)
    assert owner.do(members.change_rights, handler.id, "handler", ["food"]) == handler.id


def test_each_role_manages_only_lower_ones(driver, owner):
    manager = owner.add("manager")
    handler, colleague = manager.add(), manager.add()
    assert colleague.id not in {each["id"] for each in handler.company()["members"]}
    assert manager.do(queries.list_access_log, manager.id)["items"][0]["role"] == "clerk"
    address = {"addressee": NAME, "street": "青竹路1号", "region": "广安市", "postal_code": "638000"}
    manager.do(postal_address.set_address, manager.id, address)
    assert owner.do(postal_address.get_address, owner.id).items() >= address.items()
    for error, person, *call in (
        (InvalidInput, manager, members.invite, manager.id, new_id_number(), "manager"),
        (NotPermitted, manager, members.end, owner.id),
        (NotPermitted, handler, members.invite, handler.id, new_id_number(), "handler"),
        (NotPermitted, handler, members.end, colleague.id),
        (NotPermitted, handler, queries.list_access_log, handler.id),
        (NotPermitted, handler, postal_address.set_address, handler.id, None),
        (NotFound, handler, queries.get_company, owner.id),
        (NotFound, new_owner(driver), members.end, handler.id),
    ):
        with pytest.raises(error):
            person.do(*call)
    owner.do(members.end, manager.id)
    assert handler.memberships()


def test_letters_go_to_the_registered_address_until_a_manager_gives_a_clerk_another(driver, owner, company):
    sender = Actor("notify", "notify", scopes=("contacts",))
    address = {"addressee": NAME, "street": "北街9号", "region": "广安市", "postal_code": "638000"}

    def street():
        printer = addresses.Printer("dan", "civil-affairs")
        return run(driver, sender, addresses.list_for_letters, [company], printer)[company]["street"]

    def set_at_counter(member):
        clerk = Actor(company, "hall", "hall", act="clerk", acr=3, visitor=member.account.subject)
        run(driver, clerk, addresses.set_address, address)

    assert run(driver, sender, get_contacts, [company])[company]["letter"] == "yes"
    with pytest.raises(NotPermitted):
        set_at_counter(owner.add())
    assert street() == ADDRESS
    set_at_counter(owner)
    assert street() == "北街9号"


def test_the_event_says_why_somebody_has_left(driver, owner, company):
    promoted = owner.add("manager", person=owner.add())
    promoted.do(members.end, promoted.id)
    owner.do(members.end, owner.add().id)
    buyer = new_person(driver)
    code = owner.company()["credit_code"]
    for _ in range(2):
        confirm(buyer, code)
    query = text("SELECT CAST(body AS json) -> 'data' FROM outbox WHERE subject = :company ORDER BY sequence")
    with driver.database.transaction() as session:
        changes = session.execute(query, {"company": company}).scalars().all()
    assert [change["cause"] for change in changes if change["change"] == "left"] == [
        "rejoins",
        "-",
        "removed",
        "replaced",
    ]


def test_invitations_have_limits(driver, owner):
    def refused(*args):
        with pytest.raises(InvalidInput) as raised:
            owner.invite(*args)
        return tuple(raised.value.faults[0].values())

    assert refused("12345")[0] == "/person"
    assert refused(new_id_number(), "handler", [f"item-{n}" for n in range(31)]) == ("/items", "maxItems", 30)
    for role in ["manager"] * 5 + ["handler"] * 15:
        owner.invite(new_id_number(), role)
    assert refused(new_id_number(), "manager") == ("/role", "maxItems", 5)
    with pytest.raises(TooManyAttempts):
        owner.invite(new_id_number())
    for _ in range(29):
        driver.after(hours=2)
        owner.invite(new_id_number())
    assert refused(new_id_number()) == ("/person", "maxItems", 50)


@pytest.mark.parametrize("rounds", [10, pytest.param(200, marks=pytest.mark.long)])
def test_a_manager_adds_nobody_after_their_removal(driver, owner, company, rounds):
    manager, friend = new_person(driver), new_person(driver)

    def invite():
        with suppress(NotFound):
            manager.invite(friend.number)

    for _ in range(rounds):
        driver.after(hours=3)
        owner.add("manager", person=manager)
        assert list(race(invite, lambda: owner.do(members.end, manager.id))) == [None, None]
        assert changes_of(driver, company)[-1] == ("left", manager.account.subject)
        assert friend.memberships() == []


def test_an_officers_token_names_their_company_for_a_year_after_leaving(driver, owner, company):
    officer = owner.add(person=signed_in(driver, roles=("officer",), department="civil-affairs"))
    assert claims_of(driver.tokens()["access_token"])["represents"] == [company]
    officer.do(members.end, officer.id)
    for days, expected in ((364, [company]), (366, None)):
        with driver.database.transaction() as session:
            left = text("UPDATE company_members SET ended_at = :now - :days * interval '1 day' WHERE id = :id")
            session.execute(left, {"now": driver.now, "days": days, "id": officer.id})
        assert claims_of(driver.tokens()["access_token"]).get("represents") == expected


def test_a_clerk_acts_for_the_company_of_an_unrestricted_member(driver, owner, company):
    clerk = signed_in(driver, "hall", roles=("clerk",)).account

    def visit(person, membership):
        presence = driver.read_card(clerk, person.number)["presence_token"]
        own = provide(driver, counter_visits.open_visit, driver.tokens("hall")["access_token"], presence)
        actor = Actor(clerk.subject, "hall", "hall", roles=("clerk",))
        return run(driver, actor, counter_visits.open_company_visit, own, membership)

    handler, restricted = owner.add(), owner.add(items=["food"])
    for error, membership in ((NotPermitted, restricted.id), (NotFound, owner.id)):
        with pytest.raises(error):
            visit(restricted, membership)
    secret = visit(handler, handler.id)
    claims = claims_of(provide(driver, counter_visits.get_visit, secret)["access_token"])
    assert (claims["sub"], claims["act"]["sub"]) == (company, clerk.subject)
    facts = run(
        driver,
        Actor(company, "hall", "hall", act=clerk.subject, acr=3, visitor=claims["visitor"]),
        prefill_facts.get_known_facts,
    )
    assert facts["agent"]["name"] == facts["name"] == "张三"
    assert facts["documents"] == [["id_number", handler.number]]
    assert "张三" in [each["name"] for each in owner.do(queries.list_access_log, owner.id)["items"]]
    owner.do(members.end, handler.id)
    with pytest.raises(SessionEnded):
        provide(driver, counter_visits.get_visit, secret)


def test_forms_get_the_facts_of_the_company_and_only_of_the_member_who_acts(driver, owner, company):
    handler = owner.add()
    actors = [Actor(company, channel, channel, act=handler.account.subject, acr=3) for channel in ("web", "hall")]
    online, at_counter, personal = run(driver, None, prefill_facts.list_known_facts, [*actors, handler.actor])
    agent = {"name": personal["name"], "verification": personal["verification"]}
    assert online.pop("company_verification")["method"] == "counter"
    assert online == personal | {"company": at_counter["company"], "agent": agent}
    assert (online["company"]["name"], online["company"]["representative"]) == (NAME, "唐老板")
    assert (at_counter["name"], at_counter["documents"]) == ("", [])
    acting = Actor(company, "web", "web", act=owner.account.subject, acr=3)
    assert run(driver, None, prefill_facts.list_known_facts, [acting])[0]["is_representative"]


def test_staff_find_a_company_by_code_or_name(driver, owner, company):
    call = driver.as_call(Actor("officer", "web", roles=("officer",), department="civil-affairs"))
    code = owner.company()["credit_code"]
    run(driver, None, lambda tx: set_name(tx.session, company, "红梅面馆"))
    assert find_companies(call, code.lower()) == find_companies(call, "红梅") == [company]
    assert find_companies(call, "%%") == []
    with pytest.raises(InvalidInput):
        find_companies(call, code[:-1] + "Z")
    with pytest.raises(NotPermitted):
        find_companies(driver.as_call(owner.actor), code)


def test_the_representative_leaves_only_after_confirming_the_warning(owner):
    with pytest.raises(InvalidInput, match="only-representative"):
        owner.do(members.end, owner.id)
    assert len(owner.memberships()) == 1
    owner.do(members.end, owner.id, ["only-representative"])
    assert owner.memberships() == []


def test_work_goes_on_after_the_representative_closes_their_account(driver):
    owner = new_owner(driver, account=driver.register())
    manager = owner.add("manager")
    account_closure.close_account(driver.as_call(owner.actor), PASSWORD)
    assert changes_of(driver, manager.company()["own"]["company"])[-1] == ("left", owner.account.subject)
    with pytest.raises(ActionNotAllowed):
        manager.invite(new_id_number())


def test_merged_accounts_keep_the_wider_rights(driver, owner, company):
    same = owner.add()
    same.do(account_merge.merge, owner.account.subject, same.account)
    assert [each["role"] for each in same.memberships()] == ["representative"]
    assert changes_of(driver, company)[-1] == ("joined", same.account.subject)


def test_a_company_cannot_get_a_password(driver, company):
    with pytest.raises(IntegrityError), driver.database.transaction() as session:
        session.execute(text("UPDATE accounts SET password_hash = 'x' WHERE subject = :of"), {"of": company})


def test_a_mandate_survives_an_rpc():
    family, handler = (Actor("a", "web", mandate=each) for each in (Mandate("food"), Mandate(items=("food", "sign"))))
    assert Actor.from_dict(fields_of(family)) == family
    assert Actor.from_dict(fields_of(handler)) == handler


def test_whom_a_thief_has_invited_is_removed(driver, owner):
    earlier, since = owner.add(), driver.now
    driver.after(hours=1)
    accomplice = owner.add("manager")
    driver.after(hours=1)
    accomplice.add()
    owner.do(members.remove_invited_since, owner.account.subject, since)
    assert {each["id"] for each in owner.company()["members"]} == {owner.id, earlier.id}


def test_a_thief_hides_nobody_by_changing_the_rights_of_their_inviter(driver, owner):
    since = driver.now
    driver.after(hours=1)
    accomplice = owner.add("manager")
    driver.after(hours=1)
    accomplice.add()
    driver.after(hours=1)
    owner.do(members.change_rights, accomplice.id, "handler")
    owner.do(members.remove_invited_since, owner.account.subject, since)
    assert [each["id"] for each in owner.company()["members"]] == [owner.id]


def test_the_api_describes_what_identity_returns(owner):
    invitation, listed = owner.invite(new_id_number()), owner.do(queries.list_companies, has_register=True)
    rpc = FakeRpc(
        {
            "identity.list_companies": listed,
            "identity.get_company": owner.company(),
            "identity.invite_member": invitation,
            "identity.confirm_company": {"membership": None, "name": NAME},
            "identity.accept_membership": None,
            "identity.end_membership": None,
        }
    )
    api, own = Person(make_gateway_client(rpc), Description(api_document())), f"/memberships/{owner.id}"
    assert (api.get("/memberships"), api.get(own)) == (listed, owner.company())
    assert api.post(f"{own}/invitations", person="13800138000", role="handler") == {"id": invitation}
    assert api.post("/companies/confirmations", credit_code="9", name=NAME, address="路")["membership"] is None
    assert api.send("POST", f"{own}/accept").status_code == api.send("DELETE", own).status_code == 204


def test_more_companies_and_members_take_no_more_statements(driver, owner):
    def count(tx):
        statements = []
        event.listen(tx.session, "before_cursor_execute", lambda *args: statements.append(args))
        queries.list_companies(tx, has_register=False)
        queries.get_company(tx, owner.id)
        queries.list_access_log(tx, owner.id)
        return len(statements)

    before = owner.do(count)
    for _ in range(3):
        owner.add()
        new_owner(driver).invite(owner.number)
        confirm(owner, owner.company()["credit_code"])
    assert owner.do(count) == before > 0
