from dataclasses import replace
from datetime import UTC, date, datetime, timedelta

import pytest
from hypothesis import example, given, settings
from hypothesis import strategies as st

from onehall.contracts.actors import SYSTEM, Actor
from onehall.contracts.errors import (
    ActionNotAllowed,
    CaseChanged,
    CorrectionAlreadyRequested,
    InvalidInput,
    NotFound,
    NotPermitted,
    ServiceError,
    VersionNeeded,
)
from services.cases.catalogue.yaml_loader import shipped
from services.cases.rules.workflow import actions, automatic_changes, roles
from services.cases.rules.workflow.action_context import Details, Missing, Paper
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.procedure import Procedure
from services.cases.rules.workflow.states import BEFORE_CORRECTION, OPEN, RUNNING, SAME, STATUSES, TRANSITIONS
from tests.support.cases.domain import AT, create_case

CATALOGUE = shipped()
LATER = datetime(2026, 3, 3, 1, 30, tzinfo=UTC)

CITIZEN = Actor(subject="alice", client="web", scopes=("cases",))
STRANGER = Actor(subject="bob", client="web", scopes=("cases",))
CLERK = Actor(subject="carol", client="hall", channel="hall", roles=("clerk",))
FAR_CLERK = Actor(subject="fay", client="hall", channel="hall", roles=("clerk",), hall="far")
OFFICER = Actor(subject="dan", client="web", roles=("officer",), department="civil-affairs")
FOREIGN_OFFICER = Actor(subject="eve", client="web", roles=("officer",), department="market-regulation")
API_CLIENT = Actor(subject="dept-x", client="dept-x", department="civil-affairs", scopes=("cases",))
FOREIGN_API_CLIENT = Actor(subject="dept-y", client="dept-y", department="market-regulation", scopes=("cases",))
UNSCOPED_API_CLIENT = Actor(subject="dept-x", client="dept-x", department="civil-affairs")
ANONYMOUS = Actor(subject="", client="")
ACTORS = (
    CITIZEN,
    STRANGER,
    CLERK,
    FAR_CLERK,
    OFFICER,
    FOREIGN_OFFICER,
    API_CLIENT,
    FOREIGN_API_CLIENT,
    UNSCOPED_API_CLIENT,
    ANONYMOUS,
)


PROCEDURE = Procedure.of(CATALOGUE.get("elderly-card").description | {"steps": [
    {"code": "apply", "role": "applicant", "next": ["accept"]},
    {"code": "accept", "role": "clerk", "next": ["correct", "examine"]},
    {"code": "correct", "role": "applicant", "next": ["accept"]},
    {"code": "examine", "role": "officer", "next": ["sign", "refuse"], "delegates": ["market-regulation"]},
    {"code": "sign", "role": "officer", "next": ["examine", "issue", "refuse"]},
    {"code": "issue", "role": "platform", "next": []},
    {"code": "refuse", "role": "officer", "next": []},
]})  # fmt: skip
"""A procedure in which officers do two steps, one after another. They may pass the first one to another department."""

DETAILS = {
    "accept_provisionally": Details(missing=(Missing(document="photo"),)),
    "suspend": Details(reason="hearing"),
    "finish_step": Details(to=None),
    "return_to_step": Details(to=PROCEDURE.after_acceptance.code),
    "delegate": Details(to="market-regulation"),
    "assign": Details(to="erin"),
    "deliver": Details(way="post"),
    "transfer": Details(to="market-regulation", region="511603"),
    "pass_on": Details(papers=(Paper("photo", "original"),)),
}


def act(case, actor, action, note="because", procedure=None, versions="*"):
    details = DETAILS.get(action, Details())
    return actions.act(
        case, actor, action, at=LATER, note=note, details=details, versions=versions, procedure=procedure
    )


def create_case_in(status, before="accepted"):
    return create_case(
        status=status,
        status_before_correction=before if status == "correction_requested" else None,
        decision="approved" if status == "closed" else None,
        answer_by=LATER.date() if status in ("correction_requested", "provisionally_accepted") else None,
    )


