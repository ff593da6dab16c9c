"""The charts of the last hour, as the page draws them."""

import re
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from gateway.pages.platform.monitoring.charts import Chart, Point
from gateway.web.templates import TEMPLATES

START = datetime(2026, 11, 1, 2, tzinfo=UTC)


def draw(name, *values):
    step = timedelta(hours=1) / (len(values) - 1)
    chart = Chart(name, tuple(Point(START + index * step, value) for index, value in enumerate(values)))
    module = TEMPLATES["en"].get_template("platform/charts.html").module
    return str(module.last_hour([chart], ZoneInfo("Asia/Shanghai")))


def text_in(html):
    return " ".join(re.sub("<[^>]+>", " ", html).split())


def test_a_chart_has_a_title_the_current_value_a_scale_and_the_citys_times():
    html = draw("filings", 3, 41, 12.4)
    assert text_in(html) == "Filings 12 per minute 50 0 10:00 10:30 11:00"
    assert 'aria-label="The highest value of the last hour was 41 per minute."' in html
    assert "style" not in html


def test_the_line_breaks_at_a_gap():
    html = draw("filings", 0, 1, None, 0.5, None)
    assert 'class="oh-hour__line" d="M0,100 25,0h0M75,50h0"' in html
    assert "Some values are missing." in html


@pytest.mark.parametrize("earlier", [None, 3])
def test_a_missing_current_value_is_unknown(earlier):
    html = draw("errors", earlier, None)
    assert text_in(html).startswith("Errors – unknown")
    assert "oh-hour__dot" not in html


def test_only_errors_that_happened_are_alarming():
    assert text_in(draw("errors", 0, 0)).startswith("Errors 0 per minute 1 0")
    assert "alarming" not in draw("errors", 0, 0)
    assert "alarming" in draw("errors", 0.5, 0)


@pytest.mark.parametrize(
    ("seconds", "shown"), [(0.0495, "50 ms 1 s"), (2.34, "2.3 s 3 s"), (99, "99 s 100 s"), (400, "6.7 min 10 min")]
)
def test_a_delay_has_the_unit_that_fits(seconds, shown):
    assert text_in(draw("delay", 0, seconds)).startswith(f"Event delay {shown} 0")
