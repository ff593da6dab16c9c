"""What is rendered once follows its data, and holds nothing personal."""

from typing import Any

from gateway.web.templates import fragment
from tests.support.gateway.staff_case import staff


def with_choices(reason: str = "hearing", colleague: str = "Erin") -> dict[str, Any]:
    choices = {"suspend": [reason]}
    assignable = [{"subject": "erin", "name": colleague}]
    return {"actions": ["suspend", "assign", "accept_provisionally"], "choices": choices, "assignable": assignable}


def test_the_form_of_an_action_has_the_choices_of_its_own_case() -> None:
    for reason, other in (("hearing", "auction"), ("auction", "hearing")):
        _, gateway = staff(file=with_choices(reason))
        page = gateway.get("/cases/OH-1").text
        assert f'value="{reason}"' in page
        assert f'value="{other}"' not in page


def test_names_queries_and_typed_text_do_not_enter_the_cache() -> None:
    def show(text: str) -> None:
        _, gateway = staff(file=with_choices(colleague=text))
        page = gateway.get(f"/cases/OH-1?q={text}").text
        assert f">{text}</option>" in page
        assert f"?q={text}&amp;lang=" in page
        posted = {"action": "", "_version": "1", "accept_provisionally.until": text}
        assert f'type="date" value="{text}"' in gateway.post("/cases/OH-1/actions", data=posted).text

    show("Erin")
    added = fragment.cache_info().misses
    show("Frank")
    assert fragment.cache_info().misses == added
