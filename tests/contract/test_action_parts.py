"""The rule, the handler and the form of an action lie in three layers, and find each other by its name."""

import pytest

from gateway.i18n import CATALOGUES
from gateway.pages.cases.action_forms import FORMS, REASONED, ChoiceForm
from gateway.pages.casework.applicant_questions import ASK
from onehall.contracts.case_actions import NEED_NOTE
from onehall.contracts.events import EVENTS
from services.cases.casework.action_handlers import HANDLERS
from services.cases.documents.results import photos
from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.one_step_decision_path import DECISIONS
from services.cases.rules.workflow.states import STAFF, TRANSITIONS

OF_STAFF = [name for name, rule in ACTIONS.items() if set(rule.by) & set(STAFF)]


def test_the_state_table_and_the_rules_name_the_same_actions():
    assert {name for _, name in TRANSITIONS} == set(ACTIONS)


def test_every_handler_has_a_rule():
    assert set(HANDLERS) <= set(ACTIONS)


def test_every_action_of_staff_has_a_form_and_no_form_is_left_over():
    assert set(FORMS) == {*OF_STAFF, *DECISIONS, photos.ASK, ASK}


@pytest.mark.parametrize("name", ACTIONS)
def test_the_events_of_a_rule_are_registered(name):
    assert set(ACTIONS[name].events) <= set(EVENTS)


@pytest.mark.parametrize("name", [*OF_STAFF, *DECISIONS])
def test_a_form_agrees_with_its_rule(name):
    form, rule = FORMS[name], ACTIONS[DECISIONS.get(name, name)]
    assert form.event in ("", rule.events[0].type)
    assert form.completes_step == rule.completes_step
    assert form.approves == (rule.decision == "approved")
    if isinstance(form, ChoiceForm):
        assert form.detail in rule.details
    if name in REASONED:
        assert rule.needs_note


@pytest.mark.parametrize("name", OF_STAFF)
def test_an_action_of_staff_has_its_words(name):
    keys = [f"action.{name}", FORMS[name].hint]
    if isinstance(FORMS[name], ChoiceForm):
        keys.append(f"work.choose-{name}")
    assert set(keys) <= CATALOGUES["en"].keys


def test_clients_know_which_actions_need_a_note():
    needing = {name for name in (*ACTIONS, *DECISIONS) if ACTIONS[DECISIONS.get(name, name)].needs_note}
    # `missing` or an `appointment` may stand for the note of these two
    assert set(NEED_NOTE) == needing - {"request_correction", "suspend"}
