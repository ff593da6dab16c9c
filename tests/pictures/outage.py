"""The operator's pages before and during an outage of the broker."""

from __future__ import annotations

from collections.abc import Collection

from cli.local.platform import Platform
from tests.chaos.support.faults import stopped
from tests.pictures.camera import LAPTOP, Camera
from tests.support.e2e.pages import open_signed_in, visiting
from tests.support.factories.demo_users import People
from tests.support.servers.processes import wait_until

NAMES = ("platform-well", "platform", "follow-a-case")


def take(camera: Camera, platform: Platform, people: People, names: Collection[str]) -> None:
    pictures = {}
    people.sign_in("citizen")
    with visiting(camera.browser, camera.base, camera.language, news=True) as page:
        page.set_viewport_size(LAPTOP)
        open_signed_in(page, "/operator/platform", "operator")
        # a rate is pending until the second reading
        page.locator("[data-connection]", has_text="…").first.wait_for(state="detached")
        pictures["platform-well"] = page.screenshot()
        with stopped(platform, "broker"):
            numbers = [people.file_until_answered() for _ in range(4)]
            backlog = page.locator("[data-connection=published-cases] .oh-backlog--waiting")
            wait_until("the filings wait", lambda: int(backlog.get_attribute("data-backlog") or 0) >= len(numbers))
            pictures["platform"] = page.screenshot()
            page.goto(f"/operator/platform/case?number={numbers[0]}")
            pictures["follow-a-case"] = page.screenshot()
    for name, png in pictures.items():
        if name in names:
            camera.save(name, png)
