"""The tool `get_progress`."""

from __future__ import annotations

from gateway.assistants.schemas import ProgressArguments, ToldProgress
from gateway.assistants.tool_call import ToolCall, ToolError
from gateway.pages.cases import status_text
from gateway.pages.cases.progress_by_code import is_long_code
from gateway.rpc.methods import cases
from onehall.contracts.errors import NotFound, TooManyAttempts


async def get_progress(call: ToolCall, given: ProgressArguments) -> ToldProgress:
    translate = call.translate
    if not given.number and is_long_code(given.progress_code):
        raise ToolError(translate("progress.number-needed"))
    try:
        progress = await call.rpc.call(cases.get_progress, given.number, given.progress_code)
    except NotFound:
        raise ToolError(f"{translate('progress.unknown')} {call.link('/progress')}") from None
    except TooManyAttempts as error:
        wait = translate("progress.too-many", minutes=-(-int(error.args[0]) // 60))
        raise ToolError(f"{wait} {call.link('/progress')}") from None
    # the applicant signs in to do a task
    path = f"/cases/{progress['number']}" if progress["tasks"] else "/progress"
    summary = status_text.for_anybody(progress, translate)
    return ToldProgress.model_validate({**progress, "summary": summary, "url": call.link(path)})
