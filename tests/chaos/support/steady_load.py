"""A load generator: people file, read and sign in at a steady rate, and every failed request is recorded."""

from __future__ import annotations

import re
import threading
import time
import uuid
from collections import Counter
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from io import BytesIO
from itertools import count
from typing import Any

import httpx2
from authlib.integrations.base_client import OAuthError
from PIL import Image

from bench import citizen_pages
from cli.demo.oidc_client import SignInFailed, sign_in
from cli.demo.stories import ITEM, PASSWORD
from tests.support.factories.case_actions import ANY_VERSION, list_warnings
from tests.support.factories.demo_users import APP, People


def _picture() -> bytes:
    made = BytesIO()
    Image.new("RGB", (358, 441), "white").save(made, "PNG")
    return made.getvalue()


CONCURRENCY = 8
RESPONSE_TIMEOUT = 30
READERS = ("citizen", "clerk", "officer", "operator")
MAX_PAGES = 30
"""Of one person."""

PICTURE = _picture()

_LINK = re.compile(r'href="(/[^"#?]*)')
_NOT_READ = re.compile(r"/(login|logout|oauth|static|api)\b")
_FILE = re.compile(r'(?:src|href)="(/static/[^"#]+\.(?:js|css)[^"#]*|/static/build/[^"#]+)')
_NAME = re.compile(r"(?<=/)([^/]*\d[^/]*|(?<=/items/)[^/]+)")
"""What names one thing among many of its kind."""


