"""Returns what the home page and "my cases" show about a person's own cases. For most people this takes one query."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import date, datetime, timedelta
from typing import Any, Final

from chassis.domain.responses.cases import CaseRow, FirstCases, ValidResult
from chassis.domain.responses.my_cases import CasesByState, Overview, Recommendation
from chassis.domain.responses.tasks import MemberScope, Todo
from chassis.domain.working_days import day_of
from chassis.util.timestamps import time_view
from onehall.contracts.actors import Actor
from onehall.contracts.authorization import Principal, may_file
from onehall.contracts.collection import NOTHING_TO_COLLECT, list_ways
from onehall.contracts.errors import NotPermitted
from services.cases.casework import joint_case_file
from services.cases.catalogue import district_selection
from services.cases.catalogue.in_memory import Catalogue
from services.cases.core.authorization_sql import Scope
from services.cases.core.draft_access import quota_factor_of
from services.cases.core.external_cases.views import describe_first
from services.cases.core.renewal_period import is_renewable
from services.cases.core.transaction import Transaction
from services.cases.core.views import case_view, promise_view
from services.cases.documents.requirements.loaders import count_missing
from services.cases.documents.results.licences import family, renewal_views
from services.cases.documents.results.queries import list_valid_certificates
from services.cases.filing.drafts.domain import MAX_DRAFTS
from services.cases.filing.drafts.views import named_in
from services.cases.hall_queue.booking_queries import get_own_bookings
from services.cases.lists.my_cases import domain, store, todos
from services.cases.lists.my_cases.store import Limits, Row
from services.cases.rules.workflow import roles
from services.cases.rules.workflow.renewal import MAX_RENEWAL_DAYS, Term

MAX_WAITING: Final = 50
"""The limit for each kind of thing that waits for the person."""
MAX_OF_COMPANIES: Final = 5
"""How many cases of the person's companies the home page shows."""
MAX_AT_FIRST: Final = 10
"""How many ready results and cases under way "my cases" opens with. It links to the others."""
FEW_UNDER_WAY: Final = 3
MAX_UNDER_WAY: Final = 20
MAX_DONE: Final = 10
MAX_EXTERNAL: Final = 3
"""How many external cases "my cases" opens with. More would slow the page by over a tenth. It links to the others."""
MAX_OFFERS: Final = 4

FETCHED_WITHIN: Final = timedelta(days=180)
"""A result that was not collected is shown on the home page for this time. After that, it is only shown with its
case."""


def get_overview(
    tx: Transaction,
    age: int | None,
    district: str | None = None,
    companies: Sequence[MemberScope] = (),
    relatives: Sequence[Principal] = (),
) -> Overview:
    """Return what the home page shows of the person's cases.

    `age` is the person's age in years, if `identity` knows it. Offers lead to the items of their `district`. With their
    `companies`, the response has what waits for these, too, and likewise for the `relatives` for whom they act. It has
    `bookings` if they, a company or a relative has one today.
    """
    whose = whose_of(tx.actor)
    named = {code for item in tx.catalogue.offered for code in (item.code, *_triggers(item.description))}
    offered = {sibling for code in named for sibling in district_selection.codes_of(tx.catalogue, code)}
    principals = [Principal(account=member["company"], items=member["items"], case=None) for member in companies]
    principals += relatives
    accounts = [principal["account"] for principal in principals]
    found = store.read_overview(tx, whose, limits_of(tx, FEW_UNDER_WAY), offered, accounts)
    overview: Overview = {
        "waiting": _waiting(tx, whose, found),
        "under_way": _page(tx, found["under_way"], FEW_UNDER_WAY, found["records"]),
        "offers": _offers(tx, age, found, district or "") if _is_oneself(tx.actor) else [],
    }
    if found["external"]:
        overview["external"] = describe_first(tx, found["external"], FEW_UNDER_WAY)
    if found["running"]:
        overview["has_offer_lists"] = True
    if companies:
        overview["companies"] = todos.load_company_tasks(tx, companies, MAX_OF_COMPANIES)
    if relatives:
        overview["family"] = todos.list_family_tasks(tx, relatives, MAX_WAITING)
    if found["booked"]:
        overview["bookings"] = get_own_bookings(tx, principals)
    return overview


