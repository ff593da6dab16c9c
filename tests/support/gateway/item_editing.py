"""The editor's pages on the real `cases` and its database, without a broker."""

from __future__ import annotations

import json
from html.parser import HTMLParser
from typing import Any

from gateway.rpc.calls import Call
from onehall.contracts.actors import Actor
from tests.support.cases.city import Replica
from tests.support.gateway.fakes import BASE, FakeRpc, GatewayClient, make_gateway_client, web_session

HEADERS = {"Origin": BASE, "Accept": "text/html"}


class ReplicaRpc(FakeRpc):
    """Sends the RPCs about items to a replica, as JSON. All others get canned responses."""

    def __init__(self, replica: Replica, answers: dict[str, Any]) -> None:
        super().__init__(answers)
        self.replica = replica

    async def send(self, call: Call) -> Any:
        if call.name in self.answers or not call.name.startswith("cases."):
            return await super().send(call)
        args, kwargs = json.loads(json.dumps([call.args, call.kwargs]))
        kwargs |= {"actor": call.actor} if call.actor else {}
        return json.loads(json.dumps(self.replica.call(call.method, *args, **kwargs)))


def staff_client(
    replica: Replica, department: str, roles: tuple[str, ...] = ("officer", "editor"), subject: str = "sub-1"
) -> GatewayClient:
    session = web_session(roles=list(roles), department=department, sub=subject)
    client = make_gateway_client(
        ReplicaRpc(replica, {"identity.get_web_session": session, "rating.get_work_counts": {}})
    )
    client.cookies.set("onehall_web", "w-1")
    return client


class PageForm(HTMLParser):
    """The `fields` that a browser would post from the form with this id, and the values of its `buttons` by name."""

    def __init__(self, html: str, form_id: str) -> None:
        super().__init__()
        self.fields: dict[str, list[str]] = {}
        self.buttons: dict[str, list[str]] = {}
        self._select = self._textarea = ""
        self.feed(html.partition(f' id="{form_id}"')[2].partition("</form>")[0])

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        given = dict(attrs)
        name, value = given.get("name") or "", given.get("value") or ""
        self._textarea = name if tag == "textarea" else ""
        if tag == "select":
            self._select = name
        elif tag == "option" and ("selected" in given or self._select not in self.fields):
            self.fields[self._select] = [value]
        elif tag == "button":
            self.buttons.setdefault(name, []).append(value)
        elif name and ("checked" in given or given.get("type") not in ("checkbox", "radio")):
            self.fields.setdefault(name, []).append(value)

    def handle_data(self, data: str) -> None:
        if self._textarea:
            self.fields[self._textarea] = [data.removeprefix("\n").replace("\n", "\r\n")]

    def handle_endtag(self, tag: str) -> None:
        self._textarea = ""


def draft_after_sending_back(replica: Replica, item: dict[str, Any]) -> Any:
    """Send back every page that the editor has for an item, and return its draft."""
    client, home = staff_client(replica, item["department"]), f"/department/items/{item['code']}"
    for tab in ("service", "parts") if "parts" in item else ("service", "questions", "documents", "procedure"):
        _send_back(client, f"{home}/{tab}")
    editor = Actor("sub-1", "web", roles=("officer", "editor"), department=item["department"])
    return replica.call("get_item_draft", item["code"], actor=editor)


def _send_back(client: GatewayClient, url: str) -> None:
    """Post a page of the editor as it is, with each of its entries unfolded in turn."""
    entries = [""]
    for entry in entries:
        page = client.get(url, params={"open": entry}, headers=HEADERS).raise_for_status()
        form = PageForm(page.text, "editor")
        assert "revision" in form.fields, url
        entries += [each for each in form.buttons.get("show", ()) if each not in entries]
        assert client.post(str(page.url), data=form.fields, headers=HEADERS).status_code == 303, (url, entry)
