"""For tests that run a service's own code in their process, beside the running platform."""

from __future__ import annotations

from typing import Any

import pytest

from chassis.config.settings import load
from chassis.runtime.service import Service
from cli.local.platform import Platform
from services.cases.service import CasesService
from services.identity.service import IdentityService
from services.notify.service import NotifyService
from services.rating.service import RatingService

SERVICES: tuple[type[Service], ...] = (CasesService, IdentityService, NotifyService, RatingService)


def load_service_settings(platform: Platform, service: type[Service]) -> Any:
    program = next(each for each in platform.programs if each.process == service.name)
    with pytest.MonkeyPatch.context() as environment:
        for name, value in program.environment.items():
            environment.setenv(name, value)
        return load(service.settings_class)
