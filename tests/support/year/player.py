"""Takes a generated year through the entrypoints of `cases` and `rating`, in the order of time.

Only the clock and the broker are replaced: events get their positions here, and are handed to `rating`.
"""

import uuid
from dataclasses import asdict, replace
from datetime import UTC, date, datetime, time, timedelta
from functools import partial

from sqlalchemy import text

from chassis.domain.city_replica import COPY, CityCopy
from chassis.messaging import event_history
from chassis.runtime.event_handlers import CATCH_ALL_HANDLER, OnEvent, handle_batch
from chassis.util import clock
from onehall.contracts.action_warnings import DEEMED_ACCEPTED
from onehall.contracts.actors import REPORT_SCOPE, SYSTEM, Actor
from onehall.contracts.city import empty_directory
from onehall.contracts.envelope import Envelope
from services.cases.catalogue.source import publishing
from services.cases.catalogue.subject_question import SUBJECT
from services.cases.core.handling.deadline_timers import CLOCK
from services.rating.service import RatingService
from tests.support.cases.driver import LiveDriver
from tests.support.cases.offers import AMOUNT, AT_COUNTER, Person
from tests.support.rating.transactions import rating_transaction
from tests.support.year import record

OPERATOR = Actor("olga", "web", roles=("operator",))
SITE = Actor("tax-site", "tax-site", scopes=(REPORT_SCOPE,), department=record.ON_OTHER_SITE.department)
START = datetime(2024, 12, 20, tzinfo=record.CHINA)

_HANDLERS = {
    event: name
    for name in dir(RatingService)
    for entrypoint in getattr(getattr(RatingService, name), "nameko_entrypoints", ())
    if isinstance(entrypoint, OnEvent)
    for event in entrypoint.types
}
_PUBLISH = text(
    """
    UPDATE outbox SET position = id, created_at = CAST(CAST(body AS jsonb) ->> 'time' AS timestamptz)
    WHERE position IS NULL RETURNING position, body
    """
)


def officer(department, name="otto"):
    return Actor(f"{name}-{department}", "web", roles=("officer", "supervisor", "editor"), department=department)


