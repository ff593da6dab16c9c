"""What a test has typed into the claims for one benefit, and what follows from that. It uses no code of the product."""

from dataclasses import dataclass, field


@dataclass(frozen=True)
class Human:
    name: str
    number: str | None = None
    is_dead: bool = False


def without_number(human):
    """Return somebody as a relative names them who does not know their number."""
    return Human(human.name, is_dead=human.is_dead)


@dataclass(frozen=True)
class Payment:
    person: Human
    """Whom the approval names."""
    receipt: str
    months: range | None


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
    months: range | None = None
    """Those that the officer enters, if both ends are known."""
    payments: list[Payment] = field(default_factory=list)
    paid_for: set[str] = field(default_factory=set)
    """Their names, which no two humans share."""
    ever_named: set[str] = field(default_factory=set)

    @property
    def concerned(self):
        return self.named_by_officer or self.stated

    @property
    def person(self):
        return self.concerned or self.applicant

    @property
    def people(self):
        humans = (self.applicant, self.stated, self.named_by_officer, self.in_row)
        return {human.name for human in humans if human} | self.ever_named

    @property
    def receipts(self):
        return {self.receipt, *(payment.receipt for payment in self.payments)}

    def correct(self, person, account, receipt):
        self.receipt = receipt
        self.ever_named = self.people
        self.account = account
        self.may_be_corrected = False
        if person != self.stated:
            self.stated = person
            self.named_by_officer = None

    def grant(self):
        self.state = "granted"
        self.ever_named = self.people
        self.paid_for.add((self.concerned or self.in_row or self.applicant).name)
        self.payments.append(Payment(self.person, self.receipt, self.months))


@dataclass
class Ledger:
    once_per: str | None
    counts_receipts: bool
    claims: list[Claim] = field(default_factory=list)

    def in_state(self, *states):
        return [claim for claim in self.claims if claim.state in states]

    def list_others(self, claim):
        return [other for other in self.claims if other is not claim]

    def list_paid_before(self, claim, *, is_automatic=False):
        """Return the claims that have paid the same."""
        found = []
        for other in self.list_others(claim):
            is_excused = self.excuses(claim, other) and not is_automatic
            if self.has_paid_receipt(claim, other) or (claim.person.name in other.paid_for and not is_excused):
                found.append(other)
        return found

    def has_paid_receipt(self, claim, other):
        return self.counts_receipts and any(payment.receipt == claim.receipt for payment in other.payments)

    def excuses(self, claim, other):
        if self.once_per == "invoice":
            return other.applicant == claim.applicant and not claim.person.is_dead
        if self.once_per == "period" and claim.months:
            return all(payment.months and set(payment.months).isdisjoint(claim.months) for payment in other.payments)
        return False

    def breaks_rule(self, claim):
        others = self.list_others(claim)
        if self.once_per == "invoice":
            return any(self.has_paid_receipt(claim, other) for other in others)
        if self.once_per == "person" or (self.once_per == "death" and claim.concerned):
            paid = [payment.person.number for other in others for payment in other.payments]
            return claim.person.number is not None and claim.person.number in paid
        return False

    def list_harmless(self, claim):
        """Return the claims that no warning may name."""
        harmless = []
        for other in self.list_others(claim):
            is_excused = self.excuses(claim, other) and other.state != "revoked"
            if claim.receipt not in other.receipts and (is_excused or other.people.isdisjoint(claim.people)):
                harmless.append(other)
        return harmless
