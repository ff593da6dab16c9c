"""To which steps a case can be returned in a procedure with branches and a loop."""

import pytest

from services.cases.rules.workflow.procedure import Procedure, Step
from services.cases.rules.workflow.step_returns import list_earlier

STEPS = [
    Step("apply", "applicant", next=("accept",)),
    Step("accept", "clerk", next=("examine",)),
    Step("examine", "officer", next=("visit", "hear")),
    Step("visit", "officer", next=("sign",)),
    Step("hear", "officer", next=("sign",)),
    Step("sign", "officer", next=("examine", "issue")),
    Step("issue", "platform"),
]
PROCEDURE = Procedure("civil-affairs", {step.code: step for step in STEPS})


@pytest.mark.parametrize(
    ("current", "earlier"), [("examine", []), ("visit", ["examine"]), ("sign", ["examine", "visit", "hear"])]
)
def test_a_return_never_leads_forwards_or_sideways(current, earlier):
    assert [step.code for step in list_earlier(PROCEDURE, PROCEDURE.steps[current])] == earlier