@pytest.mark.parametrize(
    ("status", "actor", "action", "after", "events"),
    [
        ("submitted", CLERK, "accept", "accepted", ["case.accepted"]),
        ("submitted", OFFICER, "accept", "accepted", ["case.accepted"]),
        ("submitted", CLERK, "request_correction", "correction_requested", ["case.correction-requested"]),
        ("accepted", OFFICER, "request_correction", "correction_requested", ["case.correction-requested"]),
        ("correction_requested", CITIZEN, "correct", "accepted", ["case.corrected"]),
        ("accepted", OFFICER, "approve", "closed", ["case.approved", "case.closed"]),
        ("accepted", OFFICER, "refuse", "closed", ["case.refused", "case.closed"]),
        ("submitted", CITIZEN, "withdraw", "withdrawn", ["case.withdrawn"]),
        ("accepted", CITIZEN, "withdraw", "withdrawn", ["case.withdrawn"]),
        ("correction_requested", CITIZEN, "withdraw", "withdrawn", ["case.withdrawn"]),
        ("submitted", OFFICER, "not_accept", "not_accepted", ["case.not-accepted"]),
        ("provisionally_accepted", CITIZEN, "supply", "accepted", ["case.supplied"]),
        ("provisionally_accepted", OFFICER, "refuse", "closed", ["case.refused", "case.closed"]),
        ("accepted", OFFICER, "suspend", "suspended", ["case.suspended"]),
        ("suspended", OFFICER, "resume", "accepted", ["case.resumed"]),
        ("suspended", CITIZEN, "withdraw", "withdrawn", ["case.withdrawn"]),
        ("submitted", CLERK, "claim", "submitted", ["case.assigned"]),
        ("accepted", OFFICER, "assign", "accepted", ["case.assigned"]),
        ("closed", CLERK, "deliver", "closed", ["case.delivered"]),
        ("closed", OFFICER, "reopen", "accepted", ["case.reopened"]),
        ("not_accepted", OFFICER, "reopen", "submitted", ["case.reopened"]),
        ("lapsed", OFFICER, "reopen", "submitted", ["case.reopened"]),
    ],
)
def test_action_sets_the_status_and_emits_its_events(status, actor, action, after, events):
    change = act(create_case_in(status), actor, action)
    assert change.case.status == after
    assert [event.type for event in change.events] == events
    assert change.case.updated_at == LATER
    assert change.case.sequence == 1 + len(events)


def test_every_other_action_is_not_allowed():
    may = {"correct": CITIZEN, "withdraw": CITIZEN, "supply": CITIZEN}
    may["extend_limit"] = replace(OFFICER, roles=("officer", "supervisor"))
    for status in STATUSES:
        for action in ACTIONS:
            if (status, action) not in TRANSITIONS and action != "lapse":
                with pytest.raises(ActionNotAllowed) as refusal:
                    act(create_case_in(status), may.get(action, OFFICER), action)
                assert refusal.value.args == (action, status)


@pytest.mark.parametrize(("action", "decision"), [("approve", "approved"), ("refuse", "refused")])
def test_a_decision_closes_the_case(action, decision):
    change = act(create_case_in("accepted"), OFFICER, action)
    assert change.case.decision == decision
    assert change.events[1].decision == decision
    assert [sequence for sequence, _ in change.entries] == [2, 3]


@pytest.mark.parametrize("before", ["submitted", "accepted"])
def test_correct_returns_to_the_status_before(before):
    asked = act(create_case_in(before), CLERK, "request_correction").case
    assert asked.status_before_correction == before
    corrected = act(asked, CITIZEN, "correct").case
    assert (corrected.status, corrected.status_before_correction) == (before, None)


