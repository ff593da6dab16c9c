"""The base class of the services whose work belongs to a region."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property

from chassis.domain.actor_region import with_region
from chassis.domain.places import Places
from chassis.runtime.service import ActorProvider, Service
from onehall.contracts.actors import Actor


class RegionalService(Service):
    """A service whose actor has the region of the hall where they work. The caller names the hall, and the directory
    gives its region."""

    caller: Actor = ActorProvider()

    @property
    def places(self) -> Places:
        """The halls and offices of the directory in force. A subclass says where they come from."""
        raise NotImplementedError

    # not a dependency provider: the first read of the directory may fail, and an error there would end the process
    @cached_property
    def actor(self) -> Actor:  # type: ignore[override]
        actor = self.caller
        if (actor.department or actor.has_role("clerk")) and self.places.successors:
            actor = replace(actor, successors=self.places.successors)
        if actor.hall is not None:
            return with_region(actor, self.places)
        if actor.has_role("clerk") and self.places.has_halls_in_several_regions:
            return replace(actor, lacks_hall=True)
        return actor
