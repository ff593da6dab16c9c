"""An empty platform becomes that of an invented city, by the steps of `docs/operate/install/your-city.md`."""

from __future__ import annotations

import io
import re
from email import message_from_bytes, policy

import pytest
from playwright.sync_api import Page, expect
from pypdf import PdfReader

from tests.conftest import PORT, STATE
from tests.support.checks.sent_mails import mails
from tests.support.e2e import registration
from tests.support.e2e.filing import photo_of
from tests.support.e2e.pages import AS_PAGE, answer, base, browser, fill_in, follow, read_draft, send, visiting  # noqa: F401
from tests.support.factories.city_workbooks import SHEETS, workbook
from tests.support.servers.command_line import call_command, run_command
from tests.support.servers.platforms import fresh
from tests.support.servers.processes import wait_until

pytestmark = pytest.mark.long

NAME = "云川市政务服务网"
ITEM = "/items/residence-permit-330102"
PASSWORDS = dict.fromkeys(("password", "again"), "qing shan lv shui 88")
OPERATOR, OFFICER = "yunwei@example.org", "chenjing@example.org"
OFFICES = [["部门名称", "所在区划"], ["公安局", "临江区"], ["民政局", "青山县"], ["文物局", "临江区"]]
STAFF = [["姓名", "角色", "部门", "邮箱"], ["陈静", "审批人员", "公安局", OFFICER], ["林涛", "审批人员", "文物局", ""]]
ANSWERS = {
    "telephone": "13912345678",
    "lived_here_since": "2020-01-01",
    "registered_address": "北京市朝阳区建国路1号",
    "current_address": "临江区江滨路2号",
    "employer_or_school": "云川食品有限公司",
}

FOREIGN = re.compile(".{0,30}(?:[广廣]安|Guang(?:['\u2019]|&#39;)an|OneHall).{0,30}")
CODES = re.compile(".{0,30}(?:public-security|civil-affairs|wen-wu-ju).{0,30}")


@pytest.fixture(scope="module")
def platform():
    with fresh(STATE / "test-your-city", PORT + 88, poll_scale=0.2, demo=False) as platform:
        platform.up()
        yield platform


def require_own(text: str, where: str) -> None:
    """Links and form values may have a department's code, because nobody reads them."""
    assert NAME in text, where
    assert FOREIGN.findall(text) + CODES.findall(re.sub("<[^>]+>", "", text)) == [], where


def look(page: Page, *urls: str) -> None:
    """Check the page that is open, and those at these URLs."""
    require_own(page.content(), page.url)
    for url in urls:
        response = page.request.get(url, headers=AS_PAGE)
        assert response.ok, url
        require_own(response.text(), url)


def click(page: Page, name: str) -> None:
    follow(page.get_by_role("button", name=name).first)


def read_pdf(page: Page, url: str) -> str:
    pdf = PdfReader(io.BytesIO(page.request.get(url).body()))
    text = "".join(each.extract_text() for each in pdf.pages).replace(" ", "")
    require_own(f"{text} {pdf.metadata}", url)
    return text


def mailed(platform, address: str, pattern: str) -> str:
    def find():
        return re.search(pattern, "\n".join(mail.text for mail in mails(platform.state) if mail.to == address))

    return wait_until(f"{address} has an email with {pattern}", find)[0]


def name_the_platform(page: Page, platform, logo) -> None:
    page.goto(platform.first_operator_link)
    fill_in(page, {"name": "王丽", "username": "wang.li", **PASSWORDS})
    click(page, "创建账号并登录")
    expect(page.locator("main")).to_contain_text("已完成 0 步")
    follow(page.get_by_role("link", name="填写本市信息"))
    texts = {"name": NAME, "privacy_controller": "云川市数据局", "privacy_contact": "0571-8100009"}
    fill_in(page, {f"{name}-zh-Hans": text for name, text in texts.items()})
    page.locator("#logo").set_input_files(logo)
    click(page, "政务红")
    look(page)


def import_the_workbook(page: Page, file) -> None:
    file.write_bytes(workbook(**SHEETS | {"部门": OFFICES, "人员": STAFF}))
    page.locator("[name=workbook]").set_input_files(file)
    click(page, "上传并查看差异")
    click(page, "确认导入")
    look(page, "/operator/staff", "/operator/staff/invitations")
    assert re.search(r"林涛\s*文物局", read_pdf(page, "/operator/staff/invitations.pdf"))


