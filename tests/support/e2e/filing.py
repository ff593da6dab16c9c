"""Fixtures and steps for end-to-end tests of drafts and filing."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
from PIL import Image, ImageDraw
from playwright.sync_api import Page, expect

from tests.support.e2e.pages import translate


def expect_draft_status(page: Page, key: str) -> None:
    expect(page.locator("#draft-status")).to_contain_text(translate(key).partition("{")[0].strip())


def photo_of(tmp_path: Path, name: str, changed: Callable[[Image.Image], Image.Image] = Image.Image.copy) -> Path:
    """Make a file with a photo, as a phone takes it: a white paper with writing on a table. `changed` can change the
    picture before it is saved."""
    taken = Image.new("RGB", (1600, 1200), (90, 70, 50))
    paper = Image.new("RGB", (1000, 700), (240, 240, 235))
    draw = ImageDraw.Draw(paper)
    for line in range(12):
        for word in range(10):
            draw.rectangle((60 + 90 * word, 50 + 50 * line, 120 + 90 * word, 70 + 50 * line), fill=(20, 20, 30))
    taken.paste(paper, (300, 250))
    file = tmp_path / f"{name}.jpg"
    changed(taken).save(file)
    return file


ITEM = "residence-permit"


@pytest.fixture
def draft(people):
    """Make a draft, and yield its path. It is deleted after the test."""
    citizen = people.sign_in("citizen")
    made = citizen.post("/api/v1/drafts", json={"item": ITEM, "form": {}}).raise_for_status().json()["id"]
    yield f"/drafts/{made}"
    citizen.delete(f"/api/v1/drafts/{made}")
