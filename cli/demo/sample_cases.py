"""Generates a year of sample cases for `onehall demo year`. In its last month two things go wrong: a step takes nine
days, and a photo is never accepted.

The commands of `cases` do everything, in the order in which it would have happened. So the data is stored like that of
real cases, but with times in the past.
"""

from __future__ import annotations

import heapq
import io
import uuid
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from functools import cache
from hashlib import sha256
from itertools import count
from typing import Any, Final

from PIL import Image, ImageDraw, ImageFilter
from sqlalchemy import text

from chassis.domain.working_days import WEEKDAYS, add_days, start_of
from chassis.messaging import event_history
from onehall.contracts.actors import Actor
from onehall.contracts.correction_reasons import UNREADABLE
from services.cases.casework import case_actions
from services.cases.core.transaction import Transaction
from services.cases.documents.attachments import domain, store
from services.cases.documents.attachments.domain import Attachment
from services.cases.filing import application_checks, submission
from services.cases.filing.application_payload import Application

MONTHS: Final = 13
"""A year, and before it the month with which its last one is compared."""
ORDINARY: Final = 6
SLOW: Final = {0: 14, 1: 4, 12: 2}
UNREADABLE_PHOTOS: Final = {0: 13, 1: 3, 12: 1}
"""How many cases go wrong. The keys say how many months before the last one they are filed."""

DEPARTMENT: Final = "civil-affairs"
PERMIT, CARD = "residence-permit", "elderly-card"
SLOW_DAYS: Final = 9
PHOTO: Final = "photo"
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
class Person:
    """An invented person and their account."""

    account: str
    name: str
    id_number: str

    @property
    def actor(self) -> Actor:
        return Actor(self.account, "web", acr=2)


@dataclass(frozen=True, slots=True)
class Staff:
    """Who works on the invented cases."""

    clerk: Actor
    officer: Actor


