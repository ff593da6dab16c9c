"""What the services report for the operators' checklist, which says whether a platform is ready for citizens."""

from typing import TypedDict


class StaffReadiness(TypedDict):
    """`people` counts the staff without operators and auditors, and `officers` those of each department who decide
    cases. `email_confirmed_at` is when an operator has last entered a code that was sent by email."""

    people: int
    officers: dict[str, int]
    email_confirmed_at: str | None


class CatalogueReadiness(TypedDict):
    """`online` counts the city's own items that can be filed, by department. `of_demo` has the codes of the shipped
    items that are still published as they came."""

    online: dict[str, int]
    of_demo: list[str]
