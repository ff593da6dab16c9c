"""The values of the dimension `applicant`: whose case it is, and who files it."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta
from typing import TYPE_CHECKING

from tests.journeys.channels import WEB
from tests.journeys.model import Agent, Company, Journey, Person
from tests.journeys.value import Value

if TYPE_CHECKING:
    from tests.journeys.dimensions import Combination


class Applicant(Value):
    channels: tuple[str, ...] = ("web", "app", "api", "counter", "kiosk", "partner")
    why_only = ""
    """Why the other channels are not open to this applicant."""
    roles: tuple[str, ...] = ()
    """The roles of the company's members who are entitled."""
    can_sign_in = True
    has_agent = False
    """Whether the case goes on with somebody else if the filer is gone."""

    def arrive(self, journey: Journey) -> list[Agent]:
        """Create the people, and return those who are entitled. The first one files."""
        raise NotImplementedError

    def why_not(self, combination: Combination) -> str | None:
        return None if combination.channel.name in self.channels else self.why_only


def _register(journey: Journey, *, is_verified: bool = True, has_email: bool = True) -> Person:
    person = Person.new(is_verified=is_verified)
    person.has_email = has_email
    journey.city.register(person, level=3 if journey.combination.service.is_listed else journey.level)
    return person


def _prepare_letters(journey: Journey, filer: Agent, colleague: Agent) -> None:
    """The filer's account has their home address, and the colleague wants letters. So one could go to that home."""
    if not journey.combination.service.asks_for_address:
        return
    person = filer.person
    address = {"addressee": person.name, "region": "云川市临江区", "street": person.street, "postal_code": "310000"}
    browser = WEB.browser(journey, Agent(person, person))
    browser.post("/account/postal-address", address | {"country": "CN"}).require_ok()
    api = journey.city.own_api(colleague.person)
    preferences = api.read("/preferences")
    preferences["topics"]["action"].append("letter")
    api.send("/preferences", preferences, "PUT")


class Citizen(Applicant):
    name = "person"

    def arrive(self, journey: Journey) -> list[Agent]:
        person = _register(journey)
        return [Agent(person, person)]


class Parent(Citizen):
    """Somebody who applies for their child. The case is in their account, and its result names the child."""

    name = "parent"

    def arrive(self, journey: Journey) -> list[Agent]:
        journey.child = Person.new()
        return super().arrive(journey)

    def why_not(self, combination: Combination) -> str | None:
        if combination.service.name not in ("imported", "inperson", "township", "lacking", "report", "enquiry"):
            return "the other services are about a business, or about the account's own person"
        return None


class Unverified(Applicant):
    """Somebody who has registered with only a phone, and whose identity nobody has checked."""

    name = "unverified"
    channels = ("web", "app", "api", "kiosk")
    why_only = "clerks and partners verify whom they serve"

    def arrive(self, journey: Journey) -> list[Agent]:
        person = _register(journey, is_verified=False, has_email=False)
        return [Agent(person, person)]


class Offline(Applicant):
    """A person who cannot sign in. A clerk or the partner opens their account.

    Who comes to the counter has no mobile phone, and so only the receipt.
    """

    name = "offline"
    channels = ("counter", "partner")
    why_only = "the other channels need a sign-in"
    can_sign_in = False

    def arrive(self, journey: Journey) -> list[Agent]:
        person = Person.new()
        person.has_email = False
        if journey.combination.channel.name == "counter":
            person.has_mobile = False
            journey.city.register_at_counter(person)
        return [Agent(person, person)]


class Family(Applicant):
    """A relative with a mandate for this service. Whoever has given it has only a phone."""

    name = "family"
    channels = ("web", "api")
    why_only = "mandates are used on the web and by the API"
    has_agent = True

    def arrive(self, journey: Journey) -> list[Agent]:
        principal = _register(journey, has_email=False)
        relative = _register(journey)
        until = datetime.now(UTC).date() + timedelta(days=30)
        offer = {"agent": relative.id_number, "item": journey.item.code, "until": str(until)}
        mandate = journey.city.own_api(principal).send("/mandates", offer)["id"]
        journey.city.own_api(relative).send(f"/mandates/{mandate}/accept")
        return [Agent(relative, principal, mandate, (journey.item.code,)), Agent(principal, principal)]


class Representative(Applicant):
    """The legal representative of a company that also has a manager."""

    name = "representative"
    channels = ("web", "app", "api", "counter")
    why_only = "kiosks and partners serve only persons"
    roles = ("representative", "manager")
    has_agent = True

    def arrive(self, journey: Journey) -> list[Agent]:
        journey.representative = journey.city.confirm_company(Company.new(), _register(journey))
        manager = journey.city.invite(journey.representative, _register(journey), "manager")
        _prepare_letters(journey, journey.representative, manager)
        return [journey.representative, manager]


class Owner(Applicant):
    """The only member of a company, who never signs in."""

    name = "owner"
    channels = ("counter",)
    why_only = "the other channels need a sign-in, or serve only persons"
    roles = ("representative",)
    can_sign_in = False

    def arrive(self, journey: Journey) -> list[Agent]:
        person = Person.new()
        journey.city.register_at_counter(person)
        journey.representative = journey.city.confirm_company(Company.new(), person)
        return [journey.representative]


class Handler(Applicant):
    """An accountant who handles this one service for two companies."""

    name = "handler"
    channels = ("web", "app", "api")
    why_only = "handlers of named services act only online"
    roles = ("handler", "representative")
    has_agent = True

    def arrive(self, journey: Journey) -> list[Agent]:
        city = journey.city
        items = (journey.item.code,)
        accountant = _register(journey)
        journey.representative = city.confirm_company(Company.new(), _register(journey))
        other_client = city.confirm_company(Company.new(), _register(journey))
        city.invite(other_client, accountant, "handler", items)
        handler = city.invite(journey.representative, accountant, "handler", items)
        _prepare_letters(journey, handler, journey.representative)
        return [handler, journey.representative]


class Outsider(Applicant):
    """A person who types the name and code of a company on the platform, and is no member of it."""

    name = "outsider"

    def arrive(self, journey: Journey) -> list[Agent]:
        journey.stated = journey.representative = journey.city.confirm_company(Company.new(), _register(journey))
        person = _register(journey)
        return [Agent(person, person)]

    def why_not(self, combination: Combination) -> str | None:
        return None if combination.service.asks_for_company else "the form has no question for a credit code"


APPLICANTS = (Citizen(), Parent(), Unverified(), Offline(), Family(), Representative(), Owner(), Handler(), Outsider())
