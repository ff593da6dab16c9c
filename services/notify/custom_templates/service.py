"""The entrypoints for operators who change message templates."""

from __future__ import annotations

import logging
import time
from typing import Any, Final

from nameko.extensions import DependencyProvider

from chassis.runtime.extensions import ServiceDatabase
from chassis.runtime.rpc import rpc
from chassis.runtime.service import Service
from onehall.contracts.errors import ServiceError
from services.notify import template_versions
from services.notify.contact_and_case_client import DirectoryUnavailable, directory_of
from services.notify.custom_templates import commands, translations
from services.notify.custom_templates.validation import EXAMPLE_NUMBER, require_texts
from services.notify.settings import NotifySettings

log = logging.getLogger(__name__)

_RETRY_SECONDS: Final = 1.0


class ShippedTemplateSaver(DependencyProvider):
    """Saves the texts that this release comes with in the database. This happens once in each process, as soon as the
    database is available."""

    database = ServiceDatabase()

    def start(self) -> None:
        self.container.spawn_managed_thread(self._save, identifier="wordings")

    def _save(self) -> None:
        while True:
            try:
                with self.database.database.transaction() as session:
                    return template_versions.save_shipped(session)
            except ServiceError as error:
                log.info("the texts of messages are not stored yet (%s); trying again", error)
                time.sleep(_RETRY_SECONDS)
            except Exception:
                # an error that leaves this thread would end the whole service
                log.exception("the texts of messages could not be saved in the database")
                return None


class TextEntrypoints(Service):
    settings_class = NotifySettings
    settings: NotifySettings
    wordings = ShippedTemplateSaver()

    @rpc
    def list_texts(self) -> list[dict[str, Any]]:
        with self.database.transaction() as session:
            return commands.list_texts(session, self.actor)

    @rpc
    def get_text(self, event: str, channel: str) -> dict[str, Any]:
        with self.database.transaction() as session:
            return commands.get_text(session, self.actor, event, channel)

    @rpc
    def preview_text(
        self, event: str, channel: str, texts: dict[str, Any], number: str | None = None
    ) -> dict[str, Any]:
        """Return a text in every language as people would get it. It is about the operator's own case `number`, or
        about an invented one."""
        with self.database.transaction() as session:
            opened = commands.get_text(session, self.actor, event, channel)["texts"]
            item = commands.item_of(session, self.actor, number)
        texts = translations.revise(opened, require_texts(event, texts)).texts
        base_url = self.settings.base_url
        if not number or not item:
            return commands.preview(event, channel, texts, None, {}, base_url, EXAMPLE_NUMBER)
        directory = directory_of(self.settings)
        case_state, names = directory.case_states([number]).get(number), directory.item_names(item)
        return commands.preview(event, channel, texts, case_state, names, base_url, number)

    @rpc
    def save_text(
        self, event: str, channel: str, texts: dict[str, Any], approved: dict[str, Any], revision: int
    ) -> dict[str, Any]:
        with self.database.transaction() as session:
            return commands.save_text(session, self.actor, event, channel, texts, approved, revision)

    @rpc
    def publish_text(self, event: str, channel: str, version: int | None, instead_of: int) -> None:
        with self.database.transaction() as session:
            commands.publish_text(session, self.actor, event, channel, version, instead_of)

    @rpc
    def send_test_text(self, event: str, channel: str, version: int, number: str | None = None) -> str | None:
        """Send a version to the operator. If that is impossible, return why."""
        commands.require_editable(self.actor, event, channel)
        try:
            contact = directory_of(self.settings).contacts([self.actor.subject]).get(self.actor.subject)
        except DirectoryUnavailable:
            return "unavailable"
        with self.database.transaction() as session:
            obstacle = commands.find_test_obstacle(session, channel, contact)
            if obstacle is None:
                commands.send_test(session, self.actor, event, channel, version, number)
            return obstacle