def test_another_department_may_do_nothing():
    with pytest.raises(NotFound):
        roles.require_visible(FOREIGN_OFFICER, create_case())
    for action in (*ACTIONS, "nonsense"):
        with pytest.raises(NotPermitted):
            act(create_case(), FOREIGN_OFFICER, action)
    assert actions.allowed_actions(FOREIGN_OFFICER, create_case()) == []


@pytest.mark.parametrize("actor", [STRANGER, FOREIGN_API_CLIENT, UNSCOPED_API_CLIENT, ANONYMOUS])
def test_case_is_not_found_for_unrelated_actors(actor):
    with pytest.raises(NotFound):
        roles.require_visible(actor, create_case())
    with pytest.raises(NotFound):
        act(create_case(), actor, "nonsense")
    assert actions.allowed_actions(actor, create_case()) == []


def test_a_clerk_acts_at_the_counter_whichever_client_they_use():
    clerk = replace(CLERK, client="web", channel="web", hall="civic-centre", region="511602")
    by = act(create_case(), clerk, "accept").actor
    assert (by.channel, by.counter) == ("hall", "civic-centre")
    own = act(create_case(applicant=clerk.subject), clerk, "withdraw").actor
    assert (own.role, own.channel) == ("citizen", "web"), "in cases of their own, clerks act as citizens"
    assert act(create_case(), replace(OFFICER, hall="civic-centre"), "accept").actor.channel == "web"


@pytest.mark.parametrize("actor", [CITIZEN, CLERK, OFFICER, API_CLIENT])
def test_a_case_is_visible_to_whom_it_concerns(actor):
    roles.require_visible(actor, create_case())


@pytest.mark.parametrize(
    ("actor", "action"),
    [
        (CITIZEN, "accept"),
        (CITIZEN, "approve"),
        (CLERK, "approve"),
        (CLERK, "refuse"),
        (CLERK, "withdraw"),
        (OFFICER, "correct"),
        (OFFICER, "withdraw"),
        (API_CLIENT, "accept"),
    ],
)
@pytest.mark.parametrize("status", STATUSES)
def test_permission_is_checked_before_the_status(status, actor, action):
    with pytest.raises(NotPermitted):
        act(create_case_in(status), actor, action)


def test_nobody_decides_on_a_case_of_their_own():
    own = create_case(applicant=OFFICER.subject, status="accepted")
    assert actions.allowed_actions(OFFICER, own) == ["withdraw"]
    with pytest.raises(NotPermitted):
        act(own, OFFICER, "approve")


def test_unknown_action_is_invalid_input():
    with pytest.raises(InvalidInput) as refusal:
        act(create_case(), CITIZEN, "eat")
    assert refusal.value.faults == [{"pointer": "/action", "rule": "enum", "value": list(ACTIONS)}]


@pytest.mark.parametrize(
    ("status", "actor", "action"),
    [("submitted", CLERK, "request_correction"), ("accepted", OFFICER, "refuse")],
)
def test_correction_request_and_refusal_require_a_note(status, actor, action):
    with pytest.raises(InvalidInput) as refusal:
        act(create_case_in(status), actor, action, note=None)
    assert refusal.value.faults == [{"pointer": "/note", "rule": "required", "value": True}]


def test_the_history_shows_the_role_acted_in():
    both = replace(OFFICER, roles=("clerk", "officer"), hall="civic-centre", region="511602")
    accepted = act(create_case_in("submitted"), both, "accept").actor
    assert (accepted.role, accepted.channel, accepted.counter) == ("officer", "web", None)
    assert act(create_case_in("submitted"), replace(both, channel="hall"), "accept").actor.role == "clerk"
    elsewhere = act(create_case_in("submitted"), replace(both, department="parks"), "accept").actor
    assert (elsewhere.role, elsewhere.counter) == ("clerk", "civic-centre")
    assert act(create_case_in("accepted"), both, "approve").actor.role == "officer"
    own = create_case(applicant=both.subject)
    assert act(own, both, "withdraw").actor.role == "citizen"


