"""Contact details of accounts (email addresses, phone numbers, postal addresses) for notifications, for the platform's
own processes."""

from __future__ import annotations

from typing import Any

from starlette.responses import Response

from chassis.domain.responses.my_cases import MandateTarget
from gateway.api.authentication import ContactsActor, Services
from gateway.api.internal.contact_schemas import (
    AgentsQuestion,
    BookingsQuestion,
    CaseLettersQuestion,
    ContactsQuestion,
    GoneEndpoints,
    ItemDraftQuestion,
    LettersQuestion,
    Matter,
    PhoneReply,
    ReachedReport,
    StaffQuestion,
    StandingQuestion,
    UnreachableMails,
)
from gateway.api.lazy_model import LazyModel
from gateway.api.response_models import describes
from gateway.api.router_factory import make_router
from gateway.http.json_response import JSONResponse
from gateway.rpc.methods import cases, identity, rating
from gateway.usecases.rating_by_reply import Reply, rate_or_answer
from onehall.contracts.authorization import Principal, Target, is_represented_by
from onehall.contracts.city import Unstaffed

router = make_router("contacts")


@router.post("/contacts", response_model=dict[str, dict[str, str]])
async def get_contacts(services: Services, actor: ContactsActor, question: ContactsQuestion) -> Response:
    """Get the addresses to which messages for these accounts can be sent, such as email addresses and phone numbers.
    Send the subjects of the accounts in the body: hundreds do not fit into a URL, and URLs are logged."""
    return JSONResponse(await services.by(actor).call(identity.get_contacts, question.subjects))


@router.post("/contacts/letters", response_model=dict[str, dict[str, str]])
async def list_postal_addresses(services: Services, actor: ContactsActor, question: LettersQuestion) -> Response:
    """Get the postal addresses for letters that an officer is printing now. Send the ids (subjects) of the accounts in
    the body, as for `/contacts`."""
    printer = question.printer.model_dump()
    return JSONResponse(await services.by(actor).call(identity.list_postal_addresses, question.subjects, printer))


@router.post("/contacts/endpoints/gone", status_code=204, response_class=Response)
async def remove_gone_endpoints(services: Services, actor: ContactsActor, gone: GoneEndpoints) -> Response:
    """Remove browsers from the notifications of their owners. Their push services have reported that they no longer
    accept any."""
    await services.by(actor).call(identity.remove_gone_endpoints, gone.endpoints)
    return Response(status_code=204)


@router.post("/contacts/cases", response_model=dict[str, dict[str, Any]])
async def list_standing(services: Services, actor: ContactsActor, question: StandingQuestion) -> Response:
    """Get what people have to do about cases, and by when, for a message that reminds them of it. Send the case numbers
    in the body.

    Staff are also reminded of messages that citizens wrote to their department. For these, `numbers` contains the ids
    of the messages, which are not numeric.
    """
    numbers = [number for number in question.numbers if number.isdecimal()]
    messages = [number for number in question.numbers if not number.isdecimal()]
    found: dict[str, object] = {}
    if numbers:
        found |= await services.by(actor).call(cases.list_standing, numbers)
    if messages:
        found |= await services.by(actor).call(rating.list_message_standing, messages)
    return JSONResponse(found)


@router.post("/contacts/bookings", response_model=dict[str, dict[str, Any]])
async def list_booking_notices(services: Services, actor: ContactsActor, question: BookingsQuestion) -> Response:
    """Get what messages say about bookings: address, code, documents and other times. `agent` has booked for the
    holder, and is only named while their mandate or membership covers the booking."""
    sources = await services.by(actor).call(cases.get_booking_notices, question.bookings)
    notices = {booking: source["notice"] for booking, source in sources.items()}
    if agents := sorted({notice["agent"] for notice in notices.values() if notice["agent"]}):
        principals = await services.by(actor).call(identity.get_principals, agents)
        for booking, notice in notices.items():
            if not is_represented_by(principals.get(notice["agent"] or "", ()), Target(**sources[booking]["target"])):
                notice["agent"] = None
    return JSONResponse(notices)


@router.post("/contacts/item-draft", response_model=dict[str, str])
async def get_item_draft_name(services: Services, actor: ContactsActor, question: ItemDraftQuestion) -> Response:
    """Get the name of a service that is not published yet, by language, for messages to its editors and reviewers."""
    return JSONResponse(await services.by(actor).call(cases.get_item_draft_name, question.item))


