"""Time zones on systems that know none or only some of them."""

import zoneinfo

import pytest

from gateway.i18n import CATALOGUES


@pytest.fixture
def _no_system_zones():
    zoneinfo.reset_tzpath(to=[])
    zoneinfo.ZoneInfo.clear_cache()
    yield
    zoneinfo.reset_tzpath()
    zoneinfo.ZoneInfo.clear_cache()


@pytest.mark.slow
@pytest.mark.usefixtures("_no_system_zones")
def test_every_zone_has_its_city_where_the_system_knows_none():
    zones = zoneinfo.available_timezones()
    assert "Asia/Kolkata" in zones
    for catalogue in CATALOGUES.values():
        assert all(catalogue.city_name(zone) for zone in zones)
