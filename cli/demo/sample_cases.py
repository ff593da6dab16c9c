"""Files and handles the sample cases of `onehall demo year`. `sample_stories` says what happens to them.

The commands of `cases` do everything, in the order in which it would have happened. So the data is stored like that of
real cases, but with times in the past.
"""

from __future__ import annotations

import heapq
import uuid
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from functools import cache
from hashlib import sha256
from itertools import count
from typing import Final

from sqlalchemy import text

from chassis.db.job_scheduler import Due
from chassis.domain.working_days import day_of
from chassis.messaging import event_history
from cli.demo.sample_applications import (
    PHOTO,
    Person,
    draw_specimen,
    fill_in,
    fill_in_draft,
    fill_in_granted,
    fill_in_particulars,
)
from gateway.printing.specimens import draw_portrait
from onehall.contracts.actors import Actor
from services.cases.casework import case_actions
from services.cases.casework.case_file import get_result_draft
from services.cases.casework.rating_event_handler import enter_rating
from services.cases.catalogue.in_memory import ServiceItem
from services.cases.core.handling import deadline_timers
from services.cases.core.locking_and_history import lock_with_clock
from services.cases.core.store import save_change
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain, store
from services.cases.documents.attachments.domain import Attachment
from services.cases.documents.results.photos import photo_errors
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application
from services.cases.filing.drafts import commands as drafts
from services.cases.rules.workflow import call_tasks, states, undelivered_request_hold
from services.cases.rules.workflow.case import Change
from services.cases.rules.workflow.permissions import ANY_VERSION

DEPARTMENT: Final = "civil-affairs"
REGION: Final = "511602"
_PART: Final = "000000000000-0000000000000000"

# the relay has not published these events yet, since the transaction that adds them is still open
_DATE_EVENTS: Final = text(
    """
    UPDATE outbox SET created_at = h.at, body = CAST(jsonb_set(CAST(body AS jsonb), '{time}', to_jsonb(h.at)) AS text)
    FROM case_history AS h
    WHERE h.number = subject AND h.sequence = outbox.sequence AND subject = ANY (CAST(:numbers AS text[]))
    """
)
_HAS_TABLE: Final = text("SELECT to_regclass(:name) IS NOT NULL")

SaveFile = Callable[[str, str, bytes], None]
"""Stores the bytes of a file: its id, the name of the part, and the content."""
Story = Iterator[datetime]
"""What happens to one case. Each value is the time of what happens next."""


@dataclass(frozen=True, slots=True)
class Request:
    """What somebody applies for. They lack the `forgotten` documents. `child` is the given name of the child for whom
    they apply."""

    item: str
    channel: str
    forgotten: Sequence[str] = ()
    remark: str | None = None
    child: str | None = None
    bank_card: str | None = None


@dataclass(frozen=True, slots=True)
class Staff:
    """Who works on the invented cases. `officers` has one for each department."""

    clerk: Actor
    officers: Mapping[str, Actor]


@dataclass(frozen=True, slots=True)
class SampleCase:
    """`documents` are those that the applicant shows at a counter."""

    number: str
    item: ServiceItem
    person: Person
    officer: Actor
    documents: list[str]


