"""Every link to the map opens its app on a phone that has it."""

import re

from gateway.web.template_loader import list_template_files


def test_map_links_in_templates_open_the_app():
    templates = (path.read_text() for path in list_template_files().values())
    links = [link for template in templates for link in re.findall(r"uri\.amap\.com/.*", template)]
    assert links
    assert [link for link in links if "callnative=1" not in link] == []
