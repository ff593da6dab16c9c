"""A restaurant company gets its food licence through an employee, who then leaves."""

import pytest
from playwright.sync_api import expect

from services.identity.demo import PARTICULARS
from tests.support.checks.accessibility import PHONE
from tests.support.e2e.counter import at_counter
from tests.support.e2e.pages import answer, base, browser, follow, press, send, sign_in_unseen, visiting  # noqa: F401
from tests.support.factories.companies import new_credit_code
from tests.support.factories.sample_files import picture

pytestmark = pytest.mark.slow

NAME = "广安好味餐饮有限公司"
FOR_COMPANY = f"为{NAME}办理"


def test_an_employee_gets_the_companys_food_licence(browser, base, people):  # noqa: F811
    code = new_credit_code()
    with at_counter(browser, base, "zh-Hans") as work:
        work.read(str(PARTICULARS["citizen2"].id_number))
        clerk = work.page
        follow(clerk.get_by_role("link", name="企业业务"))
        for field, text in {"credit_code": code, "name": NAME, "address": "广安区幸福路8号"}.items():
            clerk.fill(f"#{field}", text)
        clerk.check("#seen")
        press(clerk, "companies.confirm")
        follow(clerk.get_by_role("button", name=FOR_COMPANY))
        expect(clerk.locator(".oh-on-behalf")).to_contain_text(NAME)

    with visiting(browser, base, "zh-Hans") as owner, visiting(browser, base, "zh-Hans", scripts=False) as employee:
        for page, username in ((owner, "citizen2"), (employee, "citizen")):
            page.set_viewport_size(PHONE)
            sign_in_unseen(page, username)
        owner.goto("/account/companies")
        follow(owner.get_by_role("link", name=NAME))
        press(owner, "companies.invite")
        owner.fill("#person", str(PARTICULARS["citizen"].phone))
        press(owner, "companies.send")

        employee.goto("/account/companies")
        press(employee, "companies.accept")
        # a new session, because another gateway process may have cached this one without the company
        employee.context.clear_cookies(name="onehall_web")
        employee.goto("/items/restaurant-licence/apply")
        follow(employee.get_by_role("button", name=FOR_COMPANY))
        expect(employee.locator(".oh-acting")).to_contain_text(NAME)
        press(employee, "filing.begin")
        answer(employee, {"premises": "广安区幸福路8号"})
        plan = {"name": "plan.png", "mimeType": "image/png", "buffer": picture()}
        employee.locator("input[type=file]:not([capture])").set_input_files(plan)
        send(employee)
        number = employee.url.split("/cases/")[1].split("?")[0]
        for action in ("accept", "approve"):
            people.act("officer2", number, action).raise_for_status()
        employee.goto("/certificates")
        expect(employee.locator("main")).to_contain_text("食品经营许可证")
        press(employee, "companies.stop")

        owner.reload()
        follow(owner.get_by_role("button", name="移除"))
        press(owner, "companies.remove")
        employee.goto("/account/companies")
        expect(employee.locator("main")).not_to_contain_text(NAME)

        # as from a link in a message
        owner.goto(f"/cases/{number}")
        expect(owner.locator("main")).to_contain_text(NAME)
        press(owner, "companies.switch-and-open")
        expect(owner.locator("main")).to_contain_text(number)