@pytest.mark.parametrize(
    ("actor", "status", "expected"),
    [
        (CITIZEN, "submitted", ["withdraw"]),
        (CITIZEN, "correction_requested", ["correct", "withdraw"]),
        (CITIZEN, "closed", []),
        (CITIZEN, "provisionally_accepted", ["supply", "withdraw"]),
        (CLERK, "submitted", ["accept", "request_correction", "claim"]),
        (CLERK, "accepted", ["request_correction"]),
        (CLERK, "closed", ["deliver"]),
        (OFFICER, "submitted", ["accept", "not_accept", "request_correction", "claim", "assign", "transfer"]),
        (OFFICER, "accepted", ["request_correction", "suspend", "approve", "refuse", "claim", "assign", "transfer"]),
        (OFFICER, "provisionally_accepted", ["refuse", "claim", "assign"]),
        (OFFICER, "suspended", ["resume", "claim", "assign"]),
        (OFFICER, "withdrawn", []),
        (OFFICER, "lapsed", ["reopen"]),
        (OFFICER, "closed", ["deliver", "reopen"]),
        (API_CLIENT, "accepted", []),
    ],
)
def test_allowed_actions(actor, status, expected):
    assert actions.allowed_actions(actor, create_case_in(status)) == expected


@pytest.mark.parametrize("actor", [API_CLIENT, ANONYMOUS])
def test_an_applicant_is_a_person(actor):
    with pytest.raises(NotPermitted):
        roles.applicant_of(actor)


def test_a_rating_joins_the_history():
    closed = create_case(status="closed", decision="approved", sequence=4)
    change = actions.rate(closed, 2, channel="kiosk", at=LATER)
    assert [(sequence, event.type, event.score) for sequence, event in change.entries] == [(5, "case.rated", 2)]
    assert (change.actor.role, change.actor.channel, change.actor.subject) == ("citizen", "kiosk", "alice")
    assert change.case == replace(closed, sequence=5, updated_at=LATER)


def test_only_a_closed_case_is_rated():
    with pytest.raises(ActionNotAllowed):
        actions.rate(create_case(), 5, channel="web", at=LATER)


def test_correction_can_be_requested_only_once():
    asked = act(create_case(), CLERK, "request_correction").case
    corrected = act(asked, CITIZEN, "correct").case
    assert "request_correction" not in actions.allowed_actions(OFFICER, corrected)
    for status in (corrected, act(corrected, CLERK, "accept").case):
        with pytest.raises(CorrectionAlreadyRequested):
            act(status, OFFICER, "request_correction")


def test_version_conflict_is_reported_before_a_wrong_status():
    case = create_case(status="closed", decision="approved", sequence=7)
    for versions in ([6], [], [1, 2]):
        with pytest.raises(CaseChanged) as refusal:
            act(case, OFFICER, "approve", versions=versions)
        assert refusal.value.args == (case.number, 7)
    with pytest.raises(ActionNotAllowed):
        act(case, OFFICER, "approve", versions=[7])
    with pytest.raises(NotPermitted):
        act(case, CLERK, "approve", versions=[6])


@pytest.mark.parametrize("action", [name for name, action in ACTIONS.items() if action.needs_version])
def test_actions_with_optimistic_locking_require_a_version(action):
    with pytest.raises(VersionNeeded):
        act(create_case_in("accepted"), OFFICER, action, versions=None)


def test_claimed_case_is_reserved_for_its_assignee():
    colleague = replace(OFFICER, subject="erin")
    claimed = act(create_case_in("accepted"), OFFICER, "claim").case
    assert claimed.assignee == OFFICER.subject
    assert actions.allowed_actions(colleague, claimed) == ["assign", "release", "transfer"]
    with pytest.raises(NotPermitted):
        act(claimed, colleague, "approve")
    assert act(act(claimed, colleague, "release").case, colleague, "approve").case.decision == "approved"
    assert act(claimed, CITIZEN, "withdraw").case.status == "withdrawn"