class Year:
    """The cases of a year. `last` is the first day of its last month, in which things go wrong."""

    def __init__(
        self, tx: Transaction, people: Sequence[Person], staff: Staff, last: date, save_file: SaveFile
    ) -> None:
        self._tx = tx
        self._staff = staff
        self._last = last
        self._save_file = save_file
        self._numbers: list[str] = []
        # nobody applies for the same thing twice
        self._people = {item: iter(people) for item in (PERMIT, CARD)}

    def play(self) -> list[str]:
        """Let everything happen in its order, and return the numbers of the cases."""
        tie_breaker = count()
        stories = [story for ago in reversed(range(MONTHS)) for story in self._month(ago)]
        coming = [(next(story), next(tie_breaker), story) for story in stories]
        heapq.heapify(coming)
        while coming:
            _, _, story = heapq.heappop(coming)
            if (then := next(story, None)) is not None:
                heapq.heappush(coming, (then, next(tie_breaker), story))
        self._date_events()
        return self._numbers

    def _month(self, ago: int) -> Iterator[Story]:
        month = event_history.after(self._last, -ago)
        for n in range(ORDINARY):
            yield self._approved((PERMIT, CARD)[n % 2], add_days(WEEKDAYS, month, n), 1)
        for n in range(SLOW.get(ago, 0)):
            yield self._approved(PERMIT, add_days(WEEKDAYS, month, n % 10), SLOW_DAYS)
        for n in range(UNREADABLE_PHOTOS.get(ago, 0)):
            yield self._withdrawn(add_days(WEEKDAYS, month, n % 10))

    def _approved(self, item: str, day: date, days: int) -> Story:
        """Somebody applies online and shows the originals at a counter. After some days the application is approved."""
        yield _at(day, 9)
        number = self._file(item, next(self._people[item]), _at(day, 9))
        yield _at(day, 14)
        documents = self._tx.catalogue.get(item).description["documents"]
        seen = [each["code"] for each in documents if each["required"] and each["source"] == "applicant"]
        self._act(self._staff.clerk, _at(day, 14), number, "accept", details={"seen": seen})
        decided_on = day + timedelta(days=days)
        yield _at(decided_on, 16)
        self._act(self._staff.officer, _at(decided_on, 16), number, "approve")
        fetched_on = add_days(WEEKDAYS, decided_on, 2)
        yield _at(fetched_on, 15)
        self._act(self._staff.clerk, _at(fetched_on, 15), number, "deliver", details={"way": "counter"})

    def _withdrawn(self, day: date) -> Story:
        """Somebody sends a photo that nobody can recognise. They are asked for another one, and withdraw."""
        yield _at(day, 10)
        person = next(self._people[CARD])
        number = self._file(CARD, person, _at(day, 10))
        self._hand_in_photo(number, person, _at(day, 10))
        asked_on = add_days(WEEKDAYS, day, 1)
        yield _at(asked_on, 11)
        missing = [{"document": PHOTO, "reason": UNREADABLE}]
        self._act(self._staff.officer, _at(asked_on, 11), number, "request_correction", details={"missing": missing})
        withdrawn_on = add_days(WEEKDAYS, asked_on, 3)
        yield _at(withdrawn_on, 20)
        self._act(person.actor, _at(withdrawn_on, 20), number, "withdraw")

    def _file(self, item: str, person: Person, at: datetime) -> str:
        tx = replace(self._tx, actor=person.actor, now=at)
        example = tx.catalogue.get(item).description["example"]
        known = {"full_name": person.name, "id_number": person.id_number, "birth_date": _born(person.id_number)}
        form = example | {name: answer for name, answer in known.items() if name in example}
        filing = application_checks.prepare_filing(tx.catalogue, person.actor, Application(item, form), tx.places)
        number = str(submission.submit_case(tx, filing)["number"])
        self._numbers.append(number)
        return number

    def _act(self, actor: Actor, at: datetime, number: str, action: str, **kwargs: Any) -> None:
        case_actions.act_on_case(replace(self._tx, actor=actor, now=at), number, action, **kwargs)

    def _hand_in_photo(self, number: str, person: Person, at: datetime) -> None:
        picture = _blurred()
        file = Attachment(
            id=str(uuid.uuid4()),
            applicant=person.account,
            draft=None,
            number=number,
            document=PHOTO,
            name="photo.jpg",
            length=len(picture),
            received=len(picture),
            parts=((_PART, len(picture)),),
            status=domain.CLEAN,
            fault=None,
            media_type="image/jpeg",
            sha256=sha256(picture).hexdigest(),
            channel=person.actor.channel,
            created_at=at,
            expires_at=at,
        )
        store.insert(self._tx.session, self._tx.ciphers.files, file)
        self._save_file(file.id, _PART, picture)

    def _date_events(self) -> None:
        """Move the times of the invented events into the past, since the statistics count events by their time."""
        session = self._tx.session
        for month in event_history.months(event_history.after(self._last, 1 - MONTHS), self._last):
            if not session.execute(_HAS_TABLE, {"name": event_history.partition(month)}).scalar_one():
                for statement in event_history.make_partition(month):
                    session.execute(text(statement))
        session.execute(_DATE_EVENTS, {"numbers": self._numbers})


def _at(day: date, hour: int) -> datetime:
    return start_of(day) + timedelta(hours=hour)


def _born(id_number: str) -> str:
    return date.fromisoformat(id_number[6:14]).isoformat()


@cache
def _blurred() -> bytes:
    """Return a photo on which nobody can be recognised."""
    picture = Image.new("RGB", (358, 441), "#c9d6df")
    drawing = ImageDraw.Draw(picture)
    drawing.ellipse((60, 330, 298, 600), fill="#44525e")
    drawing.ellipse((104, 90, 254, 300), fill="#d9b79a")
    file = io.BytesIO()
    picture.filter(ImageFilter.GaussianBlur(30)).save(file, "JPEG", quality=80)
    return file.getvalue()
