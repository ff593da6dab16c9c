"""Actions on a case over the API, by staff who supply what the platform asks for."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import Any

import httpx2

from onehall.contracts.approval_warnings import NEED_REASON
from tests.support.factories.id_numbers import new_credit_code

DECISIONS = ("approve", "refuse", "not_accept", "accept_and_approve", "accept_and_refuse")
ANY_VERSION = {"If-Match": "*"}
_NEVER_CHANGED = ("seen", "granted", "result", "newer")

Members = dict[str, Any]


def send_action(
    client: httpx2.Client, number: str, action: str, *, headers: Mapping[str, str] | None = None, **members: Any
) -> httpx2.Response:
    """Send one request with exactly these members. A decision fits any version of the case."""
    sent = dict(headers or {})
    if action in DECISIONS:
        sent = ANY_VERSION | sent
    return client.post(f"/api/v1/cases/{number}/actions", json={"action": action, **members}, headers=sent)


def act_and_confirm(client: httpx2.Client, number: str, action: str, **members: Any) -> httpx2.Response:
    """Do an action in a test that needs only its outcome. A test of a check uses `send_action`, and names the code."""
    return complete_action(
        number,
        members,
        send=lambda completed: send_action(client, number, action, **completed),
        read=lambda path: client.get(f"/api/v1{path}").raise_for_status().json(),
    )


def complete_action(
    number: str, members: Members, send: Callable[[Members], httpx2.Response], read: Callable[[str], Any]
) -> httpx2.Response:
    """Repeat an action with what its 422 names: originals, required values and warnings. What the test itself has said
    in `seen`, `granted`, `result` or `newer` stays as it is."""
    given = members
    while True:
        response = send(members)
        if response.status_code != httpx2.codes.UNPROCESSABLE_CONTENT:
            return response
        added = _confirm(members, list_warnings(response))
        if originals := _list_named(response, "/seen/"):
            added = {"seen": originals} | added
        if fields := _list_named(response, "/granted/"):
            added["granted"] = _find_examples(read, number, fields)
        if _list_named(response, "/newer"):
            # concurrent officers may approve a person's later application first
            added["newer"] = "keep"
        if _list_named(response, "/result"):
            added["result"] = _fill_in_draft(read(f"/cases/{number}/result/draft"))
        completed = members | added | {name: given[name] for name in _NEVER_CHANGED if name in given}
        if completed == members:
            return response
        members = completed


def list_warnings(response: httpx2.Response) -> list[str]:
    return [error["warning"] for error in response.json().get("errors", ()) if "warning" in error]


def lacks_photo(response: httpx2.Response) -> bool:
    return response.status_code == httpx2.codes.UNPROCESSABLE_CONTENT and "photo" in _list_named(
        response, "/documents/"
    )


def _list_named(response: httpx2.Response, prefix: str) -> list[str]:
    pointers = [error.get("pointer", "") for error in response.json().get("errors", ())]
    return [pointer.removeprefix(prefix) for pointer in pointers if pointer.startswith(prefix)]


def _confirm(members: Members, warnings: list[str]) -> Members:
    if not warnings:
        return {}
    added: Members = {"confirmed": sorted({*members.get("confirmed", ()), *warnings})}
    if NEED_REASON.intersection(warnings) and "confirmed_reason" not in members:
        added["confirmed_reason"] = "已核实。"
    return added


def _find_examples(read: Callable[[str], Any], number: str, names: list[str]) -> Members:
    item = read(f"/items/{read(f'/cases/{number}')['item']}")
    fields = item["result"].get("granted", {}).get("properties", {})
    granted = {}
    for name in fields.keys() & names:
        if fields[name].get("format") == "credit-code":
            granted[name] = new_credit_code()
        elif fields[name].get("examples"):
            granted[name] = fields[name]["examples"][0]
    return granted


def _fill_in_draft(draft: dict[str, Any]) -> Members:
    edits = {"digest": draft["digest"], "checked": True}
    if draft["asks"]["payment"] == "required" and not draft["proposed"]["payment"]:
        edits["no_sum"] = True
    if draft["asks"]["concerned"] == "required" and not draft["proposed"]["concerned"]:
        edits["concerns_nobody"] = True
    return edits
