"""The RPC method with which staff find a person's accounts by an ID number or phone number."""

from __future__ import annotations

from services.identity.core.base import IdentityBase, rpc_with_call
from services.identity.people.person_search import commands


class PersonSearchEntrypoints(IdentityBase):
    find_applicants = rpc_with_call(commands.find_applicants)
    find_companies = rpc_with_call(commands.find_companies)
