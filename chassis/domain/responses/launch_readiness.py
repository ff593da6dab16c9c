"""What the services report for the operators' checklist, which says whether a platform is ready for citizens.

Every key is sent. Those that are not required are added by the entrypoints.
"""

from typing import NotRequired, TypedDict

from onehall.contracts.identity_verification import Requirement


class StaffReadiness(TypedDict):
    """`people` counts the staff who work on cases, and `officers` those of each department who decide
    cases. `email_confirmed_at` is when an operator has last entered a code that was sent by email. `verifies_online`
    says that a register or an external login can verify people."""

    people: int
    officers: dict[str, int]
    email_confirmed_at: str | None
    verifies_online: NotRequired[bool]


class CatalogueReadiness(TypedDict):
    """`online` counts the city's own items that can be filed, by department. `of_demo` has the codes of the shipped
    items that are still published as they came. `verified_identity` is the city's choice, if it has made one."""

    online: dict[str, int]
    of_demo: list[str]
    verified_identity: NotRequired[Requirement | None]
    has_seals: NotRequired[bool]
    materials_to_link: NotRequired[int]
