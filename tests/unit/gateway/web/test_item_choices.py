"""Any of thousands of items can be chosen in a select list."""

from tests.support.gateway.sessions import signed_in

AID = [{"code": f"aid-{code}", "name": {"en": "Aid"}, "region": code} for code in ("990001", "990002")]
ASK = "/account/mandates/ask?lang=en"


def test_a_list_that_is_cut_can_be_searched_and_tells_siblings_apart():
    rpc, client = signed_in({"cases.list_items": lambda q, *_: {"items": AID, "next": None if q else "more"}})
    assert "only some of the services" in client.get(ASK).text
    assert ">Aid · 990002</option>" in client.get(f"{ASK}&find=aid").text
    assert rpc.of("cases.list_items")[-1][0] == "aid"


def test_the_chosen_item_is_always_an_option():
    names = {"items": {"dog": {"en": "Dog licence"}}}
    _, client = signed_in({"cases.list_items": {"items": AID, "next": None}, "cases.get_names": names})
    page = client.get(f"{ASK}&item=dog").text
    assert '<option value="dog" selected>Dog licence</option>' in page
    assert 'name="find"' not in page
