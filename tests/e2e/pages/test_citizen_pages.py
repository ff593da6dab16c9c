"""The pages in a browser: a citizen's story with and without scripts, consent, and every page in every language."""

import re
from collections.abc import Iterator
from contextlib import ExitStack
from io import BytesIO

import pytest
from playwright.sync_api import Browser, Page, expect
from pypdf import PdfReader

from cli.demo.stories import ITEM
from gateway.i18n import CATALOGUES, LANGUAGES
from tests.harness.variants import also_in_full, languages, long, with_and_without_scripts, with_scripts
from tests.support.browsers.page_client import browsing, send_password, text_of
from tests.support.checks import accessibility
from tests.support.checks.accessibility import NARROW, PHONE, WIDE, require_fitting, require_for_everybody  # noqa: F401 (for others)
from tests.support.e2e.oidc import RP_TEST, authorization_url
from tests.support.e2e.pages import (
    answer,
    base,
    begin,
    browser,
    expect_history,
    fill_in,
    follow,
    open_answers,
    press,
    send,
    sign_in,
    sign_in_unseen,
    speak,
    submit,
    translate,
    visiting,
)
from tests.support.servers.debian_servers import free_port
from tests.support.servers.processes import wait_until

__all__ = ("base", "browser")


def file_case(page: Page, form: dict[str, str]) -> str:
    """File a case with the pages, and return its number."""
    begin(page)
    submit(page, form)
    expect(page.get_by_role("status")).to_contain_text(translate("case.submitted-banner"))
    return page.locator(".oh-number").first.inner_text()


@pytest.mark.slow
@with_and_without_scripts
def test_a_citizens_story(browser, base, people, scripts):
    form = people.example(ITEM)
    with visiting(browser, base, scripts=scripts) as page:
        page.goto(f"/items/{ITEM}")
        follow(page.get_by_role("button", name=translate("item.apply")))
        sign_in(page)

        begin(page)
        open_answers(page)
        fill_in(page, form | {"id_number": "110105194912310021", "full_name": "", "ground": "home"})
        press(page, "filing.continue")
        links = page.get_by_role("alert").get_by_role("link")
        expect(links).to_have_count(2)
        links.filter(has_text=translate("rule.format.id_number")).click()
        expect(page).to_have_url(re.compile("#id_number$"))
        expect(page.locator("#id_number")).to_have_value("110105194912310021")
        open_answers(page)
        fill_in(page, form | {"ground": "home"})
        press(page, "draft.save")
        follow(page.get_by_role("button", name=translate("filing.continue")))
        press(page, "filing.back")
        open_answers(page)
        page.locator(f'[name="ground"][value="{form["ground"]}"]').check()
        expect(page.locator("#employer_or_school")).to_be_visible(visible=scripts)
        answer(page, form)
        row = page.locator(".oh-answer", has_text=form["current_address"])
        row.locator("summary").click()
        page.locator("#current_address").fill("思源大道1号")
        if not scripts:
            follow(page.locator(".oh-answer[open]").get_by_role("button", name=translate("filing.save-answer")))
        expect(page.locator(".oh-answer", has=page.locator("#current_address"))).to_contain_text("思源大道1号")
        send(page)
        number = page.locator(".oh-number").first.inner_text()
        expect_history(page, "case.submitted")

        people.act("clerk", number, "request_correction", note="A newer proof of address").raise_for_status()
        page.goto(f"/cases/{number}")
        follow(page.get_by_role("button", name=translate("next.correct")))
        expect(page.locator(".govuk-inset-text")).to_contain_text("A newer proof of address")
        expect(page.locator("#full_name")).to_have_value(form["full_name"])
        page.locator("#current_address").fill("思源大道3号")
        press(page, "correct.submit")
        expect_history(page, "case.corrected", "case.correction-requested", "case.submitted")

        people.close(number)
        page.goto(f"/cases/{number}")
        follow(page.get_by_role("button", name=translate("rating.link")))
        press(page, "rating.submit")
        expect(page.get_by_role("alert").get_by_role("link")).to_have_text(translate("rating.score-needed"))
        page.get_by_text(translate("score.5"), exact=True).click()
        page.locator("#comment").fill("Quick\nand kind")
        press(page, "rating.submit")
        follow(page.get_by_role("link", name=translate("rating.back")))
        expect(page.locator("#rating")).to_contain_text("Quick")
        expect(page.get_by_role("link", name=translate("rating.link"))).to_have_count(0)


