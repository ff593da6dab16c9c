from __future__ import annotations

import base64
import json
from collections import Counter
from collections.abc import Iterator
from datetime import UTC, datetime

import httpx2
import pytest

from services.notify.contact_and_case_client import Contact, Directory, DirectoryUnavailable

WANG = {"email": "wang@example.org", "locale": "zh-Hant", "name": "Wang"}
NAME = {"zh-Hans": "老年人优待证", "zh-Hant": "敬老優待證", "en": "Elderly concession card"}


class Api:
    """A fake of those parts of the gateway's API that `notify` calls."""

    def __init__(self) -> None:
        self.calls: Counter[str] = Counter()
        self.status: dict[str, int] = {}
        self.valid_token = "token-1"
        self.refused_subjects: set[str] = set()
        self.helped: dict[str, dict[str, str]] = {}
        self.draft_names: dict[str, dict[str, str]] = {}
        self.marked: list[tuple[str, str]] = []

    def __call__(self, request: httpx2.Request) -> httpx2.Response:
        path = request.url.path
        self.calls[path] += 1
        if path in self.status:
            return httpx2.Response(self.status[path])
        return {
            "/.well-known/openid-configuration": self._configuration,
            "/oauth/token": self._token,
            "/api/v1/contacts": self._contacts,
            "/api/v1/contacts/cases": self._cases,
            "/api/v1/contacts/item-draft": self._item_draft,
            "/api/v1/contacts/staff": self._staff,
            "/api/v1/contacts/unreachable": self._unreachable,
        }.get(path, self._item)(request)

    def _configuration(self, request: httpx2.Request) -> httpx2.Response:
        return httpx2.Response(200, json={"token_endpoint": "https://hall.example/oauth/token"})

    def _token(self, request: httpx2.Request) -> httpx2.Response:
        assert base64.b64decode(request.headers["Authorization"].removeprefix("Basic ")) == b"notify:s%2Fcret"
        assert request.content == b"grant_type=client_credentials&scope=contacts+codes"
        return httpx2.Response(200, json={"access_token": self.valid_token, "expires_in": 600})

    def _contacts(self, request: httpx2.Request) -> httpx2.Response:
        if request.headers["Authorization"] != f"Bearer {self.valid_token}":
            return httpx2.Response(401)
        subjects = json.loads(request.content)["subjects"]
        if self.refused_subjects & set(subjects):
            return httpx2.Response(422)
        return httpx2.Response(200, json={subject: WANG for subject in subjects if subject != "gone"})

    def _cases(self, request: httpx2.Request) -> httpx2.Response:
        numbers = json.loads(request.content)["numbers"]
        return httpx2.Response(200, json={number: {"status": "submitted"} | self.helped for number in numbers})

    def _item_draft(self, request: httpx2.Request) -> httpx2.Response:
        return httpx2.Response(200, json=self.draft_names.get(json.loads(request.content)["item"], {}))

    def _staff(self, request: httpx2.Request) -> httpx2.Response:
        payload = json.loads(request.content)
        return httpx2.Response(200, json=["dan"] if payload["department"] == "parks" else [])

    def _unreachable(self, request: httpx2.Request) -> httpx2.Response:
        self.marked += [(mail["subject"], mail["written_at"]) for mail in json.loads(request.content)["mails"]]
        return httpx2.Response(204)

    def _item(self, request: httpx2.Request) -> httpx2.Response:
        return httpx2.Response(200, json={"code": "elderly-card", "name": NAME})


class Clock:
    def __init__(self) -> None:
        self.seconds = 1000.0

    def __call__(self) -> float:
        return self.seconds


@pytest.fixture
def api() -> Api:
    return Api()


@pytest.fixture
def clock() -> Clock:
    return Clock()


@pytest.fixture
def directory(api: Api, clock: Clock) -> Iterator[Directory]:
    with httpx2.Client(base_url="http://gateway", transport=httpx2.MockTransport(api)) as http:
        yield Directory(http, "s/cret", clock)


def test_contacts_are_fetched_in_one_request(directory: Directory, api: Api) -> None:
    found = directory.contacts({"a", "b", "gone"})
    assert found == dict.fromkeys(("a", "b"), Contact("wang@example.org", "zh-Hant", "Wang"))
    assert api.calls["/api/v1/contacts"] == 1


