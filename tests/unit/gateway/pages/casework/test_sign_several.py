"""A signer reads several documents on one page, and signs those that they tick."""

from __future__ import annotations

from tests.support.gateway.proposals import ACCEPTED, NUMBER, PROPOSAL, make_officer

URL = "/work/signing"
OTHER = "202611240000000025"
FIRST = {"case": ACCEPTED, "proposal": PROPOSAL}
SECOND = {"case": ACCEPTED | {"number": OTHER}, "proposal": PROPOSAL | {"id": "p-2"}}
NOTHING = {"items": [], "single": [], "has_more": False}


def test_each_document_is_complete_and_unticked() -> None:
    _, gateway = make_officer(list_proposals_to_sign=NOTHING | {"items": [FIRST, SECOND]})
    page = gateway.get(URL).text
    assert page.count("张晓兰") == 2
    assert f'value="{OTHER} p-2"' in page
    assert " checked" not in page


def test_refusals_and_unreadable_proposals_are_only_linked() -> None:
    unreadable = SECOND | {"proposal": PROPOSAL | {"decision": None}}
    _, gateway = make_officer(list_proposals_to_sign=NOTHING | {"items": [unreadable], "single": [FIRST]})
    page = gateway.get(URL).text
    assert 'name="proposal"' not in page
    for number in (NUMBER, OTHER):
        assert f'href="/cases/{number}/proposal"' in page


def test_the_next_page_says_which_were_issued_and_which_not() -> None:
    outcomes = [
        {"number": NUMBER, "outcome": "signed", "cause": None},
        {"number": OTHER, "outcome": "void", "cause": "new-warning"},
    ]
    rpc, gateway = make_officer(list_proposals_to_sign=NOTHING, sign_proposals={"items": outcomes})
    response = gateway.post(URL, data={"proposal": [f"{NUMBER} p-1", f"{OTHER} p-2"]})
    assert rpc.of("cases.sign_proposals")[0][0] == [{"number": NUMBER, "id": "p-1"}, {"number": OTHER, "id": "p-2"}]
    page = gateway.get(response.headers["location"]).text
    void, signed = page.partition("Not issued")[2].split("Signed and issued (1)")
    assert NUMBER in signed
    assert OTHER not in signed
    assert OTHER in void


def test_a_press_without_a_tick_signs_nothing() -> None:
    rpc, gateway = make_officer(list_proposals_to_sign=NOTHING | {"items": [FIRST]})
    response = gateway.post(URL, data={"proposal": "nonsense"})
    assert response.status_code == 422
    assert "Tick at least one document" in response.text
    assert not rpc.of("cases.sign_proposals")
