"""Under an office's rule, an officer proposes a decision, a reviewer passes it, and a signer issues it."""

import copy
import json
import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta

import pytest

from onehall.contracts.errors import SIGNATURE, ActionNotAllowed, CaseChanged, InvalidInput, NotFound, NotPermitted
from onehall.contracts.files import RESULT_DOCUMENT
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.signing.rule import Level
from services.cases.documents.results import composition
from tests.support.cases import erasures
from tests.support.cases.asked_approval import EVERYTHING
from tests.support.cases.driver import CLERK
from tests.support.cases.joint import CARD, OFFICERS, REGISTRATION, Birth
from tests.support.cases.proposals import colleague, pass_on, propose, read_signing, send_back, sign
from tests.support.cases.result_drafts import SUPERVISOR, Office, service
from tests.support.cases.signing_rules import no_rules_left, set_rule  # noqa: F401
from tests.support.checks.sql_counter import counting

STALL = {"code": "signed-stall", "name": "摊点证", "form": "certificate", "electronic": True, "valid_months": 12}
STALL |= {"fields": ["full_name", "id_number", "place"]}
ASKS = {"摊点": {"place": "经营地点"}}
UNDATED = {name: value for name, value in STALL.items() if name != "valid_months"} | {"code": "undated"}


def make_numbered():
    result = STALL | {"code": "numbered", "asks": {"serial": "编号"}}
    description = copy.deepcopy(service("numbered", kind="licence", asks=ASKS, result=result).description)
    description["result"]["granted"]["properties"]["serial"]["x-number"] = "S{year}-{count:4}"
    description["result"]["granted"]["required"] = []
    return ServiceItem(description)


ITEMS = [
    service("signed-aid", kind="benefit", generated=True),
    service("signed-issue", kind="licence", asks=ASKS, result=STALL | {"effect": "issues"}),
    service("signed-change", kind="licence", asks=ASKS, result=STALL | {"effect": "replaces"}),
    service("undated", kind="licence", asks=ASKS, result=UNDATED),
    service("replacing", kind="licence", asks=ASKS, result=STALL | {"code": "only", "replaces_by": ["id_number"]}),
    make_numbered(),
]
PAYMENT = {"payment": {"amount": "800", "period": "once"}, "concerns_nobody": True}
REVIEWER, SIGNER, DEPUTY, OTHER = (colleague(SUPERVISOR, name) for name in ("rui", "qian", "fu", "other"))
DAY = timedelta(days=1)


class SigningOffice(Office):
    def choose(self, level, signers=(SIGNER, DEPUTY), reviewers=(REVIEWER,)):
        set_rule(self.database, level, signers=signers, reviewers=reviewers, department=SUPERVISOR.department)

    def licence(self, item="signed-issue", **answers):
        self.become("陈大山")
        return self.apply(item, **{"place": "北街5号"} | answers)

    def propose(self, number, action="accept_and_approve", confirmed=(), **edits):
        draft = self.draft(number)
        result = {"digest": draft["digest"], **edits}
        return propose(self, number, action, result=result, confirmed=[*draft["notes"], *confirmed])

    def attach(self, number):
        return self.upload({"result": number}, RESULT_DOCUMENT, SUPERVISOR)

    def status(self, number):
        return self.call("get_case", number)["status"]

    def shown(self, number):
        return read_signing(self, number, SIGNER)["proposal"]["decision"]

    def assert_issued_as(self, number, shown):
        issued = self.call("download_result", number, "zh-Hans")
        assert {name: issued[name] for name in shown["result"]} == shown["result"]

    def notices(self, number):
        """Return the type and the recipient of each notice about a proposal."""
        events = [json.loads(row) for row in self.sql("SELECT body FROM outbox ORDER BY id")]
        return [
            (event["type"].rpartition(".")[2], event["data"]["account"])
            for event in events
            if "work." in event["type"] and event["data"].get("number") == number
        ]


