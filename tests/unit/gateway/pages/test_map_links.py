"""Every link to the map opens its app on a phone that has it."""

import re

from tests.support.repository import ROOT


def test_map_links_in_templates_open_the_app():
    templates = (path.read_text() for path in (ROOT / "gateway" / "templates").rglob("*.html"))
    links = [link for template in templates for link in re.findall(r"uri\.amap\.com/.*", template)]
    assert links
    assert [link for link in links if "callnative=1" not in link] == []
