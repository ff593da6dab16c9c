"""A notification about a review leads to what is reviewed."""

import pytest

from services.notify.rendering import Topic


@pytest.mark.parametrize(("file", "page"), [(None, "items/pond"), ("ab12", "online-forms/ab12")])
def test_the_link_opens_the_review_of_the_item_or_of_its_form(file, page):
    topic = Topic("work.item-review-wanted", file, "pond")
    assert topic.link("") == f"/department/{page}/review"
    assert topic.case_number is None
