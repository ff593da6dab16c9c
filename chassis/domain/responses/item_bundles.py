"""What `cases` responds to those who edit a joint item, or agree to their part in it."""

from typing import Final, TypedDict

MIN_PARTS: Final = 2
MAX_PARTS: Final = 10

Text = dict[str, str] | str


class BundleEntry(TypedDict):
    """A question or a document of a part. `joint` is its name in the bundle, and empty if it is not asked there.
    `options` are the others of the bundle that could stand for it."""

    code: str
    title: Text
    joint: str
    joint_title: Text | None
    fixed: Text | None
    is_shared: bool
    options: dict[str, Text]


class BundlePart(TypedDict):
    """`only_if` has the questions whose answers decide whether the part is filed."""

    item: str
    name: Text
    department: str
    needs: list[str]
    only_if: list[Text]
    questions: list[BundleEntry]
    documents: list[BundleEntry]


class Candidate(TypedDict):
    name: Text
    department: str
    region: str


class Bundle(TypedDict):
    parts: list[BundlePart]
    candidates: dict[str, Candidate]


class BundleAgreement(TypedDict):
    """`own` are the items of the reader's department among the `parts`, and `awaited` those not yet agreed to."""

    name: Text
    department: str
    revision: int
    parts: list[BundlePart]
    own: list[str]
    awaited: list[str]
