"""An editor enters a real form by the pages alone, and nothing that they type is lost."""

import pytest
from playwright.sync_api import expect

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
from tests.support.gateway.item_editor import FOOD_QUESTIONS

__all__ = ("base", "browser")

pytestmark = [pytest.mark.slow, pytest.mark.replicated("cases")]

NEW = "办理类型 = 新办"
SECTIONS = ("是否委托代理人 = 是", NEW, "办理类型 = 变更", "办理类型 = 补办")
QUESTIONS = {"经营场所": "经营场所是否与住所相同 = 否", "餐饮类别": "主体业态 = 餐饮服务", "网址": "是否网络经营 = 是"}
DOCUMENTS = {
    "主体资格证明": (NEW, "营业执照是否由本局核发 = 否"),
    "经营场所证明": (NEW, "经营场所是否与住所相同 = 否"),
    "健康证明": (NEW,),
    "自动售货设备的合格证明": ("是否有自动售货设备 = 是",),
    "网站截图": ("是否网络经营 = 是",),
    "遗失公告": ("补办原因 = 遗失",),
    "损坏的许可证": ("补办原因 = 损坏",),
    "布局和流程图": ("主体业态 = 餐饮服务", "经营面积 ≥ ≤ …"),
}
OF_CHANGES = {"营业执照复印件": ("延续",), "许可证正本和副本": ("延续", "注销")}


@pytest.fixture
def editor(browser, base):
    with visiting(browser, base, "zh-Hans") as page:
        open_signed_in(page, "/department/items/new", "editor")
        editor = Editor(page)
        editor.type(editor.field("item-field.name"), "食品经营许可")
        page.get_by_label(t("item-field.audience")).select_option("individual")
        editor.follow(page.get_by_role("button", name=t("new-item.begin")))
        yield editor


def enter_questions(editor):
    editor.tab("questions")
    editor.paste("more", FOOD_QUESTIONS)
    editor.click(editor.page.get_by_role("button", name=t("editor.confirm")))
    for index, test in enumerate(SECTIONS, 1):
        editor.only_if(editor.page.locator(f"#section{index}-own"), test)
    for title, test in QUESTIONS.items():
        editor.only_if(editor.entry(title), test)


def enter_documents(editor):
    editor.tab("documents")
    editor.paste("documents", "\n".join(DOCUMENTS | OF_CHANGES))
    for name, others in OF_CHANGES.items():
        editor.only_if(editor.entry(name), "办理类型 = 变更")
        for other in others:
            editor.click(editor.page.get_by_label(other, exact=True))
    for name, tests in DOCUMENTS.items():
        editor.only_if(editor.entry(name), *tests)
    editor.type(editor.field("editor.if-from"), "500")
    expect(editor.entry("布局和流程图")).to_contain_text("经营面积 ≥ 500")


def enter_procedure(editor):
    editor.tab("procedure")
    for key, text in {"promised_days": "5", "statutory_days": "20", "result.name": "食品经营许可证"}.items():
        editor.type(editor.field(f"item-field.{key}"), text)
    editor.choose(editor.field("item-field.result.form"), "certificate")
    editor.click(editor.field("item-field.result.electronic"))
    editor.click(editor.page.get_by_label("经营者名称", exact=True))


def file_for_a_lost_licence(page, code):
    begin(page, code)
    choose_myself(page)
    press(page, "filing.continue")
    for question, answer in {"办理类型": "补办", "由本局核发": "是", "与住所相同": "是", "委托代理人": "否"}.items():
        page.get_by_role("group", name=question).get_by_label(answer, exact=True).check()
    texts = {"经营者名称": "桂芳小吃", "信用代码": "91350100M000100Y43", "住所": "幸福路5号", "经营面积": "60"}
    for question, text in texts.items():
        page.get_by_role("textbox", name=question).fill(text)
    press(page, "filing.continue")
    page.get_by_label("遗失", exact=True).check()
    press(page, "filing.continue")
    expect(page.locator("[data-document]")).to_have_count(1)
    expect(page.locator("[data-document]")).to_contain_text("遗失公告")
    page.locator("[id^=file-][type=file]").first.set_input_files(
        {"name": "notice.pdf", "mimeType": "application/pdf", "buffer": scan()}
    )
    expect(page.get_by_role("link", name="notice.pdf")).to_be_visible()
    send(page)
    return page.locator(".oh-number").first.inner_text()


@pytest.mark.long
def test_the_food_licence_is_entered_from_nothing_then_filed_and_decided(
    editor, browser, base, platform, onehall, request
):
    code = editor.page.url.split("/")[-2]
    enter_questions(editor)
    enter_documents(editor)
    enter_procedure(editor)
    for key in ("editor.submit", "review.do-submit"):
        editor.follow(editor.page.get_by_role("button", name=t(key)))
    assert editor.cost == (6, 52, 7)

    with visiting(browser, base, "zh-Hans") as officer, visiting(browser, base, "zh-Hans") as citizen:
        open_signed_in(officer, f"/department/items/{code}/review", "officer")
        press(officer, "review.do-approve")
        wait_for_item(platform, code)
        request.addfinalizer(lambda: onehall("catalogue", "withdraw", code))
        open_signed_in(citizen, "/cases")
        number = file_for_a_lost_licence(citizen, code)
        officer.goto(f"/cases/{number}")
        read_draft(officer)
        follow(officer.locator("button[value=accept_and_approve]").first)
        citizen.goto("/certificates")
        expect(citizen.locator("main")).to_contain_text("食品经营许可证")


def test_the_later_of_two_editors_sees_both_texts(editor):
    other = Editor(editor.page.context.new_page())
    other.page.goto(editor.page.url)
    other.field("item-field.summary").fill("甲写的")
    other.expect_saved()
    editor.field("item-field.summary").fill("乙写的")
    expect(editor.field("item-field.summary")).to_have_value("甲写的")
    editor.field("item-field.name").fill("小餐饮登记")
    editor.expect_saved()
    expect(editor.page.get_by_role("alert")).to_contain_text("乙写的")


def test_typing_survives_saves_an_outage_and_a_reload_and_entries_are_dragged(editor):
    page = editor.page
    editor.tab("questions")
    editor.paste("more", "店名\n面积\n电话")
    editor.open(editor.entry("店名"))
    title, url, held = editor.field("editor.title"), "**/questions?*", []

    page.route(url, lambda route: held.append(route), times=1)
    with page.expect_request(url):
        title.fill("店铺")
    page.keyboard.type("名称")
    held[0].continue_()
    expect(editor.entry("店铺名称")).to_be_visible()
    expect(title).to_be_focused()

    page.route(url, lambda route: route.fulfill(status=503), times=1)
    title.fill("字号")
    expect(page.locator("#editor-status")).to_have_text(t("editor.offline"))
    page.once("dialog", lambda dialog: dialog.accept())
    page.reload()
    expect(editor.entry("字号")).to_be_visible()

    titles = page.locator("[data-group=question] [name=show] > span:first-of-type")
    editor.entry("电话").locator("[draggable]").drag_to(editor.entry("面积"))
    expect(titles).to_have_text(["字号", "电话", "面积"])
    page.get_by_role("button", name=t("editor.undo")).click()
    expect(titles).to_have_text(["字号", "面积", "电话"])
    editor.open(editor.entry("面积"))
    require_for_everybody(page, "zh-Hans")
