"""The values of the dimension `change`: what happens after staff have acted, and before the applicant responds."""

from __future__ import annotations

from typing import TYPE_CHECKING

from tests.journeys.channels import WEB
from tests.journeys.city import DEPARTMENT, PASSWORD, REGION
from tests.journeys.model import OFFICE, Agent, Company, Journey, Person
from tests.journeys.value import Value
from tests.support.factories.city_workbooks import workbook
from tests.support.servers.processes import wait_until

if TYPE_CHECKING:
    from tests.journeys.dimensions import Combination


class Change(Value):
    needs_own_item = False

    def prepare(self, journey: Journey) -> None:
        """Set up what has to exist before the filing."""

    def happen(self, journey: Journey) -> None:
        """Make the change on the platform, and in the model."""
        raise NotImplementedError


class Nothing(Change):
    name = "nothing"

    def happen(self, journey: Journey) -> None:
        """The case only waits."""


class Leaves(Change):
    """The filer gives up their membership or mandate."""

    name = "leaves"

    def happen(self, journey: Journey) -> None:
        filer = journey.filer
        journey.old_session = WEB.browser(journey, filer)
        grants = "memberships" if filer.company else "mandates"
        confirmed = {"confirmed": "only-representative"} if filer.company else {}
        journey.city.own_api(filer.person).send(f"/{grants}/{filer.grant}", method="DELETE", params=confirmed)
        journey.entitled.remove(filer)
        journey.leaver = filer

    def why_not(self, combination: Combination) -> str | None:
        return None if combination.applicant.has_agent else "there is no agent who could leave"


class Renamed(Change):
    name = "renamed"

    def happen(self, journey: Journey) -> None:
        journey.company.name = Company.new().name
        journey.company.is_renamed = True
        journey.city.check_register(journey.company)

    def why_not(self, combination: Combination) -> str | None:
        return None if combination.applicant.roles else "the applicant is no company"


class Deregistered(Renamed):
    name = "deregistered"

    def happen(self, journey: Journey) -> None:
        journey.company.is_deregistered = True
        journey.city.check_register(journey.company)

    def why_not(self, combination: Combination) -> str | None:
        if combination.course.name in ("renew", "change", "cancel"):
            return "a deregistered company files nothing"
        return super().why_not(combination)


class Merged(Change):
    """The filer registers online, and a clerk merges the account from the counter into the new one."""

    name = "merged"

    def happen(self, journey: Journey) -> None:
        person = journey.filer.person
        person.is_verified = False
        person.has_email = person.has_mobile = True
        journey.city.register(person)
        journey.city.check_phone_code(person)
        card = {"username": person.username, "id_number": person.id_number, "name": person.name}
        journey.city.counter_api.send("/assurance", card)
        person.is_verified = True
        if journey.company:
            # The membership has moved, and has a new id.
            (membership,) = journey.city.own_api(person).read("/memberships")["memberships"]
            journey.filer = journey.representative = Agent(person, journey.company, membership["id"])
            journey.entitled = [journey.filer]

    def why_not(self, combination: Combination) -> str | None:
        return "there is no account from a counter to merge" if combination.applicant.can_sign_in else None


class Closed(Change):
    """The filer closes their account."""

    name = "closed"

    def happen(self, journey: Journey) -> None:
        filer = journey.filer
        browser = WEB.browser(journey, Agent(filer.person, filer.person))
        page = browser.open("/account/close")
        if filer == journey.representative:
            journey.record("tasks.sole-representative", journey.company.name in page.text, page)
        browser.submit(page.form("/account/close"), {"sure": "yes", "password": PASSWORD}).require_ok()
        filer.person.is_closed = True
        journey.entitled.remove(filer)

    def why_not(self, combination: Combination) -> str | None:
        if not combination.applicant.can_sign_in:
            return "closing an account needs a sign-in"
        if combination.course.name in ("withdraw", "renew", "change", "cancel") and not combination.applicant.has_agent:
            return "nobody is left to withdraw or to apply again"
        return None


class Republished(Change):
    name = "republished"
    needs_own_item = True

    def happen(self, journey: Journey) -> None:
        journey.combination.service.republish(journey.city, journey.item)


class OfficerJoins(Change):
    """An officer of the department joins the company that applies, or that the applicant has named."""

    name = "conflict"

    def happen(self, journey: Journey) -> None:
        officer = Person.new(role="officer")
        journey.city.register(officer)
        journey.city.invite(journey.representative, officer, "handler")
        # A token names the companies that its holder had when it was issued.
        journey.city.forget(officer)
        journey.conflicted = officer

    def why_not(self, combination: Combination) -> str | None:
        applicant = combination.applicant
        if not applicant.roles and applicant.name != "outsider":
            return "there is no company to join"
        return None if applicant.can_sign_in else "inviting somebody needs a sign-in"


class DepartmentMerged(Change):
    """The case begins in a department of its own. That is closed, and an officer of its successor goes on."""

    name = "reorganised"
    needs_own_item = True

    def prepare(self, journey: Journey) -> None:
        city = journey.city
        code = journey.item.code
        file = city.folder / f"{code}.xlsx"
        file.write_bytes(workbook(部门=[["部门名称", "所在区划", "部门代码"], [f"{code}局", REGION, code]]))
        city.run("city", "import", str(file), "--yes")
        journey.officer = Person.new(role="officer")
        city.register(journey.officer, department=code)
        journey.office = f"{code}局"
        city.run("city", "move", code, *journey.item.parts, "--to", code, "--yes")
        wait_until("the service has moved", lambda: city.staff_api.read(f"/items/{code}")["department"] == code)

    def happen(self, journey: Journey) -> None:
        city = journey.city
        code = journey.item.code
        successor = city.own_api(city.usual_officer)
        before = successor.get(f"/cases/{journey.number}")
        journey.record("access.successor", not before.is_success, "the case was open to them before the merger")
        city.run("city", "merge", code, "--into", DEPARTMENT, "--yes")
        wait_until("the service has followed", lambda: successor.read(f"/items/{code}")["department"] == DEPARTMENT)
        listed = [case["number"] for case in successor.read("/cases", q=journey.number)["items"]]
        journey.record("access.successor", listed == [journey.number], listed)
        journey.officer = None
        journey.office = OFFICE


CHANGES = (
    Nothing(),
    Leaves(),
    Renamed(),
    Deregistered(),
    Merged(),
    Closed(),
    Republished(),
    OfficerJoins(),
    DepartmentMerged(),
)
