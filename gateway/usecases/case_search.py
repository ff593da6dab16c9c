"""Finds a person's cases by ID or phone number. `identity` finds the person, and `cases` returns what the caller may
see."""

from __future__ import annotations

import re
import uuid
from typing import Final

from chassis.domain.responses.cases import FoundCases
from gateway.rpc.client import Rpc
from gateway.rpc.methods import cases, identity
from onehall.contracts.actors import Actor
from onehall.contracts.credit_codes import credit_code
from onehall.contracts.errors import Fault, InvalidInput

# no person has such a number, which leaves the page an RPC to look for a message
_GROUPED_CODE: Final = re.compile(r"(?=.*[a-z])[0-9a-z]{4}(?:-[0-9a-z]{4}){2}", re.IGNORECASE)


async def find(rpc: Rpc, actor: Actor, number: str) -> FoundCases:
    """Find the cases of the person with this ID or phone number. Return `{"items", "is_whole"}`; `is_whole` says
    whether these are all of them. A phone number also finds the cases of the person's wards.

    If nobody has the number, the RPCs and the response are the same as for a person without cases. So the caller cannot
    find out who has an account (account enumeration).
    """
    applicants = await rpc.by(actor).call(identity.find_applicants_and_wards, number)
    return await rpc.by(actor).call(cases.list_cases_of, applicants or _nobody())


async def find_by_any(rpc: Rpc, actor: Actor, number: str) -> FoundCases:
    """Do the same as `find`, and also find cases for which a department's system or a partner has this number.

    Raise `InvalidInput` if nothing is found, and the number cannot be that of a person.
    """
    invalid = None
    applicants = []
    if _GROUPED_CODE.fullmatch(number):
        invalid = InvalidInput([Fault(pointer="/number", rule="format", value=None)])
    else:
        try:
            applicants = await rpc.by(actor).call(identity.find_applicants_and_wards, number)
        except InvalidInput as error:
            invalid = error
    found = await rpc.by(actor).call(cases.list_cases_of, applicants or _nobody(), number)
    if invalid is not None and not found["items"]:
        raise invalid
    return found


async def find_of_company(rpc: Rpc, actor: Actor, text: str) -> FoundCases:
    """Find the cases that belong to, or state, a company with this credit code or with this text in its name."""
    companies = await rpc.by(actor).call(identity.find_companies, text)
    return await rpc.by(actor).call(cases.list_cases_of, companies or _nobody(), credit_code(text))


def _nobody() -> list[str]:
    return [str(uuid.uuid4())]