class Player:
    """`patch` is a `MonkeyPatch`, which gives this process its clock and its copy of the city back."""

    def __init__(self, year, cases_database, rating_database, patch, smallest_count):
        self.year = year
        self.now = START
        for name, value in asdict(CityCopy()).items():
            patch.setattr(COPY, name, value)
        self.cases = LiveDriver(cases_database).given(versions="*")
        self.rating_database = rating_database
        settings = {"figures_smallest_count": smallest_count, "reviewing_department": record.REVIEWER}
        self.rating_settings = rating_transaction(None, **settings).settings
        # at the real time, because the examples of the shipped services have days that come after this year
        self._found_city()
        patch.setattr(clock, "now", lambda: self.now.astimezone(UTC))

    def rating(self, actor=SYSTEM):
        service = RatingService()
        service.database, service.settings, service.caller = self.rating_database, self.rating_settings, actor
        return service

    def play(self):
        moments = [(handover.at, partial(self._hand_over, handover)) for handover in self.year.handovers]
        moments += [(night, self._pass_night) for night in self.year.nights]
        for case in self.year.cases:
            moments += _PlayedCase(self, case).list_moments()
        moments += [(case.approved_at, partial(self._report, case)) for case in self.year.external_cases]
        # a night leaves the encounters of the last minutes to the next one
        moments.append((record.LAST_NIGHT - timedelta(minutes=30), self.relay))
        moments.append((record.TODAY, self._count))
        for at, happen in sorted(moments, key=lambda moment: moment[0]):
            self._pass_time(at)
            happen()

    def relay(self):
        with self.cases.database.transaction() as session:
            envelopes = [Envelope.from_json(body) for _, body in sorted(map(tuple, session.execute(_PUBLISH)))]
        handle_batch(self.rating(), [(_HANDLERS.get(event.type, CATCH_ALL_HANDLER), event) for event in envelopes])

    def _found_city(self):
        for month in event_history.months(date(2024, 12, 1), date(2025, 12, 1)):
            for statement in event_history.make_partition(month):
                self.cases.sql(statement.replace(":", r"\:"))
        with self.rating_database.transaction() as session:
            session.execute(text("UPDATE schedule SET due_at = :at, next_at = :at"), {"at": START})
        self._change_city(departments=[_department(code) for code in record.DEPARTMENTS])
        self.shipped = self._list_shipped()
        self.cases.publish(*map(_guide, record.SERVICES))
        site = {"url": "https://tax.example/", "name": "电子税务局", "client": SITE.client}
        guide = _guide(record.ON_OTHER_SITE) | {"external": site}
        self.cases.apply(publishing.plan_import(self.cases.database, [guide]))

    def _list_shipped(self):
        """Return the services that a new database has. Nobody applies for them, but they are among all services."""
        services = []
        for item in self.cases.catalogue.all():
            described = item.description
            if "parts" not in described:
                facts = {"promised_days": described["promised_days"], "handling": described.get("handling")}
                services.append(record.Service(item.code, item.department, item.region, **facts))
        return services

    def _report(self, case):
        citizen = Actor(str(uuid.uuid4()), "web")
        steps = [
            {"status": "submitted", "at": case.submitted_at.isoformat()},
            {"status": "closed", "decision": "approved", "at": case.approved_at.isoformat()},
        ]
        report = {"item": record.ON_OTHER_SITE.code, "sub": citizen.subject, "version": 1, "steps": steps}
        report |= {"url": "https://tax.example/", "notified": False, "rated": False}
        number = self.cases.call("report_external_case", citizen.subject, report, citizen.subject, actor=SITE)["number"]
        self.relay()
        shown = self.cases.call("get_encounters", number, actor=citizen)
        self.rating(citizen).rate_encounter(shown, None, {"score": case.score})

    def _hand_over(self, handover):
        if handover.item:
            self._change_city(move={handover.item: handover.successor})
        else:
            self._change_city(departments=[_department(handover.giver, closed=True, successor=handover.successor)])

    def _change_city(self, move=None, **put):
        revision = self.cases.call("get_city_source", actor=OPERATOR)["revision"]
        change = {"put": empty_directory() | put, "move": move or {}, "delete": {}}
        in_use = {"departments": [], "halls": [], "posts": [], "post_changes": []}
        assert not self.cases.call("change_directory", change, revision, in_use, actor=OPERATOR)["errors"]
        self.cases.refresh()
        self.relay()
        self.rating().reload_city()

    def _pass_time(self, until):
        """Time limits end at midnight, so nothing is due within a day."""
        is_new_day = self.now.date() < until.date()
        while is_new_day:
            [due] = self.cases.sql("SELECT min(next_at) FROM schedule WHERE name = :name", name=CLOCK)
            if due is None or due > until:
                break
            assert due.astimezone(record.CHINA).time() == time.min, "a scheduled event has failed"
            self.now = due.astimezone(record.CHINA)
            self.cases.call("on_clock", actor=SYSTEM)
        self.now = until

    def _pass_night(self):
        self._count()
        self.rating().on_night()
        with self.rating_database.transaction() as session:
            due = session.scalar(text("SELECT due_at FROM schedule WHERE name = 'night'"))
        assert due > self.now, "the nightly work has failed"

    def _count(self):
        self.relay()
        for timer in ("count_figures", "count_open_cases", "count_documents"):
            self.cases.call(timer, actor=SYSTEM)


