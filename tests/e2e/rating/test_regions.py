"""An officer at the hall of another region does not get a region's ratings and messages over the API."""

from http import HTTPStatus

import pytest

WRITING = {"kind": "question", "text": "When does the register of residents open?", "department": "civil-affairs"}


@pytest.mark.no_retry
def test_only_officers_of_the_region_see_its_bad_ratings_and_messages(people):
    number = people.file().json()["number"]
    people.close(number)
    people.rate(number, 1).raise_for_status()
    citizen, here, other_region = (people.sign_in(name) for name in ("citizen", "officer", "officer5"))
    message = citizen.post("/api/v1/messages", json=WRITING).raise_for_status().json()
    assert message["region"] == "511602"
    (work,) = [
        each["id"] for each in here.get("/api/v1/rectifications?limit=100").json()["items"] if each["case"] == number
    ]
    paths = (
        f"/api/v1/cases/{number}/rating",
        f"/api/v1/rectifications/{work}",
        f"/api/v1/messages/{message['id']}",
    )
    assert [here.get(path).status_code for path in paths] == [HTTPStatus.OK] * 3
    found = [other_region.get(path).status_code for path in paths]
    assert found == [HTTPStatus.NOT_FOUND, HTTPStatus.NOT_FOUND, HTTPStatus.FORBIDDEN]
    for listed in ("/api/v1/rectifications", "/api/v1/messages?show=all"):
        regions = {each["region"] for each in other_region.get(listed).raise_for_status().json()["items"]}
        assert regions <= {"510104"}
