"""What a clerk enters and reads about the guardianships of the person at the counter."""

from typing import Final, Literal, TypedDict, get_args

Proof = Literal["household-register", "birth-certificate", "adoption-certificate", "court-decision", "appointment"]
"""The kind of document that has shown a clerk who a child's guardian is."""
PROOFS: Final[tuple[Proof, ...]] = get_args(Proof)

Obstacle = Literal["card-not-read"]


class GuardianshipEntry(TypedDict):
    """As it was typed. A day of birth counts only if the person's ID number does not contain it."""

    ward_id_number: str
    ward_name: str
    proof: str
    ward_birth_date: str
    guardian_birth_date: str


class GuardianshipView(TypedDict):
    id: str
    name: str
    """the other person's"""
    proof: Proof | None
    """None if it was confirmed through the API"""
    created_at: str
    ends_at: str


class CounterGuardianships(TypedDict):
    wards: list[GuardianshipView]
    guardians: list[GuardianshipView]
    obstacle: Obstacle | None
    """why the clerk can do nothing now. The lists are then empty"""
