"""A fake WeChat official account that follows WeChat's documentation, with messages, drafts, articles, and their
limits."""

from __future__ import annotations

import json
import re
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qs, urlsplit

WANG = "oWang_0123456789"
JPEG = b"\xff\xd8\xff"


class Account:
    """A fake of WeChat, with a service account that has one follower.

    `response` is the code of every refusal, and `refuses` has one for some paths. `loses` has paths whose response
    never arrives, although everything was done. `garbles` has paths whose response is malformed. `review` is the result
    for an article that is to be published. The first `polls` status requests report that it is still being reviewed.
    """

    def __init__(self) -> None:
        self.followers = {WANG}
        self.tokens = 0
        self.valid: set[str] = set()
        self.sent: list[dict[str, Any]] = []
        self.answer: int | None = None
        self.refuses: dict[str, int] = {}
        self.loses: set[str] = set()
        self.garbles: set[str] = set()
        self.asked: list[str] = []
        self.materials: dict[str, bytes] = {}
        self.pictures: dict[str, bytes] = {}
        self.drafts: dict[str, dict[str, Any]] = {}
        self.tasks: dict[str, str] = {}
        self.articles: dict[str, dict[str, Any]] = {}
        self.review, self.polls = 0, 1
        account = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                body = self.rfile.read(int(self.headers["Content-Length"]))
                url = urlsplit(self.path)
                response = account.take(url.path, parse_qs(url.query), body)
                if url.path in account.loses:
                    return
                sent = json.dumps({} if url.path in account.garbles else response).encode()
                self.send_response(200)
                self.send_header("Content-Length", str(len(sent)))
                self.end_headers()
                self.wfile.write(sent)

            def log_message(self, *_: Any) -> None:
                """Stay silent."""

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()

    def close(self) -> None:
        self.server.shutdown()
        self.server.server_close()

    def take(self, path: str, query: dict[str, list[str]], body: bytes) -> dict[str, Any]:
        if path == "/cgi-bin/stable_token":
            return self._token(json.loads(body))
        self.asked.append(path)
        if query["access_token"][0] not in self.valid:
            return {"errcode": 40001, "errmsg": "invalid credential"}
        if code := self.refuses.get(path, self.answer):
            return {"errcode": code, "errmsg": "refused"}
        if path in _UPLOADS:
            return self._take_picture(path, body[body.index(b"\r\n\r\n") + 4 : body.rindex(b"\r\n--")])
        response: dict[str, Any] = getattr(self, _METHODS[path])(json.loads(body))
        return response

    def _token(self, body: dict[str, Any]) -> dict[str, Any]:
        if body["secret"] != "right":
            return {"errcode": 40125, "errmsg": "invalid appsecret"}
        self.tokens += 1
        self.valid.add(f"token-{self.tokens}")
        return {"access_token": f"token-{self.tokens}", "expires_in": 7200}

    def send(self, body: dict[str, Any]) -> dict[str, Any]:
        if body["touser"] not in self.followers:
            return {"errcode": 40003, "errmsg": "invalid openid"}
        for name, field in body["data"].items():
            if not re.fullmatch(_FIELDS[name.rstrip("0123456789")], field["value"]):
                return {"errcode": 47003, "errmsg": f"argument invalid! data.{name}.value invalid"}
        self.sent.append(body)
        return {"errcode": 0, "errmsg": "ok", "msgid": 200_000_000 + len(self.sent)}

    def _take_picture(self, path: str, content: bytes) -> dict[str, Any]:
        if not content.startswith(JPEG):
            return {"errcode": 40005, "errmsg": "invalid file type"}
        if path == "/cgi-bin/material/add_material":
            self.materials[f"material-{len(self.materials)}"] = content
            return {"media_id": f"material-{len(self.materials) - 1}", "url": "http://mmbiz.qpic.cn/cover"}
        if len(content) >= 1024 * 1024:
            return {"errcode": 40009, "errmsg": "invalid image size"}
        url = f"http://mmbiz.qpic.cn/mmbiz_jpg/{len(self.pictures)}/0"
        self.pictures[url] = content
        return {"url": url}

    def add_draft(self, body: dict[str, Any]) -> dict[str, Any]:
        [article] = body["articles"]
        for name, longest, code in (("title", 32, 45003), ("digest", 128, 45004), ("content", 19_999, 45002)):
            if len(article[name]) > longest:
                return {"errcode": code, "errmsg": f"{name} size out of limit"}
        if article["thumb_media_id"] not in self.materials:
            return {"errcode": 40007, "errmsg": "invalid media_id"}
        # WeChat removes pictures that are on other sites
        cleaned = re.sub(r'<img src="(?!http://mmbiz\.qpic\.cn/)[^"]*">', "", article["content"])
        draft = f"draft-{len(self.drafts) + len(self.articles)}"
        self.drafts[draft] = article | {"content": cleaned}
        return {"media_id": draft, "item": []}

    def get_draft(self, body: dict[str, Any]) -> dict[str, Any]:
        draft = self.drafts.get(body["media_id"])
        return {"news_item": [draft]} if draft else {"errcode": 40007, "errmsg": "invalid media_id"}

    def list_drafts(self, body: dict[str, Any]) -> dict[str, Any]:
        return _listed("media_id", self.drafts)

    def submit(self, body: dict[str, Any]) -> dict[str, Any]:
        """Publish an article, which removes it from the drafts."""
        if body["media_id"] not in self.drafts:
            return {"errcode": 40007, "errmsg": "invalid media_id"}
        task = f"{100000001 + len(self.tasks)}"
        self.tasks[task] = body["media_id"]
        if not self.polls:
            self._finish(task)
        return {"errcode": 0, "errmsg": "ok", "publish_id": task}

    def _finish(self, task: str) -> None:
        if self.review == 0 and (draft := self.drafts.pop(self.tasks[task], None)):
            url = f"http://mp.weixin.qq.com/s?__biz=MzI&mid={task}&idx=1&sn=ab"
            self.articles[f"article-{task}"] = draft | {"url": url, "is_deleted": False}

    def get_task(self, body: dict[str, Any]) -> dict[str, Any]:
        task = body["publish_id"]
        if self.polls:
            self.polls -= 1
            return {"publish_id": task, "publish_status": 1, "fail_idx": []}
        self._finish(task)
        if self.review:
            return {"publish_id": task, "publish_status": self.review, "fail_idx": [1]}
        item = {"idx": 1, "article_url": self.articles[f"article-{task}"]["url"]}
        about = {"article_id": f"article-{task}", "article_detail": {"count": 1, "item": [item]}}
        return {"publish_id": task, "publish_status": 0, "fail_idx": []} | about

    def list_articles(self, body: dict[str, Any]) -> dict[str, Any]:
        return _listed("article_id", self.articles)

    def delete(self, body: dict[str, Any]) -> dict[str, Any]:
        if not self.articles.pop(body["article_id"], None):
            return {"errcode": 53600, "errmsg": "article id invalid"}
        return {"errcode": 0, "errmsg": "ok"}


