"""The table in docs/integrate/api/cases.md agrees with the code for every status, action and role."""

from collections import defaultdict

from services.cases.rules.workflow.action_rules import ACTIONS
from services.cases.rules.workflow.states import BEFORE_CORRECTION, OPEN, SAME, STATUSES, TRANSITIONS
from tests.support.repository import ROOT

PAGE = ROOT / "docs/integrate/api/cases.md"
TARGETS = {SAME: "stays", BEFORE_CORRECTION: "as before"}


def named(statuses: list[str]) -> str:
    if len(statuses) == len(STATUSES):
        return "any"
    is_open = set(OPEN) <= set(statuses)
    others = [f"`{status}`" for status in statuses if not (is_open and status in OPEN)]
    return ", ".join(["open"] * is_open + others)


def table() -> str:
    """Return the table in Markdown, with one line for each action and for what it makes of a case."""
    lines = ["| action | by | while the case is | it becomes | events |", "|---|---|---|---|---|"]
    for name, action in ACTIONS.items():
        before = defaultdict(list)
        for status in STATUSES:
            if (status, name) in TRANSITIONS:
                before[TRANSITIONS[status, name]].append(status)
        events = ", ".join(f"`{event.type}`" for event in action.events)
        for after, statuses in before.items():
            becomes = TARGETS.get(after, f"`{after}`")
            lines.append(f"| `{name}` | {', '.join(action.by)} | {named(statuses)} | {becomes} | {events} |")
    return "\n".join(lines)


def test_the_table_of_the_guide_is_what_the_code_does():
    assert table() in PAGE.read_text()
