"""What the last page of an application sends about its decision: the wish for an officer, and the offer that it showed.

The wish is a button with a URL of its own, and no checkbox. A gateway that does not know it then files nothing, where
it would ignore a field.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator
from contextlib import contextmanager
from typing import Final
from urllib.parse import urlencode

from starlette.datastructures import FormData

from chassis.domain.filing_options import FilingOptions
from gateway.pages.forms.schema_form import FilledForm
from gateway.web.page import FormReplaced, Page, text_in
from onehall.contracts.errors import NotFound

TO_OFFICER: Final = "-to-officer"
"""Ends the URL of the button."""
OFFICER: Final = "officer"
"""The value of the counter's button, whose form already says by `wish` what to do."""
FINGERPRINT: Final = "_fingerprint"


@contextmanager
def deciding(page: Page, posted: FormData) -> Iterator[FilingOptions]:
    """Yield the first options for the RPC that files the posted page. If its offer has changed, lead to the new one."""
    options = FilingOptions()
    if page.request.url.path.endswith(TO_OFFICER) or text_in(posted, "wish") == OFFICER:
        options["wants_officer"] = True
    if fingerprint := text_in(posted, FINGERPRINT)[:64]:
        options["offer"] = fingerprint
    try:
        yield options
    except NotFound as error:
        if error.args[0] != "offer":
            raise
        raise FormReplaced(changed_offer_url(page, error.args[1])) from error


def changed_offer_url(page: Page, item: str) -> str:
    return f"{page.channel.base}/offers?{urlencode({'item': item, 'changed': 1})}"


def with_account_warnings(page: Page, form: FilledForm, names: Collection[str]) -> FilledForm:
    """Return the form with a warning at these bank accounts, which somebody else may have entered."""
    warning = page.translate("list-offer.foreign-account")
    marks = {}
    for field in form.answered:
        if field.name in names:
            # an implausible number keeps its own mark, which the filing looks for
            marks[field.name] = (warning, "" if field.doubt else "foreign-account")
    return form.with_more_warnings(marks)
