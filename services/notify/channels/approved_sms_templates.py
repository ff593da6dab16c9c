"""Reads the settings that name the templates that an SMS provider has approved.

Such a setting names a template in each language: `zh-Hans=1110,zh-Hant=1111,en=1112`. Each provider has one setting for
each purpose: one-time codes, security notices, recoveries, numbers that have an account already (`taken`), requests to
act for somebody, notifications (`news`), notifications that ask for something by a day, offers, and the warning that
somebody has stated a company. There are others for numbers outside the mainland. The names of the settings say which is
which: `sms_templates`, `sms_notice_templates`, `sms_abroad_notice_templates`.
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import Annotated

from pydantic import AfterValidator, Field

from chassis.config.settings import ProcessSettings
from onehall.contracts import security
from onehall.contracts.events import MandateOffered
from services.notify.channels.base import Message, NobodyThere, Refused
from services.notify.kinds.table import ABOUT_OWN_MATTERS, KINDS
from services.notify.locales import LOCALES, closest
from services.notify.rendering import (
    CLOSED,
    CODE,
    INVITATION,
    NOTICE,
    OFFER_TO_NUMBER,
    RECOVERY,
    REQUEST,
    TAKEN,
    format_short_date,
)

_MAINLAND = "+86"
_NOTIFICATION, _ANSWER = "news_", "answer_"
_OWN_PREFIXES = {kind.name: f"{kind.sms_template}_" for kind in KINDS.values() if kind.sms_template}
_PREFIXES = {
    CODE: "",
    NOTICE: "notice_",
    RECOVERY: "recovery_",
    TAKEN: "taken_",
    REQUEST: "request_",
    CLOSED: "closed_",
    OFFER_TO_NUMBER: "mandate_offer_",
    **_OWN_PREFIXES,
    **dict.fromkeys(ABOUT_OWN_MATTERS, _NOTIFICATION),
}
"""For each kind of message, the part of a setting's name that says so: `notice_` in `sms_notice_templates`. Providers
demand that a template says what a message is really about, so other kinds have one only if an operator has named it."""
_CASE_PREFIXES = {name: prefix for name, prefix in _OWN_PREFIXES.items() if name in ABOUT_OWN_MATTERS}
"""The optional templates that say what has happened to a case, for numbers in the mainland. They come before the one
for all notifications. Phones are shared, so all decisions have one text: otherwise the neutral one would reveal a
refusal."""
_CREDENTIAL_CHANGES = (
    *(f"{factor}-{what}" for factor in security.FACTORS for what in ("added", "removed")),
    security.PASSWORD_CHANGED,
    security.PASSWORD_RECOVERED,
    security.RECOVERY_RENEWED,
    security.UPSTREAM_ADDED,
    security.UPSTREAM_REMOVED,
    security.MAIL_CHANGED,
    security.PHONE_CHANGED,
    security.CHAT_ADDED,
)
_NOTICE_PREFIXES = {
    **dict.fromkeys((security.NEW_DEVICE, security.AT_KIOSK), "notice_sign_in_"),
    security.MANDATE_GIVEN: "notice_mandate_",
    **dict.fromkeys(_CREDENTIAL_CHANGES, "notice_credentials_"),
    **dict.fromkeys((security.RECOVERY_BEGUN, security.RECOVERY_READY), "notice_recovery_"),
    INVITATION: "invitation_",
}
"""The optional templates that say what a security notice is about, for numbers in the mainland. A change for which none
of these texts is true, such as a refused sign-in, gets the general template."""
_NUMBER_DIGITS = 4
"""Tencent Cloud allows six characters in a parameter, so these templates get the end of the case number."""
_REQUIRED = (CODE, NOTICE, RECOVERY, *ABOUT_OWN_MATTERS)

_PAIR = re.compile(r"[A-Za-z-]+\s*=\s*\S+")


def _require_languages(value: str) -> str:
    """Return the value of a setting unchanged. Raise `ValueError` if it does not name templates by language."""
    if not by_language(value).keys() <= set(LOCALES) or not all(_PAIR.fullmatch(pair) for pair in _pairs(value)):
        raise ValueError(f"write it as `language=template,language=template`; the languages are {', '.join(LOCALES)}")
    return value


Templates = Annotated[
    str,
    AfterValidator(_require_languages),
    Field(
        description=(
            "the approved templates of the other text messages "
            "([list](docs/operate/connect/text-messages.md#tencent-cloud))"
        )
    ),
]
"""The type of a setting that names a template in each language."""


def is_abroad(message: Message) -> bool:
    return not message.address.startswith(_MAINLAND)


@dataclass(frozen=True, slots=True)
class Approved:
    """A template that a provider has approved, with the values to put into it. `variable` is the name of the only
    value of a notification."""

    template: str
    values: tuple[str, ...]
    variable: str | None = None


def approved_for(message: Message, settings: ProcessSettings, provider: str, prefix: str) -> Approved | None:
    """Return the template for this message that `provider` has approved, or None if there is none. The names of the
    provider's settings begin with `prefix`.

    For numbers in the mainland, a template that an operator has named for this text comes first. If there is no
    template in the right language, the closest other one is used. If there is none that names the last day for an
    answer, or that says what has happened, the one for all notifications or for all security notices is used.
    """
    if not is_abroad(message) and (own := message.approved.get(provider)):
        return Approved(own, message.values)
    if message.template not in _PREFIXES:
        return None
    where = "abroad_" if is_abroad(message) else ""

    def read_templates(kind: str) -> dict[str, str]:
        return by_language(getattr(settings, f"{prefix}_{where}{kind}templates"))

    def find_exact(kind: str) -> str | None:
        if is_abroad(message):
            return None
        exact = read_templates(kind)
        # a vague text that the reader understands is better than an exact one in another language
        language = closest(read_templates(_PREFIXES[message.template]) | exact, message.locale)
        return exact.get(language) if language else None

    if message.day:
        templates = read_templates(_ANSWER)
        if language := closest(templates, message.locale):
            return Approved(templates[language], (format_short_date(message.day, language),), "day")
    case_prefix = _CASE_PREFIXES.get(message.template)
    if message.number and case_prefix and (template := find_exact(case_prefix)):
        return Approved(template, (message.number[-_NUMBER_DIGITS:],), "number")
    if message.change in _NOTICE_PREFIXES and (template := find_exact(_NOTICE_PREFIXES[message.change])):
        return Approved(template, message.values)
    templates = read_templates(_PREFIXES[message.template])
    if not templates and message.template == MandateOffered.type:
        # the general text asks to sign in, and the home page shows the offer
        templates = read_templates(_NOTIFICATION)
    if language := closest(templates, message.locale):
        return Approved(templates[language], message.values)
    return None


def no_template(message: Message) -> Refused:
    """Return the error for a message for which the provider has no template.

    Most templates are optional, such as those for offers and for numbers that have an account already. Without one, the
    message is left out or goes by another channel, and this does not count as a failure.
    """
    return (Refused if message.template in _REQUIRED else NobodyThere)("NotConfigured")


def by_language(value: str) -> dict[str, str]:
    """Read a setting that names templates, and return the template for each language. The setting itself is text,
    because settings must be hashable."""
    pairs = (pair.partition("=") for pair in _pairs(value))
    return {language.strip(): template.strip() for language, _, template in pairs}


def _pairs(templates: str) -> list[str]:
    return [pair.strip() for pair in templates.split(",") if pair.strip()]
