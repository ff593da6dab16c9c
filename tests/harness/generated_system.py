"""What a department's own case system does with the API client that `openapi-python-client` generates: it works on a
case that needs a correction."""

from __future__ import annotations

import json
import sys
from base64 import b64decode
from io import BytesIO

from httpx import Timeout
from one_hall_client import AuthenticatedClient
from one_hall_client.api.cases import act_on_case, add_case_note, get_case, get_history, list_case_notes, list_cases
from one_hall_client.api.documents import add_to_case
from one_hall_client.models import (
    AddToCaseBody,
    Case,
    CaseAction,
    CaseList,
    CaseNotes,
    CaseNoteWriting,
    History,
    MissingThing,
    Official,
    Problem,
)
from one_hall_client.models import File as KeptFile
from one_hall_client.types import File


def expect_type[T](response: object, kind: type[T]) -> T:
    assert isinstance(response, kind), response
    return response


params = json.loads(sys.argv[1])
system, applicant = (
    AuthenticatedClient(params["base"], token=params[who], timeout=Timeout(60)) for who in ("system", "citizen")
)
official = Official(id="8017", name="欧阳明")
[number] = [case.number for case in expect_type(list_cases.sync(client=system, assigned="me", limit=1), CaseList).items]


def act(key: str, action: CaseAction) -> Case:
    """Do an action as from an outbox: the response to the first request is lost, so it is retried with the same
    idempotency key."""
    read = f'"{expect_type(get_case.sync(number, client=system), Case).sequence}"'
    for _ in range(2):
        done = act_on_case.sync(number, client=system, body=action, if_match=read, idempotency_key=f"{number}-{key}")
    return expect_type(done, Case)


missing = [MissingThing(text="the household register")]
act("1", CaseAction(action="request_correction", official=official, note="A page is missing.", missing=missing))
expect_type(act_on_case.sync(number, client=applicant, body=CaseAction(action="correct", note="Here it is.")), Case)
for _ in range(2):
    note = CaseNoteWriting(text="The register is complete.", official=official)
    add_case_note.sync_detailed(number, client=system, body=note, idempotency_key=f"{number}-2")
report = AddToCaseBody(
    file=File(BytesIO(b64decode(params["file"])), "report.pdf", "application/pdf"),
    official_id=official.id,
    official_name=official.name,
)
file = expect_type(add_to_case.sync(number, client=system, body=report, document=params["document"]), KeptFile)
act("3", CaseAction(action="accept", official=official, seen=params["originals"]))
outdated = CaseAction(action="finish_step", official=official)
refused = expect_type(act_on_case.sync(number, client=system, body=outdated, if_match='"1"'), Problem)
approval = CaseAction(action="accept_and_approve", official=official)
warned = expect_type(act_on_case.sync(number, client=system, body=approval, if_match="*"), Problem)
assert isinstance(warned.errors, list), warned
approval.confirmed = [expect_type(error.warning, str) for error in warned.errors]
closed = act("4", approval)

print(
    json.dumps(
        {
            "status": closed.status,
            "decision": closed.decision,
            "events": [entry.event for entry in expect_type(get_history.sync(number, client=system), History).items],
            "notes": [each.text for each in expect_type(list_case_notes.sync(number, client=system), CaseNotes).items],
            "file": file.document,
            "refused": [refused.status, len(refused.changes or [])],
        }
    )
)
