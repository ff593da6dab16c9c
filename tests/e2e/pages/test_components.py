"""The gallery of components in a browser: every state is accessible, and the file picker says what was chosen."""

from playwright.sync_api import expect

from tests.harness.variants import also_in_full
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import base, browser, visiting

__all__ = ("base", "browser")


def sample(name):
    return {"name": name, "mimeType": "text/plain", "buffer": b"sample"}


@also_in_full
def test_every_component_is_accessible_in_every_state(browser, base):
    with visiting(browser, base) as page:
        page.goto("/components")
        require_for_everybody(page, "en")


def test_a_picker_of_one_file_replaces_it_and_one_of_several_adds_to_them(browser, base):
    with visiting(browser, base) as page:
        page.goto("/components")
        for name in ("first.txt", "second.txt"):
            page.locator("#file").set_input_files(sample(name))
            page.locator("#photos").set_input_files(sample(f"photo-{name}"))

        expect(page.locator(".oh-chosen__row")).to_contain_text(["second.txt", "photo-first.txt", "photo-second.txt"])
        sent = page.locator("form:has(#file)").evaluate(
            "form => [...new FormData(form).values()].map(file => file.name).filter(Boolean)"
        )
        assert sent == ["second.txt", "photo-first.txt", "photo-second.txt"]


def test_without_scripts_a_file_is_chosen_with_the_browsers_control(browser, base):
    with visiting(browser, base, scripts=False) as page:
        page.goto("/components")
        expect(page.locator("#file")).to_have_css("opacity", "1")
        expect(page.locator("#file + label")).to_be_hidden()
