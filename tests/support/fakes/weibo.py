"""A fake of Weibo's API for sharing links, which follows its documentation."""

from __future__ import annotations

import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any
from urllib.parse import parse_qs


class Weibo:
    """A fake of Weibo's API for posts. `domain` is the one that the app has registered. `response` is the code of every
    refusal. With `loses`, a post is saved, but its response never arrives."""

    def __init__(self, domain: str) -> None:
        self.domain = domain
        self.posts: list[str] = []
        self.answer: int | None = None
        self.loses = False
        weibo = self

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                fields = parse_qs(self.rfile.read(int(self.headers["Content-Length"])).decode())
                response = weibo.share(fields) if self.path == "/2/statuses/share.json" else {"error_code": 10020}
                if weibo.loses:
                    return
                sent = json.dumps(response).encode()
                self.send_response(400 if "error_code" in response else 200)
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

    def share(self, fields: dict[str, list[str]]) -> dict[str, Any]:
        [status], [token] = fields["status"], fields["access_token"]
        if token != "right":
            return _error(21332, "invalid_access_token")
        if self.answer:
            return _error(self.answer, "refused")
        if len(status.rpartition(" ")[0]) > 140 or status.count("#") > 1:
            return _error(20012, "Text too long, please input text less than 140 characters!")
        if self.domain not in status:
            return _error(10017, "parameter (status)'s value invalid, expect (http://domain), but get (null)")
        if status in self.posts:
            return _error(20019, "repeat content!")
        self.posts.append(status)
        return {"idstr": f"{3504803600500000 + len(self.posts)}", "text": status}


def _error(code: int, message: str) -> dict[str, Any]:
    return {"error": message, "error_code": code, "request": "/2/statuses/share.json"}