def test_staff_contact_includes_roles_and_department(directory: Directory, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setitem(WANG, "roles", "officer supervisor")
    monkeypatch.setitem(WANG, "department", "parks")
    contact = directory.contacts({"a"})["a"]
    assert (contact.roles, contact.department) == (("officer", "supervisor"), "parks")


def test_token_is_cached_until_a_minute_before_it_expires(directory: Directory, api: Api, clock: Clock) -> None:
    directory.contacts({"a"})
    clock.seconds += 539
    directory.contacts({"a"})
    assert api.calls["/oauth/token"] == 1
    clock.seconds += 2
    directory.contacts({"a"})
    assert api.calls["/oauth/token"] == 2


def test_a_refused_token_is_replaced_once(directory: Directory, api: Api) -> None:
    directory.contacts({"a"})
    api.valid_token = "token-2"
    assert "a" in directory.contacts({"a"})
    assert api.calls["/oauth/token"] == 2


def test_staff_by_role_is_not_cached(api: Api, directory: Directory) -> None:
    assert directory.staff_of("supervisor", "parks", "511602") == ["dan"]
    assert directory.staff_of("operator", None, None) == []
    api.status["/api/v1/contacts/staff"] = 503
    with pytest.raises(DirectoryUnavailable):
        directory.staff_of("supervisor", "parks", "511602")


@pytest.mark.parametrize("path", ["/oauth/token", "/api/v1/contacts", "/.well-known/openid-configuration"])
@pytest.mark.parametrize("status", [401, 403, 500, 503])
def test_an_api_that_refuses_is_unavailable(directory: Directory, api: Api, path: str, status: int) -> None:
    api.status[path] = status
    with pytest.raises(DirectoryUnavailable):
        directory.contacts({"a"})


def test_one_malformed_subject_does_not_block_the_others(directory: Directory, api: Api) -> None:
    api.refused_subjects = {"c"}
    assert set(directory.contacts({"a", "b", "c", "d", "e"})) == {"a", "b", "d", "e"}


def test_only_those_who_have_acted_for_others_are_asked_for_by_name(directory: Directory, api: Api) -> None:
    assert directory.case_states(["N-1"])["N-1"].helpers == {}
    assert api.calls["/api/v1/contacts"] == 0
    api.helped = {"helpers": {"case.submitted": "child", "case.withdrawn": "gone"}}
    assert directory.helpers_of(["N-1"]) == {"N-1": {"case.submitted": "Wang"}}
    api.status["/api/v1/contacts"] = 503
    assert directory.helpers_of(["N-1"]) == {}, "people read their inbox all the same"


def test_item_names_are_cached_for_five_minutes(directory: Directory, api: Api, clock: Clock) -> None:
    assert directory.item_names("elderly-card") == NAME
    clock.seconds += 299
    directory.item_names("elderly-card")
    assert api.calls["/api/v1/items/elderly-card"] == 1
    clock.seconds += 2
    directory.item_names("elderly-card")
    assert api.calls["/api/v1/items/elderly-card"] == 2


def test_stale_names_are_served_while_the_api_is_down(directory: Directory, api: Api, clock: Clock) -> None:
    directory.item_names("elderly-card")
    api.status["/api/v1/items/elderly-card"] = 503
    clock.seconds += 301
    assert directory.item_names("elderly-card") == NAME
    # while the API is down, people who read their inbox do not wait for another response that will not come
    directory.item_names("other")
    assert api.calls["/api/v1/items/other"] == 0


def test_an_item_that_is_gone_has_no_names(directory: Directory, api: Api) -> None:
    api.status["/api/v1/items/gone"] = 404
    assert directory.item_names("gone") == {}
    assert directory.item_names("elderly-card") == NAME


def test_a_new_service_has_the_name_of_its_draft_until_it_is_published(directory: Directory, api: Api) -> None:
    api.status["/api/v1/items/s3cfvp4py"] = 404
    for name in ("优待证", "老年优待证"):
        api.draft_names["s3cfvp4py"] = {"zh-Hans": name}
        assert directory.item_names("s3cfvp4py") == {"zh-Hans": name}
    del api.status["/api/v1/items/s3cfvp4py"]
    assert directory.item_names("s3cfvp4py") == NAME


def test_contact_of_one_account(directory: Directory, api: Api) -> None:
    contact = directory.find_contact("a")
    assert contact is not None
    assert contact.locale == "zh-Hant"
    assert directory.find_contact("gone") is None
    api.status["/api/v1/contacts"] = 503
    assert directory.find_contact("a") is None


def test_unreachable_addresses_are_reported_in_batches(directory: Directory, api: Api) -> None:
    at = datetime(2026, 3, 4, tzinfo=UTC)
    directory.mark_unreachable({f"s{number}": at for number in range(101)})
    assert api.calls["/api/v1/contacts/unreachable"] == 2
    assert api.marked == [(f"s{number}", "2026-03-04T00:00:00+00:00") for number in range(101)]


def test_reporting_unreachable_addresses_ignores_422_but_raises_on_503(directory: Directory, api: Api) -> None:
    at = datetime(2026, 3, 4, tzinfo=UTC)
    api.status["/api/v1/contacts/unreachable"] = 422
    directory.mark_unreachable({"a": at})
    api.status["/api/v1/contacts/unreachable"] = 503
    with pytest.raises(DirectoryUnavailable):
        directory.mark_unreachable({"a": at})
