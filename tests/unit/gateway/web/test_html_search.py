import re

from hypothesis import given
from hypothesis import strategies as st

from gateway.web.html_search import append_to_tags

TAG = re.compile(r'<form\b[^>]*method="post"[^>]*>')
PAGES = st.lists(st.sampled_from(["<form", "<formal", ">", " ", 'method="post"', "<", "表"])).map("".join)


@given(PAGES)
def test_tags_are_found_as_by_the_regular_expression(html):
    assert append_to_tags(html, "<form", TAG, lambda _: "!") == TAG.sub(r"\g<0>!", html)