def test_a_case_goes_through_the_steps_that_its_item_declares():
    case = act(create_case(step="accept"), CLERK, "accept", procedure=PROCEDURE).case
    assert case.step == "examine"
    assert "approve" not in actions.allowed_actions(OFFICER, case, PROCEDURE)
    with pytest.raises(ActionNotAllowed):
        act(case, OFFICER, "approve", procedure=PROCEDURE)
    change = act(case, OFFICER, "finish_step", procedure=PROCEDURE)
    assert (change.case.step, change.details) == ("sign", {"step": "examine", "next_step": "sign"})
    assert act(change.case, OFFICER, "approve", procedure=PROCEDURE).case.status == "closed"


def test_step_of_another_department_is_handled_there_and_item_restricts_actions():
    steps = [
        {"code": "accept", "role": "clerk", "next": ["examine"]},
        {"code": "examine", "role": "officer", "department": "market-regulation", "next": ["sign"]},
        {"code": "sign", "role": "officer", "next": ["issue", "refuse"], "actions": ["approve"]},
        {"code": "issue", "role": "platform", "next": []},
        {"code": "refuse", "role": "officer", "next": []},
    ]
    shared = Procedure.of(CATALOGUE.get("elderly-card").description | {"steps": steps})
    case = act(create_case(step="accept"), CLERK, "accept", procedure=shared).case
    assert case.handled_by == "market-regulation"
    assert "finish_step" not in actions.allowed_actions(OFFICER, case, shared)
    signing = act(case, FOREIGN_OFFICER, "finish_step", procedure=shared).case
    assert (signing.step, signing.handled_by) == ("sign", "civil-affairs")
    for action in ("refuse", "suspend", "request_correction"):
        with pytest.raises(ActionNotAllowed):
            act(signing, OFFICER, action, procedure=shared)
    assert act(signing, OFFICER, "approve", procedure=shared).case.decision == "approved"


def test_a_case_is_passed_to_another_department_and_back():
    case = act(create_case(step="accept"), CLERK, "accept", procedure=PROCEDURE).case
    passed = act(case, OFFICER, "delegate", procedure=PROCEDURE)
    assert passed.details == {"giver": "civil-affairs", "taker": "market-regulation"}
    assert passed.case.handled_by == "market-regulation"
    assert actions.allowed_actions(OFFICER, passed.case, PROCEDURE) == ["hand_back"]
    assert "finish_step" in actions.allowed_actions(FOREIGN_OFFICER, passed.case, PROCEDURE)
    with pytest.raises(NotPermitted):
        act(passed.case, OFFICER, "finish_step", procedure=PROCEDURE)
    back = act(passed.case, FOREIGN_OFFICER, "hand_back", procedure=PROCEDURE)
    assert back.case.handler is None
    # the department that had the case in between no longer sees it
    assert actions.allowed_actions(FOREIGN_OFFICER, back.case, PROCEDURE) == []


def test_only_the_competent_department_transfers_a_case_and_only_from_its_own_step():
    case = act(create_case(step="accept"), CLERK, "accept", procedure=PROCEDURE).case
    passed = act(case, OFFICER, "delegate", procedure=PROCEDURE).case
    for officer in (OFFICER, FOREIGN_OFFICER):
        with pytest.raises(NotPermitted):
            act(passed, officer, "transfer", procedure=PROCEDURE)
    assert act(case, OFFICER, "transfer", procedure=PROCEDURE).case.department == "market-regulation"


def test_a_delegation_ends_with_the_step():
    case = act(create_case_in("accepted"), OFFICER, "delegate", procedure=PROCEDURE).case
    assert act(case, FOREIGN_OFFICER, "finish_step", procedure=PROCEDURE).case.handler is None


