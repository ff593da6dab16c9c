"""A company with a case, a draft, files and a result, and four people who are or were its members."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from contextlib import ExitStack, contextmanager
from dataclasses import replace

from cli.demo.stories import ITEM
from services.identity.demo import PARTICULARS
from tests.access_matrix.callers import Caller, member
from tests.access_matrix.objects import Objects
from tests.access_matrix.personal_objects import PersonalObjects
from tests.access_matrix.table import Row, rows
from tests.support.factories.companies import new_credit_code

NAME = "青竹餐饮有限公司"
OBJECTS = ("case", "draft", "document", "document-of-draft", "result")


class CompanyObjects(PersonalObjects):
    item, document_code = "restaurant-licence", "layout"

    def _file(self, item: str = item, **answers: str) -> str:
        form = self._example(item) | {"company_name": NAME, "credit_code": self._id_number} | answers
        draft = self._send("drafts", item=item, form=form)["id"]
        self._upload(f"drafts/{draft}/documents?document={self.document_code}")
        return str(self._send(f"drafts/{draft}/submission")["number"])


def company_rows() -> Iterator[Row]:
    """Yield the rows that an agent or an officer may use. The handler may do what an agent may, the others nothing."""
    handler = frozenset({"handler"})
    for row in rows():
        # what any department's officer may call does not depend on the case
        if row.names in OBJECTS and row.may & {"agent", "officer"} and "other-officer" not in row.may:
            may = handler if "agent" in row.may else frozenset()
            seen_by = handler | {"member-officer"} | ({"ex-member"} if "stranger" in row.tells else set())
            yield replace(row, may=may, seen_by=seen_by, is_once=False, is_spared=row.is_spared or row.is_once)


@contextmanager
def company(base: str, everybody: Mapping[str, Caller]) -> Iterator[tuple[dict[str, Caller], Objects]]:
    """`citizen` makes all objects as the representative, and then leaves. The officer joins after deciding a case."""
    code, founder, officer = new_credit_code(), everybody["citizen"], everybody["other-officer"]
    licence = {"credit_code": code, "name": NAME, "address": "青竹路1号"}
    confirmed = everybody["counter"].api.post("/api/v1/companies/confirmations", json=licence)
    own = confirmed.raise_for_status().json()["membership"]
    with ExitStack() as stack:

        def add(person: Caller, username: str, item: str) -> str:
            invitation = {"person": PARTICULARS[username].id_number, "role": "handler", "items": [item]}
            invited = founder.api.post(f"/api/v1/memberships/{own}/invitations", json=invitation)
            membership: str = invited.raise_for_status().json()["id"]
            person.api.post(f"/api/v1/memberships/{membership}/accept").raise_for_status()
            stack.callback(person.api.delete, f"/api/v1/memberships/{membership}")
            return membership

        def sign_in(username: str, membership: str | None = None) -> Caller:
            return stack.enter_context(member(base, username, membership))

        objects = Objects(CompanyObjects(sign_in("citizen", own), officer, code, lambda: None))
        for name in OBJECTS:
            objects.get(name)
        add(officer, "officer2", ITEM)
        callers = {
            "handler": sign_in("citizen2", add(everybody["stranger"], "citizen2", CompanyObjects.item)),
            "other-handler": sign_in("owner", add(sign_in("owner"), "owner", ITEM)),
            "member-officer": sign_in("officer2"),
            "ex-member": founder,
        }
        founder.api.delete(f"/api/v1/memberships/{own}?confirmed=only-representative").raise_for_status()
        yield callers, objects