@pytest.mark.slow
@with_scripts
def test_a_citizen_withdraws_and_reads_about_it(browser, base, people, scripts):
    with visiting(browser, base, scripts=scripts) as page:
        sign_in_unseen(page, "citizen2")
        number = file_case(page, people.example(ITEM))
        press(page, "action.withdraw")
        press(page, "sure.withdraw-button")
        expect_history(page, "case.withdrawn", "case.submitted")
        expect(page.get_by_role("button", name=translate("action.withdraw"))).to_have_count(0)

        def find_messages():
            page.goto("/inbox")
            about = page.locator("article", has=page.locator(f'a[href="/cases/{number}"]'))
            return about if about.count() and about.locator("h3").count() else None

        thread = wait_until("the inbox tells that it was submitted and withdrawn", find_messages)
        expect(thread, "each case has one thread").to_have_count(1)
        expect(thread.locator("h2")).not_to_contain_text(number)
        follow(thread.get_by_role("link"))
        expect(page).to_have_url(f"{base}/cases/{number}")

        press(page, "sign-out.button")
        page.goto("/cases")
        expect(page.locator("#password")).to_have_count(1)


@pytest.mark.parametrize(("button", "answer"), [("consent.allow", "code="), ("consent.deny", "error=access_denied")])
def test_consent_is_given_or_not(browser, base, button, answer):
    with visiting(browser, base) as page:
        page.goto(authorization_url(base, RP_TEST, scope="openid email", prompt="consent", state="s-1"))
        sign_in(page)
        scopes = [translate.word("scope", name) for name in ("openid", "email")]
        expect(page.locator(".oh-columns__text li")).to_have_text(scopes)
        # no server listens at this URL. The page's CSP must allow the browser to go there, so the attempt is enough
        with page.expect_request(lambda request: request.url.startswith(RP_TEST.redirect_uri)) as redirect:
            page.get_by_role("button", name=translate(button), exact=True).click()
    assert answer in redirect.value.url
    assert "state=s-1" in redirect.value.url


@pytest.mark.slow
def test_a_wrong_password_says_the_same_for_everybody(browser, base):
    contents = []
    for username in ("citizen", "nobody"):
        with visiting(browser, base) as page:
            page.goto("/login/start")
            # a URL with a parameter that only this sign-in has
            page.goto("/login?next=%2Fcases")
            sign_in(page, username, "wrong")
            expect(page.get_by_role("alert").get_by_role("link")).to_have_text(translate("sign-in.refused"))
            contents.append(page.content().replace(f'type="text" value="{username}"', ""))
    assert contents[0] == contents[1]


@pytest.mark.slow
@languages
def test_a_password_is_seen_until_it_is_sent(browser, base, language):
    words = CATALOGUES[language]
    with visiting(browser, base, language) as page:
        page.goto("/login/start")
        field = page.locator("#password")
        field.fill("blauer Regenschirm")
        expect(field).to_have_attribute("type", "password")
        page.get_by_role("button", name=f"{words('password.show')}: {words('sign-in.password')}").press("Enter")
        expect(field).to_have_attribute("type", "text")
        expect(field).to_have_value("blauer Regenschirm")
        page.evaluate(
            "document.forms['sign-in'].addEventListener('submit', () => {"
            " sessionStorage.setItem('sent', document.querySelector('#password').type) })"
        )
        page.locator("#username").fill("citizen")
        follow(page.locator("#sign-in > button"))
        expect(page.locator(".govuk-error-summary")).to_be_visible()
        assert page.evaluate("sessionStorage.getItem('sent')") == "password"


@pytest.mark.no_retry
def test_who_signs_in_as_somebody_else_leaves_no_session_behind(base):
    with browsing(base, "citizen") as here, browsing(base) as other_browser:
        other_browser.cookies = here.cookies
        assert "陈晓明" in text_of(other_browser.get("/cases"))
        assert "林雨桐" in text_of(send_password(here, "/login", "citizen2"))
        assert other_browser.get("/cases").url.path == "/login"


@pytest.fixture(scope="module")
def cases(people) -> Iterator[dict[str, str]]:
    """The numbers of cases in different states, by name, one for each kind of page. Also the ids of other things that
    have pages."""
    numbers = {name: people.file().json()["number"] for name in ("open", "correctable", "closed", "rated")}
    correction = {"note": "补交照片", "missing": [{"document": "photo"}]}
    people.act("clerk", numbers["correctable"], "request_correction", **correction).raise_for_status()
    for name in ("closed", "rated"):
        people.close(numbers[name])
    wait_until("the case can be rated", lambda: people.rate(numbers["rated"]).is_success)
    begun = people.sign_in("citizen").post("/api/v1/drafts", json={"item": ITEM, "form": {}}).raise_for_status()
    more = {"draft": begun.json()["id"], "subscription": subscribe(people), "webhook": subscribe_by_webhook(people)}
    yield numbers | more | complain(people, numbers["rated"])
    # the platform would go on filling the queue and calling the webhook during all later tests
    for name in (more["subscription"], more["webhook"]):
        people.sign_in("officer").delete(f"/api/v1/subscriptions/{name}").raise_for_status()


