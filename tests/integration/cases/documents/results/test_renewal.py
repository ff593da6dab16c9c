"""The certificates that somebody has, over a real PostgreSQL: who may renew them and when, and what prevents a new
application."""

from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, date, datetime, timedelta

import pytest

from onehall.contracts.actors import Actor, Mandate
from onehall.contracts.errors import VERIFIED_IDENTITY, ActionNotAllowed, InvalidInput, NotFound, NotPermitted
from services.cases.catalogue.yaml_loader import shipped
from services.cases.documents.results import queries
from services.cases.documents.results.commands import revoke_result
from services.cases.filing.drafts import commands as draft_commands
from services.cases.filing.drafts import queries as drafts
from services.cases.filing.drafts import renewal
from tests.support.cases.driver import CLERK, NOW, OFFICER, Driver
from tests.support.cases.places import read_places
from tests.support.cases.start_page import get_start
from tests.support.cases.transactions import opened

CATALOGUE = shipped()
PERMIT = CATALOGUE.get("residence-permit").description
ENDS = date(2027, 3, 2)
IN_TIME = datetime(2027, 2, 1, 2, 0, tzinfo=UTC)
"""A time at which the permit can be renewed, because it is within the last thirty days before it expires."""


class Holder(Driver):
    """A citizen who has certificates. Their account has the same data as the examples of the items, but a new phone
    number."""

    def __init__(self, database):
        super().__init__(database)
        self.known_facts = {
            "name": PERMIT["example"]["full_name"],
            "documents": [["id_number", PERMIT["example"]["id_number"]]],
            "phone": "+8613900000001",
        }

    def granted(self, item="residence-permit", **answers):
        number = self.file(item, **answers)
        self.act(number, "accept", CLERK)
        self.approve_anyway(number)
        return number

    def ask(self, query, *args, actor=None, at=IN_TIME, **more):
        with opened(self.database, actor=actor or self.citizen, now=at, **more) as tx:
            return query(tx, *args)

    def renew(self, number, **more):
        return self.ask(renewal.renew_certificate, f"{number}-1", self.known_facts, **more)

    def draft(self, draft):
        return self.ask(drafts.get_draft, draft)["draft"]

    def start(self, item="residence-permit", at=NOW, actor=None, **answers):
        return self.ask(get_start, item, self.known_facts, answers, at=at, actor=actor)


@pytest.fixture
def holder(cases_database):
    return Holder(cases_database)


def test_a_renewal_and_its_draft_say_at_once_that_a_verified_identity_is_demanded(holder):
    number = holder.granted()
    holder.known_facts |= {"verification": None}
    with pytest.raises(NotPermitted, match=VERIFIED_IDENTITY):
        holder.renew(number, verified_identity="required")
    draft = holder.renew(number)["draft"]
    for choice in ("required", "optional"):
        found = holder.ask(drafts.get_draft, draft, verified_identity=choice)
        assert found["needs_verified_identity"] is (choice == "required")


def test_a_renewal_has_all_the_answers_and_the_new_phone_of_the_account(holder):
    begun = holder.renew(holder.granted())
    assert begun["case"] is None
    draft = holder.draft(begun["draft"])
    assert draft["item"] == "residence-permit"
    assert draft["form"] == PERMIT["example"] | {"telephone": "13900000001"}
    sources = draft["sources"]
    assert (sources["telephone"], sources["current_address"], sources["ground"]) == ("account", "certificate", "case")


def test_a_parents_certificate_keeps_the_parents_name(holder):
    begun = holder.renew(holder.granted(full_name="张建国", id_number="110105194901010013"))
    form = holder.draft(begun["draft"])["form"]
    assert (form["full_name"], form["telephone"]) == ("张建国", PERMIT["example"]["telephone"])


def test_who_has_no_account_begins_and_renews_with_the_earlier_answers(holder):
    holder.known_facts = None
    assert [each["field"] for each in holder.start()["questions"]] == ["lived_here_since"]
    assert holder.draft(holder.renew(holder.granted())["draft"])["form"]["telephone"] == PERMIT["example"]["telephone"]


def test_concurrent_renewals_create_one_draft(holder):
    number = holder.granted()
    with ThreadPoolExecutor(4) as pool:
        begun = list(pool.map(lambda _: holder.renew(number), range(4)))
    assert len({each["draft"] for each in begun}) == 1
    assert len(holder.ask(drafts.list_drafts, None)["items"]) == 1


def test_the_button_continues_the_draft_for_the_same_person_that_was_begun_at_the_service(holder):
    number = holder.granted()
    own = {name: PERMIT["example"][name] for name in ("full_name", "id_number")}
    draft = holder.begin("residence-permit", at=IN_TIME, **own)
    holder.begin("residence-permit", at=IN_TIME, full_name="张建国", id_number="110105194901010013")
    assert holder.renew(number)["draft"] == draft
    assert holder.draft(draft)["form"]["current_address"] == PERMIT["example"]["current_address"]


def test_applying_again_too_early_says_from_when_the_certificate_can_be_renewed(holder):
    number = holder.granted(full_name="张建国", id_number="110105194901010013")
    (existing,) = holder.start()["existing"]
    assert existing["too_early_until"] == holder.call("get_certificate", f"{number}-1")["renewable_from"]


def test_what_was_changed_in_the_draft_stays_when_the_button_is_pressed_again(holder):
    number = holder.granted()
    draft = holder.renew(number)["draft"]
    holder.ask(draft_commands.save_draft, draft, None, {"current_address": "四川省广安市广安区新街1号"}, 1)
    assert holder.renew(number)["draft"] == draft
    assert holder.draft(draft)["form"]["current_address"] == "四川省广安市广安区新街1号"


