"""A case file says who proposed, reviewed and signed. Their opinions are only among its internal records."""

import json
from datetime import timedelta

import pytest

from chassis.domain.text_placeholders import ERASED
from chassis.util.timestamps import time_view
from services.cases.core.signing import proposal_store
from services.cases.core.signing.rule import Level
from tests.support.cases.archive import Archive, make_archive_system
from tests.support.cases.proposals import pass_on, propose, send_back, sign
from tests.support.cases.served_case import claims_of
from tests.support.cases.signing_office import PLACE, SigningOffice
from tests.support.cases.signing_rules import no_rules_left  # noqa: F401
from tests.support.checks.case_packages import open_package
from tests.support.gateway.fakes import bearer

pytestmark = pytest.mark.slow


@pytest.fixture
def office(cases_database):
    return SigningOffice(cases_database)


def download(office, number):
    archive = Archive(office.database)
    archive.catalogue = office.catalogue
    headers = bearer(**claims_of(make_archive_system(office.department)))
    return open_package(archive.client.get(f"/api/v1/cases/{number}/package?internal=true", headers=headers))


def test_the_case_file_names_three_people_and_keeps_their_opinions_internal(office):
    office.choose(Level.REVIEWED)
    number, first = office.propose_new()
    send_back(office, number, first, office.reviewer, "住址写错了")
    second = propose(office, number, "approve")
    times = [office.now + timedelta(hours=hours) for hours in range(3)]
    pass_on(office.given(now=times[1]), number, second, office.reviewer, "拟同意")
    sign(office.given(now=times[2]), number, second, office.signer, "同意签发")
    package = download(office, number)

    names = [person.subject for person in (office.officer, office.reviewer, office.signer)]
    expected = list(zip(("proposed", "reviewed", "signed"), names, map(time_view, times), strict=True))
    on_page = office.read_case(number, office.colleague)["result"]["grounds"]
    for grounds in (package.record["results"][0]["grounds"], on_page):
        assert [(each["role"], each["by"]["name"], each["at"]) for each in grounds["signatures"]] == expected
    for role, name in zip(("承办人", "审核人", "签发人"), names, strict=True):
        assert f"{role}{name}" in package.text

    entries = package.internal["entries"]
    assert [(entry["kind"], entry["by"]["name"], entry["text"], "result" in entry) for entry in entries] == [
        ("proposal", names[0], "because", True),
        ("proposal-returned", names[1], "住址写错了", False),
        ("proposal", names[0], "because", False),
        ("proposal-passed", names[1], "拟同意", False),
        ("proposal-signed", names[2], "同意签发", False),
    ]
    public = package.text + json.dumps(package.record, ensure_ascii=False)
    for opinion in ("住址写错了", "拟同意", "同意签发"):
        assert opinion in package.read("internal/internal.pdf")
        assert opinion not in public
    assert PLACE in package.read("internal/internal.pdf")


def test_a_signed_refusal_names_two_people_and_a_decision_of_one_officer_none(office):
    alone = office.approve_alone()
    office.choose()
    number, proposal = office.propose_new("accept_and_refuse")
    sign(office, number, proposal, office.signer)
    signatures = office.read_case(number)["result"]["grounds"]["signatures"]
    assert [(each["role"], each["by"]["account"]) for each in signatures] == [
        ("proposed", office.officer.subject),
        ("signed", office.signer.subject),
    ]
    assert "signatures" not in office.read_case(alone)["result"]["grounds"]


def test_a_void_and_erased_proposal_keeps_its_author_and_is_no_gap(office):
    office.choose()
    number, _ = office.propose_new()
    office.act(number, "withdraw", office.citizen, versions="*")
    office.do(lambda tx: proposal_store.erase_contents(tx.session, number))
    package = download(office, number)
    proposed, void = package.internal["entries"]
    assert (proposed["by"]["name"], proposed["text"], "result" in proposed) == (office.officer.subject, ERASED, False)
    assert (void["kind"], void["about"], void["by"]) == ("proposal-void", "case-changed", None)
    assert "拟办决定失效办件有了变动" in package.read("internal/internal.pdf")
    assert package.internal["gaps"] == []