def complain(people, number) -> dict[str, str]:
    """Rate badly, and write to the same department. Return the ids of the rectification and of the message."""
    citizen = people.sign_in("citizen")
    rating = {"score": 1, "about": "window", "window": "Window 3", "comment": "Nobody was there."}
    citizen.post(f"/api/v1/cases/{number}/encounters/1/rating", json=rating).raise_for_status()
    rated = citizen.get(f"/api/v1/cases/{number}/encounters").raise_for_status().json()["items"][0]["rating"]
    question = {"kind": "question", "text": "When is the window open?", "department": "civil-affairs", "public": True}
    message = citizen.post("/api/v1/messages", json=question).raise_for_status().json()
    return {"rectification": rated["rectification"], "message": message["id"]}


def subscribe(people) -> str:
    """Make a subscription for the officer's department, with the longest possible name and a long filter. Return the
    name."""
    name = "a-subscription-with-a-name-as-long-as-it"
    parts = {"types": ["case.submitted", "case.accepted", "case.closed"], "items": [ITEM, "elderly-card"]}
    body = {"name": name, "filter": parts, "start": "beginning"}
    people.sign_in("officer").post("/api/v1/subscriptions", json=body).raise_for_status()
    return name


def subscribe_by_webhook(people) -> str:
    """Make a subscription by webhook. Return its name when the platform has found that the endpoint does not exist."""
    officer, name = people.sign_in("officer"), "webhook"
    body = {"name": name, "delivery": "webhook", "url": f"https://127.0.0.1:{free_port()}/"}
    officer.post("/api/v1/subscriptions", json=body).raise_for_status()
    wait_until("it is active", lambda: officer.get(f"/api/v1/subscriptions/{name}").json()["status"] == "active")
    people.file().raise_for_status()
    attempts = f"/api/v1/subscriptions/{name}/attempts"
    wait_until("an attempt has failed", lambda: officer.get(attempts).raise_for_status().json()["items"])
    return name


@pytest.fixture(scope="module")
def signed_in(browser, base) -> Iterator[dict[str, Page]]:
    """A browser page for each of `READERS`. All of them are signed in, except nobody."""
    with ExitStack() as open_pages:
        pages = {who: open_pages.enter_context(visiting(browser, base)) for who in READERS}
        for who, page in pages.items():
            if who != "nobody":
                sign_in_unseen(page, who)
        yield pages


