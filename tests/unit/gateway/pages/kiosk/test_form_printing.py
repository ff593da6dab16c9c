"""A kiosk prints a form after a touch, and never gets its file."""

import pytest

from tests.support.gateway.form_prints import build_form
from tests.support.gateway.kiosk import PAGE as KIOSK_HEADERS
from tests.support.gateway.kiosk import signed_in as signed_in_at_kiosk


@pytest.mark.slow
@pytest.mark.parametrize(("owner", "method"), [("drafts/d-1", "get_draft_print"), ("cases/OH-1", "get_case_print")])
def test_only_the_button_prints_and_then_leads_back(owner: str, method: str) -> None:
    _, gateway = signed_in_at_kiosk(**{f"cases.{method}": build_form({"full_name": "李桂芳"})})
    url = f"/kiosk/print/{owner}/application"
    asked = gateway.get(f"/kiosk/{owner}/forms/application/print").text
    printed = gateway.post(url, data={"acting": ""}, headers=KIOSK_HEADERS)

    assert f'action="{url}"' in asked
    assert "data:image/png" not in asked
    assert printed.text.count("data:image/png") == 1
    assert printed.headers["refresh"].endswith(f"url=/kiosk/{owner}")
