"""An office's rule for review and signature. A level is the number of people that a decision takes, from 1 to 3."""

from __future__ import annotations

from typing import TypedDict


class RuleChoice(TypedDict):
    level: int
    reviewers: list[str]
    signers: list[str]
    services: dict[str, int]
    """The services that have their own level, by their codes."""


class RulePerson(TypedDict):
    account: str
    name: str


class RuleService(TypedDict):
    code: str
    name: dict[str, str]
    region: str
    has_stake: bool
    """Whether the office's level applies to it. It does not if the service neither pays nor licenses."""
    is_immediate: bool
    """Whether it promises a decision on the day of filing."""
    is_automatic: bool
    has_system: bool


class ServiceChange(TypedDict):
    name: dict[str, str]
    level: int | None
    """None if the service no longer has its own level."""


class RuleLogEntry(TypedDict):
    at: str
    by: str
    region: str
    level: int
    reviewers: list[str]
    signers: list[str]
    services: list[ServiceChange]


class RuleOffice(TypedDict):
    department: str
    region: str
    """Empty for the whole department."""


class SigningRuleView(TypedDict):
    office: RuleOffice
    revision: int
    """The version of the office's own rule, or 0 if it has none."""
    may_change: bool
    choice: RuleChoice
    """What holds for cases that are filed now."""
    inherited: list[RuleOffice]
    """The other offices whose rules hold until this one saves its own."""
    regions_with_own_rule: list[str]
    officers: list[RulePerson]
    """Who can be named."""
    unnamed: list[str]
    """The accounts that stand in for names here, because only `identity` has those."""
    gone: list[str]
    """The names of people whom the rule names, but who cannot be named again."""
    self_named: list[str]
    """The names of people who have named themselves."""
    services: list[RuleService]
    log: list[RuleLogEntry]
    """The latest changes, the newest first."""
