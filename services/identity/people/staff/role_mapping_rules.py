"""Group-to-role mapping: the rules by which the groups of an office give its people roles here. An operator writes them
as a file."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from services.identity.core.accounts.roles import EXCLUSIVE_ROLES, Post, in_order, staff_errors

MAX_UNCONFIRMED_LOSSES = 10
"""How many people may lose their roles at once without an operator's confirmation, however small the office is."""

MAX_UNCONFIRMED_SHARE = 0.02
"""Which share of an office's staff may lose their roles at once without an operator's confirmation. If it is more, the
list is probably wrong."""

_NOTHING = Post()
_BELOW = "/*"
"""A member of any department below `2` also has the group `2/*`, if a rule asks for it."""


@dataclass(frozen=True, slots=True)
class Rules:
    """The roles, department and hall that each group of an upstream gives to its members. The first group that names a
    department or a hall decides.

    `vouches` is the operator's assurance that everybody signs in at the upstream with two factors.
    """

    posts: tuple[tuple[str, Post], ...]
    vouches: bool = False

    def post_of(self, groups: Collection[str]) -> Post:
        """Return the post (roles, department and hall) of somebody in these groups."""
        post = _NOTHING
        for group, given in self.posts:
            if group in groups and _fits(post.department, given.department) and _fits(post.hall, given.hall):
                roles = in_order((*post.roles, *given.roles))
                post = Post(roles, post.department or given.department, post.hall or given.hall)
        return post

    @property
    def covers_sub_departments(self) -> bool:
        return any(group.endswith(_BELOW) for group, _ in self.posts)

    def with_parents(self, groups: Collection[str], parents: Mapping[str, str]) -> tuple[str, ...]:
        """Return the groups, and a group for each department above them whose rule covers sub-departments."""
        above = set[str]()
        for group in groups:
            parent = parents.get(group)
            while parent is not None and parent not in above:
                above.add(parent)
                parent = parents.get(parent)
        covering = [name for name, _ in self.posts if name.endswith(_BELOW) and name.removesuffix(_BELOW) in above]
        return (*groups, *covering)

    def pack(self) -> dict[str, Any]:
        return {"posts": [[group, pack_post(post)] for group, post in self.posts], "vouches": self.vouches}

    @classmethod
    def unpack(cls, packed: Mapping[str, Any]) -> Rules:
        posts = tuple((group, Post(**given | {"roles": tuple(given["roles"])})) for group, given in packed["posts"])
        return cls(posts, packed["vouches"])


def pack_post(post: Post) -> dict[str, Any]:
    """Return a post as it is stored for an office. It has no region, because no group makes a leader."""
    return {"roles": list(post.roles), "department": post.department, "hall": post.hall}


def without_parents(groups: Iterable[str]) -> set[str]:
    """Return the groups without those that `Rules.with_parents` has added."""
    return {group for group in groups if not group.endswith(_BELOW)}


def _fits(first: str | None, second: str | None) -> bool:
    return None in (first, second) or first == second


def read_rules(content: Any) -> Rules:
    """Return the rules in a file's content. Raise `ValueError`, which says what is wrong."""
    groups: Any = content.get("groups") if isinstance(content, dict) else None
    _require(isinstance(groups, dict), "`groups` is missing: write `groups:`, and below it each group with its roles")
    unknown = set(content) - {"groups", "two_factors"}
    _require(not unknown, f"`{'`, `'.join(map(str, unknown))}` is unknown: the file has `groups` and `two_factors`")
    vouches = content.get("two_factors", False)
    _require(isinstance(vouches, bool), "`two_factors` is true or false")
    posts = []
    for group, given in groups.items():
        post = _read_post(f"group {group}:", given)
        is_covering = given.get("sub_departments", False)
        _require(isinstance(is_covering, bool), f"group {group}: `sub_departments` is true or false")
        posts += [(str(group), post), *([(f"{group}{_BELOW}", post)] if is_covering else [])]
    return Rules(tuple(posts), vouches)


def _read_post(where: str, given: Any) -> Post:
    is_known = isinstance(given, dict) and not set(given) - {"roles", "department", "hall", "sub_departments"}
    _require(is_known, f"{where} it has `roles`, and perhaps `department`, `hall` and `sub_departments`")
    roles, department, hall = given.get("roles"), given.get("department"), given.get("hall")
    is_list = isinstance(roles, list) and roles and all(isinstance(role, str) for role in roles)
    _require(is_list, f"{where} `roles` is a list, such as [officer]")
    are_words = all(value is None or isinstance(value, str) for value in (department, hall))
    _require(are_words, f"{where} a department and a hall are words")
    never = ", ".join(set(roles) & set(EXCLUSIVE_ROLES))
    _require(not never, f"{where} the role {never} never comes from a group; use `onehall user grant`")
    post = Post(in_order(roles), department, hall)
    errors = staff_errors(post.roles, post.department, post.hall)
    wrong = [f"`{error['pointer'][1:]}` {error['value'] or ''} ({error['rule']})" for error in errors]
    _require(not wrong, f"{where} this is wrong: {', '.join(wrong)}")
    return post


def _require(is_right: object, message: str) -> None:
    if not is_right:
        raise ValueError(message)


@dataclass(frozen=True, slots=True)
class Person:
    """Somebody who is linked with the office's upstream, or has roles from there.

    - `ids`: their ids at the upstream. It is empty if they have removed the link.
    - `groups`, `given`: the groups that were last known, and the post that they gave.
    - `is_refused`: the upstream no longer accepts the token with which we ask about the person.
    - `has_token`, `check_error`: whether we have such a token, and why its last use had no result.
    - `revoked`: the roles of `given` that the account does not have, because an operator has revoked them.
    - `has_other_office`: the account has its roles from another upstream, so this one gives and takes none.
    """

    subject: str
    username: str
    name: str
    ids: tuple[str, ...] = ()
    groups: tuple[str, ...] = ()
    given: Post = _NOTHING
    is_refused: bool = False
    has_token: bool = False
    check_error: str | None = None
    revoked: tuple[str, ...] = ()
    has_other_office: bool = False

    @property
    def held(self) -> tuple[str, ...]:
        """The roles that the person has from this upstream."""
        return tuple(role for role in self.given.roles if role not in self.revoked)


@dataclass(frozen=True, slots=True)
class Change:
    """What changes for a person. `has_left` says that they are no longer in the office's list, or that their link is
    gone."""

    person: Person
    groups: tuple[str, ...]
    post: Post
    has_left: bool = False

    @property
    def revokes_roles(self) -> bool:
        return bool(self.person.held) and self.post.has_left(self.person.given)


def plan(people: Iterable[Person], members: Mapping[str, Collection[str]], rules: Rules) -> list[Change]:
    """Return what changes if the office has these `members`: their ids at the upstream, with their groups."""
    changes = []
    for person in people:
        known = [members[their_id] for their_id in person.ids if their_id in members]
        if known and person.has_other_office:
            continue
        groups = tuple(sorted({group for each in known for group in each}))
        post = rules.post_of(groups)
        if not known or (groups, post) != (person.groups, person.given):
            changes.append(Change(person, groups, post, has_left=not known))
    return changes


def are_too_many(losing: int, people: int) -> bool:
    """Return whether so many people would lose their roles at once that an operator must confirm it."""
    return losing > MAX_UNCONFIRMED_LOSSES and losing > MAX_UNCONFIRMED_SHARE * people
