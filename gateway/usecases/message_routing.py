"""Routes a citizen's message to the department that answers it: the one that the message names, the one of its case, or
the one whose service the text resembles most. If there is none, a front office gets the message and forwards it. So
nobody has to know which department is competent."""

from __future__ import annotations

from collections import Counter
from typing import Any, Final

from chassis.domain.case_responses import CaseDetail
from contracts.actors import Actor
from contracts.errors import Fault, InvalidInput
from contracts.typed import case_number
from gateway.catalogue_cache import Items, ItemSearch
from gateway.rpc.client import Rpc
from gateway.rpc_methods import cases, rating

MAX_SEARCH_LENGTH: Final = 200
"""How many characters of a message are used to find the department. The catalogue's search reads no more."""


Target = tuple[dict[str, Any] | None, CaseDetail | None]
"""The department that should answer a message, and the case that the message is about. One of them may be None."""


async def write_message(
    rpc: Rpc, items: Items, actor: Actor, message: dict[str, Any], number: str | None, key: str | None
) -> dict[str, Any]:
    """Save a message from a citizen to a department, and return it. With `number`, the message is about this case."""
    competent, case = await find_target(rpc, items, actor, message, number)
    written: dict[str, Any] = await rpc.by(actor).call(rating.write_message, message, competent, case, key)
    return written


async def find_target(rpc: Rpc, items: Items, actor: Actor, message: dict[str, Any], number: str | None) -> Target:
    """Find out which department should answer a message. With `number`, it is the one of this case."""
    if number:
        if message.get("department"):
            raise InvalidInput([Fault(pointer="/department", rule="department", value="case")])
        # services do not call each other, so the gateway gives `rating` the case as its applicant may see it
        return None, await rpc.by(actor).call(cases.get_case, case_number(number, "/case"))
    if message.get("department"):
        return await find_department(items, message["department"]), None
    return await _competent_for(items, message["text"]), None


async def find_department(items: Items, department: str) -> dict[str, str]:
    """Return the code of a department together with the code of its region. Raise `InvalidInput` if the department
    offers no item."""
    found = (await items.search(ItemSearch(department=department, limit=1)))["items"]
    if not found:
        raise InvalidInput([Fault(pointer="/department", rule="department", value="gone")])
    return {"department": department, "region": found[0]["region"]}


async def _competent_for(items: Items, text: str) -> dict[str, Any] | None:
    """Return the department that should answer a message with this text: the one whose service the text resembles most.
    If there is none, return the front office."""
    query = " ".join(text.split())[:MAX_SEARCH_LENGTH]
    found = await items.search(ItemSearch(q=query, limit=1)) if query else {"items": []}
    if found["items"] and not found.get("elsewhere"):
        return _office_of(found["items"][0])
    return await _find_front_office(items)


async def _find_front_office(items: Items) -> dict[str, Any] | None:
    """Return the department that gets messages for which no other one was found: the one with which most services can
    be filed online, since it has staff who read and forward messages.

    If a department is set as the front office of `rating`, `rating` uses that one instead.
    """
    offered = (await items.search(ItemSearch(online=True)))["items"]
    if not offered:
        return None
    [(department, _)] = Counter(item["department"] for item in offered).most_common(1)
    return _office_of(next(item for item in offered if item["department"] == department)) | {"is_front_office": True}


def _office_of(item: dict[str, Any]) -> dict[str, Any]:
    return {"department": item["department"], "region": item["region"]}
