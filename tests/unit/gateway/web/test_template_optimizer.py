"""Our compiler of templates renders what Jinja's own does."""

import pytest
from jinja2 import Environment, StrictUndefined
from markupsafe import Markup

from gateway.web.templates import TEMPLATES


class Text(str):
    __slots__ = ()


VALUES = {
    "typed": "<b class='a'>\"&",
    "subclass": Text("<i>"),
    "markup": Markup("<br>"),
    "row": {"name": "<陈>", "items": "a key", "nothing": None},
    "count": lambda *args, **kwargs: f"<{len(args)} {sorted(kwargs)}>",
}


@pytest.mark.parametrize(
    "source",
    [
        "{{ typed }}{{ subclass }}{{ markup }}{{ 1 }}{{ [typed] }}{{ typed ~ markup }}",
        "{{ row.name }}{{ row.nothing }}{{ row.items() | list | length }}{{ row.missing is defined }}",
        "{{ count() }}{{ count(1) }}{{ count(a=1) }}{{ count(*[1, 2], **{'b': 1}) }}",
        "{{ count(class=1) }}{{ count(', ') }}",
        "{% for _ in [1] %}{{ count(count()) }}{% endfor %}{% block body %}{{ count() }}{% endblock %}",
        "{% macro box(a=typed) %}<p>{{ a }}{{ caller() }}</p>{% endmacro %}{% call box() %}{{ typed }}{% endcall %}",
        "{% set kept %}<p>{{ typed }}</p>{% endset %}{{ kept }}{{ kept | upper }}",
        "{% filter trim %} <p>{{ typed }} {% endfilter %}{{ 'a<b'.upper() }}",
    ],
)
def test_a_template_renders_as_with_plain_jinja(source):
    plain = Environment(autoescape=True, undefined=StrictUndefined)
    assert TEMPLATES["en"].from_string(source).render(VALUES) == plain.from_string(source).render(VALUES)