def test_provisional_acceptance_is_only_of_what_may_follow():
    item = CATALOGUE.get("elderly-card").description
    follows = [each["code"] for each in item["documents"] if each.get("may_follow")]
    case = create_case()
    change = actions.act(
        case, CLERK, "accept_provisionally", at=LATER, note=None,
        details=Details(missing=(Missing(document=follows[0]),)), procedure=Procedure.of(item),
    )  # fmt: skip
    # 3 March is a Tuesday, and the item gives the applicant ten days
    assert change.case.answer_by == date(2026, 3, 17)
    assert change.events[0].until == "2026-03-17"
    assert change.details["missing"] == [{"document": follows[0]}]
    main = next(each["code"] for each in item["documents"] if not each.get("may_follow"))
    for missing in ((), (Missing(document=main),), (Missing(text="something"),)):
        with pytest.raises(InvalidInput):
            actions.act(
                case, CLERK, "accept_provisionally", at=LATER, note="x",
                details=Details(missing=missing), procedure=Procedure.of(item),
            )  # fmt: skip
    closed_to_it = Procedure.of(item | {"provisional_acceptance": {"open": False}})
    assert "accept_provisionally" not in actions.allowed_actions(CLERK, case, closed_to_it)


@pytest.mark.parametrize(
    ("details", "pointer"),
    [
        (Details(until=LATER.date()), "/until"),
        (Details(until=date(2028, 1, 1)), "/until"),
        (Details(missing=(Missing(document="passport"),)), "/missing/0/document"),
        (Details(missing=(Missing(text="x"), Missing(field="iban"))), "/missing/1/field"),
    ],
)
def test_correction_request_needs_known_documents_and_fields_and_a_valid_deadline(details, pointer):
    procedure = CATALOGUE.get("elderly-card").procedure
    with pytest.raises(InvalidInput) as refusal:
        actions.act(
            create_case(), CLERK, "request_correction", at=LATER, note="x", details=details, procedure=procedure
        )
    assert [error["pointer"] for error in refusal.value.faults] == [pointer]


def test_a_reopened_case_may_still_be_rated():
    reopened = act(create_case_in("closed"), OFFICER, "reopen").case
    assert (reopened.decision, reopened.status) == (None, "accepted")
    assert actions.rate(reopened, 2, channel="web", at=LATER).case.status == "accepted"


def test_a_case_that_an_officer_reopens_does_not_return_to_a_system():
    for fields in ({"assignee": "registry"}, {"assignee": None, "handler": "public-security"}):
        decided = replace(create_case_in("closed"), system="registry", **fields)
        reopened = act(decided, replace(OFFICER, department=decided.handled_by), "reopen").case
        assert (reopened.assignee, reopened.system) == (None, None)


# Random sequences of actions

MOMENTS = st.integers(0, 40)
ATTEMPTS = st.lists(
    st.tuples(
        st.sampled_from((*ACTORS, replace(OFFICER, subject="erin"))),
        st.sampled_from([*ACTIONS, "rate", "time", "nonsense"]),
        st.sampled_from([None, "note"]),
        MOMENTS,
    ),
    max_size=30,
)


@given(ATTEMPTS)
def test_invariants_hold_for_any_sequence_of_actions(attempts):
    case, now = actions.begun(create_case(), PROCEDURE), AT
    life = list(actions.submitted(case, CITIZEN).entries)
    for actor, action, note, hours in attempts:
        now += timedelta(hours=hours)
        for change in try_action(case, actor, action, note, now):
            assert_valid_change(case, actor, action, change)
            life += change.entries
            case = change.case
    assert [sequence for sequence, _ in life] == list(range(1, case.sequence + 1))
    assert_consistent(case, [event.type for _, event in life])


def test_whoever_is_also_an_officer_elsewhere_is_only_a_clerk_here():
    both = replace(CLERK, subject="gil", roles=("clerk", "officer"), department="market-regulation")
    free = create_case_in("accepted")
    assert "claim" not in actions.allowed_actions(both, free, PROCEDURE), "an officer has to do the next step"
    assert "release" not in actions.allowed_actions(both, replace(free, assignee="dan"), PROCEDURE)
    assert "release" in actions.allowed_actions(OFFICER, replace(free, assignee="erin"), PROCEDURE)