READERS = ("nobody", "citizen", "owner", "officer", "supervisor", "leader")
PAGES = {
    "home": ("nobody", "/"),
    "found": ("nobody", "/?theme=child"),
    "nothing found": ("nobody", "/?q=zzz"),
    "help": ("nobody", "/help"),
    "privacy": ("nobody", "/privacy"),
    "accessibility": ("nobody", "/accessibility"),
    "item": ("nobody", f"/items/{ITEM}"),
    "item that a bundle has": ("nobody", "/items/birth-registration"),
    "who does it elsewhere": ("nobody", "/?q=社保卡丢了"),
    "sign-in": ("nobody", "/login"),
    "sign-in failed": ("nobody", "/callback?error=access_denied"),
    "signed out": ("nobody", "/signed-out"),
    "no such page": ("nobody", "/nothing"),
    "wrong authorization": ("nobody", "/oauth/authorize?client_id=nobody"),
    "home with cases": ("citizen", "/"),
    "apply": ("citizen", f"/items/{ITEM}/apply"),
    "steps of an application": ("citizen", "/drafts/{draft}"),
    "questions": ("citizen", "/drafts/{draft}/questions/all"),
    "answers to check": ("citizen", "/drafts/{draft}/check"),
    "cases": ("citizen", "/cases"),
    "filtered cases": ("citizen", "/cases?status=open"),
    "offers": ("citizen", "/account/offers"),
    "open case": ("citizen", "/cases/{open}"),
    "what was sent": ("citizen", "/cases/{closed}/messages"),
    "case to correct": ("citizen", "/cases/{correctable}"),
    "withdrawing": ("citizen", "/cases/{open}/actions?action=withdraw"),
    "closed case": ("citizen", "/cases/{closed}"),
    "rated case": ("citizen", "/cases/{rated}"),
    "officer's result": ("officer", "/cases/{closed}/result"),
    "certificates": ("citizen", "/certificates"),
    "verify": ("nobody", "/verify"),
    "progress": ("nobody", "/progress"),
    "progress by an older code": ("nobody", "/progress?older=1"),
    "correction": ("citizen", "/cases/{correctable}/correct"),
    "rating": ("citizen", "/cases/{closed}/rating"),
    "encounters": ("citizen", "/cases/{closed}/encounters"),
    "rating by code": ("nobody", "/rate"),
    "answer to a rating": ("nobody", "/rate/answer"),
    "inbox": ("citizen", "/inbox"),
    "notices": ("citizen", "/inbox/browsers"),
    "preferences": ("citizen", "/inbox/preferences?saved=1"),
    "account": ("citizen", "/account/"),
    "access log": ("citizen", "/account/access-log"),
    "postal address": ("citizen", "/account/postal-address"),
    "sessions": ("citizen", "/account/sessions?told=app"),
    "wrong sign-out": ("nobody", "/oauth/logout?client_id=nobody"),
    "mandates": ("citizen", "/account/mandates?told=granted"),
    "companies": ("owner", "/account/companies"),
    "for whom": ("owner", "/items/restaurant-licence/apply"),
    "authorise": ("citizen", "/account/mandates/new"),
    "staff guide": ("supervisor", "/help/staff"),
    "worklist": ("officer", "/work"),
    "figures": ("officer", "/work/statistics"),
    "granted cases": ("officer", "/work/granted"),
    "report": ("leader", "/report"),
    "what to mend": ("supervisor", "/work/mend"),
    "archive": ("supervisor", "/department/archive?ended_from=2020-01-01"),
    "signing rule": ("supervisor", "/department/signing"),
    "officer's case": ("officer", "/cases/{open}"),
    "department": ("officer", "/department/"),
    "new subscription": ("officer", "/department/new-subscription"),
    "subscription": ("officer", "/department/subscriptions/{subscription}"),
    "webhook": ("officer", "/department/subscriptions/{webhook}"),
    "bulletins": ("nobody", "/bulletins/"),
    "bulletins about an item": ("nobody", f"/bulletins/?item={ITEM}&q=zzz"),
    "bulletins of a department": ("officer", "/department/bulletins"),
    "new bulletin": ("officer", "/department/bulletins/new"),
    "letters": ("officer", "/department/letters"),
    "rated places": ("officer", "/department/places"),
    "ratings of places": ("officer", "/department/place-ratings"),
    "import of places": ("officer", "/department/place-import"),
    "clinics and care homes": ("nobody", "/figures/places"),
    "anonymous ratings": ("officer", "/department/ratings"),
    "bad ratings": ("officer", "/work/rectifications"),
    "bad rating": ("officer", "/work/rectifications/{rectification}"),
    "what follows a bad rating": ("citizen", "/cases/{rated}/rectification"),
    "ratings of a case": ("officer", "/cases/{rated}/encounters"),
    "public figures": ("nobody", "/figures/"),
    "new message": ("citizen", "/messages/new"),
    "messages": ("citizen", "/messages"),
    "message": ("citizen", "/messages/{message}"),
    "messages to answer": ("officer", "/work/messages"),
    "message to answer": ("officer", "/work/messages/{message}"),
    "answers": ("nobody", "/answers/"),
    "no such subscription": ("officer", "/department/subscriptions/nothing"),
}
REFUSED = {
    "wrong form": ("citizen", "/drafts/{draft}/check"),
    "no score": ("citizen", "/cases/{closed}/rating"),
    "empty bulletin": ("officer", "/department/bulletins/new"),
    "nobody authorised": ("citizen", "/account/mandates/new"),
    "no postal address": ("citizen", "/account/postal-address"),
    "no letter": ("officer", "/department/letters"),
    "no place": ("officer", "/department/places"),
    "empty message": ("citizen", "/messages/new"),
}
"""Pages with a form. If somebody sends the empty form, the page must say what is wrong. Each has its reader and its
path."""


in_english = pytest.mark.parametrize("language", ["en", *(long(tag, id=f"{tag}-full") for tag in LANGUAGES)])
"""CI runs axe in English, because only there does it check the colours."""


