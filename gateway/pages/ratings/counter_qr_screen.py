"""A page with a QR code for the rating, which the clerk opens and turns to the citizen. It shows no data of the
clerk."""

from __future__ import annotations

from starlette.responses import Response

from gateway.http.lazy_routes import Router
from gateway.pages.ratings.rate_by_code import render_screen, url_of
from gateway.pages.ratings.rating_form import unavailable_page
from gateway.rpc.methods import cases
from gateway.web.page import ThisPage
from gateway.web.qr_codes import inline_svg

router = Router(prefix="/cases/{number:code}")


@router.get("/screen")
async def show_screen(page: ThisPage, number: str) -> Response:
    """Show a QR code, which the citizen scans in order to rate on their own phone, and a button for rating on this
    screen. Such a rating is marked for auditors, like every one from a clerk's browser."""
    case = await page.call(cases.get_case, number)
    # whoever has brought a written authority must not rate in the place of the applicant
    code = None if page.signed_in.actor.is_absent else case.get("progress_code")
    if code is None:
        return unavailable_page(page, "rating.no-code", f"{page.channel.base}/cases/{number}")
    qr = inline_svg(url_of(page.state.settings.base_url, number, code))
    return render_screen(page, qr=qr, title=case["item_name"], number=number, progress_code=code)
