"""A department changes a fee by its pages alone."""

import pytest
from playwright.sync_api import expect

from tests.support.browsers.click_counter import InteractionCounter
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.catalogue import wait_for_item
from tests.support.e2e.pages import base, browser, follow, open_signed_in, visiting, words_of
from tests.support.servers.processes import wait_until

__all__ = ("base", "browser")

pytestmark = [pytest.mark.slow, pytest.mark.replicated("cases")]

ITEM, NAME = "hall-rental", "活动室租用"
LIST = f"/department/items?q={ITEM}"


@pytest.fixture(autouse=True)
def published(onehall, platform, tmp_path):
    file = tmp_path / f"{ITEM}.yaml"
    rest = "department: civil-affairs, region: 511602, promised_days: 1, statutory_days: 2, fee: 20"
    file.write_text(f"{{code: {ITEM}, name: {NAME}, {rest}}}", encoding="utf-8")
    onehall("catalogue", "publish", str(file))
    wait_for_item(platform, ITEM)
    yield
    onehall("catalogue", "withdraw", ITEM)


def test_another_fee_takes_four_presses_and_two_of_a_colleague(browser, base):
    with visiting(browser, base, "zh-Hans") as page, visiting(browser, base, "zh-Hans") as other:
        open_signed_in(page, LIST, "editor")
        editor, t = InteractionCounter(page), words_of(page)
        editor.follow(page.get_by_role("link", name=NAME))
        editor.follow(page.locator("#editor-bar").get_by_role("link", name=t("editor.tab-procedure")))
        editor.type(page.get_by_label(t("item-field.fee"), exact=True), "0")
        editor.click(page.get_by_role("button", name=t("editor.submit")))
        page.wait_for_url("**/review")
        editor.follow(page.get_by_role("button", name=t("review.do-submit")))

        open_signed_in(other, "/department/items", "officer")
        colleague = InteractionCounter(other)
        colleague.follow(other.get_by_role("link", name=NAME))
        expect(other.locator(".oh-changes li:visible")).to_have_text(["费用：20元 → 不收费"])
        require_for_everybody(other, "zh-Hans")
        colleague.follow(other.get_by_role("button", name=t("review.do-approve")))
        assert (editor.cost.clicks, colleague.cost.clicks) == (4, 2)

        wait_until("citizens see it", lambda: page.request.get(f"/api/v1/items/{ITEM}").json()["fee"]["amount"] == "0")
        wait_until("the editor is notified", lambda: NAME in page.goto("/inbox").text())
        follow(page.locator(f"main a[href$='/{ITEM}/review']"))
        follow(page.get_by_role("link", name=t("versions.title")))
        expect(page.get_by_role("button", name=t("versions.go-back", number=1))).to_be_visible()
        require_for_everybody(page, "zh-Hans")
