"""Questions to the applicant of a case, and their answers."""

from __future__ import annotations

from fastapi import Request
from pydantic import Field
from starlette.responses import Response

from chassis.domain.responses import case_file
from gateway.api.authentication import CasesActor, FileService, Services
from gateway.api.cases.acting_staff_names import Colleague, dump_official, is_for_official
from gateway.api.cases.case_schemas import UNPUBLISHED_IN_HISTORY
from gateway.api.cases.official_schemas import OFFICIAL, Official
from gateway.api.cases.parameters import Purpose
from gateway.api.documents.document_schemas import File
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.results.results import FILE_FORM
from gateway.api.router_factory import make_router
from gateway.api.schemas import Body, IdempotencyKeyHeader, Text
from gateway.files.multipart import FileForm
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases
from onehall.contracts.files import ANSWER_PHOTO

router = make_router("cases", "/cases")


class ApplicantQuestion(Body):
    text: Text = Field(examples=["门牌号是2号还是12号？"])
    official: Official | None = Field(default=None, description=OFFICIAL)


class ApplicantAnswer(Body):
    text: Text | None = Field(default=None, description="may be left out if the applicant has uploaded a photo")
    question: int | None = Field(
        default=None, description="the `sequence` of the last question that you have read: 412 if there is a newer one"
    )
    official: Official | None = Field(default=None, description=OFFICIAL)


@describes(case_file.QuestionEntry, without=UNPUBLISHED_IN_HISTORY)
class QuestionEntry(LazyModel):
    """A question (`question.asked`) or an answer (`question.answered`). Its text is `note`."""


@describes(case_file.QuestionThread, without={"may_ask", "may_answer"})
class QuestionThread(LazyModel): ...


@router.get("/{number:code}/questions", response_model=QuestionThread)
async def list_case_questions(services: Services, actor: CasesActor, number: str, purpose: Purpose = None) -> Response:
    """Read the questions to the applicant and the answers, the oldest first."""
    thread = await services.by(actor).call(cases.get_questions, number, purpose)
    return JSONResponse({"items": thread["items"], "unsent_photos": thread["unsent_photos"]})


@router.post("/{number:code}/questions", status_code=204)
async def ask_applicant(
    services: Services,
    actor: Colleague,
    number: str,
    question: ApplicantQuestion,
    idempotency_key: IdempotencyKeyHeader = None,
) -> Response:
    """For staff, and the department's own system that has the case: ask the applicant a question, at most ten in a
    case. It stops no clock and is no correction, so it cannot demand documents."""
    arguments = (number, question.text, idempotency_key)
    if is_for_official(actor, question.official):
        await services.by(actor).call(cases.ask_for_official, dump_official(question.official), *arguments)
    else:
        await services.by(actor).call(cases.ask_applicant, *arguments)
    return Response(status_code=204)


@router.post("/{number:code}/answer", status_code=204)
async def answer_case_question(
    services: Services,
    actor: Colleague,
    number: str,
    answer: ApplicantAnswer,
    idempotency_key: IdempotencyKeyHeader = None,
) -> Response:
    """Answer the open questions. Staff, and the department's own system that has the case, enter an answer that was
    given by phone. The response is 409 if no question is open."""
    arguments = (number, answer.text, answer.question, idempotency_key)
    if is_for_official(actor, answer.official):
        await services.by(actor).call(cases.answer_for_official, dump_official(answer.official), *arguments)
    else:
        await services.by(actor).call(cases.answer_question, *arguments)
    return Response(status_code=204)


@router.post("/{number:code}/answer/photos", status_code=201, response_model=File, openapi_extra=FILE_FORM)
async def upload_answer_photo(request: Request, actor: CasesActor, files: FileService, number: str) -> Response:
    """For the applicant: add one of at most three photos to the next answer. Until that is sent, nobody else sees the
    photo, and `DELETE /documents/{file}` removes it."""
    form = FileForm(request)
    await form.begin()
    file = await files.take_form(request, form, actor, {"answer": number}, ANSWER_PHOTO)
    return JSONResponse(file, 201, headers={"Location": f"/api/v1/documents/{file['id']}"})
