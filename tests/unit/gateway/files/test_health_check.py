"""The health check of the file store decides when the store counts as working again."""

import asyncio
import errno
from unittest.mock import AsyncMock, Mock

import pytest

from chassis.observability import dependency_health
from gateway.files import health_check
from gateway.files.store import translate_store_errors


def status_after_download():
    with translate_store_errors():
        pass
    return dependency_health.statuses()[dependency_health.FILES].fault


def test_downloads_do_not_hide_a_full_store(monkeypatch):
    store = Mock(check_health=Mock(side_effect=[OSError(errno.ENOSPC, "full"), None]))
    statuses = []

    async def download_between_checks(_):
        statuses.append(status_after_download())
        if len(statuses) == 2:
            raise asyncio.CancelledError

    monkeypatch.setattr(health_check, "asyncio", Mock(sleep=download_between_checks, timeout=asyncio.timeout))
    status_after_download()
    with pytest.raises(asyncio.CancelledError):
        asyncio.run(health_check.run_health_checks(store, AsyncMock()))
    assert statuses == ["disk-full", None]
