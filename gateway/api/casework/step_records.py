"""The records of a case's steps: the answers to a step's own form, and its files."""

from __future__ import annotations

from fastapi import Request
from pydantic import Field
from starlette.responses import Response

from chassis.domain.responses import form_versions
from chassis.domain.responses.case_file import StepRecordList, StepRecordView
from gateway.api.authentication import CasesActor, FileService, Services
from gateway.api.cases.acting_staff_names import Colleague, dump_official, is_for_official
from gateway.api.cases.official_schemas import OFFICIAL, Official
from gateway.api.cases.parameters import Purpose
from gateway.api.documents.document_schemas import File
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.results.results import FILE_FORM
from gateway.api.router_factory import make_router
from gateway.api.schemas import Body, Form
from gateway.files.multipart import FileForm
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases

router = make_router("cases", "/cases")


class StepAnswers(Body):
    form: Form = Field(description="the answers to the `form` of the item's step")
    revision: int | None = Field(
        default=None, ge=0, description="the revision that you have read. The response is 422 if there is a newer one"
    )
    official: Official | None = Field(default=None, description=OFFICIAL)


@describes(form_versions.AnswersSince)
class AnswersSince(LazyModel):
    """Whether the applicant's answers are still those that a record was about."""


@describes(StepRecordView, without={"removable"})
class StepRecord(LazyModel):
    """The answers and files of one pass through a step."""


@describes(StepRecordList)
class StepRecords(LazyModel): ...


@router.get("/{number:code}/steps", response_model=StepRecords)
async def list_step_records(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    """Read the answers and files of a case's steps, the oldest first. Those of staff are internal, like notes."""
    found = await services.by(actor).call(cases.get_step_records, number, purpose)
    items = [{name: value for name, value in each.items() if name != "removable"} for each in found["items"]]
    return JSONResponse({"items": items})


@router.put("/{number:code}/steps/{step:code}/record", status_code=204)
async def save_step_record(
    services: Services, actor: Colleague, number: str, step: str, answers: StepAnswers
) -> Response:
    """For staff, and the department's own system that has the case: fill in the form of the current step, or replace
    its answers. The response is 409 for any other step."""
    arguments = (number, step, answers.form, answers.revision)
    if is_for_official(actor, answers.official):
        await services.by(actor).call(cases.save_step_record_for_official, *arguments, dump_official(answers.official))
    else:
        await services.by(actor).call(cases.save_step_record, *arguments)
    return Response(status_code=204)


@router.post("/{number:code}/steps/{step:code}/files", status_code=201, response_model=File, openapi_extra=FILE_FORM)
async def upload_step_file(request: Request, actor: CasesActor, files: FileService, number: str, step: str) -> Response:
    """Add a file to the current step: at most ten of PDF, OFD, a picture, DOCX or XLSX, each up to 20 MB.
    `DELETE /documents/{file}` removes it until the step ends."""
    form = FileForm(request)
    await form.begin()
    file = await files.take_form(request, form, actor, {"number": number, "step": step}, step)
    return JSONResponse(file, 201, headers={"Location": f"/api/v1/documents/{file['id']}"})