@pytest.fixture
def office(cases_database):
    office = SigningOffice(cases_database, ITEMS)
    office.choose(Level.SIGNED)
    return office


def assert_void(office, number, proposal, cause):
    assert sign(office, number, proposal, SIGNER) == {"number": number, "outcome": "void", "cause": cause}
    assert office.sql("SELECT id FROM results WHERE number = :number", number=number) == []
    signing = read_signing(office, number)
    assert signing["proposal"] is None
    assert (signing["earlier"][-1]["outcome"], signing["earlier"][-1]["cause"]) == ("void", cause)


@pytest.mark.parametrize("kind", ["licence", "payment", "refusal"])
def test_three_people_issue_what_the_signer_has_read(office, kind):
    office.choose(Level.REVIEWED)
    if kind == "payment":
        number = office.apply("signed-aid")
        proposal = office.propose(number, **PAYMENT)
    elif kind == "licence":
        number = office.licence()
        proposal = office.propose(number, granted_line="限白天")
    else:
        number = office.licence()
        proposal = propose(office, number, "accept_and_refuse", note="地点不符")
    with pytest.raises(ActionNotAllowed):
        sign(office, number, proposal, SIGNER)
    assert pass_on(office, number, proposal, REVIEWER, "同意")["outcome"] == "passed"
    assert office.status(number) == "accepted"

    waiting = read_signing(office, number, SIGNER)["proposal"]
    assert (waiting["proposed"]["name"], waiting["reviewed"]["name"]) == ("eve", "rui")
    assert (waiting["reviewed"]["note"], waiting["may_sign"], waiting["may_pass"]) == ("同意", True, False)
    expected = {"licence": "限白天", "payment": "800.00", "refusal": "地点不符"}[kind]
    assert expected in json.dumps(waiting["decision"]["result"], ensure_ascii=False)
    assert sign(office, number, proposal, SIGNER)["outcome"] == "signed"

    office.assert_issued_as(number, waiting["decision"])
    assert office.sql(
        "SELECT actor_subject FROM case_history WHERE number = :n AND event = 'case.closed'", n=number
    ) == ["qian"]
    assert office.notices(number) == [
        ("review-wanted", "rui"),
        ("signature-wanted", "fu"),
        ("signature-wanted", "qian"),
    ]


def test_the_next_day_moves_only_the_days_that_count_from_the_issue(office):
    number = office.licence()
    proposal = office.propose(number)
    assert office.shown(number)["result"]["valid_until"] == "2027-03-02"
    office.now += DAY
    shown = office.shown(number)
    assert (shown["result"]["valid_until"], shown["valid_months"]) == ("2027-03-03", 12)
    assert sign(office, number, proposal, SIGNER)["outcome"] == "signed"
    office.assert_issued_as(number, shown)


def test_a_last_day_that_only_equals_a_counted_one_stays(office):
    first = office.licence()
    sign(office, first, office.propose(first), SIGNER)
    number = office.apply("signed-change", first, place="南街1号")
    proposal = office.propose(number, checked=True)
    office.now += DAY
    shown = office.shown(number)
    assert (shown["result"]["valid_until"], shown["valid_months"]) == ("2027-03-02", None)
    assert sign(office, number, proposal, SIGNER)["outcome"] == "signed"
    office.assert_issued_as(number, shown)


@pytest.mark.parametrize("action", ["approve", "refuse", "accept_and_approve", "accept_and_refuse"])
@pytest.mark.parametrize("actor", [SUPERVISOR, SIGNER, replace(SIGNER, client="a-program")])
def test_nobody_decides_alone(office, action, actor):
    number = office.licence()
    if not action.startswith("accept"):
        office.act(number, "accept")
    before = office.status(number)
    with pytest.raises(NotPermitted) as refused:
        office.act(number, action, actor)
    assert refused.value.args[1] == SIGNATURE
    assert office.status(number) == before


