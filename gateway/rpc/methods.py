"""Typed names of the services' RPC methods, by which the gateway calls them: `page.call(cases.get_case, number)`.

For mypy, `cases` is the class of the service, so it compares the arguments of each call with the parameters of the
method. The gateway itself loads no service: when it runs, `cases.get_case` is the string "cases.get_case".
"""

from __future__ import annotations

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from services.cases.service import CasesService
    from services.identity.service import IdentityService
    from services.notify.service import NotifyService
    from services.rating.service import RatingService

    cases = CasesService
    identity = IdentityService
    notify = NotifyService
    rating = RatingService
else:

    class _Service:
        def __init__(self, name: str) -> None:
            self._name = name

        def __getattr__(self, method: str) -> str:
            return f"{self._name}.{method}"

    cases, identity, notify, rating = map(_Service, ("cases", "identity", "notify", "rating"))