@pytest.mark.slow
@settings(deadline=None)
@given(st.lists(st.integers(0, 1_000), max_size=20))
@example([1, 214, 1, 0, 325, 0, 0, 1])
def test_every_allowed_action_succeeds_and_preserves_the_invariants(choices):
    case, types = actions.begun(create_case(papers="at-hall", filed_hall="far"), PROCEDURE), ["case.submitted"]
    for choice in choices:
        offered = [(actor, action) for actor in ACTORS for action in actions.allowed_actions(actor, case, PROCEDURE)]
        if not offered:
            assert case.status == "withdrawn"
            break
        actor, action = offered[choice % len(offered)]
        details = DETAILS.get(action, Details())
        if action == "accept_provisionally":
            details = Details(missing=(Missing(document=min(PROCEDURE.may_follow)),))
        if action == "transfer" and case.region == "511603":
            details = Details(to="civil-affairs", region="511602")
        change = actions.act(
            case, actor, action, at=LATER, note="x", details=details, versions=[case.sequence], procedure=PROCEDURE
        )
        assert_valid_change(case, actor, action, change)
        types += [event.type for event in change.events]
        case = change.case
        assert_consistent(case, types)
    assert case.sequence == len(types)


def try_action(case, actor, action, note, now):
    """Try an action on a case, and return the changes that it makes. There are none if the action is refused."""
    if action == "time":
        changes = []
        while change := automatic_changes.pass_time(changes[-1].case if changes else case, now, procedure=PROCEDURE):
            changes.append(change)
        return changes
    try:
        if action == "rate":
            return [actions.rate(case, 4, channel="web", at=now)]
        details = DETAILS.get(action, Details())
        if action == "accept_provisionally":
            details = Details(missing=(Missing(document=min(PROCEDURE.may_follow)),))
        return [actions.act(case, actor, action, at=now, note=note, details=details, versions="*", procedure=PROCEDURE)]
    except ServiceError:
        return []


def assert_valid_change(before, actor, action, change):
    assert change.events, "nothing changes without an event"
    assert all(event.subject == before.number for event in change.events)
    assert change.case.sequence == before.sequence + len(change.events), "the sequence counts every event"
    if action == "rate":
        assert change.case.status == before.status
        return
    if action == "time":
        assert change.actor == SYSTEM
        assert before.status in OPEN
        return
    assert before.status != "withdrawn" or action in ("receive_papers", "return_papers"), "it stays withdrawn"
    assert before.status in OPEN or action in ("reopen", "deliver", "pass_on", "receive_papers", "return_papers")
    assert change.case.status == expected_status(before, action)
    assert action in actions.allowed_actions(actor, before, PROCEDURE)
    assert change.actor.subject == actor.subject
    assert actor.subject == before.applicant or action not in ("correct", "supply", "withdraw")
    assert actor.subject != before.applicant or action in ("correct", "supply", "withdraw"), (
        "nobody decides on their own case"
    )


def expected_status(before, action):
    after = TRANSITIONS[before.status, action]
    if after == BEFORE_CORRECTION:
        return before.status_before_correction
    return before.status if after == SAME else after


ENDS_OF_A_REQUEST = ("case.corrected", "case.lapsed", "case.withdrawn")
"""The events that end a request for a correction: the applicant answers, the last day passes, or the application is
withdrawn."""


