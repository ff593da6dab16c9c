"""What a clerk enters and reads about guardianships."""

from typing import Final, Literal, TypedDict, get_args

Proof = Literal["household-register", "birth-certificate", "adoption-certificate", "court-decision", "appointment"]
"""The kind of document that has shown a clerk who somebody's guardian is."""
PROOFS: Final[tuple[Proof, ...]] = get_args(Proof)
PROOFS_FOR_ADULTS: Final[tuple[Proof, ...]] = ("court-decision", "appointment")
"""Kinship alone makes nobody the guardian of an adult."""

Obstacle = Literal["card-not-read"]


class GuardianshipEntry(TypedDict):
    """As it was typed. A day of birth counts only if the person's ID number does not contain it."""

    ward_id_number: str
    ward_name: str
    proof: str
    ward_birth_date: str
    guardian_birth_date: str
    until: str
    """the last day. It is empty if the guardianship lasts until a child comes of age"""


class Countersignature(TypedDict):
    """What the second clerk has read in the proof, as it was typed."""

    ward_id_number: str
    guardian_name: str
    proof: str


class RecordedGuardianship(TypedDict):
    id: str
    status: str
    ends_at: str


class GuardianshipView(TypedDict):
    id: str
    name: str
    """the other person's"""
    proof: Proof | None
    """None if it was recorded when no proof was asked for"""
    created_at: str
    ends_at: str
    is_waiting: bool
    """for a second clerk"""


class WaitingGuardianship(TypedDict):
    """A guardianship that needs a second clerk. Clerks of all halls read it, so both names are masked."""

    id: str
    ward: str
    guardian: str
    recorded_by: str
    """the first clerk's name"""
    created_at: str
    ends_at: str
    can_countersign: bool
    """false for the clerk who has recorded it"""


class WaitingGuardianships(TypedDict):
    items: list[WaitingGuardianship]
    next: str | None


class CounterGuardianships(TypedDict):
    wards: list[GuardianshipView]
    guardians: list[GuardianshipView]
    obstacle: Obstacle | None
    """why the clerk can do nothing now. The lists are then empty"""
