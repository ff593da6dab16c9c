"""Who reads a record or a list inside an application."""

from dataclasses import replace

import pytest

from onehall.contracts.actors import Actor, Mandate
from services.cases.documents.evidence.reading import can_read_as_applicant, can_read_as_department
from tests.support.cases.decisions import filed

CASE = filed(system="erp", assignee="erp")
PERSON = Actor(CASE.applicant, "web", acr=3)
AT_COUNTER = replace(PERSON, client="hall", channel="hall", act="carol", checks=("id-number",))
OFFICER = Actor("dan", "web", roles=("officer",), department=CASE.department)


def program(client, *scopes, department=CASE.department):
    return Actor(client, client, department=department, scopes=scopes)


READERS = {
    "web": PERSON,
    "app": replace(PERSON, client="app-pages", channel="app"),
    "kiosk": replace(PERSON, client="kiosk", channel="kiosk"),
    "counter": AT_COUNTER,
    "client with the scope": replace(PERSON, client="wallet", scopes=("cases", "records")),
    "officer": OFFICER,
    "system": program("erp", "cases:work"),
    "official of the system": replace(OFFICER, subject="erp/7/abc", client="erp", program="erp"),
    "archive": program("archive", "cases:archive"),
}
OTHERS = {
    "level 2": replace(PERSON, acr=2),
    "another person": replace(PERSON, subject="eve"),
    "agent": replace(PERSON, act="bob", mandate=Mandate(item=CASE.item)),
    "agent for the case": replace(PERSON, act="bob", mandate=Mandate(case=CASE.number)),
    "guardian online": replace(PERSON, act="bob"),
    "written authority": replace(AT_COUNTER, checks=("authority",), acr=2),
    "visit without the card": replace(AT_COUNTER, checks=("code",)),
    "client without the scope": replace(PERSON, client="wallet", scopes=("cases",)),
    "clerk": Actor("carol", "hall", "hall", roles=("clerk",), department=CASE.department),
    "officer of another department": replace(OFFICER, department="tax"),
    "officer who represents the applicant": replace(OFFICER, represents=(CASE.applicant,)),
    "operator": Actor("olga", "web", roles=("operator", "auditor")),
    "program": program("feed", "cases"),
    "system without the case": program("other", "cases:work"),
    "archive of another department": program("archive", "cases:archive", department="tax"),
}


def can_read(actor, case=CASE):
    return can_read_as_applicant(actor, case.applicant) or can_read_as_department(actor, case)


@pytest.mark.parametrize("who", READERS)
def test_the_person_and_the_deciding_department_read_the_copy(who):
    assert can_read(READERS[who])


@pytest.mark.parametrize("who", OTHERS)
def test_nobody_else_does(who):
    assert not can_read(OTHERS[who])


@pytest.mark.parametrize("role", [{"handler": "tax"}, {"advisers": "tax"}])
def test_a_department_that_handles_a_step_or_advises_does_not_decide(role):
    assert not can_read(replace(OFFICER, department="tax"), replace(CASE, **role))
