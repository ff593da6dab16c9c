"""Calls every route that names an object, as each kind of caller, and checks who is allowed and what a refusal reveals.

The table `tests/access_matrix/routes.yaml` says who may do what, and how to add a row.
"""

from __future__ import annotations

import re
import uuid
from collections.abc import Callable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from datetime import UTC, datetime, timedelta
from functools import partial

import httpx2
import pytest
import trustme

from cli.demo.stories import ITEM
from cli.local.platform import Platform
from services.identity.demo import PARTICULARS
from tests.access_matrix import callers
from tests.access_matrix.booking_objects import BookingObjects
from tests.access_matrix.callers import CONCURRENCY, OF_STRANGER, PEOPLE, Caller
from tests.access_matrix.calls import SIGN_IN, Attempt, Calls
from tests.access_matrix.company import company, company_rows
from tests.access_matrix.department_objects import FORM_ITEM, OfficeObjects
from tests.access_matrix.external_case_objects import ExternalCaseObjects
from tests.access_matrix.job_objects import JobObjects
from tests.access_matrix.membership_objects import MembershipObjects
from tests.access_matrix.objects import Objects
from tests.access_matrix.partner_objects import PartnerObjects
from tests.access_matrix.personal_objects import PersonalObjects
from tests.access_matrix.record_objects import RecordObjects
from tests.access_matrix.routes import MethodsByPath, paths_of
from tests.access_matrix.table import routes_of, rows
from tests.harness.variants import long
from tests.support.e2e.form_editor import services_with_form
from tests.support.fakes.case_systems import register_system
from tests.support.fakes.webhook_endpoint import listening
from tests.support.gateway.fakes import FakeRpc, make_gateway_client
from tests.support.rating.nightly_jobs import let_night_come

pytestmark = pytest.mark.slow

OUTSIDERS = ("stranger", "other-officer", "other-program")
"""CI calls every route as every caller, but checks only for these that a refusal hides whether the object exists. They
have the right role for most routes, so only the object itself can be the reason for refusing them."""


@pytest.fixture(scope="module")
def addresses() -> MethodsByPath:
    return paths_of(make_gateway_client(FakeRpc()).app)


@pytest.fixture(scope="module")
def everybody(issuer: str, registration_token: str, onehall: Callable[..., str]) -> Iterator[Mapping[str, Caller]]:
    system = register_system(onehall, f"system-{uuid.uuid4().hex[:12]}")
    with callers.everybody(issuer, registration_token, system) as everybody:
        yield everybody


def personal(platform: Platform, everybody: Mapping[str, Caller], owner: str, officer: str) -> PersonalObjects:
    id_number = str(PARTICULARS[PEOPLE[owner]].id_number)
    return PersonalObjects(everybody[owner], everybody[officer], id_number, partial(let_night_come, platform))


@pytest.fixture(scope="module")
def objects(
    platform: Platform,
    everybody: Mapping[str, Caller],
    issuer: str,
    registration_token: str,
    webhook_ca: trustme.CA,
    onehall: Callable[..., str],
) -> Iterator[Objects]:
    def register() -> str:
        headers = {"Authorization": f"Bearer {registration_token}"}
        payload = {"client_name": "Library", "redirect_uris": ["https://library.example/callback"]}
        response = httpx2.post(f"{issuer}/oauth/register", json=payload, headers=headers)
        return str(response.raise_for_status().json()["client_id"])

    of_person = personal(platform, everybody, "citizen", "officer")
    with (
        listening(webhook_ca) as endpoint,
        closing(of_person) as of_citizen,
        services_with_form(onehall, platform, FORM_ITEM),
        closing(ExternalCaseObjects(issuer, onehall)) as of_site,
    ):
        of_partner = PartnerObjects(everybody["partner"])
        yield Objects(
            of_citizen,
            MembershipObjects(everybody),
            BookingObjects(everybody["citizen"]),
            of_partner,
            of_site,
            RecordObjects(issuer),
            JobObjects(everybody["supervisor"], platform.environment["ONEHALL_CASES_DATABASE_URL"]),
            OfficeObjects(everybody, endpoint.url, register),
        )


