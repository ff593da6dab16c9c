"""The procedure of a service item, read from its description: steps, who does them, and which actions they allow."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from typing import Any, Final

from chassis.domain.working_days import WORKING
from onehall.contracts.questions import Condition
from services.cases.rules.workflow import states
from services.cases.rules.workflow.extension_terms import UNKNOWN_TERMS, ExtensionTerms
from services.cases.rules.workflow.states import ACCEPTED, CLERK, OFFICER, PROVISIONALLY_ACCEPTED, SUBMITTED, SUSPENDED

CALENDAR: Final = "calendar"

_APPLICANT: Final = "applicant"
_PLATFORM: Final = "platform"
_DIRECT: Final = 2
"""The length of a path from the start to a step that follows it directly."""

_CONFIRMABLE: Final = (SUBMITTED, ACCEPTED, PROVISIONALLY_ACCEPTED)
"""The statuses in which a step of the applicant can be confirmed."""


@dataclass(frozen=True, slots=True)
class Step:
    """One step.

    `actions` is None if the item names none; `delegates` are the departments to which it can be delegated.
    `form` is the JSON Schema of what staff record in it. `needed_if` tests the application, and `not_passed_if` the
    record.
    """

    code: str
    role: str
    department: str | None = None
    days: int | None = None
    next: tuple[str, ...] = ()
    actions: frozenset[str] | None = None
    delegates: tuple[str, ...] = ()
    min_days: int | None = None
    another_officer: bool = False
    form: dict[str, Any] | None = field(default=None, compare=False)
    takes_files: bool = False
    needs_files: bool = False
    in_person: bool = False
    needed_if: Condition | None = field(default=None, compare=False)
    not_passed_if: Condition | None = field(default=None, compare=False)

    @property
    def has_record(self) -> bool:
        return self.form is not None or self.takes_files

    def lists(self, action: str) -> bool:
        return self.actions is None or action in self.actions

    @property
    def is_staffs(self) -> bool:
        return self.role in states.STAFF


@dataclass(frozen=True)
class Procedure:
    """The procedure of an item. The first step is its start. Time limits are in `unit`; limits that the item lacks
    are None."""

    department: str
    steps: Mapping[str, Step]
    unit: str = WORKING
    promised_days: int | None = None
    statutory_days: int | None = None
    provisional_days: int | None = None
    documents: frozenset[str] = frozenset()
    may_follow: frozenset[str] = frozenset()
    fields: frozenset[str] = frozenset()
    delivery: tuple[str, ...] = states.DELIVERY_METHODS
    skipped: frozenset[str] = frozenset()
    """The steps that the answers of one case do not call for (`step_conditions.resolve`)."""
    extension_terms: ExtensionTerms = UNKNOWN_TERMS
    """They follow the published item, and are only looked up for an extension (`Handler.adapt_procedure`)."""

    @classmethod
    def of(cls, item: Mapping[str, Any]) -> Procedure:
        """Read the procedure from the full description, in the version under which the case was filed."""
        documents = item.get("documents", ())
        provisional = item.get("provisional_acceptance", {})
        result = item.get("result", {})
        is_open = bool(provisional.get("open"))
        return cls(
            department=item["department"],
            steps={step["code"]: _step(step) for step in item.get("steps", ())} or dict(STANDARD_STEPS),
            unit=item.get("day_unit", WORKING),
            promised_days=item.get("promised_days"),
            statutory_days=item.get("statutory_days"),
            provisional_days=provisional.get("days") if is_open else None,
            documents=frozenset(each["code"] for each in documents),
            may_follow=frozenset(each["code"] for each in documents if each.get("may_follow")),
            fields=frozenset(item.get("form", {}).get("properties", ())),
            delivery=tuple(result.get("delivery") or _delivery_methods(result)),
        )

    def at(self, department: str) -> Procedure:
        """Return the procedure for a case that was transferred to another competent department."""
        return self if department == self.department else replace(self, department=department)

    @cached_property
    def has_step_rules(self) -> bool:
        return any(step.has_record or step.min_days or step.another_officer for step in self.steps.values())

    @cached_property
    def has_conditions(self) -> bool:
        return any(step.needed_if for step in self.steps.values())

    @property
    def line(self) -> list[Step]:
        """The steps after the acceptance in their order, also skipped ones. It is empty if they branch or loop."""
        whole = replace(self, skipped=frozenset())
        steps = [self.acceptance]
        while following := whole.onward(steps[-1]):
            if len(following) > 1 or following[0] in steps:
                return []
            steps += following
        return steps[1:]

    @cached_property
    def _opening(self) -> list[Step]:
        """The shortest path from the start to the first step of staff. Without such a step, it is only the start."""
        start = next(iter(self.steps.values()))
        paths, seen = [[start]], {start.code}
        for path in paths:
            if path[-1].is_staffs and (path[-1].next or len(path) <= _DIRECT):
                return path
            following = [code for code in path[-1].next if code not in seen]
            seen.update(following)
            paths += [[*path, self.steps[code]] for code in following]
        return [start]

    @property
    def acceptance(self) -> Step:
        """The first step of staff, in which a case is accepted or not."""
        return self._opening[-1]

    @property
    def first(self) -> Step:
        """The step of a case that was just filed: the acceptance, or a step of the applicant before it."""
        return self._first_of(self._opening)

    def get_day_unit(self, step: str) -> str:
        """Return what the `days` of the step with this code count. Those of the acceptance are always working days."""
        return WORKING if step == self.acceptance.code else self.unit

    def precedes_acceptance(self, step: Step) -> bool:
        return step in self._opening[:-1]

    def _first_of(self, path: Sequence[Step]) -> Step:
        return next((step for step in path if self.waits(step)), path[-1])

    @cached_property
    def after_acceptance(self) -> Step:
        """The step for accepted cases. If no other step needs work, it is the same as `acceptance`."""
        return self.usual_after(self.acceptance) or self.acceptance

    @cached_property
    def in_progress(self) -> Step:
        """The first step of staff after the acceptance.

        It is the step of accepted cases that have none of their own: those imported from a legacy system, and those
        that are stored in the step of the acceptance. They are not sent back to their applicants.
        """
        step = self.after_acceptance
        for _ in self.steps:
            if not self.waits(step):
                break
            step = self.usual_after(step) or self.acceptance
        return step

    def waits(self, step: Step) -> bool:
        """Return whether a case waits in this step until the applicant has done it.

        The application itself, an end and a correction are no such steps. A correction only leads back, to the
        acceptance or to the step that asked for it, and `request_correction` replaces it.
        """
        if step.role != _APPLICANT or not step.next:
            return False
        opening = [each.code for each in self._opening]
        if step.code in opening:
            return step.code != opening[0]
        after = {code for code in step.next if self.steps[code].next}
        before = {each.code for each in self.steps.values() if step.code in each.next}
        leads_back = after <= {*opening} or before <= after <= {*opening, *before}
        return not (after and leads_back)

    def awaited(self, code: str | None, status: str) -> Step | None:
        """Return the step that the applicant of a case in this step and status has to confirm now, or None."""
        step = self.step(code, status)
        return step if status in _CONFIRMABLE and self.waits(step) else None

    def awaited_later(self, code: str | None, status: str) -> Step | None:
        """Return the applicant's next step on the usual way of an accepted case, or None."""
        if status not in (ACCEPTED, PROVISIONALLY_ACCEPTED, SUSPENDED):
            return None
        step: Step | None = self.step(code, status)
        for _ in self.steps:
            step = self.usual_after(step) if step else None
            if step is None or self.waits(step):
                return step
        return None

    def onward(self, step: Step) -> list[Step]:
        """Return the steps in which a case can be after this one.

        End steps are left out, because they need no work and only a decision leads there. But if only they follow a
        step of the applicant, the case needs one in which an officer decides it.
        """
        opening = self._opening
        if step in opening[:-1]:
            return [self._first_of(opening[opening.index(step) + 1 :])]
        found = self._needing_work(step, {each.code for each in opening})
        if found or not self.waits(step):
            return found
        following = [self.steps[code] for code in step.next]
        return [next((each for each in following if each.role == _PLATFORM), following[0])]

    def usual_after(self, step: Step) -> Step | None:
        """Return the step that follows if nobody chooses one. If steps of staff and of the applicant can follow, those
        of the applicant are optional."""
        return min(self.onward(step), key=self.waits, default=None)

    def _needing_work(self, step: Step, seen: set[str]) -> list[Step]:
        found = []
        for each in (self.steps[code] for code in step.next if code not in seen):
            seen.add(each.code)
            if each.code in self.skipped:
                found += self._needing_work(each, seen)
            elif (each.is_staffs and each.next) or self.waits(each):
                found.append(each)
            elif each.role == _PLATFORM and self._precedes_decision(each):
                found += self._needing_work(each, seen)
        return found

    def _precedes_decision(self, step: Step) -> bool:
        """Return whether an officer still has to decide after this step of the platform. It is then an automatic check,
        and does not issue the result."""
        seen, later = {each.code for each in self._opening}, [step]
        for each in later:
            if each.role == OFFICER and (len(each.next) > 1 or "approve" in (each.actions or ())):
                return True
            later += [self.steps[code] for code in each.next if code not in seen]
            seen.update(each.next)
        return False

    def step(self, code: str | None, status: str) -> Step:
        """Return the current step of a case. If it has none that fits its status, the step follows from the status."""
        step, opening = self.steps.get(code or ""), self._opening
        if status in (SUBMITTED, states.NOT_ACCEPTED):
            return opening[-1] if step is None or step is opening[0] else step
        is_accepted = status in (ACCEPTED, PROVISIONALLY_ACCEPTED, SUSPENDED)
        return self.in_progress if step is None or (is_accepted and step in opening) else step

    def department_of(self, step: Step) -> str:
        return step.department or self.department

    def decides(self, step: Step) -> bool:
        """Return whether the procedure itself has a decision in this step."""
        return self.can_grant(step) or any(not self.steps[code].next for code in step.next)

    def can_grant(self, step: Step) -> bool:
        """Return whether a case can be approved in this step.

        It can if no step that needs work follows, or if the platform continues, for example by issuing the result.
        """
        steps = (step, *(self.steps[code] for code in step.next))
        issues = any(each.role == _PLATFORM and not self._precedes_decision(each) for each in steps)
        return issues or not self.onward(step)


