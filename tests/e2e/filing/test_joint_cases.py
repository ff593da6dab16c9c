"""A joint case over the gateway: one filing for several departments, and parts that begin by themselves."""

import uuid

import httpx2
import pytest

JOINT = "/api/v1/joint-cases"


def states_of(whole):
    return {part["item"]: part["state"] for part in whole["parts"]}


def test_one_filing_goes_to_several_departments_and_the_card_follows_the_registration(people):
    key = str(uuid.uuid4())
    first, again = people.submit_joint(key=key), people.submit_joint(key=key)
    assert (first.status_code, again.status_code) == (httpx2.codes.CREATED, httpx2.codes.CREATED)
    number = first.json()["number"]
    assert again.json()["number"] == number
    assert first.headers["Location"] == f"{JOINT}/{number}"
    parts = {part["item"]: part for part in first.json()["parts"]}
    assert parts["newborn-social-card"]["state"] == "waiting"
    people.act("officer3", parts["newborn-insurance"]["number"], "accept").raise_for_status()
    people.act("officer3", parts["newborn-insurance"]["number"], "refuse", note="insured already").raise_for_status()
    people.close(parts["birth-registration"]["number"])
    whole = people.sign_in("citizen").get(f"{JOINT}/{number}").json()
    assert states_of(whole) == {
        "birth-registration": "approved",
        "newborn-insurance": "refused",
        "newborn-social-card": "submitted",
    }
    assert {entry["item"] for entry in whole["history"]} == set(parts)
    assert number in [each["number"] for each in people.sign_in("citizen").get(JOINT).json()["items"]]
    taken_back = people.sign_in("citizen").post(f"{JOINT}/{number}/actions", json={"action": "withdraw"})
    assert states_of(taken_back.json())["newborn-social-card"] == "withdrawn"


@pytest.mark.no_retry
def test_invalid_and_unauthorized_requests_get_their_error_status(people):
    number = people.submit_joint().json()["number"]
    client = people.sign_in("citizen")
    responses = [
        client.post(JOINT, json={"item": "birth", "form": {}}),
        client.post("/api/v1/cases", json={"item": "birth", "form": people.example("birth")}),
        people.sign_in("citizen2").get(f"{JOINT}/{number}"),
        people.sign_in("officer").post(f"{JOINT}/{number}/actions", json={"action": "withdraw"}),
    ]
    assert [response.status_code for response in responses] == [422, 409, 404, 403]