def list_by_state(
    tx: Transaction,
    companies: Sequence[MemberScope] = (),
    ready_page: int = 1,
    relatives: Sequence[Principal] = (),
    *,
    with_certificates: bool = False,
) -> CasesByState:
    """Return what "my cases" shows, and what waits for `companies` and `relatives`.

    Results that are ready come in pages from 1 on. `ready_page` 0 is the short view (`MAX_AT_FIRST`).
    """
    whose = whose_of(tx.actor)
    max_ready = MAX_WAITING if ready_page else MAX_AT_FIRST
    max_under_way = MAX_UNDER_WAY if ready_page else MAX_AT_FIRST
    limits = replace(
        limits_of(tx, max_under_way),
        max_ready=max_ready + 1,
        ready_offset=max(ready_page - 1, 0) * MAX_WAITING,
        skipped_collections=list(NOTHING_TO_COLLECT),
    )
    found = store.read_by_state(tx, whose, limits, MAX_DONE + 1, MAX_EXTERNAL + 1)
    done = _page(tx, found["done"], MAX_DONE, records=())
    for case, row in zip(done["items"], found["done"], strict=False):
        case["result"] = None
        if row["result_form"]:
            case["result"] = ValidResult(form=row["result_form"], valid_until=row["valid_until"])
    _add_joint_endings(tx, done["items"])
    by_state: CasesByState = {
        "waiting": _waiting(tx, whose, {**found, "ready": found["ready"][:max_ready]}),
        "under_way": _page(tx, found["under_way"], max_under_way, found["records"]),
        "done": done,
    }
    if found["external"]:
        by_state["external"] = describe_first(tx, found["external"], MAX_EXTERNAL)
    if len(found["ready"]) > max_ready:
        by_state["has_more_ready"] = True
    if companies:
        by_state["companies"] = todos.load_company_tasks(tx, companies, MAX_WAITING)
    if relatives:
        by_state["family"] = todos.list_family_tasks(tx, relatives, MAX_WAITING)
    if with_certificates:
        by_state["certificates"] = list_valid_certificates(tx)
    return by_state


def _add_joint_endings(tx: Transaction, rows: Sequence[CaseRow]) -> None:
    joints = {joint["number"]: joint for row in rows if (joint := row["joint_case"])}
    if joints:
        joint_case_file.add_endings(tx, joints)


def limits_of(tx: Transaction, under_way: int) -> Limits:
    """Return the limits for the queries of the overview.

    The queries read one case more than is shown, to find out whether there are more.
    """
    today = day_of(tx.now)
    return Limits(
        now=tx.now,
        since=tx.now - FETCHED_WITHIN,
        today=today,
        until=today + timedelta(days=MAX_RENEWAL_DAYS),
        max_waiting=MAX_WAITING,
        max_drafts=MAX_DRAFTS * quota_factor_of(tx.actor.subject),
        max_under_way=under_way + 1,
        max_ready=MAX_WAITING,
        ready_offset=0,
        skipped_collections=[],
    )


def whose_of(actor: Actor) -> Scope:
    """Return whose cases the actor sees. Staff see only their own here. Raise `NotPermitted` for API clients."""
    if not actor.subject or roles.is_api_client(actor):
        raise NotPermitted("get_overview")
    return Scope.of(actor)


def _is_oneself(actor: Actor) -> bool:
    return actor.act is None and actor.mandate is None


def _page(tx: Transaction, rows: Sequence[Row], limit: int, records: Sequence[Row]) -> FirstCases:
    """Return the first `limit` rows, and whether there are more. `records` say which documents they have."""
    shown = [(store.case_of(row), row["named"]) for row in rows[:limit]]
    views = joint_case_file.brief_views(tx, [case for case, _ in shown])
    items: list[CaseRow] = [
        {
            **case_view(tx, case),
            "named": named,
            "joint_case": views.get(case.joint or ""),
            "due": promise_view(case, tx.calendars.of(case.region), tx.now),
        }
        for case, named in shown
    ]
    missing = count_missing(tx, [case for case, _ in shown], records)
    for item in items:
        if item["number"] in missing:
            item["lacking"] = missing[item["number"]]
    return {"items": items, "has_more": len(rows) > limit}


def _waiting(tx: Transaction, whose: Scope, found: Row) -> list[Todo]:
    """Return everything that waits for the person."""
    waiting = [*todos.describe_tasks(tx, found["awaited"]), *_unseen(tx, found), *_ready(tx, found)]
    waiting += list_offers_and_drafts(tx, whose, found)
    if whose.mandate is None:
        waiting += _ending(tx, found)
    return todos.in_order(waiting)


def list_offers_and_drafts(tx: Transaction, whose: Scope, found: Row) -> list[Todo]:
    """An offer leads to the newest draft of its service, so that draft is not listed again."""
    offers = todos.describe_offers(tx, found["listed"], [whose])
    offered = {offer["item"] for offer in offers}
    drafts = []
    for draft in begun(tx, found):
        if draft["item"] not in offered:
            drafts.append(draft)
        offered.discard(draft["item"])
    return [*offers, *drafts]