class Steady:
    """Each round somebody files a case and reads it. Every third case begins as a draft and has documents, and every
    second one is decided and rated. Every fourth time somebody signs in, or renews a token."""

    def __init__(self, people: People, base: str) -> None:
        self._base = base
        item = httpx2.get(f"{base}/api/v1/items/{ITEM}").raise_for_status().json()
        self._form = item["example"]
        self._documents = [document["code"] for document in item["documents"] if document["required"]]
        self._clients = {name: people.sign_in(name) for name in READERS}
        self._renewing = threading.Lock()
        self._cookies = {name: citizen_pages.sign_in(base, name) for name in READERS}
        self._own = threading.local()
        self._rounds = count()
        self._pages: list[tuple[str, str]] = []
        self._cached: dict[str, bytes] = {}
        self.missing: set[str] = set()
        """What pages link to, and the gateway that got the request does not have."""
        self.cases: set[str] = set()
        """The number of every case that a filing has returned."""
        self.succeeded: Counter[str] = Counter()
        self.retried: Counter[str] = Counter()
        """The requests that were retried, because the connection had closed without a response."""
        self.failed: list[str] = []
        """The time, the request and the error of each failure."""

    def measure(self, seconds: float) -> float:
        """How many rounds a second are done when everybody begins the next at once. At this limit a request may be
        refused."""
        begun, before = time.monotonic(), len(self.cases)
        with self._working(0):
            threading.Event().wait(seconds)
        self.failed.clear()
        return (len(self.cases) - before) / (time.monotonic() - begun)

    @contextmanager
    def at(self, rate: float) -> Iterator[None]:
        """So many rounds a second, until the block is left and all responses have arrived."""
        with self._working(1 / rate):
            yield

    def require_no_failures(self) -> None:
        assert not self.failed, "\n".join(self.failed)

    def find_pages(self) -> None:
        """Go wherever links and the OpenAPI document lead, once to each kind of page."""
        described = self._get(next(iter(READERS)), "/api/openapi.json").json()["paths"]
        starts = ["/", *(path for path, methods in described.items() if "get" in methods and "{" not in path)]
        with ThreadPoolExecutor(len(READERS)) as pool:
            found = pool.map(lambda reader: self._find(reader, starts), READERS)
            self._pages = [page for pages in found for page in pages]

    def open_all(self) -> None:
        """Open every page that was found, and fetch what they link to for a browser."""
        self.missing.clear()
        with ThreadPoolExecutor(CONCURRENCY // 2) as pool:
            opened = list(pool.map(lambda page: self._read(*page), self._pages))
            linked = {path for page in opened if page for path in _FILE.findall(page.text)}
            list(pool.map(self._fetch, linked))

    def _fetch(self, path: str) -> None:
        """A file that browsers cache must be the same whichever release served it, because nobody requests it again."""
        send = partial(self._connection.get, path)
        file = self._record(path, send, may_retry=True, counted="fetch a file", unless=httpx2.codes.NOT_FOUND)
        if file and file.status_code == httpx2.codes.NOT_FOUND:
            self.missing.add(path)
        elif file and "max-age" in file.headers["cache-control"]:
            first = self._cached.setdefault(path, file.content)
            if first != file.content:
                self._fail(path, "a browser may keep what another release has given under this address")

    @contextmanager
    def _working(self, pause: float) -> Iterator[None]:
        """`pause` is between the beginnings of two rounds, whoever does them."""
        over = threading.Event()
        with ThreadPoolExecutor(CONCURRENCY) as pool:
            working = [
                pool.submit(self._work, over, index * pause, CONCURRENCY * pause) for index in range(CONCURRENCY)
            ]
            try:
                yield
            finally:
                over.set()
        for one in working:
            one.result()

    def _work(self, over: threading.Event, first: float, every: float) -> None:
        """One person, who begins a round every so many seconds, or later if the last one took longer."""
        due = time.monotonic() + first
        while not over.wait(max(0, due - time.monotonic())):
            due = max(due + every, time.monotonic())
            self._do_round(next(self._rounds))

    def _do_round(self, number: int) -> None:
        draft = self.begin_draft() if number % 3 == 0 else None
        filed = self.submit_draft(draft) if draft else self._file()
        if filed:
            case = filed.json()["number"]
            path = f"/api/v1/cases/{case}"
            self._request("read", "citizen", "GET", path)
            self._read("citizen", f"/cases/{case}")
            if number % 2:
                if not draft:
                    self._hand_in(path)
                self._request("accept", "clerk", "POST", f"{path}/actions", json={"action": "accept"})
                self._approve(path)
                self._request("rate", "citizen", "POST", f"{path}/rating", json={"score": 1 + number // 2 % 5})
        if number % 4 == 0:
            self._sign_in()
        elif number % 4 == 2:
            self._renew(READERS[number // 4 % len(READERS)])

    def _file(self) -> httpx2.Response | None:
        payload = {"item": ITEM, "form": self._form}
        filed = self._request("file", "citizen", "POST", "/api/v1/cases", json=payload, key=str(uuid.uuid4()))
        if filed:
            self.cases.add(filed.json()["number"])
        return filed  # type: ignore[no-any-return]

    def begin_draft(self) -> str:
        """Return its path, or nothing if that fails."""
        begun = self._request("begin a draft", "citizen", "POST", "/api/v1/drafts", json={"item": ITEM, "form": {}})
        if not begun:
            return ""
        draft = begun.json()
        path = f"/api/v1/drafts/{draft['id']}"
        typed = {"base": draft["revision"], "changes": self._form}
        self._request("save a draft", "citizen", "PATCH", path, json=typed)
        self._hand_in(path)
        return path

    def _hand_in(self, path: str) -> None:
        for document in self._documents:
            sent, file = {"document": document}, {"file": ("scan.png", PICTURE, "image/png")}
            self._request("hand in a document", "citizen", "POST", f"{path}/documents", data=sent, files=file)

    def _approve(self, path: str) -> None:
        """All cases repeat one example, so the officer confirms warnings. Another approval can add one meanwhile."""
        approve = partial(self._request, "approve", "officer", "POST", f"{path}/actions", headers=ANY_VERSION)
        confirmed: list[str] = []
        while True:
            response = approve(json={"action": "approve", "confirmed": confirmed}, unless=422)
            if response is None or response.is_success:
                return
            if not list_warnings(response):
                self._fail("approve", response.text)
                return
            confirmed = confirmed + list_warnings(response)

    def submit_draft(self, path: str) -> httpx2.Response | None:
        """As the API says: whoever began with a previous version of the item goes on with the new one."""
        submit = partial(self._request, "submit a draft", "citizen", "POST", f"{path}/submission")
        submitted = submit(unless=httpx2.codes.CONFLICT)
        if submitted and submitted.status_code == httpx2.codes.CONFLICT:
            self._request("go on with a draft", "citizen", "POST", f"{path}/renewal")
            submitted = submit()
        if submitted:
            self.cases.add(submitted.json()["number"])
        return submitted  # type: ignore[no-any-return]

    def _sign_in(self) -> None:
        try:
            sign_in(self._base, APP, "citizen2", PASSWORD).close()
        except (SignInFailed, httpx2.HTTPError) as error:
            self._fail("sign in", repr(error))
        else:
            self.succeeded["sign in"] += 1

    def _renew(self, username: str) -> None:
        """By a refresh token, each of which works once."""
        client = self._clients[username]
        with self._renewing:
            try:
                client.refresh_token(client.metadata["token_endpoint"])
            except (OAuthError, httpx2.HTTPError) as error:
                self._fail("renew a token", repr(error))
            else:
                self.succeeded["renew a token"] += 1

    def _find(self, reader: str, starts: list[str]) -> list[tuple[str, str]]:
        waiting = list(starts)
        met, found = set(waiting), []
        for path in waiting:
            response = self._get(reader, path)
            if response.status_code != httpx2.codes.OK or _is_login_redirect(response):
                continue
            found.append((reader, path))
            if len(found) == MAX_PAGES:
                break
            for link in _LINK.findall(response.text) if "text/html" in response.headers["content-type"] else ():
                if not _NOT_READ.match(link) and (kind := _NAME.sub("", link)) not in met:
                    met.add(kind)
                    waiting.append(link)
        return found

    def _read(self, reader: str, path: str) -> httpx2.Response | None:
        return self._record(f"{reader} opens {path}", partial(self._get, reader, path), may_retry=True, counted="read")

    def _get(self, reader: str, path: str) -> httpx2.Response:
        """As an API client, or as a browser."""
        if path.startswith("/api/"):
            return self._connection.get(path, headers=self._authorization(reader))
        headers = {"Accept": "text/html", "Cookie": self._cookies[reader]}
        return self._connection.get(path, headers=headers, follow_redirects=True)

    def _request(
        self, what: str, who: str, method: str, path: str, *, key: str = "", unless: int = 0, **sent: Any
    ) -> Any:
        headers = self._authorization(who) | sent.pop("headers", {}) | ({"Idempotency-Key": key} if key else {})
        send = partial(self._connection.request, method, path, headers=headers, **sent)
        return self._record(what, send, may_retry=bool(key) or method == "GET", counted=what, unless=unless)

    def _record(
        self, what: str, send: Any, *, may_retry: bool, counted: str, unless: int = 0
    ) -> httpx2.Response | None:
        """Return the response, or None if it is a failure. `unless` is a status that does not count as one."""
        try:
            response = send()
        except httpx2.TimeoutException as error:
            self._fail(what, repr(error))
        except httpx2.TransportError as error:
            if may_retry:
                self.retried[counted] += 1
                return self._record(what, send, may_retry=False, counted=counted, unless=unless)
            self._fail(what, repr(error))
        else:
            if response.is_success and not _is_login_redirect(response):
                self.succeeded[counted] += 1
                return response  # type: ignore[no-any-return]
            if response.status_code == unless:
                return response  # type: ignore[no-any-return]
            self._fail(what, f"{response.status_code} from {response.url.path} {response.text[:300]}")
        return None

    def _fail(self, what: str, why: str) -> None:
        self.failed.append(f"{time.strftime('%H:%M:%S')} {what}: {why}")

    def _authorization(self, who: str) -> dict[str, str]:
        return {"Authorization": f"Bearer {self._clients[who].token['access_token']}"}

    @property
    def _connection(self) -> httpx2.Client:
        """Each person's own, which stays open, as that of a browser or a proxy."""
        if not hasattr(self._own, "connection"):
            self._own.connection = httpx2.Client(base_url=self._base, timeout=RESPONSE_TIMEOUT, trust_env=False)
        return self._own.connection  # type: ignore[no-any-return]


def _is_login_redirect(response: httpx2.Response) -> bool:
    """Whether the session is lost, which a page shows by a redirect to the sign-in."""
    return response.url.path.startswith("/login")