class Casework:
    """What the people in a story can do. They do it at the time that the story has yielded last."""

    def __init__(self, tx: Transaction, people: Sequence[Person], staff: Staff, save_file: SaveFile) -> None:
        self.staff = staff
        self.calendar = tx.calendars.of(REGION)
        self._catalogue = tx.catalogue
        self._tx = tx
        self._people = list(people)
        self._save_file = save_file
        self._numbers: list[str] = []
        self._applications: set[tuple[Person, str]] = set()

    def play(self, stories: Iterable[Story]) -> list[str]:
        """Let everything happen in its order, and return the numbers of the cases."""
        tie_breaker = count()
        coming = [(next(story), next(tie_breaker), story) for story in stories]
        heapq.heapify(coming)
        start = coming[0][0]
        while coming:
            now, _, story = heapq.heappop(coming)
            self._tx = replace(self._tx, now=now)
            if (then := next(story, None)) is not None:
                heapq.heappush(coming, (then, next(tie_breaker), story))
        self._date_events(start)
        return self._numbers

    def can_file(self, code: str) -> bool:
        return code in self._catalogue and self._catalogue.get(code).is_online

    def file(self, code: str, channel: str, forgotten: Sequence[str] = ()) -> SampleCase:
        """File without uploads. The applicant shows the documents at a counter, now or later."""
        return self._file(Request(code, channel, forgotten), self._choose_applicant(code), draft=None)

    def file_with_specimens(self, request: Request) -> SampleCase:
        person = self._choose_applicant(request.item)
        item = self._catalogue.get(request.item)
        draft = str(uuid.uuid4())
        drafts.save_draft(self._as_applicant(person, request.channel), draft, item.code, {}, base=0)
        answers = fill_in(item, person)
        for document in _list_documents(item, request):
            self._upload(person, request.channel, document, draw_specimen(item, document, person, answers), draft=draft)
        return self._file(request, person, draft)

    def _file(self, request: Request, person: Person, draft: str | None) -> SampleCase:
        tx = self._as_applicant(person, request.channel)
        item = self._catalogue.get(request.item)
        documents = _list_documents(item, request)
        answers = fill_in(item, person)
        if request.remark:
            answers["remark"] = request.remark
        application = Application(
            item.code,
            answers,
            idempotency_key=draft,
            seen=documents if request.channel == "hall" else (),
            confirmations=[form.code for form in item.online_forms] or None,
            for_whom=_say_for_whom(request, person),
        )
        filing = application_checks.prepare_filing(self._catalogue, tx.actor, application, tx.places)
        number = submission.submit_case(tx, filing)["number"]
        self._numbers.append(number)
        return SampleCase(number, item, person, self.staff.officers[item.department], documents)

    def _as_applicant(self, person: Person, channel: str) -> Transaction:
        actor = person.on(channel)
        if channel == "hall":
            actor = replace(actor, act=self.staff.clerk.subject, hall=self.staff.clerk.hall)
        return replace(self._tx, actor=actor, account=person.describe_account(self._tx.now))

    def _choose_applicant(self, item: str) -> Person:
        """People take turns, and nobody applies for the same thing twice."""
        person = next(person for person in self._people if (person, item) not in self._applications)
        self._applications.add((person, item))
        self._people.remove(person)
        self._people.append(person)
        return person

    def act(self, actor: Actor, case: SampleCase, action: str, note: str | None = None, **details: object) -> None:
        if actor == self.staff.clerk:
            # the one sample clerk stands for the counters of all counties
            actor = replace(actor, region=case.item.region)
        tx = replace(self._tx, actor=actor)
        case_actions.act_on_case(tx, case.number, action, note=note, details=details, versions=ANY_VERSION)

    def approve(self, case: SampleCase) -> None:
        """The officer enters what the result needs. An applicant without uploads has their photo taken first."""
        tx = replace(self._tx, actor=case.officer)
        locked, _ = lock_with_clock(tx.session, case.number)
        if photo_errors(tx, locked, case.item):
            self._upload(case.person, "hall", PHOTO, _draw_photo(), number=case.number)
        self.act(case.officer, case, "approve", granted=fill_in_granted(case.item, case.person))

    def approve_draft(self, case: SampleCase) -> None:
        """The officer reads the draft of the result with its notes, and answers what it asks."""
        draft = get_result_draft(replace(self._tx, actor=case.officer), case.number)
        granted = fill_in_particulars(draft)
        self.act(case.officer, case, "approve", result=fill_in_draft(draft), granted=granted, confirmed=draft["notes"])

    def inform(self, case: SampleCase) -> None:
        """Save that the applicant knows of the decision or the request. Invented people never read their inbox, so
        staff would otherwise be asked to phone them."""
        before, _ = lock_with_clock(self._tx.session, case.number)
        if before.status in states.AWAITING:
            after = replace(before, reach=undelivered_request_hold.INFORMED)
        else:
            after = replace(before, call_task=call_tasks.DONE)
        save_change(self._tx, Change(after, (), case.officer, before=before))

    def run_clock(self, case: SampleCase) -> None:
        """Do what the platform's timer would have done by now."""
        _, data = lock_with_clock(self._tx.session, case.number)
        due = Due(key=case.number, due_at=self._tx.now, data=data or {})
        deadline_timers.pass_time(self._tx, due)

    def rate(self, case: SampleCase, score: int, channel: str) -> None:
        """Enter a rating into the history, where its event would date it today. `sample_ratings` then gives it."""
        locked, _ = lock_with_clock(self._tx.session, case.number)
        enter_rating(self._tx, locked, score, channel)

    def hand_in_blurred_photo(self, case: SampleCase, channel: str) -> None:
        self._upload(case.person, channel, PHOTO, _draw_blurred_photo(), number=case.number)

    def _upload(
        self,
        person: Person,
        channel: str,
        document: str,
        picture: bytes,
        *,
        draft: str | None = None,
        number: str | None = None,
    ) -> None:
        file = Attachment(
            id=str(uuid.uuid4()),
            applicant=person.account,
            draft=draft,
            number=number,
            document=document,
            name="specimen.jpg",
            length=len(picture),
            received=len(picture),
            parts=((_PART, len(picture)),),
            status=domain.CLEAN,
            fault=None,
            media_type="image/jpeg",
            sha256=sha256(picture).hexdigest(),
            channel=channel,
            created_at=self._tx.now,
            expires_at=self._tx.now,
        )
        store.insert(self._tx.session, self._tx.ciphers.files, file)
        self._save_file(file.id, _PART, picture)

    def _date_events(self, start: datetime) -> None:
        """Move the times of the invented events into the past, since the statistics count events by their time."""
        session = self._tx.session
        for month in event_history.months(day_of(start), day_of(self._tx.now)):
            if not session.execute(_HAS_TABLE, {"name": event_history.partition(month)}).scalar_one():
                for statement in event_history.make_partition(month):
                    session.execute(text(statement))
        session.execute(_DATE_EVENTS, {"numbers": self._numbers})


def _list_documents(item: ServiceItem, request: Request) -> list[str]:
    """Return what the applicant hands in. They are spared their own ID card, and forms that are filled in online."""
    documents = []
    for document in item.documents:
        is_spared = document.is_own_id or document in item.online_forms
        is_asked = document.is_required and document.source == "applicant" and not is_spared
        if is_asked and document.code not in request.forgotten:
            documents.append(document.code)
    return documents


def _say_for_whom(request: Request, person: Person) -> dict[str, object]:
    answer: dict[str, object] = {"relation": "self"}
    if request.child:
        answer = {"relation": "child", "person": {"name": person.name[0] + request.child}}
    if request.bank_card:
        answer["account"] = {"number": request.bank_card, "holder": person.name}
    return answer


@cache
def _draw_photo() -> bytes:
    return draw_portrait()


@cache
def _draw_blurred_photo() -> bytes:
    return draw_portrait(blur=30)
