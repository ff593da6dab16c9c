"""People who leave as many kinds of data as they can, also those that no journey leaves: things begun and not sent."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

from tests.journeys.browser import Api
from tests.journeys.catalogue import ID_CARD, INSPECTION, Listed
from tests.journeys.channels import WEB
from tests.journeys.city import DEPARTMENT, PASSWORD, REGION, City
from tests.journeys.dimensions import Combination
from tests.journeys.model import Agent, Company, Journey, Person
from tests.journeys.offer_lists import offer_in_job
from tests.journeys.records import take_proof
from tests.journeys.story import arrive
from tests.support.e2e.reporting_site import ReportingSite
from tests.support.factories.sample_files import picture

_PHOTO = ("photo.jpg", picture("JPEG", (300, 400)))

UNTRACED = {
    "cases.declaration_checks",
    "cases.draft_handovers",
    "cases.evidence",
    "cases.evidence_consents",
    "cases.joint_cases",
    "identity.authorization_codes",
    "identity.ceremonies",
    "identity.claim_notices",
    "identity.code_factors",
    "identity.device_authorizations",
    "identity.endpoints",
    "identity.logout_notices",
    "identity.look_reports",
    "identity.office_posts",
    "identity.one_time_codes",
    "identity.passkeys",
    "identity.pending_sign_ins",
    "identity.recoveries",
    "identity.recovery_attempts",
    "identity.recovery_codes",
    "identity.registry_checks",
    "identity.security_notice_addresses",
    "identity.security_notices",
    "identity.totp_factors",
    "identity.unsent_forms",
    "identity.upstream_links",
    "identity.user_code_tries",
    "notify.schedule",
}
"""Tables with an owner in which these people leave nothing, so only other tests check them. It may only shrink."""


def leave_traces(city: City, journey_id: str) -> Journey:
    """Take the journey up to its change, with several cases."""
    journey = Journey(city, Combination.parse(journey_id), level=3)
    city.reset_rate_limits()
    arrive(journey)
    filer = journey.filer
    channel = journey.combination.channel
    staff = city.staff_api
    membership = city.confirm_company(Company.new(), filer.person)
    _claim_company(city, filer.person)
    journey.booking = channel.book(journey, filer)
    decided = channel.file(journey, filer)
    waiting = channel.file(journey, filer)
    api = city.own_api(filer.person) if filer.person.can_sign_in else city.api_at_counter(filer.person)

    staff.act(decided, "accept")
    staff.send(f"/cases/{decided}/steps/{INSPECTION}/record", {"form": {"passed": True}}, "PUT")
    staff.act(decided, "finish_step")
    staff.act(decided, "approve")

    staff.send(f"/cases/{waiting}/questions", {"text": "招牌朝向哪边？"})
    api.send(f"/cases/{waiting}/answer/photos", files={"file": _PHOTO})
    staff.act(waiting, "request_correction", missing=[{"document": ID_CARD}], note="请补正。")
    api.upload(f"/cases/{waiting}", ID_CARD, _PHOTO)

    _begin_draft(journey, api)
    take_proof(journey)
    if filer.person.can_sign_in:
        channel.file(journey, membership)
        _begin_draft(journey, city.api(membership))
        _act_for_relative(journey)
        _use_account(journey, decided)
        _apply_at_another_site(city, filer.person)
    else:
        offer_in_job(city, Listed().publish(city).code, filer.person)
    return journey


def _claim_company(city: City, person: Person) -> None:
    """The company has a representative, so the person waits for a second clerk."""
    company = Company.new()
    representative = Person.new()
    city.register(representative)
    city.confirm_company(company, representative)
    city.confirm_company(company, person)


def _apply_at_another_site(city: City, person: Person) -> None:
    site = ReportingSite(city.site.base, city.run, DEPARTMENT, REGION)
    site.sign_in(city.browser(person).http, person.username, PASSWORD)
    site.report("submitted").raise_for_status()


def _begin_draft(journey: Journey, api: Api) -> None:
    draft = api.send("/drafts", {"item": journey.item.code, "form": {}})["id"]
    api.upload(f"/drafts/{draft}", ID_CARD, _PHOTO)


def _act_for_relative(journey: Journey) -> None:
    city = journey.city
    person = journey.filer.person
    relative = Person.new()
    city.register(relative)
    until = datetime.now(UTC).date() + timedelta(days=30)
    offer = {"agent": person.id_number, "item": journey.item.code, "until": str(until)}
    mandate = city.own_api(relative).send("/mandates", offer)["id"]
    city.own_api(person).send(f"/mandates/{mandate}/accept")
    journey.combination.channel.file(journey, Agent(person, relative, mandate))


def _use_account(journey: Journey, decided: str) -> None:
    person = journey.filer.person
    api = journey.city.own_api(person)
    browser = WEB.browser(journey, journey.filer)
    day = datetime.now(UTC).date() + timedelta(days=200)
    browser.post(f"/items/{journey.item.code}/remind", {"day": day.isoformat()}).require_ok()
    browser.post("/account/offers", {"item": journey.item.code}).require_ok()
    browser.post("/account/mandates/ask", {"phone": Person.new().phone, "item": journey.item.code}).require_ok()
    address = {"addressee": person.name, "region": "云川市临江区", "street": person.street, "postal_code": "310000"}
    browser.post("/account/postal-address", address | {"country": "CN"}).require_ok()
    api.send("/preferences", api.read("/preferences"), "PUT")
    api.send("/messages", {"kind": "question", "text": "招牌可以换颜色吗？请答复，谢谢。", "case": decided})
    api.send(f"/cases/{decided}/rating", {"score": 5, "is_anonymous": True})
