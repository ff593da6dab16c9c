"""What the demo's staff do with a case over the API, and the photo that an approval needs."""

from __future__ import annotations

from http import HTTPStatus
from typing import Any

import httpx2


def act(person: httpx2.Client, number: str, action: str, **members: object) -> httpx2.Response:
    """Read the case, and do an action on the version that was read."""
    version = person.get(f"/api/v1/cases/{number}").raise_for_status().headers["ETag"]
    body = {"action": action, **members}
    return person.post(f"/api/v1/cases/{number}/actions", json=body, headers={"If-Match": version})


def accept(staff: httpx2.Client, number: str) -> None:
    """Accept a case. Its applicant shows the originals of the documents that are not uploaded."""
    response = act(staff, number, "accept")
    if errors := _list_errors(response):
        originals = [error["pointer"].removeprefix("/seen/") for error in errors]
        response = act(staff, number, "accept", seen=originals)
    response.raise_for_status()


def approve(officer: httpx2.Client, number: str, note: str | None = None) -> None:
    """Approve a case despite its warnings. The demo's people apply for the same thing each time that it is played,
    and some of its applications are the examples of their services."""
    response = act(officer, number, "approve", note=note)
    if warnings := [error["warning"] for error in _list_errors(response) if "warning" in error]:
        response = act(officer, number, "approve", note=note, confirmed=warnings)
    response.raise_for_status()


def hand_in_photo(applicant: httpx2.Client, number: str, idempotency_key: str | None = None) -> None:
    # Pillow would slow down every sign-in
    from gateway.printing import fonts, specimens

    fonts.wait_for_fonts()
    photo = {"file": ("photo.jpg", specimens.draw_portrait(), "image/jpeg")}
    headers = {"Idempotency-Key": idempotency_key} if idempotency_key else {}
    url = f"/api/v1/cases/{number}/documents"
    applicant.post(url, params={"document": "photo"}, files=photo, headers=headers).raise_for_status()


def _list_errors(response: httpx2.Response) -> list[dict[str, Any]]:
    if response.status_code != HTTPStatus.UNPROCESSABLE_ENTITY:
        return []
    return list(response.json().get("errors", ()))
