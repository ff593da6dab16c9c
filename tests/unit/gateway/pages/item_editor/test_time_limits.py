"""Editors state a service's longest extension, and whether it takes requests for government information."""

from tests.support.gateway.item_editor import Drafts


def find_field(page, key):
    return next(name for name in page.values if key in name)


def test_an_extension_needs_its_days_and_its_rule():
    drafts = Drafts()
    page = drafts.open("procedure")
    page = page.send({find_field(page, "extension_days"): "3"})
    assert "extension_rule" in str(drafts.errors)
    page.send({find_field(page, "extension_rule"): "《某某条例》第八条"})
    assert (drafts.errors, drafts.source["extension_days"]) == ([], 3)


def test_the_guess_by_name_can_be_confirmed_denied_and_restored():
    drafts = Drafts()
    for choice, stored in (("yes", True), ("no", False), ("by-name", None)):
        page = drafts.open("procedure")
        name = find_field(page, "information_request")
        page.send({name: choice})
        assert drafts.source.get("information_request") is stored
        assert drafts.open("procedure").values[name] == [choice]
