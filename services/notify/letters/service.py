"""The entrypoints for officers who print and post letters."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

from chassis.runtime.rpc import rpc
from chassis.runtime.service import Service
from onehall.contracts.errors import ServiceUnavailable
from services.notify.contact_and_case_client import Directory, directory_of
from services.notify.gateway_api_client import ApiUnavailable
from services.notify.letters import commands
from services.notify.settings import NotifySettings


class LetterEntrypoints(Service):
    settings_class = NotifySettings
    settings: NotifySettings

    @rpc
    def list_letters(self) -> dict[str, Any]:
        with self._directory() as directory:
            return commands.list_letters(self.database, self.actor, directory)

    @rpc
    def begin_letter_batch(self) -> str | None:
        with self._directory() as directory:
            return commands.begin_batch(self.database, self.actor, directory)

    @rpc
    def print_letter_batch(self, batch: str) -> dict[str, Any]:
        with self._directory() as directory:
            return commands.print_batch(self.database, self.actor, directory, batch, self.settings.base_url)

    @rpc
    def post_letter_batch(self, batch: str) -> int:
        return commands.post_batch(self.database, self.actor, batch)

    @rpc
    def note_returned_letter(self, letter: str, reason: str) -> None:
        commands.note_return(self.database, self.actor, letter, reason)

    @contextmanager
    def _directory(self) -> Iterator[Directory]:
        try:
            yield directory_of(self.settings)
        except ApiUnavailable as error:
            raise ServiceUnavailable("cases") from error
