"""The RPC method with which staff find a person's accounts by an ID number or phone number."""

from __future__ import annotations

from services.identity.core.base import IdentityBase, rpc_in_transaction, rpc_with_call
from services.identity.people.person_search import commands, hall_visitors, listed_accounts


class PersonSearchEntrypoints(IdentityBase):
    find_applicants = rpc_with_call(commands.find_applicants)
    find_applicants_and_wards = rpc_with_call(commands.find_applicants_and_wards)
    find_companies = rpc_with_call(commands.find_companies)
    get_listed_accounts = rpc_in_transaction(listed_accounts.get_listed_accounts)
    find_card_holder = rpc_with_call(hall_visitors.find_card_holder)
    get_visitor_names = rpc_with_call(hall_visitors.get_visitor_names)
    get_agents = rpc_in_transaction(hall_visitors.get_agents)
    get_principals = rpc_in_transaction(hall_visitors.get_principals)