@pytest.fixture(
    scope="module", params=[pytest.param(OUTSIDERS, id="outsiders compared"), long(None, id="all compared")]
)
def attempts(
    request: pytest.FixtureRequest, everybody: Mapping[str, Caller], objects: Objects, addresses: MethodsByPath
) -> list[Attempt]:
    calls, table = Calls(everybody, objects, addresses, request.param), list(rows())
    with ThreadPoolExecutor(CONCURRENCY) as pool:
        list(pool.map(objects.get, dict.fromkeys(row.names for row in table)))
        return [each for tried in pool.map(calls.try_as_everybody, table) for each in tried]


def test_redirect_only_routes_redirect_without_sign_in_or_an_existing_object(everybody: Mapping[str, Caller]) -> None:
    browser = everybody["nobody"].browser
    assert browser is not None
    for route in routes_of("leads-back"):
        path = route.removeprefix("GET ").replace("{sequence}", "1")
        response = browser.get(re.sub(r"\{\w+\}", str(uuid.uuid4()), path))
        assert response.has_redirect_location, route
        assert SIGN_IN.fullmatch(response.headers["location"]) is None, route


def test_only_the_callers_in_the_access_matrix_are_allowed(attempts: list[Attempt]) -> None:
    assert [str(each) for each in attempts if not each.is_as_expected] == []


def test_no_refusal_reveals_whether_the_object_exists(attempts: list[Attempt]) -> None:
    assert [str(each) for each in attempts if not each.hides_existence] == []


@pytest.mark.parametrize("name", OF_STRANGER)
def test_a_third_party_client_cannot_create_a_mandate(everybody: Mapping[str, Caller], name: str) -> None:
    payload = {"agent": "citizen2", "item": ITEM, "until": f"{datetime.now(UTC).date() + timedelta(days=30)}"}
    response = everybody[name].api.post("/api/v1/mandates", json=payload)
    assert (response.status_code, response.json()["type"]) == (403, "urn:onehall:problem:program-not-known")


def test_staff_have_only_a_citizens_rights_on_their_own_objects(
    platform: Platform, everybody: Mapping[str, Caller], addresses: MethodsByPath
) -> None:
    with closing(personal(platform, everybody, "officer", "supervisor")) as of_officer:
        objects = Objects(of_officer)
        calls = Calls({"citizen": everybody["officer"]}, objects, addresses)
        # an anonymous rating does not show whose it is, so nobody can be refused because it is their own
        known = [row for row in rows() if objects.has(row.names) and row.names != "anonymous-rating"]
        # officers assign several cases at once, whoever has filed them. A case of their own is only left out
        known = [row for row in known if row.route != "POST /api/v1/cases/assignments"]
        tried = [each for row in known for each in calls.try_as_everybody(row)]
    assert len(tried) > 100
    assert [str(each) for each in tried if not each.is_as_expected] == []


@pytest.mark.parametrize("prefix", [pytest.param("/api/", id="API"), long("/", id="pages, too")])
def test_only_a_handler_of_the_service_reaches_a_companys_objects(
    issuer: str, everybody: Mapping[str, Caller], addresses: MethodsByPath, prefix: str
) -> None:
    table = [row for row in company_rows() if row.path.startswith(prefix)]
    with company(issuer, everybody) as (members, objects), ThreadPoolExecutor(CONCURRENCY) as pool:
        calls = Calls(members, objects, addresses, compared=("ex-member",))
        tried = [each for of_row in pool.map(calls.try_as_everybody, table) for each in of_row]
    assert len(tried) > 100
    assert [str(each) for each in tried if not (each.is_as_expected and each.hides_existence)] == []
