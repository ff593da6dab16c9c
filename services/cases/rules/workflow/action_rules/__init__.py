"""The rule of each action on a case. `states.TRANSITIONS` says in which statuses it is possible."""

from typing import Final

from services.cases.rules.workflow.action_rules import acceptance, assignment, decision, ending, extension, handover
from services.cases.rules.workflow.base_action import Action

ACTIONS: Final[dict[str, Action]] = {
    action.name: action
    for module in (acceptance, decision, extension, assignment, handover, ending)
    for action in module.RULES
}
