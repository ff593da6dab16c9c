"""`POST /cases` for a partner, such as a bank, that files for a person whom it has identified."""

from __future__ import annotations

from fastapi import Request
from starlette.responses import Response

from gateway.api import etags
from gateway.api.authentication import Services
from gateway.api.cases.case_schemas import CaseFiling
from gateway.api.counter.presence_schemas import NewPerson
from gateway.api.person_id_schemas import number_of
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases, identity
from gateway.web.state import get_state
from onehall.contracts import identity_documents
from onehall.contracts.actors import Actor
from onehall.contracts.errors import Fault, InvalidInput


async def submit_for_applicant(request: Request, services: Services, actor: Actor, filing: CaseFiling) -> Response:
    """`cases` checks the agreement and the application first. Only then is the person looked up, or an account
    opened."""
    person, reference = _require_partner_fields(filing)
    typed_number = number_of(person.id_number, person.document, pointer="/applicant")
    document = identity_documents.recognized(typed_number)
    number = document[1] if document else None
    options = filing.to_options()
    rpc = services.by(actor)

    case = await rpc.call(cases.get_filed_by_partner, filing.item, filing.form, reference, number, options=options)
    if case is None:
        identified = await rpc.call(identity.identify_for_partner, typed_number, person.name)
        case = await rpc.call(
            cases.submit_by_partner,
            filing.item,
            filing.form,
            reference,
            identified["subject"],
            options=options,
            account=identified["account"],
        )
    elif not await rpc.call(identity.get_applicant_match, typed_number, person.name, case["applicant"]):
        raise InvalidInput([Fault(pointer="/reference", rule="unique", value="reference")])

    link = case.pop("progress_link")
    progress = f"{get_state(request).settings.base_url}/progress#{link}" if link else None
    return JSONResponse(case | {"progress_page": progress}, status_code=201, headers=etags.etag(case))


def _require_partner_fields(filing: CaseFiling) -> tuple[NewPerson, str]:
    if filing.applicant is None or filing.reference is None:
        sent = {"/applicant": filing.applicant, "/reference": filing.reference}
        missing = [pointer for pointer, value in sent.items() if value is None]
        raise InvalidInput([Fault(pointer=pointer, rule="required", value=True) for pointer in missing])
    if filing.confirmations:
        raise InvalidInput([Fault(pointer="/confirmations", rule="not", value="partner")])
    return filing.applicant, filing.reference
