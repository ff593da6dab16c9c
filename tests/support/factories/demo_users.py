"""The people of the demo, each signed in once. Tests use them to do something over the API."""

from __future__ import annotations

import threading
import uuid
from concurrent.futures import ThreadPoolExecutor
from functools import cache
from typing import Any

import httpx2
from authlib.integrations.httpx_client import OAuth2Client

from cli.demo.oidc_client import Client, SignInFailed, sign_in
from cli.demo.staff_actions import hand_in_photo
from cli.demo.stories import ITEM, PASSWORD, SECRET
from cli.local.platform import Platform
from tests.support.factories.case_actions import act_and_confirm, lacks_photo, send_action
from tests.support.servers.processes import SLOW, wait_until

TEST_SECONDS = 240
"""For how many seconds after `People.renew` nobody has to sign in again."""

APP = Client("app", "http://127.0.0.1:9777/callback")


class People:
    def __init__(self, platform: Platform) -> None:
        self._base = platform.environment["ONEHALL_BASE_URL"]
        self._signed_in: dict[str, OAuth2Client] = {}
        self._clients: list[OAuth2Client] = []
        self._applicants: dict[str, str] = {}
        self._lock = threading.Lock()
        self.example = cache(self._example)

    def sign_in(self, username: str) -> OAuth2Client:
        """Return a client of this person, whose access token is valid for at least `SLOW` seconds. A client that the
        caller keeps for longer refreshes its token itself."""
        with self._lock:
            client = self._signed_in.get(username)
            if client is None or client.token.is_expired(leeway=SLOW):
                client = wait_until(f"{username} is signed in", lambda: self._try_to_sign_in(username))
                client.timeout = SLOW
                self._signed_in[username] = client
                self._clients.append(client)
            return client

    def _try_to_sign_in(self, username: str) -> OAuth2Client | None:
        try:
            return sign_in(self._base, APP, username, PASSWORD)
        except SignInFailed as refused:
            if str(refused).startswith("503"):
                # the machine is busy, so try again, as the page asks people to do
                return None
            raise

    def renew(self) -> None:
        """Forget the sessions that would need a new sign-in during the next test. This is for tests that break the
        platform, because nobody can sign in while it is down."""
        self.forget(*(name for name, each in self._signed_in.items() if each.token.is_expired(TEST_SECONDS + SLOW)))

    def forget(self, *usernames: str) -> None:
        """Close the clients of these people. They sign in again when a test needs them."""
        for username in usernames:
            if client := self._signed_in.pop(username, None):
                client.close()

    def leave(self) -> None:
        for client in self._clients:
            client.close()

    def file(self, username: str = "citizen", item: str = ITEM, key: str | None = None, **more: Any) -> httpx2.Response:
        headers = {"Idempotency-Key": key or str(uuid.uuid4())}
        body = {"item": item, "form": self.example(item)} | more
        response = self.sign_in(username).post("/api/v1/cases", json=body, headers=headers)
        if response.is_success:
            self._applicants[response.json()["number"]] = username
        return response

    def file_joint(self, item: str = "birth") -> dict[str, Any]:
        """File a joint case, and return it with its parts."""
        filed: dict[str, Any] = self.submit_joint(item).raise_for_status().json()
        return filed

    def submit_joint(self, item: str = "birth", key: str | None = None) -> httpx2.Response:
        headers = {"Idempotency-Key": key or str(uuid.uuid4())}
        body = {"item": item, "form": self.example(item)}
        return self.sign_in("citizen").post("/api/v1/joint-cases", json=body, headers=headers)

    def file_with_photo(self, username: str = "citizen", **answers: Any) -> str:
        """File a case with the photo for its certificate, and return its number."""
        number = str(self.file(username, form=self.example(ITEM) | answers).raise_for_status().json()["number"])
        hand_in_photo(self.sign_in(username), number)
        return number

    def file_until_answered(self, key: str | None = None) -> str:
        """File a case as an API client should: retry with the same idempotency key until it succeeds. Return the number
        of the case."""
        key = key or str(uuid.uuid4())

        def try_once() -> str | None:
            try:
                response = self.file(key=key)
            except httpx2.TransportError:
                return None
            return response.json()["number"] if response.status_code == httpx2.codes.CREATED else None

        return wait_until("the filing is answered", try_once)

    def file_many(self, count: int, at_once: int = 8) -> list[httpx2.Response]:
        self.example(ITEM)
        with ThreadPoolExecutor(at_once) as pool:
            return list(pool.map(lambda _: self.file(), range(count)))

    def act(self, username: str, number: str, action: str, **more: Any) -> httpx2.Response:
        """Act as somebody who has seen the originals, enters the required values, and confirms every warning. If an
        approval needs a photo, the applicant hands it in."""
        response = act_and_confirm(self.sign_in(username), number, action, **more)
        if action.endswith("approve") and lacks_photo(response):
            # with the key, a retry replaces an upload that a fault has interrupted
            hand_in_photo(self.sign_in(self._applicants.get(number, "citizen")), number, f"photo-{number}")
            response = act_and_confirm(self.sign_in(username), number, action, **more)
        return response

    def send_action(self, username: str, number: str, action: str, **more: Any) -> httpx2.Response:
        """Send exactly this action, once."""
        return send_action(self.sign_in(username), number, action, **more)

    def close(self, number: str) -> None:
        """Let a case be closed: the clerk accepts it, and the officer approves it."""
        self.act("clerk", number, "accept").raise_for_status()
        self.act("officer", number, "approve").raise_for_status()

    def rate(self, number: str, score: int = 5) -> httpx2.Response:
        return self.sign_in("citizen").post(f"/api/v1/cases/{number}/rating", json={"score": score})

    def change_rating(self, number: str, score: int) -> httpx2.Response:
        return self.sign_in("citizen").put(f"/api/v1/cases/{number}/rating", json={"score": score})

    def history(self, number: str) -> list[dict[str, Any]]:
        response = self.sign_in("citizen").get(f"/api/v1/cases/{number}/history")
        return response.raise_for_status().json()["items"]

    def _example(self, item: str) -> dict[str, Any]:
        return httpx2.get(f"{self._base}/api/v1/items/{item}").raise_for_status().json()["example"]


def department(platform: Platform, name: str) -> httpx2.Client:
    """Return an API client for a department's own system."""
    return client_of(platform, f"dept-{name}")


def client_of(platform: Platform, client_id: str) -> httpx2.Client:
    """Return an API client with a token of this demo client (client credentials grant)."""
    base = platform.environment["ONEHALL_BASE_URL"]
    credentials, grant = (client_id, SECRET), {"grant_type": "client_credentials"}
    response = httpx2.post(f"{base}/oauth/token", auth=credentials, data=grant, timeout=SLOW).raise_for_status()
    headers = {"Authorization": f"Bearer {response.json()['access_token']}"}
    return httpx2.Client(base_url=base, headers=headers, timeout=SLOW)