def test_nobody_acts_twice_and_whoever_has_accepted_only_proposes(office):
    everybody = (SUPERVISOR, REVIEWER, SIGNER, DEPUTY)
    office.choose(Level.REVIEWED, signers=everybody, reviewers=everybody)
    number = office.licence()
    office.act(number, "accept", DEPUTY)
    proposal = office.propose(number, "approve")
    for actor in (SUPERVISOR, DEPUTY, OTHER):
        with pytest.raises(NotPermitted):
            pass_on(office, number, proposal, actor)
    pass_on(office, number, proposal, REVIEWER)
    for actor in (SUPERVISOR, DEPUTY, REVIEWER, OTHER):
        with pytest.raises(NotPermitted):
            sign(office, number, proposal, actor)
        with pytest.raises(NotPermitted):
            send_back(office, number, proposal, actor)
    with pytest.raises(NotFound):
        sign(office, number, proposal, replace(SIGNER, department="civil-affairs"))
    with pytest.raises(NotPermitted):
        sign(office, number, proposal, office.citizen)
    assert sign(office, number, proposal, SIGNER)["outcome"] == "signed"


def test_supervisors_learn_that_nobody_is_eligible(office):
    office.choose(Level.SIGNED, signers=[SUPERVISOR])
    number = office.licence()
    office.propose(number)
    assert read_signing(office, number)["eligible"] == []
    assert office.notices(number) == [("signer-lacking", "-")]


def test_an_office_without_a_rule_has_no_proposals(office):
    office.choose(Level.ALONE)
    number = office.licence()
    assert "signing" not in office.read_case(number)
    with pytest.raises(ActionNotAllowed):
        office.propose(number)
    assert office.approve(number) == {}


def test_a_proposal_is_checked_like_the_decision(office):
    number = office.apply("signed-aid")
    with pytest.raises(InvalidInput, match="amountOrNoSum"):
        office.given(supplies=()).propose(number)
    with pytest.raises(InvalidInput, match="dryRun"):
        propose(office.given(supplies=EVERYTHING), number, dry_run=True)
    assert office.status(number) == "submitted"
    office.act(number, "accept")
    with pytest.raises(CaseChanged):
        propose(office, number, "refuse", versions=[1])
    with pytest.raises(InvalidInput, match="/note"):
        propose(office, number, "refuse", note=None)


def test_a_second_press_changes_nothing_and_another_proposal_is_refused(office):
    office.choose(Level.REVIEWED)
    number = office.licence()
    proposal = propose(office, number, "accept_and_refuse", versions=[1])
    assert propose(office, number, "accept_and_refuse", versions=[1]) == proposal
    with pytest.raises(ActionNotAllowed):
        propose(office, number, "refuse", note="another reason")
    file = office.read_case(number)
    assert {"approve", "refuse"}.isdisjoint(file["actions"])
    assert (file["decisions"], file["assigned"]) == ([], "me")
    assert [pass_on(office, number, proposal, REVIEWER)["outcome"] for _ in range(2)] == ["passed"] * 2
    assert [sign(office, number, proposal, SIGNER)["outcome"] for _ in range(2)] == ["signed"] * 2
    assert len(office.notices(number)) == 3


def test_a_returned_proposal_begins_again_at_the_first_level(office):
    office.choose(Level.REVIEWED)
    number = office.licence()
    entries = {"digest": "", "inputs": {"result.granted_line": {"texts": ["限白天"], "replaces": ""}}, "ticks": []}
    office.call("save_result_entries", number, entries, 1, actor=SUPERVISOR)
    first = office.propose(number, granted_line="限白天")
    pass_on(office, number, first, REVIEWER)
    with pytest.raises(InvalidInput):
        send_back(office, number, first, SIGNER, " ")
    send_back(office, number, first, SIGNER, "请核实地点")

    file = office.read_case(number)
    assert file["signing"]["earlier"][0]["ended"]["note"] == "请核实地点"
    assert file["result_entries"] == entries
    assert office.notices(number)[-1] == ("proposal-returned", "eve")
    second = office.propose(number, "approve")
    assert read_signing(office, number)["proposal"]["waits_for"] == "reviewer"
    pass_on(office, number, second, REVIEWER)
    with pytest.raises(ActionNotAllowed):
        sign(office, number, first, SIGNER)


