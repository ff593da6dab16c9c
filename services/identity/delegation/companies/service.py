"""The RPC methods for companies and their members."""

from __future__ import annotations

from chassis.domain.responses.companies import Memberships
from chassis.runtime.rpc import rpc
from services.identity.core.base import IdentityBase, rpc_in_transaction
from services.identity.delegation.companies import members, postal_address, queries, representatives


class CompanyEntrypoints(IdentityBase):
    @rpc
    def list_companies(self) -> Memberships:
        with self._transaction() as tx:
            return queries.list_companies(tx, has_register=self.settings.company_registry_url is not None)

    get_company = rpc_in_transaction(queries.get_company)
    list_company_access_log = rpc_in_transaction(queries.list_access_log)
    confirm_company = rpc_in_transaction(representatives.confirm)
    invite_member = rpc_in_transaction(members.invite)
    change_member_rights = rpc_in_transaction(members.change_rights)
    accept_membership = rpc_in_transaction(members.accept)
    end_membership = rpc_in_transaction(members.end)
    review_members = rpc_in_transaction(members.review)
    get_company_postal_address = rpc_in_transaction(postal_address.get_address)
    set_company_postal_address = rpc_in_transaction(postal_address.set_address)
