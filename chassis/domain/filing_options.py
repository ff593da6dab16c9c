"""What the gateway sends to `cases` with a filing, besides the answers."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Any, TypedDict


class FilingOptions(TypedDict, total=False):
    """The options of a filing. None means the same as a missing option. `cases` checks each value."""

    item_version: int | None
    """The version of the service item whose form was filled in. A draft knows its own."""
    documents: Sequence[str] | None
    """The ids of the uploads. A list, even an empty one, must be complete. A draft knows its own uploads."""
    consents: Sequence[str] | None
    """The documents that the platform may fetch from their issuers."""
    declarations: Sequence[str] | None
    """The documents that the applicant declares instead of handing them in."""
    seen: Sequence[str] | None
    """The documents whose originals the clerk at the counter has seen."""
    confirmations: Sequence[str] | None
    """The forms whose statements were ticked. With a list, even an empty one, all forms are filled in online."""
    for_whom: Mapping[str, Any] | None
    """For whom the application is made, as in the API."""
    wants_officer: bool
    """Whether the applicant declines an automatic approval."""
    offer: str | None
    """The fingerprint of the offer that the applicant was shown. If the offer has changed, nothing is filed."""
    revision: int | None
    """The revision of the draft that the applicant has checked. If there is a newer one, nothing is filed."""
    is_whole: bool
    """False lets a draft be filed without the documents that are needed only for the acceptance."""
