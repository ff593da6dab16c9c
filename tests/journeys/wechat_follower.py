"""Somebody who lives in WeChat: they sign in with it, read their messages there, and ask the chat about their case."""

from __future__ import annotations

import time
from collections.abc import Callable

from cli.local.fakes.wechat import PHONES
from services.identity.demo_external_logins import WECHAT, logins
from tests.journeys.browser import Browser, DeadEnd, Page
from tests.journeys.channels import WEB, read_progress_code
from tests.journeys.city import PASSWORD, City
from tests.journeys.dimensions import Combination
from tests.journeys.duties import describe_duty
from tests.journeys.findings import require_soon
from tests.journeys.messages import Message
from tests.journeys.model import Agent, Journey, Person
from tests.journeys.one_outcome import Reader, Truth, check_one_outcome, check_words
from tests.journeys.possible import check_link
from tests.journeys.told import check_told, find_message
from tests.support.fakes.wechat import Account
from tests.support.gateway import wechat as chat
from tests.support.servers.processes import wait_until

_BUTTON = f"/login/with/{WECHAT}"
_OPENID = next(iter(PHONES))


def list_settings(account: Account) -> dict[str, str]:
    """Return the settings of a platform that has this official account."""
    return {
        "ONEHALL_WECHAT_URL": account.url,
        "ONEHALL_WECHAT_APP_ID": chat.APP_ID,
        "ONEHALL_WECHAT_APP_SECRET": "right",
        "ONEHALL_WECHAT_TEMPLATE": "news subject=thing1 number=character_string2",
        "ONEHALL_WECHAT_TOKEN": chat.TOKEN,
        "ONEHALL_WECHAT_AES_KEY": chat.AES_KEY,
    }


def open_wechat_login(city: City) -> None:
    """Call this early, because `identity` caches the buttons of the sign-in page for 25 seconds."""
    login = logins(f"http://127.0.0.1:{city.platform.ports['logins']}")[WECHAT]
    labels = [f"--label={language}={text}" for language, text in login.label.items()]
    settings = [f"--set={name}={value}" for name, value in login.settings.items()]
    city.run("upstream", "add", WECHAT, "--kind", login.kind, *labels, *settings)
    city.run("upstream", "open", WECHAT)


class WechatFollower:
    def __init__(self, city: City, account: Account) -> None:
        self._city = city
        self._account = account
        self._person = Person.new()
        self._person.has_email = False
        self._person.read_chat = self._read_chat
        self._agent = Agent(self._person, self._person)
        self._journey = Journey(city, Combination.parse("person-web-inperson-correct-nothing"))
        account.followers.add(_OPENID)

    def travel(self) -> None:
        journey = self._journey
        course = journey.combination.course
        self._city.reset_rate_limits()
        self._wait_for_button()
        self._connect()
        self._file()
        self._take_step(course.act, reply="需要补充")
        # by then the session has ended, so the link leads through the sign-in
        message = find_message(self._city, describe_duty(journey, self._agent))
        assert message is not None
        assert journey.number in self._sign_in(self._open_wechat(), message.link).path
        course.respond(journey, self._agent)
        self._take_step(course.decide, reply="已批准")
        assert not journey.violations

    def _wait_for_button(self) -> None:
        browser = self._open_wechat()
        wait_until("the button is offered", lambda: _BUTTON in browser.open("/login/start").html)

    def _open_wechat(self) -> Browser:
        """Return WeChat's own browser on the person's phone, without a session here."""
        browser = Browser(self._city.site)
        browser.http.headers["User-Agent"] = "Mobile MicroMessenger/8.0.50"
        browser.http.cookies.set("fake_wechat", _OPENID)
        return browser

    def _sign_in(self, browser: Browser, url: str) -> Page:
        """Open the URL, and press WeChat's button. WeChat opens the callback twice, and shows the second page."""
        page = browser.open(url)
        button = next((link for link in page.links if _BUTTON in link), None)
        if button is None:
            raise DeadEnd(f"the sign-in with WeChat is not offered: {page}")
        at_wechat = browser.http.get(button).headers["location"]
        callback = browser.http.get(at_wechat).headers["location"]
        browser.http.get(callback)
        return browser.open(callback)

    def _connect(self) -> None:
        self._city.register(self._person)
        browser = self._open_wechat()
        arrived = self._sign_in(browser, "/cases")
        own_account = browser.open(next(link for link in arrived.links if "fresh=true" in link))
        connecting = browser.post(own_account.url, {"username": self._person.username, "password": PASSWORD})
        form = connecting.form("/account/security/upstream")
        browser.submit(form, {"notify": "1"}).require_ok()

    def _file(self) -> None:
        journey = self._journey
        browser = self._open_wechat()
        assert self._sign_in(browser, "/cases").path == "/cases"
        # the channel and the checks now use this session, which may see less than one with a password
        for key in ((WEB, self._agent), ("pages", self._person)):
            self._city.remember(key, lambda: browser)
        journey.item = journey.combination.service.publish(self._city)
        journey.filer = self._agent
        journey.entitled = [self._agent]
        journey.number = WEB.file(journey, self._agent)
        journey.receipt_code = read_progress_code(browser.open(f"/cases/{journey.number}"))

    def _take_step(self, take: Callable[[Journey], None], reply: str) -> None:
        """Let staff act, and check the news. `reply` is a pattern for what the chat then says about the case."""
        city = self._city
        journey = self._journey
        journey.news_since = time.time()
        take(journey)
        journey.last_news = journey.news
        city.settle()
        duty = describe_duty(journey, self._agent)
        require_soon(lambda: check_told(city, duty))
        require_soon(lambda: check_link(city, duty, "/correct" if journey.pending else ""))
        names = (self._person.name, self._person.id_number)
        reader = Reader(self._person, WEB.browser(journey, self._agent), city.own_api(self._person))
        truth = Truth(
            journey.number, journey.outcome, journey.office, (reader,), receipt_code=journey.receipt_code, names=names
        )
        require_soon(lambda: check_one_outcome(city, truth))
        require_soon(lambda: check_words({"chat-reply": self._ask_chat()}, says=reply, never="|".join(names)))

    def _ask_chat(self) -> str:
        """Paste the progress code from a Word document, with its line break. Return the reply."""
        pasted = chat.message(f"{self._journey.receipt_code}\x0b")
        return chat.reply_text(chat.post_message(self._city.site.client({}), pasted))

    def _read_chat(self) -> list[Message]:
        """WeChat's messages have no time, so all count as new."""
        messages = []
        for sent in self._account.sent:
            text = "\n".join(field["value"] for field in sent["data"].values())
            messages.append(Message(sent["touser"], text, time.time(), sent["url"]))
        return messages
