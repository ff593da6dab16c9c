"""The pages on which a second clerk confirms or ends a guardianship."""

from onehall.contracts.errors import Fault, InvalidInput
from tests.support.gateway.applicant_client import EN
from tests.support.gateway.counter import serving

URL = "/hall/guardianships"
WAITING = {
    "id": "m-1",
    "ward": "韩*英",
    "guardian": "钱*勇",
    "recorded_by": "李娜",
    "created_at": "2026-11-01T02:03:04Z",
    "ends_at": "2027-05-01T16:00:00Z",
    "can_countersign": True,
}


def test_the_first_clerk_can_only_end_the_record() -> None:
    own = WAITING | {"id": "m-2", "can_countersign": False}
    _, gateway = serving(**{"identity.list_waiting_guardianships": {"items": [WAITING, own], "next": None}})
    page = gateway.get(URL, headers=EN).text
    linked = [f'href="{URL}/{path}"' in page for path in ("m-1", "m-1/end", "m-2", "m-2/end")]
    assert linked == [True, True, False, True]
    assert "send the guardian to another hall" in page


def test_a_name_that_differs_from_the_record_is_explained_and_kept() -> None:
    refusal = InvalidInput([Fault(pointer="/guardian_name", rule="asRecorded", value=None)])
    _, gateway = serving(**{"identity.get_waiting_guardianship": WAITING, "identity.countersign_guardianship": refusal})
    page = gateway.post(f"{URL}/m-1", data={"guardian_name": "钱小勇"}, headers=EN)
    assert page.status_code == 422
    assert "differs from the record" in page.text
    assert 'value="钱小勇"' in page.text
