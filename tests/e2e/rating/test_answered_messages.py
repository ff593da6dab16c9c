"""The opinion on an answer reaches the department, and its correction reaches the writer and the public."""

from tests.support.servers.processes import wait_until

WRITING = {"kind": "question", "text": "What does a new card cost?", "department": "civil-affairs", "public": True}


def is_notified(client, event):
    return event in [entry["event"] for entry in client.get("/api/v1/inbox").raise_for_status().json()["items"]]


def test_an_answer_that_has_not_helped_is_found_and_corrected(people):
    citizen, officer, supervisor = (people.sign_in(name) for name in ("citizen", "officer", "supervisor"))
    message = citizen.post("/api/v1/messages", json=WRITING).raise_for_status().json()["id"]
    actions = f"/api/v1/messages/{message}/actions"
    officer.post(actions, json={"action": "answer", "note": "20 yuan."}).raise_for_status()
    officer.post(actions, json={"action": "publish", "checked": True}).raise_for_status()
    citizen.post(actions, json={"action": "close", "solved": False, "score": 1}).raise_for_status()
    wait_until("the notice to the officer", lambda: is_notified(officer, "message.dissatisfied"))
    wait_until("the notice to the supervisor", lambda: is_notified(supervisor, "message.dissatisfied"))
    listed = officer.get("/api/v1/messages?show=dissatisfied").raise_for_status().json()["items"]
    assert (listed[0]["id"], listed[0]["score"]) == (message, 1)
    officer.post(actions, json={"action": "correct", "note": "It is free."}).raise_for_status()
    wait_until("the notice to the writer", lambda: is_notified(citizen, "message.corrected"))
    public = citizen.get(f"/answers/{message}").text
    assert "It is free." in public
    assert "20 yuan" not in public
