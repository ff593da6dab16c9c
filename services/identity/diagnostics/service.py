"""The RPC by which the Platform page asks `identity` what its checks find."""

from __future__ import annotations

from chassis.db.database import Session
from chassis.diagnostics.table_checks import Inspection
from chassis.domain.responses.diagnostics import IdentityFindings
from chassis.runtime.rpc import rpc
from services.identity.authentication.upstreams import verifying_logins
from services.identity.core.base import IdentityBase
from services.identity.diagnostics import checks, external_logins
from services.identity.people.staff import store as staff


class DiagnosticEntrypoints(IdentityBase):
    @rpc
    def list_findings(self) -> IdentityFindings:
        inspection = Inspection(self.database, self.actor)
        return IdentityFindings(
            findings=inspection.run(checks.list_checks(self.settings.signing_key_days, self.settings.wechat_app_id)),
            logins_added_at=inspection.read(_load_logins),
            posts=inspection.read(staff.count_posts),
            can_verify_online=inspection.read(self._can_verify_online),
        )

    def _can_verify_online(self, session: Session) -> bool:
        return bool(self.settings.registry_url or verifying_logins.list_labels(self._call().within(session)))


def _load_logins(session: Session) -> dict[str, str]:
    return {name: time.isoformat() for name, time in external_logins.load_added_times(session).items()}
