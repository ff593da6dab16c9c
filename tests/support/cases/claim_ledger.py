"""What a test has typed into the claims for one benefit, and what follows from that. It uses no code of the product."""

from dataclasses import dataclass, field


@dataclass(frozen=True)
class Human:
    name: str
    number: str | None = None
    is_dead: bool = False


@dataclass(eq=False)
class Claim:
    number: str
    applicant: Human
    """A company is one, too."""
    stated: Human | None
    """Whom the applicant has named, unless it is for themselves."""
    account: str | None
    receipt: str
    in_row: Human | None = None
    named_by_officer: Human | None = None
    typed_line: str | None = None
    issued_line: str | None = None
    state: str = "submitted"
    may_be_corrected: bool = True
    paid_for: set[Human] = field(default_factory=set)
    ever_named: set[Human | None] = field(default_factory=set)

    @property
    def concerned(self):
        return self.named_by_officer or self.stated

    @property
    def person(self):
        return self.concerned or self.applicant

    @property
    def people(self):
        return {self.applicant, self.stated, self.named_by_officer, self.in_row, *self.ever_named} - {None}

    def correct(self, person, account):
        self.ever_named = self.people
        self.account = account
        self.may_be_corrected = False
        if person != self.stated:
            self.stated = person
            self.named_by_officer = None

    def grant(self):
        self.state = "granted"
        self.ever_named = self.people
        self.paid_for.add(self.concerned or self.in_row or self.applicant)


@dataclass
class Ledger:
    pays_by_receipt: bool
    claims: list[Claim] = field(default_factory=list)

    def in_state(self, *states):
        return [claim for claim in self.claims if claim.state in states]

    def is_paid_before(self, claim):
        for earlier in self.claims:
            if earlier is claim or not earlier.paid_for:
                continue
            if self.pays_by_receipt and earlier.receipt == claim.receipt:
                return True
            is_excused = self.pays_by_receipt and earlier.applicant == claim.applicant and not claim.person.is_dead
            if claim.person in earlier.paid_for and not is_excused:
                return True
        return False

    def is_unrelated(self, claim):
        others = [other for other in self.claims if other is not claim]
        return not any(other.people & claim.people or other.receipt == claim.receipt for other in others)
