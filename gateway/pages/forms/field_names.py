"""Keeps answers apart from a page's own fields. Editors may give a question any name, such as `item` or `leave`.

An answer's HTML field and id have the name of its question, unless the page needs this name. Then they get a prefix.
Templates write `Field.html_name`, and posted answers are read through `posted_answers`. Everything else, such as the
values of `_asked`, names the question itself.

A new control should begin with an underscore, and a new id should have a hyphen, since no question's name can.
`tests/unit/gateway/pages/forms/test_field_names.py` finds those that are missing here.
"""

from __future__ import annotations

from typing import Final

from starlette.datastructures import FormData

from gateway.web.form_recovery import SECRET_NAMES

_PREFIX: Final = "answer."

CHANGED: Final = "changed"
"""The name of the field in which a script lists the fields that it saves."""


def _names(text: str) -> frozenset[str]:
    return frozenset(text.split())


CONTROLS: Final = _names("""
    act acting back base begin begun_offline changed despite draft idempotency_key item item_version later leave
    seen sure wish
""")
"""The fields and buttons that are posted together with answers."""

IDS: Final = _names("""
    absent answer application asked begun camera choice consent consents content correction declarations declare
    declaring device document documents fetchable file hindrance hindrances idle kept own papers part photo proposals
    question record register remind repeats reply send told unsent withholding
""")
"""The ids on pages with questions. `part` is here because its second choice would have the id `part-2`."""

USED_BY_SCRIPTS: Final = _names("""
    action after append closest dataset elements hidden id matches method prepend revision submit
""")
"""What scripts look up in a form. A field hides the form's property of the same name (DOM clobbering)."""

_TAKEN: Final = CONTROLS | IDS | USED_BY_SCRIPTS


def html_name(question: str) -> str:
    """Return the name and the id of the field for a question."""
    if "." in question:
        # It has a prefix already, as what an approval grants does.
        return question
    # Form recovery drops what looks like a secret, which would include the answer to `secretary`.
    if question in _TAKEN or SECRET_NAMES.search(question):
        return _PREFIX + question
    return question


def question_name(field: str) -> str:
    """Reverse `html_name`."""
    return field.removeprefix(_PREFIX)


def posted_answers(posted: FormData) -> FormData:
    """Return a posted form without the page's controls, and with each answer under the name of its question."""
    # Answers that the app has kept on a phone may have the name of a control.
    controls = CONTROLS.difference(posted.getlist(CHANGED))
    return FormData([(question_name(name), value) for name, value in posted.multi_items() if name not in controls])
