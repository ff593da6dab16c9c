"""Routes a citizen's message to the department that answers it: the one that the message names, the one of its case, or
the one whose service the text resembles most. If there is none, a front office gets the message and forwards it. So
nobody has to know which department is competent."""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterable
from contextlib import suppress
from typing import Any, Final

from chassis.domain.responses.cases import CaseDetail
from chassis.util.pagination import MAX_LIMIT
from gateway import city
from gateway.rpc.catalogue_cache import Items, ItemSearch
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases, rating
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput, NotFound
from onehall.contracts.typed import case_number

MAX_SEARCH_LENGTH: Final = 200
"""How many characters of a message are used to find the department. The catalogue's search reads no more."""


Target = tuple[dict[str, Any] | None, CaseDetail | None]
"""The department that should answer a message, and the case that the message is about. One of them may be None."""


async def write_message(
    rpc: Rpc, items: Items, actor: Actor, message: dict[str, Any], number: str | None, key: str | None, item: str = ""
) -> dict[str, Any]:
    """Save a message from a citizen to a department, and return it. With `number`, the message is about this case."""
    competent, case = await find_target(rpc, items, actor, message, number, item)
    written: dict[str, Any] = await rpc.by(actor).call(rating.write_message, message, competent, case, key)
    return written


async def find_target(
    rpc: Rpc, items: Items, actor: Actor, message: dict[str, Any], number: str | None, item: str = ""
) -> Target:
    """Find out which department should answer a message. With `number`, it is the one of this case. A question about
    an `item` goes to the office in its region, unless the writer has chosen another department."""
    if number:
        if message.get("department"):
            raise InvalidInput([Fault(pointer="/department", rule="department", value="case")])
        # services do not call each other, so the gateway gives `rating` the case as its applicant may see it
        return None, await rpc.by(actor).call(cases.get_case, case_number(number, "/case"))
    if message.get("department"):
        office = await find_department(items, message["department"])
        with suppress(NotFound):
            if item and (asked := await items.get(item))["department"] == office["department"]:
                office = _office_of(asked)
        return office, None
    return await _competent_for(items, message["text"]), None


def list_recipients(with_items: Iterable[str] = ()) -> list[str]:
    """Return the departments to which a message can go, first those `with_items`.

    A department that only issues results has no staff here, so nobody would answer. Neither may one that the directory
    only implies, because a step of an item names it.
    """
    known = city.current()
    working = {each["department"] for each in known.open_offices if not each.get("only_issues")}
    with_office = {each["department"] for each in known.directory["offices"]}
    is_entered = known.city["is_declared"] and known.city["source"] == "database"
    others = (each["code"] for each in known.open_departments)
    staffed = (code for code in others if code in working or (is_entered and code not in with_office))
    return list(dict.fromkeys((*(code for code in with_items if not _is_closed(code)), *staffed)))


def _is_closed(department: str) -> bool:
    entry = city.current().department(department)
    return entry is not None and entry.get("closed", False)


async def find_department(items: Items, department: str) -> dict[str, Any]:
    """Return the code of a department with that of its region, and the regions of a page of its services. Raise
    `InvalidInput` if the department takes no messages."""
    found = (await items.search(ItemSearch(department=department, limit=MAX_LIMIT)))["items"]
    if department not in list_recipients([department] if found else []):
        raise InvalidInput([Fault(pointer="/department", rule="department", value="gone")])
    if not found:
        return _first_office(department)
    return _office_of(found[0]) | {"service_regions": sorted({item["region"] for item in found})}


async def _competent_for(items: Items, text: str) -> dict[str, Any] | None:
    """Return the department that should answer a message with this text: the one whose service the text resembles most.
    If there is none, return the front office."""
    query = " ".join(text.split())[:MAX_SEARCH_LENGTH]
    found = await items.search(ItemSearch(q=query, limit=1)) if query else {"items": []}
    if (
        found["items"]
        and not found.get("elsewhere")
        and _takes_message(found["items"][0], bool(found.get("uncertain")))
    ):
        return _office_of(found["items"][0])
    return await find_front_office(items)


def _takes_message(item: dict[str, Any], is_uncertain: bool) -> bool:
    """Among thousands of guides, one resembles any text, and its department may have no staff here yet."""
    if item.get("generated") and (is_uncertain or not (item["online"] or item["department"] in list_recipients())):
        return False
    return not _is_closed(item["department"])


async def find_front_office(items: Items) -> dict[str, Any] | None:
    """Return the department that gets messages for which no other one was found: the one with which most services can
    be filed online, since it has staff who read and forward messages. Until a city has such a service, it is the
    first department of its directory. Only the first page counts, which has the everyday services, and guides only if
    there is nothing else: a department does not become the front office by opening hundreds of licences.

    If a department is set as the front office of `rating`, `rating` uses that one instead.
    """
    online = (await items.search(ItemSearch(online=True)))["items"]
    offered = [item for item in online if not _is_closed(item["department"])]
    if not offered:
        return next((_first_office(code) | {"is_front_office": True} for code in list_recipients()), None)
    offered = [item for item in offered if not item.get("generated")] or offered
    [(department, _)] = Counter(item["department"] for item in offered).most_common(1)
    return _office_of(next(item for item in offered if item["department"] == department)) | {"is_front_office": True}


def _first_office(department: str) -> dict[str, Any]:
    """Return a department with the region of its first office. Without a region, all its officers get a message."""
    offices = (each for each in city.current().open_offices if not each.get("only_issues"))
    region = next((each["region"] for each in offices if each["department"] == department), "")
    return {"department": department, "region": region}


def _office_of(item: dict[str, Any]) -> dict[str, Any]:
    return {"department": item["department"], "region": item["region"]}