def _ready(tx: Transaction, found: Row) -> Iterable[Todo]:
    for row in found["ready"]:
        if row["collection"] in NOTHING_TO_COLLECT:
            continue
        delivery_methods = list_ways(row["collection"], tx.item(row["item"], row["item_version"]).procedure.delivery)
        # a result that is sent by post does not have to be collected
        if set(delivery_methods) - {"post"}:
            todo = _todo(tx, domain.FETCH, row["item"], row["named"], row["issued_on"])
            yield {**todo, "number": row["number"], "ways": list(delivery_methods)}


def _unseen(tx: Transaction, found: Row) -> Iterable[Todo]:
    for row in found["unseen"]:
        todo = _todo(tx, domain.EVIDENCE, row["item"], row["named"], None)
        yield {**todo, "number": row["number"]}


def _ending(tx: Transaction, found: Row) -> Iterable[Todo]:
    for row in found["ending"]:
        renewal = _find_renewal(tx, row)
        if _can_be_filed(tx.catalogue, renewal) and _may_renew(tx, row):
            yield {
                **_todo(tx, domain.RENEW, renewal, row["named"], row["valid_until"]),
                **renewal_views.describe_deadline(tx, _read_term(row)),
                "name": tx.item(row["item"], row["item_version"]).description.get("result", {}).get("name"),
                "number": row["number"],
                "certificate": f"{row['number']}-{row['serial']}",
            }


def begun(tx: Transaction, found: Row) -> Iterable[Todo]:
    for row in found["begun"]:
        if may_file(tx.actor, row["item"]):
            last_day = day_of(datetime.fromisoformat(row["expires_at"])).isoformat()
            named = named_in(tx, row["id"], row["item"], bytes.fromhex(row["content"]))
            todo = _todo(tx, domain.DRAFT, row["item"], named, last_day)
            todo["draft"] = row["id"]
            todo["channel"] = row["channel"]
            todo["updated_at"] = time_view(datetime.fromisoformat(row["updated_at"]))
            todo["filed_as"] = row["filed_as"]
            if tx.catalogue.is_closed(row["item"]):
                todo["is_withdrawn"] = True
            yield todo


def _offers(tx: Transaction, age: int | None, found: Row, district: str) -> list[Recommendation]:
    """Return the items that may be useful for the person, each with the reason. Offers that they have switched off
    are left out, and so are services that the page already shows, such as one whose result is ready."""
    shown = [row for part in ("ready", "awaited", "under_way", "begun") for row in found[part]]
    in_hand = {
        code for item in {row["item"] for row in shown} for code in district_selection.codes_of(tx.catalogue, item)
    }
    declined = {code for row in found["declined"] for code in district_selection.codes_of(tx.catalogue, row["item"])}
    offers = (offer for offer in _fitting(tx, age, found, district) if offer["item"] not in in_hand)
    return [offer for offer in offers if offer["item"] not in declined][:MAX_OFFERS]


def _fitting(tx: Transaction, age: int | None, found: Row, district: str) -> Iterable[Recommendation]:
    """Yield items that are offered to people of this age, or to people with an approval of certain other items."""
    # the latest application for a service counts in all of its districts
    by_time = sorted(store.taken_of(found).items(), key=lambda each: each[1].filed_at)
    taken = {sibling: last for code, last in by_time for sibling in district_selection.codes_of(tx.catalogue, code)}
    for item in district_selection.one_of_each(tx.catalogue, tx.catalogue.offered, district):
        reason = domain.reason_to_offer(item.code, item.description["offered"], age, taken, day_of(tx.now))
        if reason is None:
            continue
        offer = Recommendation(item=item.code, item_name=item.name, why=reason["why"])
        if reason["why"] == domain.BY_AGE:
            offer["age"] = reason["age"]
        else:
            offer["after_name"] = tx.catalogue.name_of(reason["after"])
        yield offer


def _triggers(description: Mapping[str, Any]) -> Sequence[str]:
    codes: Sequence[str] = description["offered"].get("after", {}).get("items", ())
    return codes


def _may_renew(tx: Transaction, row: Row) -> bool:
    return is_renewable(tx, _read_term(row))


def _read_term(row: Row) -> Term:
    days = date.fromisoformat(row["issued_on"]), date.fromisoformat(row["valid_until"])
    return Term(row["paper"], row["item"], row["item_version"], row["region"], *days)


def _find_renewal(tx: Transaction, row: Row) -> str:
    issued = family.Issued(row["paper"], row["item"], row["department"], row["region"])
    return family.find_renewal_item(tx.catalogue, issued) or ""


def _can_be_filed(catalogue: Catalogue, item: str) -> bool:
    return item in catalogue and catalogue.get(item).is_online


def _todo(tx: Transaction, kind: str, item: str, named: str | None, on: str | None) -> Todo:
    return Todo(kind=kind, item=item, item_name=tx.catalogue.name_of(item), named=named, on=on)
