"""Messages to departments: for citizens their own, for officers those to their department."""

from __future__ import annotations

import uuid
from typing import Annotated, Literal

from fastapi import Header, Query
from starlette.responses import Response

from gateway.api.authentication import CasesActor, Catalogue, Services
from gateway.api.feedback.message_schemas import Message, MessageAction, MessageList, MessageWriting
from gateway.api.router_factory import make_router
from gateway.api.schemas import Cursor, Limit, Text
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import rating
from gateway.usecases.message_routing import find_department, write_message

router = make_router("messages", "/messages")

IdempotencyKey = Annotated[
    Text | None,
    Header(
        min_length=1,
        max_length=255,
        description="repeated calls with the same key write one message and return it each time",
    ),
]
Show = Annotated[
    Literal["all", "mine", "to-publish", "dissatisfied", "closed"] | None,
    Query(
        description="for officers: `all` open messages of the department, or only those that they work on (`mine`)."
        " Newest first: answers that wait for a decision on publication (`to-publish`), messages that were closed as"
        " not solved or with a score of 1 or 2 (`dissatisfied`), and all `closed` ones"
    ),
]


@router.get("", response_model=MessageList)
async def list_messages(
    services: Services, actor: CasesActor, show: Show = None, cursor: Cursor = None, limit: Limit = 20
) -> Response:
    """List the messages that the caller has written to departments, the newest first. With `show`, list the messages
    that the caller's department has to answer instead, the most urgent first.

    The member `beginning` shows the first words of a message. So a message counts as read as soon as a department's
    list contains it, and its author is notified.
    """
    if show is None:
        return JSONResponse(await services.by(actor).call(rating.list_own_messages, cursor, limit))
    return JSONResponse(await services.by(actor).call(rating.list_department_messages, show, cursor, limit))


@router.post("", status_code=201, response_model=Message)
async def write_to_department(
    services: Services,
    items: Catalogue,
    actor: CasesActor,
    writing: MessageWriting,
    idempotency_key: IdempotencyKey = None,
) -> Response:
    key = idempotency_key or str(uuid.uuid4())
    written = await write_message(services, items, actor, writing.model_dump(exclude={"case"}), writing.case, key)
    return JSONResponse(written, status_code=201, headers={"Location": f"/api/v1/messages/{written['id']}"})


@router.get("/{message:code}", response_model=Message)
async def get_message(services: Services, actor: CasesActor, message: str) -> Response:
    return JSONResponse(await services.by(actor).call(rating.get_message, message))


@router.post("/{message:code}/actions", response_model=Message)
async def act_on_message(
    services: Services, items: Catalogue, actor: CasesActor, message: str, action: MessageAction
) -> Response:
    details = action.model_dump(exclude={"action", "note", "department"}, exclude_none=True)
    if action.department is not None:
        details["to"] = await find_department(items, action.department)
        details["township"] = action.township
    done = await services.by(actor).call(rating.act_on_message, message, action.action, action.note, details)
    return JSONResponse(done)