@pytest.mark.slow
@pytest.mark.parametrize("name", PAGES)
def test_a_page_fits_in_chinese(signed_in, base, cases, name):
    who, path = PAGES[name]
    page = signed_in[who]
    speak(page.context, base, "zh-Hans")
    page.goto(path.format(**cases))
    for size in (NARROW, WIDE):
        require_fitting(page, "zh-Hans", size)


@pytest.mark.slow
@in_english
@pytest.mark.parametrize("name", PAGES)
def test_a_page_is_accessible(signed_in, base, cases, name, language):
    who, path = PAGES[name]
    page = signed_in[who]
    speak(page.context, base, language)
    page.goto(path.format(**cases))
    require_for_everybody(page, language)


@pytest.mark.slow
@in_english
@pytest.mark.parametrize("name", REFUSED)
def test_a_page_with_validation_errors_is_accessible(signed_in, base, cases, name, language):
    who, path = REFUSED[name]
    page = signed_in[who]
    speak(page.context, base, language)
    page.goto(path.format(**cases))
    follow(page.locator("main form button").last)
    expect(page.get_by_role("alert").get_by_role("link").first).to_be_visible()
    require_for_everybody(page, language)


@pytest.mark.slow
@in_english
def test_the_consent_page_is_accessible(signed_in, base, language):
    page = signed_in["citizen"]
    speak(page.context, base, language)
    page.goto(authorization_url(base, RP_TEST, scope="openid profile email cases offline_access", prompt="consent"))
    expect(page.locator("button[name=decision]")).to_have_count(2)
    require_for_everybody(page, language)


@pytest.mark.slow
@also_in_full
def test_what_a_code_shows_is_read_in_every_language(browser, base, cases, people):
    """People type the code of a case or a document once. The links to other languages must keep it, although it is in
    no URL."""
    about = f"/api/v1/cases/{cases['closed']}"
    progress, result = (people.sign_in("citizen").get(about + part).json() for part in ("", "/result/details"))
    typed = {
        "/progress": {"number": cases["closed"], "code": progress["progress_code"]},
        "/verify": {"code": result["code"]},
    }
    with visiting(browser, base) as page:
        for path, form in typed.items():
            page.goto(f"{path}?lang=en")
            fill_in(page, form)
            follow(page.locator("main form button"))
            rows = page.locator("main .govuk-summary-list__row, main time")
            expect(rows).not_to_have_count(0)
            shown = rows.count()
            for language in ("zh-Hans", "zh-Hant", "en"):
                follow(page.get_by_role("button", name=LANGUAGES[language]))
                expect(page).to_have_url(f"{base}{path}?lang={language}")
                expect(rows).to_have_count(shown)
                if language == "en" or accessibility.is_full:
                    require_for_everybody(page, language)


@pytest.mark.slow
@with_scripts
def test_a_printed_case_holds_all_that_its_page_does(browser: Browser, base: str, people, scripts: bool) -> None:
    number = people.file().json()["number"]
    with visiting(browser, base, scripts=scripts) as page:
        sign_in_unseen(page)
        page.goto(f"/cases/{number}")
        folded = page.locator("details:has(dl) .govuk-summary-list__key").all_text_contents()
        names = page.locator("#documents h3").all_text_contents()
        pictures = page.locator(".oh-qr img")
        printed = "".join(each.extract_text() for each in PdfReader(BytesIO(page.pdf(format="A4"))).pages)
        assert pictures.evaluate_all("all => all.map(each => each.complete && each.naturalWidth > 0)") == [True]
        page.emulate_media(media="print")
        expect(page.locator(":is(button, .govuk-button, input, nav):visible")).to_have_count(0)
    words = "".join(printed.split())
    assert folded
    for text in (number, translate("one-case.happened"), translate("happened.case.submitted"), *folded, *names):
        assert "".join(text.split()) in words, text
    assert "/documents/" not in words


def test_a_hall_that_an_operator_adds_is_on_the_site_at_once(base: str) -> None:
    hall = {"name": "河东自助服务厅", "region": "511603", "opening": "24小时", "code": "riverside"}
    with browsing(base, "operator") as operator, browsing(base) as citizen:
        assert "Every day 24 hours" in text_of(operator.post("/operator/city/halls/_new", data=hall))
        try:
            assert "Open now" in text_of(citizen.get("/halls/riverside"))
            assert 'href="/halls/riverside"' in text_of(citizen.get("/", params={"q": "河东自助服务厅几点开门"}))
            assert "cannot be deleted" in text_of(operator.post("/operator/city/halls/civic-centre/delete"))
        finally:
            operator.post("/operator/city/halls/riverside/delete", data={"sure": "yes"})
        assert citizen.get("/halls/riverside").status_code == 404
