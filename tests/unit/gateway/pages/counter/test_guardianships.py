"""The page on which a clerk records a child's guardian."""

from onehall.contracts.errors import Fault, InvalidInput
from tests.support.gateway.applicant_client import EN
from tests.support.gateway.channels import visit_of
from tests.support.gateway.counter import serving
from tests.support.gateway.fakes import make_token

URL = "/hall/visit/guardianships"
NOBODY = {"wards": [], "guardians": [], "obstacle": None}
CHILD = {
    "id": "m-1",
    "name": "张小雨",
    "proof": "birth-certificate",
    "created_at": "2026-11-01T02:03:04Z",
    "ends_at": "2038-05-01T16:00:00Z",
    "is_waiting": False,
}


def test_a_refused_entry_is_explained_and_kept() -> None:
    refusal = InvalidInput([Fault(pointer="/ward_name", rule="same", value="id_number")])
    _, gateway = serving(**{"identity.list_guardianships": NOBODY, "identity.record_guardianship": refusal})
    page = gateway.post(URL, data={"ward_name": "张小鱼"}, headers=EN)
    assert page.status_code == 422
    assert "has another name" in page.text
    assert 'value="张小鱼"' in page.text


def test_a_record_shows_its_proof_and_its_last_day() -> None:
    for side in ("wards", "guardians"):
        _, gateway = serving(**{"identity.list_guardianships": NOBODY | {side: [CHILD]}})
        page = gateway.get(URL, headers=EN).text
        assert "Birth certificate ·" in page
        assert "valid until 1 May 2038" in page
        assert ("m-1/serve" in page) == (side == "wards")


def test_a_waiting_record_offers_the_check_instead_of_acting() -> None:
    _, gateway = serving(**{"identity.list_guardianships": NOBODY | {"wards": [CHILD | {"is_waiting": True}]}})
    page = gateway.get(URL, headers=EN).text
    assert 'href="/hall/guardianships/m-1"' in page
    assert "m-1/serve" not in page


def test_without_the_card_there_is_no_form() -> None:
    _, gateway = serving(**{"identity.list_guardianships": NOBODY | {"obstacle": "card-not-read"}})
    page = gateway.get(URL, headers=EN).text
    assert "identity document first" in page
    assert "ward_name" not in page


def test_the_question_before_ending_names_both_people() -> None:
    _, gateway = serving(**{"identity.list_guardianships": NOBODY | {"wards": [CHILD]}})
    assert "End the record of 张* as guardian of 张小雨?" in gateway.get(f"{URL}/m-1/end", headers=EN).text
    assert gateway.get(f"{URL}/m-2/end", headers=EN).status_code == 404


def test_the_guardians_visit_is_kept_while_the_child_is_served() -> None:
    _, gateway = serving(**{"identity.open_ward_visit": "v-2"})
    response = gateway.post(f"{URL}/m-1/serve", follow_redirects=False)
    assert (response.cookies["onehall_visit"], response.cookies["onehall_messenger"]) == ("v-2", "v-1")


def test_the_clerk_returns_from_the_child_to_the_guardian() -> None:
    token = make_token(client_id="hall", channel="hall", act={"sub": "clerk-1"}, visitor="mother")
    _, gateway = serving(**{"identity.get_visit": visit_of(token, "张*雨")})
    gateway.cookies.set("onehall_messenger", "v-0")
    assert gateway.post(f"{URL}/return", follow_redirects=False).cookies["onehall_visit"] == "v-0"
