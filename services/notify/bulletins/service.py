"""The entrypoints of bulletins: reading, editing, approving and publishing them, and their files."""

from __future__ import annotations

from typing import Any

from chassis.db.database import Session
from chassis.db.job_scheduler import Due
from chassis.runtime.event_handlers import on_event
from chassis.runtime.rpc import rpc
from chassis.runtime.service import Service
from chassis.runtime.timer import on_due, timer
from chassis.util import clock
from onehall.contracts.envelope import Envelope
from onehall.contracts.errors import Fault, InvalidInput, NotPermitted, ServiceUnavailable
from services.notify.bulletins import commands, cross_posts, domain, files, queries, search_index, validation
from services.notify.bulletins.public_search import Filters
from services.notify.contact_and_case_client import DirectoryUnavailable, directory_of
from services.notify.settings import NotifySettings


class BulletinEntrypoints(Service):
    settings_class = NotifySettings
    settings: NotifySettings

    @rpc
    def list_bulletins(
        self,
        q: str | None = None,
        kind: str | None = None,
        department: str | None = None,
        topic: str | None = None,
        item: str | None = None,
        cursor: str | None = None,
        limit: int = 20,
        facets: bool = False,
    ) -> dict[str, Any]:
        """Return one page of the public bulletins, the newest first."""
        filters = Filters(q, kind, department, topic, item)
        names_of = directory_of(self.settings).item_names
        return queries.list_bulletins(self.database, filters, cursor, limit, names_of, facets=facets)

    @rpc
    def get_bulletin(self, bulletin: str, version: int | None = None) -> dict[str, Any]:
        """Return a bulletin as everybody may read it. With `version`, return that previous version."""
        return queries.get_bulletin(self.database, bulletin, version, directory_of(self.settings).item_names)

    @rpc
    def list_department_bulletins(self, cursor: str | None = None, limit: int = 20) -> dict[str, Any]:
        """Return one page of all bulletins of the actor's department. In the response, `sites` are the other sites,
        such as WeChat, where new bulletins can also be posted."""
        names_of = directory_of(self.settings).item_names
        found = queries.list_of_department(self.database, self.actor, cursor, limit, names_of)
        return found | {"sites": self.settings.sites}

    @rpc
    def get_department_bulletin(self, bulletin: str) -> dict[str, Any]:
        names_of = directory_of(self.settings).item_names
        found = queries.get_of_department(self.database, self.actor, bulletin, names_of)
        return found | {"sites": self.settings.sites}

    @rpc
    def save_bulletin(self, bulletin: str, revision: int, fields: dict[str, Any]) -> int:
        """Save a draft and return its new revision. `revision` is the one that the editor has read, or 0 for a new
        bulletin."""
        domain.require_editor(self.actor)
        checked = validation.read(fields, clock.now())
        self._require_known(checked["items"])
        if not self._is_own_region(checked["region"]):
            raise InvalidInput([{"pointer": "/region", "rule": "ownRegion", "value": None}])
        with self.database.transaction() as session:
            return commands.save(session, self.actor, queries.require_id(bulletin), revision, checked)

    @rpc
    def act_on_bulletin(self, bulletin: str, action: str, revision: int, reason: str | None = None) -> None:
        known = self._require_own(bulletin)
        with self.database.transaction() as session:
            commands.act(session, self.actor, known, action, revision, reason, clock.now())

    @rpc
    def act_on_bulletin_post(self, bulletin: str, post: str, action: str) -> None:
        """Do one of two things with a bulletin's post on another site: try again after a failure, or delete the post
        there."""
        known = self._require_own(bulletin)
        with self.database.transaction() as session:
            cross_posts.act(session, commands.lock(session, self.actor, known), post, action)

    @rpc
    def begin_bulletin_file(self, bulletin: str, name: str, description: str) -> dict[str, Any]:
        """Begin the upload of a file for a draft. The gateway then receives the bytes, and calls
        `complete_bulletin_file`."""
        known = self._require_own(bulletin)
        with self.database.transaction() as session:
            return files.begin(session, self.actor, known, name, description)

    @rpc
    def complete_bulletin_file(self, bulletin: str, file: str, received: dict[str, Any]) -> None:
        with self.database.transaction() as session:
            files.complete(session, self.actor, queries.require_id(bulletin), file, received)

    @rpc
    def remove_bulletin_file(self, bulletin: str, file: str) -> None:
        known = self._require_own(bulletin)
        with self.database.transaction() as session:
            files.remove(session, self.actor, known, file)

    @rpc
    def get_bulletin_file(self, bulletin: str, file: str) -> dict[str, Any]:
        return queries.get_file(self.database, bulletin, file)

    @rpc
    def get_department_bulletin_file(self, bulletin: str, file: str) -> dict[str, Any]:
        return queries.get_file_of_department(self.database, self.actor, bulletin, file)

    @rpc
    def take_unused_files(self) -> list[str]:
        """Return the ids of files that no bulletin needs any more, so that the gateway removes their bytes."""
        with self.database.transaction() as session:
            return files.take_unused(session, self.actor, clock.now())

    @rpc
    def forget_files(self, ids: list[str]) -> None:
        with self.database.transaction() as session:
            files.forget(session, self.actor, ids)

    @on_due(commands.PUBLISH)
    def publish_bulletin(self, session: Session, due: Due) -> None:
        commands.publish(session, due, clock.now())

    @on_event("item.changed")
    def on_item_changed(self, session: Session, envelope: Envelope) -> None:
        commands.announce_changed_item(session, envelope)

    @timer(interval=600, wakes_on="bulletin_versions")
    def index_changes(self) -> None:
        search_index.index_changes(self.database, directory_of(self.settings).item_names)

    def _require_known(self, items: list[str]) -> None:
        directory = directory_of(self.settings)
        try:
            errors: list[Fault] = [
                {"pointer": f"/items/{index}", "rule": "knownItem", "value": item}
                for index, item in enumerate(items)
                if not directory.is_item(item)
            ]
        except DirectoryUnavailable as error:
            raise ServiceUnavailable("cases") from error
        if errors:
            raise InvalidInput(errors)

    def _require_own(self, bulletin: str) -> str:
        """Return the id of a bulletin if the actor may change it. Raise `NotPermitted` otherwise."""
        seen = queries.get_of_department(self.database, self.actor, bulletin, lambda _: {})
        if not self._is_own_region(seen["region"]):
            raise NotPermitted("act_on_bulletin")
        known: str = seen["id"]
        return known

    def _is_own_region(self, region: str | None) -> bool:
        """Whether the actor may write bulletins for this region. Officers who work at a hall may write only for the
        region of their hall."""
        if self.actor.hall is None:
            return True
        if region is None:
            return False
        try:
            return self.actor.subject in directory_of(self.settings).staff_of("officer", self.actor.department, region)
        except DirectoryUnavailable as error:
            raise ServiceUnavailable("identity") from error
