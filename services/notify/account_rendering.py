"""Renders messages about an account itself: one-time codes (OTP) and security notices. They are sent whatever the
person's preferences are, and operators cannot change their templates."""

from __future__ import annotations

from chassis.domain.responses.staff_invitations import INVITATION_DAYS
from onehall.contracts import security
from services.notify.rendering import (
    CLOSED,
    CODE,
    NOTICE,
    OFFER_TO_NUMBER,
    RECOVERY,
    REQUEST,
    TAKEN,
    Text,
    as_mail,
    mail_words,
    templates_of,
)

_REFUSALS = {security.RECOVERY_BEGUN: "stop", security.RECOVERY_READY: "stop"} | dict.fromkeys(
    security.OBJECTIONS, "object"
)
"""For some security changes, the key of a text of their own that says what the owner can do if it was not them."""


def render_code(locale: str, code: str, minutes: int) -> Text:
    """Return a mail with a one-time code.

    The subject has the code too, so that people can read it without opening the mail. There is no link, because people
    who wait for a code have the page open, and phishing mails look like mails with a link.
    """
    wording = templates_of(locale)
    variables = {"code": code, "minutes": minutes, "platform": mail_words(locale).platform}
    return Text(wording.code_subject.render(variables), wording.code_body.render(variables))


def render_short_code(locale: str, code: str, minutes: int) -> Text:
    """Return an SMS with a one-time code. This is for providers that take any text, and not only approved ones."""
    return Text("", templates_of(locale).sms[CODE].render(code=code, minutes=minutes))


def render_taken(locale: str, *, is_short: bool) -> Text:
    """Return the message for somebody who asked for a code with an address that belongs to an account already. It is
    sent instead of the code."""
    wording = templates_of(locale)
    if is_short:
        return Text("", wording.sms[TAKEN].render())
    return Text(wording.taken_subject, wording.taken_body.render(platform=mail_words(locale).platform) + "\n")


def render_closed(locale: str, *, is_short: bool) -> Text:
    wording = templates_of(locale)
    if is_short:
        return Text("", wording.sms[CLOSED].render())
    body = wording.closed["body"].render(platform=mail_words(locale).platform)
    return Text(wording.closed["subject"].render(), body + "\n")


def render_request(locale: str, base_url: str) -> Text:
    """Return the text message that asks a person for permission to act for them. It does not say who asks, because
    anybody can give any name."""
    return Text("", templates_of(locale).sms[REQUEST].render(link=f"{base_url}/agree"))


def render_offer(locale: str, base_url: str) -> Text:
    """Return the text message that offers a mandate to somebody without an account. It names nobody, either."""
    return Text("", templates_of(locale).sms[OFFER_TO_NUMBER].render(link=f"{base_url}/account/mandates"))


def render_security(locale: str, change: str) -> Text:
    """Return the text that the inbox shows about a security change, such as a new password."""
    more = "none" if change in security.WITHOUT_CODE else "inbox"
    return _security_text(locale, change, more, "", "")


def render_security_mail(locale: str, change: str, code: str | None, base_url: str, name: str) -> Text:
    """Return the mail about a security change, such as a new password. With `code`, the owner can reject the change, or
    set the new password if they are recovering their account."""
    is_link = change == security.RECOVERY_LINK
    more = "none" if code is None else "link" if is_link else _REFUSALS.get(change, "refuse")
    link = f"{base_url}/{'recover/link' if is_link else 'not-me'}/{code}" if code else f"{base_url}/"
    text = _security_text(locale, change, more, code or "", base_url)
    return as_mail(text, locale, link, name)


def render_short_security(locale: str, change: str, code: str, base_url: str) -> Text:
    """Return the text message about a security change. Its link lets the owner reject the change, or set the new
    password if they are recovering their account."""
    is_link = change == security.RECOVERY_LINK
    subject = _security_text(locale, change, "none", code, base_url).subject
    link = f"{base_url}/{'recover/link' if is_link else 'not-me'}/{code}"
    return Text("", templates_of(locale).sms[RECOVERY if is_link else NOTICE].render(subject=subject, link=link))


def render_invitation(locale: str, code: str, base_url: str, name: str, username: str, *, is_short: bool) -> Text:
    """Return the mail or the text message with which a new member of staff chooses their password."""
    texts, link = templates_of(locale).security.changes["invitation"], f"{base_url}/join/{code}"
    variables = {"username": username, "code": code, "base_url": base_url, "link": link, "days": INVITATION_DAYS}
    variables["platform"] = mail_words(locale).platform
    if is_short:
        return Text("", texts["sms"].render(variables))
    return as_mail(Text(texts["subject"].render(variables), texts["body"].render(variables)), locale, link, name)


def _security_text(locale: str, change: str, more: str, code: str, base_url: str) -> Text:
    security_texts = templates_of(locale).security
    factor, _, what = change.rpartition("-")
    is_factor = factor in security.FACTORS
    # an unknown change comes from a newer version of `identity`; the owner still gets a general text
    templates = security_texts.changes.get(f"factor-{what}" if is_factor else change, security_texts.changes["other"])
    variables = {"factor": security_texts.factors[factor] if is_factor else "", "code": code, "base_url": base_url}
    body = f"{templates['body'].render(variables)}\n\n{security_texts.more[more].render(variables)}"
    return Text(templates["subject"].render(variables), body.strip())
