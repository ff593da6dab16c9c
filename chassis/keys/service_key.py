"""A process's claim on its service's key."""

from __future__ import annotations

import logging
import threading
import time
from collections.abc import Callable, Sequence
from functools import partial
from typing import Final

from sqlalchemy.exc import ProgrammingError

from chassis.config.settings import database_url
from chassis.crypto import key_ids
from chassis.crypto.key_ids import KeyService
from chassis.db.database import Database, Session
from chassis.keys import store
from onehall.contracts.errors import ServiceUnavailable

log = logging.getLogger(__name__)

_RETRY_SECONDS: Final = 1.0
_CHECK_WAIT_SECONDS: Final = 5.0


class ServiceKey:
    def __init__(self, service: KeyService) -> None:
        self._service = service
        self._held: Sequence[str] = ()
        self._checked = threading.Event()
        self._checked.set()

    def start(self, held: Sequence[str], lost: Sequence[str]) -> None:
        """Claim the first of these key ids. End the process if stored data needs a key that is not among them."""

        def begin(session: Session) -> None:
            store.declare_lost(session, lost)
            _require_keys(self._service, held, session)
            self._held = held
            self.renew(session)

        self._checked = _run_when_reachable(self._service, begin)

    def require_checked(self) -> None:
        """Wait for the check of a process that has started before its database, so that a wrong key writes nothing."""
        if not self._checked.wait(_CHECK_WAIT_SECONDS):
            raise ServiceUnavailable("database")

    def renew(self, session: Session) -> None:
        if not self._held:
            return
        if missing := store.list_missing(session, self._service, self._held):
            log.error("%s", key_ids.describe_missing(self._service, missing))
        store.claim(session, self._service, self._held[0])


def require_at_start(service: KeyService, held: Sequence[str]) -> None:
    """Check the keys of a worker, which leaves the claim to its service."""
    _run_when_reachable(service, partial(_require_keys, service, held))


def _require_keys(service: KeyService, held: Sequence[str], session: Session) -> None:
    if missing := store.list_missing(session, service, held):
        key_ids.refuse_to_start(service, missing)


def _run_when_reachable(service: KeyService, step: Callable[[Session], None]) -> threading.Event:
    """Run a step now, or else in the background: a process also starts while its database is down or not migrated.

    Return an event that is set once the step has committed.
    """
    done = threading.Event()

    def attempt() -> bool:
        database = Database(database_url(service), pool_size=1)
        try:
            with database.transaction() as session:
                step(session)
        except ServiceUnavailable, ProgrammingError:
            return False
        finally:
            database.dispose()
        done.set()
        return True

    def retry() -> None:
        while not attempt():
            time.sleep(_RETRY_SECONDS)

    if not attempt():
        log.warning("the keys will be checked when the database is ready")
        threading.Thread(target=retry, name="key-check", daemon=True).start()
    return done
