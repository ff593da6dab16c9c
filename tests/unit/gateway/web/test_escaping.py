"""HTML escaping: what people have written stays text in a page."""

import pytest
from markupsafe import Markup, escape

from gateway.web.templates import TEMPLATES

CONTEXTS = {
    "a page": "{{ value }}",
    "a macro": "{% macro shown(text) %}{{ text }}{% endmacro %}{{ shown(value) }}",
    "a saved block": "{% set saved %}{{ value }}{% endset %}{{ saved }}",
    "a caller": "{% macro around() %}{{ caller() }}{% endmacro %}{% call around() %}{{ value }}{% endcall %}",
    "a filtered block": "{% filter trim %}{{ value }}{% endfilter %}",
}


class Text(str):
    __slots__ = ()


@pytest.mark.parametrize("source", CONTEXTS.values(), ids=CONTEXTS)
@pytest.mark.parametrize("value", [*"&<>'\"", "陈安", "a\n<b>", Text("<b>"), Markup("<b>"), ["<b>"], 3, None], ids=repr)
def test_a_value_is_escaped_once(source, value):
    assert TEMPLATES["en"].from_string(source).render(value=value) == escape(value)
