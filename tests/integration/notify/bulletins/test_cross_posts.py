"""Bulletins on WeChat and Weibo: from the approved draft to servers that answer as the providers' documents say."""

from __future__ import annotations

import asyncio
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

import httpx2
import pytest

from chassis.domain.city_replica import COPY
from chassis.domain.places import Places
from onehall.contracts.errors import BulletinActionNotAllowed, InvalidInput, NotFound
from services.notify.bulletins import commands, cross_posts
from services.notify.channels.wechat import WechatSettings
from services.notify.channels.wechat_account import WechatAccount
from services.notify.channels.wechat_articles import CERTAIN_SECONDS, Articles
from services.notify.channels.weibo import Weibo, WeiboSettings
from services.notify.sender import store as deliveries
from services.notify.sender.cross_post_content import Bulletins
from services.notify.sender.worker import DeliverySender
from tests.support.factories.sample_files import picture
from tests.support.fakes import mail_delivery, wechat, weibo
from tests.support.notify.bulletins import Office, upload
from tests.support.servers.processes import SLOW

BASE = "https://hall.example"
KNOWN = {"environment": "local", "base_url": BASE}
PUBLISH_PATHS = ("/cgi-bin/draft/add", "/cgi-bin/freepublish/submit")


class Gateway:
    """A fake of the gateway, from which anybody can download the pictures of published bulletins."""

    def __init__(self) -> None:
        content = picture("JPEG", (1200, 80))

        class Handler(BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                self.send_response(200)
                self.send_header("Content-Length", str(len(content)))
                self.end_headers()
                self.wfile.write(content)

            def log_message(self, *_: Any) -> None:
                """Stay silent."""

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()
        self.url = f"http://127.0.0.1:{self.server.server_port}"

    def close(self) -> None:
        self.server.shutdown()
        self.server.server_close()


class Press(mail_delivery.Office):
    """A department with bulletins, the sender that posts them, and servers in place of WeChat and Weibo."""

    def __init__(self, database: Any) -> None:
        super().__init__(database)
        self.office = Office(database)
        self.gateway, self.account, self.weibo = Gateway(), wechat.Account(), weibo.Weibo("hall.example")
        self.now = 1_000_000.0

    def replica(self, token: str = "right") -> DeliverySender:  # noqa: S107 - of a stand-in
        def http(**more: Any) -> httpx2.AsyncClient:
            return httpx2.AsyncClient(timeout=SLOW, trust_env=False, **more)

        official = WechatSettings(wechat_url=self.account.url, wechat_app_id="wx1", wechat_app_secret="right", **KNOWN)
        articles = Articles(WechatAccount(official, http()), http(base_url=self.gateway.url), lambda: self.now)
        short = Weibo(WeiboSettings(weibo_url=self.weibo.url, weibo_token=token, **KNOWN), http())
        channels = {"articles": [articles], "weibo": [short]}
        return self.sender(channels, {cross_posts.KIND: Bulletins(self.database, BASE)})

    def publish(self, *sites: str, **changed: Any) -> str:
        bulletin: str = self.office.write(post_to=list(sites), **changed)
        upload(self.office, bulletin, "bus.jpg", "A bus", "image/jpeg")
        self.office.publish(bulletin)
        return bulletin

    def finish(self, replica: DeliverySender | None = None) -> None:
        """Post the bulletins until nothing is left to do. The pauses between the attempts are skipped."""
        replica = replica or self.replica()
        for _ in range(20):
            self.send(replica)
            self.make_due()
            self.now += 120

    def die_sending(self) -> None:
        """Post the bulletins that are due, but let the process die before it has saved the results."""
        replica = self.replica()

        async def send() -> None:
            await replica._poll(100)
            await asyncio.wait(replica._in_flight)

        self._runner.run(send())
        self.end_leases()

    def post(self, bulletin: str) -> dict[str, Any]:
        [post] = self.office.seen(bulletin)["posts"]
        return dict(post)

    def act(self, bulletin: str, action: str) -> None:
        self.act_on(bulletin, self.post(bulletin)["id"], action)

    def act_on(self, bulletin: str, post: str, action: str) -> None:
        with self.database.transaction() as session:
            cross_posts.act(session, commands.lock(session, self.office.author, bulletin), post, action)

    def close(self) -> None:
        super().close()
        for server in (self.gateway, self.account, self.weibo):
            server.close()


@pytest.fixture
def press(notify_database: Any) -> Iterator[Press]:
    press = Press(notify_database)
    yield press
    press.close()


def test_a_bulletin_becomes_an_article_with_its_pictures(press: Press) -> None:
    content = {"title": "长" * 40, "text": "<b>自五月起</b>\n凭证乘车\n\n" + "字" * 15_000 + "\n\n" + "尾" * 4_900}
    bulletin = press.publish("wechat", texts={"zh-Hans": content})
    assert press.post(bulletin)["status"] == "posting"
    press.finish()
    [article] = press.account.articles.values()
    assert article["title"] == "长" * 31 + "…"
    assert article["content"].startswith("<p>&lt;b&gt;自五月起&lt;/b&gt;<br>凭证乘车</p><p>字")
    assert "尾" not in article["content"]
    assert '<img src="http://mmbiz.qpic.cn/' in article["content"]
    assert "阅读原文" in article["content"]
    assert article["content_source_url"] == f"{BASE}/bulletins/{bulletin}?posted=1"
    assert list(press.account.materials) == [article["thumb_media_id"]]
    assert press.account.drafts == {}
    post = press.post(bulletin)
    assert (post["status"], post["url"], post["reason"]) == ("posted", article["url"], None)
    assert press.account.tokens == 1


def test_weibo_gets_a_short_text_with_the_link(press: Press) -> None:
    texts = {"en": {"title": "#Free buses# " + "x" * 150, "text": "From May on."}}
    bulletin = press.publish("weibo", texts=texts)
    press.finish()
    [content] = press.weibo.posts
    assert content.startswith("＃Free buses＃ xx")
    assert content.endswith(f"… {BASE}/bulletins/{bulletin}?posted=1")
    assert press.post(bulletin)["url"].startswith("https://m.weibo.cn/status/35048036")


def test_only_what_a_department_has_chosen_is_posted(press: Press) -> None:
    assert press.office.seen(press.publish())["posts"] == []
    press.finish()
    assert (press.account.asked, press.weibo.posts) == ([], [])


def test_wechat_needs_a_picture_before_the_draft_is_submitted(press: Press) -> None:
    bulletin = press.office.write(post_to=["wechat"])
    with pytest.raises(InvalidInput) as refused:
        press.office.act(bulletin, "submit")
    assert refused.value.faults == [{"pointer": "/post_to", "rule": "pictureNeeded", "value": None}]
    assert press.office.seen(bulletin)["status"] == "draft"


@pytest.mark.slow
@pytest.mark.parametrize("steps", range(4))
def test_a_process_may_die_after_any_step(press: Press, steps: int) -> None:
    bulletin = press.publish("wechat", "weibo")
    for _ in range(steps):
        press._runner.run(press.replica().send_due())
        press.make_due()
    press.die_sending()
    press.finish()
    assert len(press.account.articles) == 1
    assert press.account.drafts == {}
    assert len(press.weibo.posts) == 1
    states = {post["site"]: post for post in press.office.seen(bulletin)["posts"]}
    assert states["wechat"]["status"] == "posted"
    # the process died while it posted, so the next one cannot know whether the bulletin is at Weibo
    assert (states["weibo"]["status"], states["weibo"]["reason"]) in (("posted", None), ("failed", "unclear"))


def test_a_process_may_die_before_it_asks_to_publish(press: Press) -> None:
    bulletin = press.publish("wechat")
    press._runner.run(press.replica().send_due())
    press.make_due()
    with press.database.transaction() as session:
        assert deliveries.claim(session, {"bulletin-articles": 1}, 60)[0].reference == "draft draft-0"
    press.end_leases()
    press.send(press.replica())
    assert "/cgi-bin/freepublish/submit" not in press.account.asked, "the process that died may have asked already"
    press.now += CERTAIN_SECONDS
    press.finish()
    assert press.post(bulletin)["status"] == "posted"
    assert len(press.account.articles) == 1


@pytest.mark.slow
@pytest.mark.parametrize("path", PUBLISH_PATHS)
def test_lost_response_creates_no_duplicate_article(press: Press, path: str) -> None:
    bulletin = press.publish("wechat")
    press.account.polls = 0
    press.account.loses = {path}
    press.finish()
    press.account.loses = set()
    press.finish()
    assert press.post(bulletin)["status"] == "posted"
    assert (len(press.account.articles), len(press.account.drafts)) == (1, 0)


def test_malformed_response_creates_no_duplicate_article(press: Press) -> None:
    bulletin = press.publish("wechat")
    press.account.polls = 0
    press.account.garbles = {"/cgi-bin/freepublish/submit"}
    press.finish()
    assert press.post(bulletin)["status"] == "posted"
    assert len(press.account.articles) == 1


def test_lost_weibo_response_needs_a_manual_retry(press: Press) -> None:
    bulletin = press.publish("weibo")
    press.weibo.loses = True
    press.finish()
    press.weibo.loses = False
    assert (press.post(bulletin)["status"], press.post(bulletin)["reason"]) == ("failed", "unclear")
    press.act(bulletin, "retry")
    press.finish()
    assert press.post(bulletin)["status"] == "posted"
    assert len(press.weibo.posts) == 1


@pytest.mark.slow
@pytest.mark.parametrize(
    ("site", "code", "status", "reason"),
    [
        ("wechat", 45003, "failed", "refused"),
        ("wechat", 48001, "posting", "waits"),
        ("wechat", 45009, "posting", "waits"),
        ("wechat", -1, "posting", "waits"),
        ("weibo", 20021, "failed", "refused"),
        ("weibo", 21327, "posting", "waits"),
        ("weibo", 10024, "posting", "waits"),
    ],
)
def test_provider_errors_map_to_status_and_reason(press: Press, site: str, code: int, status: str, reason: str) -> None:
    bulletin = press.publish(site)
    press.account.answer = press.weibo.answer = code
    press.send(press.replica())
    post = press.post(bulletin)
    assert (post["status"], post["reason"], post["code"]) == (status, reason, str(code))
    press.account.answer = press.weibo.answer = None
    if status == "failed":
        press.act(bulletin, "retry")
    press.make_due()
    press.finish()
    assert press.post(bulletin)["status"] == "posted"


def test_post_rejected_in_review_can_be_retried(press: Press) -> None:
    bulletin = press.publish("wechat")
    press.account.review = 4
    press.finish()
    assert press.post(bulletin) | {"status": "failed", "code": "review-4"} == press.post(bulletin)
    press.account.review = 0
    press.act(bulletin, "retry")
    press.finish()
    assert press.post(bulletin)["status"] == "posted"
    assert len(press.account.articles) == 1


def test_a_withdrawn_article_can_be_deleted_at_wechat_and_not_at_weibo(press: Press) -> None:
    bulletin = press.publish("wechat", "weibo")
    press.finish()
    assert [post["actions"] for post in press.office.seen(bulletin)["posts"]] == [[], []]
    press.office.act(bulletin, "withdraw", reason="It was wrong.")
    shown = {post["site"]: post for post in press.office.seen(bulletin)["posts"]}
    assert {site: (post["is_outdated"], post["actions"]) for site, post in shown.items()} == {
        "wechat": (True, ["remove"]),
        "weibo": (True, []),
    }
    with pytest.raises(BulletinActionNotAllowed):
        press.act_on(bulletin, shown["weibo"]["id"], "remove")
    with pytest.raises(NotFound):
        press.act_on(press.office.write(), shown["wechat"]["id"], "remove")
    press.act_on(bulletin, shown["wechat"]["id"], "remove")
    press.die_sending()
    press.finish()
    assert press.account.articles == {}
    assert [post["status"] for post in press.office.seen(bulletin)["posts"] if post["site"] == "wechat"] == ["removed"]


def test_a_correction_is_posted_only_if_it_is_chosen_again(press: Press) -> None:
    bulletin = press.publish("wechat")
    press.finish()
    press.office.act(bulletin, "correct")
    assert press.office.seen(bulletin)["post_to"] == []
    press.office.write(bulletin, press.office.seen(bulletin)["revision"], post_to=["wechat"])
    press.office.publish(bulletin)
    press.finish()
    versions = {post["version"]: post["is_outdated"] for post in press.office.seen(bulletin)["posts"]}
    assert versions == {1: True, 2: False}
    assert len(press.account.articles) == 2


def test_withdrawn_version_is_not_posted(press: Press) -> None:
    bulletin = press.publish("weibo")
    press.office.act(bulletin, "withdraw", reason="It was wrong.")
    press.finish()
    assert press.weibo.posts == []
    post = press.post(bulletin)
    assert (post["status"], post["reason"], post["actions"]) == ("failed", "expired", [])


def test_what_was_withdrawn_while_wechat_published_it_can_be_deleted_there(press: Press) -> None:
    bulletin = press.publish("wechat")
    for _ in range(2):
        press._runner.run(press.replica().send_due())
        press.make_due()
    press.office.act(bulletin, "withdraw", reason="It was wrong.")
    press.finish()
    post = press.post(bulletin)
    assert (post["status"], post["actions"], len(press.account.articles)) == ("posted", ["remove"], 1)


@pytest.mark.slow
@pytest.mark.parametrize("steps", range(2))
def test_bulletin_withdrawn_before_submission_is_not_published(press: Press, steps: int) -> None:
    """A withdrawn bulletin is not published, even if a process has died while it posted the bulletin, so that the next
    one has to look first."""
    bulletin = press.publish("wechat")
    press._runner.run(press.replica().send_due())
    press.make_due()
    if steps:
        with press.database.transaction() as session:
            deliveries.claim(session, {"bulletin-articles": 1}, 60)
        press.end_leases()
    press.office.act(bulletin, "withdraw", reason="It was wrong.")
    press.finish()
    post = press.post(bulletin)
    assert (post["status"], post["reason"], post["actions"]) == ("failed", "expired", [])
    assert press.account.articles == {}


def test_post_to_a_disabled_site_fails_with_reason_off(press: Press) -> None:
    bulletin = press.publish("weibo")
    channels: dict[str, list[Any]] = {"articles": [], "weibo": []}
    press.send(press.sender(channels, {cross_posts.KIND: Bulletins(press.database, BASE)}))
    assert (press.post(bulletin)["status"], press.post(bulletin)["reason"]) == ("failed", "off")


def test_publishing_twice_posts_once(press: Press) -> None:
    bulletin = press.publish("weibo")
    with press.database.transaction() as session:
        locked = commands.lock(session, press.office.author, bulletin)
        cross_posts.add(session, locked)
    assert press.post(bulletin)["status"] == "posting"


def test_a_post_begins_with_the_region_of_its_bulletin(press: Press, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(COPY, "places", Places(names={"511602": {"en": "Riverside"}}))
    press.publish("weibo", region="511602")
    press.finish()
    assert "[Riverside] Free buses" in str(press.weibo.posts)
