"""The API of a hall's queue machine."""

from __future__ import annotations

from typing import Annotated, Literal

from fastapi import Header, Path, Query, Request, Security
from pydantic import ConfigDict, Field

from chassis.domain.responses import LanguageText, hall_board
from chassis.domain.responses.queue_tickets import TicketView
from gateway.api.authentication import Services, get_actor
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.router_factory import make_router
from gateway.api.schemas import DAY_FORMAT, Text
from gateway.rpc.methods import cases
from gateway.web.state import get_state
from onehall.contracts.actors import TICKETS_SCOPE, Actor

router = make_router("halls", "/halls")

Machine = Annotated[Actor, Security(get_actor, scopes=[TICKETS_SCOPE])]
_KEY = r"^[A-Za-z0-9_-]{1,64}$"
_NUMBER = "^[A-Z]{0,3}[0-9]{1,5}$"
_LABEL = "what the counter's sign says, such as `A3`, if it is not just its number"


@describes(hall_board.LineWait, optional={"outlook"})
class HallLine(LazyModel):
    name: LanguageText


class HallLineList(LazyModel):
    items: list[HallLine]


@describes(hall_board.BoardCall, optional={"counter_label"})
class TicketCall(LazyModel): ...


@describes(hall_board.Board, without={"is_closed"})
class HallBoard(LazyModel):
    upcoming: list[str] = []  # noqa: RUF012 - pydantic copies it
    missed: list[str] = []  # noqa: RUF012 - pydantic copies it


class TicketRequest(LazyModel):
    model_config = ConfigDict(extra="forbid", strict=True)
    line: str = Field(pattern="^[A-Z]$")


class ArrivalRequest(LazyModel):
    model_config = ConfigDict(extra="forbid", strict=True)
    code: str = Field(max_length=64, description="what the QR code of the booking holds")


class TicketReport(LazyModel):
    model_config = ConfigDict(extra="forbid", strict=True)
    number: str = Field(pattern=_NUMBER, description="such as `A017`, `A1001` or `YA001`")
    line: str | None = Field(None, pattern="^[A-Z]$", description="needed if it is not the number's last letter")
    state: Literal["waiting", "called", "serving", "served", "missed"]
    counter: int | None = Field(None, ge=1, le=999)
    counter_label: str | None = Field(None, pattern="^[A-Za-z0-9一-鿿-]{1,6}$", description=_LABEL)
    revision: int = Field(ge=1, le=1_000_000)


@describes(TicketView, without={"hall"}, optional={"counter_label", "starts_at", "outlook"})
class Ticket(LazyModel):
    number: str
    url: str = Field(description="the ticket's page, to be printed as a QR code")


class ArrivalList(LazyModel):
    items: list[Ticket]


@describes(hall_board.BookedTime)
class BookedTime(LazyModel): ...


class BookedTimeList(LazyModel):
    items: list[BookedTime]


@router.get("/{hall}/lines")
async def list_hall_lines(services: Services, hall: str) -> HallLineList:
    return HallLineList.model_validate({"items": (await services.call(cases.get_board, hall))["lines"]})


@router.get("/{hall}/board")
async def get_hall_board(services: Services, hall: str) -> HallBoard:
    return HallBoard.model_validate(await services.call(cases.get_board, hall))


@router.post("/{hall}/tickets", status_code=201)
async def issue_ticket(
    request: Request,
    services: Services,
    actor: Machine,
    hall: str,
    body: TicketRequest,
    idempotency_key: Annotated[str, Header(alias="Idempotency-Key", pattern=_KEY)],
) -> Ticket:
    """Take a number. The same `Idempotency-Key` gets the same ticket for the rest of the day."""
    return _view(request, await services.by(actor).call(cases.issue_ticket, hall, body.line, idempotency_key))


@router.post("/{hall}/arrivals")
async def check_in_booking(
    request: Request, services: Services, actor: Machine, hall: str, body: ArrivalRequest
) -> Ticket:
    """Check a booking in. A repeated request gets the same ticket."""
    return _view(request, await services.by(actor).call(cases.check_in, hall, body.code))


@router.get("/{hall}/arrivals")
async def list_arrivals(request: Request, services: Services, actor: Machine, hall: str) -> ArrivalList:
    """List the waiting bookings that the machine has not reported yet, such as those that a clerk has checked in."""
    return ArrivalList(
        items=[_view(request, ticket) for ticket in await services.by(actor).call(cases.get_arrivals, hall)]
    )


@router.put("/{hall}/tickets/{key}")
async def report_ticket(
    request: Request,
    services: Services,
    actor: Machine,
    hall: str,
    key: Annotated[str, Path(pattern=_KEY)],
    body: TicketReport,
) -> Ticket:
    """Report a ticket of today, in a hall whose machine numbers and calls. An older revision changes nothing."""
    report = (body.number, body.state, body.counter, body.revision, body.line, body.counter_label)
    return _view(request, await services.by(actor).call(cases.report_ticket, hall, key, *report))


@router.get("/{hall}/bookings")
async def list_booked_times(
    services: Services,
    actor: Machine,
    hall: str,
    day: Annotated[Text, Query(max_length=20, json_schema_extra=DAY_FORMAT)],
) -> BookedTimeList:
    """List how many people have booked each time of a day."""
    times = await services.by(actor).call(cases.get_booked_times, hall, day)
    return BookedTimeList.model_validate({"items": times})


def _view(request: Request, ticket: TicketView) -> Ticket:
    return Ticket.model_validate({**ticket, "url": f"{get_state(request).settings.base_url}/tickets/{ticket['id']}"})
