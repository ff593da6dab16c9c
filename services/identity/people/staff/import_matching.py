"""Finds the account that each row of a sheet of staff means, and user names for those who have none yet."""

from __future__ import annotations

import itertools
import re
import unicodedata
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Iterable, Sequence
from dataclasses import dataclass

from chassis.domain.name_comparison import is_same_name, name_key
from chassis.domain.responses.staff_import import StaffError
from services.identity.core.accounts.roles import LEADER, PROTECTED_ROLES, Post
from services.identity.core.identifiers.domain import EMAIL, PHONE
from services.identity.core.identifiers.vault import Vault
from services.identity.people.staff.import_validation import Person, error, is_usable, workplace

_TYPEABLE = re.compile(r"[a-z0-9][a-z0-9._-]*")
_MAX_STEM = 40
_MAX_NAMED = 10
_WORKPLACE = "workplace"


@dataclass(frozen=True, slots=True)
class Known:
    """An account with a role. `phone` and `email` are blind indexes. The roles of one that `is_external` come from an
    external login."""

    subject: str
    username: str
    name: str
    post: Post
    staff_number: str | None
    assurance: int
    is_disabled: bool
    is_invited: bool
    is_external: bool
    phone: str | None
    email: str | None

    @property
    def key(self) -> str:
        return name_key(self.name)

    @property
    def workplace(self) -> str | None:
        return workplace(self.post)

    @property
    def is_protected(self) -> bool:
        return not set(self.post.roles).isdisjoint(PROTECTED_ROLES)


class Matching:
    """`accounts` has the account of each person who has one, and `unlisted` the staff whom no row means. `newcomers`
    have neither an account nor a user name."""

    def __init__(self, people: Sequence[Person], staff: Sequence[Known], vault: Vault) -> None:
        self._vault = vault
        self._places = {place for person in people for place in (person.post.department, person.post.hall)}
        self._places |= {person.post.region for person in people if person.post.region}
        by_username = {known.username: known for known in staff}
        self.accounts = {person: by_username[person.username] for person in people if person.username in by_username}
        named = {known.subject for known in self.accounts.values()}
        self.unlisted = {each.subject: each for each in staff if each.subject not in named and not each.is_protected}
        self.errors: list[StaffError] = []
        self.newcomers = [person for person in people if not person.username]
        # the strongest evidence first, for all rows, so that a namesake does not take somebody's account
        for kind in ("staff_number", PHONE, EMAIL, _WORKPLACE):
            self._match("key", kind)
        self._match("key", "key", self._has_moved)
        # a name was corrected. If the account is in use, it may as well be a successor who got the number
        self._match(_WORKPLACE, "staff_number", needs_invited=True)
        self._match(_WORKPLACE, PHONE, lambda _, known: known.is_invited)

    def differs(self, kind: str, person: Person, known: Known) -> bool:
        """Return whether the row has a staff number, phone number or email address that the account does not have."""
        return getattr(person, kind) is not None and getattr(known, kind) not in self._spellings(person, kind)

    def _spellings(self, person: Person, kind: str) -> list[str | None]:
        """Return the values that an account with the same `kind` as the row may have."""
        if kind == _WORKPLACE:
            return [workplace(person.post)]
        if (value := getattr(person, kind)) is None:
            return []
        return [index.hex() for index in self._vault.indexes(kind, value)] if kind in (PHONE, EMAIL) else [value]

    def _has_moved(self, person: Person, known: Known) -> bool:
        """A sheet that has the previous workplace, but not the person there, has moved them. One that lacks it may be
        another department's own list."""
        is_other = any(getattr(known, kind) and self.differs(kind, person, known) for kind in (PHONE, EMAIL))
        keeps_workplace = person.keeps and (LEADER in person.post.roles) == (LEADER in known.post.roles)
        is_covered = workplace(known.post) in self._places or (keeps_workplace and workplace(person.post) is None)
        return bool(is_covered) and not is_other and not known.is_disabled

    def _match(
        self, one: str, two: str, rule: Callable[[Person, Known], bool] | None = None, *, needs_invited: bool = False
    ) -> None:
        """Give newcomers the unlisted account that has the same two attributes, if the `rule` agrees."""
        if not self.newcomers or not self.unlisted:
            return
        candidates = defaultdict(list)
        for known in self.unlisted.values():
            candidates[getattr(known, one), getattr(known, two)].append(known)
        found: dict[Person, list[Known]] = {}
        for person in self.newcomers:
            keys = itertools.product(self._spellings(person, one), self._spellings(person, two))
            alike = (known for key in keys for known in candidates.get(key, ()) if not _has_other_number(person, known))
            if one == "key":
                alike = (known for known in alike if is_same_name(person.name, known.name))
            if fitting := list(
                itertools.islice((each for each in alike if not rule or rule(person, each)), _MAX_NAMED)
            ):
                found[person] = fitting
        claims = Counter(known.subject for fitting in found.values() for known in fitting)
        for person, (known, *others) in found.items():
            if others or claims[known.subject] > 1 or (needs_invited and not known.is_invited):
                usernames = ", ".join(sorted(each.username for each in (known, *others)))
                self.errors.append(error(person.row, "username", "ambiguous", usernames=usernames))
            else:
                self.accounts[person] = self.unlisted.pop(known.subject)
        self.newcomers = [person for person in self.newcomers if person not in found]


def _has_other_number(person: Person, known: Known) -> bool:
    return None not in (person.staff_number, known.staff_number) and person.staff_number != known.staff_number


def wished_usernames(person: Person) -> list[str]:
    """Return the user names that a person may get, the best first: their staff number, and their name in pinyin."""
    # imported here, because the dictionaries take memory, and most processes never import a sheet
    from chassis.util.chinese_scripts import name_in_pinyin

    spoken = unicodedata.normalize("NFKD", name_in_pinyin(person.name[:_MAX_STEM])).casefold()
    stem = re.sub("[^a-z]", "", spoken)[:_MAX_STEM] or "staff"
    number = person.staff_number
    return [number, stem] if number and _TYPEABLE.fullmatch(number) and is_usable(number, person) else [stem]


def choose_usernames(wishes: Iterable[Sequence[str]], taken: Collection[str]) -> list[str]:
    """Give each their first wish that is free, or else the last with a number: `zhangwei`, `zhangwei2`."""
    used, chosen = set(taken), []
    counters: dict[str, itertools.count[int]] = defaultdict(lambda: itertools.count(2))
    for wished in wishes:
        numbered = (f"{wished[-1]}{number}" for number in counters[wished[-1]])
        chosen.append(next(name for name in itertools.chain(wished, numbered) if name not in used))
        used.add(chosen[-1])
    return chosen
