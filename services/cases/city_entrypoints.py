"""The entrypoints of the city's directory and site settings. They are outside the area `city`, because `base`
depends on it."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import replace
from functools import cache

from chassis.domain import calendars
from chassis.domain.calendar_days import CalendarDays
from chassis.domain.responses.staff_changes import PlannedPost, StrandedWork
from chassis.domain.staff_posts import Post
from chassis.runtime.rpc import rpc
from chassis.runtime.rpc_delegation import RpcWith
from chassis.runtime.timer import timer
from chassis.util import chinese_scripts
from onehall.contracts.city import City, PostCount, Unstaffed
from onehall.contracts.errors import NotPermitted, ServiceUnavailable
from services.cases.catalogue.cache import POLL_SECONDS
from services.cases.city import code_labels, commands, queries, workload
from services.cases.city.announcement import ANNOUNCER
from services.cases.city.edit_context import Editing
from services.cases.core.base import CATALOGUE, CITY, CasesBase
from services.cases.core.handling import staff_departure


@contextmanager
def _editing(service: CasesBase) -> Iterator[Editing]:
    actor, settings = service.actor, service.settings
    if not actor.is_operator:
        raise NotPermitted("edit_city")
    catalogue = service.catalogue
    known = calendars.published(settings.calendar_file)
    with service.database.transaction() as session:
        yield Editing(session, actor.subject, catalogue, settings.places_file, settings.message_department, known)


@contextmanager
def _saving(service: CasesBase) -> Iterator[Editing]:
    with _editing(service) as editing:
        yield editing
    # the operator's next page shows the change. If this fails, the change is saved anyway, and the timer loads it
    with suppress(ServiceUnavailable):
        CITY.refresh(service.database, service.settings)


@cache
def _unload_dictionaries_once() -> None:
    """The start converts the city's names to traditional characters. After that only editors and a few searches need
    the dictionaries, and they keep them loaded."""
    chinese_scripts.unload_dictionaries()


class CityEntrypoints(CasesBase):
    get_city_source = RpcWith(_editing)(queries.get_source)
    change_directory = RpcWith(_saving)(commands.change_directory)
    save_site = RpcWith(_saving)(commands.save_site)
    save_identity_requirement = RpcWith(_saving)(commands.save_identity_requirement)

    @rpc
    def get_city(self, known_tag: str | None = None) -> City | None:
        """Return the city from memory, or None if the caller has it already. Everybody may know it."""
        if self.city["tag"] != known_tag:
            # the stale one may be this replica, if another has just saved a change
            with suppress(ServiceUnavailable):
                CITY.refresh(self.database, self.settings)
        city = self.city
        return None if city["tag"] == known_tag else city

    @rpc
    def get_calendars(self, provinces: list[str]) -> dict[str, CalendarDays]:
        """Return the coming holidays and make-up days for provinces, by the first two digits of their codes."""
        known = calendars.published(self.settings.calendar_file)
        return {province: calendars.coming_days(known, province) for province in provinces}

    @rpc
    def get_city_picture(self, digest: str) -> str:
        with self.database.transaction() as session:
            return queries.get_picture(session, digest)

    @timer(interval=POLL_SECONDS, wakes_on="catalogue_revision")
    def refresh_catalogue(self) -> None:
        """Load the city and the catalogue again after a change. The city comes first: the search index has its
        referrals, and may take long to build. Then announce the city to the other services."""
        loaded = CITY.refresh(self.database, self.settings)
        CATALOGUE.refresh(self.database, loaded.referrals, loaded.catalogue_revision)
        ANNOUNCER.announce(self.database, self.city, min(loaded.catalogue_revision, self.catalogue.revision))
        _unload_dictionaries_once()

    @rpc
    def get_unstaffed(self, posts: list[PostCount]) -> list[Unstaffed]:
        """Return the offices that have work and none of these posts. This is for the client that notifies staff."""
        if not self.actor.has_scope("contacts") or self.actor.subject != self.actor.client:
            raise NotPermitted("get_unstaffed")
        with self.transaction() as tx:
            work = workload.load(tx.session, tx.catalogue.all())
        return workload.list_unstaffed(work, tx.places, posts, tx.catalogue.systems)

    @rpc
    def get_stranded_work(self, planned: PlannedPost) -> StrandedWork:
        """Return what an officer's change of post would release, and what it would leave without an officer."""
        if not self.actor.is_operator:
            raise NotPermitted("manage_staff")
        with self.transaction() as tx:
            post = Post(planned["account"], tuple(planned["roles"]), planned["department"], planned["hall"], None)
            if planned["has_left"]:
                post = replace(post, left_at=tx.now)
            released = staff_departure.list_to_release(tx, post)
            work = workload.load(tx.session, tx.catalogue.all())
        systems = tx.catalogue.systems
        staffed = workload.list_staffed(work, tx.places, planned["posts"], systems)
        unstaffed = workload.list_unstaffed(staffed, tx.places, planned["posts"] + planned["post_changes"], systems)
        return StrandedWork(released=len(released), unstaffed=unstaffed)

    @rpc
    def list_halls_for(self, region: str) -> list[str]:
        """Return the halls whose officers are competent in this region. Anybody may know where halls are."""
        return [hall.code for hall in self.places.halls_for(region)]

    @rpc
    def get_names(
        self,
        departments: list[str] | None = None,
        regions: list[str] | None = None,
        items: list[str] | None = None,
        halls: list[str] | None = None,
    ) -> dict[str, dict[str, dict[str, str]]]:
        """Return the names of places and service items that other services know by their codes."""
        return code_labels.get_names(self.catalogue, self.places, departments, regions, items, halls)

    @rpc
    def list_places(self, department: str) -> dict[str, dict[str, dict[str, str]]]:
        """Return the regions and halls where a department works. Everybody may know that.

        Officers at a region's hall only get the places in their region.
        """
        return code_labels.list_places(self.places, department, self.actor.region)
