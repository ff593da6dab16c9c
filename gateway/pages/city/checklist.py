"""The operators' checklist of what a platform needs before it opens. It is their first page until all of it is done."""

from __future__ import annotations

import asyncio
import logging
from dataclasses import dataclass
from typing import Final

from starlette.responses import RedirectResponse, Response

from chassis.domain.responses.launch_readiness import CatalogueReadiness, StaffReadiness
from gateway import city
from gateway.city import CurrentCity
from gateway.http.lazy_routes import Router
from gateway.rpc.methods import cases, identity
from gateway.web.layout.navigation import PLATFORM
from gateway.web.page import Page, ThisPage, text_in
from onehall.contracts.errors import InvalidInput

log = logging.getLogger(__name__)

router = Router(prefix="/operator")

CHECKLIST: Final = "/operator/checklist"
_NEEDED: Final = ("name", "privacy_controller", "privacy_contact")
_ADVISED: Final = ("logo", "icp_number", "owner", "privacy_notice")
"""A platform in a closed network has no ICP number, so these settings do not keep it from being ready."""


@dataclass(frozen=True, slots=True)
class Checklist:
    """`catalogue` and `staff` are the services' reports. The rest comes from the city in this process' memory."""

    city: CurrentCity
    catalogue: CatalogueReadiness
    staff: StaffReadiness
    has_sms: bool | None

    @property
    def missing_settings(self) -> list[str]:
        # without a controller, the privacy notice names who runs the site
        site = {"privacy_controller": self.city.site.get("owner"), **self.city.site}
        return [name for name in (*_NEEDED, *_ADVISED) if not site.get(name)]

    @property
    def without_officers(self) -> list[str]:
        """The departments that offer a service and have no officer. They may decide in a system of their own."""
        return sorted(self.catalogue["online"].keys() - self.staff["officers"].keys())

    @property
    def offices_without_reviewer(self) -> int:
        """A department that offers a service and has no office counts as one."""
        offices = self.city.open_offices
        without_office = self.catalogue["online"].keys() - {office["department"] for office in offices}
        return len(without_office) + sum("reviewer_url" not in office for office in offices)

    @property
    def steps(self) -> dict[str, bool]:
        """Whether each step is done, in the order in which operators take them."""
        has_entries = bool(self.city.open_regions and self.city.open_departments)
        return {
            "city": set(_NEEDED).isdisjoint(self.missing_settings),
            "directory": self.city.city["is_declared"] and has_entries,
            "staff": bool(self.staff["officers"]),
            "email": self.staff["email_confirmed_at"] is not None,
            "services": bool(self.catalogue["online"]) and not self.catalogue["of_demo"],
            "links": bool(self.catalogue["online"]) and self.catalogue["materials_to_link"] == 0,
            "identity": self.catalogue["verified_identity"] is not None,
        }

    @property
    def connections(self) -> dict[str, bool | None]:
        """Whether each external system is set up, or None if that is not known. A platform can open without them."""
        return {
            "verification": self.staff["verifies_online"],
            "sms": self.has_sms,
            "seal": self.catalogue["has_seals"],
        }

    @property
    def missing_connections(self) -> list[str]:
        return [name for name, is_set_up in self.connections.items() if not is_set_up]

    @property
    def is_ready(self) -> bool:
        return all(self.steps.values())


@router.get("")
@router.get("/")
async def go_to_start(page: ThisPage) -> Response:
    """Redirect to the checklist while something on it is open. The demo needs none of it."""
    if page.state.settings.is_demo or not page.signed_in.actor.has_role("operator"):
        return RedirectResponse(PLATFORM, 303)
    try:
        is_ready = (await _load(page)).is_ready
    except Exception as error:  # operators must get to work even if a service fails
        log.info("the checklist cannot be read (%s), so the operator gets the Platform page", type(error).__name__)
        is_ready = True
    return RedirectResponse(PLATFORM if is_ready else CHECKLIST, 303)


@router.get("/checklist")
async def show_checklist(page: ThisPage) -> Response:
    return await _render(page)


@router.post("/checklist")
async def choose_identity(page: ThisPage) -> Response:
    try:
        await page.call_as_oneself(cases.save_identity_requirement, text_in(await page.form(), "verified_identity"))
    except InvalidInput:
        return await _render(page, 422, page.translate("checklist.identity-choose"))
    return RedirectResponse(f"{CHECKLIST}#identity", 303)


async def _render(page: Page, status: int = 200, fault: str = "") -> Response:
    is_local = not page.state.settings.is_production
    return page.render("city/checklist.html", status, checklist=await _load(page), is_local=is_local, fault=fault)


async def _load(page: Page) -> Checklist:
    catalogue, staff = await asyncio.gather(
        page.call_as_oneself(cases.get_catalogue_readiness), page.call_as_oneself(identity.get_staff_readiness)
    )
    settings = page.state.settings
    # only the sender needs these settings, so the gateway may not have been given them
    knows_sms = settings.sms_templates is not None or settings.sms_providers
    return Checklist(city.current(), catalogue, staff, settings.has_sms if knows_sms else None)
