"""The form of a rating: five faces, reasons, and what the rating is about. It is the same with and without signing
in."""

from __future__ import annotations

import secrets
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any, Final

from starlette.datastructures import FormData
from starlette.responses import Response

from chassis.domain.responses.case_file import CaseFile
from gateway.auth.channels import KIOSK_CHANNEL
from gateway.auth.sessions import CLERK
from gateway.pages.ratings import recent_rating
from gateway.pages.ratings.pictures import ACCEPTED, read_form
from gateway.pages.ratings.recent_rating import RecentRating
from gateway.web.input_limits import MAX_COMMENT, MAX_WINDOW
from gateway.web.page import Page, text_in
from gateway.web.problems import describe_error
from onehall.contracts.actors import Actor
from onehall.contracts.encounters import CLOSING, is_encounter
from onehall.contracts.errors import Fault

SCORES: Final = ("5", "4", "3", "2", "1")
COMPLAINING, PRAISING = ("1", "2", "3"), ("3", "4", "5")
"""The scores for which people can tick complaints as the reason, and those for which they can tick praise. With a score
of 3, they can do both."""
ABOUT: Final = ("service", "window", "hall", "platform")
RATER, RATER_SECONDS = "onehall_rater", 400 * 24 * 3600
"""The cookie with a random id for the browser, and its lifetime in seconds. It shows whether many ratings come from one
browser, but not who rates."""

_FIELD_OF_POINTER: Final = {"/score": "score-5", "/window": "window", "/comment": "comment", "/pictures": "pictures"}
"""The form's field for each error, by the pointer of the error."""


@dataclass(frozen=True, slots=True)
class RatingInput:
    """The contents of the form: what was typed into it, or an existing rating that its author wants to change."""

    score: str = ""
    comment: str = ""
    complaints: tuple[str, ...] = ()
    praise: tuple[str, ...] = ()
    about: str = ABOUT[0]
    window: str = ""
    is_anonymous: bool = False
    pictures: tuple[str, ...] = ()
    picture_fault: str = ""
    has_no_pictures: bool = False
    """Whether the author wants to remove the pictures of their existing rating."""
    has_no_earlier_words: bool = False
    """Whether the author wants to remove the comment and the reasons of their anonymous rating."""

    @classmethod
    async def sent(cls, page: Page, actor: Actor | None) -> tuple[RatingInput, FormData]:
        """Read the posted form and save its pictures. `actor` is the person who is signed in, or `None` if the page
        needs no sign-in."""
        posted, found, error = await read_form(page, actor)
        typed = replace(cls.posted(posted), pictures=tuple(found), picture_fault=error)
        return replace(
            typed, has_no_pictures="no-pictures" in posted, has_no_earlier_words="no-words" in posted
        ), posted

    @classmethod
    def posted(cls, posted: FormData) -> RatingInput:
        complaints, praise = (tuple(map(str, posted.getlist(name))) for name in ("complaint", "praise"))
        score, comment, window = (text_in(posted, name) for name in ("score", "comment", "window"))
        about = text_in(posted, "about") or ABOUT[0]
        return cls(score, comment, complaints, praise, about, window, "anonymous" in posted)

    @classmethod
    def of(cls, rating: Mapping[str, Any] | None) -> RatingInput:
        """Return the form's contents for an existing rating. An anonymous rating is `None` here, because it is not
        shown, not even to its author: then return an empty form."""
        if rating is None:
            return cls()
        reasons, window = tuple(rating["reasons"]), rating["window"] or ""
        return cls(str(rating["score"]), rating["comment"] or "", reasons, reasons, rating["about"], window)

    @property
    def fault(self) -> Fault | None:
        """The first error for which `rating` would refuse the contents, or `None` if there is none. Only errors are
        checked that people can make on the page."""
        if self.score not in SCORES:
            return Fault(pointer="/score", rule="enum", value=None)
        if len(self.comment) > MAX_COMMENT:
            return Fault(pointer="/comment", rule="maxLength", value=MAX_COMMENT)
        if self.about == "window" and len(self.window) > MAX_WINDOW:
            return Fault(pointer="/window", rule="maxLength", value=MAX_WINDOW)
        if self.about == "window" and self.window and self.is_anonymous:
            return Fault(pointer="/window", rule="nameless", value=None)
        return None

    def to_payload(self) -> dict[str, Any]:
        """Return the rating in the format that the service `rating` takes.

        Without scripts, the page always shows the window field and the reasons for all scores. Answers that do not fit
        the chosen score or subject are left out.
        """
        complaints = self.complaints if self.score in COMPLAINING else ()
        praise = self.praise if self.score in PRAISING else ()
        return {
            "score": int(self.score),
            "comment": self.comment or None,
            "reasons": [*complaints, *praise],
            "about": self.about,
            "window": (self.window or None) if self.about == "window" else None,
            "is_anonymous": self.is_anonymous,
            # without this member, a changed rating keeps its pictures
            **({"pictures": list(self.pictures)} if self.pictures or self.has_no_pictures else {}),
        }

    def has_same_words(self, other: RatingInput) -> bool:
        own, theirs = self.to_payload(), other.to_payload()
        is_same_text = all(own[name] == theirs[name] for name in ("score", "comment", "about", "window"))
        return is_same_text and set(own["reasons"]) == set(theirs["reasons"])

    def to_anonymous_change(self) -> dict[str, Any]:
        """The form cannot show an anonymous rating, so the fields that were left alone are not sent, and stay."""
        payload = self.to_payload()
        if self.has_no_earlier_words:
            return payload
        for name, untouched in (("comment", None), ("reasons", []), ("about", ABOUT[0])):
            if payload[name] == untouched:
                del payload[name]
        return payload


