"""An item with the steps of the editors' manual: an inspection, a public notice, a fee, and another officer."""

from __future__ import annotations

from typing import Any

import yaml

from services.cases.catalogue.in_memory import ServiceItem
from services.cases.catalogue.source.compiler import compile_source
from tests.support.repository import ROOT

SOURCE = (
    "code: dog-licence\nname: 养犬登记\ndepartment: civil-affairs\nregion: 511602\n"
    "promised_days: 15\nstatutory_days: 20\n"
    + (ROOT / "docs/editors/steps.md").read_text().split("```")[1].removeprefix("yaml\n")
)


def item_with(**changes: Any) -> ServiceItem:
    return ServiceItem(compile_source(yaml.safe_load(SOURCE) | changes, online=True)[0])
