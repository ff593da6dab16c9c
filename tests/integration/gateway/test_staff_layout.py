"""What staff see in the windows that offices have. Layout needs a browser, but no services: they are fakes here."""

from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager

# The fakes would load this in the thread of `showing`, and a thread that is the first to import it can never be joined
import eventlet  # noqa: F401
import pytest
from playwright.sync_api import expect

from onehall.contracts.errors import Fault, InvalidInput
from tests.support.checks.accessibility import require_for_everybody
from tests.support.e2e.pages import browser, follow, visiting  # noqa: F401 - fixtures
from tests.support.gateway.fakes import BASE, CASE, ITEM, NAME
from tests.support.gateway.staff_case import PAGE, staff, with_worklist
from tests.variants import long

pytestmark = pytest.mark.slow

FIELDS = {name: {"x-title": NAME, "type": "string", "maxLength": 20} for name in ("a", "b", "c", "amount")}
RESULT = {"name": NAME, "electronic": True, "granted": {"required": ["amount"], "properties": FIELDS}}
TO_DECIDE = {
    "item": ITEM | {"result": RESULT},
    "case": CASE | {"status": "accepted"},
    "actions": ["approve", "refuse", "request_correction", "suspend"],
    "decisions": ["accept_and_approve"],
}
IS_UNCOVERED = """element => {
    const box = element.getBoundingClientRect();
    return [box.top + 2, box.bottom - 2].every(
        y => element.contains(document.elementFromPoint(box.left + box.width / 2, y)));
}"""


@contextmanager
def showing(browser, gateway, url, width, height):  # noqa: F811
    def respond(route):
        request = route.request
        headers = {name: value for name, value in request.headers.items() if name in ("accept", "content-type")}
        # the gateway needs an event loop, and Playwright has this thread's
        sent = {"content": request.post_data_buffer, "headers": headers}
        response = thread.submit(gateway.request, request.method, request.url, **sent).result()
        route.fulfill(status=response.status_code, content_type=response.headers["content-type"], body=response.content)

    with ThreadPoolExecutor(1) as thread, visiting(browser, BASE) as page:
        page.route("**/*", respond)
        page.set_viewport_size({"width": width, "height": height})
        page.goto(url)
        yield page


@pytest.mark.parametrize(
    ("width", "height", "text"),
    [
        (1366, 650, "usual"),
        (390, 844, "usual"),
        (1366, 650, "large"),
        long(1280, 720, "usual"),
        long(390, 844, "large"),
    ],
)
def test_no_field_and_no_error_of_a_decision_is_covered(browser, width, height, text):  # noqa: F811
    error = InvalidInput([Fault(pointer="/granted/amount", rule="required", value=True)])
    _, gateway = staff(file=TO_DECIDE, act_on_case=error)
    with showing(browser, gateway, f"{PAGE}?lang=zh-Hans&text-size={text}", width, height) as page:
        for button in page.locator(".oh-decisions button").all():
            assert button.evaluate(IS_UNCOVERED)
        follow(page.locator(".oh-decisions button").first)
        assert page.locator(".govuk-error-summary").evaluate(IS_UNCOVERED)
        page.locator(".govuk-error-summary a").click()
        expect(page.locator(".govuk-form-group--error input")).to_be_in_viewport()
        for part in ("label", ".govuk-error-message", "input"):
            assert page.locator(f".govuk-form-group--error {part}").evaluate(IS_UNCOVERED), part
        page.evaluate("document.querySelectorAll('main details').forEach(each => each.open = true); scrollTo(0, 0)")
        fields = page.locator("main :is(input, select, textarea):visible").all()
        assert len(fields) > len(FIELDS)
        for field in fields:
            field.focus()
            assert field.evaluate(IS_UNCOVERED), field.get_attribute("name")
        assert page.locator(".oh-desk__bar").evaluate("bar => bar.scrollHeight <= bar.clientHeight")


@pytest.mark.parametrize("language", ["zh-Hans", long("en")])
def test_twenty_cases_of_the_worklist_fit_a_laptop(browser, language):  # noqa: F811
    name = {tag: text * 8 for tag, text in NAME.items()}
    row = CASE | {"number": "202612270000000019", "item_name": name, "working_days_left": 12, "lacking": 2}
    _, gateway = with_worklist([row | {"assigned": "colleague", "assigned_name": "欧阳建国"}] * 21)
    with showing(browser, gateway, f"/work?lang={language}", 1366, 768) as page:
        expect(page.locator(".oh-work__row").nth(19)).to_be_in_viewport(ratio=1)
        require_for_everybody(page, language)
