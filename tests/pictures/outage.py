"""The operator's pages before and during an outage of the broker."""

from __future__ import annotations

from collections.abc import Collection

from cli.local.platform import Platform
from tests.chaos.support.faults import stopped
from tests.pictures.camera import Camera
from tests.support.factories.demo_users import People
from tests.support.servers.processes import SLOW

NAMES = ("platform-well", "platform", "follow-a-case")


def take(camera: Camera, platform: Platform, people: People, names: Collection[str]) -> None:
    pictures = {}
    with camera.open("/operator/platform", "operator") as page:
        page.set_default_timeout(SLOW * 1000)
        # a rate is unknown until the second reading
        page.locator("[data-connection]", has_text="?").first.wait_for(state="detached")
        pictures["platform-well"] = page.screenshot()
        with stopped(platform, "broker"):
            numbers = [people.file_until_answered() for _ in range(4)]
            page.locator('[data-connection="published-cases"] [data-backlog="4"]').wait_for()
            pictures["platform"] = page.screenshot()
            page.goto(f"/operator/platform/case?number={numbers[0]}")
            pictures["follow-a-case"] = page.screenshot()
    for name, png in pictures.items():
        if name in names:
            camera.save(name, png)
