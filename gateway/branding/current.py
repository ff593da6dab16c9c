"""What pages show of the site settings. An environment variable that is set wins over what operators have saved."""

from __future__ import annotations

import hashlib
import json
import re
from typing import Final

from chassis.domain.site_colour import DEFAULT
from gateway import city
from gateway.branding.colours import main_colour, with_colour
from gateway.files.home_picture import DEFAULT_PICTURE_URL, HomePicture
from gateway.i18n import Catalogue
from gateway.settings import DEFAULT_PHONE, GatewaySettings, text_of
from onehall.contracts.city import Site, Text

PICTURES: Final = "/site-pictures"
_DRAWING_VERSION: Final = 2
"""Browsers keep the pictures for good, so raise this when the same logo is drawn differently."""
ICP_URL: Final = "https://beian.miit.gov.cn/"
POLICE_URL: Final = "https://beian.mps.gov.cn/#/query/webSearch?code="


def overrides(settings: GatewaySettings) -> dict[str, str]:
    """Return the names of the environment variables that are set, by the field of the site that they override."""
    variables = (
        ("place_name", "ONEHALL_PLACE_NAME", settings.place_name),
        ("picture", "ONEHALL_PLACE_PICTURE", settings.place_picture),
        ("phone", "ONEHALL_PHONE", settings.phone != DEFAULT_PHONE),
        ("phone_hours", "ONEHALL_PHONE_HOURS", settings.phone_hours),
    )
    return {field: name for field, name, is_set in variables if is_set}


class Branding:
    def __init__(self, site: Site, settings: GatewaySettings, picture: HomePicture | None) -> None:
        self.site = site
        self.version = _hash(site) if site else ""
        """Changes with the site settings, and is empty without any."""
        self.colour = main_colour()
        self.place_name: Text | str = text_of(settings.place_name) or site.get("place_name", "")
        self.phone = settings.phone if "phone" in overrides(settings) else site.get("phone", DEFAULT_PHONE)
        self.phone_hours: Text | str = text_of(settings.phone_hours) or site.get("phone_hours", "")
        self.pictures_version = _hash([_DRAWING_VERSION, site.get("logo"), site.get("picture"), self.colour])
        self.logo = self._url("logo.png") if "logo" in site else ""
        self.compact_logo = self._url("compact-logo.png") if self.logo else ""
        self.favicon = self._url("icon-64.png") if self.logo else with_colour("/static/favicon.svg")
        self.saved_picture = self._url("place.jpg") if "picture" in site else ""
        self.home_picture = picture.address if picture else self.saved_picture or with_colour(DEFAULT_PICTURE_URL)

    def app_icon(self, size: int, purpose: str = "any") -> str:
        if not self.logo and self.colour == DEFAULT:
            return f"/static/icons/app-{size}.png"
        return self._url(f"{'maskable' if purpose == 'maskable' else 'icon'}-{size}.png")

    def place_beside_name(self, translate: Catalogue) -> str:
        """Return the place's name for the header. It is empty if the platform's name has it, as most do."""
        place = translate.pick(self.place_name)
        return "" if place in translate.pick(self.site.get("name")) else place

    def legal_notes(self, translate: Catalogue) -> list[tuple[str, str]]:
        """Return who runs the site and its registration numbers, each with a URL that may be empty."""
        site, notes = self.site, []
        if "owner" in site:
            notes.append((translate("site.owner", name=translate.pick(site["owner"])), ""))
        if "site_code" in site:
            notes.append((translate("site.code", code=site["site_code"]), ""))
        if "icp_number" in site:
            notes.append((site["icp_number"], ICP_URL))
        if "police_number" in site:
            notes.append((site["police_number"], POLICE_URL + re.sub("[^0-9]", "", site["police_number"])))
        return notes

    def _url(self, name: str) -> str:
        return f"{PICTURES}/{name}?v={self.pictures_version}"


class BrandingCache:
    def __init__(self, settings: GatewaySettings, picture: HomePicture | None) -> None:
        self._settings = settings
        self._picture = picture
        self._branding: Branding | None = None

    def get(self) -> Branding:
        """Return the branding that is in force. It is made again only when the city has changed."""
        site = city.current().site
        if self._branding is None or self._branding.site is not site:
            self._branding = Branding(site, self._settings, self._picture)
        return self._branding


def _hash(value: object) -> str:
    return hashlib.sha256(json.dumps(value, sort_keys=True).encode()).hexdigest()[:12]