@router.post("/contacts/agents", response_model=list[list[str]])
async def list_agents(services: Services, actor: ContactsActor, question: AgentsQuestion) -> Response:
    """Get the accounts of those who may act for a person now, in order to notify them, too. The response has one list
    for each matter: the guardians, and the agents whose mandate covers it."""
    accounts = sorted({matter.account for matter in question.matters})
    mandates = await services.by(actor).call(identity.get_agents, accounts)
    filed = {}
    if mandates:
        numbers = [matter.number for matter in question.matters if matter.number]
        filed = await services.by(actor).call(cases.get_mandate_targets, numbers)
    return JSONResponse([_select_agents(matter, mandates, filed) for matter in question.matters])


def _select_agents(matter: Matter, mandates: dict[str, list[Principal]], filed: dict[str, MandateTarget]) -> list[str]:
    target = Target(matter.account, matter.item)
    if matter.number in filed and filed[matter.number]["applicant"] == matter.account:
        target = Target(**filed[matter.number])
    return sorted(agent for agent, principals in mandates.items() if is_represented_by(principals, target))


@router.post("/contacts/cases/letters", response_model=dict[str, str])
async def list_addresses_of_cases(services: Services, actor: ContactsActor, question: CaseLettersQuestion) -> Response:
    """Get the postal addresses that belong to cases, for letters to applicants whose accounts have none."""
    printer = question.printer.model_dump()
    return JSONResponse(await services.by(actor).call(cases.list_postal_addresses, question.numbers, printer))


@router.post("/contacts/cases/reached", status_code=204, response_class=Response)
async def report_reached(services: Services, actor: ContactsActor, report: ReachedReport) -> Response:
    """Report whether requests have reached the applicants, for 100 cases at most. A case does not lapse while its
    request has not. Staff are asked to phone about a request, question, step or decision that has reached nobody."""
    results = ((True, report.reached), (False, report.unreached), (None, report.pending))
    reached = {number: result for result, numbers in results for number in numbers}
    if report.about == "request":
        await services.by(actor).call(cases.report_reached, reached)
    else:
        await services.by(actor).call(cases.report_call_tasks, report.about, reached)
    return Response(status_code=204)


@router.post("/contacts/unreachable", status_code=204)
async def mark_unreachable(services: Services, actor: ContactsActor, said: UnreachableMails) -> Response:
    """Report accounts whose email address does not exist, according to a mail server. Their owners are asked to check
    it."""
    mails = [{"subject": mail.subject, "written_at": mail.written_at} for mail in said.mails]
    await services.by(actor).call(identity.mark_unreachable, mails)
    return Response(status_code=204)


@router.post("/contacts/replies", status_code=204, response_class=Response)
async def take_reply(services: Services, _: ContactsActor, said: PhoneReply) -> Response:
    """Pass on somebody's reply to a text message. If the reply has a score, it rates the case to which this person
    was invited last. Otherwise an invited person is told that it was not counted."""
    await rate_or_answer(services, Reply("sms", said.provider, said.phone, said.text, said.at))
    return Response(status_code=204)


@describes(Unstaffed)
class UnstaffedOffice(LazyModel):
    """An office that has work and no officer."""


@router.post("/contacts/unstaffed", response_model=list[UnstaffedOffice])
async def list_unstaffed_offices(services: Services, actor: ContactsActor) -> Response:
    """Get the offices on whose services no officer can work, in order to notify supervisors and operators."""
    posts = await services.by(actor).call(identity.get_post_counts)
    return JSONResponse(await services.by(actor).call(cases.get_unstaffed, posts))


@router.post("/contacts/staff", response_model=list[str])
async def list_staff_of(services: Services, actor: ContactsActor, question: StaffQuestion) -> Response:
    """Get the accounts of all staff with a role, in order to notify them. If you name a department, you only get its
    staff. Staff who work for the department at a hall are only included for regions that this hall is competent for."""
    staff = await services.by(actor).call(identity.list_staff_of, question.role, question.department)
    is_of_region = question.region is not None or question.department is not None
    if is_of_region and any(each["hall"] for each in staff):
        halls = await services.by(actor).call(cases.list_halls_for, question.region or "")
        staff = [each for each in staff if each["hall"] is None or each["hall"] in halls]
    return JSONResponse([each["subject"] for each in staff])