def finish_the_checklist(page: Page, platform) -> None:
    copy = ("catalogue", "copy", "residence-permit", "--department", "公安局", "--region", "临江区")
    run_command(platform.environment, *copy)
    page.goto("/operator/checklist")
    fill_in(page, {"address": OPERATOR})
    click(page, "发送测试邮件")
    fill_in(page, {"code": mailed(platform, OPERATOR, "[0-9]{6}")})
    wait_until("the copy is public", lambda: page.request.get(ITEM).ok)
    follow(page.locator("main form button"))
    page.locator("#identity-optional").check()
    click(page, "保存选择")
    expect(page.locator("main")).to_contain_text("全部完成")
    look(page)


def register_and_apply(page: Page, platform, photo) -> str:
    """Return the new citizen's email address. The browser stays on the page of their case."""
    page.goto("/register")
    addresses, id_number = registration.begin(page, "email"), registration.new_number(1990)
    registration.give_codes(page, platform, addresses)
    registration.give_details(page, id_number)
    page.goto(f"{ITEM}/apply")
    look(page)
    page.locator("[name=ground]").first.check()
    answer(page, ANSWERS | {"id_number": id_number})
    for uploaded, document in enumerate(("identity-card", "photo", "ground-proof"), 1):
        page.locator(f'[name="_file.{document}"]').last.set_input_files(photo)
        expect(page.get_by_text("已上传", exact=True)).to_have_count(uploaded)
    look(page)
    send(page)
    look(page)
    return addresses["email"]


def join_and_approve(page: Page, platform) -> None:
    page.goto(mailed(platform, OFFICER, r"http\S+/join/\S+"))
    look(page)
    fill_in(page, PASSWORDS)
    for button in ("设置密码并登录", "下一件"):
        click(page, button)
        look(page)
    read_draft(page)
    for button in ("受理并准予", "返回办件"):
        click(page, button)
        look(page)
    expect(page.locator("#filed-by")).to_contain_text(re.compile(r"陈晓明\s+未实名核验.*未比对：姓名", re.DOTALL))
    read_draft(page)
    for button in ("受理并准予", "确认并批准"):
        click(page, button)
        look(page)


def demand_a_verified_identity(operator: Page, citizen: Page) -> None:
    operator.locator("#identity-required").check()
    click(operator, "保存选择")
    citizen.goto(f"{ITEM}?lang=zh-Hans")
    citizen.goto(f"{ITEM}/apply")
    expect(citizen.locator("main")).to_contain_text("办这件事，要先核实身份")
    citizen.get_by_text("姓名或证件号码填错了").click()
    citizen.locator("#number").fill(registration.new_number(1891))
    click(citizen, "核实身份")
    citizen.wait_for_url(f"**{ITEM}/apply")


# the limit includes the start of a second platform
@pytest.mark.timeout(600)
def test_a_new_city_decides_its_first_case_and_shows_nothing_of_the_demo(platform, browser, base, tmp_path):  # noqa: F811
    photo = photo_of(tmp_path, "photo")
    with (
        visiting(browser, base, "zh-Hans") as operator,
        visiting(browser, base, "zh-Hans") as citizen,
        visiting(browser, base, "zh-Hans") as officer,
    ):
        name_the_platform(operator, platform, photo)
        import_the_workbook(operator, tmp_path / "city.xlsx")
        finish_the_checklist(operator, platform)

        address = register_and_apply(citizen, platform, photo)
        case = citizen.url.partition("?")[0]
        join_and_approve(officer, platform)
        mailed(platform, address, "已经批准")
        assert "临江区公安局" in read_pdf(citizen, f"{case}/result.pdf?language=zh-Hans")
        (hall,) = citizen.request.get("/api/v1/halls").json()["items"]
        look(citizen, "/?q=", "/halls", "/help", "/privacy", "/messages/new", "/inbox", "/kiosk/", f"{case}/result")
        translated = ("/", "/app/", ITEM, f"/halls/{hall['code']}", case)
        look(citizen, *translated, *(f"{url}?lang=en" for url in translated))
        assert "未经实名核验的情况下批准" in officer.request.get(case, headers=AS_PAGE).text()
        assert "identity-optional" in call_command(platform.environment, "doctor", "--json")[1]
        demand_a_verified_identity(operator, citizen)
        assert "identity-optional" not in call_command(platform.environment, "doctor", "--json")[1]

    recipients = set()
    for file in (platform.state.mail / "new").iterdir():
        mail = message_from_bytes(file.read_bytes(), policy=policy.default)
        parts = [part.get_content() for part in mail.walk() if part.get_content_maintype() == "text"]
        require_own("\n".join([mail["From"], mail["Subject"], *parts]), mail["Subject"])
        recipients.add(mail["To"])
    assert recipients == {OPERATOR, OFFICER, address}
