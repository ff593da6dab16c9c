"""Forms whose response shows a new secret once. `identity` accepts each of them once, so a reload ends no secret."""

from __future__ import annotations

from hashlib import sha256

from starlette.responses import Response

from gateway.web import form_recovery
from gateway.web.page import Page, text_in


async def read_form_key(page: Page) -> str:
    """Return the idempotency key of the posted form. The field that names its opener serves as one, because it is
    encrypted with a new nonce each time that a page is rendered. All forms without this field count as one."""
    opener = text_in(await form_recovery.read(page.request), form_recovery.OPENER)
    return sha256(opener.encode()).hexdigest()


def render_already_shown(page: Page, back: str) -> Response:
    return page.render("shared/errors/already_shown.html", 409, back=back)
