"""What staff read and send when they add to imported services."""

from typing import Final, Literal, NotRequired, TypedDict

from chassis.domain.responses import LanguageText

KEPT_FORM: Final = "kept"
"""Stands for the service's own copy of a ready-made form."""
MAX_MATERIALS: Final = 10
"""How many materials one RPC changes. Each may be in many districts."""
MAX_HINT: Final = 200

Replacement = Literal["upload", "online", "signed"]
"""A form is uploaded, or the online application stands for it, or its print is signed and uploaded."""


class Choices(TypedDict):
    form: str
    """The code of a ready-made form, `KEPT_FORM`, or empty."""
    asked: list[str]
    """The ticked questions and rows of the form."""
    confirms_effect: bool
    replaced: list[str]
    signed: list[str]
    photo: str
    by_post: bool
    relations: list[str]
    other_effect: str
    subject_hint: str
    is_about_applicant_only: bool
    optional: list[str]
    alternatives: list[list[str]]
    """The groups of materials of which one is enough."""


class FormEntry(TypedDict):
    name: str
    title: LanguageText
    is_optional: bool
    is_stated: bool
    depends_on: list[LanguageText]


class FormChange(TypedDict):
    kind: Literal["added", "removed", "changed"]
    title: LanguageText


class EffectView(TypedDict):
    effects: list[str]
    document: LanguageText | None
    is_confirmed: bool
    differs: bool
    """The service has another effect than the form expects."""
    once_per: str
    """What it would pay only once. It is empty if that is not declared."""


class ServiceAdditions(TypedDict):
    name: LanguageText
    regions: list[str]
    """The regions that a confirmation covers."""
    revision: str
    may_confirm: bool
    is_open: bool
    is_saved: bool
    has_lapsed: bool
    choices: Choices
    library: dict[str, LanguageText]
    kept_form: str
    changes: list[FormChange]
    """How the library's form differs from the kept one."""
    questions: list[FormEntry]
    rows: list[FormEntry]
    record: NotRequired[LanguageText | None]
    """The name of the record that the form uses."""
    effect: EffectView | None
    replaceable: dict[str, LanguageText]
    photos: dict[str, LanguageText]
    other_effects: list[str]
    has_own_relations: bool
    needs_subject: bool
    """The officer states a subject, unless the service concerns only the applicant."""
    usual_hint: LanguageText | None
    """The standard hint of the question about the subject, if applicants are asked it."""
    adjustable: dict[str, LanguageText]
    """The materials that can become optional or join a group."""


class Refusal(TypedDict):
    name: LanguageText
    region: str
    reason: LanguageText


class AdditionsSaved(TypedDict):
    count: int
    refusals: list[Refusal]


class SituationsAdded(AdditionsSaved):
    next: str
    """The cursor of the next batch, or empty."""
    left: int


class FormMaterial(TypedDict):
    """A form of one service, in all the reader's districts."""

    id: str
    name: LanguageText
    item: str
    item_name: LanguageText
    regions: int
    has_blank: bool


class FormMaterials(TypedDict):
    materials: list[FormMaterial]
    counts: dict[str, int]
    page: int
    pages: int
    may_confirm: bool
    lacking_situation: int
    proposed: dict[str, LanguageText]
    """The services that wait for a ready-made form. Only operators get them, because they have no department's list."""
