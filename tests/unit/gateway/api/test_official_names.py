"""At the API, departments' own systems act in the names of their officials, and officers are known by their names."""

from __future__ import annotations

from typing import Any

import pytest

from contracts.errors import ASSIGNMENT, CaseChanged, NotPermitted
from tests.support.gateway.fakes import ACCOUNT, CASE, Door, FakeRpc, bearer, make_door

OFFICIAL = {"id": "8017", "name": "欧阳明"}
SECOND = {"id": "8018", "name": "司马光"}
ACTS = "/api/v1/cases/OH-1/actions"


def by_system(**headers: str) -> dict[str, str]:
    said = bearer(sub="their-system", client_id="their-system", scope="cases:work", department="civil-affairs")
    return said | {"Accept-Language": "en"} | {name.replace("_", "-"): value for name, value in headers.items()}


def make_office(**answers: Any) -> tuple[FakeRpc, Door]:
    rpc = FakeRpc({f"cases.{name}": answer for name, answer in answers.items()})
    return rpc, make_door(rpc)


def test_an_act_is_passed_on_with_its_official() -> None:
    rpc, door = make_office(act_for_official=CASE)
    asked = {"action": "reopen", "note": "A mistake.", "official": OFFICIAL, "confirmed_by": SECOND}
    answer = door.post(ACTS, json=asked, headers=by_system(If_Match='"3"', Idempotency_Key="17"))
    assert answer.status_code == 200
    said = {"note": "A mistake.", "versions": [3], "confirmed_by": SECOND, "idempotency_key": "17"}
    assert rpc.of("cases.act_for_official") == [("OH-1", "reopen", OFFICIAL, said)]


def test_notes_and_revocations_name_the_official_too() -> None:
    rpc, door = make_office(add_note_for_official=None, revoke_result_for_official=None)
    note = {"text": "The son called.", "official": OFFICIAL}
    assert door.post("/api/v1/cases/OH-1/notes", json=note, headers=by_system()).status_code == 204
    revocation = {"reason": "misused", "note": "x", "official": OFFICIAL, "confirmed_by": SECOND}
    revoked = door.post("/api/v1/cases/OH-1/result/revocation", json=revocation, headers=by_system(Idempotency_Key="1"))
    assert revoked.status_code == 204
    assert rpc.of("cases.add_note_for_official") == [("OH-1", "The son called.", OFFICIAL, None)]
    said = {"confirmed_by": SECOND, "idempotency_key": "1"}
    assert rpc.of("cases.revoke_result_for_official") == [("OH-1", "misused", "x", OFFICIAL, said)]


@pytest.mark.parametrize("path", ["actions", "notes", "result/revocation"])
def test_nobody_else_names_an_official(path: str) -> None:
    body = {"actions": {"action": "accept"}, "notes": {"text": "x"}, "result/revocation": {"reason": "x", "note": "x"}}
    _, door = make_office()
    answer = door.post(f"/api/v1/cases/OH-1/{path}", json=body[path] | {"official": OFFICIAL}, headers=bearer())
    assert answer.status_code == 403
    assert 'scope="cases:work"' in answer.headers["www-authenticate"]


def test_a_system_is_told_that_it_does_not_have_the_case() -> None:
    _, door = make_office(act_for_official=NotPermitted("accept", ASSIGNMENT))
    answer = door.post(ACTS, json={"action": "accept", "official": OFFICIAL}, headers=by_system())
    assert (answer.status_code, answer.json()["needs"]) == (403, ASSIGNMENT)
    assert answer.json()["detail"].startswith("This case is not assigned to your system")


def test_who_has_read_an_older_version_is_told_what_has_changed() -> None:
    change = {"sequence": 4, "at": "2026-03-02T02:00:00Z", "event": "case.corrected", "actor": "citizen"}
    _, door = make_office(act_for_official=CaseChanged("OH-1", 4, [change]))
    answer = door.post(ACTS, json={"action": "accept", "official": OFFICIAL}, headers=by_system(If_Match='"3"'))
    assert (answer.status_code, answer.headers["etag"]) == (412, '"4"')
    assert (answer.json()["version"], answer.json()["changes"]) == (4, [change])


def test_colleagues_learn_the_name_of_an_officer_once() -> None:
    rpc, door = make_office(act_on_case=CASE, save_own_name=None)
    rpc.answers["identity.get_known_facts"] = ACCOUNT
    for _ in range(2):
        officer = bearer(roles=["officer"], department="civil-affairs")
        assert door.post(ACTS, json={"action": "accept"}, headers=officer).status_code == 200
        assert door.post(ACTS, json={"action": "withdraw"}, headers=bearer(sub="citizen")).status_code == 200
    assert rpc.of("cases.save_own_name") == [("张三",)]


def test_an_act_does_not_wait_for_a_name_that_nobody_tells() -> None:
    rpc, door = make_office(act_on_case=CASE)
    rpc.answers["identity.get_known_facts"] = NotPermitted("get_known_facts")
    officer = bearer(roles=["officer"], department="civil-affairs")
    assert door.post(ACTS, json={"action": "accept"}, headers=officer).status_code == 200