def _listed(name: str, found: dict[str, dict[str, Any]]) -> dict[str, Any]:
    items = [
        {name: key, "content": {"news_item": [{field: value for field, value in each.items() if field != "content"}]}}
        for key, each in reversed(found.items())
    ]
    return {"total_count": len(found), "item_count": len(items[:20]), "item": items[:20]}


_FIELDS = {
    "thing": ".{1,20}",
    "const": ".{1,20}",
    "keyword": ".{1,20}",
    "character_string": "[!-~]{1,32}",
    "letter": "[A-Za-z]{1,32}",
    "number": "[0-9.]{1,32}",
    "symbol": r"\W{1,5}",
    "name": r"\D{1,10}|[ -/:-~]{1,20}",
    "phrase": "[一-鿿]{1,5}",
    "time": "[0-9年月日:~ -]+",
    "date": "[0-9年月日:~ -]+",
    "amount": r"\D?[0-9]{1,10}(\.[0-9]+)?元?",
    "phone_number": "[0-9+-]{1,17}",
    "car_number": r"\w{1,8}",
}
_UPLOADS = ("/cgi-bin/material/add_material", "/cgi-bin/media/uploadimg")
_METHODS = {
    "/cgi-bin/message/template/send": "send",
    "/cgi-bin/draft/add": "add_draft",
    "/cgi-bin/draft/get": "get_draft",
    "/cgi-bin/draft/batchget": "list_drafts",
    "/cgi-bin/freepublish/submit": "submit",
    "/cgi-bin/freepublish/get": "get_task",
    "/cgi-bin/freepublish/batchget": "list_articles",
    "/cgi-bin/freepublish/delete": "delete",
}
