"""Puts an applicant on a department's list, by the pages that its editor and its officer use."""

from __future__ import annotations

from datetime import UTC, datetime, timedelta

from sqlalchemy import text

from chassis.db.database import Database
from tests.journeys.browser import Upload, translate
from tests.journeys.city import City
from tests.journeys.model import Company, Person
from tests.support.servers.processes import wait_until

AMOUNT = "612.50"


def offer(city: City, item: str, applicant: Person | Company) -> str:
    """Return the path of the approved list."""
    url = f"/department/offers/new/{item}"
    uploaded = city.editor.submit(city.editor.open(url).form(url), _describe(), _write_sheet(applicant))
    return _approve(city, uploaded.require_ok().path)


def offer_in_job(city: City, item: str, applicant: Person | Company) -> str:
    """The editor clicks twice on an upload that takes long, leaves, and finds one task."""
    url = f"/department/offers/new/{item}"
    form = city.editor.open(url).form(url)
    sent = {"data": form.values | _describe(), "files": _write_sheet(applicant)}
    database = Database(city.environment["ONEHALL_CASES_DATABASE_URL"], pool_size=1)
    with database.transaction() as session:
        session.execute(text("LOCK TABLE offer_lists IN SHARE MODE"))
        clicks = [city.editor.http.post(url, headers={"User-Agent": "Mozilla/5.0"}, **sent) for _ in range(2)]
    database.dispose()
    [job] = {click.headers["location"] for click in clicks}
    wait_until("the list is saved", lambda: "refresh" not in city.editor.http.get(job).headers)
    listed = city.editor.open(url)
    assert len([link for link in listed.links if "/work/jobs/" in link]) == 1
    assert translate("job-status.saved") in listed.text
    assert city.desk.get(job).status == 404
    return _approve(city, city.editor.open(job).path)


def _describe() -> dict[str, str]:
    return {"title": "第一批", "last_day": str(datetime.now(UTC).date() + timedelta(days=30))}


def _write_sheet(applicant: Person | Company) -> dict[str, Upload]:
    if isinstance(applicant, Company):
        sheet = f"企业名称,统一社会信用代码,金额\n{applicant.name},{applicant.code},{AMOUNT}\n"
    else:
        sheet = f"姓名,身份证号,金额\n{applicant.name},{applicant.id_number},{AMOUNT}\n"
    return {"file": ("名单.csv", sheet.encode("gb18030"))}


def _approve(city: City, path: str) -> str:
    city.desk.submit(city.desk.open(path).form(path)).require_ok()
    return path
