"""Drafts of the person who is signed in. A draft can be begun on one channel and continued on another."""

from __future__ import annotations

import uuid
from typing import Annotated, Any

from fastapi import Header, HTTPException
from starlette.responses import Response

from chassis.domain.responses.drafts import DraftSummary
from gateway.api import etags
from gateway.api.authentication import CasesActor, Services
from gateway.api.cases.case_schemas import Case
from gateway.api.filing.draft_schemas import Draft, DraftBeginning, DraftList, DraftSaving, DraftSubmission, SavedDraft
from gateway.api.joint.joint_schemas import WholeJoint
from gateway.api.router_factory import make_router
from gateway.api.schemas import Code, Id, Text
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases
from gateway.usecases.filing_context import account_of, with_consent_explanations
from gateway.usecases.prefill import begin_prefilled, get_prefilled_draft
from onehall.contracts.errors import DraftChanged

router = make_router("drafts", "/drafts")

IfMatch = Annotated[
    Text | None,
    Header(
        max_length=100,
        description="the draft's `ETag`; if the draft has changed since, nothing is saved and the response is 412. `*`"
        " accepts any version",
    ),
]


@router.post("", status_code=201, response_model=SavedDraft)
async def begin_draft(services: Services, actor: CasesActor, beginning: DraftBeginning) -> Response:
    key, item, form = str(uuid.uuid4()), beginning.item, beginning.form
    if beginning.prefill:
        draft = await begin_prefilled(services, actor, key, item, form)
    else:
        draft = await services.by(actor).call(cases.save_draft, key, item, form, 0)
    return _response(draft, 201, {"Location": f"/api/v1/drafts/{draft['id']}"})


@router.get("", response_model=DraftList)
async def list_drafts(services: Services, actor: CasesActor, item: Code | None = None) -> Response:
    return JSONResponse(await services.by(actor).call(cases.list_drafts, item))


@router.get("/{draft:code}", response_model=Draft)
async def get_draft(services: Services, actor: CasesActor, draft: Id) -> Response:
    found = await get_prefilled_draft(services, actor, draft)
    return _response(found["draft"])


@router.patch("/{draft:code}", response_model=SavedDraft)
async def save_draft(
    services: Services, actor: CasesActor, draft: Id, saving: DraftSaving, if_match: IfMatch = None
) -> Response:
    """Save changed answers of a draft. Send `If-Match` or `base` to say which revision of the draft you have changed.
    Otherwise you could overwrite the changes of others without noticing."""
    base, is_strict = _base_of(draft, saving.base, if_match)
    kwargs: dict[str, Any] = {"save": saving.save} if saving.save else {}
    saved = await services.by(actor).call(cases.save_draft, draft, None, saving.changes, base, is_strict, **kwargs)
    return _response(saved)


@router.delete("/{draft:code}", status_code=204)
async def delete_draft(services: Services, actor: CasesActor, draft: Id) -> Response:
    await services.by(actor).call(cases.delete_draft, draft)
    return Response(status_code=204)


@router.post("/{draft:code}/renewal", response_model=Draft)
async def renew_draft(services: Services, actor: CasesActor, draft: Id) -> Response:
    """Move a draft to the current version of the service item's form, if it was begun with an older one."""
    return _response(await services.by(actor).call(cases.renew_draft, draft))


@router.post("/{draft:code}/submission", status_code=201, response_model=Case | WholeJoint)
async def submit_draft(
    services: Services, actor: CasesActor, draft: Id, submission: DraftSubmission | None = None
) -> Response:
    """File the draft as it is saved. It becomes a case or a joint case. If you repeat the request, you get the same
    case again."""
    options = (submission or DraftSubmission()).to_options()
    account = await account_of(services, actor)
    filed = await services.by(actor).call(cases.submit_from_draft, draft, options=options, account=account)
    case = with_consent_explanations(filed["case"])
    collection = "joint-cases" if filed["is_joint"] else "cases"
    return JSONResponse(case, status_code=201, headers={"Location": f"/api/v1/{collection}/{case['number']}"})


def _base_of(draft: str, base: int | None, if_match: str | None) -> tuple[int | None, bool]:
    """Return the revision of the draft that the caller has changed, and whether the change must be refused if there is
    a newer revision.

    The revision is `None` if the caller names none and sends `If-Match: *`, which fits any revision.
    """
    read = etags.parse_if_match(if_match)
    if read is None and base is None:
        raise HTTPException(428)
    if read is None or read == etags.ANY:
        return base, False
    if len(read) != 1:
        # the tag says which revision the caller has changed, so there must be exactly one tag
        raise DraftChanged(draft, None)
    return int(read[0]), True


def _response(draft: DraftSummary, status: int = 200, headers: dict[str, str] | None = None) -> Response:
    return JSONResponse(draft, status_code=status, headers={"ETag": f'"{draft["revision"]}"', **(headers or {})})
