"""The entrypoints of appointments."""

from __future__ import annotations

from services.cases.casework.appointments import commands
from services.cases.core.base import CasesBase, rpc_in_transaction


class AppointmentEntrypoints(CasesBase):
    arrange_appointment = rpc_in_transaction(commands.arrange)
    call_off_appointment = rpc_in_transaction(commands.call_off)
