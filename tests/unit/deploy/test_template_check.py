"""`make check` keeps templates readable, and made of components."""

import pytest

from deploy.check.templates import find_problems


def test_a_line_has_at_most_160_characters():
    assert list(find_problems("home/a.html", f"{'字' * 160}\n{'x' * 161}")) == [
        "home/a.html:2: the line has 161 characters; break it at 160"
    ]


@pytest.mark.parametrize(
    ("markup", "macro"),
    [
        ('<div class="govuk-form-group">', "ui.field"),
        ('<a class="govuk-button" href="/">', "ui.button"),
        ("<details open>", "ui.disclosure"),
        ('<input type="file">', "ui.file_picker"),
        ('<li class="oh-card">', "ui.card"),
        ("<table>", "ui.table"),
    ],
)
def test_only_components_write_their_markup(markup, macro):
    (problem,) = find_problems("home/a.html", markup)
    assert f"use {macro}" in problem
    assert list(find_problems("components/a.html", markup)) == []


def test_the_parts_of_a_component_may_be_named():
    assert list(find_problems("home/a.html", '<ul class="oh-cards"><span class="oh-row__day">')) == []
