"""The entrypoints by which a service keeps its copy of the city (`chassis.domain.city_replica`) up to date."""

from __future__ import annotations

import logging
from typing import Any

from nameko.extensions import DependencyProvider

from chassis.db.database import Session
from chassis.domain import city_replica
from chassis.domain.city_replica import COPY
from chassis.runtime.event_handlers import on_event
from chassis.runtime.extensions import ServiceDatabase
from chassis.runtime.service import Service
from chassis.runtime.timer import timer
from chassis.util.poll_intervals import scaled
from onehall.contracts.envelope import Envelope
from onehall.contracts.events import CityAnnounced

log = logging.getLogger(__name__)


class FirstLoad(DependencyProvider):
    """Loads the copy before the first call or event of a process is handled, and before its transaction opens."""

    shared = ServiceDatabase()

    def worker_setup(self, worker_ctx: Any) -> None:
        if not COPY.is_loaded:
            try:
                COPY.reload(self.shared.database)
            except Exception:
                # an exception here would end the process (Nameko)
                log.exception("the copy of the directory cannot be read")


class CityFollower(Service):
    city_loader = FirstLoad()

    @on_event(CityAnnounced.type, at_once=True)
    def on_city_announced(self, session: Session, envelope: Envelope) -> None:
        if not isinstance(envelope.data, CityAnnounced):
            raise TypeError(f"{envelope.type} announces no city")
        self.before_city_changes(session)
        city_replica.save(session, envelope.data)

    def before_city_changes(self, session: Session) -> None:
        """A service overrides this to read the copy before a part of an announcement is saved."""

    @timer(interval=scaled(city_replica.POLL_SECONDS))
    def reload_city(self) -> None:
        COPY.reload(self.database)
