"""A gateway that exports the cases which other helpers have made in the database."""

from onehall.contracts.actors import ARCHIVE_SCOPE, Actor
from tests.support.cases.attachments import Hall
from tests.support.cases.served_case import claims_of
from tests.support.checks.case_packages import Package, open_package
from tests.support.gateway.fakes import bearer


def make_archive_system(department: str) -> Actor:
    return Actor("archive", "archive", department=department, scopes=(ARCHIVE_SCOPE,))


class Archive(Hall):
    now = None

    def fetch(self, number: str, department: str = "civil-affairs") -> Package:
        headers = bearer(**claims_of(make_archive_system(department)))
        return open_package(self.client.get(f"/api/v1/cases/{number}/package", headers=headers))

    def list_changed(self, since, cursor: str | None = None) -> list[str]:
        batch = self.call(
            "list_ended_cases", None, None, since.isoformat(), cursor, actor=make_archive_system("civil-affairs")
        )
        numbers = [case["number"] for case in batch["items"]]
        return numbers + (self.list_changed(since, batch["next"]) if batch["next"] else [])
