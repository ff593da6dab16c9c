"""Steps with companies and their members, on the database of `identity`."""

from __future__ import annotations

import uuid
from dataclasses import dataclass
from typing import Any

from sqlalchemy import text

from onehall.contracts.actors import Actor
from services.identity.core import store
from services.identity.core.accounts.domain import Account
from services.identity.core.identifiers import store as persons
from services.identity.core.identifiers.domain import Particulars
from services.identity.delegation.companies import members, queries, representatives
from tests.support.factories.companies import new_credit_code
from tests.support.factories.id_numbers import new_id_number

NAME, ADDRESS = "青竹餐饮有限公司", "青竹路1号"


@dataclass
class Person:
    """Somebody with a confirmed ID number. `id` is their latest membership."""

    driver: Any
    account: Account
    number: str
    id: str = ""

    @property
    def actor(self):
        return Actor(self.account.subject, "web", scopes=("cases",), acr=self.account.assurance)

    def do(self, command, *args, **kwargs):
        return run(self.driver, self.actor, command, *args, **kwargs)

    def memberships(self):
        return self.do(queries.list_companies, has_register=False)["memberships"]

    def company(self):
        return self.do(queries.get_company, self.id)

    def invite(self, number, role="handler", items=()):
        return self.do(members.invite, self.id, number, role, items)

    def add(self, role="handler", items=(), person=None):
        person = person or new_person(self.driver)
        person.id = self.invite(person.number, role, items)
        person.do(members.accept, person.id)
        return person


def run(driver, actor, command, *args, **kwargs):
    with driver.database.transaction() as session:
        return command(driver.tx(session, actor), *args, **kwargs)


def new_person(driver, name="张三", level=2, number=None, account=None):
    number = number or new_id_number()
    with driver.database.transaction() as session:
        if account is None:
            account = Account(str(uuid.uuid4()), uuid.uuid4().hex, name)
            store.add_account(session, account, None, driver.now)
        persons.save(session, driver.vault, account.subject, Particulars(id_number=number), driver.now)
        persons.raise_level(session, account.subject, level, "registry", None, driver.now)
        return Person(driver, store.get_account(session, account.subject), number)


def confirm(person, code, clerk=None, checks=("id-number",)):
    """Confirm the person as the representative. Each call is another clerk's, unless one is named."""
    actor = Actor(person.account.subject, "hall", "hall", act=clerk or str(uuid.uuid4()), acr=3, checks=checks)
    person.id = run(person.driver, actor, representatives.confirm, code, NAME, ADDRESS)["membership"]
    return person.id


def new_owner(driver, **fields):
    owner = new_person(driver, "唐老板", **fields)
    confirm(owner, new_credit_code())
    return owner


def changes_of(driver, company):
    """Return the published changes of a company's members, as (change, account)."""
    with driver.database.transaction() as session:
        found = text("SELECT sequence, CAST(body AS json) -> 'data' FROM outbox WHERE subject = :company ORDER BY 1")
        rows = session.execute(found, {"company": company}).all()
    assert [sequence for sequence, _ in rows] == list(range(1, len(rows) + 1))
    return [(data["change"], data["account"]) for _, data in rows]
