"""Each line of an error summary names its field."""

from __future__ import annotations

import re

from gateway.i18n import CATALOGUES
from gateway.web.error_summary import with_field_names
from gateway.web.templates import TEMPLATES
from onehall.contracts.errors import Fault, InvalidInput
from tests.support.gateway.sessions import signed_in


def list_lines(page: str) -> list[str]:
    summary = page.partition("govuk-error-summary__list")[2].partition("</ul>")[0]
    return re.findall(r"<a [^>]*>(.*?)</a>", summary)


def test_the_same_error_at_two_fields_makes_two_different_lines() -> None:
    refused = InvalidInput([Fault(pointer=f"/{name}", rule="required", value=True) for name in ("old", "new")])
    _, gateway = signed_in({"identity.change_password": refused, "identity.get_security": {}})
    typed = {"old": "the old password", "new": "the new password", "again": "the new password"}
    page = gateway.post("/account/security/password", data=typed).text
    labels = [re.findall(rf'<label [^>]*for="{name}">([^<]+)', page)[0] for name in ("old", "new")]
    assert list_lines(page) == [f"{label}：请填写此项。" for label in labels]


def test_every_kind_of_field_is_named_once() -> None:
    source = """
        {{ ui.field_errors({"way": "Choose.", "note": "Too long.", "sure": "Tick.", "day": "The day is over.",
            "x": "No."}) }}
        {{ ui.radios("way", "Way", [("a", "Post")], error="Choose.") }}
        {{ ui.textarea("note", "Q & A", error="Too long.", is_optional=true) }}
        {{ ui.checkbox("sure", "I agree.", error="Tick.") }}
        {{ ui.field("day", "Day", error="The day is over.") }}
    """
    page = with_field_names(TEMPLATES["en"].from_string(source).render(), CATALOGUES["en"])
    assert list_lines(page) == ["Way: Choose.", "Q &amp; A: Too long.", "I agree: Tick.", "The day is over.", "No."]


def test_notes_behind_a_label_are_no_part_of_the_name() -> None:
    source = """
        {% set father %}Father <span class="oh-meta" data-needed-if="{}" hidden>if he registers</span>{% endset %}
        {% set phone %}Phone {{ ui.status("Requested", "orange") }}{% endset %}
        {{ ui.field_errors({"father": "Father: Fill in.", "phone": "Phone: Fill in.", "row": "Fill in."}) }}
        {{ ui.field("father", father, error="Fill in.") }}
        {{ ui.field("phone", phone, error="Fill in.") }}
        {{ ui.field("row", "<b>{name}</b>", error="Fill in.") }}
    """
    page = with_field_names(TEMPLATES["en"].from_string(source).render(), CATALOGUES["en"])
    assert list_lines(page) == ["Father: Fill in.", "Phone: Fill in.", "&lt;b&gt;{name}&lt;/b&gt;: Fill in."]
