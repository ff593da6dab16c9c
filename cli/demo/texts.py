"""What the people in the demo write to each other, in the language in which the command line speaks."""

from __future__ import annotations

from typing import Final

from cli.common.i18n import ENGLISH, current_language


def _localized(chinese: str, english: str) -> str:
    return english if current_language() == ENGLISH else chinese


UPLOAD_PHOTO: Final = _localized(
    "居住证上要印您的照片，请上传一张证件照。", "The residence permit shows your photo. Please upload one."
)
PERMIT_READY: Final = _localized("居住证已经做好。", "The residence permit is ready.")
NO_QUEUE: Final = _localized("不用排队，几分钟就办好了！", "No queue, and done in a few minutes!")

REGISTERED: Final = _localized("孩子的户口已经登记，恭喜！", "Your child is registered. Congratulations!")
CARD_MADE: Final = _localized("孩子的社保卡已经做好。", "The social security card is ready.")
INSURED_ALREADY: Final = _localized(
    "孩子已经在父亲的参保地参加居民医保，不能重复参保。", "The child is already insured where the father is."
)

BY_COURIER: Final = _localized("材料已用快递寄出。", "Sent by courier.")

COLD_ROOM: Final = _localized("房间很冷，床单很久没换了。", "The room is cold, and the sheets are rarely changed.")
SENT_AROUND: Final = _localized(
    "跑了三个窗口，没人知道该由谁办。", "I was sent to three counters, and nobody knew who was responsible."
)
SORRY: Final = _localized(
    "非常抱歉。入口的指示牌还写着原来的窗口。", "We are sorry. The sign at the entrance still named the old counter."
)
PUT_RIGHT: Final = _localized(
    "指示牌已经更正，每个窗口都有一份办事分工表。",
    "The sign is correct now, and every counter has a list of who does what.",
)

TOO_SHORT_A_STAY: Final = _localized(
    "居住登记还不满半年，请满半年后再申请。",
    "You registered your address less than six months ago. Please apply again after six months.",
)
HOME_VISIT: Final = _localized("我们将上门核实居住地址。", "We will visit you to confirm the address.")
NO_PERMIT_NEEDED: Final = _localized(
    "您的户口已迁入本市，不需要办理居住证。", "Your household is now registered in this city, so you need no permit."
)
BRING_PHOTO: Final = _localized("请补交一张近期照片。", "Please hand in a recent photo.")
WELL_EXPLAINED: Final = _localized("工作人员很耐心，谢谢！", "The staff were very patient. Thank you!")

TOO_SLOW: Final = _localized("说好两天办完，结果等了一个星期。", "I was promised two days, and waited for a week.")
SORRY_FOR_DELAY: Final = _localized(
    "非常抱歉。经办人请假期间，没有人接手。", "We are sorry. Nobody took over while a colleague was on leave."
)
DEPUTY_NAMED: Final = _localized("现在每个岗位都安排了替岗人员。", "Every officer now has a deputy.")

AFTER_A_FIRE: Final = _localized(
    "上周家里厨房失火，修理需要3000元。", "Our kitchen burnt down last week. The repair costs 3,000 yuan."
)
GRANDCHILD: Final = _localized("孙女今年八岁，现在由我抚养。", "My granddaughter is eight, and now lives with me.")

PARKING: Final = (
    _localized(
        "大厅门口根本没有地方停车，转了三圈才找到位置。", "There is no parking at the hall. I drove round three times."
    ),
    _localized("开车来办事，车没处停，最后停到了两条街以外。", "I came by car, and parked two streets away."),
    _localized("希望增加停车位，老人腿脚不好走不远。", "Please add parking spaces. Older people cannot walk far."),
    _localized("停车场太小了，每次来都是满的。", "The car park is too small. It is always full."),
    _localized("来办居住证，停车花的时间比办事还长。", "Parking took longer than my residence permit."),
    _localized(
        "停车位总被占着，能不能留几个给来办事的人？",
        "The parking spaces are always taken. Could you keep some for visitors?",
    ),
    _localized("附近停车太贵，办个证要交二十块。", "Parking nearby is too expensive: 20 yuan for one visit."),
    _localized(
        "带着孩子来，停不了车，只好让家人在车里等。",
        "I came with my child and found no parking, so my family waited in the car.",
    ),
    _localized(
        "地下车库不开放，路边又不让停车。", "The underground car park is closed, and you may not stop in the street."
    ),
    _localized("停车难，建议和旁边商场商量一下。", "Parking is hard. Could you ask the shopping centre next door?"),
    _localized("停车的地方连指示牌都没有，绕了半天。", "No sign leads to the car park, so I drove around for ages."),
    _localized(
        "残疾人车位被别的车停了，没人管。", "Somebody had parked in the disabled space, and nobody did anything."
    ),
)
PASSED_ON: Final = _localized(
    "谢谢您的意见，我们已经转给大厅的管理人员。", "Thank you. We have passed this on to the hall's manager."
)
