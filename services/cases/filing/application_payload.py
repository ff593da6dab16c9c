"""What an applicant sends when they file a single case or a joint case."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Any

from chassis.domain.filing_options import FilingOptions


@dataclass(frozen=True, slots=True)
class Application:
    """The application as its sender wrote it, before any check.

    `item_version` is the version of the service item whose form was filled in, if the sender gives it. `documents` are
    the ids of uploads that belong to the application. A sender who gives this list, even an empty one, must name all of
    them: documents that are needed only for the acceptance are then required, too. Without the list, these may be
    handed in after the filing. `consents` are the documents that the platform may fetch. `declarations` are those that
    the applicant declares instead of handing in.

    A request that differs from an earlier one in any of these three lists is another application, even with the same
    idempotency key.

    `draft` is the id of the draft that is filed, if there is one. The draft is locked already. `seen` are documents
    whose originals the clerk at the counter has seen.
    """

    item: str
    form: object
    idempotency_key: str | None = None
    item_version: int | None = None
    documents: object = None
    consents: Sequence[str] | None = None
    declarations: object = None
    draft: str | None = None
    seen: Sequence[str] = ()
    wants_officer: bool = False
    """Whether the applicant declines an automatic approval (个人信息保护法, article 24)."""
    confirmations: Sequence[str] | None = None
    """The forms whose statements were ticked. A sender who gives this list, even an empty one, fills all forms in
    online. Without it, they may upload a form instead of answering its questions."""
    for_whom: object = None
    contributors: Mapping[str, Any] = field(default_factory=dict)
    """Who else has worked on the `draft`, as details for the history."""

    @classmethod
    def of(cls, item: str, form: object, idempotency_key: str | None, options: FilingOptions) -> Application:
        return cls(
            item=item,
            form=form,
            idempotency_key=idempotency_key,
            item_version=options.get("item_version"),
            documents=options.get("documents"),
            consents=options.get("consents"),
            declarations=options.get("declarations"),
            seen=options.get("seen") or (),
            wants_officer=options.get("wants_officer", False),
            confirmations=options.get("confirmations"),
            for_whom=options.get("for_whom"),
        )

    def without_own_choices(self) -> Application:
        """Drop the choices that only the applicant of a single case has. Those of a joint case or of a partner never
        count for the digest, so they must not make a repeated request look like another one."""
        return replace(self, wants_officer=False, confirmations=None)
