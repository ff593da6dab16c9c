"""The page on which an officer makes an appointment, and what its applicant reads."""

from __future__ import annotations

from typing import Any

import pytest

from gateway.i18n import CATALOGUES, LANGUAGES
from gateway.pages.casework.appointments import KINDS
from onehall.contracts.errors import InvalidInput
from services.cases.rules.workflow.states import APPOINTMENTS
from tests.support.gateway.fakes import CASE, FILE, HISTORY, FakeRpc, GatewayClient, make_gateway_client, web_session

PAGE = "/cases/OH-1/appointment"
VISIT = {"on": "2026-12-31", "time": "14:30", "place": "8 <Renmin> Road", "who": "Ms Li"}
SUSPENSION = {"sequence": 2, "event": "case.suspended", "note": "Bring the plan."}
SUSPENDED = FILE | {
    "case": CASE | {"status": "suspended", "appointment_on": VISIT["on"], "sequence": 2},
    "history": [*HISTORY, HISTORY[0] | SUSPENSION | {"details": {"reason": "hearing", "appointment": VISIT}}],
}


def opened(
    file: dict[str, Any], answers: dict[str, Any] | None = None, **session: Any
) -> tuple[FakeRpc, GatewayClient]:
    rpc = FakeRpc(
        {
            "cases.get_case_file": file,
            "cases.arrange_appointment": None,
            "cases.call_off_appointment": None,
            "identity.get_web_session": web_session(**session),
        }
        | (answers or {})
    )
    gateway = make_gateway_client(rpc)
    gateway.cookies.set("onehall_web", "w-1")
    return rpc, gateway


OFFICER = {"roles": ["officer"], "department": "civil-affairs"}


@pytest.mark.parametrize("language", LANGUAGES)
def test_the_applicant_reads_when_where_and_with_whom(language: str) -> None:
    mine = SUSPENDED | {"case": SUSPENDED["case"] | {"applicant": "sub-1"}}
    _, gateway = opened(mine)
    page = gateway.get("/cases/OH-1", headers={"Accept-Language": language}).text
    shown = page.partition('id="next"')[2].partition("</section>")[0]
    kind = CATALOGUES[language]("appointment.kind-hearing")
    for text in (kind, "14:30", "8 &lt;Renmin&gt; Road", "Ms Li", "Bring the plan."):
        assert text in shown


def test_every_kind_of_appointment_is_translated() -> None:
    assert KINDS == APPOINTMENTS
    for catalogue in CATALOGUES.values():
        assert [kind for kind in KINDS if f"appointment.kind-{kind}" not in catalogue] == []


def test_form_is_prefilled_with_the_existing_appointment() -> None:
    rpc, gateway = opened(SUSPENDED | {"actions": ["resume"]}, **OFFICER)
    form = gateway.get(PAGE).text
    assert 'value="hearing" selected' in form
    assert 'value="2026-12-31"' in form
    assert ">Bring the plan.</textarea>" in form
    changed = {"reason": "hearing", "on": "2027-01-04", "time": "", "where": "Hall 2", "who": "", "note": ""}
    response = gateway.post(PAGE, data=changed | {"_version": "2", "does": "arrange"})
    assert response.status_code == 303
    assert rpc.of("cases.arrange_appointment") == [
        ("OH-1", "hearing", {"on": "2027-01-04", "place": "Hall 2"}, "", [2], [])
    ]


def test_who_cannot_make_an_appointment_is_led_to_the_case() -> None:
    _, gateway = opened(FILE | {"actions": ["accept"]}, **OFFICER)
    response = gateway.get(PAGE)
    assert (response.status_code, response.headers["location"]) == (303, "/cases/OH-1")


def test_validation_error_is_shown_at_its_field_and_input_is_kept() -> None:
    wrong = InvalidInput([{"pointer": "/appointment/place", "rule": "required", "value": True}])
    _, gateway = opened(FILE | {"actions": ["suspend"]}, {"cases.arrange_appointment": wrong}, **OFFICER)
    response = gateway.post(PAGE, data={"reason": "hearing", "on": "2027-01-04", "note": "Bring <it>."})
    assert response.status_code == 422
    assert 'id="where-fault"' in response.text
    assert "Bring &lt;it&gt;." in response.text


def test_an_appointment_is_called_off_by_one_press() -> None:
    rpc, gateway = opened(SUSPENDED | {"actions": ["resume"]}, **OFFICER)
    gateway.post(PAGE, data={"does": "call-off", "note": "She is ill.", "_version": "2"})
    assert rpc.of("cases.call_off_appointment") == [("OH-1", "She is ill.", [2])]


def test_warning_needs_confirmation_and_input_is_kept() -> None:
    warning = InvalidInput([{"pointer": "/confirmed", "rule": "confirm", "value": "day-off"}])
    rpc, gateway = opened(SUSPENDED | {"actions": ["resume"]}, {"cases.arrange_appointment": warning}, **OFFICER)
    typed = {"reason": "hearing", "on": "2027-01-03", "where": "Hall 2", "note": "Bring both.", "does": "arrange"}
    question = gateway.post(PAGE, data=typed, headers={"Accept-Language": "en"}).text
    assert "This is a day off." in question
    assert 'name="note" value="Bring both."' in question
    assert ">Bring both.</textarea>" in gateway.post(PAGE, data=typed | {"sure": "no"}).text
    rpc.answers["cases.arrange_appointment"] = None
    assert 'name="_confirmed" value="day-off"' in question
    assert gateway.post(PAGE, data=typed | {"sure": "yes", "_confirmed": "day-off"}).status_code == 303
    assert [call[-1] for call in rpc.of("cases.arrange_appointment")] == [[], ["day-off"]]
