"""For tests that run a service's own code in their process, beside the running platform."""

from __future__ import annotations

import json
from types import SimpleNamespace
from typing import Any

import pytest

from chassis.config.settings import load
from chassis.db.database import Database
from chassis.domain.regional_service import RegionalService
from chassis.runtime.rpc_over_http import reply_to_caller
from chassis.runtime.service import Service
from cli.local.platform import Platform
from gateway.rpc.calls import Call
from onehall.contracts.errors import ServiceError
from services.cases.service import CasesService
from services.identity.service import IdentityService
from services.notify.service import NotifyService
from services.rating.service import RatingService
from tests.support.identity.oauth_driver import at_once

SERVICES: tuple[type[Service], ...] = (CasesService, IdentityService, NotifyService, RatingService)


def load_service_settings(platform: Platform, service: type[Service]) -> Any:
    program = next(each for each in platform.programs if each.process == service.name)
    with pytest.MonkeyPatch.context() as environment:
        for name, value in program.environment.items():
            environment.setenv(name, value)
        return load(service.settings_class)


class InProcessService:
    """A service with the platform's settings. It has one connection, because a second would prepare statements
    again."""

    def __init__(self, platform: Platform, service: type[Service]) -> None:
        self._service = service
        self._settings = load_service_settings(platform, service)
        self.database = Database(platform.environment[f"ONEHALL_{service.name.upper()}_DATABASE_URL"], 1)

    def reply(self, call: Call) -> dict[str, Any]:
        entrypoints = self._service()
        worker = SimpleNamespace(data=call.context, config={"settings": self._settings}, service_name=call.service)
        # a regional service derives its actor from the caller
        provided = "caller" if issubclass(self._service, RegionalService) else "actor"
        actor = getattr(self._service, provided).get_dependency(worker)
        dependencies = {"settings": self._settings, "database": self.database, "offload": at_once, provided: actor}
        for name, value in dependencies.items():
            setattr(entrypoints, name, value)
        try:
            reply = reply_to_caller(getattr(entrypoints, call.method)(*call.args, **call.kwargs), None)
        except ServiceError as error:
            reply = reply_to_caller(None, (type(error), error, None))
        return dict(json.loads(json.dumps(reply)))