def test_only_whoever_has_the_case_withdraws_its_proposal(office):
    number = office.licence()
    proposal = office.propose(number)
    with pytest.raises(NotPermitted):
        office.call("withdraw_proposal", number, proposal, actor=OTHER)
    office.call("withdraw_proposal", number, proposal, actor=SUPERVISOR)
    with pytest.raises(ActionNotAllowed):
        sign(office, number, proposal, SIGNER)
    assert "approve" in office.read_case(number)["actions"]


def test_the_applicant_sees_only_an_accepted_case(office):
    number = office.licence()
    proposal = propose(office, number, "accept_and_refuse", note="地点不符")
    before = office.read_case(number, office.citizen)
    send_back(office, number, proposal, SIGNER, "理由不足")
    assert office.read_case(number, office.citizen) == before
    assert [entry["event"] for entry in before["history"]] == ["case.submitted", "case.accepted", "case.assigned"]
    assert "signing" not in before
    assert "signing" not in office.read_case(number, CLERK)
    events = office.sql("SELECT body FROM outbox WHERE subject = :number", number=number)
    for text in (json.dumps([before["case"], before["history"]], ensure_ascii=False), *events):
        assert not any(word in text for word in ("refused", "propos", "地点不符", "理由不足"))


def snapshot(office):
    """Return a hash of each table."""
    tables = office.sql("SELECT tablename FROM pg_tables WHERE schemaname = 'public'")
    query = "SELECT md5(coalesce(string_agg(CAST(t AS text), '' ORDER BY CAST(t AS text)), '')) FROM {} AS t"
    return {table: office.sql(query.format(table)) for table in tables}


def test_nothing_of_a_rehearsal_survives(office):
    office.choose(Level.REVIEWED)
    number = office.licence("numbered")
    office.act(number, "accept")
    office.act(number, "claim")
    office.attach(number)
    before = snapshot(office)
    last_event = max(office.sql("SELECT id FROM outbox"))
    pass_on(office, number, office.propose(number, "approve"), REVIEWER)
    after = snapshot(office)
    changed = {table for table in before if before[table] != after[table] and not table.startswith("outbox")}
    # the officer's page saves their name, and that its access was logged
    assert changed <= {"proposals", "cases", "case_staff", "recently"}
    assert office.status(number) == "accepted"
    types = office.sql("SELECT DISTINCT routing_key FROM outbox WHERE id > :last", last=last_event)
    assert not [name for name in types if name.startswith(("case.", "result."))]


def test_a_returned_proposal_uses_no_number(office):
    def issue(number):
        proposal = office.propose(number)
        assert [title["zh-Hans"] for title in office.shown(number)["numbered"]] == ["编号"]
        sign(office, number, proposal, SIGNER)
        return int(office.rows(number)["编号"][-4:])

    first = issue(office.licence("numbered"))
    returned = office.licence("numbered")
    send_back(office, returned, office.propose(returned), SIGNER)
    assert issue(office.licence("numbered")) == first + 1


def test_a_correction_voids_a_proposal(office):
    number = office.licence()
    proposal = office.propose(number)
    office.act(number, "request_correction", missing=[{"field": "place"}])
    assert read_signing(office, number)["proposal"] is None
    office.act(number, "correct", office.citizen, form=office.call("get_case", number)["form"] | {"place": "南街"})
    assert_void(office, number, proposal, "case-changed")


def test_the_applicants_withdrawal_voids_a_proposal(office):
    number = office.licence()
    proposal = office.propose(number)
    office.act(number, "withdraw", office.citizen)
    assert_void(office, number, proposal, "case-changed")


