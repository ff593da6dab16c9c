"""The list of the tools. Their descriptions have no text of a guide, because a model obeys what it reads there."""

from __future__ import annotations

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Any, Final

from pydantic import BaseModel

from gateway.assistants import schemas
from gateway.assistants.describe_service import describe_service
from gateway.assistants.find_services import find_services
from gateway.assistants.get_progress import get_progress
from gateway.assistants.tool_call import ToolCall


@dataclass(frozen=True, slots=True)
class ToolDefinition:
    run: Callable[[ToolCall, Any], Awaitable[BaseModel]]
    arguments: type[schemas.Arguments]
    result: type[BaseModel]
    description: str


TOOLS: Final = {
    "find_services": ToolDefinition(
        find_services,
        schemas.FindArguments,
        schemas.FoundServices,
        "Find the city's public services (政务服务事项) by everyday words. Returns five at most, or a referral to "
        "another office, or says that nothing was found.",
    ),
    "describe_service": ToolDefinition(
        describe_service,
        schemas.DescribeArguments,
        schemas.ServiceDescription,
        "Say what a service needs (办事指南): conditions, fee, time limit, places and documents. If the result has "
        "`open_questions`, ask the person, and call again with all answers so far. Answers are not stored.",
    ),
    "get_progress": ToolDefinition(
        get_progress,
        schemas.ProgressArguments,
        schemas.ToldProgress,
        "Tell how far an application is (办件进度), by the progress code on its receipt. Returns no personal data. "
        "Never guess a code: wrong ones are rate limited.",
    ),
}
