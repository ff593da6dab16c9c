"""The demo's story of two people who sign in with external logins: a citizen with 浙里办, and a new officer with the
messenger of her office. Both only click a few times, and type nothing."""

from __future__ import annotations

import os
import re
from dataclasses import dataclass
from urllib.parse import urljoin

import httpx2

from chassis.net.ca_bundle import authorities
from cli.common.identity_context import identity_call
from cli.demo.story_steps import step
from services.identity.authentication.upstreams import commands, store
from services.identity.authentication.upstreams.providers.registry import KINDS
from services.identity.demo_external_logins import WECOM, ZHELIBAN, logins, posts
from services.identity.people.staff import role_sync
from services.identity.people.staff.role_mapping_rules import Rules

CITIZEN, OFFICER = "王小明", "钱伟"
_PAGES = {CITIZEN: (ZHELIBAN, "/account/"), OFFICER: (WECOM, "/department/")}
"""With which login each of them comes, and the page that they want."""


@dataclass(frozen=True)
class LoginsStory:
    """What happened in the story of the external logins. `presses` says how many clicks each person needed to sign in.
    `sign_in` is the URL of the sign-in page, and `contacts` that of the office's list of staff."""

    presses: dict[str, int]
    sign_in: str
    contacts: str


def connect(url: str) -> None:
    """Set up the external logins, so that the sign-in page shows their buttons. `url` is the URL at which they listen.
    Staff of the office get roles according to their department."""
    with identity_call().transaction() as tx:
        for name, login in logins(url).items():
            if store.get(tx.session, name) is None:
                commands.add_upstream(tx, KINDS[login.kind], name, login.label, login.settings)
            commands.set_open(tx, name, is_open=True)
        role_sync.save_rules(tx, WECOM, Rules(posts()), has_list=True)


def play(base: str) -> LoginsStory:
    """Connect both logins, and sign both people in. Raise `StoryBroken` if one of them does not get to their page."""
    url = os.environ["ONEHALL_DEMO_LOGINS_URL"]
    with step("the operator connects both logins"):
        connect(url)
    presses = {}
    for name, (login, target) in _PAGES.items():
        with step(f"{name} signs in with {login}"):
            presses[name] = _sign_in(base, name, login, target)
    return LoginsStory(presses, f"{base}/login/start", f"{url}/contacts")


def _sign_in(base: str, name: str, login: str, target: str) -> int:
    """Click the button of the external login, and then the person's name on its page. Return the number of clicks."""
    with httpx2.Client(timeout=30, trust_env=False, verify=authorities(), follow_redirects=True) as browser:
        login_page = browser.get(f"{base}/login/with/{login}", params={"next": target}).raise_for_status()
        link = re.search(rf'href="([^"]+)">{name}<', login_page.text)
        if link is None:
            raise LookupError(f"{login} does not know {name}")
        page = browser.get(urljoin(str(login_page.url), link[1].replace("&amp;", "&"))).raise_for_status()
        presses = 2
        if page.url.path == "/login/arrived":
            # they are here for the first time, and say that this is them
            seen = re.findall(r'name="seen" value="([^"]+)"', page.text)
            browser.post(page.url, data={"seen": seen}).raise_for_status()
            presses += 1
        arrived = browser.get(f"{base}{target}").raise_for_status()
        if arrived.url.path != target:
            raise LookupError(f"{name} could not sign in with {login}")
        return presses


def print_story(story: LoginsStory) -> None:
    print(f"  The citizen {CITIZEN} signed in with 浙里办 in {story.presses[CITIZEN]} clicks, and typed nothing.")
    print(f"  The new officer {OFFICER} signed in with the office's WeCom in {story.presses[OFFICER]} clicks.")
    print(f"  Within half a minute, {story.sign_in} shows the buttons of both logins.")
    print("  It also offers WeChat if your browser's user agent contains MicroMessenger/8.0.")
    print(f"  Whoever is removed from the staff at {story.contacts} loses their roles within five minutes.")