class _PlayedCase:
    def __init__(self, player, case):
        self.player = player
        self.cases = player.cases
        self.case = case
        self.person = Person(self.cases)
        self.citizen = replace(self.person.actor, acr=3 if case.is_verified else 2)
        self.applicant = replace(self.citizen, client=case.channel, channel=case.channel)
        if case.channel == "hall":
            self.applicant = replace(self.applicant, **AT_COUNTER)
        self.number = None
        self.rectifications = {}

    def list_moments(self):
        filing, *steps = self.case.steps
        moments = [(filing.at, self._file)]
        if self.case.service.approval == record.OFFERED:
            moments.append((filing.at - timedelta(days=5), self._offer))
        moments += [(step.at, partial(self._act, step.action)) for step in steps if step.at > filing.at]
        for rating in self.case.ratings:
            if rating.first_score:
                moments.append((rating.at - timedelta(minutes=10), partial(self._rate, rating, rating.first_score)))
                moments.append((rating.at, partial(self._rate, rating, rating.score, "change_rating")))
            else:
                moments.append((rating.at, partial(self._rate, rating, rating.score)))
            moments += [(step.at, partial(self._rectify, rating, step.action)) for step in rating.steps]
        return moments

    def _officer(self, name="otto"):
        return officer(self.player.year.find_responsible(self.case.service, self.player.now), name)

    def _offer(self):
        editor = self._officer("edda")
        item = self.case.service.code
        version = self.cases.call("get_listed_item", item, actor=editor)["version"]
        last_day = (self.player.now + timedelta(days=30)).date().isoformat()
        offers = {"id": str(uuid.uuid4()), "item": item, "item_version": version, "title": "冬季", "last_day": last_day}
        row = self.person.row | {"line": 2, "account": self.citizen.subject}
        self.cases.call("save_offer_rows", offers | {"row_count": 1}, [row], actor=editor)
        self.cases.call("approve_offer_list", offers["id"], None, actor=self._officer())

    def _file(self):
        form = {"full_name": self.person.row["name"], "id_number": self.person.row["number"]}
        if SUBJECT in self.cases.describe(self.case.service.code)["form"]["properties"]:
            form[SUBJECT] = "幸福路5号"
        draft = self.cases.begin(self.case.service.code, self.applicant, **form)
        for number, name in enumerate(self.case.service.documents):
            if not (self.case.is_verified and name == record.ID_CARD):
                self.cases.upload({"draft": draft}, f"m-{number}", self.applicant)
        filed = self.cases.call("submit_from_draft", draft, account=self.person.account, actor=self.applicant)["case"]
        self.number = filed["number"]

    def _act(self, action):
        if action in ("correct", "withdraw"):
            self.cases.act(self.number, action, self.citizen)
        elif action == "approve":
            self.cases.approve_anyway(self.number, self._officer())
        elif action == "not_accept":
            # some of these come so late that the application counts as accepted
            self.cases.act(self.number, action, self._officer(), confirmed=[DEEMED_ACCEPTED])
        else:
            self.cases.act(self.number, action, self._officer())

    def _rate(self, rating, score, entrypoint="rate_encounter"):
        self.player.relay()
        rater = replace(self.citizen, client=rating.channel, channel=rating.channel)
        shown = self.cases.call("get_encounters", self.number, actor=rater)
        sequence = shown["encounters"][rating.encounter]["sequence"]
        given = {"score": score, "is_anonymous": rating.is_anonymous}
        getattr(self.player.rating(rater), entrypoint)(shown, sequence, given)
        if rating.steps and score == rating.score:
            self.rectifications[rating.encounter] = self._find_new_rectification()

    def _find_new_rectification(self):
        query = text("SELECT id FROM matters WHERE number = :number AND created_at = :now")
        with self.player.rating_database.transaction() as session:
            return str(session.execute(query, {"number": self.number, "now": self.player.now}).scalar_one())

    def _rectify(self, rating, action):
        rectification = self.rectifications[rating.encounter]
        if action in ("uphold", "refuse"):
            self.player.rating(officer(record.REVIEWER)).act_on_rectification(rectification, "review", "理由", action)
        else:
            actor = self.citizen if action.endswith("satisfied") else self._officer()
            self.player.rating(actor).act_on_rectification(rectification, action, "理由")


def _department(code, **fields):
    return {"code": code, "name": {"zh-Hans": record.DEPARTMENTS[code]}, **fields}


def _guide(service):
    guide = {
        "code": service.code,
        "name": f"{service.code}登记",
        "department": service.department,
        "region": service.region,
        "kind": service.kind,
        "audience": "individual",
        "generated": True,
        "promised_days": service.promised_days,
        "statutory_days": service.statutory_days,
        "documents": {f"m-{number}": name for number, name in enumerate(service.documents)},
    }
    if service.handling:
        guide["handling"] = service.handling
    if service.approval == record.AUTOMATIC:
        guide |= {"automatic": {"assurance": 2}, "result": {"effect": "decides"}}
    if service.approval == record.OFFERED:
        result = {"name": "核定书", "effect": "pays", "asks": {"amount": AMOUNT}}
        guide |= {"automatic": {"listed": True, "assurance": 2}, "result": result}
    return guide
