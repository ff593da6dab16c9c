"""The rows of a part that still waits are corrected like those of a case."""

from tests.support.cases.bundles import compiled, part_sources
from tests.support.gateway.item_editing import HEADERS, PageForm
from tests.support.gateway.sessions import signed_in

URL = "/joint/20260302000000019/parts/sign/correct"


def test_a_changed_row_is_saved_with_the_other_answers():
    item, saved = compiled(part_sources())["sign"], []
    form = item["example"] | {"holders": [{"id": "a", "words": "桂芳"}, {"id": "b", "words": "小吃"}]}
    _, client = signed_in(
        {
            "cases.get_joint_part": {"item": item, "form": form},
            "cases.act_on_joint_case": lambda *args, **_: saved.append(args[3]),
        }
    )
    page = client.get(URL)
    for typed in ({"_open_row": "holders-b"}, {"holders-b-words": "面馆"}, {}):
        assert saved == []
        page = client.post(URL, data=PageForm(page.text, "correction").fields | typed, headers=HEADERS)
    assert saved == [form | {"holders": [{"id": "a", "words": "桂芳"}, {"id": "b", "words": "面馆"}]}]