def assert_consistent(case, types):
    assert case.status in STATUSES
    assert (case.decision is not None) == (case.status == "closed")
    assert (case.status_before_correction is not None) == (case.status == "correction_requested")
    assert (case.answer_by is not None) == (case.status in ("correction_requested", "provisionally_accepted"))
    assert case.step in PROCEDURE.steps
    assert types[0] == "case.submitted"
    assert types.count("case.closed") == types.count("case.approved") + types.count("case.refused")
    ends = sum(types.count(f"case.{end}") for end in ("closed", "not-accepted", "lapsed"))
    assert ends - types.count("case.reopened") == (case.status in ("closed", "not_accepted", "lapsed"))
    assert types.count("case.withdrawn") == (case.status == "withdrawn")
    # reopening an approved case begins a new round
    start = max((at for at, each in enumerate(types) if each == "case.approved"), default=0)
    assert types[start:].count("case.correction-requested") <= 1, "staff name everything that is missing at once"
    assert types.count("case.suspended") - types.count("case.resumed") in (0, 1)
    # the clock runs exactly while it is the department's turn
    assert (case.clock_from is not None) == (case.status in RUNNING)
    answers = [each for each in types if each in {"case.correction-requested", *ENDS_OF_A_REQUEST}]
    assert (answers[-1:] == ["case.correction-requested"]) == (case.status == "correction_requested")


@pytest.mark.parametrize("role", ["operator", "auditor"])
@pytest.mark.parametrize("action", ACTIONS)
def test_operators_and_auditors_cannot_act_on_a_case(role, action):
    somebody = Actor(subject="sam", client="web", roles=(role,), department="civil-affairs")
    with pytest.raises(NotFound):
        act(create_case(), somebody, action)


@pytest.mark.parametrize("role", ["clerk", "officer"])
@pytest.mark.parametrize("action", ["accept", "request_correction", "approve", "refuse"])
def test_nobody_works_on_a_case_of_their_own(role, action):
    alice = Actor(subject="alice", client="web", roles=(role,), department="civil-affairs")
    with pytest.raises(NotPermitted):
        act(create_case(), alice, action)


def event_recipients(change):
    """Yield the type of each event of a change, and the departments that receive it. Check that no department gets an
    event twice."""
    for event in change.events:
        keys = [event.routing_key, *change.other_keys(event)]
        targets = [tuple(key.split(".")[2:4]) for key in keys]
        assert len({*targets}) == len(targets), "no department is told twice"
        yield event.type, {department for department, _ in targets}


def test_delegate_department_gets_events_only_while_it_handles_the_case():
    other = replace(OFFICER, subject="eve", department="market-regulation")
    case = create_case(status="accepted", step="examine", clock_from=AT.date())
    received = []
    both, own = {"civil-affairs", "market-regulation"}, {"civil-affairs"}
    steps = [
        *((OFFICER, "claim"), (OFFICER, "delegate"), (other, "suspend"), (other, "resume"), (other, "hand_back")),
        *(
            (OFFICER, "suspend"),
            (OFFICER, "resume"),
            (OFFICER, "delegate"),
            (other, "finish_step"),
            (OFFICER, "approve"),
        ),
    ]
    for actor, action in steps:
        change = act(case, actor, action, procedure=PROCEDURE)
        received += event_recipients(change)
        case = change.case
    assert received == [
        ("case.assigned", own),
        ("case.delegated", both),
        ("case.suspended", both),
        ("case.resumed", both),
        ("case.handed-back", both),
        ("case.suspended", own),
        ("case.resumed", own),
        ("case.delegated", both),
        ("case.step-finished", both),
        ("case.approved", own),
        ("case.closed", own),
    ]


def test_transferring_department_gets_the_transfer_event_and_no_later_ones():
    case = create_case(status="submitted", step="accept", clock_from=AT.date())
    moved = act(case, OFFICER, "transfer", procedure=PROCEDURE)
    assert list(event_recipients(moved)) == [("case.transferred", {"civil-affairs", "market-regulation"})]
    assert "case.transferred.civil-affairs.511602.public-service.elderly-card" in moved.other_keys(moved.events[0])
    taker = replace(OFFICER, subject="eve", department="market-regulation")
    next_ = act(moved.case, taker, "accept", procedure=PROCEDURE)
    assert list(event_recipients(next_)) == [("case.accepted", {"market-regulation"})]