def test_the_clock_and_an_assignment_void_nothing(office):
    number = office.licence()
    proposal = office.propose(number)
    office.act(number, "release")
    office.act(number, "claim", OTHER)
    office.now += 9 * DAY
    office.pass_time()
    assert "case.overdue" in [entry["event"] for entry in office.history(number)]
    assert sign(office, number, proposal, SIGNER)["outcome"] == "signed"


@pytest.mark.parametrize("had_file", [True, False])
def test_a_replaced_or_added_file_voids_a_proposal(office, had_file):
    number = office.licence()
    if had_file:
        office.attach(number)
    proposal = office.propose(number)
    office.attach(number)
    assert_void(office, number, proposal, "files-changed")
    assert office.notices(number)[-1] == ("proposal-void", "eve")


def test_the_offices_file_is_issued_as_it_was_shown(office):
    number = office.licence()
    file = office.attach(number)
    proposal = office.propose(number, shown_file="")
    shown = office.shown(number)
    assert shown["file"]["id"] == file
    assert sign(office, number, proposal, SIGNER)["outcome"] == "signed"
    office.assert_issued_as(number, shown)


@pytest.mark.parametrize("is_confirmed_ahead", [False, True])
def test_a_siblings_payment_voids_a_proposal(office, is_confirmed_ahead):
    number, sibling = office.apply("signed-aid"), office.apply("signed-aid")
    ahead = [f"granted-before:{sibling}"] if is_confirmed_ahead else []
    confirming = office.given(supplies=EVERYTHING)
    proposal = office.propose(number, confirmed=[*ahead, f"repeat:{sibling}"], **PAYMENT)
    paid = office.propose(sibling, confirmed=[f"repeat:{number}"], **PAYMENT)
    assert sign(office, sibling, paid, SIGNER)["outcome"] == "signed"
    assert_void(office, number, proposal, "new-warning")

    again = propose(confirming, number, "approve", result={"digest": office.draft(number)["digest"], **PAYMENT})
    assert any(warning.endswith(sibling) for warning in office.shown(number)["warnings"])
    assert sign(office, number, again, SIGNER)["outcome"] == "signed"


def test_a_reviewer_passes_no_outdated_proposal(office):
    office.choose(Level.REVIEWED)
    number = office.licence("undated")
    proposal = office.propose(number, valid_until="2026-03-03")
    office.now += 2 * DAY
    assert pass_on(office, number, proposal, REVIEWER)["cause"] == "check-failed"
    assert office.notices(number)[-1] == ("proposal-void", "eve")


def test_a_new_certificate_that_the_result_would_replace_voids_a_proposal(office):
    earlier = office.licence("replacing")
    number = office.apply("replacing", place="南街1号")
    proposal = office.propose(number)
    assert sign(office, earlier, office.propose(earlier), SIGNER)["outcome"] == "signed"
    assert sign(office, number, proposal, SIGNER)["cause"] in ("result-changed", "new-warning")


def test_a_renamed_authority_voids_a_proposal(office, monkeypatch):
    number = office.licence()
    proposal = office.propose(number)
    monkeypatch.setattr(composition, "name_on_results", lambda *_: {"zh-Hans": "行政审批局"})
    assert_void(office, number, proposal, "result-changed")


def test_a_lost_key_voids_a_proposal_and_the_case_still_opens(office):
    number = office.licence()
    proposal = office.propose(number)
    office.sql("UPDATE proposals SET content = overlay(content PLACING 'xxxx' FROM 60) WHERE id = :id", id=proposal)
    assert office.shown(number) is None
    assert_void(office, number, proposal, "check-failed")


def test_a_raised_level_voids_a_proposal(office):
    number = office.licence()
    proposal = office.propose(number)
    office.choose(Level.REVIEWED)
    assert_void(office, number, proposal, "level-raised")


