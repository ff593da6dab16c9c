"""Notification preferences: how people want to be notified: about which topics, through which channels, in which
language, when, and how often."""

from __future__ import annotations

from typing import Any

from starlette.datastructures import FormData
from starlette.exceptions import HTTPException
from starlette.responses import RedirectResponse, Response

from gateway.auth.sessions import CHOSEN, CHOSEN_SECONDS, LANGUAGE, LANGUAGE_SECONDS
from gateway.http.lazy_routes import Router
from gateway.i18n import is_language
from gateway.rpc.methods import identity, notify
from gateway.web.language_preference import save_language
from gateway.web.page import Page, ThisPage, text_in
from gateway.web.problems import describe_error
from onehall.contracts.errors import InvalidInput

router = Router(prefix="/inbox/preferences")

PAGE = "/inbox/preferences"
ACTION, WORK = "action", "work"
TOPICS = (ACTION, "progress", "drafts", "rating", WORK)
CHANNELS = ("inbox", "mail")
"""The channels that a person can switch on or off for all topics together. Single topics may have others, too."""

BY_LETTER = (ACTION, "progress")
"""The topics about which people may get letters. For other topics, a letter would arrive too late."""

ZONES = (
    *("Asia/Shanghai", "Asia/Urumqi", "Asia/Hong_Kong", "Asia/Macau", "Asia/Taipei", "Asia/Singapore", "Asia/Tokyo"),
    *("Asia/Seoul", "Asia/Bangkok", "Asia/Jakarta", "Asia/Dhaka", "Asia/Calcutta", "Asia/Karachi", "Asia/Almaty"),
    *("Asia/Dubai", "Europe/Moscow", "Europe/Istanbul", "Africa/Cairo", "Africa/Nairobi", "Africa/Johannesburg"),
    *("Africa/Lagos", "Europe/Berlin", "Europe/Paris", "Europe/London", "America/Sao_Paulo", "America/New_York"),
    *("America/Chicago", "America/Denver", "America/Los_Angeles", "Pacific/Honolulu", "Australia/Perth"),
    *("Australia/Sydney", "Pacific/Auckland"),
)
"""The time zones that the page offers. The API accepts all zones, and the page keeps one that was chosen there."""

FIELDS = {"/quiet_hours/from": "quiet-from", "/quiet_hours/until": "quiet-until", "/time_zone": "time-zone"}
"""The form's field for each error, by the pointer of the error. Any other error is shown at the table of topics."""


@router.get("")
async def show_preferences(page: ThisPage) -> Response:
    return _page(page, await page.call(notify.get_preferences))


@router.post("")
async def set_preferences(page: ThisPage) -> Response:
    chosen = chosen_in(await page.form())
    locale = chosen["locale"]
    if not is_language(locale):
        return RedirectResponse(PAGE, 303)
    try:
        await page.call(notify.set_preferences, chosen)
    except InvalidInput as error:
        errors = {
            FIELDS.get(field_error["pointer"], "topics"): describe_error(field_error, page.translate)
            for field_error in error.faults
        }
        return _page(page, await page.call(notify.get_preferences) | chosen, errors)
    is_saved = await save_language(page.rpc, page.signed_in.actor, locale, identity.choose_language)
    response = RedirectResponse(f"{PAGE}?saved=1", 303)
    page.cookies.set(response, LANGUAGE, locale, LANGUAGE_SECONDS)
    if not is_saved:
        page.cookies.set(response, CHOSEN, locale, CHOSEN_SECONDS)
    return response


def chosen_in(posted: FormData) -> dict[str, Any]:
    """Return the choices in the posted form, as `notify` takes them. Topics that were not on the page are left out, so
    they do not change."""
    topics = {topic: _texts(posted, f"by-{topic}") for topic in TOPICS if topic in posted.getlist("topic")}
    if not topics:
        raise HTTPException(400)
    if ACTION in topics:
        topics[ACTION] = ["inbox", *topics[ACTION]]
    begins, ends = (text_in(posted, name).replace("：", ":") for name in ("quiet-from", "quiet-until"))
    return {
        "locale": text_in(posted, "locale"),
        "channels": [channel for channel in CHANNELS if any(channel in channels for channels in topics.values())],
        "topics": topics,
        "time_zone": text_in(posted, "time-zone"),
        "quiet_hours": {"from": begins, "until": ends} if begins or ends else None,
        "digest": text_in(posted, "digest") or None,
    }


def _texts(posted: FormData, name: str) -> list[str]:
    return [value for value in posted.getlist(name) if isinstance(value, str)]


def _page(page: Page, preferences: dict[str, Any], errors: dict[str, str] | None = None) -> Response:
    topics = preferences["topics"]
    used = {
        topic: [channel for channel in topics.get(topic, CHANNELS) if _is_on(channel, preferences["channels"])]
        for topic in TOPICS
        if topic != WORK or page.signed_in.actor.works_on_cases or page.signed_in.actor.is_operator
    }
    without_address = preferences["without_address"]
    zone = preferences["time_zone"]
    zones = ZONES if zone in ZONES else (*ZONES, zone)
    return page.render(
        "account/preferences.html",
        422 if errors else 200,
        preferences=preferences,
        topics=used,
        offered=[channel for channel in preferences["offered"] if channel not in without_address],
        without_address=without_address,
        by_letter=BY_LETTER,
        zones=[(name, page.translate.city_name(name)) for name in zones],
        zone=zone,
        faults=errors or {},
        saved="saved" in page.request.query_params and not errors,
    )


def _is_on(channel: str, channels: list[str]) -> bool:
    return channel in channels or channel not in CHANNELS
