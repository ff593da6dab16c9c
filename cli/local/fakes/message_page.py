"""The demo's page with what has left the platform: emails, text messages, and the events that a department has got.

Messages hold sign-in codes. So the gateway never serves them, and this server responds only on this machine.
"""

from __future__ import annotations

import json
import os
from dataclasses import dataclass
from datetime import UTC, datetime
from html import escape
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any, Final
from urllib.parse import parse_qs, urlsplit

from cli.demo import mailbox
from cli.local.fakes.sms_provider import SIGN_NAME
from cli.local.state import State

MAX_SHOWN: Final = 20
TAIL_BYTES: Final = 128 * 1024
"""Only the end of the file of events is read, because it grows as long as the demo runs."""

HEADERS: Final = {
    "Content-Type": "text/html; charset=utf-8",
    "Cache-Control": "no-store",
    "Content-Security-Policy": "default-src 'none'; style-src 'unsafe-inline'; frame-ancestors 'none'",
}
STYLE: Final = """
body { margin: 0; background: #f4f6f8; color: #1c2b36; font: 1rem/1.5 system-ui, sans-serif; overflow-wrap: anywhere }
header { padding: 1.5rem 4vw; background: #16232b; color: #fff }
h1, header p { margin: 0 }
a { color: inherit }
main { display: grid; grid-template-columns: repeat(auto-fit, minmax(17rem, 1fr)); gap: 0 1.5rem; padding: 0 4vw 3rem }
h2 { font-size: 1.2rem; margin: 1.5rem 0 .75rem }
details { margin-bottom: .75rem; border-radius: 12px; background: #fff; box-shadow: 0 1px 4px #1c2b3622 }
summary { padding: .75rem 1rem; font-weight: bold; cursor: pointer }
small { display: block; color: #57636b; font-weight: normal }
pre { margin: 0; padding: 0 1rem 1rem; font: inherit; white-space: pre-wrap }
#events pre { font: .8rem/1.5 ui-monospace, monospace }
"""


@dataclass(frozen=True, slots=True)
class Words:
    title: str
    about: str
    reload: str
    emails: str
    texts: str
    events: str
    empty: str


WORDS: Final = {
    "en": Words(
        title="What the demo has sent",
        about=f"These have stayed on this machine. They are the newest {MAX_SHOWN} of each kind.",
        reload="Reload",
        emails="Emails",
        texts="Text messages",
        events="Events received by Civil Affairs",
        empty="None yet.",
    ),
    "zh-Hans": Words(
        title="演示平台发出的消息",
        about=f"这些消息只留在本机。每类显示最新的 {MAX_SHOWN} 条。",
        reload="刷新",
        emails="邮件",
        texts="短信",
        events="民政局收到的事件",
        empty="暂无。",
    ),
    "zh-Hant": Words(
        title="示範平台發出的訊息",
        about=f"這些訊息只留在本機。每類顯示最新的 {MAX_SHOWN} 條。",
        reload="重新整理",
        emails="電郵",
        texts="短訊",
        events="民政局收到的事件",
        empty="暫無。",
    ),
}


@dataclass(frozen=True, slots=True)
class Message:
    title: str
    text: str
    at: datetime
    about: str = ""


def list_emails(folder: Path) -> list[Message]:
    messages = []
    for at, path in _list_newest(folder, *(f"{subfolder}/*" for subfolder in mailbox.SUBFOLDERS)):
        mail = mailbox.read(path)
        messages.append(Message(mail.subject, mail.text, at, mail.to))
    return messages


def list_text_messages(folder: Path) -> list[Message]:
    messages = []
    for at, path in _list_newest(folder, "[!.]*.json"):
        sent = json.loads(path.read_text())
        messages.append(Message(sent["to"], sent["text"].removeprefix(f"【{SIGN_NAME}】"), at))
    return messages


def list_events(path: Path) -> list[Message]:
    if not path.exists():
        return []
    with path.open("rb") as file:
        start = file.seek(max(0, file.seek(0, os.SEEK_END) - TAIL_BYTES))
        if start:
            file.readline()
        # the subscriber may be writing the last line
        events = [json.loads(line) for line in file if line.endswith(b"\n")]
    messages = []
    for event in reversed(events[-MAX_SHOWN:]):
        text = json.dumps(event, indent=2, ensure_ascii=False)
        messages.append(Message(event["type"], text, datetime.fromisoformat(event["time"]), event["subject"]))
    return messages


def _list_newest(folder: Path, *patterns: str) -> list[tuple[datetime, Path]]:
    paths = (path for pattern in patterns for path in folder.glob(pattern))
    dated = ((datetime.fromtimestamp(path.stat().st_mtime, UTC), path) for path in paths)
    return sorted(dated, reverse=True)[:MAX_SHOWN]


def render_page(state: State, language: str) -> str:
    words = WORDS[language]
    sections = (
        ("emails", words.emails, _render_messages(list_emails(state.mail))),
        ("texts", words.texts, _render_messages(list_text_messages(state.sms), is_open=True)),
        ("events", words.events, _render_messages(list_events(state.received_events))),
    )
    main = "".join(
        f'<section id="{name}"><h2>{title}</h2>{messages or words.empty}</section>'
        for name, title, messages in sections
    )
    return (
        f'<!doctype html><html lang="{language}"><meta name="viewport" content="width=device-width">'
        f"<title>{words.title}</title><style>{STYLE}</style><header><h1>{words.title}</h1>"
        f'<p>{words.about} <a href="">{words.reload}</a></p></header><main>{main}</main></html>'
    )


def _render_messages(messages: list[Message], *, is_open: bool = False) -> str:
    return "".join(
        f"<details{' open' if is_open else ''}><summary>{escape(message.title)}"
        f"<small>{message.at.astimezone():%Y-%m-%d %H:%M:%S %Z}&emsp;{escape(message.about)}</small></summary>"
        f"<pre>{escape(message.text)}</pre></details>"
        for message in messages
    )


def make_server(host: str, port: int, state: State) -> ThreadingHTTPServer:
    class Handler(BaseHTTPRequestHandler):
        def do_GET(self) -> None:
            # DNS rebinding: a website could point its own name at this machine, and read the codes
            if self.headers.get("Host", "").partition(":")[0] not in (host, "localhost"):
                self.send_error(HTTPStatus.FORBIDDEN, explain=f"Open this page at {host}")
            elif urlsplit(self.path).path != "/":
                self.send_error(HTTPStatus.NOT_FOUND)
            else:
                body = render_page(state, self._choose_language()).encode()
                self.send_response(HTTPStatus.OK)
                for name, value in HEADERS.items():
                    self.send_header(name, value)
                self.end_headers()
                self.wfile.write(body)

        def _choose_language(self) -> str:
            chosen = parse_qs(urlsplit(self.path).query).get("lang", [""])[0]
            if chosen in WORDS:
                return chosen
            return "zh-Hans" if self.headers.get("Accept-Language", "").startswith("zh") else "en"

        def log_message(self, format: str, *args: Any) -> None:  # noqa: A002
            """Log nothing, like the other fakes."""

    return ThreadingHTTPServer((host, port), Handler)
