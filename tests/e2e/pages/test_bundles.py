"""Three departments make a bundle by their pages alone. It is filed with one form, and each decides its part."""

from contextlib import ExitStack

import pytest
import yaml
from playwright.sync_api import expect

from tests.support.cases.bundles import part_sources
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.casework import scan
from tests.support.e2e.catalogue import wait_for_item
from tests.support.e2e.item_editor import Editor, t
from tests.support.e2e.pages import (
    base,
    begin,
    browser,
    choose_myself,
    follow,
    open_signed_in,
    press,
    read_draft,
    send,
    visiting,
)

__all__ = ("base", "browser")

pytestmark = [pytest.mark.slow, pytest.mark.long]

NAME = "开餐馆一件事"
OFFICERS = {"shop": "officer", "food": "officer3", "sign": "officer4"}


@pytest.fixture
def published(onehall, platform, tmp_path):
    for code, source in part_sources().items():
        (tmp_path / f"{code}.yaml").write_text(yaml.safe_dump(source, sort_keys=False))
    onehall("catalogue", "publish", *map(str, tmp_path.glob("*.yaml")))
    wait_for_item(platform, "sign")
    codes = list(OFFICERS)
    yield codes
    onehall("catalogue", "withdraw", *codes)


def enter_bundle(page):
    editor = Editor(page)
    editor.follow(page.get_by_role("button", name=t("new-item.bundle")))
    editor.type(editor.field("item-field.name"), NAME)
    editor.follow(page.get_by_role("button", name=t("new-item.begin")))
    for code, source in part_sources().items():
        editor.choose(editor.field("bundle.service"), code)
        expect(editor.entry(source["name"])).to_be_visible()
    editor.open(editor.entry("招牌设置许可"))
    editor.click(page.get_by_role("checkbox", name="企业登记"))
    editor.choose(page.get_by_label("单位全称", exact=True), "同“企业名称”")
    expect(page.locator("#parts")).to_contain_text("20 个问题、7 份材料；一起办理是 10 个问题、5 份材料")
    require_for_everybody(page, "zh-Hans")
    for key in ("editor.submit", "review.do-submit"):
        editor.follow(page.get_by_role("button", name=t(key)))
    assert editor.cost == (4, 10, 1)
    return page.url.split("/")[-2]


def add_row(page, title, cells):
    follow(page.get_by_role("button", name=f"添加{title}"))
    for label, text in cells.items():
        page.get_by_role("textbox", name=label).fill(text)
    press(page, "filing.continue")


def file_bundle(page, code):
    begin(page, code)
    choose_myself(page)
    press(page, "filing.continue")
    page.get_by_role("textbox", name="企业名称").fill("桂芳小吃")
    add_row(page, "股东", {"姓名": "王建国", "出资额": "5000"})
    page.get_by_label("否", exact=True).check()
    add_row(page, "招牌", {"文字": "桂芳"})
    press(page, "filing.continue")
    documents = page.locator("[data-document]")
    expect(documents).to_contain_text(["租赁合同", "经营计划", "王建国", "效果图"])
    expect(documents).to_have_count(4)
    for index in range(4):
        file = {"name": f"scan{index}.pdf", "mimeType": "application/pdf", "buffer": scan()}
        documents.nth(index).locator("[id^=file-][type=file]").first.set_input_files(file)
        expect(page.get_by_role("link", name=file["name"])).to_be_visible()
    send(page)
    return page.url.partition("?")[0].split("/")[-1]


def test_a_bundle_of_three_departments_is_made_agreed_to_filed_and_decided(browser, base, platform, people, published):
    with ExitStack() as stack:
        pages = {
            who: stack.enter_context(visiting(browser, base, "zh-Hans")) for who in ("editor", "citizen", *OFFICERS)
        }
        open_signed_in(pages["editor"], "/department/items", "editor")
        code = enter_bundle(pages["editor"])
        for part, officer in OFFICERS.items():
            open_signed_in(pages[part], "/department/items", officer)
            follow(pages[part].get_by_role("link", name=NAME))
            if part == "sign":
                require_for_everybody(pages[part], "zh-Hans")
            press(pages[part], "review.do-approve" if part == "shop" else "bundle.agree")
        wait_for_item(platform, code)
        published.append(code)

        citizen = pages["citizen"]
        open_signed_in(citizen, "/cases")
        number = file_bundle(citizen, code)
        citizen.goto(f"/joint/{number}/parts/sign/correct")
        follow(citizen.locator("[name=_open_row]"))
        citizen.get_by_role("textbox", name="文字").fill("欢迎光临")
        press(citizen, "rows.done")
        press(citizen, "joint.save-part")

        def parts():
            return {
                each["item"]: each
                for each in people.sign_in("citizen").get(f"/api/v1/joint-cases/{number}").json()["parts"]
            }

        for part, answer in {"shop": "王建国", "food": "桂芳小吃", "sign": "欢迎光临"}.items():
            pages[part].goto(f"/cases/{parts()[part]['number']}")
            for text in (answer, "scan0.pdf"):
                expect(pages[part].locator("main")).to_contain_text(text)
            read_draft(pages[part])
            follow(pages[part].locator("button[value=accept_and_approve]").first)
        assert [each["state"] for each in parts().values()] == ["approved"] * 3
