"""Automatic approval (秒批): why a case is referred to an officer instead, and what reviewers read about it."""

from typing import Final, Literal, TypedDict

REASONS: Final = (
    "stopped",
    "service",
    "visit",
    "case-system",
    "officer-wanted",
    "represented",
    "other-region",
    "unverified",
    "level",
    "other-person",
    "stated-company",
    "document",
    "absent",
    "upload",
    "differs",
    "not-compared",
    "disputed",
    "situation",
    "paper-licence",
    "condition",
    "remark",
    "doubt",
    "repeat",
    "repeat-unknown",
    "no-number",
    "history-unknown",
    "refused-before",
    "open-case",
    "paid-before",
    "other-office",
    "mixed-account",
    "typed-amount",
    "granted",
    "warning",
    "error",
    "not-listed",
    "offer-used",
    "offer-unproved",
    "offer-name",
    "offer-outdated",
    "offer-zero",
)
"""A reason about a document is followed by a colon and the document's code. Only staff read reasons."""

State = Literal["on", "stopped", "candidate"]
TAB: Final = "automatic"
"""Selects the automatic services and the candidates in a department's list."""


class Rehearsal(TypedDict):
    """Of the last `cases`, at most `passed` would have been approved. Officers have `overruled` some of those: they
    refused them, asked for a correction, or revoked the result. Others were `undecided` by any officer."""

    cases: int
    passed: int
    overruled: int
    undecided: int


class TrackRecord(TypedDict):
    """Of a service's last cases that have `ended`, some were approved `unchanged`."""

    ended: int
    unchanged: int