def test_a_renewal_that_was_filed_leads_to_its_case_and_after_a_refusal_to_a_new_draft(holder):
    number = holder.granted()
    draft = holder.renew(number)["draft"]
    filed = holder.file(at=IN_TIME, key=draft)
    assert holder.renew(number) == {"draft": None, "case": filed, "files": []}
    holder.act(filed, "accept", CLERK, at=IN_TIME)
    holder.act(filed, "refuse", at=IN_TIME)
    again = holder.renew(number)
    assert again["case"] is None
    assert again["draft"] != draft


def test_a_permit_that_is_valid_again_can_be_renewed_again(holder):
    number = holder.granted()
    draft = holder.renew(number)["draft"]
    renewed = holder.file(at=IN_TIME, key=draft)
    holder.act(renewed, "accept", CLERK, at=IN_TIME)
    holder.approve_anyway(renewed, at=IN_TIME)
    supervisor = Actor(subject="mei", client="web", roles=("officer", "supervisor"), department="civil-affairs")
    holder.ask(revoke_result, renewed, "error", "because", actor=supervisor)
    again = holder.renew(number)
    assert again["case"] is None, "the certificate of that case was taken back"
    assert again["draft"] != draft


@pytest.mark.parametrize(
    ("at", "is_time"),
    [(ENDS - timedelta(days=31), False), (ENDS - timedelta(days=30), True), (ENDS + timedelta(days=10), True)],
)
def test_it_may_be_renewed_from_the_day_of_the_reminder_on(holder, at, is_time):
    number, moment = holder.granted(), datetime(at.year, at.month, at.day, 2, tzinfo=UTC)
    shown = holder.ask(queries.get_certificate, f"{number}-1", at=moment)
    assert (shown["renewable_from"], shown["may_renew"]) == ((ENDS - timedelta(days=30)).isoformat(), is_time)
    if is_time:
        assert holder.renew(number, at=moment)["draft"]
    else:
        with pytest.raises(ActionNotAllowed):
            holder.renew(number, at=moment)


def test_only_the_holder_sees_and_renews_a_certificate(holder, cases_database):
    number = holder.granted()
    stranger = Holder(cases_database)
    for actor, error in (
        (stranger.citizen, NotFound),
        (OFFICER, NotFound),
        (Actor(subject=holder.citizen.subject, client="web", act="bob", mandate=Mandate("m1")), NotPermitted),
    ):
        with pytest.raises(error):
            holder.renew(number, actor=actor)
        with pytest.raises(error):
            holder.ask(queries.get_certificate, f"{number}-1", actor=actor)


@pytest.mark.parametrize("number", ["", "-", "x-1", "202603020000000018", "202603020000000018-٣"])
def test_an_invalid_certificate_number_is_not_found(holder, number):
    with pytest.raises(NotFound):
        holder.ask(queries.get_certificate, number)


def test_a_result_on_paper_waits_at_the_hall_until_it_is_fetched(holder):
    def waiting():
        return holder.ask(queries.list_certificates, None, None, at=NOW, places=read_places())["to_fetch"]

    number = holder.granted("birth-registration")
    [shown] = waiting()
    assert shown["case"] == number
    assert [hall["code"] for hall in shown["halls"]] == ["civic-centre"]
    assert all(shown["halls"][0][part] for part in ("address", "phone", "hours"))
    holder.act(number, "deliver", CLERK, details={"way": "counter"})
    assert waiting() == []


def test_too_short_a_residence_shows_the_date_of_eligibility(holder):
    assert [each["field"] for each in holder.start()["questions"]] == ["lived_here_since"]
    assert holder.start()["hindrances"] == []
    start = holder.start(lived_here_since="2026-02-11")
    [hindrance] = start["hindrances"]
    assert (hindrance["reason"], hindrance["starts"]) == ("too-early", "2026-08-11")
    assert start["questions"][0]["value"] == "2026-02-11"
    assert holder.start(lived_here_since="2025年1月1日")["hindrances"] == []


def test_an_invalid_date_is_refused(holder):
    with pytest.raises(InvalidInput) as refused:
        holder.start(lived_here_since="soon")
    assert [error["pointer"] for error in refused.value.faults] == ["/form/lived_here_since"]


def test_who_moves_in_later_reads_from_when_on_they_can_apply(holder):
    [hindrance] = holder.start(lived_here_since="2027-01-01")["hindrances"]
    assert (hindrance["reason"], hindrance["starts"]) == ("too-early", "2027-07-01")


def test_the_age_is_known_from_the_identity_document(holder):
    assert holder.start("elderly-card")["hindrances"] == []
    holder.known_facts["documents"] = [["id_number", "110105199003071036"]]
    [hindrance] = holder.start("elderly-card")["hindrances"]
    assert (hindrance["reason"], hindrance["starts"]) == ("too-early", "2050-03-07")


def test_who_holds_a_permit_is_led_to_it_and_near_its_end_to_the_renewal(holder):
    number = holder.granted()
    for at, may_renew in ((NOW, False), (IN_TIME, True)):
        [hindrance] = holder.start(at=at)["hindrances"]
        assert hindrance["reason"] == "held"
        assert hindrance["certificate"] == {
            "number": f"{number}-1",
            "case": number,
            "valid_until": ENDS.isoformat(),
            "may_renew": may_renew,
            "too_early_until": None if may_renew else "2027-01-31",
        }
    assert holder.start(at=datetime(2027, 3, 4, tzinfo=UTC))["hindrances"] == []


def test_the_permit_of_ones_mother_hinders_nobody(holder):
    holder.granted(full_name="李梅", id_number="110105194901010021")
    assert holder.start()["hindrances"] == []