def _step(step: Mapping[str, Any]) -> Step:
    actions = step.get("actions")
    return Step(
        code=step["code"],
        role=step["role"],
        department=step.get("department"),
        days=step.get("days"),
        next=tuple(step.get("next", ())),
        actions=None if actions is None else frozenset(actions),
        delegates=tuple(step.get("delegates", ())),
        min_days=step.get("min_days"),
        another_officer=step.get("another_officer", False),
        form=step.get("form"),
        in_person=step.get("in_person", False),
        takes_files="files" in step,
        needs_files="files" in step and not step["files"].get("optional"),
        needed_if=Condition.of_entry(step) or None,
        not_passed_if=Condition.of_entry(step.get("not_passed", {})) or None,
    )


def _delivery_methods(result: Mapping[str, Any]) -> tuple[str, ...]:
    return states.DELIVERY_METHODS if result.get("electronic", True) else ("counter", "post")


STANDARD_STEPS: Final = {
    "apply": Step("apply", _APPLICANT, next=("accept",)),
    "accept": Step("accept", CLERK, next=("correct", "decide")),
    "correct": Step("correct", _APPLICANT, next=("accept",)),
    "decide": Step("decide", OFFICER, next=("issue", "refuse")),
    "issue": Step("issue", _PLATFORM),
    "refuse": Step("refuse", OFFICER),
}
"""The steps of items that define none themselves."""


def standard(department: str) -> Procedure:
    return Procedure(department=department, steps=STANDARD_STEPS)