def shown_of(file: CaseFile) -> dict[str, Any]:
    """Return the encounters of a case, taken from its data if the page has already read it (`cases.get_case_file`). The
    result is that of `cases.get_encounters` without another RPC, but does not say who was responsible then."""
    case = file["case"]
    facts: Final = ("number", "item", "item_name", "department", "region", "kind", "applicant")
    encounters = [
        {name: entry.get(name) for name in ("sequence", "event", "at", "channel", "hall")}
        for entry in file["history"]
        if is_encounter(entry["event"], entry.get("details")) and not entry.get("is_undone")
    ]
    township = {"township": case["township"]} if "township" in case else {}
    return {name: case[name] for name in facts} | township | {"is_by_code": False, "encounters": encounters}


def closing_in[Entry: Mapping[str, Any]](encounters: list[Entry]) -> Entry | None:
    return next((encounter for encounter in encounters if encounter["event"] == CLOSING), None)


def form_page(
    page: Page, typed: RatingInput, field_error: Fault | None = None, conflict: str = "", **values: Any
) -> Response:
    """Respond with the page of the rating form. `values` has its `title`, the possible `reasons`, and the form's URL
    (`action`), its link `back` and its `hidden` fields. `conflict` is the key of a text that says why `typed` was not
    saved."""
    message, at = typed.picture_fault, "pictures" if typed.picture_fault else ""
    if field_error is not None:
        at = _FIELD_OF_POINTER[field_error["pointer"]]
        message = (
            page.translate("rating.score-needed") if at == "score-5" else describe_error(field_error, page.translate)
        )
    reasons = values.pop("reasons")
    status = 200
    if message:
        status = 422
    elif conflict:
        status = 409
    response = page.render(
        "ratings/rating.html",
        status=status,
        scores=SCORES,
        complaining=COMPLAINING,
        accepted=ACCEPTED,
        may_add_pictures=page.channel is not KIOSK_CHANNEL and not values.get("is_at_counter"),
        praising=PRAISING,
        abouts=ABOUT,
        typed=typed,
        complaints=reasons["1"],
        praise=reasons["5"],
        fault=message,
        fault_at=at,
        conflict=conflict,
        **values,
    )
    if page.channel is not KIOSK_CHANNEL and page.cookies.read(page.request, RATER) is None:
        page.cookies.set(response, RATER, secrets.token_urlsafe(16), RATER_SECONDS)
    recent_rating.forget(page, response)
    return response


def origin_of(page: Page) -> dict[str, Any]:
    """Return data about the browser from which somebody rates. By this, `rating` notices if one person rates in the
    place of many others. The browser of a kiosk is left out, since many people use it."""
    browser = None if page.channel is KIOSK_CHANNEL else page.cookies.read(page.request, RATER)
    is_clerks = page.cookies.read(page.request, CLERK) is not None
    return {
        "browser": browser,
        "is_clerks": is_clerks or (page.visitor is not None and _is_clerk(page.visitor.actor)),
    }


def _is_clerk(actor: Actor) -> bool:
    return actor.has_role("clerk")


def thanks(
    page: Page, recent: RecentRating, back: str = "", next_step: str = "rating.passed-on", done_url: str = ""
) -> Response:
    """Respond with the page that thanks for a rating, with the code by which its author reads the department's answer.

    `next_step` is the key of the text that says who gets a good rating. A post to `done_url` hides the code.
    """
    return page.render(
        "ratings/rating_given.html",
        headers={"Cache-Control": "no-store"},
        back=back,
        over="",
        next_step=next_step,
        done_url=done_url,
        code=recent.code,
        answer_by=recent.answer_by,
        is_good=recent.is_good,
        held=recent.held,
        answer_page=answer_url(page),
    )


def thank_and_remember(page: Page, key: str, given: Mapping[str, Any], back: str = "") -> Response:
    recent = RecentRating.from_response(key, given)
    response = thanks(page, recent, back)
    recent_rating.remember(page, response, recent)
    return response


def unsaved_page(page: Page, key: str, typed: RatingInput, back: str = "") -> Response:
    """Respond with a page that says why a rating was not saved, and gives its comment back. `key` names the text."""
    headers = {"Cache-Control": "no-store"}
    title = page.translate(key)
    return page.render("ratings/rating_unsaved.html", 409, headers, title=title, comment=typed.comment, back=back)


def answer_url(page: Page) -> str:
    return f"{page.state.settings.base_url}/rate/answer"


def unavailable_page(page: Page, key: str, back: str = "", status: int = 409) -> Response:
    """Respond with a page that says why the person cannot rate here. `key` names the text."""
    return page.render("ratings/rating_given.html", status, code=None, back=back, over=page.translate(key))
