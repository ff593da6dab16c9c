"""The departments, halls and regions that an operator can give to staff."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from gateway import city
from gateway.rpc.methods import identity
from gateway.web.page import Page

Choices = dict[str, dict[str, str]]
"""The names of the `department`s, the `hall`s and a leader's `region`s, by their codes."""


async def choices(page: Page, member: Mapping[str, Any] | None = None) -> Choices:
    """Return the open entries of the directory, and what `member` has now. Until a platform keeps its directory in the
    database, it also offers what its staff and clients have."""
    known = city.current()
    departments = [each["code"] for each in known.open_departments]
    halls = [*(each["code"] for each in known.open_halls), *known.city.get("undeclared_halls", [])]
    regions = [*known.unlisted_cities, *(entry["code"] for entry in known.open_regions if len(entry["code"]) == 6)]
    if not known.city["is_declared"] or known.city["source"] == "file":
        in_use = await page.call(identity.get_in_use)
        departments += [code for code in in_use["departments"] if known.department(code) is None]
        halls += [code for code in in_use["halls"] if known.hall(code) is None]
    if member is not None:
        departments.append(member["department"])
        halls.append(member["hall"])
        regions.append(member.get("region") or "")
    pick = page.translate.pick
    return {
        "department": {code: pick(known.department_name(code)) or code for code in departments if code},
        "hall": {code: pick(known.hall_name(code)) or code for code in halls if code},
        "region": {code: pick(known.region_name(code)) or code for code in sorted(regions) if code},
    }


def unknown(offered: Choices, entered: Mapping[str, Any]) -> list[str]:
    """Return the fields of a form whose value is not in their list."""
    return [field for field, names in offered.items() if entered.get(field) and entered[field] not in names]


def office_hint(page: Page, member: Mapping[str, Any]) -> str:
    """Return a warning if an officer's department has no office in the region of their hall, because they see only the
    cases of this region."""
    known = city.current()
    hall, department = known.hall(member["hall"]), member["department"]
    if "officer" not in member["roles"] or hall is None or not department or not known.city["is_declared"]:
        return ""
    # the region of a hall may be a street or a village, and offices are those of its county
    office = known.office(department, hall["region"][:6])
    if office is not None and not office.get("closed"):
        return ""
    pick = page.translate.pick
    names = {"department": pick(known.department_name(department)) or department, "hall": pick(hall["name"])}
    return page.translate("operator.no-office", **names)
