"""Two officers erase all files and texts of a journey's case on their pages."""

from __future__ import annotations

from chassis.domain.text_placeholders import ERASED
from tests.journeys.browser import translate
from tests.journeys.model import Journey, Person
from tests.support.servers.processes import wait_until


def check_erasure(journey: Journey) -> None:
    city = journey.city
    colleague = Person.new(role="officer")
    city.register(colleague)
    second_desk = city.sign_in_afresh(colleague)
    case = f"/cases/{journey.number}"
    choices = [link for link in city.desk.open(f"{case}/erasures").links if "?target=" in link]
    files = [link.partition("=file.")[2] for link in choices if "=file." in link]
    assert 0 < len(files) < len(choices), "the case has both files and texts"

    for link in choices:
        city.desk.submit(city.desk.open(link).form("/erasures"), {"reason": "other-person"}).require_ok()
        (waiting,) = [url for url in second_desk.open("/work?shown=to-erase").links if journey.number in url]
        confirmed = second_desk.submit(second_desk.open(waiting).form("/erasures"), {"does": "confirm"})
        assert translate("erasure.done") in confirmed.text

    applicant = city.api(journey.filer)
    history = applicant.read(f"{case}/history")["items"]
    assert {entry["note"] for entry in history} == {None, ERASED}
    assert {applicant.get(f"/documents/{file}").status_code for file in files} == {404}
    page = city.sign_in_afresh(journey.filer.person).open(case)
    assert page.text.count(translate("happened.work.content-erased")) == len(choices)
    logged = "SELECT count(*), count(DISTINCT viewer) FROM access_log WHERE what = 'erasure'"
    wait_until("both are logged", lambda: city.ledger.query("identity", logged) == [(2 * len(choices), 2)])
    wait_until("every subscriber has taken the events", city.ledger.is_quiet)
