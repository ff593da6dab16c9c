"""Generates sample messages for `onehall demo year`. Several unrelated people ask for the same thing, each in their own
words."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from datetime import date, timedelta
from typing import Final

from chassis.domain.working_days import WEEKDAYS, add_days, start_of
from cli.demo.sample_cases import DEPARTMENT, Person, Staff
from services.rating.messages.actions import act_on_message
from services.rating.messages.submission import write_message
from services.rating.transaction import Transaction

PARKING: Final = (
    "大厅门口根本没有地方停车，转了三圈才找到位置。",
    "开车来办事，车没处停，最后停到了两条街以外。",
    "希望增加停车位，老人腿脚不好走不远。",
    "停车场太小了，每次来都是满的。",
    "来办居住证，停车花的时间比办事还长。",
    "停车位总被占着，能不能留几个给来办事的人？",
    "附近停车太贵，办个证要交二十块。",
    "带着孩子来，停不了车，只好让家人在车里等。",
    "地下车库不开放，路边又不让停车。",
    "停车难，建议和旁边商场商量一下。",
    "停车的地方连指示牌都没有，绕了半天。",
    "残疾人车位被别的车停了，没人管。",
)
ANSWER: Final = "谢谢您的意见，我们已经转给大厅的管理人员。"
REGION: Final = "511602"
_DAYS: Final = 2


def write(tx: Transaction, people: Sequence[Person], staff: Staff, month: date) -> None:
    """Write one message for each of these people, dated in `month`, and let an officer answer it."""
    for n, (person, text) in enumerate(zip(people, PARKING, strict=False)):
        day = add_days(WEEKDAYS, month, n)
        written = replace(tx, actor=person.actor, now=start_of(day) + timedelta(hours=19))
        competent = {"department": DEPARTMENT, "region": REGION}
        message = write_message(written, {"kind": "suggestion", "text": text}, competent, None, None)
        answered = replace(tx, actor=staff.officer, now=start_of(add_days(WEEKDAYS, day, _DAYS)) + timedelta(hours=10))
        act_on_message(answered, message["id"], "answer", ANSWER)