def test_two_simultaneous_signatures_issue_once(office):
    number = office.licence()
    proposal = office.propose(number)
    together = threading.Barrier(2)

    def press(signer):
        together.wait()
        try:
            return sign(office, number, proposal, signer)["outcome"]
        except ActionNotAllowed:
            return "refused"

    with ThreadPoolExecutor(2) as pool:
        assert sorted(pool.map(press, (SIGNER, DEPUTY))) == ["refused", "signed"]
    assert len(office.sql("SELECT id FROM results WHERE number = :number", number=number)) == 1


def test_several_are_signed_each_by_itself(office):
    signer = colleague(SUPERVISOR, str(uuid.uuid4()))
    # other tests have left theirs, which the new signer could sign, too
    office.sql("UPDATE proposals SET excluded = array_append(excluded, :signer)", signer=signer.subject)
    office.choose(Level.SIGNED, signers=[signer])
    plain, outdated, withdrawn, refused = (office.licence() for _ in range(4))
    ids = {number: office.propose(number) for number in (plain, outdated, withdrawn)}
    ids[refused] = propose(office, refused, "accept_and_refuse")

    listed = office.call("list_proposals_to_sign", actor=signer)
    assert [row["case"]["number"] for row in listed["items"]] == [plain, outdated, withdrawn]
    assert [row["proposal"]["id"] for row in listed["single"]] == [ids[refused]]
    assert office.call("list_proposals_to_sign", actor=OTHER)["items"] == []
    with pytest.raises(NotPermitted):
        office.call("list_proposals_to_sign")

    office.attach(outdated)
    office.call("withdraw_proposal", withdrawn, ids[withdrawn], actor=SUPERVISOR)
    chosen = [{"number": number, "id": ids[number]} for number in (outdated, withdrawn, refused, plain)]
    with pytest.raises(InvalidInput):
        office.call("sign_proposals", chosen * 6, actor=signer)
    outcomes = office.call("sign_proposals", chosen, actor=signer)["items"]
    assert [row["outcome"] for row in outcomes] == ["void", "gone", "single", "signed"]


def test_the_list_to_sign_has_no_query_per_row(office):
    signer = colleague(SUPERVISOR, str(uuid.uuid4()))
    office.sql("UPDATE proposals SET excluded = array_append(excluded, :signer)", signer=signer.subject)
    office.choose(Level.SIGNED, signers=[signer])

    def count(rows):
        office.call("list_proposals_to_sign", actor=signer)
        with counting(office.database) as statements:
            assert len(office.call("list_proposals_to_sign", actor=signer)["items"]) == rows
        return len(statements)

    office.propose(office.licence())
    with_one = count(1)
    for _ in range(4):
        office.propose(office.licence())
    assert count(5) == with_one


def test_an_erasure_clears_proposals(office):
    number = office.licence()
    office.call("add_note", number, "邻居的电话", actor=SUPERVISOR)
    send_back(office, number, office.propose(number), SIGNER, "邻居的电话")
    proposal = office.propose(number, "approve")
    erasures.erase(office, number, erasures.find_key(office, number, "邻居的电话"))
    assert office.sql("SELECT content FROM proposals WHERE number = :number", number=number) == [None, None]
    assert_void(office, number, proposal, "erased")


def test_dependent_parts_begin_at_the_signature(cases_database):
    officer = OFFICERS["civil-affairs"]
    signer = colleague(officer, "qian")
    set_rule(cases_database, signers=[signer], services={REGISTRATION: Level.SIGNED})
    birth = Birth(cases_database).given(supplies=EVERYTHING)
    birth.file()
    number = birth.parts()[REGISTRATION]["number"]
    birth.act(number, "accept", officer)
    before = birth.states()
    proposal = propose(birth, number, "approve", officer)
    assert birth.states() == before
    assert sign(birth, number, proposal, signer)["outcome"] == "signed"
    assert birth.states()[CARD] != before[CARD]
