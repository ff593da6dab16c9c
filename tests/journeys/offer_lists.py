"""Puts an applicant on a department's list, by the pages that its editor and its officer use."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

from tests.journeys.city import City
from tests.journeys.model import Company, Person

AMOUNT = "612.50"


def offer(city: City, item: str, applicant: Person | Company) -> str:
    """Return the path of the approved list."""
    if isinstance(applicant, Company):
        sheet = f"企业名称,统一社会信用代码,金额\n{applicant.name},{applicant.code},{AMOUNT}\n"
    else:
        sheet = f"姓名,身份证号,金额\n{applicant.name},{applicant.id_number},{AMOUNT}\n"
    url = f"/department/offers/new/{item}"
    typed = {"title": "第一批", "last_day": str(datetime.now(UTC).date() + timedelta(days=30))}
    file = {"file": ("名单.csv", sheet.encode("gb18030"))}
    uploaded = city.editor.submit(city.editor.open(url).form(url), typed, file).require_ok()
    city.desk.post(uploaded.path).require_ok()
    return uploaded.path
