"""Finds the services that change what a certificate states.

No list links them to the service that issues it, but their names do: 食品经营许可变更 belongs to 食品经营许可核发.
"""

from __future__ import annotations

import re
from typing import Final

from chassis.domain.responses.items import ItemLink
from onehall.contracts.regions import nearest
from services.cases.catalogue import district_selection
from services.cases.catalogue.in_memory import Catalogue, ServiceItem

MAX_AMENDMENTS: Final = 10

_AMENDS: Final = re.compile("变更|更正|换领|换发")
_ISSUES: Final = re.compile("(?<=...)的?(?:设立|成立|注册|首次|新办|申领|申请|核发|办理|登记|审批|变更|延续).*")
"""Matches what follows the subject in the name of a service."""


def amendments_of(catalogue: Catalogue, issuer: ServiceItem) -> list[ItemLink]:
    """Return the services of the same department and region that amend the result of `issuer`."""
    subject = _ISSUES.sub("", issuer.name["zh-Hans"])
    found = (
        item
        for item in catalogue.all()
        if item.department == issuer.department
        and not item.is_withdrawn
        and _AMENDS.search(item.name["zh-Hans"])
        and subject in item.name["zh-Hans"]
        and nearest([item.region], issuer.region)
    )
    local = district_selection.one_of_each(catalogue, found, issuer.region)
    # the general service has a shorter name than its special cases
    general_first = sorted(local, key=lambda item: (len(item.name["zh-Hans"]), item.code))
    return [{"code": item.code, "name": item.name} for item in general_first[:MAX_AMENDMENTS]]
